/** Reads znodes from a running ensemble through the session of an open connection. It implements `ZnodeTreeSource`. */

import type { Clock } from '#core/base/clock.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { ReadAccount } from '#core/client/read-policy.ts';
import type { ReadPurpose } from '#core/model/read-cost.ts';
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

export interface LiveSourceOptions {
  readonly payer: ReadPurpose | ReadAccount;
  /** Whether the requests wait for the connection's scheduler. */
  readonly isBulk?: boolean;
  readonly getWatcher?: WatcherProvider;
  readonly watchesStats?: boolean;
}

export const getSourceClient = (
  { client }: ActiveEnsembleConnection,
  { payer, isBulk }: LiveSourceOptions,
): ZooKeeper => (isBulk === true ? client.bulk : client).forPurpose(payer);

export function createZnodeSourceForLiveEnsemble(
  deps: LiveEnsembleZnodeSourceDeps,
  connection: ActiveEnsembleConnection,
  sourceOptions: LiveSourceOptions,
): ZnodeTreeSource {
  const { payer, getWatcher, isBulk = false, watchesStats = false } = sourceOptions;
  const nowMs = (): number => deps.ports.clock.monotonicMs();
  const getReader = () => ({ client: getSourceClient(connection, sourceOptions), notes: connection.notes });
  const purpose = typeof payer === 'string' ? payer : payer.purpose;
  // The user is waiting for the rows, and the screen bounds their number, so they need not wait for the scheduler.
  const getRowReader = () => ({ client: connection.client.forPurpose(payer), notes: connection.notes });
  return {
    scheduler: isBulk ? connection.client.scheduler : undefined,
    readPolicy: connection.client.readPolicy,
    purpose,
    getTraits: () => connection.client.capabilities,
    children: (path, options, signal) =>
      listChildren(getReader(), path, { ...options, purpose, getWatcher }, nowMs(), signal),
    readRowStats: (paths, signal) =>
      readZnodeStatsForTreeRows(getRowReader(), () => getSessionIdentities(deps, connection), paths, nowMs(), signal),
    read: (path, signal, newest, stat) =>
      newest === true
        ? readNodeValueAfterSync(connection, path, signal, getWatcher, stat)
        : readNodeValue(getReader(), path, signal, getWatcher, stat),
    stat: (path, signal) => readNodeStat(getReader(), path, signal, watchesStats ? getWatcher : undefined),
    acl: (path, signal) => readAclWithRights(deps, connection, path, signal, getReader().client),
    toTransferSide: (path) => ({ kind: 'live', connectionId: connection.id, path }),
  };
}
