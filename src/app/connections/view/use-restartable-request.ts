/** Runs a backend request for a dialog. Only the response to the latest request is used. */

import { onBeforeUnmount, shallowRef } from 'vue';
import type { Failure } from '../../shared/contract/shapes.ts';
import { toUiFailure } from '../../shared/view/stores/backend.ts';

const DEBOUNCE_MS = 500;

/**
 * Returns the state of a request and the functions that send it. `run` sends the request now, and keeps the previous
 * result until the reply arrives. `runDebounced` clears the result, and sends the request after a pause in typing.
 */
export function useRestartableRequest<Result>(request: (signal: AbortSignal) => Promise<Result>) {
  const result = shallowRef<Result | null>(null);
  const failure = shallowRef<Failure | null>(null);
  const busy = shallowRef<boolean>(false);
  let controller = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;

  function settle(value: Result | null, error: Failure | null): void {
    result.value = value;
    failure.value = error;
    busy.value = false;
  }

  function stop(): void {
    clearTimeout(timer);
    controller.abort();
    controller = new AbortController();
  }

  function run(): void {
    stop();
    const { signal } = controller;
    busy.value = true;
    request(signal).then(
      (value) => signal.aborted || settle(value, null),
      (thrown: unknown) => signal.aborted || settle(null, toUiFailure(thrown)),
    );
  }

  function clear(): void {
    stop();
    settle(null, null);
  }

  function runDebounced(): void {
    clear();
    timer = setTimeout(run, DEBOUNCE_MS);
  }

  onBeforeUnmount(stop);
  return { result, failure, busy, run, runDebounced, clear };
}
