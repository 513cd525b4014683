/**
 * Keeps what a command destroys: the files that an export deletes or overwrites, and the archive of the znodes that
 * a job changes. Each command adds one entry, which is a subfolder or an archive.
 */

import { randomBytes } from 'node:crypto';
import { constants, lstatSync, type Stats } from 'node:fs';
import {
  access,
  chmod,
  copyFile,
  link,
  lstat,
  open,
  readdir,
  readlink,
  rm,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { MS_PER_DAY, MS_PER_HOUR } from '../../core/base/units.ts';
import { exportFileMessages } from '../../core/messages/export-file.ts';
import { syncDirectory } from './file-bytes.ts';
import { toFileError } from './file-error.ts';
import { openPrivateTempDirectory } from './instance-lock.ts';
import { makeDirectoryRecursive } from './make-directory.ts';
import { isInsideFolder } from './windows-names.ts';

export const MAX_TRASH_AGE_MS = 30 * MS_PER_DAY;
/** Recent entries have their own limit, so that a script's next command does not delete what the last one has named. */
export const MAX_TRASH_BYTES = { recent: 4 * 1024 ** 3, older: 1024 ** 3, large: 4 * 1024 ** 3 };
/** The archive of a move or a deletion above this size counts only towards the limit `large`, and so displaces no other. */
export const LARGE_ARCHIVE_BYTES = 16 * 1024 ** 2;
const RECENT_MS = MS_PER_HOUR;
/** Each file counts as whole blocks of this size, which also limits the number of files. */
const BLOCK_BYTES = 4096;
/** A trash with more entries is pruned only once an hour, or for a large entry, because that reads every name and size. */
const ALWAYS_PRUNED = { maxEntries: 200, minAddedBytes: 256 * 1024 };
/** Such a trash has this file, whose modification time is that of the last pruning. */
const PRUNED_MARK = '.pruned';
const OWNER_ONLY = 0o700;
/** A subfolder's name has its UTC time and its size, so pruning does not have to read any content. */
const ENTRY_PATTERN =
  /^(\d{4}-\d\d-\d\dT\d\d)(\d\d)(\d\d)Z-[\da-f]{6,8}(?:-(\d+)k|\.json|(\.writes|\.subtree|\.best-effort)?\.jsonl\.gz(\.part)?)$/;
/** The entries of a higher rank only get the room that the others leave. */
const RANK_BY_SUFFIX: Readonly<Record<string, number>> = { '.writes': 1, '.subtree': 2, '.best-effort': 2 };

const toBlockBytes = (size: number): number => (Math.floor(size / BLOCK_BYTES) + 1) * BLOCK_BYTES;
export const createEntryName = (suffix: string, idBytes = 3): string =>
  `${new Date().toISOString().replace(/:|\.\d+/g, '')}-${randomBytes(idBytes).toString('hex')}${suffix}`;

/** Returns the name for an archive without deleted znodes. Such archives only get the room that other entries leave. */
export const toWritesArchivePath = (file: string): string =>
  file.replace(/(\.writes)?\.jsonl\.gz$/, '.writes.jsonl.gz');

/** Returns the name for the archive of a move or of the deletion of many znodes. It never displaces any other kind. */
export const toSubtreeArchivePath = (file: string): string => file.replace(/\.jsonl\.gz$/, '.subtree$&');

/** Whether Zooscope has chosen a file's name, which is then never used again. */
export const isTrashEntry = (file: string): boolean => ENTRY_PATTERN.test(basename(file));

export class Trash {
  readonly #folder: string;

  constructor(dataDirectory: string) {
    this.#folder = resolve(dataDirectory, 'trash');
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
    try {
      const files = await statFiles(root, paths);
      if (files.length === 0) return null;
      const bytes = files.reduce((sum, { stats }) => sum + toBlockBytes(stats.size), 0);
      return await this.#withFallback(async (folder) => {
        await pruneTrash(folder, [root], bytes);
        const entry = join(folder, createEntryName(`-${bytes / 1024}k`));
        await duplicateFiles(root, entry, files, !mayBeRewritten).catch(async (error: unknown) => {
          await rm(entry, { recursive: true, force: true }).catch(() => undefined);
          throw error;
        });
        return entry;
      });
    } catch (error) {
      throw toFileError(root, error, exportFileMessages.trashFailed({ folder: this.#folder }));
    }
  }

  /**
   * Returns the path for a new archive. A caller that keeps the archive must then call `pruneTrash`.
   *
   * @throws UsageError FileFailed.
   */
  chooseArchiveFile(): Promise<string> {
    return this.#withFallback(async (folder) => {
      await makeDirectoryRecursive(folder, OWNER_ONLY);
      await access(folder, constants.W_OK);
      return join(folder, createEntryName('.jsonl.gz'));
    }).catch((error: unknown) => {
      throw toFileError(this.#folder, error, 'Use --archive to choose another file, or --no-archive');
    });
  }

  /** A container's home is often read-only or small, which must not make a script fail. */
  async #withFallback(addEntry: (folder: string) => Promise<string>): Promise<string> {
    try {
      return await addEntry(this.#folder);
    } catch (error) {
      return openPrivateTempDirectory()
        .then((temp) => addEntry(join(temp, 'trash')))
        .catch(() => {
          throw error;
        });
    }
  }
}

/**
 * Deletes the expired entries. Beyond a size limit, large and old entries go first, so that a frequent export of a
 * large file does not displace a user's own script.
 *
 * @param inUse The entries that contain these paths neither count nor are deleted. The first is the new entry, which
 *   never displaces one of a lower rank.
 * @param addedBytes The size of the new entry. The default is that of the first file in `inUse`.
 */
export async function pruneTrash(
  folder: string,
  inUse: readonly string[],
  addedBytes = readSize(inUse[0] ?? ''),
): Promise<void> {
  const mark = join(folder, PRUNED_MARK);
  const prunedMs = (await lstat(mark).catch(() => null))?.mtimeMs ?? 0;
  if (Math.abs(Date.now() - prunedMs) < RECENT_MS && addedBytes < ALWAYS_PRUNED.minAddedBytes) return;

  const names = await readdir(folder).catch(() => []);
  await (names.length > ALWAYS_PRUNED.maxEntries ? writeFile(mark, '\n') : rm(mark)).catch(() => undefined);

  const usedPaths = inUse.map((each) => resolve(each));
  const entries = names.flatMap((name) => readUnusedEntry(folder, name, usedPaths) ?? []);
  const addedRank = getRank(basename(inUse[0] ?? ''));

  const large = entries.filter(({ group }) => group === 'large');
  const others = entries.filter(({ group }) => group !== 'large');
  for (const { path } of [...selectEntriesToDelete(others, addedRank), ...selectLargeArchivesToDelete(large)])
    await rm(path, { recursive: true, force: true }).catch(() => undefined);
}

interface TrashEntry {
  readonly path: string;
  readonly ageMs: number;
  /** The size limit that the entry counts towards. */
  readonly group: keyof typeof MAX_TRASH_BYTES;
  readonly bytes: number;
  readonly rank: number;
  readonly isUnfinished: boolean;
}

/** Returns null if the name is not that of an entry, or if the entry contains one of `usedPaths`. */
function readUnusedEntry(folder: string, name: string, usedPaths: readonly string[]): TrashEntry | null {
  const path = join(folder, name);
  const [match, hour, minute, second, kibibytes, suffix, unfinished] = ENTRY_PATTERN.exec(name) ?? [];
  const isUsed = (each: string): boolean =>
    each.toLowerCase().includes(name.toLowerCase()) && (each === path || isInsideFolder(path, each));
  if (match === undefined || usedPaths.some(isUsed)) return null;

  const bytes = kibibytes === undefined ? toBlockBytes(readSize(path)) : Number(kibibytes) * 1024;
  const ageMs = Math.max(1, Date.now() - Date.parse(`${hour}:${minute}:${second}Z`));
  const entry = { path, ageMs, bytes, rank: getRank(name), isUnfinished: unfinished !== undefined };
  if (suffix === '.subtree' && bytes > LARGE_ARCHIVE_BYTES) return { ...entry, group: 'large' };
  // A running or interrupted job needs its unfinished archive.
  return { ...entry, group: ageMs < RECENT_MS || entry.isUnfinished ? 'recent' : 'older' };
}

function getRank(name: string): number {
  const suffix = ENTRY_PATTERN.exec(name)?.[5] ?? '';
  return RANK_BY_SUFFIX[suffix] ?? 0;
}

/** Gives the room to low ranks first, and within a rank to small and young entries. */
function selectEntriesToDelete(entries: readonly TrashEntry[], addedRank: number): TrashEntry[] {
  const room = { ...MAX_TRASH_BYTES };
  const selected: TrashEntry[] = [];

  for (const entry of entries.toSorted((a, b) => a.rank - b.rank || a.ageMs * a.bytes - b.ageMs * b.bytes)) {
    const { ageMs, group, bytes, rank } = entry;
    if (ageMs <= MAX_TRASH_AGE_MS && bytes <= room[group]) room[group] -= bytes;
    else if (ageMs > MAX_TRASH_AGE_MS || rank >= addedRank) selected.push(entry);
  }
  return selected;
}

/** Gives the room to the newest archives. The newest, and those of the last hour or of unfinished jobs, may have any size. */
function selectLargeArchivesToDelete(archives: readonly TrashEntry[]): TrashEntry[] {
  let room = MAX_TRASH_BYTES.large;
  const selected: TrashEntry[] = [];

  for (const [index, archive] of archives.toSorted((a, b) => a.ageMs - b.ageMs).entries()) {
    const { ageMs, bytes, isUnfinished } = archive;
    const isProtected = index === 0 || isUnfinished || ageMs < RECENT_MS;
    if (ageMs > MAX_TRASH_AGE_MS || (!isProtected && bytes > room)) selected.push(archive);
    else if (!isProtected) room -= bytes;
  }
  return selected;
}

/** For thousands of files, this is many times faster than the asynchronous call. */
function readSize(file: string): number {
  try {
    return lstatSync(file).size;
  } catch {
    return 0;
  }
}

interface LocalFile {
  readonly path: string;
  readonly stats: Stats;
}

async function duplicateFiles(from: string, to: string, files: readonly LocalFile[], mayLink: boolean): Promise<void> {
  const folders = new Set(files.map(({ path }) => dirname(join(to, path))));
  for (const folder of folders) await makeDirectoryRecursive(folder, OWNER_ONLY);
  for (const { path, stats } of files) await duplicateFile(join(from, path), join(to, path), stats, mayLink);
  for (const folder of folders) await syncDirectory(folder);
}

async function statFiles(root: string, paths: Iterable<string>): Promise<LocalFile[]> {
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
