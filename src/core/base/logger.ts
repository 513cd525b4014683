/** The logging interface. The host decides where log entries are written. */

export type LogLevel = 'debug' | 'info' | 'warn' | 'error';

export interface Logger {
  /**
   * Writes one log entry.
   *
   * @param message A single sentence.
   * @param fields Structured values for the entry. Pass ids as strings or bigints.
   */
  log(level: LogLevel, message: string, fields?: Readonly<Record<string, unknown>>): void;
}

/** A logger that discards every entry. */
export const silentLogger: Logger = { log: () => undefined };
