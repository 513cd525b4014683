/** Reads password files. */

import { readFileSync } from 'node:fs';
import { decodeTextFile } from '#core/values/text-file.ts';
import { getErrorMessage } from '#core/base/error-info.ts';
import { UsageError } from '#core/model/errors.ts';
import { toSingleLine } from '#core/model/display-escape.ts';

/**
 * Reads the lines of a small text file.
 *
 * @param label Identifies the file in error messages.
 * @throws UsageError FileFailed if the file cannot be read or is not text.
 */
export function readPasswordFileLines(file: string, label: string): readonly string[] {
  let bytes: Buffer;
  try {
    bytes = readFileSync(file);
  } catch (error) {
    throw new UsageError('FileFailed', `${label}: ${getErrorMessage(error)}`);
  }
  const lines = decodeTextFile(bytes, file).split(/\r\n?|\n/);
  // In cmd.exe, `echo secret > file` writes a space after the password.
  if (lines.some((line) => /\S[ \t]+$/.test(line))) {
    process.stderr.write(
      `zooscope: warning: a line of ${toSingleLine(file)} ends with whitespace, which counts as part of the password\n`,
    );
  }
  return lines;
}

/**
 * Returns the first line of a password file. Whitespace is not trimmed, because it may be part of the password.
 *
 * @throws UsageError FileFailed if the file cannot be read or its first line is empty.
 */
export function readPasswordFile(file: string, label: string): string {
  const [line = ''] = readPasswordFileLines(file, label);
  if (line === '')
    throw new UsageError(
      'FileFailed',
      `${label}: the first line of ${file} is empty. Put the password on the first line`,
    );
  return line;
}
