/**
 * Emulates a persistent or recursive watch on servers before 3.6, as Curator's TreeCache does: it sets one-time watches
 * on each znode, and sets them again after every event. It reports the differences between consecutive reads, so
 * changes in quick succession become one event.
 */

import type { WatchedEvent, Watcher, ZooKeeper } from '../../../core/client/api.ts';
import { ConnectionLostError, isKeeperError, ZooError } from '../../../core/model/errors.ts';
import type { Stat } from '../../../core/model/stat.ts';
import { EventType, WatcherType } from '../../../core/model/watch.ts';
import { joinPath } from '../../../core/model/znode-path.ts';
import { MAX_BASELINE_ZNODES, type WatchBaseline } from '../../contract/watches.ts';
import type { EventFeedEntryInput } from '../connections/activity-feed.ts';
import { MAX_BASELINE_BYTES, MAX_LISTED_CHILDREN } from './baseline.ts';
import type { WatchReadScheduler } from './read-scheduler.ts';
import { buildEntryValueFields, toWatchedValue, WatchedValueCache } from './value-cache.ts';

const MAX_ATTEMPTS = 3;

export interface EmulatedWatchDeps {
  readonly client: ZooKeeper;
  readonly reads: WatchReadScheduler;
  readonly root: string;
  readonly recursive: boolean;
  /** Called with each one-time event that this watch receives, which must not be listed a second time. */
  readonly onServerEvent: (event: WatchedEvent) => void;
  readonly onChange: (change: Omit<EventFeedEntryInput, 'kind'>) => void;
  readonly onProgress: (baseline: WatchBaseline) => void;
}

export class EmulatedPersistentWatch {
  readonly #deps: EmulatedWatchDeps;
  /** The last Stat of each watched znode, or null until its first read. */
  readonly #stats = new Map<string, Stat | null>();
  /** The znodes of which some children were left out because of the limits. */
  readonly #truncatedParents = new Set<string>();
  readonly #cache = new WatchedValueCache();
  #initialReads = 0;
  #initialBytes = 0;
  #isComplete = true;
  #stopped = false;

  constructor(deps: EmulatedWatchDeps) {
    this.#deps = deps;
  }

  /** Sets the watch on the root, and continues with its descendants in the background. @throws ZooError */
  async start(): Promise<void> {
    await this.#readData(this.#deps.root, true);
    this.#reportProgress();
  }

