/**
 * Looks up sessions by id, for example the session that owns a lock. For each session, it finds the client's address,
 * whether the client is connected, and when the session expires. A value is null if no server reports it. The number of
 * server queries is the same for any number of sessions.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import type { IncompleteConnectionListReason } from '../contract.ts';
import { queryEnsembleClients, type EnsembleClientsSnapshot } from './query-clients.ts';
import { listClientConnections } from './list-connections.ts';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { getRefusedCommands } from '#app/ensemble/service/refused-commands.ts';
import type { ParsedConsConnection } from '#app/ensemble/service/queries/parse-cons.ts';
import { suggestFourLetterWhitelistLine } from './whitelist-setting.ts';

export interface SessionConnectionStatus {
  readonly session: bigint;
  /** The client's address, such as `10.0.5.17:40112`. Null if it is disconnected or no server reports it. */
  readonly address: string | null;
  /** The server that the session is connected to, as host:port from the connect string. */
  readonly server: string | null;
  /**
   * Whether the session is connected to a server. Null if this is unknown, because the servers' connection lists may be
   * incomplete.
   */
  readonly connected: boolean | null;
  /**
   * When the session will expire if its client sends nothing more, in milliseconds by this machine's wall clock. Each
   * message from the client postpones the expiry. Null if the time is unknown.
   */
  readonly expiresAtMs: number | null;
}

export interface SessionLookupResult {
  readonly at: ReadonlyMap<bigint, SessionConnectionStatus>;
  /**
   * A line for zoo.cfg that enables the four-letter commands needed to look up sessions. Null if they are enabled
   * already.
   */
  readonly setting: string | null;
  /** The reason why the connection state of some of these sessions is unknown. */
  readonly gap?: IncompleteConnectionListReason | null;
}

/**
 * Looks up the client address, server and expiry time of sessions.
 *
 * @returns An entry for every requested id.
 * @throws CancelledError if `signal` aborts.
 */
export async function lookUpSessions(
  context: ServerQueryDeps,
  sessions: readonly bigint[],
  signal?: CancelSignal,
): Promise<SessionLookupResult> {
  if (sessions.length === 0) return { at: new Map(), setting: null };
  return findSessionsInSnapshot(await queryEnsembleClients(context, 'requested', signal), sessions);
}

/**
 * Like `lookUpSessions`, but gives up as soon as the first server refuses to list its clients. No session can then be
 * proven disconnected, and locating the other members would take most of the round trips.
 *
 * @returns No entries if it gives up.
 */
export async function lookUpSessionsUnlessRefused(
  context: ServerQueryDeps,
  sessions: readonly bigint[],
  parent: CancelSignal,
): Promise<SessionLookupResult['at']> {
  const [server] = context.servers;
  if (server === undefined || sessions.length === 0) return new Map();
  const source = createCancelSource(parent);
  const { signal } = source;
  const lookup = lookUpSessions(context, sessions, signal).then(({ at }) => at);
  const probe = listClientConnections(context, server, null, signal).then(({ listSource }) =>
    listSource === null && getRefusedCommands(context, server).has('cons') ? new Map<never, never>() : lookup,
  );
  return Promise.race([lookup, probe]).finally(() => {
    source.cancel();
    source.release();
  });
}

export function findSessionsInSnapshot(
  snapshot: EnsembleClientsSnapshot,
  sessions: readonly bigint[],
): SessionLookupResult {
  const connected = indexConnectionsBySession(snapshot);
  return {
    at: new Map(
      sessions.map((session) => [session, toSessionConnectionStatus(session, connected.get(session), snapshot)]),
    ),
    setting: suggestFourLetterWhitelistLine(snapshot, false),
    gap: sessions.every((session) => connected.has(session)) ? null : snapshot.gap,
  };
}

export type ClientConnectionWithServer = ParsedConsConnection & { readonly server: string };

/** Maps each connected session to its connection. */
export const indexConnectionsBySession = ({
  servers,
}: EnsembleClientsSnapshot): ReadonlyMap<bigint, ClientConnectionWithServer> =>
  new Map(
    servers.flatMap(({ server, clients }) =>
      clients.flatMap((client) => (client.session === null ? [] : [[client.session, { ...client, server }] as const])),
    ),
  );

export const toSessionConnectionStatus = (
  session: bigint,
  at: ClientConnectionWithServer | undefined,
  { dump, gap }: EnsembleClientsSnapshot,
): SessionConnectionStatus => ({
  session,
  address: at?.address ?? null,
  server: at?.server ?? null,
  connected: at !== undefined ? true : gap === null ? false : null,
  expiresAtMs: dump?.expiresAtMs.get(session) ?? null,
});
