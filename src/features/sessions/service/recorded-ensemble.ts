/**
 * Reads and controls the sessions of a local ensemble on the embedded engine, through the sockets of its servers. It
 * sends nothing over a client connection. The caller decides who may use it, and whether a change needs consent.
 */

import type { Clock } from '#core/base/clock.ts';
import { MS_PER_SECOND } from '#core/base/units.ts';
import { UsageError } from '#core/model/errors.ts';
import {
  decodeSocketMessage,
  encodeSocketMessage,
  SESSION_SOCKET_VERSION,
  type RunningEnsemble,
  type RunningServer,
  type SessionSocketCalls,
  type SessionSockets,
} from '#core/model/session-socket.ts';
import type { RecordedSession, SessionEnd, SessionEvent, SessionWatch } from '#core/model/session-timeline.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import { buildFailovers, listSessionsToDetail } from '../core/build-failovers.ts';
import type { Failover } from '#core/model/failover.ts';
import { mergeSessions, type ServerSessionList } from '../core/merge-sessions.ts';
import { mergeTimelines, START_OF_TIMELINE, type TimelineCursor } from '../core/merge-timelines.ts';
import { sessionErrors } from '../core/messages.ts';
import { SavedRecordings } from './saved-recordings.ts';

/** This is longer than `syncLimit`, after which a server that is cut off stops serving. */
const EXPIRY_TIMEOUT_MS = 15_000;
const EXPIRY_POLL_INTERVAL_MS = 20;
const MAX_RESTART_MS = 10_000;

export interface RecordedEnsembleDeps {
  readonly sockets: SessionSockets;
  readonly clock: Clock;
}

export interface WatchList {
  readonly watches: (SessionWatch & { readonly session: bigint; readonly server: number })[];
  /** The number of watches that were too many to list. */
  readonly omitted: number;
  /** The servers that did not respond. The watches of their clients are unknown. */
  readonly downServers: number[];
}

export interface TimelinePage {
  readonly events: SessionEvent[];
  /** Continues after these events. */
  readonly cursor: string;
  /** Whether more events can be read immediately. */
  readonly hasMore: boolean;
}

type CallName = keyof SessionSocketCalls;
type CallParams<Name extends CallName> = Parameters<SessionSocketCalls[Name]>[0];
type CallResult<Name extends CallName> = ReturnType<SessionSocketCalls[Name]>;
/** With `isSilent`, it is what a server has saved that is running but does not respond. */
type ReadResult<Name extends CallName> = CallResult<Name> & { readonly server: number; readonly isSilent: boolean };

const encodeRequest = (call: CallName, params: object): string =>
  encodeSocketMessage({ version: SESSION_SOCKET_VERSION, call, params });

/**
 * Returns the local ensemble that the caller is connected to, or null if it is connected to any other. A port proves
 * nothing, because it may be a tunnel's, so the ensemble must also hold the caller's own session.
 */
export async function findRecordedEnsemble(
  deps: RecordedEnsembleDeps,
  own: { readonly session: bigint; readonly servers: readonly { readonly port: number }[] },
): Promise<RecordedEnsemble | null> {
  const ports = new Set(own.servers.map(({ port }) => port));
  for (const running of await deps.sockets.listEnsembles()) {
    if (!running.servers.some(({ clientPort }) => ports.has(clientPort))) continue;
    const ensemble = new RecordedEnsemble(deps, running);
    if (await ensemble.holdsSession(own.session)) return ensemble;
  }
  return null;
}

/**
 * Returns the local ensemble on these ports if none of the servers on them is serving. Use it
 * only to read, and only if no server on these ports has granted one.
 */
export async function findUnavailableEnsemble(
  deps: RecordedEnsembleDeps,
  servers: readonly { readonly port: number }[],
): Promise<RecordedEnsemble | null> {
  const candidates = (await deps.sockets.listEnsembles())
    .filter((running) => servers.every(({ port }) => running.servers.some(({ clientPort }) => clientPort === port)))
    .map((running) => new RecordedEnsemble(deps, running));
  const found: RecordedEnsemble[] = [];
  for (const ensemble of candidates) if (await ensemble.isRecordedAndDown(servers)) found.push(ensemble);
  // Stopped ensembles can share their ports.
  return found.length === 1 ? (found[0] ?? null) : null;
}

/** Returns whether a serving server has yet to apply the end of the one session in its list. */
const isStillServed = (lists: readonly ServerSessionList[]): boolean =>
  lists.some(({ isServing, sessions }) => isServing && sessions[0]?.end === null);

export class RecordedEnsemble {
  readonly directory: string;
  readonly servers: readonly RunningServer[];
  readonly #deps: RecordedEnsembleDeps;
  readonly #saved: SavedRecordings;
  #stoppedAtMs: number | null = null;

  constructor(deps: RecordedEnsembleDeps, { directory, servers }: RunningEnsemble) {
    this.#deps = deps;
    this.#saved = new SavedRecordings(deps.sockets, deps.clock);
    this.directory = directory;
    this.servers = servers;
  }

