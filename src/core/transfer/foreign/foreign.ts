/** Reads exports from other tools. They are parsed as a stream, and then sorted into traversal order in memory. */

import { badExport } from '../format/layout.ts';
import type { TransferTools } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import type { FileFacts } from '../source.ts';
import { bounded } from './bytes.ts';
import { ForeignNodes, type ReadPieces } from './in-order.ts';
import { zkShellPieces } from './zk-shell.ts';
import { zkuiPieces } from './zkui.ts';
import { zooNavigatorPieces } from './zoonavigator.ts';

export type ForeignFormat = Exclude<FileFacts['format'], 'zooscope'>;

const FORMATS: Readonly<Record<ForeignFormat, { readonly read: ReadPieces; readonly acls: boolean }>> = {
  zk_shell: { read: zkShellPieces, acls: true },
  zkui: { read: zkuiPieces, acls: false },
  zoonavigator: { read: zooNavigatorPieces, acls: true },
};

/**
 * Reads a whole export from another tool.
 *
 * @param chunks The file's content in UTF-8.
 * @param onNodes Called with the number of znodes read so far. It may throw to abort.
 * @throws UsageError BadExport with the line number and the reason.
 */
export async function readForeign(
  chunks: AsyncIterable<Uint8Array>,
  tools: TransferTools,
  format: ForeignFormat,
  onNodes: (nodes: number) => void,
): Promise<{ readonly facts: FileFacts; readonly records: readonly NodeRecord[] }> {
  const { read, acls } = FORMATS[format];
  const reader = read(tools);
  const nodes = new ForeignNodes(tools);
  for await (const chunk of bounded(chunks)) {
    for (const node of reader.push(chunk)) nodes.add(node);
    onNodes(nodes.count);
    // A pipe or a buffer may deliver chunks without ever waiting, so yield explicitly.
    await tools.breathe();
  }
  for (const node of reader.end()) nodes.add(node);
  if (nodes.count === 0) throw badExport(format === 'zkui' ? 0 : 1, 'no node in it');
  const facts: FileFacts = { format, source: null, root: '/', atMs: null, zxid: null, kinds: false, acls };
  return { facts, records: await nodes.inOrder() };
}
