/**
 * Builds the table of an ensemble's clients, and caches what was read about them. The number of queries does not grow
 * with the number of clients, expensive ones run only at the user's request, and all paths are relative to the
 * session's chroot.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import type { ClientSession, LastSeen, NodePeople, SessionsReport } from '../contract.ts';
import { KeeperError, ZooError } from '../../../core/model/errors.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import { askClients, readDump, type ClientsRound } from './ask-clients.ts';
import { watchersOf, watchesBySession } from './ask-watches.ts';
import type { Asking } from '../../../app/service/server-queries/asking.ts';
import { connectionsBySession } from './find-sessions.ts';
import { readOwners } from './known-by-nodes.ts';
import type { RememberedSessions } from './remembered.ts';
import { findWatchedPaths, reportOf, sessionOf, type Owned, type Seen } from './report.ts';
import { settingFor } from './setting.ts';
import { sayingOf, type Saying } from './who-of.ts';

/** The maximum number of values that are read per refresh to find the names of clients. */
const NAMES_READ_MAX = 50;
const READS_AT_ONCE_MAX = 8;
/** Limits the list of a session's ephemeral znodes, and the list of its watches. */
const BELONGINGS_MAX = 1_000;

export type BookClient = Pick<ZooKeeper, 'getData' | 'getChildren' | 'chroot' | 'sessionId' | 'state'>;

export interface BookParts {
  /** Returns a query context for the ensemble's current servers. */
  readonly asking: () => Asking;
  readonly client: () => BookClient;
  /** The stored history of sessions from recent days. */
  readonly memory: Pick<RememberedSessions, 'see' | 'find'>;
}

export interface Wish {
  /** Whether to discard the cached refusals and earlier results. */
  readonly anew?: boolean | undefined;
  readonly everything?: boolean | undefined;
  readonly further?: boolean | undefined;
}

export class ClientBook {
  readonly #parts: BookParts;
  /** The name and host of each session. They are cached because they rarely change, even if the session's znodes do. */
  readonly #sayings = new Map<bigint, Saying>();
  #round: ClientsRound | null = null;
  #read: Owned | null = null;
  #watches: Seen['watches'] = null;

  constructor(parts: BookParts) {
    this.#parts = parts;
  }

