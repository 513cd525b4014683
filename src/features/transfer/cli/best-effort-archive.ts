/**
 * Gives a move, a recursive deletion or a filtered deletion an archive in the trash. Scripts ran these commands without
 * one before, so no limit or failure of the archive may change what they do.
 */

import { lstat, readFile, rm, statfs } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { formatByteSize, formatCount } from '#core/base/units.ts';
import { UsageError } from '#core/model/errors.ts';
import {
  ARCHIVE_GAPS,
  ArchiveBudget,
  MAX_BEST_EFFORT_ARCHIVE,
  type ArchiveGap,
} from '#core/transfer/archive/archive-budget.ts';
import type { ExportOutput } from '#core/transfer/ports.ts';
import { replaceFileAtomically } from '#platform/files/replace-file.ts';
import { renameWithRetry } from '#platform/files/rename.ts';
import { getPartialExportPath } from '#platform/transfer/export-output.ts';
import { getArchiveFile } from './archive.ts';
import type { TransferCommand, TransferOperationAndOperands } from './parsed-command.ts';
import { readUndoId, saveUndoRecord } from './undo-records.ts';

/** The archive leaves this much free space, because the job stops if it cannot write its log. */
const RESERVED_BYTES = 8 * 1024 * 1024;

export const BEST_EFFORT_LIMIT_TEXT = `${formatCount(MAX_BEST_EFFORT_ARCHIVE.nodes)} znodes or ${formatByteSize(MAX_BEST_EFFORT_ARCHIVE.bytes)}`;

const GAP_CAUSES: Readonly<Record<ArchiveGap, string>> = {
  unreadable: 'the archive cannot hold unreadable znodes',
  copyLimit: `the archive records only the first ${BEST_EFFORT_LIMIT_TEXT} of the copy`,
  limit: `the data exceeds the archive's limit of ${BEST_EFFORT_LIMIT_TEXT} (--archive FILE has no limit)`,
  failed: 'the archive in the trash is lost or cannot be written (check the free space)',
  lost: 'the archive ends here, because a server was lost during a large read',
};

const getGapFile = (jobFolder: string): string => join(jobFolder, 'archive-gap');

export const hasBestEffortArchive = (task: TransferOperationAndOperands): boolean =>
  task.verb === 'move' || (task.verb === 'delete' && task.isLeaf !== true);

/** @param command A command that has its automatic archive. */
export async function addArchiveBudget(
  command: TransferCommand,
  jobFolder: string,
  { dataDirectory, stderr }: { dataDirectory: string; stderr: (text: string) => void },
): Promise<TransferCommand> {
  const gapFile = getGapFile(jobFolder);
  if (command.hasEarlierRun !== true) await rm(gapFile, { force: true }).catch(() => undefined);
  const stored = await readFile(gapFile, 'utf8').catch(() => null);
  const onGap = async (gap: ArchiveGap): Promise<void> => {
    const warning = `${GAP_CAUSES[gap]}. The ${command.task.verb} continues, but cannot be undone in full`;
    if (!command.settings.quiet) stderr(`zooscope: warning: ${warning}\n`);

    const isStored = (await replaceFileAtomically(gapFile, gap).catch(() => false)) !== false;
    const isListed = (await readUndoId(jobFolder)) !== undefined;
    if (isStored && (!isListed || (await saveUndoRecord(dataDirectory, jobFolder, budgeted)) !== undefined)) return;
    // An undo that took the archive for complete would delete the only copy of moved znodes.
    await rm(getPartialExportPath(getArchiveFile(command.task) ?? ''), { force: true }).catch(() => undefined);
  };
  const archiveBudget = new ArchiveBudget({
    gap: ARCHIVE_GAPS.find((gap) => gap === stored) ?? null,
    onGap,
  });
  const budgeted: TransferCommand = { ...command, archiveBudget };
  return budgeted;
}

export function leaveFreeSpace(output: ExportOutput, file: string): ExportOutput {
  return {
    name: output.name,
    readPartial: () => output.readPartial(),
    begin: (bytes) => output.begin(bytes),
    async write(lines) {
      const disk = await statfs(dirname(file)).catch(() => null);
      // Some network file systems report no size at all.
      if (disk !== null && disk.blocks > 0 && disk.bavail * disk.bsize < RESERVED_BYTES + lines.length)
        throw new UsageError('FileFailed', `the disk of ${file} is almost full`);
      await output.write(lines);
    },
    checkpoint: () => output.checkpoint(),
    finish: () => output.finish(),
    close: () => output.close(),
  };
}

/** Gives the archive of a completed job its final name, if a write error has left it unfinished. */
export async function keepUnfinishedArchive(file: string): Promise<void> {
  const partial = getPartialExportPath(file);
  if ((await lstat(partial).catch(() => null))?.size) await renameWithRetry(partial, file).catch(() => undefined);
}
