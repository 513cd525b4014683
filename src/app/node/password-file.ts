/** Files that hold a password, as people save them. */

import { readFileSync } from 'node:fs';
import { decodeTextFile } from '../../core/base/text-file.ts';
import { errorMessage } from '../../core/base/thrown.ts';
import { UsageError } from '../../core/model/errors.ts';
import { oneLine } from '../../core/model/visible-text.ts';

/**
 * The lines of a small file: UTF-8, or what editors and PowerShell make of it.
 *
 * @param what names the file in the error @throws UsageError FileFailed
 */
export function linesOf(file: string, what: string): readonly string[] {
  let bytes: Buffer;
  try {
    bytes = readFileSync(file);
  } catch (error) {
    throw new UsageError('FileFailed', `${what}: ${errorMessage(error)}`);
  }
  const { text, encoding } = decodeTextFile(bytes);
  // A password has no language from which its encoding could be inferred.
  if (encoding === 'latin-1') {
    process.stderr.write(`zooscope: warning: ${oneLine(file)} is not UTF-8 and is read as Latin-1; save it as UTF-8\n`);
  }
  return text.split(/\r?\n/);
}

/** The first line of a file that holds a password; blanks count, they may belong to it. @throws UsageError FileFailed */
export function firstLineOf(file: string, what: string): string {
  const [line = ''] = linesOf(file, what);
  if (line === '')
    throw new UsageError('FileFailed', `${what}: the first line of ${file} is empty; the password has to stand there`);
  return line;
}
