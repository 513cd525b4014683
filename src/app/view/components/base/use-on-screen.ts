/**
 * Tracks whether a component is on screen. KeepAlive keeps inactive pages and tabs mounted, and they should send no
 * requests.
 */

import { onActivated, onBeforeUnmount, onDeactivated, onMounted, ref, type Ref } from 'vue';

export function useOnScreen(): Readonly<Ref<boolean>> {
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
export function whileOnScreen(begin: () => void, end: () => void): void {
  let on = false;
  const turn = (next: boolean) => (): void => {
    if (on === next) return;
    on = next;
    if (next) begin();
    else end();
  };
  onMounted(turn(true));
  onActivated(turn(true));
  onDeactivated(turn(false));
  onBeforeUnmount(turn(false));
}
