/** Reads and updates small text files that users edit by hand. `core/values/text-file.ts` has the rules. */

import { readFile } from 'node:fs/promises';
import {
  decodePropertiesFile,
  decodeTextFile,
  decodeTextFileLeniently,
  encodePropertiesFile,
} from '../../core/values/text-file.ts';
import { replaceFileAtomically } from './replace-file.ts';

/** @throws The file system's error, or UsageError FileFailed if the file is not text. */
export async function readTextFile(file: string): Promise<string> {
  return decodeTextFile(await readFile(file), file);
}

/**
 * Replaces malformed bytes with U+FFFD, for a caller that validates whatever it uses.
 *
 * @throws The file system's error.
 */
export async function readTextFileLeniently(file: string): Promise<string> {
  return decodeTextFileLeniently(await readFile(file));
}

/** Like `readTextFile`, for a server's configuration, which may also be in Latin-1. */
export async function readPropertiesFile(file: string): Promise<string> {
  return decodePropertiesFile(await readFile(file), file).text;
}

/**
 * Applies `change` to a file's text and replaces the file atomically. Nothing is written if the text is unchanged.
 *
 * @throws Any error of `readPropertiesFile`, of `change` or of the file system. The file is then unchanged.
 */
export async function updatePropertiesFile(file: string, change: (text: string) => string): Promise<void> {
  const before = decodePropertiesFile(await readFile(file), file);
  const text = change(before.text);
  if (text !== before.text) await replaceFileAtomically(file, encodePropertiesFile({ ...before, text }));
}
