/**
 * Tracks whether a component is on screen. KeepAlive keeps inactive pages and tabs mounted, and they should send no
 * requests.
 */

import { onActivated, onBeforeUnmount, onDeactivated, onMounted, ref, type Ref } from 'vue';

export function useIsOnScreen(): Readonly<Ref<boolean>> {
  const onScreen = ref<boolean>(true);
  onActivated(() => {
    onScreen.value = true;
  });
  onDeactivated(() => {
    onScreen.value = false;
  });
  return onScreen;
}

/** Calls `start` whenever the component comes on screen, and `stop` when it is deactivated or unmounted. */
export function runWhileOnScreen(start: () => void, stop: () => void): void {
  let isRunning = false;
  const createHandler = (next: boolean) => (): void => {
    if (isRunning === next) return;
    isRunning = next;
    if (next) start();
    else stop();
  };
  onMounted(createHandler(true));
  onActivated(createHandler(true));
  onDeactivated(createHandler(false));
  onBeforeUnmount(createHandler(false));
}
