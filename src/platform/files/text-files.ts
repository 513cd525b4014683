/**
 * Reads and updates small text files that users edit by hand. The encoding is detected when reading and preserved when
 * writing.
 */

import { readFile } from 'node:fs/promises';
import { decodeTextFile, encodeTextFile } from '../../core/base/text-file.ts';
import { replaceFileAtomically } from './json-file-store.ts';

/**
 * Reads a whole text file and detects its encoding.
 *
 * @throws The file system's error if the file cannot be read.
 */
export async function readTextFile(file: string): Promise<string> {
  return decodeTextFile(await readFile(file)).text;
}

/**
 * Applies `change` to a file's text and replaces the file atomically. Nothing is written if the text is unchanged.
 *
 * @throws The file system's error, or any error from `change`. The file is then unchanged.
 */
export async function updateTextFile(file: string, change: (text: string) => string): Promise<void> {
  const before = decodeTextFile(await readFile(file));
  const text = change(before.text);
  if (text !== before.text) await replaceFileAtomically(file, encodeTextFile({ ...before, text }));
}
