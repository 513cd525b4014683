/**
 * Parses the members in /zookeeper/config (as printed by QuorumMaj and QuorumHierarchical) and matches them with the
 * servers of the connect string. ClickHouse Keeper's /keeper/config is also supported.
 */

import type { ServerAddress } from '#core/client/transport.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type { ClusterMember } from '../contract/cluster.ts';
import {
  WILDCARD_HOSTS,
  normalizeHost,
  parseMemberConfigLine,
  type EnsembleMember,
  type HostPort,
} from '#core/model/server-address.ts';
import { parseClickHouseKeeperConfigLine } from './parse-keeper.ts';

const GROUP_PATTERN = /^group\.(\d{1,19})=([\d:]+)$/;
const WEIGHT_PATTERN = /^weight\.(\d{1,19})=(\d{1,18})$/;

const splitLines = (text: string): string[] => text.split(/\r?\n/).map((line) => line.trim());

/**
 * Returns all members of a configuration. Returns an empty list if any `server.` line cannot be parsed, because a
 * partial list would give wrong counts.
 */
export function parseMemberList(text: string): EnsembleMember[] {
  const members = splitLines(text)
    .filter((line) => line.startsWith('server.'))
    .map((line) => parseClickHouseKeeperConfigLine(line)[0] ?? parseMemberConfigLine(line)[0]);
  return members.every((member) => member !== undefined) ? members : [];
}

/**
 * Parses an ensemble configuration.
 *
 * @param servers The servers of the connect string, with which the members are matched.
 * @returns null if the configuration lists no members, as on a standalone server, or if a member cannot be parsed.
 */
export function parseEnsembleConfig(text: string, servers: readonly ServerAddress[]): ClusterMember[] | null {
  const lines = splitLines(text);
  const members = parseMemberList(text);
  if (members.length === 0) return null;
  const weights = new Map(
    lines.flatMap((line) => toEntries(WEIGHT_PATTERN.exec(line), (id, weight) => [[id, BigInt(weight)]])),
  );
  const groups = new Map(
    lines.flatMap((line) =>
      toEntries(GROUP_PATTERN.exec(line), (group, ids) =>
        ids
          .split(':')
          .filter((id) => id !== '')
          .map((id) => [BigInt(id), group]),
      ),
    ),
  );
  return members.map((member) => {
    const { id, votes } = member;
    const server = servers.find((each) => isMemberAtAddress(member, each, members, servers));
    return {
      id,
      votes,
      server: server === undefined ? null : formatServer(server),
      group: groups.get(id) ?? null,
      weight: weights.get(id) ?? 1n,
    };
  });
}

function toEntries(
  match: RegExpExecArray | null,
  read: (id: bigint, value: string) => [bigint, bigint][],
): [bigint, bigint][] {
  return match === null ? [] : read(BigInt(match[1] as string), match[2] as string);
}

/**
 * Returns a member's plaintext client address and, since ZooKeeper 3.10, its TLS address. The list is empty if the
 * client port is set only in each server's own zoo.cfg.
 */
const listClientAddresses = ({ client, secure }: EnsembleMember): readonly HostPort[] =>
  [client, secure].filter((each) => each !== null);

/** Whether a member's client address is on `host`. A wildcard address matches any of the member's host names. */
function servesClientsAt({ hosts }: Pick<EnsembleMember, 'hosts'>, client: HostPort, host: string): boolean {
  return WILDCARD_HOSTS.has(client.host) ? hosts.includes(host) : client.host === host;
}

/**
 * Returns whether a member in the ensemble's configuration is the server that the client reaches at this address. The
 * configuration and the connect string may name a host differently, for example by alias or by IP address. So a
 * matching port is enough if only one member and one server use that port.
 */
function isMemberAtAddress(
  member: EnsembleMember,
  { host, port }: ServerAddress,
  members: readonly EnsembleMember[],
  servers: readonly ServerAddress[],
): boolean {
  const { hosts } = member;
  const clients = listClientAddresses(member);
  const serverHost = normalizeHost(host);
  if (clients.length === 0) {
    const sameHost = members.filter((one) =>
      listClientAddresses(one).length === 0
        ? one.hosts.includes(serverHost)
        : listClientAddresses(one).some((client) => servesClientsAt(one, client, serverHost)),
    );
    return (
      hosts.includes(serverHost) &&
      sameHost.length === 1 &&
      servers.filter((each) => normalizeHost(each.host) === serverHost).length === 1
    );
  }
  const samePort = clients.filter((client) => client.port === port);
  if (samePort.length === 0) return false;
  const servesHere = (one: EnsembleMember): boolean =>
    listClientAddresses(one).some((client) => client.port === port && servesClientsAt(one, client, serverHost));
  // Strimzi gives all members the same client address, which therefore identifies none of them.
  if (servesHere(member)) return members.filter(servesHere).length === 1;
  return (
    members.filter((one) => listClientAddresses(one).some((client) => client.port === port)).length === 1 &&
    servers.filter((each) => each.port === port).length === 1
  );
}
