/** Provides the start page's section of local ensembles, and handles the commands that create one. */

import { Play, SlidersHorizontal, Waypoints } from '@lucide/vue';
import { computed, ref, type ComputedRef } from 'vue';
import { withProps } from '../../../app/view/base/bound-component.ts';
import { useCommandHandler } from '../../../app/view/components/base/use-command.ts';
import type { StartSection } from '../../../app/view/components/start/extensions.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useAppStore } from '../../../app/view/stores/app.ts';
import { useToastsStore } from '../../../app/view/stores/toasts.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import LocalEnsembleSection from './LocalEnsembleSection.vue';
import LocalEnsembleStartProgress from './LocalEnsembleStartProgress.vue';
import { DEFAULT_LOCAL_ENSEMBLE_OPTIONS, useLocalEnsemblesStore } from './store.ts';

interface SectionInstance {
  ask(servers: number): void;
}

export function useStartSection(): ComputedRef<StartSection> {
  const { t } = useText();
  const app = useAppStore();
  const lab = useLocalEnsemblesStore();
  const toasts = useToastsStore();
  const workbench = useWorkbenchStore();
  let labSection: SectionInstance | null = null;
  const setLabSection = (instance: unknown): void => {
    labSection = instance as SectionInstance | null;
  };
  /**
   * Whether the user clicked "Start with options" on the welcome page. The list of local servers then replaces that
   * page and opens the options dialog.
   */
  const asksOptions = ref<boolean>(false);
  /**
   * The local ensemble that is starting. An ensemble that is opened at launch counts as starting until its connection
   * is open.
   */
  const starting = computed(() =>
    lab.ensembles.find(
      ({ state, profileId }) => state === 'starting' || (app.isStartingUp && profileId === app.info?.startProfileId),
    ),
  );

  /** The first local ensemble is created with one click. For any further one, the user must confirm the options. */
  async function startLocal(servers: 1 | 3): Promise<void> {
    if (lab.creating !== null) return;
    if (lab.ensembles.length > 0) return labSection?.ask(servers);
    try {
      const made = await lab.create({ ...DEFAULT_LOCAL_ENSEMBLE_OPTIONS, servers });
      await workbench.openProfile(made.profileId);
    } catch (thrown) {
      toasts.showError(t('localEnsemble.createFailed'), thrown);
    }
  }

  useCommandHandler(
    'startLocalEnsemble',
    () => void startLocal(3),
    () => lab.creating === null,
  );
  useCommandHandler(
    'startLocalServer',
    () => void startLocal(1),
    () => lab.creating === null,
  );

  return computed(() => ({
    content: withProps(LocalEnsembleSection, {
      ref: setLabSection,
      asksAtOnce: asksOptions.value,
      onCreate: (servers: 1 | 3) => void startLocal(servers),
    }),
    isEmpty: lab.ensembles.length === 0 && lab.creating === null && !asksOptions.value,
    welcomeActions: [
      { icon: Waypoints, label: 'localEnsemble.startEnsemble', isPrimary: true, run: () => void startLocal(3) },
      { icon: Play, label: 'localEnsemble.startServer', run: () => void startLocal(1) },
      { icon: SlidersHorizontal, label: 'localEnsemble.withOptions', run: () => (asksOptions.value = true) },
    ],
    noConnectionsText: lab.ensembles.length === 0 ? undefined : 'start.emptyTextLocal',
    progress: starting.value && withProps(LocalEnsembleStartProgress, { lab: starting.value }),
  }));
}
