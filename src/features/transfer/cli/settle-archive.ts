/** Gives an ended job its final archive and undo record, or removes both if there is nothing to keep. */

import { summarizeArchive, type ArchiveSummary } from './archive.ts';
import { settleAutomaticArchive } from './automatic-archive.ts';
import type { TransferJobFolder } from './job-folder.ts';
import type { TransferCommand } from './parsed-command.ts';
import { removeUndoRecord, saveUndoRecord, type JobEnd } from './undo-records.ts';

export async function settleArchive(
  command: TransferCommand,
  folder: TransferJobFolder | null,
  end: JobEnd,
): Promise<ArchiveSummary | null> {
  if (folder === null) return null;
  const { result } = end;
  const archived = await settleAutomaticArchive(command, result);
  const archive = archived && (await summarizeArchive(archived, result));
  if (archived === null || archive === null) return removeUndoRecord(folder.home, folder.folder).then(() => null);
  const undoId = await saveUndoRecord(folder.home, folder.folder, archived, end);
  return { ...archive, ...(undoId !== undefined && { undoId }) };
}
