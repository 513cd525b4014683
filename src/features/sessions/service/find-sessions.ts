/**
 * Tells where the owners of nodes are: the machine of a lock's holder, whether it is connected, when it ends. In: session
 * ids, such as `ephemeralOwner` of stats. Out: a place for each of them. Must hold: servers are asked no more questions for
 * many sessions than for one; what no server tells is null.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ConnectionListGap } from '../contract.ts';
import { askClients, type ClientsRound } from './ask-clients.ts';
import type { Asking } from '../../../app/service/server-queries/asking.ts';
import type { ClientConnection } from '../../../app/service/server-queries/parse-cons.ts';
import { settingFor } from './setting.ts';

export interface SessionPlace {
  readonly session: bigint;
  /** Of its client, as in `10.0.5.17:40112`; null without a connection, and where no server tells. */
  readonly address: string | null;
  /** Where it is connected: host:port as in the connect string. */
  readonly server: string | null;
  /** Null if no server lists the session but the lists may be incomplete. */
  readonly connected: boolean | null;
  /** When it ends if it stays silent, by the wall clock here, ms; null where no server tells. A session that lives moves it on. */
  readonly expiresAtMs: number | null;
}

export interface SessionPlaces {
  readonly at: ReadonlyMap<bigint, SessionPlace>;
  /** The line of zoo.cfg that gives the rest; null where nothing is missing. */
  readonly setting: string | null;
  /** Why `connected` is null for some of these sessions. */
  readonly gap?: ConnectionListGap | null;
}

/**
 * Finds sessions.
 *
 * @param asking `askingOf` an open connection
 * @returns an entry for each id that was asked for
 * @throws CancelledError
 */
export async function findSessions(
  asking: Asking,
  sessions: readonly bigint[],
  signal?: CancelSignal,
): Promise<SessionPlaces> {
  if (sessions.length === 0) return { at: new Map(), setting: null };
  const round = await askClients(asking, false, signal);
  const connected = connectionsBySession(round);
  return {
    at: new Map(sessions.map((session) => [session, placeOf(session, connected.get(session), round)])),
    setting: settingFor(round, false),
    gap: sessions.every((session) => connected.has(session)) ? null : round.gap,
  };
}

export type Connected = ClientConnection & { readonly server: string };

/** The connection of each session that has one. */
export const connectionsBySession = ({ servers }: ClientsRound): ReadonlyMap<bigint, Connected> =>
  new Map(
    servers.flatMap(({ server, clients }) =>
      clients.flatMap((client) => (client.session === null ? [] : [[client.session, { ...client, server }] as const])),
    ),
  );

export const placeOf = (session: bigint, at: Connected | undefined, { dump, gap }: ClientsRound): SessionPlace => ({
  session,
  address: at?.address ?? null,
  server: at?.server ?? null,
  connected: at !== undefined ? true : gap === null ? false : null,
  expiresAtMs: dump?.expiresAtMs.get(session) ?? null,
});
