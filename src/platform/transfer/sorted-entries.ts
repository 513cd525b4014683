import type { Dirent } from 'node:fs';
import { readdir } from 'node:fs/promises';

/** Lists a folder by name, so that reports have the same order on every system. Windows would ignore case. */
export async function readSortedEntries(folder: string): Promise<Dirent[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  return entries.sort((a, b) => (a.name < b.name ? -1 : 1));
}
