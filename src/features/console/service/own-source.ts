/** Jobs of the console run on its session, which has the credentials that were typed, and end with it. */

import type { ZooKeeper } from '../../../core/client/api.ts';
import { parseConnectString } from '../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { isLoopback, isSameServer } from '../../../core/model/server-names.ts';
import type { EndpointSource } from '../../../core/transfer/endpoint.ts';

export const ownSource = (client: ZooKeeper, source: EndpointSource): EndpointSource => ({
  ...source,
  open: () =>
    client.failure === null && client.state !== 'closed'
      ? Promise.resolve(client)
      : Promise.reject(new UsageError('Unreachable', client.failure?.message ?? 'the session was closed')),
  close: () => Promise.resolve(),
});

/** Whether typed hosts are servers of an ensemble, so that its credentials may go to them. @throws UsageError BadConnectString */
export const areServersOf = (hosts: string, servers: readonly ServerAddress[]): boolean =>
  parseConnectString(hosts).servers.every((typed) =>
    servers.some(
      (own) => isSameServer(typed, own) || (typed.port === own.port && isLoopback(typed.host) && isLoopback(own.host)),
    ),
  );
