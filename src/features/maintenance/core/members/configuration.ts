/** Parses, formats and compares the membership lines of a ZooKeeper configuration: servers, groups and weights. */

import {
  WILDCARD_HOSTS,
  formatAddress,
  isSameHost,
  parseMemberConfigLine,
  type HostPort,
} from '#core/model/server-address.ts';
import { createQuorumVerifier } from '../observation.ts';

/** An address at which the other members reach a server. */
interface PeerAddress {
  readonly host: string;
  readonly quorumPort: number;
  readonly electionPort: number;
}

export interface ConfiguredMember {
  readonly id: bigint;
  /** The host of the first peer address. */
  readonly host: string;
  readonly peerAddresses: readonly PeerAddress[];
  readonly votes: boolean;
  /** The end of the server line from the first semicolon. It is empty if only the server's zoo.cfg has the client port. */
  readonly clientPart: string;
  /** The addresses for clients, with `host` in place of a wildcard. The plaintext address comes first. */
  readonly clientAddresses: readonly HostPort[];
  readonly group: bigint | null;
  readonly weight: bigint;
}

export interface MemberConfiguration {
  /** The members, sorted by ID. */
  readonly members: readonly ConfiguredMember[];
  /** The version that `reconfig` checks. It stays 0 on a server that has dynamic reconfiguration disabled. */
  readonly version: bigint;
}

/** The patterns admit no character that has a meaning in a shell, in a properties file or in a `reconfig` list. */
const HOST = String.raw`(?:\[[\da-f:.]+(?:%\w+)?\]|\w[\w.-]*)`;
const PEER_ADDRESS = new RegExp(String.raw`^(${HOST}):(\d{1,5}):(\d{1,5})(?::(?:participant|observer))?$`, 'i');
const CLIENT_PART = new RegExp(String.raw`^(?:;(?:(?:${HOST}:)?\d{1,5})?){0,2}$`, 'i');
const isPort = (port: number): boolean => port >= 1 && port <= 65_535;

/** Parses one `server.N=…` line. Returns null if it is invalid. */
export function parseMemberLine(line: string): ConfiguredMember | null {
  const [member] = parseMemberConfigLine(line);
  const [, peerPart = '', clientPart = ''] = /=([^;]*)(.*)$/s.exec(line) ?? [];
  const peerAddresses = peerPart.split('|').map((text) => {
    const [, host = '', quorumPort, electionPort] = PEER_ADDRESS.exec(text) ?? [];
    return { host: host.replace(/^\[|\]$/g, ''), quorumPort: Number(quorumPort), electionPort: Number(electionPort) };
  });
  if (member === undefined || member.id >= 2n ** 63n || !CLIENT_PART.test(clientPart)) return null;
  const host = peerAddresses[0]?.host ?? '';
  const clientAddresses = [member.client, member.secure]
    .filter((address) => address !== null)
    .map((address) => (WILDCARD_HOSTS.has(address.host) ? { host, port: address.port } : address));
  const ports = peerAddresses.flatMap(({ quorumPort, electionPort }) => [quorumPort, electionPort]);
  if (![...ports, ...clientAddresses.map(({ port }) => port)].every(isPort)) return null;
  const { id, votes } = member;
  return { id, host, peerAddresses, votes, clientPart, clientAddresses, group: null, weight: 1n };
}

/** Parses /zookeeper/config or the reply to `conf`. Returns null if it lists no members, or has an invalid one. */
export function parseMemberConfiguration(text: string): MemberConfiguration | null {
  const lines = text.split('\n').map((line) => line.trim());
  const parsed = lines.filter((line) => line.startsWith('server.')).map(parseMemberLine);
  if (parsed.length === 0 || !parsed.every((member) => member !== null)) return null;
  const findAll = (pattern: RegExp): string[][] => lines.flatMap((line) => [pattern.exec(line)?.slice(1) ?? []]);
  const groups = findAll(/^group\.(\d+)=([\d:]+)$/);
  const weights = findAll(/^weight\.(\d+)=(\d+)$/);
  const members = parsed.map((member) => {
    const group = groups.find(([, ids]) => ids?.split(':').includes(String(member.id)))?.[0];
    const weight = weights.find(([id]) => id === String(member.id))?.[1];
    return { ...member, group: group === undefined ? null : BigInt(group), weight: BigInt(weight ?? 1) };
  });
  const version = /^version=([\da-f]{1,16})\s*$/m.exec(text)?.[1] ?? '0';
  return { members: sortById(members), version: BigInt(`0x${version}`) };
}

