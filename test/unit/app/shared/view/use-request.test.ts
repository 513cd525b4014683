import { afterEach, describe, expect, test, vi } from 'vitest';
import { effectScope } from 'vue';
import { createRequest, useRequest } from '#app/shared/view/base/use-request.ts';

/** A call that the test settles. It ignores its signal, like a reply that is already on its way. */
function createCall() {
  const call = { signal: new AbortController().signal, resolve: (_reply: string) => {}, reject: (_error: Error) => {} };
  const reply = new Promise<string>((resolve, reject) => Object.assign(call, { resolve, reject }));
  return Object.assign(call, {
    run(signal?: AbortSignal): Promise<string> {
      call.signal = signal ?? call.signal;
      return reply;
    },
  });
}

afterEach(() => vi.useRealTimers());

describe('a read', () => {
  test.each(['reply', 'error'])('cancels the previous one, and ignores its late %s', async (outcome) => {
    const request = createRequest<string>();
    const first = createCall();
    const second = createCall();
    const runs = [request.load(first.run), request.load(second.run)];
    expect([first.signal.aborted, second.signal.aborted]).toEqual([true, false]);
    if (outcome === 'reply') first.resolve('old');
    else first.reject(new Error('old'));
    expect(await runs[0]).toBe(false);
    expect([request.result.value, request.failure.value, request.busy.value]).toEqual([null, null, true]);
    second.resolve('new');
    expect(await runs[1]).toBe(true);
    expect([request.result.value, request.busy.value]).toEqual(['new', false]);
  });

  test.each([
    [false, null],
    [true, 'first'],
  ])('that fails with keepsResult %s leaves the result %s', async (keepsResult, expected) => {
    const request = createRequest<string>({ keepsResult });
    await request.load(async () => 'first');
    await request.load(() => Promise.reject(new Error('broken')));
    expect([request.result.value, request.failure.value?.message]).toEqual([expected, 'broken']);
    await request.load(async () => 'second');
    expect(request.failure.value).toBeNull();
  });

  test('is cancelled with its component', () => {
    const scope = effectScope();
    const call = createCall();
    void scope.run(() => useRequest<string>().load(call.run));
    scope.stop();
    expect(call.signal.aborted).toBe(true);
  });

  test('that is debounced hides the outdated result at once, and is sent once', async () => {
    vi.useFakeTimers();
    const request = createRequest<string>();
    await request.load(async () => 'old');
    const read = vi.fn(async () => 'new');
    request.loadDebounced(read);
    request.loadDebounced(read);
    expect(request.result.value).toBeNull();
    // Files share this process, so a repeating timer of another one can reach the fake clock.
    await vi.runOnlyPendingTimersAsync();
    expect([read.mock.calls.length, request.result.value]).toEqual([1, 'new']);
  });
});

test('a write reports its failure although a later one has succeeded', async () => {
  const request = createRequest();
  const slow = createCall();
  const first = request.attempt(slow.run);
  expect(await request.attempt(() => undefined)).toBe(true);
  expect(request.busy.value).toBe(true);
  request.cancel();
  slow.reject(new Error('refused'));
  expect(await first).toBe(false);
  expect([request.failure.value?.message, request.busy.value]).toEqual(['refused', false]);
});
