/**
 * Parsers for configuration values. Each one rejects an invalid value with a one-line error that names the key and the
 * value.
 */

import { ConfigError } from './config-error.ts';

export interface IntegerRange {
  readonly min: number;
  readonly max: number;
}

const MAX_INT32 = 0x7fff_ffff;

/**
 * Parses a decimal integer.
 *
 * @throws ConfigError if the text is not an integer within the range.
 */
export function parseConfigInteger(key: string, text: string, range: Partial<IntegerRange> = {}): number {
  const { min = -MAX_INT32 - 1, max = MAX_INT32 } = range;
  const value = text.trim();
  const number = /^[+-]?\d{1,15}$/.test(value) ? Number(value) : Number.NaN;
  if (Number.isNaN(number)) throw new ConfigError(`${key}=${text}: must be an integer`);
  if (number < min || number > max) throw new ConfigError(`${key}=${text}: must be between ${min} and ${max}`);
  return number;
}

/**
 * Parses an integer system property, which may be hexadecimal, as in `-Djute.maxbuffer=0x200000`. Unlike Java's
 * Integer.decode, a leading zero does not mean octal, because users never intend that.
 *
 * @throws ConfigError if the text is not an integer within the range.
 */
export function parseConfigIntegerOrHex(name: string, text: string, range: Partial<IntegerRange> = {}): number {
  const hex = /^\s*([+-]?)(?:0x|#)([0-9a-f]{1,12})\s*$/i.exec(text);
  if (hex === null) return parseConfigInteger(name, text, range);
  return parseConfigInteger(name, String(Number.parseInt(`${hex[1]}${hex[2]}`, 16)), range);
}

const UNIT_MS = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 } as const;

/**
 * Parses a duration such as `10m`, a format that Apache's server accepts for some keys since 3.10
 * (Time.parseTimeInterval).
 *
 * @param unit The unit of a number that has no suffix.
 * @returns The duration in milliseconds.
 * @throws ConfigError if the text is not a valid duration.
 */
export function parseConfigDurationMs(key: string, text: string, unit: keyof typeof UNIT_MS): number {
  const [, number = '', suffix = ''] = /^\s*([+-]?\d{1,10})(ms|[smhd])?\s*$/i.exec(text) ?? [];
  if (number === '')
    throw new ConfigError(`${key}=${text}: must be an integer with an optional unit (ms, s, m, h or d)`);
  return (
    parseConfigInteger(key, number) * UNIT_MS[(suffix === '' ? unit : suffix.toLowerCase()) as keyof typeof UNIT_MS]
  );
}

/**
 * Parses `true` or `false`, ignoring case.
 *
 * @throws ConfigError for any other value.
 */
export function parseConfigBoolean(key: string, text: string): boolean {
  const value = text.trim().toLowerCase();
  if (value === 'true') return true;
  if (value === 'false') return false;
  throw new ConfigError(`${key}=${text}: must be true or false`);
}

/**
 * Parses the `yes` or `no` of keys such as skipACL and forceSync. `true` and `false` are accepted too.
 *
 * @throws ConfigError for any other value.
 */
export function parseConfigYesNo(key: string, text: string): boolean {
  const value = text.trim().toLowerCase();
  if (value === 'yes' || value === 'true') return true;
  if (value === 'no' || value === 'false') return false;
  throw new ConfigError(`${key}=${text}: must be yes or no`);
}

/**
 * Parses a number that may have a fractional part.
 *
 * @throws ConfigError if the text is not a number.
 */
export function parseConfigDecimal(key: string, text: string): number {
  const value = text.trim();
  if (!/^[+-]?\d{1,15}(\.\d{0,15})?$|^[+-]?\.\d{1,15}$/.test(value))
    throw new ConfigError(`${key}=${text}: must be a number`);
  return Number(value);
}
