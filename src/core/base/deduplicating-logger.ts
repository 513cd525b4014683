/** Suppresses duplicate warnings, so that a peer that keeps retrying cannot flood the log. */

import type { Logger } from './logger.ts';

const REPEAT_INTERVAL_MS = 60_000;
/**
 * The logger remembers the last warning about each subject, such as a peer's address, for at most this many subjects.
 * That is enough for all ensemble members plus some hosts that connect by mistake.
 */
const MAX_SUBJECTS = 256;

export class DeduplicatingLogger {
  readonly #logger: Logger;
  readonly #nowMs: () => number;
  readonly #last = new Map<string, { readonly text: string; readonly atMs: number }>();

  constructor(logger: Logger, nowMs: () => number) {
    this.#logger = logger;
    this.#nowMs = nowMs;
  }

  /** Logs a warning, unless the previous warning for this subject was identical and is less than a minute old. */
  warn(subject: string, message: string, fields: Readonly<Record<string, unknown>>): void {
    const text = `${message} ${Object.values(fields).map(String).join(' ')}`;
    const previous = this.#last.get(subject);
    const now = this.#nowMs();
    if (previous !== undefined && previous.text === text && now - previous.atMs < REPEAT_INTERVAL_MS) return;
    this.#last.delete(subject);
    this.#last.set(subject, { text, atMs: now });
    for (const [oldest] of this.#last) {
      if (this.#last.size <= MAX_SUBJECTS) break;
      this.#last.delete(oldest);
    }
    this.#logger.log('warn', message, fields);
  }

  /** Marks the subject's problem as resolved, so that its next warning is always logged. */
  reset(subject: string): void {
    this.#last.delete(subject);
  }
}
