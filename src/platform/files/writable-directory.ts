/**
 * Chooses where a command keeps its progress and its undo records. A container's home is often read-only or full, which
 * must not make a script fail.
 */

import { createHash, randomBytes } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { findPrivateTempDirectory, openPrivateTempDirectory } from './instance-lock.ts';
import { makeDirectoryRecursive } from './make-directory.ts';

/** This is more than the records of a small change need. */
const PROBE_BYTES = 64 * 1024;

export interface WritableDirectory {
  /** The data directory, or its substitute. */
  readonly directory: string;
  /** The warning for the user if it is the substitute. */
  readonly warning?: string;
}

/**
 * Returns the substitute for a data directory, which may not exist, or null if the user has no private temporary
 * folder. It creates nothing.
 */
export const findSubstituteDirectory = async (dataDirectory: string): Promise<string | null> =>
  getSubstitute(await findPrivateTempDirectory(), dataDirectory);

function getSubstitute(temp: string | null, dataDirectory: string): string | null {
  const name = `home-${createHash('sha256').update(resolve(dataDirectory)).digest('hex').slice(0, 8)}`;
  return temp === null ? null : join(temp, name);
}

/** Returns the code of the error with which a write fails, or null. */
async function probeFolder(folder: string): Promise<string | null> {
  const file = join(folder, `.probe-${randomBytes(4).toString('hex')}`);
  try {
    await makeDirectoryRecursive(folder, 0o700);
    // A file system may compress zeros to nothing.
    await writeFile(file, randomBytes(PROBE_BYTES), { mode: 0o600 });
    return null;
  } catch (error) {
    return getSystemErrorCode(error);
  } finally {
    await rm(file, { force: true }).catch(() => undefined);
  }
}

/**
 * Returns the substitute only if it can be written and the data directory cannot.
 *
 * @param subfolder The folder in it that the caller writes to.
 */
export async function chooseWritableDirectory(dataDirectory: string, subfolder: string): Promise<WritableDirectory> {
  const code = await probeFolder(join(dataDirectory, subfolder));
  const temp = code === null ? null : await openPrivateTempDirectory().catch(() => null);
  const directory = getSubstitute(temp, dataDirectory);
  if (directory === null || (await probeFolder(join(directory, subfolder))) !== null)
    return { directory: dataDirectory };
  return {
    directory,
    warning: `cannot write to ${dataDirectory} (${code}), so the records for undo and --resume are in ${directory}, which the system may delete. To keep them, set ZOOSCOPE_HOME to a writable folder`,
  };
}