export const sortById = (members: readonly ConfiguredMember[]): ConfiguredMember[] =>
  members.toSorted((a, b) => Number(a.id - b.id));

export const findMember = ({ members }: MemberConfiguration, id: bigint | null): ConfiguredMember | undefined =>
  members.find((member) => member.id === id);

export const listVoterIds = ({ members }: MemberConfiguration): bigint[] =>
  members.filter(({ votes }) => votes).map(({ id }) => id);

export const hasGroups = ({ members }: MemberConfiguration): boolean => members.some(({ group }) => group !== null);

export function groupMembers({ members }: MemberConfiguration): Map<bigint, ConfiguredMember[]> {
  const groups = new Map<bigint, ConfiguredMember[]>();
  for (const member of members)
    if (member.group !== null) groups.set(member.group, [...(groups.get(member.group) ?? []), member]);
  return groups;
}

export const formsQuorum = (configuration: MemberConfiguration, ids: Iterable<bigint>): boolean =>
  createQuorumVerifier(configuration.members).hasQuorum(new Set(ids));

export function formatMemberLine({ id, peerAddresses, votes, clientPart }: ConfiguredMember): string {
  const addresses = peerAddresses.map(
    ({ host, quorumPort, electionPort }) => `${formatAddress({ host, port: quorumPort })}:${electionPort}`,
  );
  return `server.${id}=${addresses.join('|')}:${votes ? 'participant' : 'observer'}${clientPart}`;
}

/** Formats the lines for zoo.cfg or a dynamic configuration file. Neither may contain a version. */
export function formatMemberConfiguration(configuration: MemberConfiguration): string {
  const groups = [...groupMembers(configuration)];
  return [
    ...configuration.members.map(formatMemberLine),
    ...groups.map(([group, members]) => `group.${group}=${members.map(({ id }) => id).join(':')}`),
    ...groups.flatMap(([, members]) => members.map(({ id, weight }) => `weight.${id}=${weight}`)),
  ].join('\n');
}

/** Whether two members have the same peer addresses. A server may list its own host as a wildcard, which matches any. */
export const hasSamePeerAddresses = (a: ConfiguredMember, b: ConfiguredMember): boolean =>
  a.peerAddresses.length === b.peerAddresses.length &&
  a.peerAddresses.every((one) =>
    b.peerAddresses.some(
      (other) =>
        one.quorumPort === other.quorumPort &&
        one.electionPort === other.electionPort &&
        (isSameHost(one.host, other.host) || WILDCARD_HOSTS.has(one.host) || WILDCARD_HOSTS.has(other.host)),
    ),
  );

/**
 * Whether two configurations define the same quorums. Versions and client addresses are ignored, because servers print
 * them differently for the same members.
 */
export const hasSameMembers = (a: MemberConfiguration, b: MemberConfiguration): boolean =>
  a.members.length === b.members.length &&
  a.members.every((one) => {
    const other = findMember(b, one.id);
    return (
      other?.votes === one.votes &&
      other.group === one.group &&
      other.weight === one.weight &&
      hasSamePeerAddresses(one, other)
    );
  });

/**
 * Replaces each wildcard host with the host that another configuration has for that member. In containers, every server
 * commonly lists itself as 0.0.0.0, and such a line is useless on the other servers.
 */
export function resolveWildcardHosts(
  configuration: MemberConfiguration,
  others: readonly MemberConfiguration[],
): MemberConfiguration {
  const members = configuration.members.map((member) => {
    if (!WILDCARD_HOSTS.has(member.host)) return member;
    const named = others
      .map((other) => findMember(other, member.id))
      .find((other) => other !== undefined && !WILDCARD_HOSTS.has(other.host) && hasSamePeerAddresses(member, other));
    if (named === undefined) return member;
    return { ...member, host: named.host, peerAddresses: named.peerAddresses, clientAddresses: named.clientAddresses };
  });
  return { ...configuration, members };
}
