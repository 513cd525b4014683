/**
 * Builds the list of an ensemble's client sessions, and caches the data that was read about them. The number of queries
 * does not grow with the number of clients. Expensive queries run only when the user requests them. All paths are
 * relative to the chroot of the app's session.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { ReadAccount } from '#core/client/read-policy.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type {
  ClientSession,
  SessionLastSeen,
  SessionPaths,
  ZnodeOwnerAndWatchers,
  SessionsReport,
} from '../contract.ts';
import type { IncompleteReasons } from '#core/model/completeness.ts';
import { KeeperError, ZooError } from '#core/model/errors.ts';
import { getOwnerSession } from '#core/model/stat.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import {
  MAX_AUTOMATIC_SCAN_NODES,
  queryEnsembleClients,
  fetchSessionDump,
  type DumpRequest,
  type EnsembleClientsSnapshot,
} from './query-clients.ts';
import { queryWatchersOfPath, queryWatchesBySession } from './query-watches.ts';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { indexConnectionsBySession } from './find-sessions.ts';
import { EphemeralOwners, mayNameClient, scanAllEphemeralOwners, scanWellKnownEphemeralOwners } from './scan-owners.ts';
import type { SessionHistory } from './session-history.ts';
import {
  findSessionWatches,
  buildSessionsReport,
  buildClientSessionSummary,
  type EphemeralOwnership,
  type SessionReportInputs,
} from './report.ts';
import { suggestFourLetterWhitelistLine } from './whitelist-setting.ts';
import { parseClientIdentityHint, type ClientIdentityHint } from './client-name.ts';
import type { SessionWatches } from './watch-tally.ts';
import type { SessionDump } from './parse-dump.ts';

/** The maximum number of znodes that are read per refresh to find the names of clients. */
const MAX_NAME_READS = 50;
/** The maximum number of ephemeral znodes that are listed for one session. */
const MAX_PATHS_PER_SESSION = 1_000;
/** The request and the reply of a stat, and the znode's name in its parent's list. */
const SCAN_BYTES_PER_ZNODE = 200;

export interface ClientRegistryDeps {
  /** Returns a query context for the ensemble's current servers. */
  readonly serverQueries: (account?: ReadAccount) => ServerQueryDeps;
  readonly client: () => ZooKeeper;
  /** Pays for the reads of `list` if a view calls it by itself. A command has no budget. */
  readonly account?: ReadAccount;
  /** The stored history of sessions from recent days. */
  readonly memory: Pick<SessionHistory, 'recordConnected' | 'find'>;
}

export interface SessionListOptions {
  /**
   * Whether to discard the cached results, including the list of four-letter commands that the servers do not allow.
   */
  readonly rescan?: boolean | undefined;
  readonly forceDump?: boolean | undefined;
  readonly applicationPaths?: readonly string[] | undefined;
}

export class EnsembleSessionCollector {
  readonly #deps: ClientRegistryDeps;
  /** The name and host of each session. They are cached because they rarely change, even if the session's znodes do. */
  readonly #hints = new Map<bigint, ClientIdentityHint>();
  #snapshot: EnsembleClientsSnapshot | null = null;
  #applicationPaths: readonly string[] = [];
  #scannedOwners: EphemeralOwnership | null = null;
  #lastInputs: SessionReportInputs | null = null;
  #runningScans = 0;
  #watches: SessionReportInputs['watches'] = null;

  constructor(deps: ClientRegistryDeps) {
    this.#deps = deps;
  }

