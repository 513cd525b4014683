/** The console commands that add, remove and follow long-lived watches. */

import { onCancel } from '#core/base/signal.ts';
import type { WatchedEvent, Watcher } from '#core/client/api.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError, ZooError } from '#core/model/errors.ts';
import { isWideParent } from '#core/model/read-cost.ts';
import { AddWatchMode, EventType, getWatchEventName, WatcherType } from '#core/model/watch.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { createCancelSource, cancellableSleep, throwIfCancelled } from '#core/tasks/cancel.ts';
import { LruMap } from '#app/shared/service/util/lru-map.ts';
import { createUsageError } from '../console-error.ts';
import { formatSegmentList, toZnodeLinkSegment } from '../formats.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import type { ActiveConsoleWatch } from '../shell-state.ts';
import { getRelativeDepth } from '../traversal.ts';
import { repeatWithDelay } from './scripting.ts';
import { BASIC_COMMAND_USAGES } from './basic-usages.ts';

const MAX_COUNTED_PATHS = 10_000;
/** The delay before `child_watch` lists the children again. It limits the request rate when they change constantly. */
const RELIST_DELAY_MS = 200;
/** A long list is requested less often, at about a megabyte of typical names per second. */
const RELISTED_NAMES_PER_MS = 16;
const WIDE_PARENT_POLL_MS = 1_000;
const WATCHER_TYPE_FLAGS = [
  ['-c', WatcherType.Children],
  ['-d', WatcherType.Data],
  ['-p', WatcherType.Persistent],
  ['-r', WatcherType.PersistentRecursive],
] as const;

/**
 * Sends the check of the permission together with the watch, so that it delays no event. The check goes first, so no
 * reply is missing once the watch is set.
 */
async function addCheckedWatch(
  call: CommandInvocation,
  path: string,
  mode: AddWatchMode,
  watcher: Watcher,
): Promise<void> {
  const { client, readOptions } = call;
  const [stat] = await Promise.all([
    getStatIfReadable(client, path, readOptions),
    client.addWatch(path, mode, watcher, readOptions),
  ]);

  // The servers that deny `exists` are those that send no events for an unreadable znode. They accept the watch anyway.
  if (stat === undefined) call.warn('watchUnreadable', { path });
}

async function addRecursiveWatch(call: CommandInvocation, root: string, watcher: Watcher): Promise<void> {
  await addCheckedWatch(call, root, AddWatchMode.PERSISTENT_RECURSIVE, watcher);
  if (!call.client.capabilities.recursiveEventsHaveExactPath) call.warn('inexactEventPaths', { path: root });
}

async function addWatch(call: CommandInvocation): Promise<void> {
  const mode = call.args.text('-m').toUpperCase() || 'PERSISTENT_RECURSIVE';
  if (mode !== 'PERSISTENT' && mode !== 'PERSISTENT_RECURSIVE')
    throw createUsageError('oneOf', { flags: 'PERSISTENT, PERSISTENT_RECURSIVE' });
  if (mode === 'PERSISTENT_RECURSIVE') return addRecursiveWatch(call, call.path(), call.state.watcher);
  return addCheckedWatch(call, call.path(), AddWatchMode.PERSISTENT, call.state.watcher);
}

function removeWatches(call: CommandInvocation): Promise<void> {
  const type = WATCHER_TYPE_FLAGS.find(([flag]) => call.args.isEnabled(flag))?.[1] ?? WatcherType.Any;
  return call.client.removeWatches(call.path(), null, type, { signal: call.signal, local: call.args.isEnabled('-l') });
}

function printWatches(call: CommandInvocation): void {
  const { state, args } = call;
  if (!args.has('on|off'))
    return call.printResult(`printwatches is ${state.printWatches ? 'on' : 'off'}`, {
      printwatches: state.printWatches,
    });
  if (!/^(?:on|off)$/i.test(args.text('on|off'))) throw createUsageError('oneOf', { flags: 'on, off' });
  state.printWatches = args.text('on|off').toLowerCase() === 'on';
}

/** Creates a watcher that reports only znode changes, and ignores session events and the removal of the watch. */
const createChangeWatcher =
  (onChange: (path: string, event: WatchedEvent) => void): Watcher =>
  (event) => {
    if (event.path !== null && getWatchEventName(event.type).startsWith('Node')) onChange(event.path, event);
  };

function printChange(call: CommandInvocation, root: string, path: string, { type, zxid }: WatchedEvent): void {
  const orDescendant = path === root && !call.client.capabilities.recursiveEventsHaveExactPath;
  const atMs = call.host.clock.wallMs();
  const event = getWatchEventName(type);
  call.printResult(
    [
      `${call.host.machine.timeText(atMs)}  ${event.padEnd(15)}  `,
      toZnodeLinkSegment(path),
      ...(orDescendant ? [` ${call.text('orDescendant')}`] : []),
    ],
    { atMs, event, path, zxid, ...(orDescendant && { orDescendant }) },
    'event',
  );
}

/**
 * Removes a watch and ignores failures, because the end of the session or `removewatches` may have removed it already.
 */
async function unwatch({ client }: CommandInvocation, path: string, watcher: Watcher): Promise<void> {
  await client.removeWatches(path, watcher, WatcherType.Any, { local: true }).catch((error: unknown) => {
    if (!(error instanceof ZooError)) throw error;
  });
}

