/** Keeps the watches of connections, and the paths whose watches are spent, within one budget for the whole server. */

import type { ConnectionSpan } from '#core/model/connection-history.ts';
import type { SessionWatch } from '#core/model/session-timeline.ts';

export const MAX_LISTED_WATCHES = 10_000;
const MAX_TOTAL_BYTES = 1024 * 1024;
const MAX_SPENT_BYTES_PER_CONNECTION = 32 * 1024;
/** The approximate size of an entry without its path. */
const ENTRY_BYTES = 32;

export const measurePath = (path: string): number => path.length + ENTRY_BYTES;

/** Returns null if the watches exceed a limit. */
export function collectWatches(source: Iterable<SessionWatch>): SessionWatch[] | null {
  const watches: SessionWatch[] = [];
  let bytes = 0;
  for (const { kind, path } of source) {
    bytes += measurePath(path);
    if (watches.push({ kind, path }) > MAX_LISTED_WATCHES || bytes > MAX_TOTAL_BYTES) return null;
  }
  return watches;
}

/** The paths whose one-time watches have fired or were removed, while their connection is open. */
export class SpentPaths {
  #paths: Set<string> | null = new Set();
  #bytes = 0;

  add(path: string): void {
    if (this.#paths === null || this.#paths.has(path)) return;
    this.#bytes += measurePath(path);
    if (this.#bytes > MAX_SPENT_BYTES_PER_CONNECTION) this.#paths = null;
    else this.#paths.add(path);
  }

  list(): string[] | null {
    return this.#paths && [...this.#paths];
  }
}

export class WatchListBudget {
  /** The least recently stored lists come first. */
  readonly #bytesBySpan = new Map<ConnectionSpan, number>();
  #bytes = 0;

  /** Accounts for the span's current lists. The oldest lists of others become unknown if there is no room. */
  store(span: ConnectionSpan): void {
    this.release(span);
    const paths = [...(span.watches ?? []).map(({ path }) => path), ...(span.spentPaths ?? [])];
    const bytes = paths.reduce((sum, path) => sum + measurePath(path), 0);
    if (bytes === 0) return;
    this.#bytesBySpan.set(span, bytes);
    this.#bytes += bytes;

    for (const oldest of this.#bytesBySpan.keys()) {
      if (this.#bytes <= MAX_TOTAL_BYTES) return;
      this.release(oldest);
      oldest.watches = null;
      oldest.spentPaths = null;
    }
  }

  release(span: ConnectionSpan): void {
    this.#bytes -= this.#bytesBySpan.get(span) ?? 0;
    this.#bytesBySpan.delete(span);
  }
}
