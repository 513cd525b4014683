/** Checks and reads single files of an archive. */

import { createHash } from 'node:crypto';
import { join } from 'node:path';
import type { MessageText } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError } from '#core/model/errors.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { readExport, type ExportStreamItem } from '#core/transfer/format/read.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import { restoreMessages } from '../contract/restore-messages.ts';
import { getContentName, type StoredFile } from '../core/manifest.ts';
import type { ArchiveReader } from './archive-reader.ts';

/**
 * Compares a file with its size and checksum in the manifest.
 *
 * @returns The problem, or null if the file is intact.
 * @throws UsageError Busy if a run has removed the file, or CancelledError.
 */
export async function findChecksumProblem(
  reader: ArchiveReader,
  stored: StoredFile,
  signal: CancelSignal,
  onBytes?: (bytes: number) => void,
): Promise<MessageText | null> {
  const hash = createHash('sha256');
  let actual = 0;
  try {
    for await (const chunk of reader.readStored(stored)) {
      throwIfCancelled(signal);
      hash.update(chunk);
      actual += chunk.length;
      onBytes?.(chunk.length);
    }
  } catch (error) {
    if (error instanceof UsageError && error.code !== 'Busy') return error.text;
    throw error;
  }
  const file = join(reader.path, stored.path);
  if (actual !== stored.bytes) return restoreMessages.wrongSize({ file, actual, expected: stored.bytes });
  return hash.digest('hex') === stored.sha256 ? null : restoreMessages.wrongChecksum({ file });
}

/**
 * Parses the content of an archived export.
 *
 * @param from See `readExport`.
 * @throws UsageError BadExport if the export is invalid.
 */
export const parseArchivedExport = (
  file: StoredFile,
  content: AsyncIterable<Uint8Array>,
  from = '',
): AsyncIterable<ExportStreamItem> =>
  readExport({ name: getContentName(file), chunks: () => content }, nodeJsTransferPlatformUtils, from);
