/** Provides the start page's section of local ensembles. */

import { Play, SlidersHorizontal, Waypoints } from '@lucide/vue';
import { computed, type ComputedRef } from 'vue';
import { bindComponentProps } from '#app/shared/view/base/bound-component.ts';
import type { StartPageSection } from '#app/connections/view/start/extensions.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { askForEnsembleOptions, createAndOpenEnsemble } from './create-commands.ts';
import LocalEnsembleSection from './LocalEnsembleSection.vue';
import LocalEnsembleStartProgress from './LocalEnsembleStartProgress.vue';
import { useLocalEnsemblesStore } from './store.ts';

export function useStartPageSectionForLocalEnsembles(): ComputedRef<StartPageSection> {
  const app = useAppStore();
  const store = useLocalEnsemblesStore();
  /**
   * The local ensemble that is currently starting. If the app opens an ensemble at startup, that ensemble counts as
   * starting until the app has connected to it.
   */
  const starting = computed(() =>
    store.ensembles.find(
      ({ state, profileId }) => state === 'starting' || (app.isStartingUp && profileId === app.info?.startProfileId),
    ),
  );

  return computed(() => ({
    content: bindComponentProps(LocalEnsembleSection, {}),
    isEmpty: store.ensembles.length === 0 && store.creating === null,
    welcomeActions: [
      {
        icon: Waypoints,
        label: 'localEnsemble.startEnsemble',
        isPrimary: true,
        run: () => void createAndOpenEnsemble(3),
      },
      { icon: Play, label: 'localEnsemble.startServer', run: () => void createAndOpenEnsemble(1) },
      { icon: SlidersHorizontal, label: 'localEnsemble.withOptions', run: () => askForEnsembleOptions() },
    ],
    noConnectionsText: store.ensembles.length === 0 ? undefined : 'start.emptyTextLocal',
    progress: starting.value && bindComponentProps(LocalEnsembleStartProgress, { ensemble: starting.value }),
  }));
}
