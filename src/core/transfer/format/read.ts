/**
 * Reads an export as a stream, and validates its order, parents, counts and checksum along the way. If `readExport`
 * reaches the end without throwing, the content is exactly what was written.
 */

import type { MessageText } from '../../base/keyed-message.ts';
import { exportFileMessages } from '../../messages/export-file.ts';
import { decodeUtf8, encodeUtf8 } from '../../base/utf8.ts';
import { decodeExportLine } from '../third-party/bytes.ts';
import { compareInTraversalOrder, isInRelativeSubtree, getRelativeParent } from '../../model/relative-path.ts';
import type { ExportInput, Sha256Hasher, TransferPlatformUtils } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { normalizeTextStream } from './normalize-text.ts';
import {
  createBadExportError,
  TRAILER_CHECKSUM_PREFIX,
  createEditedExportError,
  EXPORT_TRAILER_PREFIX,
  type ExportHeader,
  type ExportTrailer,
} from './layout.ts';
import { LineSplitter } from './line-splitter.ts';
import {
  parseArchivedWrite,
  parseExportLineJson,
  ExportLineProblem,
  parseExportHeader,
  parseExportNode,
  parseExportTrailer,
} from './parse.ts';

/** An export yields one header, then batches of znodes, and then one trailer. */
export type ExportStreamItem =
  | { readonly kind: 'header'; readonly header: ExportHeader }
  /** A batch of znodes. `positions` holds the offset of each znode's line in the uncompressed file. */
  | { readonly kind: 'nodes'; readonly nodes: readonly NodeRecord[]; readonly positions: readonly number[] }
  | { readonly kind: 'trailer'; readonly trailer: ExportTrailer };

/**
 * Reads a whole export.
 *
 * @param from For a caller that only looks up this relative path or its subtree. Most earlier znodes are then skipped
 *   unparsed, so the counts and the checksum may not be verified.
 * @throws UsageError BadExport with the line number and the reason if the file is truncated, was edited, has a newer
 *   format or is not an export.
 */
export async function* readExport(
  input: ExportInput,
  tools: TransferPlatformUtils,
  from = '',
): AsyncGenerator<ExportStreamItem> {
  const reader = new ExportReader(tools, input.edited === true);
  for await (const chunk of normalizeTextStream(input.chunks())) yield* reader.push(chunk, from);
  yield* reader.end();
}

/** Receives each znode with its line number. */
type NodeCollector = (node: NodeRecord, line: number) => void;

/** An incremental export parser for callers that supply the chunks themselves. */
export class ExportReader {
  readonly #hash: Sha256Hasher;
  readonly #edited: boolean;
  readonly #collect: NodeCollector | null;
  readonly #lines = new LineSplitter();
  #line = 0;
  #header: ExportHeader | null = null;
  #last: string | null = null;
  #ended = false;
  #hasSkippedLines = false;
  /** The running totals of the znodes read so far, for comparison with the trailer. */
  nodes = 0;
  bytes = 0;
  changed = 0;
  /** The total size of the lines that were parsed successfully, excluding blank lines. */
  takenBytes = 0;
  /** The offset after the last complete line that was received. */
  position = 0;

  /**
   * @param edited Whether the user confirmed that the file was edited on purpose (see ExportInput.edited).
   * @param collect Receives each znode, for callers that sort the znodes themselves. With this callback, the reader
   *   does not check the order of the znodes or that their parents exist.
   */
  constructor(tools: TransferPlatformUtils, edited = false, collect: NodeCollector | null = null) {
    this.#collect = collect;
    this.#edited = edited;
    this.#hash = tools.sha256();
  }

  get header(): ExportHeader | null {
    return this.#header;
  }

  /** The path of the last znode that was read. */
  get last(): string | null {
    return this.#last;
  }

  /** Whether the trailer has been read. */
  get isComplete(): boolean {
    return this.#ended;
  }

  /** The checksum of the lines that have been parsed so far. A resumed export adds its new lines to this checksum. */
  get sum(): Sha256Hasher {
    return this.#hash;
  }

