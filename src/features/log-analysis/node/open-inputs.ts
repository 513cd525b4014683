/** Turns files, folders, archives and pasted text into a sequence of text inputs. */

import { Buffer } from 'node:buffer';
import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import type { CancelSignal } from '#core/base/signal.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { FILE_TYPE_PROBE_BYTES } from '#platform/files/file-content.ts';
import { logInputErrors } from '../contract/input-errors.ts';
import type { LogReadProgress, LogSource } from '../core/log-source.ts';
import { parseLayout } from '../core/parse/layouts.ts';
import { findFirstIsoTime } from '../core/parse/timestamps.ts';
import type { ArchiveMember } from './archive-members.ts';
import { ChunkReader, LogInputError, type Chunks } from './chunk-reader.ts';
import { detectLogContent } from './content-type.ts';
import { gunzip, unzstd } from './decompress.ts';
import { readFileChunks } from './file-chunks.ts';
import {
  describeFileError,
  findLogFiles,
  isIgnoredName,
  MAX_LOG_FILES,
  type ProblemReporter,
  type ResolvedLogSource,
} from './find-log-files.ts';
import { PIECE_BYTES } from './line-blocks.ts';

/** Each compression and each archive is one level. */
const MAX_NESTING = 6;
const MAX_EXPANDED_GB = 20;
const MAX_BUFFERED_ZIP_MB = 64;
const FILE_CHUNK_BYTES = 16 * PIECE_BYTES;
const YIELD_INTERVAL_MS = 5;
const PROGRESS_INTERVAL_MS = 100;
const MAX_FILES_PROBED_FOR_DATE = 20;

export interface LogReadOptions {
  readonly signal?: CancelSignal;
  readonly onProgress?: (progress: LogReadProgress) => void;
}

export interface TextInput {
  /** Unique among the inputs. */
  readonly name: string;
  /** The time from which a missing date or year is taken. */
  readonly referenceTime: number;
  /** Pieces of `PIECE_BYTES`, each valid until the next. If the input is damaged, that is reported and they end. */
  readonly pieces: AsyncIterable<Buffer>;
}

/** Unlike `decodeTextStream`, this accepts a log with a torn end or with runs of NULs. */
async function* transcodeToUtf8(reader: ChunkReader, encoding: string): AsyncGenerator<Uint8Array> {
  const decoder = new TextDecoder(encoding);
  for await (const piece of reader.readPieces(PIECE_BYTES)) yield Buffer.from(decoder.decode(piece, { stream: true }));
}

async function* readSource(source: ResolvedLogSource, canReuse: () => boolean): AsyncGenerator<Uint8Array> {
  if (source.kind === 'text') yield Buffer.from(source.text);
  else if (source.kind === 'stream') yield* source.chunks;
  else {
    try {
      if (source.bytes === null) yield* createReadStream(source.path) as Chunks;
      else yield* readFileChunks(source.path, FILE_CHUNK_BYTES, canReuse);
    } catch (error) {
      throw new LogInputError(describeFileError(source.name, error));
    }
  }
}

async function readHead(path: string): Promise<string> {
  const file = await open(path);
  const { buffer, bytesRead } = await file.read().finally(() => file.close());
  return buffer.toString('latin1', 0, bytesRead);
}

/** Prefers a date from one of the logs, because copying a file usually changes its modification time. */
async function findReferenceTime(sources: readonly ResolvedLogSource[]): Promise<number> {
  for (const source of sources.slice(0, MAX_FILES_PROBED_FOR_DATE)) {
    if (source.kind === 'stream' || (source.kind === 'file' && source.bytes === null)) continue;
    const head =
      source.kind === 'text' ? source.text.slice(0, PIECE_BYTES) : await readHead(source.path).catch(() => '');
    for (const line of head.split('\n')) {
      const time = findFirstIsoTime(line);
      // If the line's own timestamp has no date, the date is part of its message, such as Jetty's build time.
      if (time !== null && parseLayout(line).timestamp?.kind !== 'noDate') return time;
    }
  }
  return sources.find((source) => source.kind === 'file')?.modifiedMs ?? Date.now();
}

class InputOpener {
  readonly #options: LogReadOptions;
  readonly #report: ProblemReporter;
  readonly #names = new Set<string>();
  /** An error passes through every level of nesting, but is reported only once. */
  readonly #reportedErrors = new Set<unknown>();
  #referenceTime = 0;
  #progress: LogReadProgress = { name: '', readBytes: 0, totalBytes: null };
  #readBytes = 0;
  #expandedBytes = 0;
  #sourceName = '';
  /** The readers of archives hold on to their chunks, but the pieces of a plain text are copied immediately. */
  #isSourcePlainText = false;
  #files = 0;
  #yieldedAt = performance.now();
  #progressAt = 0;

  constructor(options: LogReadOptions, report: ProblemReporter) {
    this.#options = options;
    this.#report = report;
  }

