/** The error for an export that is not text. The readers know only the line, so the code that opens the file names it. */

import { getErrorText, prefixMessage, type KeyedMessage } from '../../base/keyed-message.ts';
import { fileMessages } from '../../messages/files.ts';
import { UsageError } from '../../model/errors.ts';

export class InvalidExportTextError extends UsageError {
  /** @param line The line number, starting at 1, or 0 if it is unknown. */
  constructor(line: number, problem: KeyedMessage = fileMessages.notUtf8()) {
    super('BadExport', line === 0 ? problem : fileMessages.atLine({ line, problem }));
  }
}

/** Adds the file's name to an `InvalidExportTextError` of `reading`. */
export async function nameInvalidText<T>(name: string, reading: Promise<T>): Promise<T> {
  try {
    return await reading;
  } catch (error) {
    if (!(error instanceof InvalidExportTextError)) throw error;
    throw new UsageError('BadExport', prefixMessage(name, getErrorText(error)));
  }
}
