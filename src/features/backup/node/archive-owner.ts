/** Keeps an archive usable for its owner when root writes to it. */

import type { Stats } from 'node:fs';
import { chmod, lchown, lstat, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { replaceFileAtomically } from '#platform/files/replace-file.ts';

export const OWNER_ONLY_FOLDER = 0o700;

/**
 * Returns the account for which root writes, or null. A mount point often belongs to root and is writable for a
 * group, so that only the manifest shows whose archive it holds.
 */
async function findOtherOwner(archive: string): Promise<(Pick<Stats, 'uid' | 'gid'> & { ownsFolder: boolean }) | null> {
  if (process.geteuid?.() !== 0) return null;
  const candidates = [
    stat(archive),
    ...['manifest.json', 'manifest.copy.json'].map((name) => lstat(join(archive, name))),
  ];
  const stats = await Promise.all(candidates.map((each) => each.catch(() => null)));
  const owner = stats.find((each) => each !== null && each.uid !== 0);
  return owner == null ? null : { uid: owner.uid, gid: owner.gid, ownsFolder: owner === stats[0] };
}

/** Gives new files to the owner of the archive. Failures are ignored, because some file systems have no owners. */
export async function giveToArchiveOwner(archive: string, ...paths: string[]): Promise<void> {
  const owner = await findOtherOwner(archive);
  if (owner !== null) await Promise.allSettled(paths.map((path) => lchown(path, owner.uid, owner.gid)));
}

/** Makes the folder private, unless that would lock out the archive's owner. Some file systems have no permissions. */
export async function restrictArchiveFolder(archive: string): Promise<void> {
  if ((await findOtherOwner(archive))?.ownsFolder !== false)
    await chmod(archive, OWNER_ONLY_FOLDER).catch(() => undefined);
}

/** Atomically replaces a file that is directly in the archive's folder. */
export const replaceArchiveDocument = (file: string, text: string): Promise<void> =>
  replaceFileAtomically(file, text, { prepare: (temporary) => giveToArchiveOwner(dirname(file), temporary) });
