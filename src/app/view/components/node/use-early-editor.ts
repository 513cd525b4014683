/** The editor is large: fetched while nothing else is to be done, it is there when the first node opens. */

import { watch } from 'vue';
import { loadMonaco } from '../../editor/load-monaco.ts';
import { useAppStore } from '../../stores/app.ts';
import { listLocalEnsembles } from '../../stores/local-servers.ts';

/** A page that waits for servers or for its first rows is idle, and the machine is not. */
const CALM_MS = 1_000;

/** Loads it once the start is over. */
export function useEarlyEditor(): void {
  const app = useAppStore();
  watch(
    () => app.beginning || listLocalEnsembles().some(({ state }) => state === 'starting'),
    (starting, _before, onCleanup) => {
      if (starting) return;
      const timer = setTimeout(() => requestIdleCallback(() => void loadMonaco().catch(() => undefined)), CALM_MS);
      onCleanup(() => clearTimeout(timer));
    },
  );
}
