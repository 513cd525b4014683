/**
 * Opens dedicated sessions for jobs, with the settings of the user's connection, so that a job's requests do not slow
 * down browsing.
 */

import type { ClientOptions, ZooKeeper } from '../../../core/client/api.ts';
import type { Id } from '../../../core/model/acl.ts';
import { digestId } from '../acl/digest.ts';
import { clientOptionsOf } from '../connections/connections-service.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import { networkOf } from '../../contract/access.ts';
import { openWay, saslLoginOf } from '../connections/way.ts';
import type { AskServer, Ports, Way } from '../ports.ts';
import type { Credentials } from '../profiles/credentials.ts';
import type { EndpointSource } from '../../../core/transfer/endpoint.ts';

export interface SessionParts {
  readonly ports: Pick<Ports, 'transport' | 'openWay' | 'digests' | 'clock' | 'random' | 'logger' | 'hash'>;
  readonly openClient: (options: ClientOptions) => ZooKeeper;
  readonly askServer: AskServer;
}

/**
 * The client's limit on outstanding requests. It is higher than the largest window that a job's own flow control uses.
 */
const IN_FLIGHT_MAX = 512;

/**
 * Creates the session factory for the source or target ensemble of a job. It keeps working after the connection is
 * closed.
 */
export async function endpointSourceOf(parts: SessionParts, connection: OpenConnection): Promise<EndpointSource> {
  const { ports, openClient } = parts;
  const { profile, credentials } = connection;
  // Capture the settings now, because the connection may be closed or reopened with different settings while the job
  // runs.
  const settings = connection.waySettings;
  const ways = new Map<ZooKeeper, Way>();
  const open = (): ZooKeeper => {
    const way = openWay(ports, settings);
    const client = openClient({
      ...clientOptionsOf({ ...ports, transport: way.transport }, profile, credentials),
      sasl: saslLoginOf(ports, settings),
      inFlightMax: IN_FLIGHT_MAX,
    });
    ways.set(client, way);
    return client;
  };
  return {
    name: profile.name,
    network: networkOf(settings.access),
    requestBytesMax: profile.juteMaxBuffer,
    identities: await certainIdentities(ports, credentials),
    open: () => Promise.resolve(open()),
    async close(client) {
      await client.close();
      ways.get(client)?.close();
      ways.delete(client);
    },
  };
}

/**
 * Returns the ACL identities that the digest credentials produce. Identities that a server adds (IP address,
 * certificate) are not included.
 */
function certainIdentities({ hash }: SessionParts['ports'], credentials: readonly Credentials[]): Promise<Id[]> {
  const digests = credentials.filter(({ scheme }) => scheme === 'digest');
  return Promise.all(
    digests.map(async ({ scheme, user, secret }) => ({ scheme, id: await digestId(hash, user, secret) })),
  );
}
