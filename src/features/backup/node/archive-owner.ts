/** Keeps an archive usable for the owner of its folder when root writes to it. */

import { lchown, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { replaceFileAtomically } from '../../../platform/files/json-file-store.ts';

/** Gives new files to the owner of the archive. Failures are ignored, because some file systems have no owners. */
export async function giveToArchiveOwner(archive: string, ...paths: string[]): Promise<void> {
  const owner = process.geteuid?.() === 0 ? await stat(archive).catch(() => null) : null;
  if (owner !== null && owner.uid !== 0)
    await Promise.allSettled(paths.map((path) => lchown(path, owner.uid, owner.gid)));
}

/** Atomically replaces a file that is directly in the archive's folder. */
export const replaceArchiveDocument = (file: string, text: string): Promise<void> =>
  replaceFileAtomically(file, text, (temporary) => giveToArchiveOwner(dirname(file), temporary));
