/** Decides which of the queried servers is which member of an ensemble, and where to look for the other members. */

import type { ClusterMember, ClusterStatus, ServerStatus } from '../contract/cluster.ts';
import type { MessageParam } from '#core/base/keyed-message.ts';
import { networkMessages } from '#core/messages/network.ts';
import {
  getClientAddress,
  isLoopback,
  isSameHost,
  isSameServer,
  normalizeHost,
  WILDCARD_HOSTS,
  type EnsembleMember,
  type HostPort,
} from '#core/model/server-address.ts';
import { parseEnsembleConfig, parseMemberList } from './parse-config.ts';

const NAME_FAILURES = [
  networkMessages.hostNotFound(),
  networkMessages.dnsNoResponse(),
  networkMessages.hostHasNoAddress(),
];

export interface QueriedServer {
  readonly address: HostPort;
  readonly status: ServerStatus;
  /** The myid that the server reported, or null if it reported none. */
  readonly id: bigint | null;
  /** The myid that the server reported in an earlier query. It identifies a server that has since gone offline. */
  readonly knownId?: bigint | null;
}

export interface MatchedMember<Server> extends Omit<ClusterMember, 'server'> {
  /** The host at which the server is reached, or else its host in the configuration. */
  readonly host: string;
  /** The server that is this member, or null if none could be matched to it. */
  readonly server: Server | null;
  /** Whether the member must be one of several offline servers that cannot be told apart. */
  readonly isPresumedOffline: boolean;
}

/** Whether the server takes part in an ensemble. A read-only server has lost its quorum. */
export const isServingInEnsemble = ({ role }: ServerStatus): boolean =>
  role === 'leader' || role === 'follower' || role === 'observer';

/** Matches the keys of the messages which say that the proxy, the SSH host or kubectl did not even try the server. */
const ROUTE_FAILURE_KEY =
  /^(?:proxy\.(?!server)|ssh\.(?:tunnelFailed|serverNotFound)|kubernetes\.(?:clusterUnreachable|timedOut|forbidden|unauthorized|invalidKubeconfig|kubectlNotFound))/;

const isRouteFailure = (message: MessageParam | undefined): boolean =>
  typeof message === 'object' &&
  (ROUTE_FAILURE_KEY.test(message.key) || Object.values(message.params).some(isRouteFailure));

/** Whether the server's own port refuses connections, which proves that the server is not running. */
export const isRefused = ({ reach, failure }: ServerStatus): boolean =>
  reach === 'down' &&
  /connection refused|refused the connection/i.test(failure?.message ?? '') &&
  !isRouteFailure(failure?.messageKeyed);

/** Whether the server is down, hangs or has no leader. An unresolved name or a failed route shows none of that. */
export function isOffline(status: ServerStatus): boolean {
  const isUnresolved = NAME_FAILURES.some(({ text }) => status.failure?.message.includes(text));
  if (isRouteFailure(status.failure?.messageKeyed)) return false;
  return (
    !isServingInEnsemble(status) && !isUnresolved && !status.refused.includes('srvr') && status.silence !== 'unparsed'
  );
}

/**
 * Returns the members of `config` in the order of their IDs, each with its server. The ID that a server reports
 * overrules its address, because ports can be forwarded.
 */
export function matchMembers<Server extends QueriedServer>(
  config: string,
  servers: readonly Server[],
): MatchedMember<Server>[] | null {
  const matches = findServers(config, servers);
  if (matches === null) return null;
  const unmatched = matches.filter(({ server }) => server === undefined);
  const configured = parseMemberList(config);
  const listHosts = (id: bigint): readonly string[] => configured.find((member) => member.id === id)?.hosts ?? [];
  const isAtHostOf = (id: bigint, { address }: Server): boolean =>
    listHosts(id).some((host) => WILDCARD_HOSTS.has(host) || host === normalizeHost(address.host));
  const usesConfiguredHosts = matches.every(({ id, server }) => server === undefined || isAtHostOf(id, server));
  // A static configuration has no client ports, so a server that is down can only be identified by elimination. If
  // the other addresses use the configured host names, an address on another host is outdated or mistyped.
  const spare = servers
    .filter((server) => getServerId(server) === null && isOffline(server.status))
    .filter((server) => matches.every((match) => match.server !== server))
    .filter((server) => !usesConfiguredHosts || unmatched.some(({ id }) => isAtHostOf(id, server)));
  return matches
    .map(({ server: found, ...member }) => {
      const server = found ?? (unmatched.length === 1 && spare.length === 1 ? spare[0] : undefined) ?? null;
      return {
        ...member,
        host: server?.address.host ?? listHosts(member.id).find((host) => !WILDCARD_HOSTS.has(host)) ?? '',
        server,
        isPresumedOffline: server === null && spare.length >= unmatched.length,
      };
    })
    .sort((a, b) => (a.id < b.id ? -1 : 1));
}