async function tail(call: CommandInvocation): Promise<void> {
  const { client } = call;
  const root = call.path();
  let remaining = call.args.integer(1, '-n') ?? Infinity;
  const tailEnd = createCancelSource(call.signal);
  const printer = createChangeWatcher((path, event) => {
    if (remaining-- > 0) printChange(call, root, path, event);
    if (remaining === 0) tailEnd.cancel();
  });
  const watcher: Watcher = (event) => {
    if (event.type !== EventType.PersistentWatchRemoved || tailEnd.signal.aborted) return printer(event);
    call.note('watchLost');
    tailEnd.cancel();
  };
  const stop = client.stateChanges.on(({ state }) => {
    if (state === 'connected') call.note('gapInWatch');
    else if (state !== 'connecting' && state !== 'connectedReadOnly') tailEnd.cancel();
  });
  try {
    await addRecursiveWatch(call, root, watcher);
    call.note('following', { path: root });
    if (!tailEnd.signal.aborted) await new Promise<void>((resolve) => void onCancel(tailEnd.signal, resolve));
  } finally {
    stop();
    tailEnd.release();
    await unwatch(call, root, watcher);
  }
  throwIfCancelled(call.signal);
  if (client.failure !== null) throw client.failure;
}

async function startCounting(call: CommandInvocation, root: string): Promise<ActiveConsoleWatch> {
  const prints = call.args.isEnabled('debug');
  const depth = call.args.integer(-1, 'depth') ?? -1;
  const counts = new LruMap<string, number>(MAX_COUNTED_PATHS);
  const watcher = createChangeWatcher((path, event) => {
    if (depth >= 0 && getRelativeDepth(root, path) > depth + 1) return;
    counts.set(path, (counts.get(path) ?? 0) + 1);
    if (prints) printChange(call, root, path, event);
  });
  await addRecursiveWatch(call, root, watcher);
  return { watcher, counts };
}

async function watch(call: CommandInvocation): Promise<void> {
  const {
    args,
    state: { activeWatches },
  } = call;
  const action = args.text('start|stop|stats');
  const root = call.path();
  if (!['start', 'stop', 'stats'].includes(action)) throw createUsageError('oneOf', { flags: 'start, stop, stats' });
  const existing = activeWatches.get(root);
  if (existing === undefined && action !== 'start') throw new KeeperError(ErrorCode.NoWatcher, root);
  if (existing !== undefined && action === 'stats') {
    // `watch stats` reuses two positional parameters: `debug` holds the repeat count, and `depth` holds the interval in
    // seconds.
    return repeatWithDelay(call, args.integer(0, 'debug') ?? 1, 1_000 * (args.integer(0, 'depth') ?? 1), () => {
      for (const path of existing.counts.keys().sort())
        call.printResult([toZnodeLinkSegment(path), `: ${existing.counts.get(path)}`], {
          path,
          count: existing.counts.get(path),
        });
      if (existing.counts.size >= MAX_COUNTED_PATHS) call.note('watchStatsLimit', { most: MAX_COUNTED_PATHS });
    });
  }
  activeWatches.delete(root);
  if (existing !== undefined) await unwatch(call, root, existing.watcher);
  if (action === 'start') activeWatches.set(root, await startCounting(call, root));
}

async function childWatch(call: CommandInvocation): Promise<void> {
  const { activeWatches } = call.state;
  const path = call.path();
  const verbose = call.args.isEnabled('verbose');
  const key = `children of ${path}`;
  if (activeWatches.delete(key)) return call.note('watchEnded', { path });

  let count = 0;
  let polledVersion: number | null = null;
  const print = (children: readonly string[]): void => {
    const links = (verbose ? children : []).map((name) => toZnodeLinkSegment(joinPath(path, name), name));
    call.printResult(
      [toZnodeLinkSegment(path), `: ${count}`, ...(verbose ? [' ', ...formatSegmentList(links)] : [])],
      { path, count, ...(verbose ? { children } : {}) },
      'event',
    );
  };

  const list = async (): Promise<void> => {
    if (activeWatches.get(key)?.watcher !== watcher) return;
    const { stat } = await call.client.exists(path);
    if (stat === null) throw new KeeperError(ErrorCode.NoNode, path);
    // Only a listing sets a child watch, so the count of a wide parent is polled.
    if (!verbose && isWideParent(stat.numChildren)) {
      count = stat.numChildren;
      if (polledVersion !== stat.cversion) print([]);
      polledVersion = stat.cversion;
      return listAfter(WIDE_PARENT_POLL_MS);
    }
    const { children } = await call.client.bulk.getChildren(path, { watch: watcher, stat });
    count = children.length;
    print(children.toSorted());
  };

  const listOrStop = (): Promise<void> =>
    list().catch((error: unknown) => {
      activeWatches.delete(key);
      throw error;
    });
  const listAfter = (delayMs: number): void =>
    void cancellableSleep(call.host.clock, delayMs)
      .then(listOrStop)
      .catch(() => call.note('watchEnded', { path }));
  const watcher = createChangeWatcher(() => listAfter(Math.max(RELIST_DELAY_MS, count / RELISTED_NAMES_PER_MS)));

  activeWatches.set(key, { watcher, counts: new LruMap(0) });
  await listOrStop();
}

export const watchCommands: ConsoleCommandGroup = {
  tail: { usage: BASIC_COMMAND_USAGES.tail, run: tail },
  addWatch: { usage: '[-m mode] path', run: addWatch },
  removewatches: { usage: 'path [-c] [-d] [-p] [-r] [-a] [-l]', run: removeWatches },
  printwatches: { usage: '[on|off]', needs: 'nothing', run: printWatches },
  watch: { usage: 'start|stop|stats path [debug] [depth]', run: watch },
  child_watch: { usage: 'path [verbose]', run: childWatch },
};