  async *openAll(given: readonly LogSource[]): AsyncGenerator<TextInput> {
    const sources = await findLogFiles(given, this.#report, this.#options.signal);
    const sizes = sources.map((each) =>
      each.kind === 'file' ? each.bytes : each.kind === 'text' ? Buffer.byteLength(each.text) : null,
    );
    const totalBytes = sizes.reduce((sum, size) => (sum === null || size === null ? null : sum + size), 0);
    this.#progress = { ...this.#progress, totalBytes };
    this.#referenceTime = await findReferenceTime(sources);
    for (const source of sources) {
      if (!this.#admitFile(source.name)) return;
      this.#sourceName = source.name;
      this.#expandedBytes = 0;
      this.#isSourcePlainText = false;
      const chunks = readSource(source, () => this.#isSourcePlainText);
      const path = source.kind === 'file' && source.bytes !== null ? source.path : undefined;
      yield* this.#open(source.name, this.#countRead(chunks), 0, path);
    }
    throwIfCancelled(this.#options.signal);
  }

  #admitFile(name: string): boolean {
    if (++this.#files === MAX_LOG_FILES + 1)
      this.#report(name, logInputErrors.tooManyFiles({ name, limit: MAX_LOG_FILES }));
    return this.#files <= MAX_LOG_FILES;
  }

  /** @param path The regular file that the chunks come from unchanged, if there is one. */
  async *#open(name: string, chunks: Chunks, depth: number, path?: string): AsyncGenerator<TextInput> {
    const reader = new ChunkReader(chunks);
    try {
      const type = detectLogContent(name, await reader.peek(FILE_TYPE_PROBE_BYTES));
      if (depth === 0) this.#isSourcePlainText = type === 'text';
      if (typeof type !== 'string') this.#report(name, type);
      else if (type === 'text') yield this.#createInput(name, reader);
      else if (type === 'utf-16le' || type === 'utf-16be')
        yield this.#createInput(name, new ChunkReader(transcodeToUtf8(reader, type)));
      else if (depth >= MAX_NESTING) this.#report(name, logInputErrors.nestedTooDeeply({ name, limit: MAX_NESTING }));
      else if (type === 'gzip' || type === 'zstd')
        yield* this.#open(name, this.#limit(type === 'gzip' ? gunzip(reader) : unzstd(reader, name)), depth + 1);
      else {
        const { readTarMembers, readZipMembers } = await import('./archive-members.ts');
        const members =
          type === 'tar' ? readTarMembers(reader) : readZipMembers(path ?? (await bufferZip(name, reader)));
        yield* this.#openMembers(name, members, depth);
      }
    } catch (error) {
      this.#reportFailure(name, error);
    } finally {
      await reader.close();
    }
  }

  async *#openMembers(
    archive: string,
    members: AsyncIterable<ArchiveMember>,
    depth: number,
  ): AsyncGenerator<TextInput> {
    for await (const member of members) {
      const name = `${archive}/${member.name.replace(/^\.?\/+/, '')}`;
      if (depth === 0) this.#readBytes += member.storedBytes;
      await this.#pause(name);
      if (isIgnoredName(member.name)) continue;
      if (!this.#admitFile(name) || this.#expandedBytes > MAX_EXPANDED_GB * 1e9) return;
      if (member.chunks === null) this.#report(name, logInputErrors.unreadableMember({ name }));
      else yield* this.#open(name, member.storedBytes > 0 ? this.#limit(member.chunks) : member.chunks, depth + 1);
    }
  }

  #createInput(given: string, reader: ChunkReader): TextInput {
    let name = given;
    for (let copy = 2; this.#names.has(name); copy++) name = `${given} (${copy})`;
    this.#names.add(name);
    return { name, referenceTime: this.#referenceTime, pieces: this.#readPieces(name, reader) };
  }

  async *#readPieces(name: string, reader: ChunkReader): AsyncGenerator<Buffer> {
    try {
      for await (const piece of reader.readPieces(PIECE_BYTES)) {
        yield piece;
        await this.#pause(name);
      }
    } catch (error) {
      this.#reportFailure(name, error);
    }
  }

  async *#countRead(chunks: Chunks): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      this.#readBytes += chunk.length;
      await this.#pause(this.#progress.name);
      yield chunk;
    }
  }

  async *#limit(chunks: Chunks): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      this.#expandedBytes += chunk.length;
      if (this.#expandedBytes > MAX_EXPANDED_GB * 1e9)
        throw new LogInputError(logInputErrors.tooLarge({ name: this.#sourceName, limit: MAX_EXPANDED_GB }));
      await this.#pause(this.#progress.name);
      yield chunk;
    }
  }

  /** Lets other work run, reports the progress, and stops if the work was cancelled. */
  async #pause(name: string): Promise<void> {
    const now = performance.now();
    const { totalBytes } = this.#progress;
    this.#progress = { name, readBytes: Math.min(this.#readBytes, totalBytes ?? Infinity), totalBytes };
    if (now >= this.#progressAt && name !== '') {
      this.#progressAt = now + PROGRESS_INTERVAL_MS;
      this.#options.onProgress?.(this.#progress);
    }
    if (now - this.#yieldedAt >= YIELD_INTERVAL_MS) {
      await setImmediate();
      this.#yieldedAt = performance.now();
    }
    throwIfCancelled(this.#options.signal);
  }

  #reportFailure(name: string, error: unknown): void {
    throwIfCancelled(this.#options.signal);
    if (this.#reportedErrors.has(error)) return;
    this.#reportedErrors.add(error);
    this.#report(name, error instanceof LogInputError ? error.keyed : logInputErrors.damaged({ name }));
  }
}

/** The directory of a zip archive is at its end, so one that is not a file must be held in memory. */
async function bufferZip(name: string, reader: ChunkReader): Promise<Buffer> {
  const bytes = await reader.take(MAX_BUFFERED_ZIP_MB * 1e6 + 1);
  if (bytes.length <= MAX_BUFFERED_ZIP_MB * 1e6) return bytes;
  throw new LogInputError(logInputErrors.zipTooLarge({ name, limit: MAX_BUFFERED_ZIP_MB }));
}

/**
 * Yields the text inputs in a stable order. An input's pieces are valid only until the next input is requested.
 *
 * @param report Receives the files that were skipped or read only in part.
 * @throws UsageError with code FileFailed if a given path cannot be read.
 * @throws CancelledError if the signal is aborted.
 */
export function openLogInputs(
  sources: readonly LogSource[],
  options: LogReadOptions,
  report: ProblemReporter,
): AsyncGenerator<TextInput> {
  return new InputOpener(options, report).openAll(sources);
}
