/** Maps the `connections.*` calls to the connections service. */

import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { ConnectionsService } from './connections-service.ts';

/** Creates the `connections.*` handlers that need a ZooKeeper session. Listing and closing are handled elsewhere. */
export function createConnectionHandlers(
  connections: ConnectionsService,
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
      connection.writePermit.set(allowed);
      return connection.state();
    },
    'connections.open': ({ profileId, isIndirect }) => connections.open(profileId, isIndirect),
    'connections.reopen': ({ connectionId }) => connections.reopen(connectionId),
    'connections.allowReadOnlyServer': ({ connectionId }) => connections.allowReadOnlyServer(connectionId),
    'connections.createChroot': ({ connectionId }, { signal }) => connections.createChroot(connectionId, signal),
    'connections.closeImpact': ({ connectionId }, { signal }) => connections.previewSessionEnd(connectionId, signal),
    'connections.addAuth': async ({ connectionId, scheme, user, secret }, { signal }) => {
      await connections.addAuth(connectionId, { scheme, user, secret }, signal);
      return null;
    },
  };
}
