/**
 * Files that a person names, looked at before anything is done with them. Must hold: nothing waits for whoever stands
 * behind a pipe, since with it waits one of the few threads that all files of a process share; no link, pipe or device
 * is put away for a file.
 */

import { open, readFile, readlink, realpath, stat, type FileHandle } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { Stats } from 'node:fs';
import { systemCode } from '../../core/base/thrown.ts';
import { UsageError } from '../../core/model/errors.ts';
import { findWindowsNameProblem } from '../files/windows-names.ts';

/** As many links one behind the other as Linux follows. */
const LINKS_MAX = 40;

/** Opens a file for reading. @param file as a person would name it @throws UsageError FileFailed for pipes and devices; the system's error */
export async function openRegular(file: string): Promise<FileHandle> {
  refuseOthers(file, await stat(file));
  return open(file, 'r');
}

/** All of a small file. @throws UsageError FileFailed for pipes and devices; the system's error */
export async function readRegular(file: string): Promise<Buffer> {
  refuseOthers(file, await stat(file));
  return readFile(file);
}

/**
 * Where a file is written that has this name: behind its links, also where nothing is there yet.
 *
 * @param file absolute
 * @param name as a person would name it
 * @throws UsageError FileFailed for what is there and is no file; the system's error
 */
export async function writtenPlace(file: string, name: string): Promise<string> {
  const problem = process.platform === 'win32' ? findWindowsNameProblem(file) : null;
  if (problem !== null) {
    const reason = { key: 'reason.file.windowsName', params: { file: name } };
    throw new UsageError('FileFailed', `${name}: ${problem}. Choose another name.`, reason);
  }
  const there = await stat(file).catch(absent);
  if (there !== null) {
    refuseOthers(name, there);
    return realpath(file);
  }
  let place = file;
  for (let links = 0; links < LINKS_MAX; links++) {
    const to = await readlink(place).catch(() => null);
    if (to === null) return place;
    // Folders on the way may be links themselves: what is relative goes from where they lead.
    place = resolve(await realpath(dirname(place)), to);
  }
  return place;
}

function absent(error: unknown): null {
  if (systemCode(error) === 'ENOENT') return null;
  throw error;
}

/** @throws UsageError FileFailed */
function refuseOthers(file: string, found: Stats): void {
  if (found.isFile()) return;
  const what = found.isDirectory() ? 'folder' : 'device';
  throw new UsageError('FileFailed', `${file}: ${WHAT[what]}`, { key: `reason.file.${what}`, params: { file } });
}

const WHAT = { folder: 'it is a folder (EISDIR)', device: 'it is a pipe or a device, not a file' } as const;
