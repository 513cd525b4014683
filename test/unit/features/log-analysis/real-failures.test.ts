/** The acceptance test of `zooscope diagnose`, on the logs of real Apache servers in `test/vectors/logs`. */
// @module-tag slow

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { formatDiagnosis } from '#features/log-analysis/cli/format-diagnosis.ts';
import type { LogSource } from '#features/log-analysis/core/log-source.ts';
import { analyseLogs } from '#features/log-analysis/node/analyse-logs.ts';
import {
  COMPLETE_FORMS,
  keepWarnings,
  listIncompleteForms,
  TIMED_FORMS,
  toPlainSources,
} from '#test/support/failures/log-forms.ts';
import { listRecordings, readRecording } from '#test/support/failures/recordings.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';

const README = readFileSync(new URL('../../../vectors/logs/README.md', import.meta.url), 'utf8');
const RECORDINGS = listRecordings();

/** Returns the cause in the README's table, or no cause for a healthy run. */
function findTrueCauses(recording: string): string[] {
  const row = new RegExp(`^\\| \`${recording.split('_')[0]}\` \\| (?:\`(.+?)\`|none) \\|`, 'm').exec(README);
  if (row === null) throw new Error(`The README has no row for ${recording}.`);
  return row[1] === undefined ? [] : [row[1]];
}

async function diagnose(sources: readonly LogSource[]): Promise<{ cause: string; confidence: string }[]> {
  return (await analyseLogs(sources)).incidents.map(({ cause, confidence }) => ({ cause, confidence }));
}

async function summarise(sources: readonly LogSource[]): Promise<string[]> {
  const { incidents, unexplainedErrors } = await analyseLogs(sources);
  return [
    ...incidents.map(({ cause, confidence }) => `${cause} ${confidence}`),
    ...unexplainedErrors.map(({ cause, count }) => `${count} ${cause}`).sort(),
  ];
}

async function readWarnings(recording: string): Promise<LogSource[]> {
  return toPlainSources(
    new Map([...(await readRecording(recording))].map(([name, text]) => [name, keepWarnings(text)])),
  );
}

test('the recordings cover at least twelve causes on each of two releases', () => {
  for (const release of ['3.9.7', '3.4.14']) {
    const causes = RECORDINGS.filter((name) => name.endsWith(release)).flatMap(findTrueCauses);
    expect(new Set(causes).size).toBeGreaterThanOrEqual(12);
  }
});

test.each(RECORDINGS)('%s is read completely, and yields its true cause and no other', async (recording) => {
  const logs = await readRecording(recording);
  const { incidents, problems, lines, unrecognizedLines } = await analyseLogs(toPlainSources(logs));
  expect([...new Set(incidents.map(({ cause }) => cause))]).toEqual(findTrueCauses(recording));
  expect(problems).toEqual([]);
  expect(unrecognizedLines).toBeLessThan(lines / 10);
  for (const { evidence, nextSteps } of incidents) {
    expect(evidence).not.toEqual([]);
    expect(nextSteps).not.toEqual([]);
    // A quoted message may end with a line of its stack trace, so only its first words are compared.
    for (const { input, line, message } of evidence)
      expect(logs.get(input)?.split('\n')[line - 1]).toContain(message.split(' ', 2).join(' '));
  }
});

