/**
 * Tracks the state of the watched znodes that the feed has accounted for, through a baseline read or an entry. When a
 * read contradicts that state, the difference is added to the feed. All watches of a connection share the state, so a
 * change is listed once. Replies and events must be passed in the order in which they arrived.
 */

import type { ZooKeeper } from '#core/client/api.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { getParentPath, isInSubtree, listPathsFromRoot } from '#core/model/znode-path.ts';
import type { ObservedVersions } from '#app/subscriptions/service/observed-versions.ts';
import type { ConnectionEventFeed, EventFeedEntryInput } from './activity-feed.ts';
import type { UserWatch, UserWatchRegistry } from './user-watches.ts';
import { buildEntryValueFields, type WatchedValue, type WatchedValueCache } from './value-cache.ts';

/** Events add no znodes beyond this number. Baseline reads have their own limit. */
export const MAX_KNOWN_ZNODES = 10_000;

/** An undefined field is unknown. */
interface KnownZnode {
  exists?: boolean | undefined;
  czxid?: bigint | undefined;
  mzxid?: bigint | undefined;
  cversion?: number | undefined;
  dataLength?: number;
  /** Whether every child was tracked, so that any other child must be new. */
  hasAllChildren?: boolean;
  /** Set if the parent has listed this new znode, but the znode has not been read yet. */
  isListed?: boolean;
}

/** Lasts from a connection loss until its comparison has finished. A second loss extends it. */
export interface WatchGap {
  readonly fromZxid: bigint;
  /** Null until the watches are set again. */
  toZxid: bigint | null;
  /**
   * While `offline`, the server may be behind or belong to another ensemble. While `replaying`, it fires the one-time
   * watches that missed a change.
   */
  phase: 'offline' | 'replaying' | 'comparing';
  /** The paths that have not been read since the connection was lost. */
  readonly unchecked: Set<string>;
  /** The paths at or below which a change may have gone unnoticed. */
  readonly unknown: Set<string>;
  changes: number;
}

export interface KnownZnodesDeps {
  readonly client: ZooKeeper;
  readonly feed: ConnectionEventFeed;
  readonly watches: UserWatchRegistry;
  readonly subscriptions: { readonly observed: ObservedVersions };
}

function reportsType({ kind }: UserWatch, type: string): boolean {
  if (type === 'NodeChildrenChanged') return kind === 'persistent' || kind === 'children';
  return kind !== 'children' || type === 'NodeDeleted';
}

export class KnownZnodes {
  gap: WatchGap | null = null;
  readonly #deps: KnownZnodesDeps;
  readonly #cache: WatchedValueCache;
  readonly #nodes = new Map<string, KnownZnode>();
  /** The watches by path. Unlike the registry, this includes those that are being set or restored. */
  readonly #watches = new Map<string, UserWatch[]>();

  constructor(deps: KnownZnodesDeps, cache: WatchedValueCache) {
    this.#deps = deps;
    this.#cache = cache;
  }

  /** Call this before a watch is set. A restored watch takes over the state of its predecessor with the same ID. */
  track(watch: UserWatch): void {
    const { path, watchId } = watch;
    this.#prune(path);
    this.#watches.set(path, [...(this.#watches.get(path) ?? []).filter((each) => each.watchId !== watchId), watch]);
    this.#nodes.set(path, this.#get(path));
  }

