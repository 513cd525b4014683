/** Opens a connection or a file of the window as the source of a lens. */

import type { CancelSignal } from '#core/base/signal.ts';
import { createReadAccount } from '#core/client/read-policy.ts';
import { isKeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { TimeSlicer } from '#core/tasks/time-slicer.ts';
import type { ServiceEventEmitFn } from '#app/shared/service/context.ts';
import type { ZnodeTreeSource } from '#app/shared/service/znodes/node-source.ts';
import type { ConnectionsService } from '#app/connections/service/connections-service.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import { createNodeSourceReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import type { MonitoringCommandSender, PlatformAdapters } from '#app/shared/service/ports.ts';
import { createServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import type { NodeSourceRegistry } from '#app/sources/service/source-registry.ts';
import { SessionQueryCache } from '../../sessions/service/session-query-cache.ts';
import { createLensSourceForLiveEnsemble, createLensSourceForOpenedFile } from './lens-source.ts';
import type { LensZnodeSource } from '../core/kit/reader.ts';
import type { CustomLensFolder } from './lens-registry.ts';

export interface LensHandlerDeps {
  readonly ports: Pick<PlatformAdapters, 'clock'>;
  readonly lensFolder: CustomLensFolder | undefined;
  readonly askServer: MonitoringCommandSender;
  readonly askAdmin: MonitoringCommandSender;
  readonly connections: ConnectionsService;
  readonly sources: NodeSourceRegistry;
  readonly emit: ServiceEventEmitFn;
}

type SourceParams = Pick<CommandParams<'lenses.read'>, 'connectionId' | 'subscription' | 'sessionsMaxAgeMs'>;

export function createSourceOpener({ ports, askServer, askAdmin, connections, sources }: LensHandlerDeps) {
  const caches = new WeakMap<ActiveEnsembleConnection, SessionQueryCache>();
  return async (
    { connectionId, subscription, sessionsMaxAgeMs = 0 }: SourceParams,
    signal: CancelSignal,
    source: ZnodeTreeSource,
  ): Promise<LensZnodeSource> => {
    const connection = connections.find(connectionId);
    const isPartial = sources.files.find(connectionId)?.pointInTime?.isPartial === true;
    if (connection === undefined)
      return {
        ...(await createLensSourceForOpenedFile(source, signal)),
        isPartial,
        slicer: new TimeSlicer(ports.clock, signal),
      };
    const cache = caches.get(connection) ?? new SessionQueryCache();
    caches.set(connection, cache);
    const queries = createServerQueryDeps(connection, askServer, ports.clock, askAdmin, createReadAccount('report'));
    const nodes = createNodeSourceReadOperations(source, signal);
    const watchChildren = async (path: string, stat: Stat): Promise<void> => {
      await nodes.names(path, stat).catch((error: unknown) => {
        if (!isKeeperError(error, 'NoNode', 'NoAuth')) throw error;
      });
    };
    return {
      ...createLensSourceForLiveEnsemble(nodes, queries, signal),
      ...(subscription && { watchChildren }),
      owners: async (sessions) =>
        (await cache.lookUpSessions({ ...queries, getMaxAgeMs: () => sessionsMaxAgeMs }, sessions)).at,
    };
  };
}
