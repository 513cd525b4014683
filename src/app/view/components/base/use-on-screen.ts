/** Whether a component is on screen: a page or tab that was left is kept as it is, and has no reason to ask for anything. */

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

/** Begins something whenever the component comes on screen, and ends it when it leaves. */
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
