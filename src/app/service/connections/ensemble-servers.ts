/**
 * What the ensemble's own configuration says of the list of servers of a connection. Clients and members may know a
 * server by other names and ports. Must hold: only what is certain changes the list; a server is taken out only after
 * the configuration has named it in the words of the list, and then does not any more.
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
  /** The list until now. */
  readonly servers: readonly ServerAddress[];
  readonly access: Pick<Access, 'tls' | 'addresses'>;
  /** Names that lead nowhere from here. */
  readonly unknownNames: ReadonlySet<string>;
  /** Those of the list that were members by an earlier configuration, by host:port. */
  readonly wereMembers: ReadonlySet<string>;
}

export interface Followed {
  /** The members that can be found from here, as the list writes them. */
  readonly members: readonly ServerAddress[];
  /** Whether these are all: else others of the list may be the rest, by names that tell nothing. */
  readonly whole: boolean;
  /** The list from now on: the members, and all of it that may be some by another name. */
  readonly servers: readonly ServerAddress[];
}

/** The servers that a configuration names; none for a server alone. */
export function membersOf(config: string): EnsembleMember[] {
  return config.split(/\r?\n/).flatMap((line) => readMember(line.trim()));
}

/** The names that clients need for the members, each once; addresses are none. */
export function namesOf(members: readonly EnsembleMember[], { tls, addresses }: FollowParts['access']): string[] {
  const places = members.flatMap((member) => clientOf(member, tls !== null && member.secure !== null) ?? []);
  const open = places.filter(
    (place) => !isAddress(place.host) && !isLoopback(place.host) && placeOf(place, addresses) === place,
  );
  return [...new Set(open.map(({ host }) => host))];
}

/** @returns null where the list and the configuration do not speak of servers in the same words: it stays as it is */
export function followServers(members: readonly EnsembleMember[], parts: FollowParts): Followed | null {
  const { servers, access, unknownNames, wereMembers } = parts;
  const placed = (server: ServerAddress): ServerAddress => placeOf(server, access.addresses);
  const find = (place: ServerAddress): ServerAddress | undefined =>
    servers.find((server) => isSameServer(server, place)) ??
    servers.find((server) => isSameServer(placed(server), placed(place)));
  // With TLS the ports for it count; or those for everybody, where the list shows that they take both.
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

/** Whether two lists name the same servers, in whatever order. */
export function namesSame(a: readonly ServerAddress[], b: readonly ServerAddress[]): boolean {
  const isIn =
    (list: readonly ServerAddress[]) =>
    (server: ServerAddress): boolean =>
      list.some((each) => isSameServer(each, server));
  return a.every(isIn(b)) && b.every(isIn(a));
}

/** What the ensemble says and a saved connection does not. */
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

/** Where clients reach a member; one that listens on all of its addresses is where the other members reach it. */
function clientOf({ client, secure, hosts }: EnsembleMember, overTls: boolean): ServerAddress | null {
  const place = overTls ? secure : client;
  const host = place === null || !ANY_HOST.has(place.host) ? place?.host : hosts.find((each) => !ANY_HOST.has(each));
  return place === null || host === undefined ? null : { host, port: place.port };
}
