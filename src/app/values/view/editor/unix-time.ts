/** Recognises the numbers in a text that are probably Unix times. */

export interface UnixTime {
  /** The offsets of the number in its line. */
  readonly start: number;
  readonly end: number;
  readonly unit: 'seconds' | 'milliseconds';
  readonly atMs: number;
}

/** Matches a number of 10 or 13 digits that is neither a part of a word nor a fraction. Such a time is after 2001. */
const CANDIDATE = /(?<![\da-z]|\d\.)[1-9](?:\d{12}|\d{9})(?![\da-z])/gi;
const SECONDS_DIGITS = 10;
const LATEST_MS = Date.UTC(2100, 0, 1);

/** Numbers such as 1073741824, 2147483647 and 2000000000 are sizes or limits. */
const isSizeOrLimit = (value: number): boolean =>
  value % 2 ** 20 === 0 || (value + 1) % 2 ** 20 === 0 || /^\d0+$/.test(String(value));

/** Returns the plausible time at an offset of a line, or null. */
export function findUnixTimeAt(line: string, offset: number): UnixTime | null {
  for (const { 0: digits, index: start } of line.matchAll(CANDIDATE)) {
    const end = start + digits.length;
    if (end < offset) continue;
    if (start > offset) break;

    const value = Number(digits);
    const unit = digits.length === SECONDS_DIGITS ? 'seconds' : 'milliseconds';
    const atMs = unit === 'seconds' ? value * 1000 : value;
    if (atMs < LATEST_MS && !isSizeOrLimit(value)) return { start, end, unit, atMs };
  }

  return null;
}
