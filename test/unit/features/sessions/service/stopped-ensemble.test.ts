import { expect, test } from 'vitest';
import { RecordedEnsemble } from '#features/sessions/service/recorded-ensemble.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';

test('an ensemble whose record stays has stopped once no server has been running for 10 seconds', async () => {
  const running = { directory: '/zk', servers: [1, 2].map((id) => ({ id, clientPort: id, dataDir: `/zk/${id}` })) };
  const state = { nowMs: 0, runningIds: [2] };
  const sockets = {
    listEnsembles: () => Promise.resolve([running]),
    send: () => Promise.resolve(null),
    stampSaved: () => Promise.resolve(null),
    readSaved: () => Promise.resolve(null),
    isRunning: ({ id }: { id: number }) => Promise.resolve(state.runningIds.includes(id)),
  };
  const ensemble = new RecordedEnsemble(
    { sockets, clock: { ...nodeJsClock, monotonicMs: () => state.nowMs } },
    running,
  );
  const hasStoppedAt = (seconds: number, runningIds: number[]): Promise<boolean> => {
    Object.assign(state, { nowMs: seconds * 1000, runningIds });
    return ensemble.hasStopped();
  };

  expect([await hasStoppedAt(0, [2]), await hasStoppedAt(60, [2])]).toEqual([false, false]);
  expect([await hasStoppedAt(61, []), await hasStoppedAt(70, [1])]).toEqual([false, false]);
  expect([await hasStoppedAt(72, []), await hasStoppedAt(82, [])]).toEqual([false, true]);
});
