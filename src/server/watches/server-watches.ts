/**
 * Holds all watches of a server, like the two watch managers in Apache's DataTree. It converts each tree change into
 * watch notifications, in the order in which they must be sent.
 */

import type { Acl } from '../../core/model/acl.ts';
import { EventType, WatcherType } from '../../core/model/watch.ts';
import type { TreeChange } from '../tree/tree-change.ts';
import { WatcherMode, WatchManager, type ClientConnectionId } from './watch-manager.ts';

export type { ClientConnectionId };

/**
 * `data` is set by getData, `exist` by exists and `child` by getChildren. `persistent` and `recursive` are the two
 * modes of addWatch.
 */
export type ServerWatchKind = 'data' | 'exist' | 'child' | 'persistent' | 'recursive';

/** A current watch. The registry does not distinguish `exist` from `data`. */
export interface ListedWatch {
  readonly connection: ClientConnectionId;
  readonly path: string;
  readonly kind: Exclude<ServerWatchKind, 'exist'>;
}

/** A watch event for one connection. */
export interface WatchNotification {
  readonly connection: ClientConnectionId;
  readonly type: EventType;
  readonly path: string;
  /** The transaction that triggered the event, or -1 for an event from `setWatches`. */
  readonly zxid: bigint;
  /**
   * The event is delivered only if this ACL grants READ to the client (ZooKeeper 3.8.4 and later). Null means that the
   * event is always delivered.
   */
  readonly acl: readonly Acl[] | null;
}

/** The watches that a client registers again after it reconnects (setWatches, setWatches2). */
export interface SetWatchesPathLists {
  readonly dataWatches: readonly string[];
  readonly existWatches: readonly string[];
  readonly childWatches: readonly string[];
  readonly persistentWatches?: readonly string[];
  readonly persistentRecursiveWatches?: readonly string[];
}

/** Gives `setWatches` the zxids and the ACL of a znode. `TreeReader` implements this interface. */
export interface ZnodeStatLookup {
  summary(path: string): { readonly mzxid: bigint; readonly pzxid: bigint; readonly acl: readonly Acl[] } | undefined;
}

export interface WatchSummary {
  readonly connections: number;
  readonly paths: number;
  readonly watches: number;
}

const NO_ZXID = -1n;
const NO_NOTIFICATIONS: readonly WatchNotification[] = [];

function getParent(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash <= 0 ? '/' : path.slice(0, slash);
}

export class ServerWatchRegistry {
  readonly #data = new WatchManager();
  readonly #child = new WatchManager();
  readonly #onFired: (type: EventType, watchers: number) => void;

  /** @param onFired Called for each event with the number of connections whose watches it triggered. */
  constructor(onFired: (type: EventType, watchers: number) => void = () => undefined) {
    this.#onFired = onFired;
  }

  add(connection: ClientConnectionId, path: string, kind: ServerWatchKind): void {
    switch (kind) {
      case 'data':
      case 'exist':
        this.#data.add(connection, path, WatcherMode.ONCE);
        return;
      case 'child':
        this.#child.add(connection, path, WatcherMode.ONCE);
        return;
      case 'persistent':
        this.#data.add(connection, path, WatcherMode.PERSISTENT);
        this.#child.add(connection, path, WatcherMode.PERSISTENT);
        return;
      case 'recursive':
        this.#data.add(connection, path, WatcherMode.RECURSIVE);
    }
  }

  /** Implements removeWatches. Returns false if no watch matched, in which case the reply is NoWatcher. */
  remove(connection: ClientConnectionId, path: string, type: WatcherType): boolean {
    switch (type) {
      case WatcherType.Children:
        return this.#child.remove(connection, path, WatcherMode.ONCE);
      case WatcherType.Data:
        return this.#data.remove(connection, path, WatcherMode.ONCE);
      case WatcherType.PersistentRecursive:
        return this.#data.remove(connection, path, WatcherMode.RECURSIVE);
      case WatcherType.Persistent:
      case WatcherType.Any: {
        const mode = type === WatcherType.Any ? null : WatcherMode.PERSISTENT;
        const fromChild = this.#child.remove(connection, path, mode);
        return this.#data.remove(connection, path, mode) || fromChild;
      }
    }
  }

  /** Implements checkWatches. Returns whether a matching watch exists. */
  check(connection: ClientConnectionId, path: string, type: WatcherType): boolean {
    switch (type) {
      case WatcherType.Children:
        return this.#child.has(connection, path, WatcherMode.ONCE);
      case WatcherType.Data:
        return this.#data.has(connection, path, WatcherMode.ONCE);
      case WatcherType.Persistent:
        return this.#data.has(connection, path, WatcherMode.PERSISTENT);
      case WatcherType.PersistentRecursive:
        return this.#data.has(connection, path, WatcherMode.RECURSIVE);
      case WatcherType.Any:
        return this.#child.has(connection, path, null) || this.#data.has(connection, path, null);
    }
  }

  /** Removes all watches of a closed connection. */
  removeConnection(connection: ClientConnectionId): void {
    this.#data.removeConnection(connection);
    this.#child.removeConnection(connection);
  }

