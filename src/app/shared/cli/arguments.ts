/** Parsers for the arguments that several commands share: connect strings, paths, credentials and numbers. */

import { resolve } from 'node:path';
import { InvalidArgumentError } from 'commander';
import { formatExactDuration, MS_PER_DAY, parseByteSize, parseDuration, type DurationUnit } from '#core/base/units.ts';
import { toSingleLine, unescapeDisplayText } from '#core/model/display-escape.ts';
import { formatConnectStringProblem, tryParseConnectString } from '#core/model/connect-string.ts';
import { describeInvalidPath } from '#core/model/znode-path.ts';
import { isDataDirOrArchive, looksLikeDataDirPath } from './server-files/data-dir-arguments.ts';

/** Replaces the `<connect>` argument when the command uses a saved connection. */
export const SAVED_CONNECTION_PLACEHOLDER = '(saved)';

/** Credentials in the form that ZooKeeper's auth packet uses. */
export interface AuthArgument {
  readonly scheme: string;
  readonly credentials: string;
}

const MAX_REQUEST_BYTES = 0x7fff_ffff;

/**
 * Parses a connect string. Its chroot may contain escapes such as `\u202e`, which Zooscope prints for invisible
 * characters.
 *
 * @returns The connect string in the form that every ZooKeeper client accepts.
 * @throws InvalidArgumentError if the connect string is invalid.
 */
export function parseConnectArgument(text: string): string {
  const parsed = tryParseConnectString(unescapeDisplayText(text));
  if (parsed.ok) return parsed.text;
  throw new InvalidArgumentError(`${formatConnectStringProblem(parsed.fault)}.`);
}

/**
 * Parses the `<connect>` argument of a command that reads znodes. It can be a connect string, the placeholder for a
 * saved connection, or the path of a server's data files. A path is made absolute.
 *
 * @throws InvalidArgumentError if the connect string is invalid.
 */
export function parseSourceArgument(text: string): string {
  if (text === SAVED_CONNECTION_PLACEHOLDER) return text;
  const isFolderName = !tryParseConnectString(text).ok && isDataDirOrArchive(text);
  if (isFolderName || looksLikeDataDirPath(text)) return resolve(text);
  if (text.startsWith('/'))
    throw new InvalidArgumentError(
      `'${toSingleLine(text)}' is neither a connection string nor an existing data directory. Put HOST:PORT or --connection NAME before a znode path.`,
    );
  return parseConnectArgument(text);
}

/**
 * Parses a znode path, which may contain display escapes such as `\u202e`.
 *
 * @throws InvalidArgumentError if the path is invalid.
 */
export function parsePathArgument(text: string): string {
  const path = unescapeDisplayText(text);
  const problem = describeInvalidPath(path);
  if (problem !== null) throw new InvalidArgumentError(`invalid path '${text}': ${problem}.`);
  return path;
}

/**
 * Parses `scheme:credentials` values. For the digest scheme, the credentials are `user:password`.
 *
 * @throws InvalidArgumentError if a value is malformed. The message does not include the value.
 */
export function parseAuthArguments(texts: readonly string[]): readonly AuthArgument[] {
  return texts.map((text) => {
    const at = text.indexOf(':');
    const scheme = text.slice(0, at);
    if (at < 1 || !/^[A-Za-z0-9._-]+$/.test(scheme))
      throw new InvalidArgumentError(
        'Credentials must have the form SCHEME:CREDENTIALS, for example digest:user:password.',
      );
    return { scheme, credentials: text.slice(at + 1) };
  });
}

/**
 * Creates the parser of an option that takes a decimal integer. The parser throws an `InvalidArgumentError` if the text
 * is not an integer within the limits, which are inclusive.
 */
export function createIntegerParser(min: number, max = Infinity): (text: string) => number {
  const range = max === Infinity ? `of at least ${min}` : `from ${min} to ${max}`;

  return (text) => {
    const value = Number(text);
    if (!/^\d+$/.test(text) || value < min || value > max)
      throw new InvalidArgumentError(`The value must be an integer ${range}.`);

    // A row of nines is a common way to say "no limit".
    return Math.min(value, Number.MAX_SAFE_INTEGER);
  };
}

/**
 * Parses a rate in znodes per second.
 *
 * @throws InvalidArgumentError if the text is not a positive number.
 */
export function parseRateArgument(text: string): number {
  const rate = Number(text);
  if (!/^\d{1,9}(\.\d+)?$/.test(text) || rate <= 0)
    throw new InvalidArgumentError('The rate must be a positive number of znodes per second.');
  return rate;
}

/**
 * Creates the parser of an option that takes a duration. The parser returns milliseconds, and throws an
 * `InvalidArgumentError` if the text is not a duration within the limits.
 *
 * @param defaultUnit The unit of a bare number, or an empty string to require a unit.
 */
export const createDurationParser =
  (minMs = 0, maxMs = Infinity, defaultUnit: DurationUnit | '' = 's') =>
  (text: string): number => {
    const ms = parseDuration(text, defaultUnit);
    if (ms === null) throw new InvalidArgumentError('The value must be a duration, such as 500ms, 30s, 5m, 6h or 7d.');
    if (ms < minMs) throw new InvalidArgumentError(`The duration must be at least ${formatExactDuration(minMs)}.`);
    if (ms > maxMs) throw new InvalidArgumentError(`The duration must be at most ${formatExactDuration(maxMs)}.`);
    return ms;
  };

export const parseDurationArgument = createDurationParser();
/** The upper limit stays below the longest delay that a timer supports. */
export const parseTimeoutArgument = createDurationParser(100, 14 * MS_PER_DAY);

/**
 * Parses a request size limit, and returns it in bytes.
 *
 * @throws InvalidArgumentError if the text is not a size from 1024 to 2^31 - 1 bytes.
 */
export function parseByteLimitArgument(text: string): number {
  // ZooKeeper's documentation, and so many servers' JVM options, write jute.maxbuffer in hexadecimal.
  const bytes = /^0x[\da-f]+$/i.test(text) ? Number(text) : parseByteSize(text);
  if (bytes === null || bytes < 1024 || bytes > MAX_REQUEST_BYTES)
    throw new InvalidArgumentError(`The value must be a size from 1024 to ${MAX_REQUEST_BYTES} bytes, such as 4MiB.`);
  return bytes;
}

/** Parses a TCP port. Port 0 means any free port. */
export const parsePort = createIntegerParser(0, 65_535);
