/**
 * Replaces a manifest atomically, and writes only its changed end. A follower commits every second, so writing the
 * whole text would cost more as the archive grows.
 *
 * A hard link keeps the replaced file as a spare. A later commit brings that spare up to date, makes it durable, and
 * renames it over the manifest. The manifest's own file never changes, so a crash can damage only a spare.
 *
 * The whole text is still written after a new snapshot or a removal by `--keep`, on a file system without hard links,
 * and once a hook has run for about seven seconds.
 */

import { randomUUID } from 'node:crypto';
import { constants, link, open, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { UsageError } from '#core/model/errors.ts';
import { syncDirectory, writeFullyAt } from '#platform/files/file-bytes.ts';
import { renameWithRetry } from '#platform/files/rename.ts';

/** A shorter manifest is written whole. */
const MIN_PATCHED_LENGTH = 16 * 1024;
/** A program that opened the manifest just before it was replaced, such as `cp`, has this long to read it. */
const SPARE_IDLE_MS = 2_000;
const MAX_SPARES = 16;
const BLOCK_BYTES = 4_096;

type ReplaceFileFn = (file: string, text: string) => Promise<void>;

/** The next run removes every file with such a name. */
const createWorkingPath = (manifestFile: string): string => join(dirname(manifestFile), `partial-${randomUUID()}`);

/** Returns the offset of the first block in which the contents differ. */
function findFirstChange(before: Buffer, after: Uint8Array): number {
  const isSame = (at: number): boolean =>
    before.subarray(at, at + BLOCK_BYTES).equals(after.subarray(at, at + BLOCK_BYTES));
  let at = 0;
  while (at + BLOCK_BYTES < after.length && isSame(at)) at += BLOCK_BYTES;
  return at;
}

/** Gives a spare the new content, durably. It compares the actual bytes, so any damage to the spare is repaired too. */
async function updateSpare(path: string, content: Uint8Array): Promise<void> {
  const handle = await open(path, constants.O_RDWR | constants.O_NOFOLLOW);
  try {
    // A copy of the archive that was made with `cp -al` or `rsnapshot` shares the file, and must not change.
    if ((await handle.stat()).nlink !== 1) throw new UsageError('FileFailed', `${path} has another hard link`);
    const from = findFirstChange(await handle.readFile(), content);
    await writeFullyAt(handle, from, content.subarray(from));
    await handle.truncate(content.length);
    await handle.sync();
  } finally {
    await handle.close();
  }
}

/** Exchanges the two files, so that `file` exists at every moment. */
async function swapFiles(spare: string, file: string): Promise<void> {
  const replaced = createWorkingPath(file);
  await link(file, replaced);
  try {
    await renameWithRetry(spare, file);
    // The spare keeps its name, because tools such as rsync fail if a file vanishes after they have listed it.
    await renameWithRetry(replaced, spare);
  } catch (error) {
    await rm(replaced, { force: true });
    throw error;
  }
  await syncDirectory(dirname(file));
}

/** Calls must not overlap. */
export class ManifestWriter {
  readonly #writeWhole: ReplaceFileFn;
  /** The spares are ordered by the time at which they stopped being a manifest. */
  readonly #spares: { readonly path: string; readonly idleFromMs: number }[] = [];

  /** @param writeWhole Replaces a file atomically with a new one. */
  constructor(writeWhole: ReplaceFileFn) {
    this.#writeWhole = writeWhole;
  }

  /**
   * @param readerStartMs When a running hook started, by `performance.now()`. It may read for any length of time.
   * @throws The error of `writeWhole`. The file then has either the old or the new text.
   */
  async replace(file: string, text: string, readerStartMs: number | null): Promise<void> {
    if (text.length < MIN_PATCHED_LENGTH) return this.#writeWhole(file, text);
    const [oldest] = this.#spares;
    const unreadBeforeMs = Math.min(performance.now() - SPARE_IDLE_MS, readerStartMs ?? Infinity);
    const isReusable = oldest !== undefined && oldest.idleFromMs < unreadBeforeMs;
    if (!isReusable && this.#spares.length >= MAX_SPARES) return this.#writeWhole(file, text);
    if (isReusable) this.#spares.shift();
    const path = isReusable ? oldest.path : createWorkingPath(file);
    try {
      if (isReusable) {
        await updateSpare(path, new TextEncoder().encode(text));
        await swapFiles(path, file);
      } else {
        await link(file, path);
        await this.#writeWhole(file, text);
      }
      this.#spares.push({ path, idleFromMs: performance.now() });
    } catch {
      // The file system may lack hard links, or need the spares' space. A persistent failure is thrown by the whole write.
      this.#spares.push({ path, idleFromMs: 0 });
      await this.removeSpares();
      await this.#writeWhole(file, text);
    }
  }

  /** Never rejects. */
  async removeSpares(): Promise<void> {
    await Promise.allSettled(this.#spares.splice(0).map(({ path }) => rm(path, { force: true })));
  }
}
