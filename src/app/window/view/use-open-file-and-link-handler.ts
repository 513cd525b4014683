/**
 * Handles the links, files and notifications that the operating system passes to the desktop app. A link never connects by
 * itself, a file is only opened for reading, and a dropped folder only opens the import dialog.
 */

import { useEventListener } from '@vueuse/core';
import { watch } from 'vue';
import { joinPath } from '#core/model/znode-path.ts';
import { getBaseName } from '../../jobs/view/job-display.ts';
import { useJobsStore } from '../../jobs/view/stores/jobs.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import { createEmptyProfileDraft } from '../../connections/view/stores/profiles.ts';
import { useRequestsToOpenStore, type WindowActivationRequest } from '../../shared/view/stores/open-requests.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { useLinksStore } from './stores/links.ts';
import { usePreviousConnectionsStore } from './stores/previous-connections.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';

const DRAG_EVENTS = ['dragover', 'drop'] as const;
/** Kafka's zookeeper.properties is a zoo.cfg, which opens as a data directory. */
const APP_CONFIG_NAME = /^(?!zookeeper\.properties$).*\.(?:ya?ml|properties|xml|conf|env)$/i;

/** A plain folder goes to the import dialog. A data directory or an archive opens for reading, like any file. */
async function onFolderDropped(files: readonly File[], rowPath: string | undefined): Promise<void> {
  const openRequests = useRequestsToOpenStore();
  const workbench = useWorkbenchStore();
  const dialogs = useDialogsStore();

  const [file] = openRequests.pathsOf(files);
  if (file === undefined) return useToastsStore().show(useText().t('jobs.form.noFolderUpload'), 'info');

  const { shown } = workbench;
  const info = await useJobsStore()
    .fileInfo(file)
    .catch(() => null);
  if (info?.format !== 'dir' || shown === undefined || shown.source !== undefined || dialogs.current !== null)
    return openRequests.addFiles(files);

  const { connectionId } = shown;
  const path = rowPath ?? workbench.activePath(connectionId) ?? '/';
  const to = { connectionId, path: joinPath(path, getBaseName(file)) };
  dialogs.open({ kind: 'transfer', what: 'import', connectionId, path, initial: { file, to } });
}

export function useOpenFileAndLinkHandler(): void {
  const { t, count } = useText();
  const openRequests = useRequestsToOpenStore();
  const activity = useActivityStore();
  const dialogs = useDialogsStore();
  const links = useLinksStore();
  const toasts = useToastsStore();

  function show(request: WindowActivationRequest): void {
    openRequests.drop(request);
    if (request.kind === 'link') links.open(request.link);
    else if (request.kind === 'file') dialogs.open({ kind: 'openFile', file: request.file });
    else if (request.kind === 'connection')
      usePreviousConnectionsStore()
        .openChosen(request.profileId)
        .catch((error: unknown) => toasts.showError(t('start.openFailed'), error));
    else if (request.kind === 'job') activity.showJob(request.jobId);
    else toasts.showSticky(count('desktop.crashed', request.edits));
  }

  watch(
    () => [openRequests.pending, dialogs.current] as const,
    ([[first], current]) => {
      if (first !== undefined && current === null) show(first);
    },
    { immediate: true },
  );

  /**
   * Handles files dropped on the window. A component that accepts the drop itself has already called `preventDefault`.
   */
  function onDrag(event: DragEvent): void {
    if (event.defaultPrevented || event.dataTransfer?.types.includes('Files') !== true) return;
    // Without this, the browser would navigate to the dropped file.
    event.preventDefault();
    if (event.type !== 'drop' || isViewer()) return;
    const { files, items } = event.dataTransfer;
    const file = files.length === 1 ? files[0] : undefined;
    if (file !== undefined && items[0]?.webkitGetAsEntry()?.isDirectory === true) {
      const row = event.target instanceof Element ? event.target.closest<HTMLElement>('[role=tree] [data-key]') : null;
      void onFolderDropped([file], row?.dataset['key']);
    } else if (file !== undefined && APP_CONFIG_NAME.test(file.name) && dialogs.current === null)
      dialogs.open({ kind: 'connection', draft: createEmptyProfileDraft(), savedAuth: [], configFile: file });
    else openRequests.addFiles(files);
  }

  useEventListener([...DRAG_EVENTS], onDrag);
}
