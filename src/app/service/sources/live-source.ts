/** Reads znodes from a running ensemble through the session of an open connection. It implements `ZnodeTreeSource`. */

import type { Clock } from '../../../core/base/clock.ts';
import { readAclWithRights } from '../acl/acl-service.ts';
import { getSessionIdentities, type SessionIdentityLookupDeps } from '../acl/identities.ts';
import type { ActiveEnsembleConnection } from '../connections/open-connection.ts';
import { readNodeValueAfterSync, readNodeValue, readNodeStat } from '../nodes/read-write.ts';
import { refreshCachedNodeAcl } from '../nodes/remember-acl.ts';
import { listChildren } from '../tree/children.ts';
import { readZnodeStatsForTreeRows } from '../tree/row-stats.ts';
import type { ZnodeTreeSource } from './node-source.ts';

export interface LiveEnsembleZnodeSourceDeps extends SessionIdentityLookupDeps {
  readonly ports: { readonly clock: Clock };
}

export function createZnodeSourceForLiveEnsemble(
  deps: LiveEnsembleZnodeSourceDeps,
  connection: ActiveEnsembleConnection,
): ZnodeTreeSource {
  const nowMs = (): number => deps.ports.clock.monotonicMs();
  return {
    getTraits: () => connection.client.capabilities,
    children: (path, options, signal) => listChildren(connection, path, options, nowMs(), signal),
    readRowStats: (paths, signal) =>
      readZnodeStatsForTreeRows(connection, () => getSessionIdentities(deps, connection), paths, nowMs(), signal),
    async read(path, watch, signal, newest) {
      const value = await (newest === true ? readNodeValueAfterSync : readNodeValue)(connection, path, watch, signal);
      // A watched znode is open in a tab. Remember its ACL, because the tab offers to recreate the znode if it is
      // deleted.
      if (watch) refreshCachedNodeAcl(connection, path, value.stat);
      return value;
    },
    stat: (path, signal) => readNodeStat(connection, path, signal),
    acl: (path, signal) => readAclWithRights(deps, connection, path, signal),
    toTransferSide: (path) => ({ kind: 'live', connectionId: connection.id, path }),
  };
}