  /** Stops reporting, and removes the one-time watches in the background. */
  stop(): void {
    const { client, reads, root } = this.#deps;
    this.#stopped = true;
    for (const path of new Set([root, ...this.#stats.keys()])) {
      reads
        .run('scan', () => client.removeWatches(path, this.#watcher, WatcherType.Any, { local: true }))
        .catch(() => undefined);
    }
  }

  /** Call this when the connection is lost. A znode that is deleted meanwhile may have had a newer value. */
  interrupt(): void {
    this.#cache.markInterrupted();
  }

  readonly #watcher: Watcher = (event) => {
    const { type, path } = event;
    if (this.#stopped || path === null || type < EventType.NodeCreated || type > EventType.NodeChildrenChanged) return;
    this.#deps.onServerEvent(event);
    if (type === EventType.NodeChildrenChanged) {
      if (!this.#deps.recursive) this.#deps.onChange({ type: 'NodeChildrenChanged', path });
      return this.#schedule(false, () => this.#readChildren(path, false));
    }
    if (type === EventType.NodeDeleted) this.#onDeleted(path);
    if (type === EventType.NodeDataChanged) this.#markChanged(path);
    if (type !== EventType.NodeDeleted || path === this.#deps.root)
      this.#schedule(false, () => this.#readData(path, false));
  };

  /** A failed read sets no watch, so it is retried after a connection loss, and otherwise leaves a znode unwatched. */
  #schedule(isInitial: boolean, read: () => Promise<void>, attempt = 1): void {
    if (isInitial) this.#initialReads++;
    void this.#deps.reads.run('scan', async () => {
      try {
        if (!this.#stopped) await read();
      } catch (error) {
        if (!(error instanceof ZooError)) throw error;
        if (error instanceof ConnectionLostError && attempt < MAX_ATTEMPTS)
          this.#schedule(isInitial, read, attempt + 1);
        else if (!isKeeperError(error, 'NoNode')) this.#isComplete = false;
      }
      if (isInitial) this.#initialReads--;
      this.#reportProgress();
    });
  }

  async #readData(path: string, isInitial: boolean): Promise<void> {
    const { client, reads } = this.#deps;
    let reply;
    try {
      reply = await client.getData(path, { watch: this.#watcher });
    } catch (error) {
      if (!isKeeperError(error, 'NoNode')) throw error;
      return this.#onMissing(path, isInitial);
    }
    if (this.#stopped) return;
    const { stat } = reply;
    reads.countBytes(stat.dataLength);
    if (isInitial) this.#initialBytes += stat.dataLength;
    const previous = this.#stats.get(path) ?? null;
    if (previous?.mzxid === stat.mzxid) return;
    const isNew = previous?.czxid !== stat.czxid;
    if (isNew) this.#onDeleted(path);
    const value = toWatchedValue(reply);
    if (!isInitial) {
      // If a new znode has already been changed, its value belongs to that change and not to the creation.
      const type = isNew && stat.version === 0 ? 'NodeCreated' : 'NodeDataChanged';
      if (isNew && type !== 'NodeCreated')
        this.#deps.onChange({ type: 'NodeCreated', path, zxid: stat.czxid, afterMissing: 'replaced' });
      this.#deps.onChange({ type, path, zxid: stat.mzxid, ...buildEntryValueFields(this.#cache.get(path), value) });
    }
    this.#stats.set(path, stat);
    this.#cache.set(path, value);
    if (!isNew) return;
    if (stat.numChildren > MAX_LISTED_CHILDREN) this.#isComplete = false;
    else this.#schedule(isInitial, () => this.#readChildren(path, isInitial));
  }

  async #onMissing(path: string, isInitial: boolean): Promise<void> {
    // A znode that its parent listed, but that is gone before its first read, was created and deleted in between.
    if (!isInitial && this.#stats.get(path) === null) {
      this.#deps.onChange({ type: 'NodeCreated', path, afterMissing: 'replaced' });
      this.#deps.onChange({ type: 'NodeDeleted', path });
    }
    this.#onDeleted(path);
    if (path !== this.#deps.root) return;
    const { stat } = await this.#deps.client.exists(path, { watch: this.#watcher });
    if (stat !== null) this.#schedule(false, () => this.#readData(path, false));
  }

  async #readChildren(path: string, isInitial: boolean): Promise<void> {
    const { client, reads, recursive } = this.#deps;
    // An unknown child of a truncated znode may have been left out earlier, so it must not be reported as created.
    // Listing such a znode again would be useless, and the list can grow without limit.
    if (this.#truncatedParents.has(path)) return;
    const { children } = await client.getChildren(path, { watch: this.#watcher });
    reads.countBytes(children.reduce((sum, name) => sum + name.length, 0));
    if (!recursive || this.#truncatedParents.has(path)) return;
    for (const child of children.map((name) => joinPath(path, name))) {
      if (this.#stats.has(child)) continue;
      if (this.#stats.size >= MAX_BASELINE_ZNODES || (isInitial && this.#initialBytes >= MAX_BASELINE_BYTES)) {
        this.#isComplete = false;
        this.#truncatedParents.add(path);
        return;
      }
      this.#stats.set(child, null);
      this.#schedule(isInitial, () => this.#readData(child, isInitial));
    }
  }

  #markChanged(path: string): void {
    const cached = this.#cache.get(path);
    if (cached !== undefined) cached.laterWrites++;
  }

  #onDeleted(path: string): void {
    if (this.#stats.get(path))
      this.#deps.onChange({ type: 'NodeDeleted', path, ...buildEntryValueFields(this.#cache.get(path)) });
    this.#stats.delete(path);
    this.#truncatedParents.delete(path);
    this.#cache.delete(path);
  }

  #reportProgress(): void {
    const state = this.#initialReads > 0 ? 'reading' : this.#isComplete ? 'complete' : 'incomplete';
    this.#deps.onProgress({ znodes: this.#stats.size, state });
  }
}
