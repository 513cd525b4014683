/**
 * Distinguishes an export whose encoding a shell or an editor damaged from one that was edited on purpose. Both fail
 * the checksum, but accepting the first would store garbage. The lines are analysed only after a check has failed.
 */

import { decodeUtf8Strict } from '../../base/utf8.ts';
import { UsageError } from '../../model/errors.ts';
import { findWrongCodePage } from './code-pages.ts';

const SAMPLE_LENGTH_MAX = 500;
/** A question mark within a word, but not that of a URL's query or of a regular expression's group. */
const LOST_LETTER = /(?:[A-Za-z]\?|(?<!\()\?(?=[A-Za-z]))(?![\w.-]+=)/;
/** A double-byte code page joins the last byte of a text with its closing quote, and replaces both. */
const LOST_QUOTE = /(?:[^\0-\x7f]|":")[?\ufffd](?:,"\w+":|\}$)/;

const EXPLANATIONS = {
  codePage:
    'the text was garbled by a conversion to a Windows code page, as happens in a PowerShell pipe or redirection. Export again with -o FILE',
  questionMarks:
    'non-ASCII characters seem to have been replaced with "?", as happens in a PowerShell pipe. Pass the original file by name, or export again with -o FILE',
  notUtf8: 'not UTF-8. Save the file as UTF-8, or export again with -o FILE',
} as const;

function createError(kind: keyof typeof EXPLANATIONS, line: number): UsageError {
  const reason = { key: `reason.exportEncoding.${kind}`, params: { line } };
  return new UsageError('BadExport', `line ${line}: ${EXPLANATIONS[kind]}`, reason);
}

export class EncodingDamage {
  /** The non-ASCII parts of the first lines that have any. */
  #sample = '';
  #firstNonAsciiLine = 0;
  #firstInvalidLine = 0;
  #firstDoubleMarkLine = 0;
  #firstLostLetterLine = 0;
  #questionMarks = 0;

  /** @param text the decoded `bytes`, without the line ending */
  observe(bytes: Uint8Array, text: string, line: number): void {
    if (text.includes('\ufffd') && decodeUtf8Strict(bytes) === null) this.#firstInvalidLine ||= line;
    if (text.length !== bytes.length - 1) {
      this.#firstNonAsciiLine ||= line;
      if (this.#sample.length < SAMPLE_LENGTH_MAX)
        this.#sample += `${text.replace(/[\0-\x7f]+/g, ' ').slice(0, SAMPLE_LENGTH_MAX)} `;
    } else if (this.#firstNonAsciiLine === 0 && text.includes('?')) {
      this.#questionMarks += text.split('?').length - 1;
      if (text.includes('??')) this.#firstDoubleMarkLine ||= line;
      if (LOST_LETTER.test(text)) this.#firstLostLetterLine ||= line;
    }
  }

  /** Damage that no deliberate edit resembles. */
  findCodePageDamage(): UsageError | null {
    if (this.#firstInvalidLine > 0) return createError('notUtf8', this.#firstInvalidLine);
    if (this.#sample === '' || findWrongCodePage(this.#sample) === null) return null;
    return createError('codePage', this.#firstNonAsciiLine);
  }

  /** Explains a line that is not valid JSON. */
  explainSyntaxError(text: string, line: number): UsageError | null {
    return this.findCodePageDamage() ?? (LOST_QUOTE.test(text) ? createError('codePage', line) : null);
  }

  /**
   * Explains a failed check of the order or of the trailer.
   *
   * @param lostBytes how much less data the file has than its trailer says; null before the trailer
   */
  explainMismatch(lostBytes: number | null): UsageError | null {
    if (this.#firstNonAsciiLine > 0 || this.#firstInvalidLine > 0) return this.findCodePageDamage();
    // A question mark replaces one to three bytes.
    const isPlausible = lostBytes === null || (lostBytes >= 0 && lostBytes <= 2 * this.#questionMarks);
    const line = this.#firstDoubleMarkLine || ((lostBytes ?? 0) > 0 ? this.#firstLostLetterLine : 0);
    return isPlausible && line > 0 ? createError('questionMarks', line) : null;
  }
}
