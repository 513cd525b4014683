/**
 * An export whose order an edit has upset: a host's name replaced in the names of nodes, a line added at the end. It is
 * held in memory and sorted, as other programs' exports are. Must hold: no node is made up, none is there twice.
 */

import { UsageError } from '../../model/errors.ts';
import { bounded } from '../foreign/bytes.ts';
import { ForeignNodes } from '../foreign/in-order.ts';
import type { ExportInput, TransferTools } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { asWritten } from './as-written.ts';
import { badExport, EDITED_REASON, type ExportHeader } from './layout.ts';
import { ExportReader } from './read.ts';

/** Whether reading ended at the order of a file that is to be taken as it is: no other edit of such a file is refused. */
export function needsSorting(input: ExportInput, error: unknown): boolean {
  return input.edited === true && error instanceof UsageError && error.reason?.key === EDITED_REASON;
}

/**
 * Reads all of it, and gives its nodes in the one order.
 *
 * @param onNodes told how many nodes have come; may throw to end it
 * @throws UsageError BadExport, FileFailed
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
  // A file that was gone through to its end has a header.
  return { header: reader.header as ExportHeader, records };
}
