/** Suppresses duplicate warnings, so that a peer that keeps retrying cannot flood the log. */

import type { Logger } from './logger.ts';

const AGAIN_AFTER_MS = 60_000;
/** This limit leaves room for all ensemble members plus some hosts that connect by mistake. */
const REMEMBERED_MAX = 256;

export class RepeatedLines {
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
    const before = this.#last.get(subject);
    const now = this.#nowMs();
    if (before !== undefined && before.text === text && now - before.atMs < AGAIN_AFTER_MS) return;
    this.#last.delete(subject);
    this.#last.set(subject, { text, atMs: now });
    for (const [oldest] of this.#last) {
      if (this.#last.size <= REMEMBERED_MAX) break;
      this.#last.delete(oldest);
    }
    this.#logger.log('warn', message, fields);
  }

  /** Marks the subject's problem as resolved, so that its next warning is always logged. */
  over(subject: string): void {
    this.#last.delete(subject);
  }
}
