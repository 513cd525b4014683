/**
 * Lets the user download an export file when the app runs in a browser. The desktop app needs no downloads. Only files
 * in the exports folder can be downloaded.
 */

import { ref } from 'vue';
import { isViewer } from '../../shared/view/base/viewer.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useJobsStore, type TransferJob } from './stores/jobs.ts';

export interface ExportDownload {
  readonly isOffered: (job: TransferJob) => boolean;
  /** Starts the download. An error is shown in a toast. */
  readonly start: (job: TransferJob) => void;
}

export function useExportDownload(): ExportDownload {
  const { t } = useText();
  const toasts = useToastsStore();
  const jobs = useJobsStore();
  const folder = ref<string | null>(null);
  if (useAppStore().info?.host === 'web' && !isViewer())
    jobs.files().then(
      (files) => (folder.value = files.folder),
      () => undefined,
    );

  return {
    isOffered({ work, state }) {
      if (folder.value === null || work.kind !== 'export' || state !== 'done' || !work.file.startsWith(folder.value))
        return false;
      return work.format !== 'dir' && /^[\\/]/.test(work.file.slice(folder.value.length));
    },
    start({ work }) {
      if (work.kind !== 'export') return;
      jobs
        .download(work.file)
        .catch((thrown: unknown) => toasts.showError(t('jobs.job.downloadFailed'), thrown, work.connectionId));
    },
  };
}
