/**
 * Notifies the UI when a znode that it displays has changed.
 *
 * A read for the UI normally sets a one-shot watch. Before 3.9, a server stores only one watch mode per session and
 * path (ZOOKEEPER-4466; seen on 3.8.0). A one-shot watch would therefore replace the user's persistent watch on the
 * same path.
 *
 * So if the user's persistent or recursive watch covers a path, a read sets no watch, and the events of the user's
 * watch are used instead. When the user removes that watch, the UI is told to read the znode again.
 */

import type { Clock } from '../../../core/base/clock.ts';
import type { WatchedEvent, Watcher } from '../../../core/client/api.ts';
import type { EventPayload } from '../../contract/contract.ts';
import { EventType } from '../../../core/model/watch.ts';
import { getParentPath } from '../../../core/model/znode-path.ts';
import type { ServiceEventEmitFn } from '../context.ts';
import { createThrottle, type Throttle } from '../../../core/tasks/throttle.ts';
import type { UserWatchRegistry } from '../watches/user-watches.ts';

type ChangeKind = EventPayload<'tree.stale'>['what'];

const CHANGE_KIND_BY_EVENT_TYPE: Partial<Record<number, ChangeKind>> = {
  [EventType.NodeCreated]: 'created',
  [EventType.NodeDeleted]: 'deleted',
  [EventType.NodeDataChanged]: 'data',
  [EventType.NodeChildrenChanged]: 'children',
};

/**
 * The minimum interval between UI notifications that are caused by persistent watches. A one-shot watch needs no such
 * limit, because it cannot fire again until the UI has read the znode again.
 */
const THROTTLE_INTERVAL_MS = 200;

export class ChangedZnodeNotifier {
  readonly #connectionId: string;
  readonly #watches: UserWatchRegistry;
  readonly #emit: ServiceEventEmitFn;
  readonly #throttle: Throttle;
  #pending = new Map<string, Set<ChangeKind>>();

  constructor(connectionId: string, watches: UserWatchRegistry, clock: Clock, emit: ServiceEventEmitFn) {
    this.#connectionId = connectionId;
    this.#watches = watches;
    this.#emit = emit;
    this.#throttle = createThrottle(clock, THROTTLE_INTERVAL_MS, () => this.#emitPending());
  }

  /**
   * Returns the watcher for a read. Returns undefined if no watch is requested or one of the user's watches already
   * covers the path.
   */
  getWatcher(path: string, watch: boolean): Watcher | undefined {
    return watch && !this.#watches.covers(path) ? this.#watcher : undefined;
  }

  /**
   * Handles a watch event. If a watch that the user has set covers the changed znode or its parent, the UI is told to
   * read that path again.
   */
  onEvent(event: WatchedEvent): void {
    const { type, path } = event;
    const what = CHANGE_KIND_BY_EVENT_TYPE[type];
    if (path === null || what === undefined) return;
    if (this.#watches.covers(path)) this.#add(path, what);
    if (what !== 'created' && what !== 'deleted') return;
    // A recursive watch gets no NodeChildrenChanged events, only NodeCreated and NodeDeleted for the children.
    const parent = getParentPath(path);
    if (parent !== null && this.#watches.covers(parent)) this.#add(parent, 'children');
  }

  /**
   * Called after the user has removed a watch on the path. It tells the UI to read the path again, because that read
   * sets the one-shot watch that the UI now needs.
   */
  onWatchRemoved(path: string): void {
    if (this.#watches.covers(path)) return;
    this.#add(path, 'data');
    this.#add(path, 'children');
  }

  /** Drops the pending notifications after the session has ended. */
  clear(): void {
    this.#pending.clear();
  }

  stop(): void {
    this.#throttle.stop();
  }

  /**
   * All reads use this one watcher function. If a path is read twice before its watch fires, the client therefore
   * registers only one watcher.
   */
  readonly #watcher: Watcher = ({ type, path }) => {
    const what = CHANGE_KIND_BY_EVENT_TYPE[type];
    if (what !== undefined && path !== null) this.#emit('tree.stale', { connectionId: this.#connectionId, path, what });
  };

  #add(path: string, what: ChangeKind): void {
    const changeKinds = this.#pending.get(path) ?? new Set();
    changeKinds.add(what);
    this.#pending.set(path, changeKinds);
    this.#throttle.request();
  }

  #emitPending(): void {
    const outstanding = this.#pending;
    this.#pending = new Map();
    for (const [path, changeKinds] of outstanding) {
      for (const what of changeKinds) this.#emit('tree.stale', { connectionId: this.#connectionId, path, what });
    }
  }
}
