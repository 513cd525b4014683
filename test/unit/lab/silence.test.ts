/** Tests `expect … does not say` with fake programs whose output and timing the test controls. */

import { expect, test } from 'vitest';
import { parseScript } from '../../../src/features/lab/core/script/parse.ts';
import { runScript, type StepResult } from '../../../src/features/lab/service/run-script.ts';
import { Stage, type StageParts } from '../../../src/features/lab/service/stage.ts';
import { Transcript } from '../../../src/features/lab/service/transcript.ts';
import { createCancel } from '../../../src/core/tasks/cancel.ts';
import { causeIn } from '../../../src/app/view/i18n/causes.ts';
import '../../../src/features/lab/view/messages.ts';
import { fakeClock, settle } from '../services/fake-clock.ts';

/**
 * Runs a script after spawning the programs a and b, and returns the result of its last step.
 *
 * @param lines The output as [time in ms, program, text].
 */
async function lastStep(
  script: string,
  lines: readonly (readonly [number, string, string])[],
): Promise<StepResult | undefined> {
  const clock = fakeClock();
  const says = new Map<string, (line: string) => void>();
  const startProgram: StageParts['startProgram'] = ([name = ''], _connect, say) => {
    says.set(name, say);
    return Promise.resolve({ exit: null, signal: () => undefined });
  };
  const machine = {
    canPause: true,
    fineClock: () => () => clock.monotonicMs(),
    openNetwork: () => ({ changed: () => undefined }),
  };
  const stage = new Stage({
    ports: { clock },
    machine,
    run: { shown: () => ({ servers: [] }) },
    startProgram,
  } as unknown as StageParts);
  const results: StepResult[] = [];
  let ended = false;
  const run = (async () => {
    for await (const result of runScript(stage, parseScript(`spawn a a; spawn b b; ${script}`), createCancel().signal))
      results.push(result);
  })().finally(() => (ended = true));
  await settle();
  for (let ms = 0; !ended; ms += 200) {
    for (const [, name, text] of lines.filter(([at]) => at === ms)) says.get(name)?.(text);
    await clock.advance(200);
  }
  await run;
  return results.at(-1);
}

test('the expectation passes after its full duration, ignoring earlier output and other programs', async () => {
  expect(
    await lastStep('wait 1s; resume a; expect a does not say working for 2s', [
      [200, 'a', 'working'],
      [1_400, 'b', 'working'],
      [1_400, 'a', 'idle'],
    ]),
  ).toMatchObject({ ok: true, ms: 2_000 });
});

test('the expectation fails immediately with the matching line and its time', async () => {
  const step = await lastStep('resume a; expect a does not say working for 1min', [[600, 'a', 'working 7']]);
  expect(step).toMatchObject({ ok: false, note: 'a said “working 7” 0.60 s after the last switch' });
  expect(step?.ms).toBeLessThan(1_000);
  expect(causeIn('zh-CN', step?.note ?? '')).toBe('a 在上一次操作 0.60 秒后说了“working 7”');
});

test('the expectation also checks a line that an earlier expectation has skipped', async () => {
  expect(
    await lastStep('expect a says done; expect a does not say working for 0s', [
      [200, 'a', 'working'],
      [400, 'a', 'done'],
    ]),
  ).toMatchObject({ ok: false, note: 'a said “working” 0.20 s after its start' });
});

test('with a successor, the expectation starts at the successor’s first matching line, which is required', async () => {
  const script = 'resume b; expect b does not say working after a for 1s';
  const handover = [
    [200, 'b', 'working 8'],
    [2_000, 'a', 'working 1'],
  ] as const;
  expect(await lastStep(script, handover)).toMatchObject({ ok: true });
  const both = await lastStep(script, [...handover, [2_200, 'a', 'working 2'], [2_400, 'b', 'working 9']]);
  expect(both).toMatchObject({ ok: false, note: 'b said “working 9” 0.40 s after a said “working 1”' });
  expect(causeIn('zh-CN', both?.note ?? '')).toBe('a 说出“working 1” 0.40 秒后，b 说了“working 9”');
  expect(await lastStep(script, [])).toMatchObject({
    ok: false,
    note: 'after 30 s, a has not said it; it has said nothing',
  });
});

test('a flood of other lines does not push a matching line out of the transcript', () => {
  let now = 0;
  const transcript = new Transcript(['working'], () => now++);
  transcript.add('working 1');
  transcript.skip();
  for (const line of ['working 2', 'working 3', ...Array<string>(200_000).fill('idle')]) transcript.add(line);
  const first = transcript.find('working');
  expect([first?.text, transcript.find('working', (first?.atMs ?? 0) + 1)?.text]).toEqual(['working 2', 'working 3']);
  transcript.skip();
  expect(transcript.find('working')).toBeUndefined();
});