  /**
   * @param from The chunk is skipped if all its znodes precede this path.
   * @throws UsageError BadExport if a line is invalid.
   */
  push(chunk: Uint8Array, from = ''): ExportStreamItem[] {
    const lines = this.#lines.push(chunk);
    if (from !== '' && this.#trySkip(lines, from)) return [];

    const out: ExportStreamItem[] = [];
    let nodes: NodeRecord[] = [];
    let positions: number[] = [];
    for (const line of lines) {
      this.#line++;
      const { position } = this;
      this.position += line.length;
      if (line[0] !== OPENING_BRACE && isBlank(line)) continue;
      const part = this.#consumeLine(line);
      if (part.kind === 'node') {
        nodes.push(part.node);
        positions.push(position);
        continue;
      }
      if (nodes.length > 0) out.push({ kind: 'nodes', nodes, positions });
      nodes = [];
      positions = [];
      out.push(part);
    }
    if (nodes.length > 0) out.push({ kind: 'nodes', nodes, positions });
    return out;
  }

  /**
   * Signals the end of the input. If the trailer (the export's last line) has lost its final line break, for example in
   * an editor, the trailer is parsed and returned now.
   *
   * @throws UsageError BadExport if the export is truncated.
   */
  end(): ExportStreamItem[] {
    if (this.#lines.pendingBytes > 0 && (this.#ended || isCompleteTrailer(decodeUtf8(this.#lines.getRemainder()))))
      return this.push(LINE_END);
    if (this.#ended) return [];
    const at = this.#line + 1;
    if (this.#header === null && this.#lines.pendingBytes === 0)
      throw createBadExportError(0, exportFileMessages.empty());
    const isDeletion = this.#header?.options.deletion === true;
    if (isDeletion || this.#header?.options.changes !== undefined) {
      if (!this.#edited)
        throw createBadExportError(
          at,
          isDeletion ? exportFileMessages.unfinishedArchive() : exportFileMessages.unfinishedChanges(),
        );
      // A znode is written only after its line is on disk, so an incomplete last line can be ignored.
      return [{ kind: 'trailer', trailer: this.#verifyTrailer(`${EXPORT_TRAILER_PREFIX}}`) }];
    }
    // Even an edited export needs a trailer. Without one, a file that was cut off between two lines would look
    // complete.
    throw createBadExportError(
      at,
      this.#edited
        ? exportFileMessages.noTrailerAfterEdit({ trailer: `${EXPORT_TRAILER_PREFIX}}` })
        : exportFileMessages.noTrailer(),
    );
  }

  /** The znodes are sorted, so the last line decides for all. */
  #trySkip(lines: readonly Uint8Array[], from: string): boolean {
    const lastLine = lines.at(-1);
    const isSorted = this.#header !== null && this.#header.options.changes === undefined;
    if (lastLine === undefined || !isSorted || this.#ended) return false;

    const path = findPath(lastLine);
    if (path === null || compareInTraversalOrder(path, from) >= 0) return false;

    this.#hasSkippedLines = true;
    this.#last = path;
    this.#line += lines.length;
    for (const { length } of lines) this.position += length;
    return true;
  }

  #consumeLine(line: Uint8Array): ExportStreamItem | { readonly kind: 'node'; readonly node: NodeRecord } {
    if (this.#ended) throw createBadExportError(this.#line, exportFileMessages.afterTrailer());
    const text = decodeExportLine(line.subarray(0, -1), this.#line);
    try {
      const taken = this.#parse(text, line);
      this.takenBytes += line.length;
      return taken;
    } catch (error) {
      if (error instanceof ExportLineProblem) throw createBadExportError(this.#line, error.reason);
      throw error;
    }
  }

  #parse(text: string, line: Uint8Array): ExportStreamItem | { readonly kind: 'node'; readonly node: NodeRecord } {
    if (this.#header === null) {
      const header = parseExportHeader(parseExportLineJson(text));
      this.#header = header;
      this.#hash.update(line);
      return { kind: 'header', header };
    }
    if (text.startsWith(EXPORT_TRAILER_PREFIX)) return { kind: 'trailer', trailer: this.#verifyTrailer(text) };
    const fields = parseExportLineJson(text);
    if (isTrailer(fields)) return { kind: 'trailer', trailer: this.#verifyTrailer(text) };
    let node = parseExportNode(fields);
    // The lines of a change archive are in the order of the job's writes (see ChangeArchiveSorter).
    if (this.#header.options.changes !== undefined) node = { ...node, write: parseArchivedWrite(fields) };
    else if (this.#collect === null) this.#checkOrder(node.path);
    else this.#collect(node, this.#line);
    this.#hash.update(line);
    this.nodes++;
    this.bytes += node.data?.length ?? 0;
    if (node.changed) this.changed++;
    return { kind: 'node', node };
  }

  /** Checks that a znode follows the previous one in traversal order, and that its parent has been read. */
  #checkOrder(path: string): void {
    const last = this.#last;
    if (last === null) {
      if (path !== '') throw createBadExportError(this.#line, exportFileMessages.rootNotFirst());
    } else {
      if (last === path) throw createBadExportError(this.#line, exportFileMessages.duplicate({ path: `/${path}` }));
      if (compareInTraversalOrder(last, path) > 0)
        throw createEditedExportError(this.#line, exportFileMessages.outOfOrder({ path: `/${path}` }));
      // Znodes arrive in traversal order. So the parent has been read if and only if the previous znode is the parent
      // or a descendant of the parent.
      if (!isInRelativeSubtree(last, getRelativeParent(path) ?? ''))
        throw createBadExportError(this.#line, exportFileMessages.parentMissing({ path: `/${path}` }));
    }
    this.#last = path;
  }

  #verifyTrailer(text: string): ExportTrailer {
    this.#ended = true;
    const { nodes, bytes, changed } = this;
    if (this.#edited || this.#hasSkippedLines) {
      // Editing a file does not add the znodes that the export could not read.
      const unreadable = Number(/"unreadable":\s*(\d+)/.exec(text)?.[1] ?? 0);
      const left = { ephemeral: 0, system: 0, unreadable, vanished: 0 };
      const mayBeOutdated = /"mayBeOutdated":\s*true/.test(text);
      return { nodes, bytes, changed, left, zxid: null, ...(mayBeOutdated && { mayBeOutdated }) };
    }
    const { sha256, ...trailer } = parseExportTrailer(parseExportLineJson(text));
    const mismatch = this.#findMismatch(text, trailer, sha256);
    if (mismatch === null) return trailer;
    throw createEditedExportError(this.#line, exportFileMessages.modified({ mismatch }));
  }

  #findMismatch(text: string, trailer: ExportTrailer, sha256: string): MessageText | null {
    if (!text.endsWith(`${TRAILER_CHECKSUM_PREFIX}${sha256}"}`)) return exportFileMessages.checksumNotLast();
    for (const name of ['nodes', 'bytes', 'changed'] as const) {
      if (trailer[name] !== this[name])
        return exportFileMessages.countMismatch({ name, expected: trailer[name], actual: this[name] });
    }
    return this.#hasValidChecksum(text) ? null : exportFileMessages.checksumMismatch();
  }

  /** Whether the trailer's checksum is correct. This finalizes the hash, so it may be called only once. */
  #hasValidChecksum(trailer: string): boolean {
    const covered = trailer.slice(0, trailer.lastIndexOf(TRAILER_CHECKSUM_PREFIX) + TRAILER_CHECKSUM_PREFIX.length);
    this.#hash.update(encodeUtf8(covered));
    return trailer === `${covered}${this.#hash.hex()}"}`;
  }
}

/**
 * Recognizes a trailer that a script has reformatted, for example with spaces (Python's json) or sorted keys (jq -S).
 */
const isTrailer = (fields: ReturnType<typeof parseExportLineJson>): boolean =>
  fields['path'] === undefined && fields['end'] === true;

/** Whether a final line without a line break is a complete trailer, and not a truncated line. */
function isCompleteTrailer(text: string): boolean {
  try {
    return isTrailer(parseExportLineJson(text));
  } catch (error) {
    if (error instanceof ExportLineProblem) return false;
    throw error;
  }
}

/** Returns null unless the line is a valid znode. */
function findPath(line: Uint8Array): string | null {
  try {
    return parseExportNode(parseExportLineJson(decodeUtf8(line))).path;
  } catch (error) {
    if (error instanceof ExportLineProblem) return null;
    throw error;
  }
}

const LINE_END = Uint8Array.of(0x0a);
const OPENING_BRACE = 0x7b;

/**
 * Returns whether a line is blank. The reader ignores blank lines, because editors add them at the end of a file and
 * users add them between entries.
 */
const isBlank = (line: Uint8Array): boolean => line.length <= 64 && /^\s*$/.test(decodeUtf8(line));
