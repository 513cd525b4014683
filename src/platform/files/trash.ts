/** Keeps the files that exports delete or overwrite, in the data folder. Each export gets its own subfolder. */

import { randomBytes } from 'node:crypto';
import { constants, type Stats } from 'node:fs';
import { chmod, copyFile, link, lstat, open, readdir, readlink, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { MS_PER_DAY } from '../../core/base/units.ts';
import { exportFileMessages } from '../../core/messages/export-file.ts';
import { syncDirectory } from './file-bytes.ts';
import { toFileError } from './file-error.ts';
import { makeDirectoryRecursive } from './make-directory.ts';

export const MAX_TRASH_AGE_MS = 30 * MS_PER_DAY;
/** The newest subfolder does not count, so that one large file neither is refused nor displaces everything else. */
export const MAX_TRASH_BYTES = 1024 ** 3;
/** Each file counts as whole blocks of this size, which also limits the number of files. */
const BLOCK_BYTES = 4096;
const OWNER_ONLY = 0o700;
/** A subfolder's name has its UTC time and its size, so pruning does not have to read any content. */
const ENTRY_PATTERN = /^(\d{4}-\d\d-\d\dT\d\d)(\d\d)(\d\d)Z-[\da-f]{6}-(\d+)k$/;

export class Trash {
  readonly #folder: string;

  constructor(dataDirectory: string) {
    this.#folder = join(dataDirectory, 'trash');
  }

  /**
   * Saves files durably, and leaves them in place. Missing files, folders, pipes and sockets are skipped.
   *
   * @param paths The files, relative to `root`. They keep these paths in the trash.
   * @param mayBeRewritten Whether the caller may write into the files. Otherwise the trash can use hard links.
   * @returns The subfolder that holds the files, or null if there was nothing to save.
   * @throws UsageError FileFailed.
   */
  async save(root: string, paths: Iterable<string>, mayBeRewritten = false): Promise<string | null> {
    let entry: string | null = null;
    try {
      const files = await statFiles(root, paths);
      if (files.length === 0) return null;
      const blocks = files.reduce((sum, { stats }) => sum + Math.floor(stats.size / BLOCK_BYTES) + 1, 0);
      const time = new Date().toISOString().replace(/:|\.\d+/g, '');
      await this.#prune();
      entry = join(this.#folder, `${time}-${randomBytes(3).toString('hex')}-${(blocks * BLOCK_BYTES) / 1024}k`);
      const folders = new Set<string>();
      for (const { path, stats } of files) {
        const to = join(entry, path);
        if (!folders.has(dirname(to))) await makeDirectoryRecursive(dirname(to), OWNER_ONLY);
        folders.add(dirname(to));
        await duplicateFile(join(root, path), to, stats, !mayBeRewritten);
      }
      for (const folder of folders) await syncDirectory(folder);
      return entry;
    } catch (error) {
      if (entry !== null) await rm(entry, { recursive: true, force: true }).catch(() => undefined);
      throw toFileError(root, error, exportFileMessages.trashFailed({ folder: this.#folder }));
    }
  }

  /** Large and old subfolders go first, so a frequent export of a large file does not displace a user's own script. */
  async #prune(): Promise<void> {
    const entries = (await readdir(this.#folder).catch(() => [])).flatMap((name) => {
      const [, hour, minute, second, kibibytes] = ENTRY_PATTERN.exec(name) ?? [];
      const ageMs = Date.now() - Date.parse(`${hour}:${minute}:${second}Z`);
      return kibibytes === undefined ? [] : [{ name, ageMs: Math.max(1, ageMs), bytes: Number(kibibytes) * 1024 }];
    });
    let keptBytes = 0;
    for (const { name, ageMs, bytes } of entries.sort((a, b) => a.ageMs * a.bytes - b.ageMs * b.bytes)) {
      if (ageMs <= MAX_TRASH_AGE_MS && keptBytes + bytes <= MAX_TRASH_BYTES) keptBytes += bytes;
      else await rm(join(this.#folder, name), { recursive: true, force: true }).catch(() => undefined);
    }
  }
}

async function statFiles(root: string, paths: Iterable<string>): Promise<{ path: string; stats: Stats }[]> {
  const files = [];
  for (const path of paths) {
    const stats = await lstat(join(root, path)).catch((error: unknown) => {
      if (['ENOENT', 'ENOTDIR'].includes(getSystemErrorCode(error))) return null;
      throw error;
    });
    if (stats !== null && (stats.isFile() || stats.isSymbolicLink())) files.push({ path, stats });
  }
  return files;
}

async function duplicateFile(from: string, to: string, stats: Stats, mayLink: boolean): Promise<void> {
  if (stats.isSymbolicLink()) {
    const target = await readlink(from);
    // Windows may not allow this user to create links. Git then also stores the target in a file.
    return symlink(target, to).catch(() => writeFile(to, target));
  }
  // A file with another hard link could still change. A link also fails between file systems.
  if (mayLink && stats.nlink === 1 && (await link(from, to).catch(() => false)) !== false) return;
  await copyFile(from, to, constants.COPYFILE_FICLONE);
  // Windows flushes only a file that is open for writing, and the copy of a read-only file is read-only too.
  await chmod(to, stats.mode | 0o600).catch(() => undefined);
  const handle = await open(to, 'r+');
  await handle.sync().finally(() => handle.close());
}
