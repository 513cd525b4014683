/**
 * The clients of one ensemble as one table, with what was read of them before. In: how its servers are asked, and a session
 * that reads nodes. Must hold: asking costs the same for few clients and for many; what is expensive waits for a person;
 * paths are those that the session sees.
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

/** Values read in one round to learn the names of clients. */
const NAMES_READ_MAX = 50;
const READS_AT_ONCE_MAX = 8;
/** Of a session's nodes, and of its watches. */
const BELONGINGS_MAX = 1_000;

export type BookClient = Pick<ZooKeeper, 'getData' | 'getChildren' | 'chroot' | 'sessionId' | 'state'>;

export interface BookParts {
  /** As its servers are now. */
  readonly asking: () => Asking;
  readonly client: () => BookClient;
  /** What is kept of sessions from day to day. */
  readonly memory: Pick<RememberedSessions, 'see' | 'find'>;
}

export interface Wish {
  /** Forgets what was refused and read before. */
  readonly anew?: boolean | undefined;
  readonly everything?: boolean | undefined;
  readonly further?: boolean | undefined;
}

export class ClientBook {
  readonly #parts: BookParts;
  /** A session's nodes may change, its name hardly does. */
  readonly #sayings = new Map<bigint, Saying>();
  #round: ClientsRound | null = null;
  #read: Owned | null = null;
  #watches: Seen['watches'] = null;

  constructor(parts: BookParts) {
    this.#parts = parts;
  }

  /** Asks them all once. @throws CancelledError */
  async list(
    { anew, everything, further }: Wish,
    signal?: CancelSignal,
  ): Promise<Omit<SessionsReport, 'connectionId'>> {
    const asking = this.#parts.asking();
    if (anew === true) asking.refused.clear();
    // With other credentials, their nodes may say who they are.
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

  /** Where a session was seen last that may have ended. */
  remembered(session: bigint): Promise<LastSeen | null> {
    return this.#parts.memory.find(session, namesOf(this.#parts.asking()));
  }

  /** Lists all watches. @returns null when no server tells @throws CancelledError */
  async listWatches(signal?: CancelSignal): Promise<{ atMs: number; watches: number } | null> {
    const asking = this.#parts.asking();
    const list = await watchesBySession(asking, signal);
    if (list === null) return null;
    const atMs = asking.clock.wallMs();
    this.#watches = { ...list, atMs };
    return { atMs, watches: [...list.found.values()].reduce((sum, paths) => sum + paths.length, 0) };
  }

  /** What one session has, as it was read last. */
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

  /** Whose a node is, and who watches it. @throws KeeperError NoNode, NoAuth; CancelledError */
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
      // Without the servers' own list there may be more of them.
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

  /** By the servers, or else by reading nodes. */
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

  /** What the first node of a client says of it is its name, where its path is none. */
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
        // Gone meanwhile, or not for everybody; a lost connection says itself elsewhere.
        if (!(error instanceof ZooError)) throw error;
        if (error instanceof KeeperError) this.#sayings.set(session, { name: null, machine: null });
      }
    });
  }
}

const namesOf = ({ servers }: Asking): string[] => servers.map(formatServer);
const stands = ({ state }: BookClient): boolean => state === 'connected' || state === 'connectedReadOnly';

/** Servers know nothing of a chroot. */
export const withChroot = (path: string, chroot: string): string =>
  path === '/' && chroot !== '' ? chroot : `${chroot}${path}`;

/** The paths that a session with this chroot sees, as it sees them. */
function within(paths: readonly string[], chroot: string): string[] {
  if (chroot === '') return [...paths];
  return paths.flatMap((path) =>
    path === chroot ? ['/'] : path.startsWith(`${chroot}/`) ? [path.slice(chroot.length)] : [],
  );
}

/** All ephemeral znodes within a chroot. Returns null if `dump` is unavailable or would be long. @throws CancelledError */
export async function listEphemeralPaths(
  asking: Asking,
  chroot: string,
  signal?: CancelSignal,
): Promise<string[] | null> {
  const dump = await readDump(asking, signal);
  return dump && within([...dump.ephemerals.values()].flat(), chroot);
}

/** Who owns which ephemeral nodes, as seen from within a chroot; null where no server tells. */
function ownedByDump({ dump }: ClientsRound, chroot: string): Owned | null {
  if (dump === null) return null;
  return {
    ephemerals: new Map([...dump.ephemerals].map(([session, paths]) => [session, within(paths, chroot)])),
    looked: null,
  };
}
