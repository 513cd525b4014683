/** Keeps the entries of commands current while a list of them is on screen. */

import { useDocumentVisibility, useIntervalFn } from '@vueuse/core';
import { watch } from 'vue';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import { useActivityListStore } from './stores/activity-list.ts';

const POLL_INTERVAL_MS = 2_000;

export function useOtherProcesses(intervalMs = POLL_INTERVAL_MS): void {
  const list = useActivityListStore();
  const onScreen = useIsOnScreen();
  const visibility = useDocumentVisibility();
  const { pause, resume } = useIntervalFn(() => void list.refresh(), intervalMs, {
    immediate: false,
    immediateCallback: true,
  });
  watch(
    () => onScreen.value && visibility.value === 'visible',
    (isShown) => (isShown ? resume() : pause()),
    { immediate: true },
  );
}
