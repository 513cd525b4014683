/**
 * An append-only log that several processes can write to concurrently, for example scripts that run `zooscope sh` in
 * parallel.
 */

import { link, open, rm, stat, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { LogFolder, SharedAppendLog } from '#app/shared/service/ports.ts';
import { makeDirectoryRecursive } from '../files/make-directory.ts';
import { createAppendOnlyLogFile } from './append-log.ts';
import { readFullyAt } from '../files/file-bytes.ts';
import { toFileError } from '../files/file-error.ts';
import { createLogFolderOnDisk } from './log-folder.ts';

const OWNER_ONLY = 0o600;
const OWNER_ONLY_FOLDER = 0o700;

class SharedLog implements SharedAppendLog {
  readonly #file: string;
  /**
   * The number of bytes that this process has read or written. If the file is longer, another process has written to
   * it.
   */
  #knownBytes = 0;
  /** The bytes after the last complete line when the file was read. A crash leaves them, or they are being written. */
  #tailBytes = 0;

  constructor(file: string) {
    this.#file = file;
  }

  async *read(): AsyncGenerator<string> {
    const size = await this.#readSize();
    this.#knownBytes = 0;
    for await (const line of createAppendOnlyLogFile(this.#file).read()) {
      this.#knownBytes += encodeUtf8(line).length + 1;
      if (line !== '') yield line;
    }
    this.#tailBytes = Math.max(0, size - this.#knownBytes);
  }

  async readTail(bytes: number): Promise<string[] | null> {
    if ((await this.#readSize()) <= bytes) return null;
    const tail = await this.#withOpenFile(async (handle) => {
      const { size } = await handle.stat();
      return readFullyAt(handle, Math.max(0, size - bytes), Math.min(size, bytes));
    });
    const lines = decodeUtf8(tail).split('\n').slice(1, -1);
    return lines.filter((line) => line !== '');
  }

  async isOutdated(): Promise<boolean> {
    return (await this.#readSize()) !== this.#knownBytes + this.#tailBytes;
  }

  async #readSize(): Promise<number> {
    return (await stat(this.#file).catch(() => null))?.size ?? 0;
  }

  /**
   * Appends the lines with a single write, which the operating system performs atomically. The write starts with a
   * newline, because a crash may have truncated the previous line.
   */
  async append(lines: readonly string[]): Promise<void> {
    const bytes = encodeUtf8(`\n${lines.join('\n')}\n`);
    await this.#withOpenFile(async (handle) => {
      await handle.appendFile(bytes);
      await handle.datasync();
    });
    this.#knownBytes += bytes.length;
  }

  /**
   * Replaces the content of the log. If another process has written to the log, this method does nothing, because the
   * replacement would delete that process's lines.
   */
  async replace(lines: readonly string[]): Promise<void> {
    // Another process may append to the old file just before it is replaced. Keep a hard link to the old file, so that
    // those lines can be copied afterwards. An open handle would not work, because Windows cannot replace an open file.
    const alias = `${this.#file}.old-${process.pid}`;
    const isLinked = await link(this.#file, alias).then(
      () => true,
      () => false,
    );
    // Some file systems have no hard links, so fall back to an open handle.
    if (!isLinked) return this.#withOpenFile((old) => this.#replaceIfUnchanged(lines, (work) => work(old)));
    try {
      await this.#replaceIfUnchanged(lines, (work) => this.#withOpenFile(work, alias));
    } finally {
      await rm(alias, { force: true }).catch(() => undefined);
    }
  }

  async #replaceIfUnchanged(
    lines: readonly string[],
    useOldFile: <T>(work: (old: FileHandle) => Promise<T>) => Promise<T>,
  ): Promise<void> {
    const { size } = await useOldFile((old) => old.stat());
    if (size !== this.#knownBytes) return;
    await createAppendOnlyLogFile(this.#file).replace(lines);
    const lateBytes = await useOldFile(async (old) => readFullyAt(old, size, (await old.stat()).size - size));
    if (lateBytes.length > 0) await this.append([decodeUtf8(lateBytes)]);
    this.#tailBytes = 0;
    this.#knownBytes = lines.reduce((sum, line) => sum + encodeUtf8(line).length + 1, 0);
  }

  size(): Promise<number> {
    return this.#withOpenFile(async (handle) => (await handle.stat()).size);
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  async #withOpenFile<T>(work: (handle: FileHandle) => Promise<T>, file = this.#file): Promise<T> {
    try {
      await makeDirectoryRecursive(dirname(this.#file), OWNER_ONLY_FOLDER);
      const handle = await open(file, 'a+', OWNER_ONLY);
      return await work(handle).finally(() => handle.close());
    } catch (error) {
      throw toFileError(this.#file, error);
    }
  }
}

/**
 * Returns a log folder whose logs can be written by several processes.
 *
 * @param isShared Selects the logs that have several writers. Every other log has a single writer.
 */
export function createMultiProcessLogFolder(
  folder: string,
  isShared: (name: string) => boolean = () => true,
): LogFolder {
  const singleWriterFolder = createLogFolderOnDisk(folder);
  return {
    ...singleWriterFolder,
    log(name) {
      // `singleWriterFolder.log` validates the log name. Call it for a shared log too, although its result is then
      // unused.
      const singleWriterLog = singleWriterFolder.log(name);
      return isShared(name) ? new SharedLog(join(folder, name)) : singleWriterLog;
    },
  };
}
