/**
 * Finds addresses for members whose host names cannot be resolved on this machine, by asking the connection's servers
 * for their ids.
 */

import type { Clock } from '../../../core/base/clock.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import type { KnownPlace } from '../../../core/model/server-names.ts';
import { ZooError } from '../../../core/model/errors.ts';
import { membersOf } from '../connections/ensemble-servers.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import type { AskServer } from '../ports.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import { noted } from './cluster-round.ts';
import { parseConfig } from './parse-config.ts';
import { parseServerId } from './server-ids.ts';
import { SERVER_TIMEOUT_MS } from './server-round.ts';

const SERVERS_AT_ONCE_MAX = 16;

/**
 * Matches unresolvable member names with servers. Each server is asked once for its id with `conf`. If no server
 * reports an id, a client port that only one member uses identifies that member.
 *
 * @returns One entry for each name. `address` is empty if the member could not be identified.
 */
export async function placesOf(connection: OpenConnection, askServer: AskServer, clock: Clock): Promise<KnownPlace[]> {
  const { servers } = connection;
  const { unknownNames } = connection.state().ensemble;
  if (unknownNames.length === 0) return [];
  const config = await connection.config();
  const ask = noted(askServer, connection, clock);
  const ids = await mapPooled(servers, SERVERS_AT_ONCE_MAX, undefined, (server) => askId(server, ask));
  const written = parseConfig(config, servers) ?? [];
  const members = membersOf(config);
  return unknownNames.map((name) => {
    const found = members.flatMap(({ id, client, hosts }) => {
      if (client?.host !== name && !hosts.includes(name)) return [];
      const told = servers.filter((_server, index) => ids[index] === id);
      const byPort = servers.find((server) => formatServer(server) === written.find((each) => each.id === id)?.server);
      const place = ids.every((each) => each === null) ? byPort : told.length === 1 ? told[0] : undefined;
      return place === undefined ? [] : { place, port: client?.port ?? place.port };
    });
    const [only] = found;
    if (only === undefined || found.length > 1) return { name, address: '' };
    const { place, port } = only;
    if (place.port !== port) return { name: `${name}:${port}`, address: formatServer(place) };
    return { name, address: place.host };
  });
}

/** @returns null if the server does not report its id. */
async function askId(server: ServerAddress, ask: AskServer): Promise<bigint | null> {
  try {
    return parseServerId(await ask(server, 'conf', { timeoutMs: SERVER_TIMEOUT_MS }));
  } catch (error) {
    if (error instanceof ZooError) return null;
    throw error;
  }
}
