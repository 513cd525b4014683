/**
 * Opens the session of a console panel. It uses the connection's route and credentials, and its requests appear in the
 * connection's request log.
 */

import { parseConnectString } from '../../../../core/client/connect-string.ts';
import { formatAddress } from '../../../../core/model/server-names.ts';
import type { OpenConnection } from '../../../../app/service/connections/open-connection.ts';
import type { AskServer, Ports } from '../../../../app/service/ports.ts';
import { askingOf } from '../../../../app/service/server-queries/asking.ts';
import { endpointSourceOf, type SessionParts } from '../../../../app/service/jobs/job-sessions.ts';
import { refusal } from '../console-error.ts';
import { areServersOf, ownSource } from '../own-source.ts';
import type { ConsoleSession } from '../ports.ts';

export interface PanelParts extends SessionParts {
  readonly ports: Ports;
  readonly askAdmin: AskServer;
}

/**
 * @param hosts A subset of the connection's servers, or null for all of them.
 * @throws ConsoleError if `hosts` names a server outside the connection.
 */
export async function openPanelSession(
  parts: PanelParts,
  connection: OpenConnection,
  hosts: string | null,
): Promise<ConsoleSession> {
  const { ports, openClient, askServer, askAdmin } = parts;
  const {
    servers,
    client: { chroot },
  } = connection;
  const typed = hosts === null ? { servers, chroot } : parseConnectString(hosts);
  if (hosts !== null && (!areServersOf(hosts, servers) || ![chroot, ''].includes(typed.chroot))) {
    throw refusal('otherEnsemble', { servers: servers.map(formatAddress).join(',') + chroot });
  }
  const connectString = typed.servers.map(formatAddress).join(',') + chroot;
  const source = await endpointSourceOf(
    { ...parts, openClient: (options) => openClient({ ...options, connectString }) },
    connection,
  );
  const client = await source.open();
  client.requests.on((record) => connection.logRequest(record));
  return {
    client,
    profileId: connection.profile.id,
    source: ownSource(client, source),
    close: () => source.close(client),
    // These getters read the current profile, because a connection can be made read-only while it is open.
    get name() {
      return connection.profile.name;
    },
    get production() {
      return connection.profile.environment === 'production';
    },
    get readOnly() {
      return connection.readOnly;
    },
    get asking() {
      return askingOf(connection, askServer, ports.clock, askAdmin);
    },
  };
}
