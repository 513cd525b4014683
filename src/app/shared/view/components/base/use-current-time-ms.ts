/** Provides the current time for countdowns. It updates every second while the window is visible. */

import { useIntervalFn } from '@vueuse/core';
import { readonly, ref, type Ref } from 'vue';
import { isWindowVisible } from '../../base/window-visibility.ts';

export function useCurrentTimeMs(): Readonly<Ref<number>> {
  const nowMs = ref<number>(Date.now());
  useIntervalFn(() => {
    if (isWindowVisible.value) nowMs.value = Date.now();
  }, 1_000);
  return readonly(nowMs);
}
