/**
 * Handles links, files and notifications that the operating system passes to the desktop app. A link only prefills a
 * dialog and a file is only read, so any further action is the user's decision.
 */

import { onBeforeUnmount, onMounted, watch } from 'vue';
import { maskLogins } from '../../../../core/model/connect-string.ts';
import { connectStringIn } from '../../base/paste/read-pasted.ts';
import { useText } from '../../i18n/use-text.ts';
import { useActivityStore } from '../../stores/activity.ts';
import { useArrivalsStore, type Arrival } from '../../stores/arrivals.ts';
import { useDialogsStore } from '../../stores/dialogs.ts';
import { newDraft } from '../../stores/profiles.ts';
import { useToastsStore } from '../../stores/toasts.ts';

const DRAGS = ['dragover', 'drop'] as const;

export function useArrivals(): void {
  const { t, count } = useText();
  const arrivals = useArrivalsStore();
  const activity = useActivityStore();
  const dialogs = useDialogsStore();
  const toasts = useToastsStore();

  function showLink(link: string): void {
    const connectString = connectStringIn(link);
    if (connectString === null) toasts.note(t('desktop.badLink', { link: maskLogins(link) }));
    else dialogs.open({ kind: 'connection', draft: { ...newDraft(), connectString }, savedAuth: [] });
  }

  function show(arrival: Arrival): void {
    arrivals.drop(arrival);
    if (arrival.kind === 'link') showLink(arrival.link);
    else if (arrival.kind === 'file') dialogs.open({ kind: 'openFile', file: arrival.file });
    else if (arrival.kind === 'job') activity.showJob(arrival.jobId);
    else toasts.note(count('desktop.crashed', arrival.edits));
  }

  watch(
    () => [arrivals.waiting, dialogs.current] as const,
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
    if (event.type === 'drop') arrivals.addFiles(event.dataTransfer.files);
  }
  onMounted(() => DRAGS.forEach((name) => window.addEventListener(name, onDrag)));
  onBeforeUnmount(() => DRAGS.forEach((name) => window.removeEventListener(name, onDrag)));
}
