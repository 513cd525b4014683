/** Small text files that people write by hand: read whatever they were written in, and changed without harm to the rest. */

import { readFile } from 'node:fs/promises';
import { decodeTextFile, encodeTextFile } from '../../core/base/text-file.ts';
import { replaceFile } from './node-store.ts';

/** The text of a whole file. @throws the system's error */
export async function readTextFile(file: string): Promise<string> {
  return decodeTextFile(await readFile(file)).text;
}

/**
 * Changes a file as a whole; one that stays the same is not written.
 *
 * @throws the system's error, and whatever `change` throws; the file is then as it was
 */
export async function changeTextFile(file: string, change: (text: string) => string): Promise<void> {
  const before = decodeTextFile(await readFile(file));
  const text = change(before.text);
  if (text !== before.text) await replaceFile(file, encodeTextFile({ ...before, text }));
}
