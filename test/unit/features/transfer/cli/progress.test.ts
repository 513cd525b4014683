/** Tests the progress output of a command that is not attached to a terminal. */

import { expect, test } from 'vitest';
import { createTransferProgressLine } from '#features/transfer/cli/progress.ts';
import type { JobProgress } from '#core/transfer/api.ts';

const COUNTS = { create: 0, change: 0, remove: 0, same: 0, leave: 0, fail: 0 };

/**
 * Calls the progress reporter with a job state every 250 ms of simulated time. Returns the printed lines. Each line
 * starts with the time, in seconds, at which it was printed.
 */
function recordProgress(
  ms: number,
  getState: (elapsedMs: number) => {
    readonly state: JobProgress['state'];
    readonly trouble?: string;
    readonly nodes?: number;
    readonly nodesTotal?: number;
  },
): string[] {
  const written: string[] = [];
  let nowMs = 0;
  const line = createTransferProgressLine({
    columns: null,
    write: (text) => written.push(`${nowMs / 1_000} ${text.trim()}`),
    nowMs: () => nowMs,
  });
  for (; nowMs <= ms; nowMs += 250) {
    const { state, trouble, nodes = 0, nodesTotal = null } = getState(nowMs);
    const progress = {
      state,
      phase: 'running',
      nodes,
      nodesTotal,
      bytes: 0,
      nodesPerSecond: 0,
      remainingMs: null,
      elapsedMs: nowMs,
      counts: COUNTS,
      leftOut: {},
      sessionsLost: 0,
    };
    line.show(progress as unknown as JobProgress, trouble ?? null);
  }
  return written;
}

test('an unresponsive ensemble is reported within two seconds, and its reason as soon as it is known', () => {
  const lines = recordProgress(9_000, (ms) => ({
    state: 'waiting',
    ...(ms < 5_000 ? {} : { trouble: 'a:1: refused' }),
  }));
  expect(lines).toEqual(['2 zooscope: 0 znodes, 0/s, waiting for the ensemble', '5 zooscope: waiting: a:1: refused']);
});

test('a total that deletions have exceeded is not shown', () => {
  expect(recordProgress(10_000, () => ({ state: 'running', nodes: 7, nodesTotal: 2 }))).toEqual([
    '10 zooscope: 7 znodes, 0/s',
  ]);
});

test('a refused connection is reported after one second', () => {
  expect(recordProgress(4_000, () => ({ state: 'waiting', trouble: 'a:1: refused' }))).toEqual([
    '1 zooscope: waiting: a:1: refused',
  ]);
});

test('a short wait is not reported', () => {
  expect(recordProgress(9_000, (ms) => (ms < 1_000 ? { state: 'waiting' } : { state: 'running', nodes: ms }))).toEqual(
    [],
  );
});
