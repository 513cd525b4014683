/**
 * Reloads a znode's child list after a watch reports that the children have changed. The reloads run one at a time,
 * with pauses between them, so that the app stays responsive. A path that is queued several times is reloaded only
 * once.
 */

const MIN_PAUSE_MS = 120;
/** The pause after a slow listing is this many times the listing's duration. */
const PAUSE_FACTOR = 4;
/**
 * A listing's duration includes any time for which the machine or the network stalled. Without this limit, one stall
 * would leave the whole tree outdated for several times as long.
 */
const MAX_PAUSE_MS = 2_000;

export class ChildListRefreshQueue {
  readonly #list: (path: string) => Promise<void>;
  readonly #waiting = new Set<string>();
  #running = false;
  #stopped = false;

  constructor(list: (path: string) => Promise<void>) {
    this.#list = list;
  }

  request(path: string): void {
    this.#waiting.add(path);
    if (!this.#running) void this.#run();
  }

  /** Drops a queued reload, so that a deleted znode does not delay the reload of its parent. */
  cancel(path: string): void {
    this.#waiting.delete(path);
  }

  stop(): void {
    this.#stopped = true;
    this.#waiting.clear();
  }

  async #run(): Promise<void> {
    this.#running = true;
    let pauseMs = MIN_PAUSE_MS;
    while (this.#waiting.size > 0 && !this.#stopped) {
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
      const [path] = this.#waiting;
      if (path === undefined || this.#stopped) break;
      this.#waiting.delete(path);
      const startMs = performance.now();
      await this.#list(path);
      pauseMs = Math.min(MAX_PAUSE_MS, Math.max(MIN_PAUSE_MS, (performance.now() - startMs) * PAUSE_FACTOR));
    }
    this.#running = false;
  }
}
