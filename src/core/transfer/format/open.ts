/**
 * A file of nodes, whoever wrote it: its format by its first bytes, and all of it checked before anything is done with
 * it. In: a file. Out: what it says of itself, and its nodes in the one order.
 */

import { concatBytes } from '../../base/bytes.ts';
import { decodeUtf8 } from '../../base/text.ts';
import { readForeign } from '../foreign/foreign.ts';
import type { ExportInput, TransferTools } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import type { CheckedFile, CheckFile, FileFacts } from '../source.ts';
import { asWritten } from './as-written.ts';
import { badExport, type ExportHeader } from './layout.ts';
import { readExport } from './read.ts';
import { needsSorting, readUnordered } from './unordered.ts';

/** So many bytes tell the format, white space before them included. */
const SNIFFED_BYTES = 4096;
/** Nodes of a foreign file that are given out at a time. */
const BATCH = 500;

/** Finds out a file's format and goes through it to its end. See CheckFile. */
export const checkFile: CheckFile = async (input, tools, onNodes) => {
  const format = await sniff(input);
  if (format === 'zooscope') {
    try {
      return await checkOwn(input, tools, onNodes);
    } catch (error) {
      if (!needsSorting(input, error)) throw error;
    }
  }
  const { facts, records } = await readIntoMemory(input, tools, format, onNodes);
  onNodes(records.length);
  const bytes = records.reduce((sum, { data }) => sum + (data?.length ?? 0), 0);
  return { facts, nodes: records.length, bytes, records: () => batches(records) };
};

/** Reads a file whose nodes stand in any order, and sorts them. @throws UsageError BadExport, FileFailed; what `onNodes` throws */
export async function readIntoMemory(
  input: ExportInput,
  tools: TransferTools,
  format: FileFacts['format'],
  onNodes: (nodes: number) => void,
): Promise<{ readonly facts: FileFacts; readonly records: readonly NodeRecord[] }> {
  if (format !== 'zooscope') return readForeign(asWritten(input.chunks()), tools, format, onNodes);
  const { header, records } = await readUnordered(input, tools, onNodes);
  return { facts: factsOfHeader(header), records };
}

/** What an export of ours says of itself. */
export function factsOfHeader({ source, root, atMs, zxid, options }: ExportHeader): FileFacts {
  return {
    format: 'zooscope',
    source,
    root,
    atMs,
    zxid,
    kinds: options.kinds === 'data-directory',
    acls: options.acl,
    ephemerals: options.ephemerals,
  };
}

/** Whose format it is, by its first bytes. @throws UsageError BadExport, FileFailed */
export async function sniff(input: ExportInput): Promise<FileFacts['format']> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of asWritten(input.chunks())) {
    parts.push(chunk.slice(0, SNIFFED_BYTES));
    length += chunk.length;
    if (length >= SNIFFED_BYTES) break;
  }
  if (length === 0) throw badExport(0, 'empty');
  const text = decodeUtf8(concatBytes(parts)).trimStart();
  // An object whose first key is a path; the header of an export of ours begins with another.
  if (/^\{\s*("\/|\}?$|\})/.test(text)) return 'zk_shell';
  // A list of trees, or of none.
  if (/^\[\s*(\{|\]|$)/.test(text)) return 'zoonavigator';
  if (/^\{\n[^]*"zooscope-export"/.test(text))
    throw badExport(1, 'an export that was laid out: each object needs one line (jq -c writes it so)');
  if (text.startsWith('{')) return 'zooscope';
  if (/^(#|\/[^\n]*=|-\/)/.test(text)) return 'zkui';
  throw badExport(
    1,
    'neither an export of Zooscope nor one of zk_shell or ZooNavigator (JSON), or zkui (path=name=value)',
  );
}

async function checkOwn(
  input: ExportInput,
  tools: TransferTools,
  onNodes: (nodes: number) => void,
): Promise<CheckedFile> {
  let facts: FileFacts | null = null;
  let nodes = 0;
  let bytes = 0;
  for await (const part of readExport(input, tools)) {
    if (part.kind === 'nodes') {
      nodes += part.nodes.length;
      onNodes(nodes);
    } else if (part.kind === 'header') {
      facts = factsOfHeader(part.header);
    } else {
      bytes = part.trailer.bytes;
    }
  }
  if (facts === null) throw badExport(0, 'empty');
  return { facts, nodes, bytes, records: () => ownRecords(input, tools) };
}

/** The file may have been changed since it was checked, so that it is checked again on the way. */
async function* ownRecords(input: ExportInput, tools: TransferTools): AsyncGenerator<readonly NodeRecord[]> {
  for await (const part of readExport(input, tools)) if (part.kind === 'nodes') yield part.nodes;
}

async function* batches(records: readonly NodeRecord[]): AsyncGenerator<readonly NodeRecord[]> {
  for (let at = 0; at < records.length; at += BATCH) yield records.slice(at, at + BATCH);
}
