/**
 * What servers without a vote were answered. Each of their messages is answered at once, and one that looks for a leader
 * in a later round answers every answer: two of Apache's servers go on like that, as fast as they can, until a leader is
 * found. Here the same is not said again before the time in which it would be repeated anyway.
 */

/** Ids are the callers' own word, so that there may be any number of them. */
const REMEMBERED_MAX = 64;

export class Answered {
  readonly #intervalMs: number;
  readonly #last = new Map<bigint, { readonly words: string; readonly atMs: number }>();

  /** @param intervalMs fastleader.minNotificationInterval */
  constructor(intervalMs: number) {
    this.#intervalMs = intervalMs;
  }

  /**
   * Whether a server is to be answered now; then that is remembered.
   *
   * @param words all that question and answer say
   */
  isDue(sid: bigint, words: string, nowMs: number): boolean {
    const last = this.#last.get(sid);
    if (last?.words === words && nowMs - last.atMs < this.#intervalMs) return false;
    if (last === undefined && this.#last.size >= REMEMBERED_MAX) this.#last.clear();
    this.#last.set(sid, { words, atMs: nowMs });
    return true;
  }
}
