/**
 * Changes the case of a name in an exported folder. Some file systems ignore such a rename, so it takes two steps. The
 * staging folder records the new path meanwhile, and the next export completes an interrupted rename.
 */

import { readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { renameWithRetry } from '../files/rename.ts';
import { isInsideFolder } from '../files/windows-names.ts';
import { STAGING_FOLDER_NAME } from './folder-layout.ts';

const getRecordFile = (folder: string): string => join(folder, STAGING_FOLDER_NAME, 'renaming');
const getInterimPath = (path: string): string => join(dirname(path), `${STAGING_FOLDER_NAME}-renaming`);

/** Both paths are relative to the folder. */
export async function changeCase(folder: string, from: string, to: string): Promise<void> {
  const path = join(folder, to);
  await writeFile(getRecordFile(folder), to);
  await renameWithRetry(join(folder, from), getInterimPath(path));
  await renameWithRetry(getInterimPath(path), path);
  await rm(getRecordFile(folder));
}

export async function finishCaseChange(folder: string): Promise<void> {
  const to = await readFile(getRecordFile(folder), 'utf8').catch(() => '');
  if (to === '') return;
  const path = join(folder, to);
  try {
    // The record may have come from a repository, so it is not trusted.
    if (isInsideFolder(await realpath(folder), join(await realpath(dirname(path)), basename(path))))
      await renameWithRetry(getInterimPath(path), path);
  } catch (error) {
    if (getSystemErrorCode(error) !== 'ENOENT') throw error;
  }
}
