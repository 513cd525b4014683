/** Finds the znodes that `zooscope undo` has recreated from an archive. */

import { ZooError } from '#core/model/errors.ts';
import {
  isInScope,
  listImportedRecreations,
  type Recreation,
  type RecreationScope,
} from '#core/transfer/archive/recreated-znodes.ts';
import { MOVE_ARCHIVE_SUBTREES } from '#core/transfer/format/layout.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import { extractSubtreeEntries } from '#core/transfer/read-subtree.ts';
import type { ZnodeEntryStream } from '#core/transfer/walk/pairs.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import type { RecordedJob } from './recorded-job.ts';

/** An archive that is gone or damaged is skipped. Its znodes then look like another client's, which is safe. */
export async function* listArchivedRecreations(
  jobs: readonly RecordedJob[],
  scope: RecreationScope,
): AsyncGenerator<Recreation> {
  const jobsById = new Map(jobs.map((job) => [job.id, job]));
  for (const undo of jobs) {
    const { undoes, atMs, path } = undo.record;
    const undone = undoes && jobsById.get(undoes.id);
    if (undoes === undefined || undone === undefined || atMs < scope.sinceMs || !isInScope(path, scope)) continue;

    // The first step of a move's undo restores its source.
    const { from, to } = MOVE_ARCHIVE_SUBTREES;
    const side = undoes.step === 0 ? from : to;
    const imported = readArchive(undone, undone.record.kind === 'move' ? side : '');
    try {
      yield* listImportedRecreations(path, readArchive(undo, ''), imported);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
    }
  }
}

async function* readArchive({ file, record }: RecordedJob, below: string): ZnodeEntryStream {
  if (file === null) return;

  // After a crash, the file has no trailer.
  const edited = record.steps.some(({ options }) => options.includes('--allow-edited'));
  const input = { ...createFileExportInput(file), ...(edited && { edited }) };
  const archive = await validateExportFile(input, nodeJsTransferPlatformUtils, () => undefined);
  yield* extractSubtreeEntries(archive.records(true), below, null, true);
}
