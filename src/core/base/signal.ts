/**
 * A cancellation signal that is compatible with AbortSignal. Platform-independent code is compiled without the DOM and
 * Node types, so it cannot use AbortSignal itself.
 */

export interface CancelSignal {
  readonly aborted: boolean;
  readonly reason?: unknown;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
}

/**
 * Calls `fn` when the signal is aborted, or immediately if it is already aborted.
 *
 * @returns A function that removes the listener.
 */
export function onCancel(signal: CancelSignal | undefined, fn: () => void): () => void {
  if (signal === undefined) return () => undefined;
  if (signal.aborted) {
    fn();
    return () => undefined;
  }
  signal.addEventListener('abort', fn);
  return () => signal.removeEventListener('abort', fn);
}
