/** A znode source that records each read as a dependency of a subscription. */

import type { ZooKeeper } from '#core/client/api.ts';
import { isNoAuthError } from '#core/client/znode-existence.ts';
import { isKeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { hasAspectChanged } from '#core/model/znode-aspect.ts';
import type { NodeReadResult, TreeRowStat } from '../../znodes/contract/nodes.ts';
import { getServerZxidAndTimeOfReply } from '../../connections/service/read-info.ts';
import type { ZnodeTreeSource } from '../../shared/service/znodes/node-source.ts';
import type { SubscriptionReads } from '../../subscriptions/service/subscription-reads.ts';
import type { WatcherProvider } from '../../subscriptions/service/subscription-watches.ts';

export interface SubscribedSourceDeps {
  readonly source: ZnodeTreeSource;
  readonly reads: SubscriptionReads;
  readonly getClient: () => ZooKeeper;
  readonly getWatcher: WatcherProvider;
}

/** For smaller data, another round trip costs more than reading the data again. */
const MIN_REUSED_DATA_BYTES = 16 * 1_024;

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

/** Reads data again. Large data is reused with its current stat if only the znode's children have changed. */
async function rereadData(
  { getClient, getWatcher }: SubscribedSourceDeps,
  outdated: Promise<NodeReadResult>,
  read: (stat?: Stat) => Promise<NodeReadResult>,
): Promise<NodeReadResult> {
  const earlier = await outdated.catch(() => null);
  if (earlier === null || earlier.stat.dataLength < MIN_REUSED_DATA_BYTES) return read();
  const { path, data } = earlier;
  const { stat, reply } = await getClient().exists(path, { watch: getWatcher(path) });
  if (stat?.mzxid !== earlier.stat.mzxid || hasAspectChanged('acl', earlier.stat, stat)) return read(stat ?? undefined);
  return { path, data, stat, read: getServerZxidAndTimeOfReply(reply) };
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
    read: (path, signal, newest, knownStat) =>
      reads.read<NodeReadResult>({
        name: 'data',
        path,
        aspect: 'stat',
        send(outdated, lastStat) {
          // A click waits for no stat. An older one still tells the policy whether the read is large.
          const read = (stat = knownStat ?? (source.purpose === 'interactive' ? lastStat : undefined)) =>
            readOrWatchCreation(deps, path, () => source.read(path, signal, newest, stat));
          return outdated === undefined ? read() : rereadData(deps, outdated, read);
        },
        observe,
        getContent: ({ data, read }) => ({ data, seenAtZxid: read.zxid }),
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
      reads.read({
        name: 'acl',
        path,
        aspect: 'acl',
        send: () => source.acl(path, signal),
        observe,
        getContent: ({ acl, read }) => ({ acl, seenAtZxid: read.zxid }),
      }),
    readRowStats: (paths, signal) =>
      Promise.all(
        paths.map((path) =>
          reads.read({
            name: 'row',
            path,
            aspect: 'stat',
            send: async () => (await source.readRowStats([path], signal))[0] as TreeRowStat,
            observe: ({ stat, error }) => stat ?? (error === 'NoAuth' ? 'denied' : 'missing'),
          }),
        ),
      ),
  };
}
