/** Writes a file that an option names. A failed write leaves the previous file, or no file if there was none. */

import { open, rm, writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { isDeviceOrPipe, saveFileSafely } from '../../platform/files/save-file.ts';
import { toFileError } from '../../platform/files/file-error.ts';
import { resolveWriteTarget } from '../../platform/transfer/regular-file.ts';

/** @throws UsageError FileFailed if the write fails, or if the file exists and `overwrite` is false. */
export async function writeOutputFile(name: string, content: string | Uint8Array, overwrite = true): Promise<void> {
  const data = Buffer.from(content);
  try {
    if (overwrite && (await isDeviceOrPipe(resolve(name)))) return await writeFile(name, data);
    const file = await resolveWriteTarget(resolve(name), name);
    await createFile(file, data).catch((error: unknown) => {
      if (!overwrite || getSystemErrorCode(error) !== 'EEXIST') throw error;
      return saveFileSafely(file, data);
    });
  } catch (error) {
    throw toFileError(name, error);
  }
}

/** Unlike `saveFile`, this gives a new file the default permissions, because these files are meant to be shared. */
async function createFile(file: string, data: Uint8Array): Promise<void> {
  const handle = await open(file, 'wx');
  try {
    await handle.writeFile(data).finally(() => handle.close());
  } catch (error) {
    await rm(file, { force: true });
    throw error;
  }
}
