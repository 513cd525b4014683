/** Reads znodes from a running ensemble through the session of an open connection. It implements `ZnodeTreeSource`. */

import type { Clock } from '#core/base/clock.ts';
import { readAclWithRights } from '../../acl/service/acl-service.ts';
import { getSessionIdentities, type SessionIdentityLookupDeps } from '../../connections/service/identities.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import { readNodeValueAfterSync, readNodeValue, readNodeStat } from '../../znodes/service/read-write.ts';
import { listChildren } from '../../tree/service/children.ts';
import { readZnodeStatsForTreeRows } from '../../tree/service/row-stats.ts';
import type { ZnodeTreeSource } from '../../shared/service/znodes/node-source.ts';
import type { WatcherProvider } from '../../subscriptions/service/subscription-watches.ts';

export interface LiveEnsembleZnodeSourceDeps extends SessionIdentityLookupDeps {
  readonly ports: { readonly clock: Clock };
}

export function createZnodeSourceForLiveEnsemble(
  deps: LiveEnsembleZnodeSourceDeps,
  connection: ActiveEnsembleConnection,
  getWatcher?: WatcherProvider,
  watchesStats = false,
): ZnodeTreeSource {
  const nowMs = (): number => deps.ports.clock.monotonicMs();
  return {
    getTraits: () => connection.client.capabilities,
    children: (path, options, signal) => listChildren(connection, path, { ...options, getWatcher }, nowMs(), signal),
    readRowStats: (paths, signal) =>
      readZnodeStatsForTreeRows(connection, () => getSessionIdentities(deps, connection), paths, nowMs(), signal),
    read: (path, signal, newest) =>
      (newest === true ? readNodeValueAfterSync : readNodeValue)(connection, path, signal, getWatcher),
    stat: (path, signal) => readNodeStat(connection, path, signal, watchesStats ? getWatcher : undefined),
    acl: (path, signal) => readAclWithRights(deps, connection, path, signal),
    toTransferSide: (path) => ({ kind: 'live', connectionId: connection.id, path }),
  };
}
