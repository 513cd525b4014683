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
import type { SubscriptionPolicy } from '../../subscriptions/service/tracked-read.ts';

export interface LiveEnsembleZnodeSourceDeps extends SessionIdentityLookupDeps {
  readonly ports: { readonly clock: Clock };
}

export function createZnodeSourceForLiveEnsemble(
  deps: LiveEnsembleZnodeSourceDeps,
  connection: ActiveEnsembleConnection,
  getWatcher?: WatcherProvider,
  { watchesStats = false, isBulk = false }: Pick<SubscriptionPolicy, 'watchesStats' | 'isBulk'> = {},
): ZnodeTreeSource {
  const nowMs = (): number => deps.ports.clock.monotonicMs();
  const getReader = () => (isBulk ? { client: connection.client.bulk, notes: connection.notes } : connection);
  return {
    scheduler: isBulk ? connection.client.scheduler : undefined,
    getTraits: () => connection.client.capabilities,
    children: (path, options, signal) => listChildren(getReader(), path, { ...options, getWatcher }, nowMs(), signal),
    readRowStats: (paths, signal) =>
      readZnodeStatsForTreeRows(connection, () => getSessionIdentities(deps, connection), paths, nowMs(), signal),
    read: (path, signal, newest, replyBytes) =>
      newest === true
        ? readNodeValueAfterSync(connection, path, signal, getWatcher)
        : readNodeValue(getReader(), path, signal, getWatcher, replyBytes),
    stat: (path, signal) => readNodeStat(getReader(), path, signal, watchesStats ? getWatcher : undefined),
    acl: (path, signal) => readAclWithRights(deps, connection, path, signal, getReader().client),
    toTransferSide: (path) => ({ kind: 'live', connectionId: connection.id, path }),
  };
}
