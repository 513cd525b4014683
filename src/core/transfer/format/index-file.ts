/**
 * Provides random access to the znodes of an export. The file is validated and indexed once, and each znode is then
 * read on demand. The data of a Zooscope export stays on disk. A read fails if the file was changed so that the znode
 * is no longer at its indexed position.
 */

import { bytesBehind } from '../../base/bytes.ts';
import type { CancelSignal } from '../../base/signal.ts';
import { decodeUtf8 } from '../../base/text.ts';
import { UsageError } from '../../model/errors.ts';
import { throwIfCancelled } from '../../tasks/cancel.ts';
import { SLICE } from '../foreign/in-order.ts';
import type { ExportInput, TransferTools } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import type { FileFacts } from '../source.ts';
import { asWritten } from './as-written.ts';
import type { ExportHeader } from './layout.ts';
import { LineSplitter } from './lines.ts';
import { NodeIndex, type IndexedNode } from './node-index.ts';
import { factsOfHeader, readIntoMemory, sniff } from './open.ts';
import { fieldsOf, LineProblem, parseNode } from './parse.ts';
import { ExportReader, type ExportPart } from './read.ts';
import { needsSorting } from './unordered.ts';

/** Each indexed znode takes about 150 bytes of memory. */
export const INDEXED_NODES_MAX = 4_000_000;

export interface IndexedFile {
  readonly facts: FileFacts;
  readonly nodes: number;
  /** Looks up a znode by its relative path. Returns null if the file does not contain it. */
  find(path: string): IndexedNode | null;
  /** Returns the sorted names of a znode's children. */
  childNames(node: IndexedNode): string[];
  /**
   * Reads a znode's data and ACL from the file.
   *
   * @throws UsageError FileFailed if the file cannot be read, or BadExport if it has changed.
   * @throws CancelledError if the signal is cancelled.
   */
  read(path: string, node: IndexedNode, signal: CancelSignal | undefined): Promise<NodeRecord>;
}

/**
 * Reads a whole export and records the position of every znode.
 *
 * @param onNodes Called with the number of znodes indexed so far.
 * @throws UsageError BadExport (with the line number and the reason), FileFailed or TooManyNodes.
 * @throws CancelledError if the signal is cancelled.
 */
export async function indexFile(
  input: ExportInput,
  tools: TransferTools,
  signal: CancelSignal | undefined,
  onNodes: (nodes: number) => void,
): Promise<IndexedFile> {
  const format = await sniff(input);
  if (format === 'zooscope') {
    try {
      return await indexOwn(input, tools, signal, onNodes);
    } catch (error) {
      if (!needsSorting(input, error)) throw error;
    }
  }
  return indexInMemory(input, tools, format, signal, onNodes);
}

async function indexOwn(
  input: ExportInput,
  tools: TransferTools,
  signal: CancelSignal | undefined,
  onNodes: (nodes: number) => void,
): Promise<IndexedFile> {
  const index = new NodeIndex();
  const reader = new ExportReader(tools, input.edited);
  let fileBytes = 0;
  const take = (parts: readonly ExportPart[]): void => {
    throwIfCancelled(signal);
    for (const part of parts) {
      if (part.kind !== 'nodes') continue;
      if (index.size + part.nodes.length > INDEXED_NODES_MAX) {
        throw new UsageError(
          'TooManyNodes',
          `${input.name}: more than ${INDEXED_NODES_MAX} nodes, the most that can be browsed; it can be imported`,
        );
      }
      part.nodes.forEach((node, i) => index.add(node, part.positions[i] as number));
      onNodes(index.size);
    }
  };
  for await (const chunk of asWritten(counted(input.chunks(), (bytes) => (fileBytes += bytes))))
    take(reader.push(chunk));
  take(reader.end());
  index.end();
  // If an editor changed the encoding or the line endings, the indexed offsets differ from the file offsets. Reads must
  // then scan from the start.
  const isAsWritten = reader.position === fileBytes;
  const chunksFrom: ChunksFrom = (position) =>
    isAsWritten ? input.chunks(position) : bytesBehind(position, asWritten(input.chunks()));
  // The file was read to its end without an error, so it has a header.
  return fileOf(factsOfHeader(reader.header as ExportHeader), index, (path, position, until) =>
    readLineAt(input.name, chunksFrom(position), tools, path, until),
  );
}

type ChunksFrom = (position: number) => AsyncIterable<Uint8Array>;

async function* counted(chunks: AsyncIterable<Uint8Array>, told: (bytes: number) => void): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    told(chunk.length);
    yield chunk;
  }
}

/**
 * Loads the whole export into memory. This is needed for exports from other tools and for exports that must be sorted.
 */
async function indexInMemory(
  input: ExportInput,
  tools: TransferTools,
  format: FileFacts['format'],
  signal: CancelSignal | undefined,
  onNodes: (nodes: number) => void,
): Promise<IndexedFile> {
  const { facts, records } = await readIntoMemory(input, tools, format, (nodes) => {
    throwIfCancelled(signal);
    onNodes(nodes);
  });
  const index = new NodeIndex();
  for (let from = 0; from < records.length; from += SLICE) {
    records.slice(from, from + SLICE).forEach((record, i) => index.add(record, from + i));
    await tools.breathe();
  }
  index.end();
  onNodes(index.size);
  return fileOf(facts, index, (_path, position) => Promise.resolve(records[position] as NodeRecord));
}

type ReadAt = (path: string, position: number, signal: CancelSignal | undefined) => Promise<NodeRecord>;

function fileOf(facts: FileFacts, index: NodeIndex, readAt: ReadAt): IndexedFile {
  return {
    facts,
    nodes: index.size,
    find: (path) => index.find(path),
    childNames: (node) => index.childNames(node),
    read: (path, node, signal) => readAt(path, index.positionOf(node), signal),
  };
}

async function readLineAt(
  name: string,
  chunks: AsyncIterable<Uint8Array>,
  tools: TransferTools,
  path: string,
  signal: CancelSignal | undefined,
): Promise<NodeRecord> {
  const lines = new LineSplitter();
  for await (const chunk of chunks) {
    throwIfCancelled(signal);
    const [line] = lines.push(chunk);
    if (line === undefined) continue;
    const record = nodeOf(line, tools);
    if (record?.path === path) return record;
    break;
  }
  throw new UsageError('BadExport', `${name} was changed since it was opened: open it again`);
}

/** @returns Null if the line is not a valid znode line. */
function nodeOf(line: Uint8Array, { base64 }: TransferTools): NodeRecord | null {
  try {
    return parseNode(fieldsOf(decodeUtf8(line, 0, line.length - 1)), base64);
  } catch (error) {
    if (error instanceof LineProblem) return null;
    throw error;
  }
}
