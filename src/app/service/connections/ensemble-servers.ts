/**
 * Reconciles a connection's server list with the ensemble's configuration. Clients and members may know a server by
 * different names and ports, so the list changes only when a match is certain. A server is removed only if an earlier
 * configuration listed it under the same address and the current one does not.
 */

import { formatConnectString, formatServer, parseConnectString } from '../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import type { Access } from '../../contract/access.ts';
import type { EnsembleNews, Profile } from '../../contract/connections.ts';
import {
  ANY_HOST,
  isAddress,
  isLoopback,
  isSameServer,
  placeOf,
  readMember,
  type EnsembleMember,
} from '../../../core/model/server-names.ts';

export interface FollowParts {
  /** The connection's current server list. */
  readonly servers: readonly ServerAddress[];
  readonly access: Pick<Access, 'tls' | 'addresses'>;
  /** The host names that cannot be resolved on this machine. */
  readonly unknownNames: ReadonlySet<string>;
  /** The servers in the list that an earlier configuration named as members, as `host:port`. */
  readonly wereMembers: ReadonlySet<string>;
}

export interface Followed {
  /** The members that are reachable from this machine, with the addresses that the server list uses for them. */
  readonly members: readonly ServerAddress[];
  /**
   * Whether `members` covers every member. If not, other entries of the list may be the remaining members under
   * different names.
   */
  readonly whole: boolean;
  /** The new server list: the members, plus every existing entry that could be a member under a different name. */
  readonly servers: readonly ServerAddress[];
}

/** Returns the members that a configuration lists. The result is empty for a standalone server. */
export function membersOf(config: string): EnsembleMember[] {
  return config.split(/\r?\n/).flatMap((line) => readMember(line.trim()));
}

/**
 * Returns the distinct host names that a client must resolve to reach the members. IP addresses, loopback names and
 * mapped names are excluded.
 */
export function namesOf(members: readonly EnsembleMember[], { tls, addresses }: FollowParts['access']): string[] {
  const places = members.flatMap((member) => clientOf(member, tls !== null && member.secure !== null) ?? []);
  const open = places.filter(
    (place) => !isAddress(place.host) && !isLoopback(place.host) && placeOf(place, addresses) === place,
  );
  return [...new Set(open.map(({ host }) => host))];
}

/**
 * Computes the new server list from the members of a configuration.
 *
 * @returns null if no member's address matches an entry of the list. The list should then stay unchanged.
 */
export function followServers(members: readonly EnsembleMember[], parts: FollowParts): Followed | null {
  const { servers, access, unknownNames, wereMembers } = parts;
  const placed = (server: ServerAddress): ServerAddress => placeOf(server, access.addresses);
  const find = (place: ServerAddress): ServerAddress | undefined =>
    servers.find((server) => isSameServer(server, place)) ??
    servers.find((server) => isSameServer(placed(server), placed(place)));
  // With TLS, try the secure client ports first. Then try the plain client ports, which can accept both TLS and
  // plaintext.
  const kinds = access.tls === null ? [false] : [true, false];
  for (const secure of kinds) {
    const places = members.map((member) => clientOf(member, secure));
    if (places.some((place) => place === null)) continue;
    const written = (places as ServerAddress[]).map((place) => ({ place, present: find(place) }));
    const known = written.flatMap(({ present }) => present ?? []);
    if (known.length === 0) continue;
    const fromHere = ({ host }: ServerAddress): boolean =>
      isLoopback(host) ? known.every((each) => isLoopback(placed(each).host)) : !unknownNames.has(host);
    const added = written.flatMap(({ place, present }) =>
      present === undefined && fromHere(placed(place)) ? place : [],
    );
    const isKnown = (server: ServerAddress): boolean => known.includes(server);
    return {
      members: [...servers.filter(isKnown), ...added],
      whole: known.length + added.length === places.length,
      servers: [...servers.filter((server) => isKnown(server) || !wereMembers.has(formatServer(server))), ...added],
    };
  }
  return null;
}

/** Whether two lists contain the same servers, in any order. */
export function namesSame(a: readonly ServerAddress[], b: readonly ServerAddress[]): boolean {
  const isIn =
    (list: readonly ServerAddress[]) =>
    (server: ServerAddress): boolean =>
      list.some((each) => isSameServer(each, server));
  return a.every(isIn(b)) && b.every(isIn(a));
}

/**
 * Returns how the ensemble's current servers differ from a saved connection, and which host names still need an address
 * mapping.
 */
export function newsOf(
  {
    wanted,
    unknownNames,
  }: { readonly wanted: readonly ServerAddress[] | null; readonly unknownNames: readonly string[] },
  saved: Profile,
): EnsembleNews {
  const { servers, chroot } = parseConnectString(saved.connectString);
  const missing = (from: readonly ServerAddress[], others: readonly ServerAddress[]): string[] =>
    from.filter((server) => !others.some((each) => isSameServer(each, server))).map(formatServer);
  const added = missing(wanted ?? [], servers);
  const removed = wanted === null ? [] : missing(servers, wanted);
  const differs = wanted !== null && added.length + removed.length > 0;
  const hasPlace = (name: string): boolean =>
    saved.access.addresses.some((place) => place.name.trim().toLowerCase().replace(/:\d+$/, '') === name);
  return {
    connectString: differs ? formatConnectString({ servers: wanted, chroot }) : null,
    added,
    removed,
    unknownNames: unknownNames.filter((name) => !hasPlace(name)),
  };
}

/**
 * Returns the address at which clients reach a member. If it listens on a wildcard address, its quorum host name is
 * used.
 */
function clientOf({ client, secure, hosts }: EnsembleMember, overTls: boolean): ServerAddress | null {
  const place = overTls ? secure : client;
  const host = place === null || !ANY_HOST.has(place.host) ? place?.host : hosts.find((each) => !ANY_HOST.has(each));
  return place === null || host === undefined ? null : { host, port: place.port };
}
