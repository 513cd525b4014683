/** Tests the pace and the reports of a membership change, on the model and in simulated time. */

import { expect, test, vi } from 'vitest';
import type { Clock } from '#core/base/clock.ts';
import type { EnsembleProbe } from '#features/maintenance/service/ensemble-probe.ts';
import { readNextStep } from '#features/maintenance/service/members/read-plan.ts';
import { runMemberChange } from '#features/maintenance/service/members/run-change.ts';
import { sendStep } from '#features/maintenance/service/members/send-step.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { UsageError } from '#core/model/errors.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { lineOf, listLines, ModelEnsemble } from './model-ensemble.ts';

vi.mock('#features/maintenance/service/members/read-plan.ts', () => ({ readNextStep: vi.fn() }));

test('each restart is followed by the settle time, and the restart of the leader by a wait for the election', async () => {
  const ensemble = new ModelEnsemble(listLines(3), false);
  let nowMs = 0;
  const clock: Clock = {
    monotonicMs: () => nowMs,
    wallMs: () => nowMs,
    after(delayMs, callback) {
      nowMs += delayMs;
      queueMicrotask(callback);
      return () => undefined;
    },
  };
  vi.mocked(readNextStep).mockImplementation((_probe, { change }) => {
    const planned = ensemble.plan(change);
    if (ensemble.leader === null) ensemble.elect();
    return Promise.resolve(planned);
  });
  const startTimes: number[] = [];
  const reports = new Set<string>();
  const { next } = await runMemberChange({ clock } as EnsembleProbe, {
    change: { kind: 'add', line: lineOf(4) },
    configuration: listLines(4).join('\n'),
    useRestarts: false,
    waitMs: 10_000,
    settleMs: 20_000,
    signal: new AbortController().signal,
    report: ({ kind, message }) => void (kind === 'wait' && reports.add(message.key)),
    execute({ id, configuration }) {
      const wasLeader = id === ensemble.leader;
      startTimes.push(nowMs);
      ensemble.stop(id);
      ensemble.start(id, configuration);
      if (wasLeader) ensemble.leader = null;
      return Promise.resolve();
    },
  });
  expect(next.kind).toBe('done');
  expect(startTimes.map((atMs, index) => (startTimes[index + 1] ?? nowMs) - atMs >= 20_000)).toEqual([
    true,
    true,
    true,
    true,
  ]);
  expect([...reports]).toEqual(['maintenanceMembers.settling', 'maintenanceMembers.electing']);
});

test('a step that a read-only connection does not send is refused instead of retried', async () => {
  const message = jobMessages.readOnly({ name: 'orders' });
  const refusal = new UsageError('ReadOnlyConnection', message);
  const client = { ready: vi.fn(), close: vi.fn(), abandon: vi.fn(), multi: () => Promise.reject(refusal) };
  const probe = {
    clock: nodeJsClock,
    servers: [],
    checkWrite: () => refusal,
    openSession: () => client,
  } as unknown as EnsembleProbe;
  const { signal } = new AbortController();
  const step = await sendStep(probe, { host: 'zk1', port: 2181 }, { kind: 'commit', message }, signal);
  expect(step).toMatchObject({ kind: 'refused', message: { text: message.text } });
});
