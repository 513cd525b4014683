/** The handlers of requests that add, check or remove watches, by opcode (FinalRequestProcessor). */

import { ErrorCode } from '../../../core/model/error-code.ts';
import { WireError } from '../../../core/model/errors.ts';
import { refuse } from '../refusal.ts';
import { AddWatchMode, WatcherType } from '../../../core/model/watch.ts';
import {
  addWatch,
  checkWatches,
  removeWatches,
  setWatches,
  setWatches2,
  type SetWatches2Request,
  type SetWatchesRequest,
} from '../../../core/wire/operations/watches.ts';
import { reader, type Asked, type Reader, type ReplyTools } from './reply-tools.ts';

const TYPES: ReadonlySet<number> = new Set(Object.values(WatcherType));

/** @throws WireError if the watcher type is unknown. */
function watcherType(type: number): WatcherType {
  if (!TYPES.has(type)) throw new WireError(`watcher type ${type}`);
  return type as WatcherType;
}

/** @throws KeeperError (NoWatcher) if the watch was not found. */
function demandFound(found: boolean): void {
  if (!found) refuse(ErrorCode.NoWatcher);
}

/** Registers a reconnected client's watches again. Events that it missed are sent before the reply. */
function setAgain(tools: ReplyTools, lists: SetWatchesRequest | SetWatches2Request, { connection }: Asked): void {
  const events = tools.watches.reset(connection, lists.relativeZxid, lists, tools.tree);
  tools.notify(tools.options.replayedEventsNeedRead ? events : events.map((event) => ({ ...event, acl: null })));
}

export const WATCH_READERS: readonly (readonly [number, Reader])[] = [
  reader(addWatch, (tools, { path, mode }, { connection }) => {
    if (mode !== AddWatchMode.PERSISTENT && mode !== AddWatchMode.PERSISTENT_RECURSIVE)
      throw new WireError(`watch mode ${mode}`);
    tools.watches.add(connection, path, mode === AddWatchMode.PERSISTENT ? 'persistent' : 'recursive');
    return { err: 0 };
  }),
  reader(checkWatches, (tools, { path, type }, { connection }) =>
    demandFound(tools.watches.check(connection, path, watcherType(type))),
  ),
  reader(removeWatches, (tools, { path, type }, { connection }) =>
    demandFound(tools.watches.remove(connection, path, watcherType(type))),
  ),
  reader(setWatches, setAgain),
  reader(setWatches2, setAgain),
];
