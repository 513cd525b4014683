/**
 * Makes the console's jobs run on the console's own session. So a job uses the credentials that the user added in the
 * console, and the job ends when that session ends.
 */

import type { ZooKeeper } from '#core/client/api.ts';
import { parseConnectString } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { UsageError } from '#core/model/errors.ts';
import { includesServer } from '#core/model/server-address.ts';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';
import { consoleErrorMessages } from '../core/messages.ts';

export const createProviderForExistingSession = (
  client: ZooKeeper,
  source: JobSessionProvider,
): JobSessionProvider => ({
  ...source,
  open: () =>
    client.failure === null && client.state !== 'closed'
      ? Promise.resolve(client)
      : Promise.reject(new UsageError('Unreachable', client.failure?.text ?? consoleErrorMessages.sessionClosed())),
  close: () => Promise.resolve(),
});

/**
 * Returns whether all given hosts are servers of the ensemble. Only then may the ensemble's credentials be sent to
 * these hosts.
 *
 * @throws UsageError (BadConnectString) if `hosts` is invalid.
 */
export const areHostsInEnsemble = (hosts: string, servers: readonly ServerAddress[]): boolean =>
  parseConnectString(hosts).servers.every((typed) => includesServer(servers, typed));