  /**
   * Queries all servers once and returns the sessions.
   *
   * @throws CancelledError if `signal` aborts.
   */
  async list(
    { rescan, forceDump, applicationPaths = [] }: SessionListOptions,
    signal?: CancelSignal,
  ): Promise<Omit<SessionsReport, 'connectionId'>> {
    const { account } = this.#deps;
    const context = this.#deps.serverQueries(account);
    if (rescan === true) context.refused.clear();
    // On a refresh, look up the missing client names again. The user may have added credentials that make those
    // sessions' znodes readable.
    if (rescan === true) for (const [session, { name }] of this.#hints) if (name === null) this.#hints.delete(session);

    const trigger = account ? 'automatic' : 'requested';
    const snapshot = await queryEnsembleClients(context, forceDump ? 'forced' : trigger, signal);
    const hasNewPaths = applicationPaths.some((path) => !this.#applicationPaths.includes(path));
    this.#applicationPaths = applicationPaths;
    const owned = await this.#findOwners(snapshot, rescan === true || hasNewPaths, signal);
    await this.#readClientNames(owned, signal);

    const inputs = this.#buildInputs(snapshot, owned);
    this.#snapshot = snapshot;
    this.#lastInputs = inputs;
    const report = buildSessionsReport(inputs);

    void this.#deps.memory.recordConnected(
      report.sessions.flatMap(({ session, address, server, who }) =>
        address === null || server === null ? [] : [{ session, address, server, who }],
      ),
      listServerNames(context),
    );

    const availableBytes = account ? this.#deps.client().readPolicy.getAvailableBytes(account.purpose) : Infinity;
    const isScanDue =
      report.nodesBy === 'reading' &&
      this.#runningScans === 0 &&
      (rescan === true || !coversWholeTree(owned)) &&
      report.manyEphemerals === null &&
      (report.nodeCount ?? 0) <= Math.min(MAX_AUTOMATIC_SCAN_NODES, availableBytes / SCAN_BYTES_PER_ZNODE);
    return { ...report, isScanDue, sessions: await this.#addLastSeen(report.sessions) };
  }

  /**
   * Finds the owners of all ephemeral znodes for the following calls of `list`. The endpoint's signal cancels the scan.
   *
   * @param isConfirmed Whether the user asked for it. Otherwise no large `dump` is requested, and the scan has a limit.
   */
  async findAllOwners(
    endpoint: TransferEnsembleConnection,
    isConfirmed: boolean,
    onProgress: (nodes: number) => void,
  ): Promise<void> {
    const { signal, clock } = endpoint;
    const owners = new EphemeralOwners(this.#deps.account === undefined);
    const earlier = this.#scannedOwners;
    const whole = { scannedPaths: ['/'], atMs: clock.wallMs() };
    const merge = (): EphemeralOwnership['ephemerals'] => {
      for (const [session, hint] of owners.hints) this.#hints.set(session, hint);
      return new Map([...(earlier?.ephemerals ?? []), ...owners.ephemerals]);
    };
    this.#runningScans++;
    try {
      const canForceDump = isConfirmed && this.#snapshot?.skippedDump != null;
      const dump = canForceDump ? await fetchSessionDump(this.#deps.serverQueries(), 'forced', signal) : null;
      if (dump !== null) {
        this.#scannedOwners = {
          ...whole,
          ephemerals: toClientOwners(dump, this.#deps.client().chroot),
          incomplete: [],
        };
        return;
      }
      const maxNodes = isConfirmed ? Infinity : MAX_AUTOMATIC_SCAN_NODES;
      const incomplete = await scanAllEphemeralOwners(endpoint, owners, maxNodes, (nodes) => {
        // A poll during the scan already shows the new owners.
        if (earlier !== null) this.#scannedOwners = { ...earlier, ephemerals: merge() };
        onProgress(nodes);
      });
      const merged = { ephemerals: merge(), atMs: earlier?.atMs ?? whole.atMs };
      // A scan that ended early must not remove the owners that were known before.
      const hasEndedEarly = incomplete.some(({ kind }) => kind !== 'denied');
      this.#scannedOwners = { ...whole, ephemerals: owners.ephemerals, incomplete, ...(hasEndedEarly && merged) };
    } finally {
      this.#runningScans--;
    }
  }

  /** Returns the record of when and where a session was last seen connected. The session may have ended since then. */
  findLastSeen(session: bigint): Promise<SessionLastSeen | null> {
    return this.#deps.memory.find(session, listServerNames(this.#deps.serverQueries()));
  }

  /**
   * Fetches and caches the watches of all sessions.
   *
   * @returns The total number of watches, and the reasons why some servers' watches are missing.
   * @throws CancelledError if `signal` aborts.
   */
  async listWatches(signal?: CancelSignal): Promise<{ watches: number; incomplete: IncompleteReasons }> {
    const context = this.#deps.serverQueries();
    const earlier = this.#snapshot === null ? [] : [...indexConnectionsBySession(this.#snapshot)];
    const { found, servers, incomplete } = await queryWatchesBySession(context, this.#deps.client().chroot, signal);
    const covered = new Map(
      earlier.filter(([, { server }]) => servers.has(server)).map(([session, { address }]) => [session, address]),
    );
    if (servers.size + found.size > 0) this.#watches = { found, covered, atMs: context.clock.wallMs() };
    return { watches: [...found.values()].reduce((sum, { count }) => sum + count, 0), incomplete };
  }

  /** Returns the sessions of the last call of `list` with the watches that were listed since, and sends nothing. */
  getSessionsWithWatches(): Promise<ClientSession[]> {
    const inputs = this.#lastInputs;
    return this.#addLastSeen(inputs ? buildSessionsReport({ ...inputs, watches: this.#watches }).sessions : []);
  }

  /** Returns a session's watches from the last list, or null if they are unknown. */
  getWatches({ session, address }: ClientSession): SessionWatches | null {
    return findSessionWatches(session, address, this.#watches);
  }

  /** Returns a session's ephemeral znodes and watched paths, from the cached results. */
  getSessionPaths(session: bigint): SessionPaths {
    const { chroot } = this.#deps.client();
    const own = this.#snapshot?.dump?.ephemerals.get(session);
    const connection = this.#snapshot === null ? undefined : indexConnectionsBySession(this.#snapshot).get(session);
    const watches = findSessionWatches(session, connection?.address, this.#watches);
    return {
      nodes: (own === undefined
        ? [...(this.#scannedOwners?.ephemerals.get(session) ?? [])]
        : toClientPaths(own, chroot)
      ).slice(0, MAX_PATHS_PER_SESSION),
      watched: watches?.paths ?? null,
      ...(watches && { watchedSubtrees: watches.subtrees }),
    };
  }

  /**
   * Returns the session that owns a znode and, optionally, the sessions that watch it.
   *
   * @throws KeeperError (NoNode, NoAuth) or CancelledError.
   */
  async getOwnerAndWatchers(path: string, watchers: boolean, signal?: CancelSignal): Promise<ZnodeOwnerAndWatchers> {
    const client = this.#deps.client();
    const { stat, data } = await client.forPurpose('interactive').getData(path, { signal });

    const context = this.#deps.serverQueries();
    const owner = getOwnerSession(stat) ?? 0n;
    const snapshot = await queryEnsembleClients(context, 'requested', signal);

    const asked = watchers ? await queryWatchersOfPath(context, prependChroot(path, client.chroot), signal) : null;
    const ids = asked?.servers.size === 0 ? null : asked;

    const known = getOwnersFromDump(snapshot, client.chroot);
    const owned: EphemeralOwnership = known ?? {
      ephemerals: owner === 0n ? new Map() : new Map([[owner, [path]]]),
      scannedPaths: [],
      atMs: snapshot.atMs,
      incomplete: [{ kind: 'scope', paths: [path] }],
    };
    if (owner !== 0n) this.#hints.set(owner, parseClientIdentityHint(data));
    await this.#readClientNames(owned, signal);

    const inputs = this.#buildInputs(snapshot, owned);
    this.#snapshot = snapshot;
    const describe = (session: bigint): ClientSession => buildClientSessionSummary(session, inputs);
    const [ownerSession = null] = owner === 0n ? [] : await this.#addLastSeen([describe(owner)]);

    return {
      path,
      stat,
      // Without the output of `dump`, the owner's other ephemeral znodes are unknown. Report their number as null
      // instead of 1.
      owner: ownerSession === null ? null : { ...ownerSession, ...(known === null ? { ephemerals: null } : {}) },
      watchers: ids?.found.map(describe) ?? null,
      listsAllWatchers: snapshot.listsAllMembers && snapshot.servers.every(({ server }) => ids?.servers.has(server)),
      gap: ownerSession?.connected === null ? snapshot.gap : null,
      setting: suggestFourLetterWhitelistLine(snapshot, watchers && ids === null),
    };
  }

  #getBulk(): ZooKeeper {
    return this.#deps.client().forPurpose(this.#deps.account ?? 'job');
  }

  #addLastSeen(sessions: readonly ClientSession[]): Promise<ClientSession[]> {
    return Promise.all(
      sessions.map(async (one) =>
        one.connected === true ? one : { ...one, last: await this.findLastSeen(one.session) },
      ),
    );
  }

  #buildInputs(snapshot: EnsembleClientsSnapshot, owned: EphemeralOwnership | null): SessionReportInputs {
    const { chroot, sessionId } = this.#deps.client();
    return {
      round: snapshot,
      before: this.#snapshot,
      owned,
      watches: this.#watches,
      hints: this.#hints,
      own: sessionId,
      chroot,
    };
  }

  /** Finds the owners of ephemeral znodes from `dump`, or by reading znodes if `dump` is unavailable. */
  async #findOwners(
    snapshot: EnsembleClientsSnapshot,
    rescan: boolean,
    signal: CancelSignal | undefined,
  ): Promise<EphemeralOwnership | null> {
    const client = this.#deps.client();
    const fromDump = getOwnersFromDump(snapshot, client.chroot);
    if (fromDump !== null) {
      this.#scannedOwners = null;
      return fromDump;
    }
    if ((this.#scannedOwners !== null && !rescan) || coversWholeTree(this.#scannedOwners) || !isConnected(client))
      return this.#scannedOwners;
    const owners = new EphemeralOwners(this.#deps.account === undefined);
    const scan = await scanWellKnownEphemeralOwners(this.#getBulk(), owners, this.#applicationPaths, signal);
    // A full scan may have ended meanwhile.
    if (coversWholeTree(this.#scannedOwners)) return this.#scannedOwners;
    for (const [session, hint] of owners.hints) this.#hints.set(session, hint);
    this.#scannedOwners = { ...scan, ephemerals: owners.ephemerals, atMs: snapshot.atMs };
    return this.#scannedOwners;
  }

  /** Reads the data of each new session's first ephemeral znode, which may contain the client's name or host. */
  async #readClientNames(owned: EphemeralOwnership | null, signal: CancelSignal | undefined): Promise<void> {
    const bulk = this.#getBulk();
    if (!isConnected(bulk)) return;
    const unknown = [...(owned?.ephemerals ?? [])].flatMap(([session, [path]]) =>
      path === undefined || this.#hints.has(session) ? [] : [{ session, path }],
    );
    await bulk.scheduler.map(unknown.slice(0, MAX_NAME_READS), signal, async ({ session, path }) => {
      try {
        const { stat } = await bulk.exists(path, { signal });
        const node = stat !== null && mayNameClient(stat) ? await bulk.getData(path, { signal, stat }) : null;
        this.#hints.set(session, parseClientIdentityHint(node?.data ?? null));
      } catch (error) {
        // Ignore ZooKeeper errors. The znode may be deleted or unreadable, and a lost connection is reported
        // elsewhere. A withheld read is repeated in a later poll.
        if (!(error instanceof ZooError)) throw error;
        if (error instanceof KeeperError) this.#hints.set(session, { name: null, machine: null });
      }
    });
  }
}

const coversWholeTree = (owned: EphemeralOwnership | null): boolean => owned?.scannedPaths?.includes('/') === true;
const listServerNames = ({ servers }: ServerQueryDeps): string[] => servers.map(formatServer);
const isConnected = ({ state }: ZooKeeper): boolean => state === 'connected' || state === 'connectedReadOnly';

/** Converts a client path to the full path that servers report, because they know nothing of a chroot. */
export const prependChroot = (path: string, chroot: string): string =>
  path === '/' && chroot !== '' ? chroot : `${chroot}${path}`;

/** Keeps the server paths that are inside the chroot, and makes them relative to it. */
function toClientPaths(paths: readonly string[], chroot: string): string[] {
  if (chroot === '') return [...paths];
  return paths.flatMap((path) =>
    path === chroot ? ['/'] : path.startsWith(`${chroot}/`) ? [path.slice(chroot.length)] : [],
  );
}

/**
 * Lists all ephemeral znodes inside a chroot, with the four-letter command `dump`. Returns null if that command is
 * unavailable, or if its output would be large.
 *
 * @throws CancelledError if `signal` aborts.
 */
export async function listEphemeralPaths(
  context: ServerQueryDeps,
  chroot: string,
  signal?: CancelSignal,
  request: DumpRequest = 'requested',
): Promise<string[] | null> {
  const dump = await fetchSessionDump(context, request, signal);
  return dump && toClientPaths([...dump.ephemerals.values()].flat(), chroot);
}

/**
 * Returns the paths of each session's ephemeral znodes, relative to the chroot. Returns null if the output of `dump` is
 * not available.
 */
function getOwnersFromDump({ dump, atMs }: EnsembleClientsSnapshot, chroot: string): EphemeralOwnership | null {
  return dump && { ephemerals: toClientOwners(dump, chroot), scannedPaths: null, atMs, incomplete: [] };
}

const toClientOwners = ({ ephemerals }: SessionDump, chroot: string): EphemeralOwnership['ephemerals'] =>
  new Map([...ephemerals].map(([session, paths]) => [session, toClientPaths(paths, chroot)]));
