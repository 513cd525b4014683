/** A log that several processes add to at once, as the scripts that call `zooscope sh` do. */

import { link, open, rm, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { decodeUtf8, encodeUtf8 } from '../../../core/base/text.ts';
import type { LogFolder } from '../../../app/service/ports.ts';
import type { AppendLog } from '../../../core/transfer/ports.ts';
import { makeDirectory } from '../../../platform/files/make-directory.ts';
import { fileAppendLog } from '../../../platform/transfer/append-log.ts';
import { readAt } from '../../../platform/files/file-bytes.ts';
import { fileFailure } from '../../../platform/files/file-failure.ts';
import { nodeLogFolder } from '../../../platform/transfer/log-folder.ts';

const OWNER_ONLY = 0o600;
const OWNER_ONLY_FOLDER = 0o700;

class SharedLog implements AppendLog {
  readonly #file: string;
  /** What this process has read and written: where the file is longer, others have written too. */
  #knownBytes = 0;

  constructor(file: string) {
    this.#file = file;
  }

  async *read(): AsyncGenerator<string> {
    this.#knownBytes = 0;
    for await (const line of fileAppendLog(this.#file).read()) {
      this.#knownBytes += encodeUtf8(line).length + 1;
      if (line !== '') yield line;
    }
  }

  /** One write, which the system puts at the end whole. It begins with a line end, since a crash may have cut the one before. */
  async append(lines: readonly string[]): Promise<void> {
    const bytes = encodeUtf8(`\n${lines.join('\n')}\n`);
    await this.#opened(async (handle) => {
      await handle.appendFile(bytes);
      await handle.datasync();
    });
    this.#knownBytes += bytes.length;
  }

  /** Does nothing once others have written, whose lines these lack: the next process reads them all. */
  async replace(lines: readonly string[]): Promise<void> {
    // Another process may append to the old file just before it is replaced, so that file is read once more.
    // A second name keeps it readable. An open handle would too, but Windows cannot replace an open file.
    const alias = `${this.#file}.old-${process.pid}`;
    const isLinked = await link(this.#file, alias).then(
      () => true,
      () => false,
    );
    // Some file systems have no hard links.
    if (!isLinked) return this.#opened((old) => this.#replaceIfUnchanged(lines, (work) => work(old)));
    try {
      await this.#replaceIfUnchanged(lines, (work) => this.#opened(work, alias));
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
    await fileAppendLog(this.#file).replace(lines);
    const late = await useOldFile(async (old) => readAt(old, size, (await old.stat()).size - size));
    if (late.length > 0) await this.append([decodeUtf8(late)]);
    this.#knownBytes = lines.reduce((sum, line) => sum + encodeUtf8(line).length + 1, 0);
  }

  size(): Promise<number> {
    return this.#opened(async (handle) => (await handle.stat()).size);
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  async #opened<T>(work: (handle: FileHandle) => Promise<T>, file = this.#file): Promise<T> {
    try {
      await makeDirectory(dirname(this.#file), OWNER_ONLY_FOLDER);
      const handle = await open(file, 'a+', OWNER_ONLY);
      return await work(handle).finally(() => handle.close());
    } catch (error) {
      throw fileFailure(this.#file, error);
    }
  }
}

/** @param isShared which of its logs are; the others have one writer each */
export function sharedLogFolder(folder: string, isShared: (name: string) => boolean = () => true): LogFolder {
  const single = nodeLogFolder(folder);
  return {
    ...single,
    log(name) {
      // It refuses what is no name of a log.
      const own = single.log(name);
      return isShared(name) ? new SharedLog(join(folder, name)) : own;
    },
  };
}
