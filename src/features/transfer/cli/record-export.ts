/** Makes the file of `zooscope export` a source of its ensemble's history in the window. */

import { resolve } from 'node:path';
import { loadJobFingerprint } from '#app/history/node/archive-records.ts';
import { isDataDirConnectArgument } from '#app/shared/cli/server-files/data-dir-arguments.ts';
import type { JobResult } from '#core/transfer/api.ts';
import type { TransferCommand } from './parsed-command.ts';

export async function recordExport(
  { task, targets }: TransferCommand,
  { progress }: JobResult,
  jobFolder: string,
  dataDirectory: string,
) {
  const target = targets?.[0];
  if (task.verb !== 'export' || task.format !== undefined || target === undefined) return;
  if (isDataDirConnectArgument(task.from.connect)) return;

  const { openKnownFiles } = await import('#app/history/node/known-files.ts');
  const fingerprint = await loadJobFingerprint(jobFolder, 'from');
  await openKnownFiles(dataDirectory).recordExport(resolve(task.file), { ...target, fingerprint }, progress.leftOut);
}
