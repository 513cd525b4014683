/** The folder `lenses` beside the app's data, where people put lenses of their own. It is only read. */

import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { decodeTextFile, findGarbledLines } from '../../../core/base/text-file.ts';
import type { LensFolder } from '../service/shelf.ts';

export const LENS_FILES_MAX = 100;
export const LENS_BYTES_MAX = 256_000;

const reasonOf = (error: unknown): string =>
  `cannot be read (${(error as NodeJS.ErrnoException).code ?? String(error)})`;

/** Hidden files, editors' backups and notes are passed over. */
export function lensFolder(dataDirectory: string): LensFolder {
  const path = join(dataDirectory, 'lenses');
  async function read(file: string, index: number) {
    if (!/\.jsonc?$/i.test(file))
      return { file, problem: 'is no lens: a lens is JSON, in a file whose name ends in .json' };
    if (index >= LENS_FILES_MAX) return { file, problem: `is left out: ${LENS_FILES_MAX} lenses are read at most` };
    const facts = await stat(join(path, file));
    if (!facts.isFile() || facts.size > LENS_BYTES_MAX)
      return { file, problem: `must be a file of ${LENS_BYTES_MAX / 1_000} kB at most` };
    const decoded = decodeTextFile(await readFile(join(path, file)));
    const [garbled] = findGarbledLines(decoded);
    if (garbled !== undefined) return { file, problem: `is not UTF-8 in line ${garbled}: save it as UTF-8` };
    return { file, text: decoded.text };
  }
  return {
    path,
    async files() {
      try {
        const names = (await readdir(path)).filter((name) => /^[^.].*\.(jsonc?|json\.txt|ya?ml)$/i.test(name)).sort();
        return await Promise.all(
          names.map((file, index) => read(file, index).catch((error: unknown) => ({ file, problem: reasonOf(error) }))),
        );
      } catch (error) {
        return (error as NodeJS.ErrnoException).code === 'ENOENT' ? [] : [{ file: '.', problem: reasonOf(error) }];
      }
    },
  };
}
