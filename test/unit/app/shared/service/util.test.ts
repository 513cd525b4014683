import { describe, expect, test } from 'vitest';
import { CancelledError } from '#core/model/errors.ts';
import { createCancelSource, cancellableSleep, withTimeout } from '#core/tasks/cancel.ts';
import { mapWithConcurrency } from '#core/tasks/pool.ts';
import { LruMap } from '#app/shared/service/util/lru-map.ts';
import { SequencedRingBuffer } from '#app/shared/service/util/ring-buffer.ts';
import { createThrottle } from '#core/tasks/throttle.ts';
import { createFakeClock, flushAsyncWork } from './fake-clock.ts';

const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

describe('a ring buffer', () => {
  test('keeps the newest entries and numbers them without gaps', () => {
    const ring = new SequencedRingBuffer<{ seq: number }>(10);
    for (const _ of range(57)) ring.push((seq) => ({ seq }));
    expect(ring.lastSeq).toBe(57);
    expect(ring.after(0).map(({ seq }) => seq)).toEqual([48, 49, 50, 51, 52, 53, 54, 55, 56, 57]);
    expect(ring.after(55).map(({ seq }) => seq)).toEqual([56, 57]);
    expect(ring.after(57)).toEqual([]);
    expect(ring.after(1_000)).toEqual([]);
  });

  test('replaces an entry only while it is still in the buffer', () => {
    const ring = new SequencedRingBuffer<{ seq: number; word: string }>(3);
    for (const _ of range(8)) ring.push((seq) => ({ seq, word: 'old' }));
    ring.replace({ seq: 8, word: 'new' });
    ring.replace({ seq: 1, word: 'lost' });
    expect(ring.after(0).map(({ word }) => word)).toEqual(['old', 'old', 'new']);
  });
});

describe('throttle', () => {
  test('runs immediately, then at most once per interval, and never loses the last request', async () => {
    const clock = createFakeClock();
    const runs: number[] = [];
    const throttle = createThrottle(clock, 100, () => runs.push(clock.monotonicMs()));
    for (const _ of range(30)) {
      throttle.request();
      await clock.advance(10);
    }
    await clock.advance(500);
    expect(runs).toEqual([0, 100, 200, 300]);
  });

  test('runs a pending request when flushed, and nothing after it is stopped', async () => {
    const clock = createFakeClock();
    let runs = 0;
    const throttle = createThrottle(clock, 100, () => runs++);
    throttle.request();
    throttle.request();
    throttle.flush();
    throttle.flush();
    expect(runs).toBe(2);
    throttle.request();
    throttle.stop();
    throttle.request();
    await clock.advance(1_000);
    expect(runs).toBe(2);
    expect(clock.timers).toBe(0);
  });
});

describe('a pooled map', () => {
  test('preserves the order and respects the concurrency limit', async () => {
    let inFlight = 0;
    let maxInFlight = 0;
    const results = await mapWithConcurrency(range(50), 7, undefined, async (item) => {
      maxInFlight = Math.max(maxInFlight, ++inFlight);
      await flushAsyncWork();
      inFlight--;
      return item * 2;
    });
    expect(results).toEqual(range(50).map((item) => item * 2));
    expect(maxInFlight).toBe(7);
  });

  test('starts no more items after a failure or a cancellation', async () => {
    const started: number[] = [];
    const failing = mapWithConcurrency(range(50), 2, undefined, async (item) => {
      started.push(item);
      await flushAsyncWork();
      if (item === 3) throw new RangeError('three');
    });
    await expect(failing).rejects.toThrow('three');
    await flushAsyncWork();
    expect(started.length).toBeLessThanOrEqual(5);

    const source = createCancelSource();
    const cancelled = mapWithConcurrency(range(50), 2, source.signal, async (item) => {
      if (item === 3) source.cancel();
      await flushAsyncWork();
    });
    await expect(cancelled).rejects.toThrow(CancelledError);
  });
});

describe('cancellation', () => {
  test('propagates from a parent to its child until the child is released', () => {
    const parent = createCancelSource();
    const child = createCancelSource(parent.signal);
    const released = createCancelSource(parent.signal);
    released.release();
    parent.cancel('why');
    expect(child.signal.aborted).toBe(true);
    expect(child.signal.reason).toBe('why');
    expect(released.signal.aborted).toBe(false);
  });

  test('withTimeout returns the result or the fallback value, or throws if cancelled, and leaves no timer', async () => {
    const clock = createFakeClock();
    expect(await withTimeout(clock, 50, undefined, async () => 'done', 'late')).toBe('done');

    let wasCancelled = false;
    const slow = withTimeout(
      clock,
      50,
      undefined,
      (signal) => {
        signal.addEventListener('abort', () => (wasCancelled = true));
        return new Promise<string>(() => undefined);
      },
      'late',
    );
    await clock.advance(50);
    expect(await slow).toBe('late');
    expect(wasCancelled).toBe(true);

    const source = createCancelSource();
    const cancelled = withTimeout(clock, 50, source.signal, () => new Promise<string>(() => undefined), 'late');
    source.cancel();
    await expect(cancelled).rejects.toThrow(CancelledError);
    expect(clock.timers).toBe(0);
  });

  test('a sleep ends after its delay or when its signal is aborted', async () => {
    const clock = createFakeClock();
    const source = createCancelSource();
    const one = cancellableSleep(clock, 100);
    const other = cancellableSleep(clock, 100, source.signal);
    source.cancel();
    await expect(other).rejects.toThrow(CancelledError);
    await clock.advance(100);
    await one;
    expect(clock.timers).toBe(0);
  });
});

test('the LRU map evicts the least recently used entry', () => {
  const map = new LruMap<string, number>(2);
  map.set('a', 1);
  map.set('b', 2);
  map.get('a');
  map.set('c', 3);
  expect([map.get('a'), map.get('b'), map.get('c'), map.size]).toEqual([1, undefined, 3, 2]);
});
