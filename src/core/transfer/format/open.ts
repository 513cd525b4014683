/**
 * Opens an export in any supported format. The format is detected from the first bytes, and the whole file is validated
 * before it is used.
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

/** The number of bytes used to detect the format, including leading whitespace. */
const SNIFFED_BYTES = 4096;
/** The number of znodes per batch for an export that is held in memory. */
const BATCH = 500;

/** Detects a file's format and validates the whole file. See ExportFileValidator. */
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

/**
 * Reads an export whose znodes may be in any order, and sorts them. Errors from `onNodes` are rethrown.
 *
 * @throws UsageError BadExport if the file is invalid, or FileFailed if it cannot be read.
 */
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

/** Extracts the file's metadata from the header of a Zooscope export. */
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

/**
 * Detects which tool wrote a file, from its first bytes.
 *
 * @throws UsageError BadExport if the format is unknown, or FileFailed if the file cannot be read.
 */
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
  // zk_shell writes an object whose first key is a path. The header of a Zooscope export starts with a different key.
  if (/^\{\s*("\/|\}?$|\})/.test(text)) return 'zk_shell';
  // ZooNavigator writes a list of trees, which may be empty.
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

/** The file may have changed since it was validated, so it is validated again while it is read. */
async function* ownRecords(input: ExportInput, tools: TransferTools): AsyncGenerator<readonly NodeRecord[]> {
  for await (const part of readExport(input, tools)) if (part.kind === 'nodes') yield part.nodes;
}

async function* batches(records: readonly NodeRecord[]): AsyncGenerator<readonly NodeRecord[]> {
  for (let at = 0; at < records.length; at += BATCH) yield records.slice(at, at + BATCH);
}
