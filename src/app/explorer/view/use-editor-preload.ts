/** Preloads the large Monaco editor bundle during idle time, so that it is ready when the first znode opens. */

import { watch } from 'vue';
import { loadMonaco } from '../../values/view/editor/load-monaco.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { listLocalEnsembles } from '../../ensemble/view/stores/local-servers.ts';

/**
 * How long to wait after start-up before preloading the editor. An idle callback alone would fire too early: the page
 * is idle while it waits for servers or for its first rows, but the machine is still busy.
 */
const PRELOAD_DELAY_MS = 1_000;

function preloadWhenIdle(): void {
  const preload = (): void => void loadMonaco().catch(() => undefined);
  // WebKit has no idle callbacks.
  if (typeof requestIdleCallback === 'function') requestIdleCallback(preload);
  else preload();
}

/** Loads the editor once the app and its local ensembles have started. */
export function useEditorPreload(): void {
  const app = useAppStore();
  watch(
    () => app.isStartingUp || listLocalEnsembles().some(({ state }) => state === 'starting'),
    (starting, _before, onCleanup) => {
      if (starting) return;
      const timer = setTimeout(preloadWhenIdle, PRELOAD_DELAY_MS);
      onCleanup(() => clearTimeout(timer));
    },
  );
}