  /**
   * Returns whether the ensemble has stopped. `zooscope ensemble` removes its record when it exits. The record of the
   * app or of a killed launcher stays, so there all servers must have been gone for longer than a restart takes.
   */
  async hasStopped(): Promise<boolean> {
    const { sockets, clock } = this.#deps;
    if (!(await sockets.listEnsembles()).some(({ directory }) => directory === this.directory)) return true;

    const isRunning = await Promise.all(this.servers.map((server) => sockets.isRunning(server)));
    this.#stoppedAtMs = isRunning.includes(true) ? null : (this.#stoppedAtMs ?? clock.monotonicMs());
    return this.#stoppedAtMs !== null && clock.monotonicMs() - this.#stoppedAtMs >= MAX_RESTART_MS;
  }

  /** Returns the live and the recently ended sessions, oldest first. */
  async listSessions(): Promise<{ sessions: RecordedSession[]; downServers: number[] }> {
    const lists = await this.#readAll('sessions', { session: null });
    const downServers = this.#listMissingServers(lists.filter(({ isSilent }) => !isSilent));
    return { sessions: mergeSessions(lists), downServers };
  }

  /** Returns whether a recording exists, and none of the servers on these ports is serving. */
  async isRecordedAndDown(addresses: readonly { readonly port: number }[]): Promise<boolean> {
    const lists = await this.#readAll('sessions', { session: 0n });
    const serving = this.#selectServers(lists.filter(({ isServing }) => isServing));
    return lists.length > 0 && !serving.some(({ clientPort }) => addresses.some(({ port }) => port === clientPort));
  }

  /** Returns the ended sessions that have used a path that contains the text. */
  async findEndedByPath(text: string): Promise<bigint[]> {
    const replies = await this.#readAll('findEnded', { text });
    return [...new Set(replies.flatMap(({ sessions }) => sessions.map(({ session }) => session)))];
  }

