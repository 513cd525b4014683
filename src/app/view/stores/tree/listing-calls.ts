/** The listings that are under way. Must hold: one at a time for each node. */

import { reactive } from 'vue';

export class ListingCalls {
  /** For the rows, which show it. */
  readonly paths = reactive(new Set<string>());
  readonly #running = new Map<string, { readonly done: Promise<void>; readonly abort: AbortController }>();

  /** Begins one, or joins the one that is under way. */
  run(path: string, list: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const running = this.#running.get(path);
    if (running !== undefined) return running.done;
    const abort = new AbortController();
    const done = list(abort.signal).finally(() => {
      this.#running.delete(path);
      this.paths.delete(path);
    });
    this.#running.set(path, { done, abort });
    this.paths.add(path);
    return done;
  }

  /** Resolves when the one that is under way has ended. */
  async ended(path: string): Promise<void> {
    await this.#running.get(path)?.done;
  }

  stop(): void {
    for (const { abort } of this.#running.values()) abort.abort();
  }
}
