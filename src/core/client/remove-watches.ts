/**
 * Implements ZooKeeper.removeWatches. Several watchers on one path share a single watch on the server. The client
 * therefore sends removeWatches only for a watch whose last watcher it removes. Otherwise, it sends checkWatches.
 *
 * Since 3.9, a removeWatches request can name the persistent watch types. Older servers do not know these types and
 * keep a single watch per path. On such a server, the client removes all watches on the path, and then registers the
 * ones that should remain again.
 *
 * If the server does not support removeWatches at all, the watch stays on the server. The client forgets the watch, and
 * ignores the event if the watch fires later.
 */

import { UnsupportedError } from '../model/capabilities.ts';
import { ErrorCode } from '../model/error-code.ts';
import { KeeperError } from '../model/errors.ts';
import { EventType, WatcherType, type KeeperState } from '../model/watch.ts';
import { KeeperState as State } from '../model/watch.ts';
import type { CallOptions, WatchedEvent, Watcher } from './api.ts';
import { ClientCall, type RequestDefinition } from './call.ts';
import { CHECK_WATCHES_REQUEST_DEFINITION, REMOVE_WATCHES_REQUEST_DEFINITION } from './call-kinds.ts';
import { checkPath, createNoWatcherError } from './argument-checks.ts';
import { toServerPathWithChroot } from './chroot.ts';
import type { ClientEngine } from './engine.ts';
import { encodeRequestFrame } from './request-frame.ts';
import type { WatchKind, ZkWatchManager } from './zk-watch-manager.ts';

const REMOVAL_EVENT_TYPES: Readonly<Record<WatchKind, EventType>> = {
  data: EventType.DataWatchRemoved,
  exist: EventType.DataWatchRemoved,
  child: EventType.ChildWatchRemoved,
  persistent: EventType.PersistentWatchRemoved,
  recursive: EventType.PersistentWatchRemoved,
};

interface RemovalRequest {
  readonly kind: RequestDefinition<void, { readonly path: string; readonly type: WatcherType }>;
  readonly type: WatcherType;
}

const ONE_TIME_TYPES = [WatcherType.Data, WatcherType.Children];
const PERSISTENT_TYPES = [WatcherType.Persistent, WatcherType.PersistentRecursive];

const REMOVE_ALL: RemovalRequest = { kind: REMOVE_WATCHES_REQUEST_DEFINITION, type: WatcherType.Any };

/**
 * Removes watchers in the client and on the server. Each removed watcher receives a removal event. With the `local`
 * option, server and connection failures are ignored.
 *
 * @param watch The watcher to remove, or null to remove all watchers of the given type.
 * @throws KeeperError (NoWatcher) if no watcher matches.
 */
export function removeWatches(
  engine: ClientEngine,
  path: string,
  watch: Watcher | null,
  type: WatcherType,
  options: CallOptions & { readonly local?: boolean },
  submit: (call: ClientCall) => void,
): Promise<void> {
  return new Promise((resolve, reject) => {
    checkPath(path);
    const serverPath = toServerPathWithChroot(engine.chroot, path);
    const { watches } = engine.exchange;
    if (!watches.has(serverPath, watch, type)) throw createNoWatcherError(path);

    const finish = (): void => {
      removeLocally(engine, path, serverPath, watch, type);
      resolve();
    };
    if (options.local === true && !engine.connected) {
      finish();
      return;
    }

    const send = (
      { kind, type: requestType }: RemovalRequest,
      onSuccess: () => void,
      onError: (error: Error) => void,
    ): void => {
      const frame = encodeRequestFrame(
        kind.code,
        kind.request,
        { path: serverPath, type: requestType },
        engine.juteMaxBuffer,
      );
      const call = new ClientCall(
        { kind, path, serverPath, chroot: engine.chroot, frame, watch: null },
        { resolve: onSuccess, reject: onError },
      );
      submit(call);
    };
    const fail = (error: Error): void => {
      if (error instanceof UnsupportedError || (options.local === true && !options.signal?.aborted)) finish();
      else reject(error);
    };

    const requests = planRemovalRequests(watches, serverPath, watch, type);
    const next = (): void => {
      const request = requests.shift();
      if (request === undefined) finish();
      else
        send(request, next, (error) =>
          isUnknownType(error, request) ? send(REMOVE_ALL, finishOnOldServer, fail) : fail(error),
        );
    };
    const finishOnOldServer = (): void => {
      finish();
      engine.renewWatchesAt(serverPath);
    };
    next();
  });
}

function planRemovalRequests(
  watches: ZkWatchManager,
  serverPath: string,
  watch: Watcher | null,
  type: WatcherType,
): RemovalRequest[] {
  if (!watches.hasOthers(serverPath, watch, type)) return [REMOVE_ALL];
  const isEmptied = (each: WatcherType): boolean =>
    (type === each || type === WatcherType.Any) && watches.isSoleWatcher(serverPath, watch, each);
  const persistentTypes = PERSISTENT_TYPES.filter(isEmptied);
  if (persistentTypes.length > 0)
    return persistentTypes.map((each) => ({ kind: REMOVE_WATCHES_REQUEST_DEFINITION, type: each }));
  // Before 3.9, the removal of a one-time watch would also remove a persistent one.
  const hasPersistent = PERSISTENT_TYPES.some((each) => watches.has(serverPath, null, each));
  const unshared = ONE_TIME_TYPES.find(isEmptied);
  if (type === WatcherType.Any && unshared !== undefined && !hasPersistent)
    return [{ kind: REMOVE_WATCHES_REQUEST_DEFINITION, type: unshared }];
  return [{ kind: CHECK_WATCHES_REQUEST_DEFINITION, type: type >= WatcherType.Persistent ? WatcherType.Any : type }];
}

/**
 * Returns whether the server failed to decode the watcher type. Servers before 3.9 do not know the types of persistent
 * watches (Watcher.WatcherType.fromInt).
 */
function isUnknownType(error: Error, { type }: RemovalRequest): boolean {
  return type >= WatcherType.Persistent && error instanceof KeeperError && error.number === ErrorCode.MarshallingError;
}

function removeLocally(
  engine: ClientEngine,
  path: string,
  serverPath: string,
  watch: Watcher | null,
  type: WatcherType,
): void {
  const state: KeeperState =
    engine.session.state === 'connectedReadOnly' ? State.ConnectedReadOnly : State.SyncConnected;
  for (const { kind, watcher } of engine.exchange.watches.remove(serverPath, watch, type)) {
    const event: WatchedEvent = { type: REMOVAL_EVENT_TYPES[kind], state, path, zxid: null };
    engine.dispatch(() => watcher(event));
  }
}
