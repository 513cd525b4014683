/** Reads the stats from which a window finds unread changes, and recognizes the app's own writes among them. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { ReadWithheldError } from '#core/client/read-policy.ts';
import { KeeperError } from '#core/model/errors.ts';
import { prependChroot } from '#core/model/znode-path.ts';
import { isSameTarget } from '../../connections/contract/target.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { OwnWrites } from '../../connections/service/own-writes.ts';
import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { ObservedChange, unreadCommands } from '../contract/unread.ts';
import { SeenFavourites, type SeenFavouritesDeps } from './seen-favourites.ts';

/** Returns an empty list if the znode's state stays unknown. */
async function readStat(client: ZooKeeper, path: string, signal: CancelSignal) {
  try {
    const { stat, reply } = await client.exists(path, { signal });
    return [{ path, stat, zxid: reply.zxid }];
  } catch (error) {
    if (error instanceof KeeperError || error instanceof ReadWithheldError) return [];
    throw error;
  }
}

function isOwnChange(writes: OwnWrites, chroot: string, { path, kind, stamp }: ObservedChange): boolean {
  if (kind === 'deleted') return writes.hasDeleted(prependChroot(chroot, path), stamp.czxid);
  if (kind === 'aclChanged') return writes.hasSetAcl(prependChroot(chroot, path), stamp);
  return writes.hasTransaction(stamp.mzxid);
}

export function createUnreadHandlers(
  deps: SeenFavouritesDeps & { readonly connections: ConnectionsService },
): CommandHandlersFor<keyof typeof unreadCommands> {
  const { connections } = deps;
  const favourites = new SeenFavourites(deps);

  return {
    async 'unread.load'({ connectionId, knownLineage }, { signal }) {
      const connection = connections.get(connectionId);
      await connection.binding.pendingCheck;
      const { lineage = '' } = connection.target;
      return { lineage, favourites: lineage === knownLineage ? [] : await favourites.load(connection, signal) };
    },
    async 'unread.save'({ connectionId, ...change }) {
      await favourites.save(connections.get(connectionId), change);
      return null;
    },
    async 'unread.readStats'({ connectionId, paths }, { signal }) {
      const client = connections.get(connectionId).client.forPurpose('poll');
      return (await client.scheduler.map(paths, signal, (path) => readStat(client, path, signal))).flat();
    },
    'unread.findOwn'({ connectionId, changes }) {
      const { target } = connections.get(connectionId);
      // Another connection can lead to the same ensemble, with another login or chroot.
      const writers = connections
        .list()
        .map((state) => connections.get(state.connectionId))
        .filter((other) => isSameTarget({ ...other.target, chroot: target.chroot }, target));
      return changes.map((change) => writers.some(({ ownWrites }) => isOwnChange(ownWrites, target.chroot, change)));
    },
  };
}
