/**
 * Reads an export file whose znodes are out of order because the file was edited, for example by renaming znodes or
 * appending a line. The znodes are sorted in memory, as is done for exports from other tools. A file with a missing
 * parent or a duplicate path is rejected.
 */

import { exportFileMessages } from '../../messages/export-file.ts';
import { UsageError } from '../../model/errors.ts';
import { enforceStreamSizeLimit } from '../third-party/bytes.ts';
import { ExportNodeSorter } from '../third-party/node-sorter.ts';
import type { ExportInput, TransferPlatformUtils } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { normalizeTextStream } from './normalize-text.ts';
import {
  createBadExportError,
  EXPORT_WAS_EDITED_MESSAGE_KEY,
  type ExportHeader,
  type ExportTrailer,
} from './layout.ts';
import { ExportReader } from './read.ts';

/**
 * Whether the error only means that the znodes in an export file are out of order. This can be true only if the user
 * has confirmed that the file was edited.
 */
export function isExportOrderError(input: ExportInput, error: unknown): boolean {
  return input.edited === true && error instanceof UsageError && error.reason?.key === EXPORT_WAS_EDITED_MESSAGE_KEY;
}

/**
 * Reads a whole export and returns its znodes in traversal order.
 *
 * @param onNodes Called with the number of znodes read so far. It may throw to abort.
 * @throws UsageError BadExport if the file is invalid, or FileFailed if it cannot be read.
 */
export async function readUnsortedExport(
  input: ExportInput,
  tools: TransferPlatformUtils,
  onNodes: (nodes: number) => void,
): Promise<{
  readonly header: ExportHeader;
  readonly trailer: ExportTrailer | null;
  readonly records: readonly NodeRecord[];
}> {
  const nodes = new ExportNodeSorter(tools);
  const reader = new ExportReader(tools, true, (record, line) => nodes.add({ record, line }));
  let trailer: ExportTrailer | null = null;
  for await (const chunk of enforceStreamSizeLimit(normalizeTextStream(input.chunks()))) {
    for (const part of reader.push(chunk)) if (part.kind === 'trailer') trailer = part.trailer;
    onNodes(nodes.count);
    await tools.yieldToEventLoop();
  }
  for (const part of reader.end()) if (part.kind === 'trailer') trailer = part.trailer;
  const records = await nodes.toSortedRecords();
  const missing = records.find(({ implied }) => implied === true);
  if (missing !== undefined)
    throw createBadExportError(0, exportFileMessages.onlyDescendants({ path: `/${missing.path}` }));
  // The cast is safe. The whole file was read without an error, so it has a header.
  return { header: reader.header as ExportHeader, trailer, records };
}
