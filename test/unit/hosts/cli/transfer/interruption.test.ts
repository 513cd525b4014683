import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { hearInterruption } from '../../../../../src/features/transfer/cli/interruption.ts';
import { createSilence } from '../../../../../src/features/transfer/cli/silence.ts';
import type { JobProgress } from '../../../../../src/core/transfer/api.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const progress = (nodes: number): JobProgress =>
  ({ state: 'running', phase: 'running', nodes, bytes: 0, counts: {} }) as unknown as JobProgress;

test('after a signal, the command waits for work in flight only while it makes progress', async () => {
  let signal: (exitCode: number) => void = () => undefined;
  const exits: number[] = [];
  const signals = {
    onSignal: (fn: typeof signal) => {
      signal = fn;
      return () => undefined;
    },
    exitNow: (exitCode: number) => void exits.push(exitCode),
  };
  const silence = createSilence(() => performance.now());
  let begun = 0;
  const heard = hearInterruption(signals, silence, () => void begun++);
  let inVain = false;
  void heard.inVain.then(() => {
    inVain = true;
  });
  await vi.advanceTimersByTimeAsync(60_000);
  expect([inVain, heard.exitCode()]).toEqual([false, null]);
  signal(143);
  await vi.advanceTimersByTimeAsync(4_000);
  silence.see(progress(1));
  await vi.advanceTimersByTimeAsync(4_000);
  silence.see(progress(1));
  expect([begun, inVain, heard.exitCode()]).toEqual([1, false, 143]);
  await vi.advanceTimersByTimeAsync(1_001);
  expect([inVain, exits]).toEqual([true, []]);
  signal(130);
  expect([begun, exits]).toEqual([1, [130]]);
});
