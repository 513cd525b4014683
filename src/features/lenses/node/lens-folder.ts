/**
 * Reads the user's custom lenses from the `lenses` directory in the app's data directory. The app never writes to that
 * directory.
 */

import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { decodeFileWithComments, decodePropertiesFileLeniently, findDamagedLine } from '#core/values/text-file.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { removeLensComments } from '../core/custom/comments.ts';
import { lensFileMessages } from '../core/custom/messages.ts';
import type { CustomLensFolder } from '../service/lens-registry.ts';

export const MAX_LENS_FILES = 100;
export const MAX_LENS_FILE_BYTES = 256_000;

const describeReadError = (error: unknown): KeyedMessage =>
  lensFileMessages.unreadable({ code: (error as NodeJS.ErrnoException).code ?? String(error) });

/** A stored lens may be in Latin-1. Refusing it would unmask its secrets, where no user sees the error. */
function decodeLensFile(bytes: Uint8Array): { text: string; problem?: KeyedMessage } {
  const { text, problem } = decodeFileWithComments(bytes, removeLensComments);
  if (problem === null) return { text };

  const latin1 = decodePropertiesFileLeniently(bytes);
  return findDamagedLine(removeLensComments(latin1)) === null ? { text: latin1 } : { text, problem };
}

/** Returns a reader for the custom lens files. Hidden files, editor backups and notes are ignored. */
export function createCustomLensFolder(dataDirectory: string): CustomLensFolder {
  const path = join(dataDirectory, 'lenses');
  async function read(file: string, index: number) {
    if (!/\.jsonc?$/i.test(file)) return { file, problem: lensFileMessages.wrongExtension() };
    if (index >= MAX_LENS_FILES) return { file, problem: lensFileMessages.tooManyFiles({ limit: MAX_LENS_FILES }) };
    const stats = await stat(join(path, file));
    if (!stats.isFile() || stats.size > MAX_LENS_FILE_BYTES)
      return { file, problem: lensFileMessages.tooLarge({ kilobytes: MAX_LENS_FILE_BYTES / 1_000 }) };
    return { file, ...decodeLensFile(await readFile(join(path, file))) };
  }
  return {
    path,
    async files() {
      try {
        const names = (await readdir(path)).filter((name) => /^[^.].*\.(jsonc?|json\.txt|ya?ml)$/i.test(name)).sort();
        return await Promise.all(
          names.map((file, index) =>
            read(file, index).catch((error: unknown) => ({ file, problem: describeReadError(error) })),
          ),
        );
      } catch (error) {
        return (error as NodeJS.ErrnoException).code === 'ENOENT'
          ? []
          : [{ file: '.', problem: describeReadError(error) }];
      }
    },
  };
}