test.each(RECORDINGS.filter((name) => name.endsWith('-defaults') && findTrueCauses(name).length > 0))(
  '%s shows its decisive text in the first 40 rows of 120 columns',
  async (name) => {
    const row = README.split('\n').find((line) => line.startsWith(`| \`${name.split('_')[0]}\` |`));
    const decisive = /`([^`]+)` \|$/.exec(row ?? '')?.[1] ?? expect.unreachable('The README has no decisive text.');
    const output = formatDiagnosis(await analyseLogs(toPlainSources(await readRecording(name))));
    expect(/^(?:.{0,120}\n?){40}/.exec(output)?.[0]).toContain(decisive);
  },
);

test.each(RECORDINGS.filter((name) => findTrueCauses(name).length === 0))(
  '%s is also quiet at the WARN level',
  async (name) => {
    expect(await summarise(await readWarnings(name))).toEqual([]);
  },
);

// Release 3.4 logs the refusal of a client that is ahead only at the INFO level, on both sides.
test.each(RECORDINGS.filter((name) => findTrueCauses(name).length > 0 && name !== 'client-ahead_3.4.14'))(
  '%s is also an incident at the WARN level',
  async (name) => expect(await diagnose(await readWarnings(name))).not.toEqual([]),
);

test('warnings from which grep has removed the stack traces are reported as incomplete', async () => {
  const text = (await readRecording('follower-killed_3.9.7-defaults')).get('server-2.log') ?? '';
  const describeLog = async (log: string) => formatDiagnosis(await analyseLogs(toPlainSources(new Map([['a', log]]))));
  expect(await describeLog(text.match(/^.* (?:WARN|ERROR) .*\n/gm)?.join('') ?? '')).toContain('no stack traces');
  expect(await describeLog(keepWarnings(text))).not.toContain('no stack traces');
});

test.each(['default-rolling-restart_3.9.7-defaults', 'rolling-restart_3.9.7', 'rolling-restart_3.4.14'])(
  '%s is quiet if it ends when the first server is back, and an incident just before',
  async (recording) => {
    const logs = [...(await readRecording(recording))].filter(([name]) => name.startsWith('server'));
    const { lanes } = await analyseLogs(toPlainSources(new Map(logs)));
    const [rejoin] = lanes.flatMap(({ spans }) => spans.slice(2, 3)).sort((a, b) => a.start - b.start);
    const cutAt = (time: number, filter = (text: string) => text): LogSource[] => {
      const end = new Date(time).toISOString().replace('T', ' ').replace('.', ',');
      const cut = (text: string): string =>
        text
          .split(/^(?=\d{4}-)/m)
          .filter((record) => record < end)
          .join('');
      return toPlainSources(new Map(logs.map(([name, text]) => [name, filter(cut(text))])));
    };
    const stop = Math.min(...lanes.map(({ spans }) => spans[1]?.end ?? Infinity));
    expect(await diagnose(cutAt(stop + 100))).toMatchObject([{ cause: 'server-stopped' }]);
    for (const filter of [undefined, keepWarnings])
      expect(await summarise(cutAt((rejoin?.start ?? 0) + 500, filter))).toEqual([]);
  },
);

test('a rolling restart is quiet at the WARN level if the log of any one server is missing', async () => {
  for (const recording of RECORDINGS.filter((name) => name.startsWith('rolling-restart'))) {
    for (const missing of ['server-1.log', 'server-2.log', 'server-3.log']) {
      const sources = (await readWarnings(recording)).filter(({ name }) => name !== missing);
      expect.soft(await summarise(sources), `${recording} without ${missing}`).toEqual([]);
    }
  }
});

describe.each(
  pickValueForRegularOrSoakRun({ regular: ['partition_3.4.14', 'wrong-key-store-password_3.9.7'], soak: RECORDINGS }),
)('%s', (recording) => {
  const forms = recording.endsWith('-untimed') ? COMPLETE_FORMS : { ...COMPLETE_FORMS, ...TIMED_FORMS };
  test.each(Object.entries(forms))('yields the same verdict in the form %s', async (_, convert) => {
    const logs = await readRecording(recording);
    expect(await summarise(await convert(logs))).toEqual(await summarise(toPlainSources(logs)));
  });

  test('yields no wrong cause with high confidence from incomplete logs', async () => {
    for (const [description, sources] of listIncompleteForms(await readRecording(recording))) {
      const certain = (await diagnose(sources)).filter(({ confidence }) => confidence === 'high');
      const wrong = certain.filter(({ cause }) => !findTrueCauses(recording).includes(cause));
      expect.soft(wrong, description).toEqual([]);
    }
  });
});
