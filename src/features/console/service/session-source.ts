/**
 * Makes the console's jobs run on the console's own session. They then use the credentials that the user added there,
 * and end with that session.
 */

import type { ZooKeeper } from '../../../core/client/api.ts';
import { parseConnectString } from '../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { isLoopback, isSameServer } from '../../../core/model/server-address.ts';
import type { JobSessionProvider } from '../../../core/transfer/endpoint.ts';

export const createBorrowedSessionProvider = (client: ZooKeeper, source: JobSessionProvider): JobSessionProvider => ({
  ...source,
  open: () =>
    client.failure === null && client.state !== 'closed'
      ? Promise.resolve(client)
      : Promise.reject(new UsageError('Unreachable', client.failure?.message ?? 'the session was closed')),
  close: () => Promise.resolve(),
});

/**
 * Returns whether all given hosts are servers of the ensemble, so that its credentials may be sent to them.
 *
 * @throws UsageError (BadConnectString) if `hosts` is invalid.
 */
export const areHostsInEnsemble = (hosts: string, servers: readonly ServerAddress[]): boolean =>
  parseConnectString(hosts).servers.every((typed) =>
    servers.some(
      (own) => isSameServer(typed, own) || (typed.port === own.port && isLoopback(typed.host) && isLoopback(own.host)),
    ),
  );
