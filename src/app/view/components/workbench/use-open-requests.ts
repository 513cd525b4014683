/**
 * Handles the links, files and notifications that the operating system passes to the desktop app. A link only fills in
 * the connection dialog, and a file is only opened for reading. Nothing else happens until the user acts.
 */

import { onBeforeUnmount, onMounted, watch } from 'vue';
import { maskEmbeddedPasswords } from '../../../../core/model/connect-string.ts';
import { extractConnectString } from '../../base/paste/parse-pasted-settings.ts';
import { useText } from '../../i18n/use-text.ts';
import { useActivityStore } from '../../stores/activity.ts';
import { useRequestsToOpenStore, type WindowActivationRequest } from '../../stores/open-requests.ts';
import { useDialogsStore } from '../../stores/dialogs.ts';
import { createEmptyProfileDraft } from '../../stores/profiles.ts';
import { useToastsStore } from '../../stores/toasts.ts';

const DRAG_EVENTS = ['dragover', 'drop'] as const;

export function useOpenFileAndLinkHandler(): void {
  const { t, count } = useText();
  const openRequests = useRequestsToOpenStore();
  const activity = useActivityStore();
  const dialogs = useDialogsStore();
  const toasts = useToastsStore();

  function showLink(link: string): void {
    const connectString = extractConnectString(link);
    if (connectString === null) toasts.showSticky(t('desktop.badLink', { link: maskEmbeddedPasswords(link) }));
    else dialogs.open({ kind: 'connection', draft: { ...createEmptyProfileDraft(), connectString }, savedAuth: [] });
  }

  function show(request: WindowActivationRequest): void {
    openRequests.drop(request);
    if (request.kind === 'link') showLink(request.link);
    else if (request.kind === 'file') dialogs.open({ kind: 'openFile', file: request.file });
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
    if (event.type === 'drop') openRequests.addFiles(event.dataTransfer.files);
  }
  onMounted(() => DRAG_EVENTS.forEach((name) => window.addEventListener(name, onDrag)));
  onBeforeUnmount(() => DRAG_EVENTS.forEach((name) => window.removeEventListener(name, onDrag)));
}
