/**
 * Provides random access to the znodes of an export file. The file is validated and indexed once, and each znode is
 * then read on demand. For Zooscope's own format, the znode data is not kept in memory. A read fails if the file has
 * changed and the znode is no longer at its indexed position.
 */

import { exportFileMessages } from '../../messages/export-file.ts';
import { skipLeadingBytes } from '../../base/bytes.ts';
import type { CancelSignal } from '../../base/signal.ts';
import { decodeUtf8 } from '../../base/utf8.ts';
import { UsageError } from '../../model/errors.ts';
import { throwIfCancelled } from '../../tasks/cancel.ts';
import { ZNODES_PER_EVENT_LOOP_TURN } from '../third-party/node-sorter.ts';
import type { ExportInput, TransferPlatformUtils } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import type { DetectedExportFormat, ExportFileMetadata } from '../source.ts';
import { nameInvalidText } from './invalid-text.ts';
import { normalizeTextStream } from './normalize-text.ts';
import type { ExportHeader } from './layout.ts';
import { LineSplitter } from './line-splitter.ts';
import { ExportNodeIndex, type IndexedExportNode } from './node-index.ts';
import { toExportFileInfo, loadExportIntoMemory, detectExportFormat } from './open.ts';
import { parseExportLineJson, ExportLineProblem, parseExportNode } from './parse.ts';
import { ExportReader, type ExportStreamItem } from './read.ts';
import { isExportOrderError } from './unordered.ts';

/**
 * The maximum number of znodes in an export that can be browsed. Each indexed znode takes about 150 bytes of memory.
 */
export const MAX_INDEXED_NODES = 4_000_000;

export interface IndexedExportFile {
  readonly metadata: ExportFileMetadata<DetectedExportFormat>;
  readonly nodes: number;
  /** Looks up a znode by its relative path. Returns null if the file does not contain it. */
  find(path: string): IndexedExportNode | null;
  /** Returns the sorted names of a znode's children. */
  childNames(node: IndexedExportNode): string[];
  /**
   * Reads a znode's data and ACL from the file.
   *
   * @throws UsageError FileFailed if the file cannot be read, or BadExport if it has changed.
   * @throws CancelledError if the signal is cancelled.
   */
  read(path: string, node: IndexedExportNode, signal: CancelSignal | undefined): Promise<NodeRecord>;
}

/**
 * Reads a whole export and records the position of every znode.
 *
 * @param onNodes Called with the number of znodes indexed so far.
 * @throws UsageError BadExport (with the line number and the reason), FileFailed or TooManyNodes.
 * @throws CancelledError if the signal is cancelled.
 */
export async function indexExportFile(
  input: ExportInput,
  tools: TransferPlatformUtils,
  signal: CancelSignal | undefined,
  onNodes: (nodes: number) => void,
): Promise<IndexedExportFile> {
  const format = await detectExportFormat(input);
  if (format === 'zooscope') {
    try {
      return await nameInvalidText(input.name, indexZooscopeExport(input, tools, signal, onNodes));
    } catch (error) {
      if (!isExportOrderError(input, error)) throw error;
    }
  }
  return nameInvalidText(input.name, indexInMemory(input, tools, format, signal, onNodes));
}

async function indexZooscopeExport(
  input: ExportInput,
  tools: TransferPlatformUtils,
  signal: CancelSignal | undefined,
  onNodes: (nodes: number) => void,
): Promise<IndexedExportFile> {
  const index = new ExportNodeIndex();
  const reader = new ExportReader(tools, input.edited);
  let isFileNormalized = true;
  const indexParts = (parts: readonly ExportStreamItem[]): void => {
    throwIfCancelled(signal);
    for (const part of parts) {
      if (part.kind !== 'nodes') continue;
      if (index.size + part.nodes.length > MAX_INDEXED_NODES) {
        throw new UsageError(
          'TooManyNodes',
          exportFileMessages.tooManyToBrowse({ file: input.name, limit: MAX_INDEXED_NODES }),
        );
      }
      part.nodes.forEach((node, i) => index.add(node, part.positions[i] as number));
      onNodes(index.size);
    }
  };
  for await (const chunk of normalizeTextStream(input.chunks(), () => (isFileNormalized = false))) {
    const parts = reader.push(chunk);
    if (reader.header?.options.changes !== undefined) return indexInMemory(input, tools, 'zooscope', signal, onNodes);
    indexParts(parts);
  }
  indexParts(reader.end());
  index.end();
  // The index holds offsets in the normalized text. If an editor changed the file's encoding or line endings, each
  // read must normalize the file from its start.
  const chunksFrom: ChunksFrom = (position) =>
    isFileNormalized ? input.chunks(position) : skipLeadingBytes(position, normalizeTextStream(input.chunks()));
  // The file was read to its end without an error, so it has a header.
  return createIndexedFile(toExportFileInfo(reader.header as ExportHeader), index, (path, position, until) =>
    readLineAt(input.name, chunksFrom(position), path, until),
  );
}

type ChunksFrom = (position: number) => AsyncIterable<Uint8Array>;

/**
 * Loads the whole export into memory. This is needed for exports from other tools and for exports that must be sorted.
 */
async function indexInMemory(
  input: ExportInput,
  tools: TransferPlatformUtils,
  format: DetectedExportFormat,
  signal: CancelSignal | undefined,
  onNodes: (nodes: number) => void,
): Promise<IndexedExportFile> {
  const { metadata, records } = await loadExportIntoMemory(input, tools, format, (nodes) => {
    throwIfCancelled(signal);
    onNodes(nodes);
  });
  const index = new ExportNodeIndex();
  for (let from = 0; from < records.length; from += ZNODES_PER_EVENT_LOOP_TURN) {
    records.slice(from, from + ZNODES_PER_EVENT_LOOP_TURN).forEach((record, i) => index.add(record, from + i));
    await tools.yieldToEventLoop();
  }
  index.end();
  onNodes(index.size);
  return createIndexedFile({ ...metadata, format }, index, (_path, position) =>
    Promise.resolve(records[position] as NodeRecord),
  );
}

type ReadAt = (path: string, position: number, signal: CancelSignal | undefined) => Promise<NodeRecord>;

function createIndexedFile(
  metadata: IndexedExportFile['metadata'],
  index: ExportNodeIndex,
  readAt: ReadAt,
): IndexedExportFile {
  return {
    metadata,
    nodes: index.size,
    find: (path) => index.find(path),
    childNames: (node) => index.childNames(node),
    read: (path, node, signal) => readAt(path, index.positionOf(node), signal),
  };
}

async function readLineAt(
  name: string,
  chunks: AsyncIterable<Uint8Array>,
  path: string,
  signal: CancelSignal | undefined,
): Promise<NodeRecord> {
  const lines = new LineSplitter();
  for await (const chunk of chunks) {
    throwIfCancelled(signal);
    const [line] = lines.push(chunk);
    if (line === undefined) continue;
    const record = tryParseNode(line);
    if (record?.path === path) return record;
    break;
  }
  throw new UsageError('BadExport', exportFileMessages.changedSinceOpened({ file: name }));
}

/** @returns Null if the line is not a valid znode line. */
function tryParseNode(line: Uint8Array): NodeRecord | null {
  try {
    return parseExportNode(parseExportLineJson(decodeUtf8(line, 0, line.length - 1)));
  } catch (error) {
    if (error instanceof ExportLineProblem) return null;
    throw error;
  }
}
