/** A znode source that records each read as a dependency of a subscription. */

import type { ZooKeeper } from '../../../core/client/api.ts';
import { isNoAuthError } from '../../../core/client/znode-existence.ts';
import { isKeeperError } from '../../../core/model/errors.ts';
import type { Stat } from '../../../core/model/stat.ts';
import { mapWithConcurrency } from '../../../core/tasks/pool.ts';
import type { TreeRowStat } from '../../contract/nodes.ts';
import type { ZnodeTreeSource } from '../sources/node-source.ts';
import { MAX_CONCURRENT_ROWS } from '../tree/row-stats.ts';
import type { SubscriptionReads } from './subscription-reads.ts';
import type { WatcherProvider } from './subscription-watches.ts';

export interface SubscribedSourceDeps {
  readonly source: ZnodeTreeSource;
  readonly reads: SubscriptionReads;
  readonly getClient: () => ZooKeeper;
  readonly getWatcher: WatcherProvider;
}

const observe = ({ stat }: { readonly stat: Stat }): Stat => stat;

/** Sends a read. A read of a missing znode sets no watch, so an `exists` request then waits for its creation. */
async function readOrWatchCreation<T>(
  { getClient, getWatcher }: SubscribedSourceDeps,
  path: string,
  send: () => Promise<T>,
): Promise<T> {
  try {
    return await send();
  } catch (error) {
    const watch = isKeeperError(error, 'NoNode') ? getWatcher(path) : undefined;
    if (watch === undefined) throw error;
    const wasCreated = await getClient()
      .exists(path, { watch })
      .then(({ stat }) => stat !== null, isNoAuthError);
    if (wasCreated) return send();
    throw error;
  }
}

export function createSubscribedSource(deps: SubscribedSourceDeps): ZnodeTreeSource {
  const { source, reads } = deps;
  return {
    ...source,
    children: (path, options, signal) =>
      reads.read({
        name: `children ${options.wideAbove}`,
        path,
        aspect: 'children',
        send: () => readOrWatchCreation(deps, path, () => source.children(path, options, signal)),
        observe,
        countBytes: (result) => (result.kind === 'listed' ? result.names.length : 0),
      }),
    read: (path, signal, newest) =>
      reads.read({
        name: 'data',
        path,
        aspect: 'stat',
        send: () => readOrWatchCreation(deps, path, () => source.read(path, signal, newest)),
        observe,
        countBytes: ({ stat }) => stat.dataLength,
      }),
    stat: (path, signal) =>
      reads.read({
        name: 'stat',
        path,
        aspect: 'stat',
        send: () => source.stat(path, signal),
        observe: (result) => result?.stat ?? 'missing',
      }),
    acl: (path, signal) =>
      reads.read({ name: 'acl', path, aspect: 'acl', send: () => source.acl(path, signal), observe }),
    readRowStats: (paths, signal) =>
      mapWithConcurrency(paths, MAX_CONCURRENT_ROWS, signal, (path) =>
        reads.read({
          name: 'row',
          path,
          aspect: 'stat',
          send: async () => (await source.readRowStats([path], signal))[0] as TreeRowStat,
          observe: ({ stat, error }) => stat ?? (error === 'NoAuth' ? 'denied' : 'missing'),
        }),
      ),
  };
}