  /**
   * Queries all servers once and returns the sessions.
   *
   * @throws CancelledError if `signal` aborts.
   */
  async list(
    { anew, everything, further }: Wish,
    signal?: CancelSignal,
  ): Promise<Omit<SessionsReport, 'connectionId'>> {
    const asking = this.#parts.asking();
    if (anew === true) asking.refused.clear();
    // Retry the unnamed sessions, because newly added credentials may make their znodes readable.
    if (anew === true)
      for (const [session, { name }] of this.#sayings) if (name === null) this.#sayings.delete(session);
    const round = await askClients(asking, everything === true, signal);
    const owned = await this.#ownedOf(round, anew === true || further === true, further === true, signal);
    await this.#learnNames(owned, signal);
    const seen = this.#seen(round, owned);
    this.#round = round;
    const report = reportOf(seen);
    void this.#parts.memory.see(
      report.sessions.flatMap(({ session, address, server, who }) =>
        address === null || server === null ? [] : [{ session, address, server, who }],
      ),
      namesOf(asking),
    );
    return { ...report, sessions: await this.#withLast(report.sessions) };
  }

  /** Returns where a session was last seen. The session may have ended since. */
  remembered(session: bigint): Promise<LastSeen | null> {
    return this.#parts.memory.find(session, namesOf(this.#parts.asking()));
  }

  /**
   * Fetches and caches the watches of all sessions.
   *
   * @returns The time and the number of watches, or null if no server lists them.
   * @throws CancelledError if `signal` aborts.
   */
  async listWatches(signal?: CancelSignal): Promise<{ atMs: number; watches: number } | null> {
    const asking = this.#parts.asking();
    const list = await watchesBySession(asking, signal);
    if (list === null) return null;
    const atMs = asking.clock.wallMs();
    this.#watches = { ...list, atMs };
    return { atMs, watches: [...list.found.values()].reduce((sum, paths) => sum + paths.length, 0) };
  }

  /** Returns a session's ephemeral znodes and watched paths, from the cached results. */
  belongings(session: bigint): { nodes: string[]; watched: string[] | null } {
    const { chroot } = this.#parts.client();
    const own = this.#round?.dump?.ephemerals.get(session);
    const connection = this.#round === null ? undefined : connectionsBySession(this.#round).get(session);
    const watched = findWatchedPaths(session, connection, this.#watches);
    return {
      nodes: (own === undefined ? [...(this.#read?.ephemerals.get(session) ?? [])] : within(own, chroot)).slice(
        0,
        BELONGINGS_MAX,
      ),
      watched: watched && within(watched, chroot).slice(0, BELONGINGS_MAX),
    };
  }

  /**
   * Returns the session that owns a znode and, optionally, the sessions that watch it.
   *
   * @throws KeeperError (NoNode, NoAuth) or CancelledError.
   */
  async people(path: string, watchers: boolean, signal?: CancelSignal): Promise<NodePeople> {
    const client = this.#parts.client();
    const { stat, data } = await client.getData(path, { signal });
    const asking = this.#parts.asking();
    const owner = stat.ephemeralOwner;
    const round = await askClients(asking, false, signal);
    const ids = watchers ? await watchersOf(asking, withChroot(path, client.chroot), signal) : null;
    const known = ownedByDump(round, client.chroot);
    const owned = known ?? { ephemerals: owner === 0n ? new Map() : new Map([[owner, [path]]]), looked: [] };
    if (owner !== 0n) this.#sayings.set(owner, sayingOf(data));
    await this.#learnNames(owned, signal);
    const seen = this.#seen(round, owned);
    this.#round = round;
    const person = (session: bigint): ClientSession => sessionOf(session, seen);
    const [ownerSession = null] = owner === 0n ? [] : await this.#withLast([person(owner)]);
    return {
      path,
      stat,
      // Without `dump`, the owner may have more ephemeral znodes than this one, so the count is unknown.
      owner: ownerSession === null ? null : { ...ownerSession, ...(known === null ? { ephemerals: null } : {}) },
      watchers: ids?.found.map(person) ?? null,
      listsAllWatchers: ids?.servers.size === asking.servers.length && round.listsAllMembers,
      gap: ownerSession?.connected === null ? round.gap : null,
      setting: settingFor(round, watchers && ids === null),
    };
  }

  #withLast(sessions: readonly ClientSession[]): Promise<ClientSession[]> {
    return Promise.all(
      sessions.map(async (one) =>
        one.connected === true ? one : { ...one, last: await this.remembered(one.session) },
      ),
    );
  }

  #seen(round: ClientsRound, owned: Owned | null): Seen {
    const { chroot, sessionId } = this.#parts.client();
    return {
      round,
      before: this.#round,
      owned,
      watches: this.#watches,
      sayings: this.#sayings,
      own: sessionId,
      chroot,
    };
  }

  /** Finds the owners of ephemeral znodes from `dump`, or by reading znodes if `dump` is unavailable. */
  async #ownedOf(
    round: ClientsRound,
    again: boolean,
    further: boolean,
    signal: CancelSignal | undefined,
  ): Promise<Owned | null> {
    const client = this.#parts.client();
    const told = ownedByDump(round, client.chroot);
    if (told !== null || round.dumpLeft) {
      this.#read = null;
      return told;
    }
    if (this.#read !== null && !again) return this.#read;
    if (!stands(client)) return this.#read;
    const { ephemerals, sayings, looked } = await readOwners(client, further, signal);
    for (const [session, saying] of sayings) this.#sayings.set(session, saying);
    this.#read = { ephemerals, looked };
    return this.#read;
  }

  /** Reads the value of each session's first ephemeral znode, which names the client if the paths do not. */
  async #learnNames(owned: Owned | null, signal: CancelSignal | undefined): Promise<void> {
    const client = this.#parts.client();
    if (!stands(client)) return;
    const unknown = [...(owned?.ephemerals ?? [])].flatMap(([session, [path]]) =>
      path === undefined || this.#sayings.has(session) ? [] : [{ session, path }],
    );
    await mapPooled(unknown.slice(0, NAMES_READ_MAX), READS_AT_ONCE_MAX, signal, async ({ session, path }) => {
      try {
        this.#sayings.set(session, sayingOf((await client.getData(path, { signal })).data));
      } catch (error) {
        // The znode may be deleted or unreadable. A lost connection is reported elsewhere.
        if (!(error instanceof ZooError)) throw error;
        if (error instanceof KeeperError) this.#sayings.set(session, { name: null, machine: null });
      }
    });
  }
}

const namesOf = ({ servers }: Asking): string[] => servers.map(formatServer);
const stands = ({ state }: BookClient): boolean => state === 'connected' || state === 'connectedReadOnly';

/** Converts a client path to the full path that servers report, because they know nothing of a chroot. */
export const withChroot = (path: string, chroot: string): string =>
  path === '/' && chroot !== '' ? chroot : `${chroot}${path}`;

/** Keeps the server paths that are inside the chroot, and makes them relative to it. */
function within(paths: readonly string[], chroot: string): string[] {
  if (chroot === '') return [...paths];
  return paths.flatMap((path) =>
    path === chroot ? ['/'] : path.startsWith(`${chroot}/`) ? [path.slice(chroot.length)] : [],
  );
}

/**
 * Lists all ephemeral znodes inside a chroot. Returns null if `dump` is unavailable or would be large.
 *
 * @throws CancelledError if `signal` aborts.
 */
export async function listEphemeralPaths(
  asking: Asking,
  chroot: string,
  signal?: CancelSignal,
): Promise<string[] | null> {
  const dump = await readDump(asking, signal);
  return dump && within([...dump.ephemerals.values()].flat(), chroot);
}

/** Returns each session's ephemeral znodes relative to the chroot, or null if there is no `dump`. */
function ownedByDump({ dump }: ClientsRound, chroot: string): Owned | null {
  if (dump === null) return null;
  return {
    ephemerals: new Map([...dump.ephemerals].map(([session, paths]) => [session, within(paths, chroot)])),
    looked: null,
  };
}
