/** Handles the commands that create a local ensemble or server. They work on every page. */

import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { DEFAULT_LOCAL_ENSEMBLE_OPTIONS, useLocalEnsemblesStore } from './store.ts';

export function askForEnsembleOptions(initialServerCount = DEFAULT_LOCAL_ENSEMBLE_OPTIONS.servers): void {
  useDialogsStore().open({ kind: 'newLocalEnsemble', initialServerCount });
}

/** The first local ensemble is created with one click. For any further one, the user must confirm the options. */
export async function createAndOpenEnsemble(servers: 1 | 3): Promise<void> {
  const store = useLocalEnsemblesStore();
  const workbench = useWorkbenchStore();
  if (store.creating !== null) return;
  if (store.ensembles.length > 0) return askForEnsembleOptions(servers);

  // The start page shows the progress, and the log of a server that fails.
  workbench.show(null);
  try {
    const created = await store.create({ ...DEFAULT_LOCAL_ENSEMBLE_OPTIONS, servers });
    await workbench.openProfile(created.profileId);
  } catch (thrown) {
    useToastsStore().showError(useText().t('localEnsemble.createFailed'), thrown);
  }
}

export function handleCreateCommands(): void {
  const commands = useCommandsStore();
  const enabled = (): boolean => useLocalEnsemblesStore().creating === null;
  commands.register('startLocalEnsemble', { run: () => void createAndOpenEnsemble(3), enabled });
  commands.register('startLocalServer', { run: () => void createAndOpenEnsemble(1), enabled });
}
