/** Defines how maintenance operations reach the individual servers of an ensemble. */

import type { AccessSettings } from '../../../app/contract/access.ts';
import { withRequestLogging } from '../../../app/service/cluster/cluster-poll.ts';
import type { ActiveEnsembleConnection } from '../../../app/service/connections/open-connection.ts';
import type { MonitoringCommandSender } from '../../../app/service/ports.ts';
import type { SharedBackendServices } from '../../../app/service/service-graph.ts';
import type { Clock } from '../../../core/base/clock.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import { openConnectionSession } from '../../../app/service/connections/sessions.ts';

export interface EnsembleProbe {
  readonly clock: Clock;
  /** The addresses to query first. The other members are found in the configuration. */
  readonly servers: readonly ServerAddress[];
  /** The settings of the route. A restart command needs them with an explicit Kubernetes context and namespace. */
  readonly access?: AccessSettings | undefined;
  readonly usesTls: boolean;
  /** Returns why the ensemble must not be changed now, or null if it may. */
  readonly checkWrite?: ActiveEnsembleConnection['checkWrite'];
  /** The `server.N` lines to use if no server reports its members, as on ZooKeeper 3.4. */
  readonly fallbackConfig?: string | undefined;
  readonly ask: MonitoringCommandSender;
  /** Starts a session that connects only to this server and has no chroot. The caller must close it. */
  openSession(server: ServerAddress): Promise<ZooKeeper>;
}

/** Creates a probe with the route and credentials of an open connection. It does not use the connection's session. */
export function createConnectionProbe(
  { ports, askServer, openClient }: Pick<SharedBackendServices, 'ports' | 'askServer' | 'openClient'>,
  connection: ActiveEnsembleConnection,
): EnsembleProbe {
  return {
    clock: ports.clock,
    servers: connection.servers,
    access: connection.routeSettings.access,
    usesTls: connection.routeSettings.access.tls !== null,
    checkWrite: connection.checkWrite,
    ask: withRequestLogging(askServer, connection, ports.clock),
    openSession(server) {
      const options = { connectString: formatServer(server), canBeReadOnly: false };
      const client = openConnectionSession({ ports, openClient }, connection, options);
      client.requests.on((record) => connection.logRequest(record));
      return Promise.resolve(client);
    },
  };
}
