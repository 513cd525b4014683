/** Repeats a read while its component is on screen and the window is visible. The reads never overlap. */

import { shallowRef, watch, type ShallowRef } from 'vue';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import { toUiFailure } from '#app/shared/view/stores/backend.ts';

const RETRY_DELAY_MS = 2_000;

/**
 * @param poll Returns the delay until the next poll in milliseconds. It must discard its reply if the signal is aborted.
 * @param isEnabled It may return a text instead of true. When that changes, the next poll starts at once.
 * @returns The failure of the latest poll.
 */
export function usePolling(
  poll: (signal: AbortSignal) => Promise<number>,
  isEnabled: () => boolean | string = () => true,
): ShallowRef<Failure | null> {
  const failure = shallowRef<Failure | null>(null);
  const isOnScreen = useIsOnScreen();

  async function run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const outcome = await poll(signal).then(
        (delayMs) => ({ delayMs, failure: null }),
        (error: unknown) => ({ delayMs: RETRY_DELAY_MS, failure: toUiFailure(error) }),
      );
      if (signal.aborted) return;
      failure.value = outcome.failure;
      await new Promise((resolve) => setTimeout(resolve, outcome.delayMs));
    }
  }

  watch(
    () => isOnScreen.value && isWindowVisible.value && isEnabled(),
    (isActive, _wasActive, onCleanup) => {
      if (isActive === false) return;
      const abort = new AbortController();
      onCleanup(() => abort.abort());
      void run(abort.signal);
    },
    { immediate: true },
  );
  return failure;
}
