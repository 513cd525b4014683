/** Makes a backup archive readable wherever a data directory is accepted. Import this module for its effect. */

import { readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { registerDataDirFormat } from '../../data-dir/node/formats.ts';

const identityFiles = new Map<string, string>();

/** Selects the identity file with which this process opens an archive, unless the caller specifies another one. */
export function setArchiveIdentityFile(archive: string, identityFile: string): void {
  identityFiles.set(resolve(archive), identityFile);
}

export const getArchiveIdentityFile = (archive: string): string | undefined => identityFiles.get(resolve(archive));

/** Recognises an archive by its layout, so that a damaged or missing manifest is reported as such. */
export async function hasArchiveLayout(path: string): Promise<boolean> {
  return (await readdir(join(path, 'data')).catch(() => [])).some((name) => /^\d{10}$/.test(name));
}

registerDataDirFormat(async (path, options) => {
  if (!(await hasArchiveLayout(path))) return null;
  const { openArchiveFileSet } = await import('./archive-file-set.ts');
  return openArchiveFileSet(path, { ...options, identityFile: options.identityFile ?? identityFiles.get(path) });
});
