/** Taking an export home by the browser. The desktop has no need of it, and only files of the folder for exports are given out. */

import { ref } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useTransfersStore, type TransferJob } from '../../stores/jobs.ts';

export interface Download {
  readonly isOffered: (job: TransferJob) => boolean;
  /** Failures are shown. */
  readonly take: (job: TransferJob) => void;
}

export function useDownload(): Download {
  const { t } = useText();
  const toasts = useToastsStore();
  const transfers = useTransfersStore();
  const folder = ref<string | null>(null);
  if (useAppStore().info?.host === 'web')
    transfers.files().then(
      (files) => (folder.value = files.folder),
      () => undefined,
    );

  return {
    isOffered({ work, state }) {
      if (folder.value === null || work.kind !== 'export' || state !== 'done' || !work.file.startsWith(folder.value))
        return false;
      return /^[\\/]/.test(work.file.slice(folder.value.length));
    },
    take({ work }) {
      if (work.kind !== 'export') return;
      transfers
        .download(work.file)
        .catch((thrown: unknown) => toasts.fail(t('jobs.job.downloadFailed'), thrown, work.connectionId));
    },
  };
}
