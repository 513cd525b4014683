/**
 * Emulates a persistent or recursive watch on servers without a reliable one, as Curator's TreeCache does: it sets
 * one-time watches on each znode, and sets them again after every event. `KnownZnodes` reports the differences between
 * consecutive reads, so changes in quick succession become one event.
 */

import type { Unsubscribe } from '#core/base/emitter.ts';
import { ServerAtRiskError } from '#core/client/read-policy.ts';
import type { WatchedEvent, Watcher, ZooKeeper } from '#core/client/api.ts';
import { isNoAuthError } from '#core/client/znode-existence.ts';
import { ConnectionLostError, isKeeperError, ZooError } from '#core/model/errors.ts';
import { isWideParent } from '#core/model/read-cost.ts';
import type { Stat } from '#core/model/stat.ts';
import { EventType, WatcherType } from '#core/model/watch.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { MAX_BASELINE_ZNODES, type WatchBaseline } from '#app/watches/contract/watches.ts';
import { MAX_BASELINE_BYTES, summarizeUnreadable } from './baseline.ts';
import type { WatchEventValues } from './event-values.ts';
import type { WatchedValue } from './value-cache.ts';
import { listWatchedChildren, readWatchedStat, readWatchedValue } from './watch-reads.ts';

const MAX_ATTEMPTS = 3;

export interface EmulatedWatchDeps {
  readonly client: ZooKeeper;
  readonly values: WatchEventValues;
  readonly root: string;
  readonly recursive: boolean;
  /** Called with each one-time event that this watch receives, which must not be listed a second time. */
  readonly onServerEvent: (event: WatchedEvent) => void;
  readonly onChildrenChanged: () => void;
  readonly onProgress: (baseline: WatchBaseline) => void;
}

