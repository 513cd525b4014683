/** Reads the watched znodes again after a disconnection. `KnownZnodes` lists the changes, and this adds a summary. */

import type { ZooKeeper } from '#core/client/api.ts';
import { ConnectionLostError, isKeeperError, ZooError } from '#core/model/errors.ts';
import { estimateListBytes, isWideParent } from '#core/model/read-cost.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { MAX_BASELINE_ZNODES, type GapComparisonSummary } from '#app/watches/contract/watches.ts';
import type { ConnectionEventFeed } from './activity-feed.ts';
import { SCAN_BATCH_ZNODES } from './baseline.ts';
import type { WatchEventValues } from './event-values.ts';
import { MAX_KNOWN_ZNODES, type WatchGap } from './known-znodes.ts';
import { listWatchedChildren } from './watch-reads.ts';

export const MAX_COMPARISON_BYTES = 16 * 1024 * 1024;
const MAX_ATTEMPTS = 3;
const MAX_NAMED_UNKNOWN_PATHS = 3;

export interface GapComparisonDeps {
  readonly client: ZooKeeper;
  readonly ended: boolean;
  readonly feed: ConnectionEventFeed;
  readonly watchValues: WatchEventValues;
}

/** Runs an idempotent request, and repeats it after a connection loss. Returns whether it succeeded. */
export async function tryAcrossReconnects(request: () => Promise<unknown>, attempts = MAX_ATTEMPTS): Promise<boolean> {
  try {
    await request();
    return true;
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    return error instanceof ConnectionLostError && attempts > 1 && tryAcrossReconnects(request, attempts - 1);
  }
}

export class GapComparison {
  readonly #deps: GapComparisonDeps;
  /** The session from which the known state was read. */
  #source: ZooKeeper | null = null;
  #restoringClient: ZooKeeper | null = null;

  constructor(deps: GapComparisonDeps) {
    this.#deps = deps;
  }

  get #gap(): WatchGap | null {
    return this.#deps.watchValues.known.gap;
  }

  /** Call this when the connection is lost or closed, before the watches are marked as expired. */
  onDisconnected(): void {
    const { client, watchValues } = this.#deps;
    watchValues.interrupt();
    if (this.#gap?.phase === 'offline') return;
    this.#source = client;
    watchValues.known.beginGap();
  }

  /** Starts the comparison if the same session has reconnected. */
  async onConnected(): Promise<void> {
    const { client } = this.#deps;
    const gap = this.#gap;
    if (gap === null || client !== this.#source) return;
    if (client.state === 'connectedReadOnly') return this.#finish(gap, 'serverBehind');
    gap.phase = 'replaying';
    // The reply follows all replayed events. Without a sync, a lagging follower could make a znode appear deleted.
    const isSynced = await tryAcrossReconnects(async () => {
      if (gap !== this.#gap) return;
      await client.sync('/');
      gap.phase = 'comparing';
    });
    if (!isSynced) this.#finish(gap, 'serverBehind');
    else if (client !== this.#restoringClient) await this.#compare(gap);
  }

  /** Checks that a new session sees a later state of the same tree, calls `restoreWatches`, and then compares. */
  async onNewSession(restoreWatches: () => Promise<void>): Promise<void> {
    const { client, watchValues } = this.#deps;
    const gap = this.#gap;
    if (gap !== null) {
      const isSynced = await tryAcrossReconnects(() => client.sync('/'));
      if (client !== this.#deps.client || this.#deps.ended) return;
      if (isSynced && client.lastZxid >= (this.#source?.lastZxid ?? 0n)) gap.phase = 'comparing';
      else {
        watchValues.known.clear();
        this.#finish(gap, 'serverBehind');
      }
    }
    this.#restoringClient = client;
    await restoreWatches();
    if (client !== this.#deps.client) return;
    this.#restoringClient = null;
    if (this.#gap?.phase === 'comparing') await this.#compare(this.#gap);
  }

  /** Stops if the connection is lost again. The next comparison then lists the remaining changes. */
  async #compare(gap: WatchGap): Promise<void> {
    const { client, watchValues: values } = this.#deps;
    const { known, reads } = values;
    gap.toZxid = client.lastZxid;
    // Spend the limits on the znodes that can be compared first.
    const queue = known.listPaths().sort((a, b) => Number(gap.unknown.has(a)) - Number(gap.unknown.has(b)));
    const found = new Set(queue);
    const maxZnodes = Math.min(MAX_KNOWN_ZNODES, found.size + MAX_BASELINE_ZNODES);
    const skipped = queue.splice(maxZnodes);
    let totalBytes = 0;
    const takeBytes = (bytes: number): boolean => (totalBytes += bytes) <= MAX_COMPARISON_BYTES;

    const queueChildren = (path: string, children: readonly string[]): void => {
      const added = children.map((name) => joinPath(path, name)).filter((child) => !found.has(child));
      const accepted = added.slice(0, Math.max(0, maxZnodes - found.size));
      if (accepted.length < added.length) skipped.push(path);
      known.onChildren(path, accepted, children.length);
      for (const child of accepted) found.add(child);
      queue.push(...accepted);
    };
    const visit = async (path: string): Promise<void> => {
      if (!known.isWatched(path)) return;
      try {
        const stat = await reads.run('scan', () => values.readBaseline(client, path, takeBytes));
        const { numChildren } = stat;
        for (const { emulation } of known.findWatches(path)) emulation?.include(path);
        if (numChildren === 0 || !known.canDetectNewChildren(path) || gap !== this.#gap) return;
        if (isWideParent(numChildren) || !takeBytes(estimateListBytes(numChildren))) skipped.push(path);
        else
          await reads.run('scan', () =>
            listWatchedChildren(client, reads, path, { stat }, (names) => queueChildren(path, names)),
          );
      } catch (error) {
        if (!(error instanceof ZooError)) throw error;
        if (!isKeeperError(error, 'NoNode')) skipped.push(path);
      }
    };

    while (queue.length > 0 && gap === this.#gap) await Promise.all(queue.splice(0, SCAN_BATCH_ZNODES).map(visit));
    if (gap !== this.#gap) return;
    for (const path of skipped) gap.unknown.add(path);
    this.#finish(gap);
  }

  #finish(gap: WatchGap, skipped?: GapComparisonSummary['skipped']): void {
    const { feed, watchValues } = this.#deps;
    if (gap !== this.#gap) return;
    watchValues.known.gap = null;
    const unknownPaths = [...gap.unknown].slice(0, MAX_NAMED_UNKNOWN_PATHS);
    const comparison = { changes: gap.changes, unknown: gap.unknown.size, unknownPaths, ...(skipped && { skipped }) };
    feed.add({ kind: 'gap', type: 'comparison', comparison });
  }
}
