/**
 * Reads an export that is out of order because it was edited, for example by renaming znodes or appending a line. It is
 * sorted in memory, like exports from other tools. Missing parents and duplicate paths are rejected.
 */

import { UsageError } from '../../model/errors.ts';
import { bounded } from '../foreign/bytes.ts';
import { ForeignNodes } from '../foreign/in-order.ts';
import type { ExportInput, TransferTools } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { asWritten } from './as-written.ts';
import { badExport, EDITED_REASON, type ExportHeader } from './layout.ts';
import { ExportReader } from './read.ts';

/**
 * Whether reading an edited export failed only because its znodes are out of order. No other edit causes this error for
 * such a file.
 */
export function needsSorting(input: ExportInput, error: unknown): boolean {
  return input.edited === true && error instanceof UsageError && error.reason?.key === EDITED_REASON;
}

/**
 * Reads a whole export and returns its znodes in traversal order.
 *
 * @param onNodes Called with the number of znodes read so far. It may throw to abort.
 * @throws UsageError BadExport if the file is invalid, or FileFailed if it cannot be read.
 */
export async function readUnordered(
  input: ExportInput,
  tools: TransferTools,
  onNodes: (nodes: number) => void,
): Promise<{ readonly header: ExportHeader; readonly records: readonly NodeRecord[] }> {
  const nodes = new ForeignNodes(tools);
  const reader = new ExportReader(tools, true, (record, line) => nodes.add({ record, line }));
  for await (const chunk of bounded(asWritten(input.chunks()))) {
    reader.push(chunk);
    onNodes(nodes.count);
    await tools.breathe();
  }
  reader.end();
  const records = await nodes.inOrder();
  const missing = records.find(({ implied }) => implied === true);
  if (missing !== undefined) throw badExport(0, `${missing.path} is missing, and there are nodes below it`);
  // The file was read to its end without an error, so it has a header.
  return { header: reader.header as ExportHeader, records };
}
