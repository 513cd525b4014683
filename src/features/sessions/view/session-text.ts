/** Pure helpers that label, filter and group the rows of the sessions table. */

import type { ClientSession } from '../contract.ts';
import { formatHexId } from '#core/model/zxid.ts';

/**
 * Returns the client's address without the port. If the address is unknown, returns the host that is named in one of
 * the session's znodes. If there is no such host either, returns the session's last known address.
 */
export const getSessionHost = ({ address, hostFromData, last }: ClientSession): string | null =>
  stripPort(address) ?? hostFromData ?? stripPort(last?.address ?? null);

const stripPort = (address: string | null): string | null => address?.replace(/:\d+$/, '') ?? null;

/** Returns the requests per second since the previous poll, or the total request count if no rate is known yet. */
export const getSessionRequestLoad = ({ perSecond, requests }: ClientSession): number => perSecond ?? requests ?? 0;

/** Returns a session's ID as the servers print it, and as the decimal number that clients return. */
export const formatSessionIds = (session: bigint): string[] => [
  formatHexId(session),
  String(BigInt.asIntN(64, session)),
];

/** Whether a session's name, host, ID, server or znode paths contain the filter text. */
export function matchesSessionFilter(session: ClientSession, filterText: string): boolean {
  const needle = filterText.trim().toLowerCase();
  const searchableTexts = [
    session.who,
    session.address,
    session.hostFromData,
    session.server,
    session.originServer,
    session.last?.address,
    ...formatSessionIds(session.session),
    ...session.nodes,
  ];
  return searchableTexts.some((text) => text?.toLowerCase().includes(needle) === true);
}

/** Returns the number of distinct known hosts among the sessions. */
export const countDistinctSessionHosts = (sessions: readonly ClientSession[]): number =>
  new Set(sessions.map(getSessionHost).filter((machine) => machine !== null)).size;

/** Returns each host's fraction of all requests, from 0 to 1. */
export function computeLoadShareByHost(sessions: readonly ClientSession[]): ReadonlyMap<string, number> {
  const total = sessions.reduce((sum, session) => sum + getSessionRequestLoad(session), 0);
  const loads = new Map<string, number>();
  for (const session of sessions) {
    const machine = getSessionHost(session) ?? '';
    loads.set(machine, (loads.get(machine) ?? 0) + getSessionRequestLoad(session));
  }
  return new Map([...loads].map(([machine, load]) => [machine, total === 0 ? 0 : load / total]));
}

/**
 * Returns the number of client sessions on a server. It is the connection count minus one, because the server also
 * counts the connection of the status query.
 */
export const countServerSessions = ({ connections }: { readonly connections: number | null }): number =>
  Math.max(0, (connections ?? 0) - 1);
