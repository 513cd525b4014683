/** Gives access to the export files on this machine, in the default export folder or at any other path. */

import { readdir, stat } from 'node:fs/promises';
import { isAbsolute, join } from 'node:path';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import type { ExportFileSystem } from '../../app/shared/service/ports.ts';
import { createFileExportInput } from './export-input.ts';
import { createFileExportOutput } from './export-output.ts';
import { createFolderExportOutput } from './folder-output.ts';
import { toFileError } from '../files/file-error.ts';
import { localHomeDirectoryAccess } from '../files/home-folder.ts';
import type { Trash } from '../files/trash.ts';

/** Matches the names of export files. An unfinished export has a different extension. */
const EXPORT_NAME_PATTERN = /\.(jsonl?|txt)(\.gz|\.zst)?$/i;

/**
 * Creates the adapter that lists, reads and writes export files on this machine.
 *
 * @param folder The absolute path of the default export folder. It is created by the first export.
 * @param showFileDialog Opens the native file dialog, if the host has one.
 */
export function createNodeExportFiles(
  folder: string,
  trash: Trash,
  showFileDialog?: ExportFileSystem['choose'],
): ExportFileSystem {
  return {
    folder,
    isAbsolute,
    expandHome: (file) => localHomeDirectoryAccess.expand(file),
    input: createFileExportInput,
    output: (options) =>
      (options.format === 'dir' ? createFolderExportOutput : createFileExportOutput)({ ...options, trash }),
    async describe(file) {
      const stats = await stat(file).catch(() => null);
      return stats?.isFile() || stats?.isDirectory() ? { bytes: stats.size, modifiedMs: stats.mtimeMs } : null;
    },
    async list() {
      const names = await readdir(folder).catch((error: unknown) => {
        if (getSystemErrorCode(error) === 'ENOENT') return [];
        throw toFileError(folder, error);
      });
      const found = await Promise.all(
        names.filter((name) => EXPORT_NAME_PATTERN.test(name)).map((name) => statExportFile(join(folder, name))),
      );
      return found.filter((file) => file !== null);
    },
    async bytes(file) {
      try {
        return (await stat(file)).size;
      } catch (error) {
        throw toFileError(file, error);
      }
    },
    exists: (file) =>
      stat(file).then(
        () => true,
        () => false,
      ),
    choose: showFileDialog ?? (() => Promise.resolve({ supported: false, file: null })),
  };
}

/** Returns the size and modification time of a file, or null if it is not a regular file or no longer exists. */
async function statExportFile(file: string): Promise<{ file: string; bytes: number; atMs: number } | null> {
  const found = await stat(file).catch(() => null);
  return found?.isFile() === true ? { file, bytes: found.size, atMs: found.mtimeMs } : null;
}