export const getServerId = ({ id, knownId }: QueriedServer): bigint | null => id ?? knownId ?? null;

function findServers<Server extends QueriedServer>(config: string, servers: readonly Server[]) {
  const addresses = servers.map(({ address }) => address);
  // A member's own address comes first, because another one may be a balancer that has always picked that member.
  const ranked = [...servers.filter(({ address }) => isConfiguredAddress(config, address)), ...servers];
  return (
    parseEnsembleConfig(config, addresses)?.map((member) => ({
      ...member,
      server:
        ranked.find((server) => server.id === member.id) ??
        ranked.find((server) => getServerId(server) === member.id) ??
        servers.find((server) => getServerId(server) === null && server.status.server === member.server),
    })) ?? null
  );
}

/** Whether the configuration itself says that this address is one particular member's. Any other may be a balancer. */
export function isConfiguredAddress(config: string, address: HostPort): boolean {
  const owners = parseMemberList(config).filter(({ hosts, client, secure }) => {
    const clients = [client, secure].filter((each) => each !== null);
    const isAtHost = [...hosts, ...clients.map((each) => each.host)].some((each) => isSameHost(each, address.host));
    return isAtHost && (clients.length === 0 || clients.some(({ port }) => port === address.port));
  });
  return owners.length === 1;
}

/** Whether the configuration alone shows that each of the addresses is a different member's. */
export const areDistinctMemberAddresses = (config: string, addresses: readonly HostPort[]): boolean =>
  addresses.every((address) => isConfiguredAddress(config, address)) &&
  new Set(parseEnsembleConfig(config, addresses)?.flatMap(({ server }) => server ?? [])).size === addresses.length;

/** Whether a member has another host or client port in `after` than in `before`. */
export function hasMemberMoved(id: bigint, before: string, after: string): boolean {
  const [old, current] = [before, after].map((config) => {
    const member = parseMemberList(config).find((each) => each.id === id);
    const client = member?.client ?? null;
    const isShared = client !== null && isLoopback(client.host) && !isOnlyMemberAt(client, config);
    return {
      hosts: member?.hosts.filter((host) => !WILDCARD_HOSTS.has(host)) ?? [],
      ports: client === null || isShared ? [] : [client.port],
    };
  });
  const differ = <T>(a: readonly T[] = [], b: readonly T[] = []): boolean =>
    a.length > 0 && b.length > 0 && a.every((each) => !b.includes(each));
  return differ(old?.hosts, current?.hosts) || differ(old?.ports, current?.ports);
}

/** An address at which a member may be found. */
export interface MemberCandidate {
  readonly id: bigint;
  readonly address: HostPort;
  /** Whether the host or the port was assumed, because the configuration has no usable client address. */
  readonly isGuess: boolean;
}

export interface CandidateInput {
  readonly config: string;
  /** The member lists of other servers. They supply the host of a server that lists itself as 0.0.0.0. */
  readonly otherConfigs: readonly string[];
  /** The servers of the connection string. */
  readonly listed: readonly QueriedServer[];
  /** The servers that are known so far, without those that only stand in for a member. */
  readonly servers: readonly QueriedServer[];
  readonly usesTls: boolean;
}

/** Returns one address for each member that is not among `servers`, if the configuration suggests one. */
export function listMemberCandidates(input: CandidateInput): MemberCandidate[] {
  const missing = (findServers(input.config, input.servers) ?? []).filter(({ server }) => server === undefined);
  const candidates = parseMemberList(input.config)
    .filter(({ id }) => missing.some((each) => each.id === id))
    .flatMap((member) => findCandidate(member, input) ?? []);
  // An address that would fit several members, or that is already a server's, says nothing about any of them.
  return candidates.filter((candidate) =>
    [...input.servers, ...candidates].every(
      (other) => other === candidate || !isSameServer(other.address, candidate.address),
    ),
  );
}

