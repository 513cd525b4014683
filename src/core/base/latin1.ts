/** Latin-1, which maps each byte to one character. Java uses it for properties files. */

/**
 * The number of arguments passed to one `String.fromCharCode` call. It is far below the limit of any JavaScript engine.
 */
const MAX_CALL_ARGUMENTS = 4096;

/** Creates a string from UTF-16 code units. Lone surrogates are kept. */
export function fromCodeUnits(units: Uint8Array | Uint16Array): string {
  const parts: string[] = [];
  for (let at = 0; at < units.length; at += MAX_CALL_ARGUMENTS)
    parts.push(String.fromCharCode(...units.subarray(at, at + MAX_CALL_ARGUMENTS)));
  return parts.join('');
}

/** TextDecoder cannot do this, because its label `latin1` means Windows-1252. */
export const decodeLatin1 = (bytes: Uint8Array): string => fromCodeUnits(bytes);

/**
 * Matches a run of non-ASCII characters that is plausible in a Western language: at most three accented letters, with a
 * few symbols before or after them.
 */
export const WESTERN_ACCENTED_TEXT_PATTERN = /^[\xa0¡¿«„“‘’]{0,2}[À-ýŠŒŽšœž]{0,3}[\xa0£¥§©®°±²³µ·ªº»½€…“”’•–—™]{0,2}$/;

/**
 * Returns whether text that was decoded as Latin-1 looks like a Western language. GBK, Big5 and Shift_JIS also decode
 * as Latin-1 without an error, but they produce runs of symbols and accented letters that are not part of a word.
 */
export function isPlausibleLatin1(text: string): boolean {
  for (const { 0: run, index } of text.matchAll(/[^\0-\x7f]+/g)) {
    const isInWord = /[a-z\d]/i.test(text.charAt(index - 1) + text.charAt(index + run.length));
    if (!WESTERN_ACCENTED_TEXT_PATTERN.test(run) || (run.length > 1 && !isInWord)) return false;
  }
  return true;
}
