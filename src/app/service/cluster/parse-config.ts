/**
 * Parses the members in /zookeeper/config (as printed by QuorumMaj and QuorumHierarchical) and matches them with the
 * servers of the connect string. ClickHouse Keeper's /keeper/config is also supported.
 */

import type { ServerAddress } from '../../../core/client/transport.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import type { ClusterMember } from '../../contract/cluster.ts';
import {
  ANY_HOST,
  plainHost,
  readMember,
  type EnsembleMember,
  type HostPort,
} from '../../../core/model/server-names.ts';
import { readKeeperMember } from './parse-keeper.ts';

const GROUP = /^group\.(\d{1,19})=([\d:]+)$/;
const WEIGHT = /^weight\.(\d{1,19})=(\d{1,18})$/;

const splitLines = (text: string): string[] => text.split(/\r?\n/).map((line) => line.trim());

/**
 * Returns all members of a configuration. Returns an empty list if any `server.` line cannot be parsed, because a
 * partial list would give wrong counts.
 */
export function parseMemberList(text: string): EnsembleMember[] {
  const members = splitLines(text)
    .filter((line) => line.startsWith('server.'))
    .map((line) => readKeeperMember(line)[0] ?? readMember(line)[0]);
  return members.every((member) => member !== undefined) ? members : [];
}

/**
 * Parses an ensemble configuration.
 *
 * @param servers The servers of the connect string, with which the members are matched.
 * @returns null if the configuration lists no members, as on a standalone server, or if a member cannot be parsed.
 */
export function parseConfig(text: string, servers: readonly ServerAddress[]): ClusterMember[] | null {
  const lines = splitLines(text);
  const named = parseMemberList(text);
  if (named.length === 0) return null;
  const weights = new Map(lines.flatMap((line) => pairsOf(WEIGHT.exec(line), (id, weight) => [[id, BigInt(weight)]])));
  const groups = new Map(
    lines.flatMap((line) =>
      pairsOf(GROUP.exec(line), (group, ids) =>
        ids
          .split(':')
          .filter((id) => id !== '')
          .map((id) => [BigInt(id), group]),
      ),
    ),
  );
  return named.map((member) => {
    const { id, votes } = member;
    const server = servers.find((each) => isAt(member, each, named, servers));
    return {
      id,
      votes,
      server: server === undefined ? null : formatServer(server),
      group: groups.get(id) ?? null,
      weight: weights.get(id) ?? 1n,
    };
  });
}

function pairsOf(
  match: RegExpExecArray | null,
  read: (id: bigint, value: string) => [bigint, bigint][],
): [bigint, bigint][] {
  return match === null ? [] : read(BigInt(match[1] as string), match[2] as string);
}

/**
 * Returns a member's plaintext client address and, since ZooKeeper 3.10, its TLS address. The list is empty if the
 * client port is set only in each server's own zoo.cfg.
 */
const clientsOf = ({ client, secure }: EnsembleMember): readonly HostPort[] =>
  [client, secure].filter((each) => each !== null);

/** Whether a member's client address is on `host`. A wildcard address matches any of the member's host names. */
function isHost({ hosts }: Pick<EnsembleMember, 'hosts'>, client: HostPort, host: string): boolean {
  return ANY_HOST.has(client.host) ? hosts.includes(host) : client.host === host;
}

/**
 * Whether a member is the server at the given address. Members and clients may use different names for a host, such as
 * an alias or an IP address. A client port that is unique among both the members and the servers therefore also counts
 * as a match.
 */
function isAt(
  member: EnsembleMember,
  { host, port }: ServerAddress,
  named: readonly EnsembleMember[],
  servers: readonly ServerAddress[],
): boolean {
  const { hosts } = member;
  const clients = clientsOf(member);
  const own = plainHost(host);
  if (clients.length === 0) {
    const sameHost = named.filter((one) =>
      clientsOf(one).length === 0 ? one.hosts.includes(own) : clientsOf(one).some((client) => isHost(one, client, own)),
    );
    return (
      hosts.includes(own) &&
      sameHost.length === 1 &&
      servers.filter((each) => plainHost(each.host) === own).length === 1
    );
  }
  const there = clients.filter((client) => client.port === port);
  if (there.length === 0) return false;
  if (there.some((client) => isHost({ hosts }, client, own))) return true;
  return (
    named.filter((one) => clientsOf(one).some((client) => client.port === port)).length === 1 &&
    servers.filter((each) => each.port === port).length === 1
  );
}
