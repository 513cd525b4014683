/**
 * Detects an export whose text encoding was damaged by a shell or an editor. Such a file fails the checksum, just like
 * a file that was edited on purpose, but importing it would store garbled data. The analysis runs only after a
 * validation check has failed.
 */

import { decodeUtf8Strict } from '../../base/utf8.ts';
import { UsageError } from '../../model/errors.ts';
import { detectCodePageOfGarbledText } from './code-pages.ts';

const MAX_SAMPLE_LENGTH = 500;
/**
 * Matches a question mark inside a word. An encoding error may have put that question mark in place of a non-ASCII
 * letter. Question marks that start a URL query or a regular expression group are not matched.
 */
const LOST_LETTER = /(?:[A-Za-z]\?|(?<!\()\?(?=[A-Za-z]))(?![\w.-]+=)/;
/**
 * Matches a JSON string that has lost its closing quote. This happens when the file is decoded with a double-byte code
 * page, which can combine the string's last byte and the quote into one invalid character.
 */
const LOST_QUOTE = /(?:[^\0-\x7f]|":")[?\ufffd](?:,"\w+":|\}$)/;

const EXPLANATIONS = {
  codePage:
    'the text was garbled by a conversion to a Windows code page, probably in a PowerShell pipe or redirection. Export again with -o FILE',
  questionMarks:
    'non-ASCII characters seem to have been replaced with "?", probably in a PowerShell pipe. Pass the original file by name, or export again with -o FILE',
  notUtf8: 'the text is not valid UTF-8. Save the file as UTF-8, or export again with -o FILE',
} as const;

function createError(kind: keyof typeof EXPLANATIONS, line: number): UsageError {
  const reason = { key: `reason.exportEncoding.${kind}`, params: { line } };
  return new UsageError('BadExport', `line ${line}: ${EXPLANATIONS[kind]}`, reason);
}

export class EncodingDamageDetector {
  /** A sample of the non-ASCII text, taken from the first lines that contain any. */
  #sample = '';
  #firstNonAsciiLine = 0;
  #firstInvalidLine = 0;
  #firstDoubleMarkLine = 0;
  #firstLostLetterLine = 0;
  #questionMarks = 0;

  /**
   * Records the signs of encoding damage in one line.
   *
   * @param text The decoded `bytes`, without the line ending.
   */
  observe(bytes: Uint8Array, text: string, line: number): void {
    if (text.includes('\ufffd') && decodeUtf8Strict(bytes) === null) this.#firstInvalidLine ||= line;
    if (text.length !== bytes.length - 1) {
      this.#firstNonAsciiLine ||= line;
      if (this.#sample.length < MAX_SAMPLE_LENGTH)
        this.#sample += `${text.replace(/[\0-\x7f]+/g, ' ').slice(0, MAX_SAMPLE_LENGTH)} `;
    } else if (this.#firstNonAsciiLine === 0 && text.includes('?')) {
      this.#questionMarks += text.split('?').length - 1;
      if (text.includes('??')) this.#firstDoubleMarkLine ||= line;
      if (LOST_LETTER.test(text)) this.#firstLostLetterLine ||= line;
    }
  }

  /**
   * Returns an error if the file has invalid UTF-8 or was garbled by a wrong code page, and null otherwise. These two
   * problems are never the result of a deliberate edit.
   */
  findCodePageDamage(): UsageError | null {
    if (this.#firstInvalidLine > 0) return createError('notUtf8', this.#firstInvalidLine);
    if (this.#sample === '' || detectCodePageOfGarbledText(this.#sample) === null) return null;
    return createError('codePage', this.#firstNonAsciiLine);
  }

  /** Returns an encoding error that explains why a line is not valid JSON, or null if the encoding is not the cause. */
  explainSyntaxError(text: string, line: number): UsageError | null {
    return this.findCodePageDamage() ?? (LOST_QUOTE.test(text) ? createError('codePage', line) : null);
  }

  /**
   * Returns an encoding error that explains a wrong znode order or a trailer mismatch, or null if the encoding is not
   * the cause.
   *
   * @param lostBytes The data size in the trailer minus the actual size, or null if the trailer has not been read yet.
   */
  explainMismatch(lostBytes: number | null): UsageError | null {
    if (this.#firstNonAsciiLine > 0 || this.#firstInvalidLine > 0) return this.findCodePageDamage();
    // An encoding error can replace a character of up to three bytes with a one-byte question mark. So each question
    // mark accounts for at most two lost bytes.
    const isPlausible = lostBytes === null || (lostBytes >= 0 && lostBytes <= 2 * this.#questionMarks);
    const line = this.#firstDoubleMarkLine || ((lostBytes ?? 0) > 0 ? this.#firstLostLetterLine : 0);
    return isPlausible && line > 0 ? createError('questionMarks', line) : null;
  }
}
