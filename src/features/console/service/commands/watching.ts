/** The console commands that add, remove and follow long-lived watches. */

import { onCancel } from '../../../../core/base/signal.ts';
import type { WatchedEvent, Watcher } from '../../../../core/client/api.ts';
import { ErrorCode } from '../../../../core/model/error-code.ts';
import { KeeperError, ZooError } from '../../../../core/model/errors.ts';
import { AddWatchMode, EventType, eventName, WatcherType } from '../../../../core/model/watch.ts';
import { joinPath } from '../../../../core/model/zpath.ts';
import { createCancel, pause, throwIfCancelled } from '../../../../core/tasks/cancel.ts';
import { RecentMap } from '../../../../app/service/util/recent-map.ts';
import { misuse } from '../console-error.ts';
import { listParts, pathPart } from '../formats.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import type { StandingWatch } from '../shell-state.ts';
import { depthBelow } from '../walking.ts';
import { repeat } from './scripting.ts';

const COUNTED_PATHS_MAX = 10_000;
/** The delay before `child_watch` lists the children again. It limits the request rate when they change constantly. */
const RELIST_AFTER_MS = 200;
const TYPES = [
  ['-c', WatcherType.Children],
  ['-d', WatcherType.Data],
  ['-p', WatcherType.Persistent],
  ['-r', WatcherType.PersistentRecursive],
] as const;

function addWatch(call: Invocation): Promise<void> {
  const mode = call.args.text('-m').toUpperCase() || 'PERSISTENT_RECURSIVE';
  if (mode !== 'PERSISTENT' && mode !== 'PERSISTENT_RECURSIVE')
    throw misuse('oneOf', { flags: 'PERSISTENT, PERSISTENT_RECURSIVE' });
  return call.client.addWatch(call.path(), AddWatchMode[mode], call.state.watcher, call.reading);
}

function removeWatches(call: Invocation): Promise<void> {
  const type = TYPES.find(([flag]) => call.args.on(flag))?.[1] ?? WatcherType.Any;
  return call.client.removeWatches(call.path(), null, type, { signal: call.signal, local: call.args.on('-l') });
}

function printWatches(call: Invocation): void {
  const { state, args } = call;
  if (!args.has('on|off'))
    return call.result(`printwatches is ${state.printWatches ? 'on' : 'off'}`, { printwatches: state.printWatches });
  if (!/^(?:on|off)$/i.test(args.text('on|off'))) throw misuse('oneOf', { flags: 'on, off' });
  state.printWatches = args.text('on|off').toLowerCase() === 'on';
}

/** Creates a watcher that reports only znode changes, and ignores session events and the removal of the watch. */
const ofChanges =
  (heard: (path: string, event: WatchedEvent) => void): Watcher =>
  (event) => {
    if (event.path !== null && eventName(event.type).startsWith('Node')) heard(event.path, event);
  };

function printChange(call: Invocation, path: string, { type, zxid }: WatchedEvent): void {
  const atMs = call.host.clock.wallMs();
  const event = eventName(type);
  call.result(
    [`${call.host.machine.timeText(atMs)}  ${event.padEnd(15)}  `, pathPart(path)],
    { atMs, event, path, zxid },
    'event',
  );
}

/**
 * Removes a watch and ignores failures, because the end of the session or `removewatches` may have removed it already.
 */
async function unwatch({ client }: Invocation, path: string, watcher: Watcher): Promise<void> {
  await client.removeWatches(path, watcher, WatcherType.Any, { local: true }).catch((error: unknown) => {
    if (!(error instanceof ZooError)) throw error;
  });
}