export class EmulatedPersistentWatch {
  readonly #deps: EmulatedWatchDeps;
  /** The last Stat of each watched znode, or null until its first read. */
  readonly #stats = new Map<string, Stat | null>();
  /** The znodes of which some children were left out because of the limits. */
  readonly #truncatedParents = new Set<string>();
  /** The reads that wait until the ensemble can spare a server, each with a function that forgets it. */
  readonly #withheld = new Set<Unsubscribe>();
  readonly #unreadable = new Set<string>();
  #initialReads = 0;
  #initialBytes = 0;
  #initialNames = 0;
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
    const { client, values, root } = this.#deps;
    this.#stopped = true;
    for (const forget of this.#withheld) forget();
    for (const path of new Set([root, ...this.#stats.keys()])) {
      values.reads
        .run('scan', () => client.removeWatches(path, this.#watcher, WatcherType.Any, { local: true }))
        .catch(() => undefined);
    }
  }

  /** Watches a znode that the comparison has read. It could otherwise be deleted unnoticed, before it is listed here. */
  include(path: string): void {
    if (this.#stats.has(path) || this.#stats.size >= MAX_BASELINE_ZNODES) return;
    this.#stats.set(path, null);
    this.#schedule(false, () => this.#readData(path, false));
  }

  readonly #watcher: Watcher = (event) => {
    const { type, path } = event;
    if (this.#stopped || path === null || type < EventType.NodeCreated || type > EventType.NodeChildrenChanged) return;
    this.#deps.onServerEvent(event);
    if (type === EventType.NodeChildrenChanged) {
      if (!this.#deps.recursive) this.#deps.onChildrenChanged();
      return this.#schedule(false, () => this.#readChildren(path, false));
    }
    if (type === EventType.NodeDeleted) this.#onDeleted(path, 'event');
    if (type === EventType.NodeDataChanged) this.#markChanged(path);
    if (type !== EventType.NodeDeleted || path === this.#deps.root)
      this.#schedule(false, () => this.#readData(path, false));
  };

  readonly #readOptions = { watch: this.#watcher, isWithdrawn: () => this.#stopped };

  /** A failed read sets no watch, so it is retried after a connection loss, and otherwise leaves a znode unwatched. */
  #schedule(isInitial: boolean, read: () => Promise<void>, attempt = 1): void {
    if (isInitial) this.#initialReads++;
    void this.#deps.values.reads.run('scan', async () => {
      try {
        if (!this.#stopped) await read();
      } catch (error) {
        if (!(error instanceof ZooError)) throw error;
        if (error instanceof ConnectionLostError && attempt < MAX_ATTEMPTS)
          this.#schedule(isInitial, read, attempt + 1);
        else if (error instanceof ServerAtRiskError && error.mayWait) this.#scheduleAfterWait(isInitial, read);
        else if (!isKeeperError(error, 'NoNode')) this.#isComplete = false;
      }
      if (isInitial) this.#initialReads--;
      this.#reportProgress();
    });
  }

  #scheduleAfterWait(isInitial: boolean, read: () => Promise<void>): void {
    const forget = this.#deps.client.readPolicy.backoff.changes.on((change) => {
      if (change !== 'resumed') return;
      forget();
      this.#withheld.delete(forget);
      this.#schedule(isInitial, read);
    });
    this.#withheld.add(forget);
  }

  async #readData(path: string, isInitial: boolean): Promise<void> {
    const { client, values } = this.#deps;
    const size = isInitial
      ? { takeBytes: (bytes: number) => (this.#initialBytes += bytes) <= MAX_BASELINE_BYTES }
      : { lastBytes: values.known.getDataLength(path) };
    try {
      await readWatchedValue(client, values.reads, path, {
        ...this.#readOptions,
        ...size,
        onValue: (value) => this.#onValue(path, value, isInitial),
        onError: (error) => isKeeperError(error, 'NoNode') && this.#onDeleted(path, 'read'),
      });
    } catch (error) {
      if (isNoAuthError(error) && path !== this.#deps.root) return void this.#unreadable.add(path);
      if (!isKeeperError(error, 'NoNode')) throw error;
      if (path !== this.#deps.root) return;
      const { stat } = await client.forPurpose('watch').exists(path, { watch: this.#watcher });
      if (stat !== null) this.#schedule(false, () => this.#readData(path, false));
    }
  }

  #onValue(path: string, value: WatchedValue, isInitial: boolean): void {
    if (this.#stopped) return;
    const { stat } = value;
    if (this.#initialBytes > MAX_BASELINE_BYTES) this.#isComplete = false;
    const isNew = this.#stats.get(path)?.czxid !== stat.czxid;
    this.#stats.set(path, stat);
    this.#unreadable.delete(path);
    this.#deps.values.store(path, value);
    if (!isNew) return;
    this.#truncatedParents.delete(path);
    this.#schedule(isInitial, () => this.#readChildren(path, isInitial));
  }

  async #readChildren(path: string, isInitial: boolean): Promise<void> {
    const { client, values } = this.#deps;
    // An unknown child of a truncated znode may have been left out earlier, so it must not be reported as created.
    // Listing such a znode again would be useless, and the list can grow without limit.
    if (this.#truncatedParents.has(path)) return;
    // During a disconnection, the znode may have gained any number of children.
    const earlier = (values.known.gap === null ? this.#stats.get(path) : null) ?? (await readWatchedStat(client, path));
    const isFull = this.#stats.size >= MAX_BASELINE_ZNODES || (isInitial && this.#initialNames >= MAX_BASELINE_ZNODES);
    if (isWideParent(earlier.numChildren) || (isFull && earlier.numChildren > MAX_BASELINE_ZNODES))
      return this.#truncate(path);
    if (isInitial) this.#initialNames += earlier.numChildren;
    const options = { ...this.#readOptions, stat: earlier };
    await listWatchedChildren(client, values.reads, path, options, (children, stat) =>
      this.#onListed(path, children, stat, isInitial),
    );
  }

  /** The servers that need this emulation have no response cache, so the stat is that of the list itself. */
  #onListed(path: string, children: readonly string[], stat: Stat, isInitial: boolean): void {
    const { values, recursive } = this.#deps;
    if (this.#stats.get(path)?.czxid === stat.czxid) this.#stats.set(path, { ...stat, numChildren: children.length });
    if (this.#truncatedParents.has(path)) return;
    const paths = recursive ? children.map((name) => joinPath(path, name)) : [];
    for (const child of paths) {
      if (this.#stats.has(child)) continue;
      if (this.#stats.size >= MAX_BASELINE_ZNODES || (isInitial && this.#initialBytes >= MAX_BASELINE_BYTES)) {
        this.#truncate(path);
        break;
      }
      this.#stats.set(child, null);
      this.#schedule(isInitial, () => this.#readData(child, isInitial));
    }
    const watched = paths.filter((child) => this.#stats.has(child));
    values.known.onChildren(path, watched, children.length, stat.cversion);
  }

  #truncate(path: string): void {
    this.#isComplete = false;
    this.#truncatedParents.add(path);
  }

  #markChanged(path: string): void {
    const cached = this.#deps.values.cache.get(path);
    if (cached !== undefined) cached.interrupted = true;
  }

  #onDeleted(path: string, source: 'read' | 'event'): void {
    this.#deps.values.known.onMissing(path, source);
    this.#stats.delete(path);
    this.#truncatedParents.delete(path);
  }

  #reportProgress(): void {
    const state = this.#initialReads > 0 ? 'reading' : this.#isComplete ? 'complete' : 'incomplete';
    this.#deps.onProgress({ znodes: this.#stats.size, state, ...summarizeUnreadable(this.#unreadable) });
  }
}
