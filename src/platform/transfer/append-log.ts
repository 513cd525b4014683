/**
 * An append-only file of text lines. Once `append` has resolved, the lines survive a power failure. A line that was
 * truncated by a crash or a full disk is never returned and never merged with the next line.
 */

import { open, type FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import type { AppendOnlyLog } from '../../core/transfer/ports.ts';
import { makeDirectoryRecursive } from '../files/make-directory.ts';
import { replaceFileAtomically } from '../files/replace-file.ts';
import { readFileHandleChunks, readFullyAt, syncDirectory, writeFullyAt } from '../files/file-bytes.ts';
import { toFileError } from '../files/file-error.ts';

const LINE_FEED = 0x0a;
const TAIL_BYTES = 64 * 1024;
const OWNER_ONLY = 0o600;
const OWNER_ONLY_FOLDER = 0o700;

/**
 * Creates a log that is stored in one file, which only the owner can read. The file is created when it is first needed.
 *
 * @param file An absolute path. Its directory is created if it is missing.
 */
export function createAppendOnlyLogFile(file: string): AppendOnlyLog {
  return new FileAppendLog(file);
}

class FileAppendLog implements AppendOnlyLog {
  readonly #file: string;
  #handle: FileHandle | null = null;
  /** The length of the file up to the end of the last complete line. */
  #bytes = 0;
  #queueTail: Promise<unknown> = Promise.resolve();

  constructor(file: string) {
    this.#file = file;
  }

  async *read(): AsyncGenerator<string> {
    await this.#queueTail.catch(() => undefined);
    const handle = await open(this.#file, 'r').catch((error: unknown) => {
      if (getSystemErrorCode(error) === 'ENOENT') return null;
      throw toFileError(this.#file, error);
    });
    if (handle === null) return;
    try {
      yield* splitLines(readFileHandleChunks(handle));
    } catch (error) {
      throw toFileError(this.#file, error);
    } finally {
      await handle.close();
    }
  }

  append(lines: readonly string[]): Promise<void> {
    return this.#enqueue(async () => {
      if (lines.length === 0) return;
      const handle = await this.#ensureOpen();
      const bytes = new TextEncoder().encode(`${lines.join('\n')}\n`);
      try {
        await writeFullyAt(handle, this.#bytes, bytes);
        await handle.datasync();
      } catch (error) {
        // Remove the bytes that were partly written. Otherwise they could remain after the next append and be read as
        // part of a line.
        await handle.truncate(this.#bytes).catch(() => undefined);
        throw error;
      }
      this.#bytes += bytes.length;
    });
  }

  replace(lines: readonly string[]): Promise<void> {
    return this.#enqueue(async () => {
      await this.#closeHandle();
      await replaceFileAtomically(this.#file, lines.map((line) => `${line}\n`).join(''));
    });
  }

  size(): Promise<number> {
    return this.#enqueue(async () => {
      await this.#ensureOpen();
      return this.#bytes;
    });
  }

  async close(): Promise<void> {
    await this.#enqueue(() => this.#closeHandle()).catch(() => undefined);
  }

  async #ensureOpen(): Promise<FileHandle> {
    if (this.#handle !== null) return this.#handle;
    const folder = dirname(this.#file);
    await makeDirectoryRecursive(folder, OWNER_ONLY_FOLDER);
    const handle = await open(this.#file, 'r+').catch(async (error: unknown) => {
      if (getSystemErrorCode(error) !== 'ENOENT') throw error;
      const created = await open(this.#file, 'w+', OWNER_ONLY);
      await syncDirectory(folder);
      return created;
    });
    this.#handle = handle;
    this.#bytes = await findEndOfLastLine(handle);
    await handle.truncate(this.#bytes);
    return handle;
  }

  async #closeHandle(): Promise<void> {
    const handle = this.#handle;
    this.#handle = null;
    await handle?.close();
  }

  /** Runs operations one at a time. A failed operation does not block later ones. */
  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queueTail.then(work).catch((error: unknown) => {
      throw toFileError(this.#file, error);
    });
    this.#queueTail = result.catch(() => undefined);
    return result;
  }
}

/** Returns the offset just after the file's last line feed, or 0 if there is none. */
async function findEndOfLastLine(handle: FileHandle): Promise<number> {
  let { size: end } = await handle.stat();
  while (end > 0) {
    const from = Math.max(0, end - TAIL_BYTES);
    const at = (await readFullyAt(handle, from, end - from)).lastIndexOf(LINE_FEED);
    if (at >= 0) return from + at + 1;
    end = from;
  }
  return 0;
}

async function* splitLines(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  let partialLine = '';
  for await (const chunk of chunks) {
    const lines = (partialLine + decoder.decode(chunk, { stream: true })).split('\n');
    partialLine = lines.pop() ?? '';
    yield* lines;
  }
}
