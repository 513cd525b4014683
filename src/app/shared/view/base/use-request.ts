/** The state of calls to the backend: loading, cancellation, late replies and failure. */

import { tryOnScopeDispose } from '@vueuse/core';
import { computed, shallowRef, type Ref, type ShallowRef } from 'vue';
import type { Failure } from '../../contract/shapes.ts';
import { isCallCancelledError, toUiFailure } from '../stores/backend.ts';

export interface RequestOptions {
  /** Keeps the last result after a failure, as a view does. A preview must not, because a write would rely on it. */
  readonly keepsResult?: boolean;
}

export interface RequestState<Result> {
  /** The reply to the latest `load`. The previous one remains while the next is loading. */
  readonly result: ShallowRef<Result | null>;
  /** The latest error, for an `ErrorNote`. A cancellation is not an error. */
  readonly failure: ShallowRef<Failure | null>;
  readonly busy: Readonly<Ref<boolean>>;
  /** Starts a read, and cancels the previous one. Resolves to true if its reply became the result. Never rejects. */
  readonly load: (read: (signal: AbortSignal) => Promise<Result>) => Promise<boolean>;
  /** Clears the result, and starts the read after a pause in typing. */
  readonly loadDebounced: (read: (signal: AbortSignal) => Promise<Result>) => void;
  /** Runs a write. Nothing cancels it or hides its error. Resolves to true if it succeeded. Never rejects. */
  readonly attempt: (write: () => unknown) => Promise<boolean>;
  /** Cancels the running or scheduled read. */
  readonly cancel: () => void;
  /** Cancels the read, and forgets the result and the failure. */
  readonly clear: () => void;
}

const DEBOUNCE_MS = 500;

/** Like `useRequest`, for state whose owner cancels it. */
export function createRequest<Result = void>({ keepsResult = false }: RequestOptions = {}): RequestState<Result> {
  const result: ShallowRef<Result | null> = shallowRef(null);
  const failure = shallowRef<Failure | null>(null);
  const runningRead = shallowRef<AbortController | null>(null);
  const runningWrites = shallowRef<number>(0);
  let timer: ReturnType<typeof setTimeout> | undefined;

  function fail(error: unknown): void {
    if (!isCallCancelledError(error)) failure.value = toUiFailure(error);
  }

  function cancel(): void {
    clearTimeout(timer);
    runningRead.value?.abort();
    runningRead.value = null;
  }

  function clear(): void {
    cancel();
    result.value = null;
    failure.value = null;
  }

  async function load(read: (signal: AbortSignal) => Promise<Result>): Promise<boolean> {
    cancel();
    runningRead.value = new AbortController();
    const { signal } = runningRead.value;
    // A view keeps showing why its content is outdated until that has changed.
    if (!keepsResult) failure.value = null;
    try {
      const reply = await read(signal);
      if (signal.aborted) return false;
      result.value = reply;
      failure.value = null;
      return true;
    } catch (error) {
      if (signal.aborted) return false;
      if (!keepsResult) result.value = null;
      fail(error);
      return false;
    } finally {
      if (!signal.aborted) runningRead.value = null;
    }
  }

  function loadDebounced(read: (signal: AbortSignal) => Promise<Result>): void {
    clear();
    timer = setTimeout(() => void load(read), DEBOUNCE_MS);
  }

  async function attempt(write: () => unknown): Promise<boolean> {
    runningWrites.value += 1;
    failure.value = null;
    try {
      await write();
      return true;
    } catch (error) {
      fail(error);
      return false;
    } finally {
      runningWrites.value -= 1;
    }
  }

  const busy = computed(() => runningRead.value !== null || runningWrites.value > 0);
  return { result, failure, busy, load, loadDebounced, attempt, cancel, clear };
}

/** Returns the state of a component's calls. Its read is cancelled when the component is unmounted. */
export function useRequest<Result = void>(options?: RequestOptions): RequestState<Result> {
  const request = createRequest<Result>(options);
  tryOnScopeDispose(request.cancel);
  return request;
}
