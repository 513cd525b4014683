/**
 * Opens the session of a console panel. It uses the connection's route and credentials, and its requests appear in the
 * connection's request log.
 */

import { parseConnectString } from '#core/client/connect-string.ts';
import { formatAddress } from '#core/model/server-address.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { MonitoringCommandSender, PlatformAdapters } from '#app/shared/service/ports.ts';
import { createServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { createJobSessionProvider, type JobSessionDeps } from '#app/connections/service/job-sessions.ts';
import { haveSameIdentity } from '#app/connections/service/session-settings.ts';
import { createCommandError } from '../console-error.ts';
import { areHostsInEnsemble, createProviderForExistingSession } from '../session-source.ts';
import type { ConsoleSession } from '../ports.ts';

export interface ConsolePanelDeps extends JobSessionDeps {
  readonly ports: PlatformAdapters;
  readonly askAdmin: MonitoringCommandSender;
}

/**
 * Opens a dedicated session for a console panel.
 *
 * @param hosts A subset of the connection's servers, or null for all of them.
 * @throws ConsoleError if `hosts` names a server outside the connection.
 */
export async function openConsolePanelSession(
  deps: ConsolePanelDeps,
  connection: ActiveEnsembleConnection,
  hosts: string | null,
): Promise<ConsoleSession> {
  const { ports, openClient, askServer, askAdmin } = deps;
  const {
    servers,
    client: { chroot },
  } = connection;
  const requested = hosts === null ? { servers, chroot } : parseConnectString(hosts);
  if (hosts !== null && (!areHostsInEnsemble(hosts, servers) || ![chroot, ''].includes(requested.chroot))) {
    throw createCommandError('otherEnsemble', { servers: servers.map(formatAddress).join(',') + chroot });
  }
  const connectString = requested.servers.map(formatAddress).join(',') + chroot;
  const { settings } = connection.binding;
  const { revision } = connection.logins;
  const source = await createJobSessionProvider(
    { ...deps, openClient: (options) => openClient({ ...options, connectString }) },
    connection,
  );
  const client = await source.open();
  client.requests.on((record) => connection.logRequest(record));
  let isVerified = false;
  return {
    client,
    connection,
    async beforeWrite() {
      if (!isVerified) await source.verify?.(client);
      isVerified = true;
    },
    hasOutdatedLogin: () =>
      revision !== connection.logins.revision || !haveSameIdentity(settings, connection.binding.settings),
    profileId: connection.profile.id,
    usesSasl: (connection.profile.access.sasl ?? connection.profile.access.kerberos) !== undefined,
    source: createProviderForExistingSession(client, source),
    close: () => source.close(client),
    // These getters read the current profile, because a connection can be made read-only while it is open.
    get target() {
      return connection.target;
    },
    get name() {
      return connection.profile.name;
    },
    get production() {
      return connection.profile.environment === 'production';
    },
    get readOnly() {
      return connection.readOnly;
    },
    get serverQueries() {
      return createServerQueryDeps(connection, askServer, ports.clock, askAdmin);
    },
  };
}