async function tail(call: Invocation): Promise<void> {
  const { client } = call;
  const root = call.path();
  let left = call.args.integer(1, '-n') ?? Infinity;
  const over = createCancel(call.signal);
  const printer = ofChanges((path, event) => {
    if (left-- > 0) printChange(call, path, event);
    if (left === 0) over.cancel();
  });
  const watcher: Watcher = (event) => {
    if (event.type !== EventType.PersistentWatchRemoved || over.signal.aborted) return printer(event);
    call.note('watchLost');
    over.cancel();
  };
  const stop = client.stateChanges.on(({ state }) => {
    if (state === 'connected') call.note('gapInWatch');
    else if (state !== 'connecting' && state !== 'connectedReadOnly') over.cancel();
  });
  try {
    await client.addWatch(root, AddWatchMode.PERSISTENT_RECURSIVE, watcher, call.reading);
    call.note('following', { path: root });
    if (!over.signal.aborted) await new Promise<void>((resolve) => void onCancel(over.signal, resolve));
  } finally {
    stop();
    over.release();
    await unwatch(call, root, watcher);
  }
  throwIfCancelled(call.signal);
  if (client.failure !== null) throw client.failure;
}

async function startCounting(call: Invocation, root: string): Promise<StandingWatch> {
  const prints = call.args.on('debug');
  const depth = call.args.integer(-1, 'depth') ?? -1;
  const counts = new RecentMap<string, number>(COUNTED_PATHS_MAX);
  const watcher = ofChanges((path, event) => {
    if (depth >= 0 && depthBelow(root, path) > depth + 1) return;
    counts.set(path, (counts.get(path) ?? 0) + 1);
    if (prints) printChange(call, path, event);
  });
  await call.client.addWatch(root, AddWatchMode.PERSISTENT_RECURSIVE, watcher, call.reading);
  return { watcher, counts };
}

async function watch(call: Invocation): Promise<void> {
  const {
    args,
    state: { standing },
  } = call;
  const action = args.text('start|stop|stats');
  const root = call.path();
  if (!['start', 'stop', 'stats'].includes(action)) throw misuse('oneOf', { flags: 'start, stop, stats' });
  const present = standing.get(root);
  if (present === undefined && action !== 'start') throw new KeeperError(ErrorCode.NoWatcher, root);
  if (present !== undefined && action === 'stats') {
    // For `watch stats`, the last two arguments are the repeat count and the interval in seconds.
    return repeat(call, args.integer(0, 'debug') ?? 1, 1_000 * (args.integer(0, 'depth') ?? 1), () => {
      for (const path of present.counts.keys().sort())
        call.result([pathPart(path), `: ${present.counts.get(path)}`], { path, count: present.counts.get(path) });
    });
  }
  standing.delete(root);
  if (present !== undefined) await unwatch(call, root, present.watcher);
  if (action === 'start') standing.set(root, await startCounting(call, root));
}

async function childWatch(call: Invocation): Promise<void> {
  const { standing } = call.state;
  const path = call.path();
  const verbose = call.args.on('verbose');
  const key = `children of ${path}`;
  if (standing.delete(key)) return call.note('watchEnded', { path });
  const list = async (): Promise<void> => {
    if (standing.get(key)?.watcher !== watcher) return;
    const children = (await call.client.getChildren(path, { watch: watcher })).children.toSorted();
    const names = verbose ? [' ', ...listParts(children.map((name) => pathPart(joinPath(path, name), name)))] : [];
    call.result(
      [pathPart(path), `: ${children.length}`, ...names],
      { path, count: children.length, ...(verbose ? { children } : {}) },
      'event',
    );
  };
  const listOrEnd = (): Promise<void> =>
    list().catch((error: unknown) => {
      standing.delete(key);
      throw error;
    });
  const watcher = ofChanges(
    () =>
      void pause(call.host.clock, RELIST_AFTER_MS)
        .then(listOrEnd)
        .catch(() => call.note('watchEnded', { path })),
  );
  standing.set(key, { watcher, counts: new RecentMap(0) });
  await listOrEnd();
}

export const watchingCommands: CommandGroup = {
  tail: { usage: '[-n events] [path]', run: tail },
  addWatch: { usage: '[-m mode] path', run: addWatch },
  removewatches: { usage: 'path [-c] [-d] [-p] [-r] [-a] [-l]', run: removeWatches },
  printwatches: { usage: '[on|off]', needs: 'nothing', run: printWatches },
  watch: { usage: 'start|stop|stats path [debug] [depth]', run: watch },
  child_watch: { usage: 'path [verbose]', run: childWatch },
};
