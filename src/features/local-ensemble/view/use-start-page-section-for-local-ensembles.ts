/** Provides the start page's section of local ensembles, and handles the commands that create one. */

import { Play, SlidersHorizontal, Waypoints } from '@lucide/vue';
import { computed, ref, type ComputedRef } from 'vue';
import { bindComponentProps } from '#app/shared/view/base/bound-component.ts';
import { useCommandHandler } from '#app/shared/view/components/base/use-command-handler.ts';
import type { StartPageSection } from '#app/connections/view/start/extensions.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import LocalEnsembleSection from './LocalEnsembleSection.vue';
import LocalEnsembleStartProgress from './LocalEnsembleStartProgress.vue';
import { DEFAULT_LOCAL_ENSEMBLE_OPTIONS, useLocalEnsemblesStore } from './store.ts';

interface SectionInstance {
  ask(servers: number): void;
}

export function useStartPageSectionForLocalEnsembles(): ComputedRef<StartPageSection> {
  const { t } = useText();
  const app = useAppStore();
  const store = useLocalEnsemblesStore();
  const toasts = useToastsStore();
  const workbench = useWorkbenchStore();
  let section: SectionInstance | null = null;
  const setSection = (instance: unknown): void => {
    section = instance as SectionInstance | null;
  };
  /**
   * Whether the user clicked "Start with options" on the welcome page. If so, the list of local servers is shown
   * instead of the welcome page, with its options dialog open.
   */
  const opensOptionsDialog = ref<boolean>(false);
  /**
   * The local ensemble that is currently starting. If the app opens an ensemble at startup, that ensemble counts as
   * starting until the app has connected to it.
   */
  const starting = computed(() =>
    store.ensembles.find(
      ({ state, profileId }) => state === 'starting' || (app.isStartingUp && profileId === app.info?.startProfileId),
    ),
  );

  /** The first local ensemble is created with one click. For any further one, the user must confirm the options. */
  async function createAndOpen(servers: 1 | 3): Promise<void> {
    if (store.creating !== null) return;
    if (store.ensembles.length > 0) return section?.ask(servers);
    try {
      const created = await store.create({ ...DEFAULT_LOCAL_ENSEMBLE_OPTIONS, servers });
      await workbench.openProfile(created.profileId);
    } catch (thrown) {
      toasts.showError(t('localEnsemble.createFailed'), thrown);
    }
  }

  useCommandHandler(
    'startLocalEnsemble',
    () => void createAndOpen(3),
    () => store.creating === null,
  );
  useCommandHandler(
    'startLocalServer',
    () => void createAndOpen(1),
    () => store.creating === null,
  );

  return computed(() => ({
    content: bindComponentProps(LocalEnsembleSection, {
      ref: setSection,
      opensDialogInitially: opensOptionsDialog.value,
      onCreate: (servers: 1 | 3) => void createAndOpen(servers),
    }),
    isEmpty: store.ensembles.length === 0 && store.creating === null && !opensOptionsDialog.value,
    welcomeActions: [
      { icon: Waypoints, label: 'localEnsemble.startEnsemble', isPrimary: true, run: () => void createAndOpen(3) },
      { icon: Play, label: 'localEnsemble.startServer', run: () => void createAndOpen(1) },
      { icon: SlidersHorizontal, label: 'localEnsemble.withOptions', run: () => (opensOptionsDialog.value = true) },
    ],
    noConnectionsText: store.ensembles.length === 0 ? undefined : 'start.emptyTextLocal',
    progress: starting.value && bindComponentProps(LocalEnsembleStartProgress, { ensemble: starting.value }),
  }));
}