  /** Returns the notifications for a change in delivery order, and removes the one-time watches that it triggers. */
  trigger(change: TreeChange): readonly WatchNotification[] {
    if (this.#data.size === 0 && this.#child.size === 0) return NO_NOTIFICATIONS;
    const out: WatchNotification[] = [];
    const { path, acl, parentAcl } = change;
    switch (change.kind) {
      case 'data':
        this.#addNotifications(out, this.#data.fire(path), EventType.NodeDataChanged, change, path, acl);
        break;
      case 'created':
        this.#addNotifications(out, this.#data.fire(path), EventType.NodeCreated, change, path, acl);
        this.#notifyParent(out, change, parentAcl);
        break;
      case 'deleted': {
        const notified = this.#data.fire(path);
        this.#addNotifications(out, notified, EventType.NodeDeleted, change, path, acl);
        // Trigger the child watches too, but skip connections that were already notified of this deletion.
        this.#addNotifications(out, this.#child.fire(path), EventType.NodeDeleted, change, path, acl, notified);
        this.#notifyParent(out, change, parentAcl);
      }
    }
    return out;
  }

  /**
   * Restores the watches of a client that has reconnected (DataTree.setWatches). If a watched znode changed while the
   * client was disconnected, its watch fires instead. These events are returned, and are sent before the reply.
   *
   * Each event except NodeDeleted carries the znode's current ACL, so that the client's READ permission can be checked
   * (CVE-2026-59739).
   *
   * @param relativeZxid The last zxid that the client has seen.
   */
  setWatches(
    connection: ClientConnectionId,
    relativeZxid: bigint,
    lists: SetWatchesPathLists,
    nodes: ZnodeStatLookup,
  ): WatchNotification[] {
    const out: WatchNotification[] = [];
    const emit = (type: EventType, path: string, acl: readonly Acl[] | null): void => {
      out.push({ connection, type, path, zxid: NO_ZXID, acl });
    };
    for (const path of lists.dataWatches) {
      const node = nodes.summary(path);
      if (node === undefined) emit(EventType.NodeDeleted, path, null);
      else if (node.mzxid > relativeZxid) emit(EventType.NodeDataChanged, path, node.acl);
      else this.add(connection, path, 'data');
    }
    for (const path of lists.existWatches) {
      const node = nodes.summary(path);
      if (node !== undefined) emit(EventType.NodeCreated, path, node.acl);
      else this.add(connection, path, 'exist');
    }
    for (const path of lists.childWatches) {
      const node = nodes.summary(path);
      if (node === undefined) emit(EventType.NodeDeleted, path, null);
      else if (node.pzxid > relativeZxid) emit(EventType.NodeChildrenChanged, path, node.acl);
      else this.add(connection, path, 'child');
    }
    for (const path of lists.persistentWatches ?? []) this.add(connection, path, 'persistent');
    for (const path of lists.persistentRecursiveWatches ?? []) this.add(connection, path, 'recursive');
    return out;
  }

  /** The number of data and child watches, counted as (connection, path) pairs. `mntr` reports it as zk_watch_count. */
  get watchCount(): number {
    return this.#data.size + this.#child.size;
  }

  /** Returns the counts for `wchs`. As in Apache's server, they cover only data watches. */
  summary(): WatchSummary {
    return { connections: this.#data.connectionCount, paths: this.#data.pathCount, watches: this.#data.size };
  }

  /** Returns the data watches grouped by connection, for `wchc`. */
  byConnection(): IterableIterator<readonly [ClientConnectionId, readonly string[]]> {
    return this.#data.byConnection();
  }

  /** Returns the data watches grouped by path, for `wchp`. */
  byPath(): IterableIterator<readonly [string, readonly ClientConnectionId[]]> {
    return this.#data.byPath();
  }

  /** Returns the watches of all kinds that a connection has. */
  *listByConnection(connection: ClientConnectionId): Generator<ListedWatch> {
    for (const path of this.#data.pathsOf(connection)) yield* this.#listDataWatches(connection, path);
    for (const path of this.#child.pathsOf(connection))
      if (this.#child.has(connection, path, WatcherMode.ONCE)) yield { connection, path, kind: 'child' };
  }

  /** Returns the watches of all kinds on a path, and the recursive watches on its ancestors. */
  *listByPath(path: string): Generator<ListedWatch> {
    for (const connection of this.#data.connectionsOf(path)) yield* this.#listDataWatches(connection, path);
    for (const connection of this.#child.connectionsOf(path))
      if (this.#child.has(connection, path, WatcherMode.ONCE)) yield { connection, path, kind: 'child' };

    for (let ancestor = path; ancestor !== '/';) {
      ancestor = getParent(ancestor);
      for (const connection of this.#data.connectionsOf(ancestor))
        if (this.#data.has(connection, ancestor, WatcherMode.RECURSIVE))
          yield { connection, path: ancestor, kind: 'recursive' };
    }
  }

  *#listDataWatches(connection: ClientConnectionId, path: string): Generator<ListedWatch> {
    if (this.#data.has(connection, path, WatcherMode.ONCE)) yield { connection, path, kind: 'data' };
    if (this.#data.has(connection, path, WatcherMode.PERSISTENT)) yield { connection, path, kind: 'persistent' };
    if (this.#data.has(connection, path, WatcherMode.RECURSIVE)) yield { connection, path, kind: 'recursive' };
  }

  #notifyParent(out: WatchNotification[], change: TreeChange, acl: readonly Acl[]): void {
    if (this.#child.size === 0) return;
    const parent = getParent(change.path);
    this.#addNotifications(out, this.#child.fire(parent), EventType.NodeChildrenChanged, change, parent, acl);
  }

  #addNotifications(
    out: WatchNotification[],
    connections: ReadonlySet<ClientConnectionId> | null,
    type: EventType,
    change: TreeChange,
    path: string,
    acl: readonly Acl[],
    except: ReadonlySet<ClientConnectionId> | null = null,
  ): void {
    if (connections === null || connections.size === 0) return;
    this.#onFired(type, connections.size);
    for (const connection of connections) {
      if (except?.has(connection) !== true) out.push({ connection, type, path, zxid: change.zxid, acl });
    }
  }
}
