/**
 * Finds addresses for ensemble members whose host names cannot be resolved on this machine. It asks each server in the
 * connect string for its server id, and matches the ids with the members in the ensemble's configuration.
 */

import type { Clock } from '#core/base/clock.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type { HostAddressOverride } from '#core/model/server-address.ts';
import { parseConfigMembers } from '../../connections/service/ensemble-servers.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import type { MonitoringCommandSender } from '../../shared/service/ports.ts';
import { mapServers } from '#core/tasks/pool.ts';
import { createServerQueryDeps, queryFourLetterCommand } from './queries/server-queries.ts';
import { parseEnsembleConfig } from '../core/parse-config.ts';
import { parseConfIdentity } from './identify-server.ts';

/**
 * Finds the address of each member whose host name cannot be resolved. The function asks each server for its ID with
 * `conf`. If no server reports an ID, it matches members to servers by client port, but only for ports that are unique.
 *
 * @returns One entry for each unresolved name. `address` is empty if the member could not be identified.
 */
export async function findMemberAddresses(
  connection: ActiveEnsembleConnection,
  askServer: MonitoringCommandSender,
  clock: Clock,
): Promise<HostAddressOverride[]> {
  const { servers } = connection;
  const { unknownNames } = connection.state().ensemble;
  if (unknownNames.length === 0) return [];
  const config = await connection.config();
  const queries = createServerQueryDeps(connection, askServer, clock);
  const ids = await mapServers(
    servers,
    undefined,
    async (server) => parseConfIdentity((await queryFourLetterCommand(queries, server, 'conf', undefined)) ?? '').id,
  );
  const configured = parseEnsembleConfig(config, servers) ?? [];
  const members = parseConfigMembers(config);
  return unknownNames.map((name) => {
    const matches = members.flatMap(({ id, client, hosts }) => {
      if (client?.host !== name && !hosts.includes(name)) return [];
      const serversWithId = servers.filter((_server, index) => ids[index] === id);
      const byPort = servers.find(
        (server) => formatServer(server) === configured.find((each) => each.id === id)?.server,
      );
      const memberAddress = ids.every((each) => each === null)
        ? byPort
        : serversWithId.length === 1
          ? serversWithId[0]
          : undefined;
      return memberAddress === undefined ? [] : { address: memberAddress, port: client?.port ?? memberAddress.port };
    });
    const [only] = matches;
    if (only === undefined || matches.length > 1) return { name, address: '' };
    const { address: memberAddress, port } = only;
    if (memberAddress.port !== port) return { name: `${name}:${port}`, address: formatServer(memberAddress) };
    return { name, address: memberAddress.host };
  });
}