function findCandidate(member: EnsembleMember, input: CandidateInput): MemberCandidate | null {
  const { otherConfigs, listed, usesTls } = input;
  const { id } = member;

  const hosts = [member, ...otherConfigs.flatMap(parseMemberList).filter((each) => each.id === id)]
    .flatMap((each) => each.hosts)
    .filter((host) => !WILDCARD_HOSTS.has(host));
  const configured = getClientAddress({ ...member, hosts }, usesTls && member.secure !== null);
  // Strimzi gives every member the client address 127.0.0.1:12181, which means that member's own machine.
  const isPrivate = configured !== null && isLoopback(configured.host) && !hosts.includes(configured.host);
  const usable = isPrivate && !isOnlyMemberAt(configured, input.config) ? null : configured;

  const [commonPort, ...otherPorts] = new Set(listed.map(({ address }) => address.port));
  const host = usable === null || (isPrivate && !hosts.every(isLoopback)) ? hosts[0] : usable.host;
  const port = usable?.port ?? (otherPorts.length === 0 ? commonPort : undefined);
  if (host === undefined || port === undefined) return null;

  // A loopback address in the configuration means the machine of the servers, which may not be this one.
  const remote = listed.filter(({ address }) => !isLoopback(address.host));
  const remoteHost =
    remote.find(({ status }) => status.reach === 'up') ?? (remote.length === listed.length ? remote[0] : undefined);
  const address = { host: isLoopback(host) ? (remoteHost?.address.host ?? host) : host, port };

  // If the connection string uses none of the members' own addresses, it may be a port that is forwarded from afar.
  const mayBeOtherMachine =
    isLoopback(address.host) && !listed.some((each) => isConfiguredAddress(input.config, each.address));
  return { id, address, isGuess: usable === null || !isSameServer(usable, address) || mayBeOtherMachine };
}

const isOnlyMemberAt = (address: HostPort, config: string): boolean =>
  parseMemberList(config).filter(({ client, secure }) =>
    [client, secure].some((each) => each !== null && isSameServer(each, address)),
  ).length === 1;

/**
 * Whether the server that was found at a candidate's address can be that member. Otherwise the member is not
 * reachable from here, and nothing is known about its state.
 */
export function isCandidateAccepted({ id, isGuess }: MemberCandidate, server: QueriedServer): boolean {
  const { status } = server;
  if (status.reach === 'down') return !isGuess && isRefused(status);
  if (server.id !== null) return server.id === id;
  // A server that hangs or has no leader grants no session, so only its address identifies it. At a guessed address, it
  // could be any program.
  return !isGuess;
}

/** Whether a member was found at a guessed address, so that the guesses for the others are probably right too. */
export const hasGuessWorked = (servers: readonly ServerStatus[]): boolean =>
  servers.some((status) => status.isGuess === true && isServingInEnsemble(status));

/**
 * Returns the members that are probably down: they refuse connections at a guessed address, although the same guess has
 * worked for another member. If no server that was found is the leader, one such member must be, so none is returned.
 */
export function listRefusingMembers({ servers, unreached = [] }: ClusterStatus): { id: bigint; address: string }[] {
  const refusing = unreached.flatMap(({ id, attempt }) =>
    attempt !== null && isRefused(attempt) ? [{ id, address: attempt.server }] : [],
  );
  const mayHideLeader = refusing.length === unreached.length && servers.every(({ role }) => role !== 'leader');
  return hasGuessWorked(servers) && !mayHideLeader ? refusing : [];
}

/** Returns each member's quorum address as `ID=HOST:PORT`, except that of a server which lists itself as 0.0.0.0. */
export function listQuorumAddresses(config: string | null): string[] {
  return [...(config ?? '').matchAll(/^server\.(\d+)=(\[[^\]]*\]|[^:\n]*):(\d+)/gm)].flatMap(
    ([, id, host = '', port]) =>
      WILDCARD_HOSTS.has(normalizeHost(host)) ? [] : `${id}=${normalizeHost(host)}:${port}`,
  );
}

/** Whether two member lists have no quorum address in common, although both have addresses for the same member. */
export function haveNoCommonMember(first: string | null, second: string | null): boolean {
  const own = listQuorumAddresses(first);
  const expected = listQuorumAddresses(second);
  const getId = (address: string): string => address.slice(0, address.indexOf('='));
  const isComparable = own.some((address) => expected.map(getId).includes(getId(address)));
  return isComparable && own.every((address) => !expected.includes(address));
}

/**
 * Returns the member that created a session. The top byte of a session ID is the low byte of the server's myid
 * (SessionTrackerImpl.initializeNextSessionId). Returns null if several members have that low byte.
 */
export function getServerIdFromSession(sessionId: bigint, config: string | null): bigint | null {
  const lowByte = BigInt.asUintN(8, sessionId >> 56n);
  const [id = lowByte, ...others] = parseMemberList(config ?? '')
    .map((member) => member.id)
    .filter((each) => BigInt.asUintN(8, each) === lowByte);
  return others.length === 0 ? id : null;
}
