/** Writes log entries as text lines, for a terminal or for the log of the parent process. */

import type { Logger, LogLevel } from '../../core/base/logger.ts';
import { harmless, oneLine } from '../../core/model/visible-text.ts';

const RANK: Readonly<Record<LogLevel, number>> = { debug: 0, info: 1, warn: 2, error: 3 };

/** Parses a log level from the value of an environment variable. Returns `warn` if the value is missing or invalid. */
export function logLevelOf(word: string | undefined): LogLevel {
  return word !== undefined && Object.hasOwn(RANK, word) ? (word as LogLevel) : 'warn';
}

/**
 * Creates a logger that writes one line for each entry at `minLevel` or above.
 *
 * @param write Receives a complete line, including its line ending.
 */
export function streamLogger(write: (line: string) => void, lowest: LogLevel): Logger {
  return {
    log(level, message, fields = {}) {
      if (RANK[level] < RANK[lowest]) return;
      const details = Object.entries(fields).map(([name, value]) => ` ${name}=${shown(value)}`);
      write(harmless(`zooscope: ${level}: ${oneLine(message)}${details.join('')}\n`));
    },
  };
}

function shown(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'object' && value !== null)
    return JSON.stringify(value, (_key, member: unknown) => plain(member));
  return String(value);
}

/** Converts errors and bigints to strings. JSON cannot represent a bigint, and would omit the message of an error. */
function plain(value: unknown): unknown {
  if (value instanceof Error) return String(value);
  return typeof value === 'bigint' ? `${value}` : value;
}