  /** Returns what each recent failover did to the clients, the latest first. */
  async listFailovers(): Promise<Failover[]> {
    const outline = await this.#readAll('history', { detailed: [] });
    const detailed = listSessionsToDetail(outline).map((session) => ({ session }));
    const histories = detailed.length === 0 ? outline : await this.#readAll('history', { detailed });
    return buildFailovers(histories, this.servers.length, this.#deps.clock.wallMs());
  }

  async findSession(session: bigint): Promise<RecordedSession | undefined> {
    return mergeSessions(await this.#readAll('sessions', { session }))[0];
  }

  /** Only a server that responds counts, because a saved recording may be of any age. */
  async holdsSession(session: bigint): Promise<boolean> {
    return mergeSessions(await this.#callAll('sessions', { session }))[0]?.end === null;
  }

  /** Returns whether the ensemble is serving, and all its serving servers have recorded the end of the session. */
  async hasEnded(session: bigint): Promise<boolean> {
    const lists = await this.#callAll('sessions', { session });
    return lists.some(({ isServing }) => isServing) && !isStillServed(lists);
  }

  /**
   * Returns the next events in the order of their times. A server that does not respond causes a gap, not an error.
   *
   * @param session Null selects all sessions.
   * @param cursorText The cursor of an earlier page for the same `session`, or null to start with the oldest event.
   */
  async readTimeline(session: bigint | null, cursorText: string | null): Promise<TimelinePage> {
    const cursor = cursorText === null ? START_OF_TIMELINE : (decodeSocketMessage(cursorText) as TimelineCursor);
    const pages = await Promise.all(
      this.servers.map(async (server) => {
        const page = await this.#read(server, 'events', { session, after: cursor.positions[server.id] ?? null });
        return { server: server.id, page, isSilent: page?.isSilent === true };
      }),
    );
    const merged = mergeTimelines(pages, session, cursor, this.#deps.clock.wallMs());
    return { ...merged, cursor: encodeSocketMessage(merged.cursor) };
  }

  listSessionWatches(session: bigint): Promise<WatchList> {
    return this.#listWatches({ session });
  }

  /** Also returns the recursive watches on the znode's ancestors. The path includes any chroot. */
  listZnodeWatches(path: string): Promise<WatchList> {
    return this.#listWatches({ path });
  }

  /**
   * Expires a session as its timeout would, and waits until no serving server has its ephemeral znodes.
   *
   * @throws UsageError with code UnknownSession if the session is not alive, or NotServing if there is no quorum.
   */
  async expire(session: bigint): Promise<SessionEnd> {
    const lists = await this.#requireLiveSession(session);
    const deciding = this.#selectServers(lists.filter(({ sessions }) => sessions[0]?.canExpire === true));
    if (deciding.length === 0)
      throw new UsageError('NotServing', sessionErrors.noQuorum({ session: formatHexId(session) }));

    // The transaction is that of any expiry, so the other servers must learn first that this one is forced.
    const responding = this.#selectServers(lists);
    const others = responding.filter((server) => !deciding.includes(server));
    await this.#callAll('expire', { session }, others);
    await this.#callAll('expire', { session }, deciding);
    return this.#waitForEnd(session, responding);
  }

  /**
   * Closes a session's connection, and leaves the session alive.
   *
   * @returns The ID of the server to which the session was connected.
   * @throws UsageError with code UnknownSession if the session is not alive or not connected.
   */
  async disconnect(session: bigint): Promise<number> {
    const lists = await this.#requireLiveSession(session);
    // Only one server is asked, because the client may reconnect to another before that has received the request.
    const holder = mergeSessions(lists)[0]?.connection?.server;
    const servers = this.servers.filter(({ id }) => id === holder);
    const [reply] = await this.#callAll('disconnect', { session }, servers);
    if (reply?.wasConnected === true) return reply.server;
    throw new UsageError('UnknownSession', sessionErrors.notConnected({ session: formatHexId(session) }));
  }

  async #requireLiveSession(session: bigint): Promise<ServerSessionList[]> {
    const lists = await this.#callAll('sessions', { session });
    const [found] = mergeSessions(lists);
    const params = { session: formatHexId(session) };
    if (lists.length === 0) throw new UsageError('NotServing', sessionErrors.noServer());
    if (found === undefined) throw new UsageError('UnknownSession', sessionErrors.unknownSession(params));
    if (found.end !== null) throw new UsageError('UnknownSession', sessionErrors.sessionEnded(params));
    return lists;
  }

  async #waitForEnd(session: bigint, servers: readonly RunningServer[]): Promise<SessionEnd> {
    const { clock } = this.#deps;
    const deadlineMs = clock.monotonicMs() + EXPIRY_TIMEOUT_MS;
    while (clock.monotonicMs() < deadlineMs) {
      const lists = await this.#callAll('sessions', { session }, servers);
      const end = mergeSessions(lists)[0]?.end ?? null;
      if (end !== null && !isStillServed(lists)) return end;
      await cancellableSleep(clock, EXPIRY_POLL_INTERVAL_MS);
    }
    const params = { session: formatHexId(session), seconds: EXPIRY_TIMEOUT_MS / MS_PER_SECOND };
    throw new UsageError('NotServing', sessionErrors.expiryUnconfirmed(params));
  }

  async #listWatches(of: CallParams<'watches'>): Promise<WatchList> {
    const replies = (await this.#readAll('watches', of)).filter(({ isSilent }) => !isSilent);
    return {
      watches: replies.flatMap(({ server, watches }) => watches.map((watch) => ({ ...watch, server }))),
      omitted: replies.reduce((sum, { omitted }) => sum + omitted, 0),
      downServers: this.#listMissingServers(replies),
    };
  }

  #selectServers(replies: readonly { readonly server: number }[]): RunningServer[] {
    return this.servers.filter(({ id }) => replies.some(({ server }) => server === id));
  }

  #listMissingServers(replies: readonly { readonly server: number }[]): number[] {
    return this.servers.map(({ id }) => id).filter((id) => !replies.some(({ server }) => server === id));
  }

  /** Returns the replies of the servers that respond or have saved their recording. */
  async #readAll<Name extends CallName>(call: Name, params: CallParams<Name>): Promise<ReadResult<Name>[]> {
    const replies = await Promise.all(this.servers.map((server) => this.#read(server, call, params)));
    return replies.filter((reply) => reply !== null);
  }

  async #read<Name extends CallName>(
    server: RunningServer,
    call: Name,
    params: CallParams<Name>,
  ): Promise<ReadResult<Name> | null> {
    const result = await this.#call(server, call, params);
    if (result !== null) {
      this.#saved.release(server);
      return { ...result, server: server.id, isSilent: false };
    }
    const saved = await this.#saved.answer(server, encodeRequest(call, params));
    if (saved === null) return null;
    return { ...(decodeSocketMessage(saved.reply) as CallResult<Name>), server: server.id, isSilent: saved.isRunning };
  }

  /** Returns the replies of the servers that respond. */
  async #callAll<Name extends CallName>(
    call: Name,
    params: CallParams<Name>,
    servers = this.servers,
  ): Promise<(CallResult<Name> & { readonly server: number })[]> {
    const replies = await Promise.all(
      servers.map(async (server) => {
        const result = await this.#call(server, call, params);
        return result === null ? [] : [{ ...result, server: server.id }];
      }),
    );
    return replies.flat();
  }

  async #call<Name extends CallName>(
    server: RunningServer,
    call: Name,
    params: CallParams<Name>,
  ): Promise<CallResult<Name> | null> {
    const reply = await this.#deps.sockets.send(server, encodeRequest(call, params));
    try {
      return reply === null ? null : (decodeSocketMessage(reply) as CallResult<Name>);
    } catch {
      // The server was killed or paused in the middle of its reply.
      return null;
    }
  }
}
