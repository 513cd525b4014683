/** Provides the watches of a connection to a view that shows their event counts. */

import type { Ref } from 'vue';
import { usePacedValue } from '../../shared/view/base/update-pacer.ts';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import { useWatchesStore, type UserWatchStatus } from './stores/watches.ts';

const omitCounters = (watch: UserWatchStatus): UserWatchStatus => ({
  ...watch,
  events: 0,
  lastEventAtMs: null,
  baseline: watch.baseline && { ...watch.baseline, znodes: 0 },
});

/** Only the counters are paced. A watch that starts, ends or gets a warning is shown immediately. */
export function usePacedWatches(getConnectionId: () => string): Readonly<Ref<readonly UserWatchStatus[]>> {
  const store = useWatchesStore();
  const isOnScreen = useIsOnScreen();
  const getWatches = (): readonly UserWatchStatus[] => store.of(getConnectionId());
  return usePacedValue(getWatches, {
    getKey: () => JSON.stringify(getWatches().map(omitCounters)),
    isShown: () => isOnScreen.value,
  });
}
