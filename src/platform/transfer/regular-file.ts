/**
 * Checks that a path from the user is a regular file before it is read or written.
 *
 * Reading matters because opening a pipe can block one of the few threads that perform all of Node's file operations.
 * Writing matters because a symbolic link, pipe or device must never be replaced with a regular file.
 */

import { open, readFile, readlink, realpath, stat, type FileHandle } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { Stats } from 'node:fs';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { UsageError } from '../../core/model/errors.ts';
import { findWindowsNameProblem } from '../files/windows-names.ts';

/** The maximum length of a chain of symbolic links. Linux has the same limit. */
const MAX_SYMLINK_DEPTH = 40;

/**
 * Opens a regular file for reading.
 *
 * @throws UsageError with code FileFailed for a directory, a pipe or a device.
 * @throws The file system's error if the file cannot be opened.
 */
export async function openRegularFile(file: string): Promise<FileHandle> {
  assertRegularFile(file, await stat(file));
  return open(file, 'r');
}

/**
 * Reads a whole regular file.
 *
 * @throws UsageError with code FileFailed for a directory, a pipe or a device.
 * @throws The file system's error if the file cannot be read.
 */
export async function readRegularFile(file: string): Promise<Buffer> {
  assertRegularFile(file, await stat(file));
  return readFile(file);
}

/**
 * Returns the path to write to, following symbolic links even if their target does not exist yet.
 *
 * @param file An absolute path.
 * @param name The file name to show in error messages.
 * @throws UsageError with code FileFailed if the path exists and is not a regular file, or if Windows does not allow
 *   the name.
 * @throws The file system's error if the path cannot be examined.
 */
export async function resolveOutputFileSymlinks(file: string, name: string): Promise<string> {
  const problem = process.platform === 'win32' ? findWindowsNameProblem(file) : null;
  if (problem !== null) {
    const reason = { key: 'reason.file.windowsName', params: { file: name } };
    throw new UsageError('FileFailed', `${name}: ${problem}. Use another file name`, reason);
  }
  const existing = await stat(file).catch(nullIfMissing);
  if (existing !== null) {
    assertRegularFile(name, existing);
    return realpath(file);
  }
  let current = file;
  for (let links = 0; links < MAX_SYMLINK_DEPTH; links++) {
    const linkTarget = await readlink(current).catch(() => null);
    if (linkTarget === null) return current;
    // Parent directories may be links too, so resolve a relative target against the real parent directory.
    current = resolve(await realpath(dirname(current)), linkTarget);
  }
  return current;
}

function nullIfMissing(error: unknown): null {
  if (getSystemErrorCode(error) === 'ENOENT') return null;
  throw error;
}

/** Throws a UsageError with code FileFailed unless `stats` describes a regular file. */
function assertRegularFile(file: string, stats: Stats): void {
  if (stats.isFile()) return;
  const fileType = stats.isDirectory() ? 'folder' : 'device';
  throw new UsageError('FileFailed', `${file} ${MESSAGES_BY_FILE_TYPE[fileType]}`, {
    key: `reason.file.${fileType}`,
    params: { file },
  });
}

const MESSAGES_BY_FILE_TYPE = {
  folder: 'is a folder, not a file (EISDIR)',
  device: 'is a pipe or a device, not a regular file',
} as const;