  untrack(watch: UserWatch): void {
    // The comparison will skip this watch's znodes, so it must not claim that they are unchanged.
    if (this.#isInEffect(watch)) this.gap?.unknown.add(watch.path);
    this.#retainWatches(watch.path, ({ watchId }) => watchId !== watch.watchId);
    this.#prune(watch.path);
  }

  /** Forgets whatever no watch keeps up to date in a subtree, so that it is never used as an old state. */
  #prune(root: string): void {
    for (const path of this.#watches.keys()) this.#retainWatches(path, (watch) => this.#isInEffect(watch));
    for (const [path, node] of this.#nodes) {
      if (!isInSubtree(path, root) || this.#isRecursive(path)) continue;
      node.hasAllChildren = false;
      if (!this.isWatched(path, 'NodeDataChanged')) node.mzxid = undefined;
      if (!this.isWatched(path)) this.#nodes.delete(path);
    }
    this.#cache.deleteWhere((path) => isInSubtree(path, root) && !this.isWatched(path, 'NodeDataChanged'));
  }

  /** Forgets all znodes, because the server's tree is not a later state of them. */
  clear(): void {
    this.#nodes.clear();
    for (const path of this.#watches.keys()) this.#nodes.set(path, {});
    this.#cache.deleteWhere(() => true);
  }

  /** Starts or extends the gap, unless nothing is watched. */
  beginGap(): void {
    this.#prune('/');
    if (this.gap === null && this.#watches.size === 0) return;
    const { fromZxid = this.#deps.client.lastZxid, unknown = new Set<string>(), changes = 0 } = this.gap ?? {};
    this.gap = { fromZxid, toZxid: null, phase: 'offline', unchecked: new Set(this.#nodes.keys()), unknown, changes };
    for (const path of this.#nodes.keys()) {
      const lacksChildren = this.#isRecursive(path) && !this.canDetectNewChildren(path);
      if (lacksChildren || !this.#isComparable(path)) unknown.add(path);
    }
  }

  /** Returns the size of a znode's value at its last read, unless a disconnection has followed. */
  getDataLength(path: string): number | undefined {
    return this.gap?.unchecked.has(path) ? undefined : this.#nodes.get(path)?.dataLength;
  }

  listPaths(): string[] {
    return [...this.#nodes.keys()];
  }

  /** Whether a watch reports events of this type for the path. Every kind of watch reports a deletion. */
  isWatched(path: string, type = 'NodeDeleted'): boolean {
    return this.findWatches(path, type).length > 0;
  }

  /** A reply that precedes the sync after a reconnect can be older than the events that were already listed. */
  acceptsRead(path: string): boolean {
    return (this.gap === null || this.gap.phase === 'comparing') && this.isWatched(path);
  }

  canDetectNewChildren(path: string): boolean {
    if (!this.#isRecursive(path)) return false;
    const { exists, hasAllChildren = false } = this.#get(path);
    return exists === false || hasAllChildren;
  }

  /** Lists how a value that was just read differs from the known state. Call this before caching the value. */
  onValue(path: string, value: WatchedValue): void {
    this.#deps.subscriptions.observed.addState(path, 'watch', value);
    if (!this.acceptsRead(path)) return;

    const { stat } = value;
    const old = this.#get(path);
    // An event can overtake the reply to an earlier read, whose value has then already been listed.
    if (stat.mzxid < (old.mzxid ?? 0n) && !this.gap?.unchecked.has(path)) return;

    const isRecreated = old.czxid !== undefined && old.czxid !== stat.czxid;
    const isNew = isRecreated || old.exists === false;
    const report = (type: string, zxid: bigint, fields: Partial<EventFeedEntryInput> = {}): void =>
      this.#report(path, type, this.#isInGap(zxid), { zxid, ...fields });
    if (isRecreated) this.#reportDeleted(path, this.#isInGap(stat.czxid));

    const values = buildEntryValueFields(this.#cache.get(path), value);
    // If a new znode has already been changed, its value belongs to that change and not to the creation.
    if (isNew) report('NodeCreated', stat.czxid, stat.version === 0 ? values : { afterMissing: 'replaced' });
    const isUnlisted = old.exists === false || (old.mzxid !== undefined && old.mzxid !== stat.mzxid);
    if (isUnlisted && stat.version !== 0) report('NodeDataChanged', stat.mzxid, values);

    const oldCversion = isNew ? 0 : (old.cversion ?? stat.cversion);
    if (this.gap?.unchecked.has(path) && stat.cversion > oldCversion) report('NodeChildrenChanged', stat.pzxid);

    const hasAllChildren = isNew || stat.numChildren === 0 || old.hasAllChildren === true;
    const { czxid, mzxid, cversion, dataLength } = stat;
    this.#nodes.set(path, { exists: true, czxid, mzxid, cversion, dataLength, hasAllChildren });
    this.gap?.unchecked.delete(path);
  }

  /** Lists the deletion of a znode, if it was known to exist. */
  onMissing(path: string, source: 'read' | 'event' = 'read'): void {
    if (source === 'read' && !this.acceptsRead(path)) return;
    const { gap } = this;
    const { exists, isListed } = this.#get(path);
    const isInGap = gap !== null && (source === 'read' ? gap.unchecked.has(path) : gap.phase === 'replaying');
    if (isListed) this.#report(path, 'NodeCreated', false, { afterMissing: 'replaced' });
    if (isListed || exists) this.#reportDeleted(path, isInGap && !isListed);
    gap?.unchecked.delete(path);
    this.#setMissing(path);
  }

  /** The server may send no events for an unreadable znode, so its state is unknown from now on. */
  onDenied(path: string): void {
    // An emulated watch relies on the state to report its next event.
    const isEmulated = this.findWatches(path).some(({ emulation }) => emulation !== null);
    if (this.#nodes.has(path) && !(isEmulated && this.#get(path).exists)) this.#nodes.set(path, {});
  }

  /**
   * Records the paths of the children that the caller is going to read, out of the `count` that were listed.
   *
   * @param cversion Must not be from a stat that preceded the list, because events may have been counted since.
   */
  onChildren(path: string, children: readonly string[], count: number, cversion?: number): void {
    const node = this.#nodes.get(path);
    if (node === undefined || this.gap?.phase === 'offline') return;
    if (cversion !== undefined && !this.gap?.unchecked.has(path)) node.cversion = cversion;
    const areNew = this.canDetectNewChildren(path);
    if (areNew && !this.acceptsRead(path)) return;
    for (const child of children)
      if (!this.#nodes.has(child)) this.#nodes.set(child, areNew ? { exists: false, isListed: true } : {});
    if (children.length === count) node.hasAllChildren = true;
  }

  /**
   * Returns whether the comparison will list this event's change, in which case the caller must not. Replayed events
   * can repeat, and they show a recreation as a data change.
   */
  deferToComparison(path: string, type: string): boolean {
    if (this.gap?.phase !== 'replaying' || !this.#isComparable(path)) return false;
    const receivers = this.findWatches(path, type).filter(({ oneShot }) => !oneShot);
    // The registry has counted the event, and the comparison will count its entry.
    for (const watch of receivers) if (watch.emulation === null && watch.events > 0) watch.events--;
    return receivers.length > 0;
  }

  /** Accounts for an event that the caller is about to list. Returns the fields to add to its entry. */
  onEvent(path: string, type: string, zxid: bigint | null): Pick<EventFeedEntryInput, 'whileDisconnected'> {
    const { gap } = this;
    const isReplayed = gap?.phase === 'replaying';
    let node = this.#get(path);
    if (type === 'NodeChildrenChanged') {
      node.cversion = isReplayed || node.cversion === undefined ? undefined : node.cversion + 1;
      return this.#countEntry(path, isReplayed);
    }
    // An event that overtakes the comparison can prove a missed deletion or creation.
    const isCreated = type === 'NodeCreated';
    if (gap?.phase === 'comparing' && node.exists === isCreated) {
      if (isCreated) this.#reportDeleted(path, true);
      else this.#report(path, 'NodeCreated', true, { afterMissing: 'replaced' });
    }
    const fields = this.#countEntry(path, isReplayed);
    if (isCreated || node.exists === false) node = { cversion: 0, hasAllChildren: true };
    if (isCreated) node.czxid = zxid ?? undefined;
    if (type === 'NodeDeleted') this.#setMissing(path);
    else if (this.#nodes.has(path) || this.#nodes.size < MAX_KNOWN_ZNODES)
      this.#nodes.set(path, { ...node, exists: true, mzxid: zxid ?? undefined });
    else this.#markUntracked(path);
    return fields;
  }

  /** Prevents a znode whose event was listed, but for which there is no room, from being found as new later. */
  #markUntracked(path: string): void {
    const ancestor = listPathsFromRoot(path).findLast((each) => this.#nodes.has(each));
    if (ancestor === undefined) return;
    const node = this.#get(ancestor);
    this.#nodes.set(ancestor, node.exists ? { ...node, hasAllChildren: false } : {});
    this.gap?.unknown.add(ancestor);
  }

  #get(path: string): KnownZnode {
    const parent = getParentPath(path);
    return this.#nodes.get(path) ?? (parent !== null && this.canDetectNewChildren(parent) ? { exists: false } : {});
  }

  #setMissing(path: string): void {
    // The server replays a deletion twice if the znode had both a data watch and a child watch.
    if (this.#watches.has(path) || this.gap?.phase === 'replaying') this.#nodes.set(path, { exists: false });
    else this.#nodes.delete(path);
  }

  #isComparable(path: string): boolean {
    const { exists, czxid, mzxid, cversion } = this.#get(path);
    if (czxid === undefined) return exists === false;
    if (mzxid === undefined && this.isWatched(path, 'NodeDataChanged')) return false;
    return cversion !== undefined || !this.isWatched(path, 'NodeChildrenChanged');
  }

  #isInGap(zxid: bigint): boolean {
    return this.gap !== null && zxid > this.gap.fromZxid && zxid <= (this.gap.toZxid ?? zxid);
  }

  #isInEffect({ ended }: UserWatch): boolean {
    return ended === null || (ended === 'expired' && this.gap !== null);
  }

  #isRecursive(path: string): boolean {
    return this.findWatches(path).some(({ kind }) => kind === 'recursive');
  }

  findWatches(path: string, type = 'NodeDeleted'): UserWatch[] {
    return listPathsFromRoot(path)
      .flatMap((root) => this.#watches.get(root) ?? [])
      .filter((watch) => watch.path === path || watch.kind === 'recursive')
      .filter((watch) => this.#isInEffect(watch) && reportsType(watch, type));
  }

  #retainWatches(path: string, matches: (watch: UserWatch) => boolean): void {
    const retained = this.#watches.get(path)?.filter(matches) ?? [];
    if (retained.length > 0) this.#watches.set(path, retained);
    else this.#watches.delete(path);
  }

  #countEntry(path: string, isInGap: boolean): Pick<EventFeedEntryInput, 'whileDisconnected'> {
    if (isInGap && this.gap !== null) this.gap.changes++;
    // A later change hides what happened to the znode during the gap.
    else if (this.gap?.unchecked.has(path)) this.gap.unknown.add(path);
    return isInGap ? { whileDisconnected: true } : {};
  }

  #reportDeleted(path: string, isInGap: boolean): void {
    this.#report(path, 'NodeDeleted', isInGap, buildEntryValueFields(this.#cache.get(path)));
    this.#cache.delete(path);
  }

  #report(path: string, type: string, isInGap: boolean, fields: Partial<EventFeedEntryInput>): void {
    const { client, feed, watches } = this.#deps;
    const receivers = this.findWatches(path, type);
    const owner = receivers.find(({ oneShot }) => !oneShot) ?? receivers[0];
    if (owner === undefined) return;
    const server = client.server === null ? null : formatServer(client.server);
    const { watchId, kind: watchKind } = owner;
    feed.add({ kind: 'watch', type, path, server, watchId, watchKind, ...fields, ...this.#countEntry(path, isInGap) });
    for (const watch of receivers) watches.countEvent(watch);
  }
}
