/** Runs a backend request for a dialog. Only the response to the latest request is used. */

import { onBeforeUnmount, shallowRef } from 'vue';
import type { Failure } from '../../../contract/shapes.ts';
import { failureOf } from '../../stores/backend.ts';

const TYPING_PAUSE_MS = 500;

/**
 * `run` sends the request now and keeps the previous result until the response arrives. `runDebounced` clears the
 * result and sends the request after a pause in typing.
 */
export function useLookup<Result>(ask: (signal: AbortSignal) => Promise<Result>) {
  const result = shallowRef<Result | null>(null);
  const failure = shallowRef<Failure | null>(null);
  const busy = shallowRef<boolean>(false);
  let abort = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;

  function settle(found: Result | null, failed: Failure | null): void {
    result.value = found;
    failure.value = failed;
    busy.value = false;
  }

  function stop(): void {
    clearTimeout(timer);
    abort.abort();
    abort = new AbortController();
  }

  function run(): void {
    stop();
    const { signal } = abort;
    busy.value = true;
    ask(signal).then(
      (found) => signal.aborted || settle(found, null),
      (thrown: unknown) => signal.aborted || settle(null, failureOf(thrown)),
    );
  }

  function clear(): void {
    stop();
    settle(null, null);
  }

  function runSoon(): void {
    clear();
    timer = setTimeout(run, TYPING_PAUSE_MS);
  }

  onBeforeUnmount(stop);
  return { result, failure, busy, run, runSoon, clear };
}
