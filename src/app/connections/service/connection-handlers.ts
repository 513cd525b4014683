/** Maps the `connections.*` calls to the connections service. */

import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { ConnectionsService } from './connections-service.ts';
import type { WindowConnections } from './window-connections.ts';

/** Creates the `connections.*` handlers that need a ZooKeeper session. Listing and closing are handled elsewhere. */
export function createConnectionHandlers(
  connections: ConnectionsService,
  windows: WindowConnections,
): CommandHandlersFor<
  | 'connections.open'
  | 'connections.reopen'
  | 'connections.allowReadOnlyServer'
  | 'connections.createChroot'
  | 'connections.closeImpact'
  | 'connections.addAuth'
  | 'connections.allowWrites'
  | 'connections.resumeLargeReads'
  | 'connections.declineHugeLists'
  | 'window.setClosedConnections'
> {
  return {
    'connections.resumeLargeReads': ({ connectionId }) => {
      connections.get(connectionId).scheduler.readPolicy.backoff.reset();
      return null;
    },
    'connections.declineHugeLists': ({ connectionId }) => {
      connections.find(connectionId)?.scheduler.readPolicy.declineHugeLists();
      return null;
    },
    'connections.allowWrites': ({ connectionId, allowed }) => {
      const connection = connections.get(connectionId);
      connection.allowWrites(allowed);
      return connection.state();
    },
    'connections.open': ({ profileId, isIndirect }) => connections.open(profileId, isIndirect),
    'connections.reopen': ({ connectionId, checksTarget }) => connections.reopen(connectionId, checksTarget),
    'connections.allowReadOnlyServer': ({ connectionId }) => connections.allowReadOnlyServer(connectionId),
    'connections.createChroot': ({ connectionId }, { signal }) => connections.createChroot(connectionId, signal),
    'connections.closeImpact': async ({ connectionId }, { signal, caller }) => ({
      ...(await connections.previewSessionEnd(connectionId, signal)),
      ...(windows.isShownElsewhere(caller, connectionId) && { isShownElsewhere: true }),
    }),
    'window.setClosedConnections': ({ connectionIds }, { caller }) => {
      windows.setClosed(caller, connectionIds);
      return null;
    },
    'connections.addAuth': async ({ connectionId, scheme, user, secret }, { signal }) => {
      await connections.addAuth(connectionId, { scheme, user, secret }, signal);
      return null;
    },
  };
}
