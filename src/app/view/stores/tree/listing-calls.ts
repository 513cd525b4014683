/** Tracks the child listings that are in flight, so that at most one runs per znode. */

import { reactive } from 'vue';

export class InFlightChildListings {
  /** The paths that are being listed, so that their rows can show a loading state. */
  readonly paths = reactive(new Set<string>());
  readonly #running = new Map<string, { readonly done: Promise<void>; readonly abort: AbortController }>();

  /** Starts listing a path, or joins the listing that is already in flight. */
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

  /** Resolves when the in-flight listing of a path has finished. */
  async waitFor(path: string): Promise<void> {
    await this.#running.get(path)?.done;
  }

  stop(): void {
    for (const { abort } of this.#running.values()) abort.abort();
  }
}
