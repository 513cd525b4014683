/** Defines the syntax of `--archive`. */

import { resolve } from 'node:path';
import { InvalidArgumentError, Option } from 'commander';
import type { RawTransferOptions } from './raw-options.ts';

export const createArchiveOption = (): Option =>
  new Option(
    '--archive <file>',
    'save each znode to this new file before changing it, and print the command that undoes the job (compressed if the name ends with .gz or .zst)',
  );

export const createNoArchiveOption = (): Option =>
  new Option(
    '--no-archive',
    'save nothing for an undo, and also delete the znodes that cannot be saved. An archive can include secrets',
  );

/** Returns the absolute path of the archive, if the command has one. */
export function parseArchiveOption({ archive }: RawTransferOptions): { archive?: string } {
  if (archive === '' || archive === '-')
    throw new InvalidArgumentError('--archive requires a file, because each znode must be on disk before it changes');
  return archive === undefined || archive === false ? {} : { archive: resolve(archive) };
}
