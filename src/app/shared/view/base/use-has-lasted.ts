/** Delays a notice, so that a brief state does not make it flash. */

import { useTimeoutFn } from '@vueuse/core';
import { ref, watch, type Ref } from 'vue';

/** Returns whether a condition has been true for `delayMs` without interruption. */
export function useHasLasted(condition: () => boolean, delayMs: number): Readonly<Ref<boolean>> {
  const hasLasted = ref<boolean>(false);
  const { start, stop } = useTimeoutFn(() => (hasLasted.value = true), delayMs, { immediate: false });
  watch(
    condition,
    (isTrue) => {
      hasLasted.value = false;
      if (isTrue) start();
      else stop();
    },
    { immediate: true },
  );
  return hasLasted;
}
