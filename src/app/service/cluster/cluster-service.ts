/**
 * Polls the status of every server in a connection's connect string. Only one poll runs at a time, and polling repeats
 * only while the UI is subscribed or the connection is monitored. No session is needed, so polling continues while the
 * session is lost.
 */

import type { CancelTimer } from '../../../core/base/clock.ts';
import type { ClusterStatus } from '../../contract/cluster.ts';
import type { ConnectionState } from '../../contract/connections.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import type { Caller, HandlersOf, Tell } from '../context.ts';
import type { AskServer, Ports } from '../ports.ts';
import type { SettingsService } from '../shell/app-service.ts';
import { createCancel } from '../../../core/tasks/cancel.ts';
import type { KnownPlace } from '../../../core/model/server-names.ts';
import { askAll, hasMoved, noted, nothingKept, type Kept } from './cluster-round.ts';
import { placesOf } from './places.ts';

/** The delay before the next poll if one was requested while the previous poll was running. */
const HURRY_MS = 50;
/** The poll interval for subscribers that only need to know which servers are up. */
const SELDOM_MS = 12_000;
/** The delay after a poll that found a change. A leader needs a moment to notice that it has lost its quorum. */
const AGAIN_MS = 2_000;

type Pace = 'often' | 'seldom';

interface Watching {
  pace: Pace;
  stopListening: () => void;
}

/**
 * Consumes the metrics of a connection. It receives the results of the polls made for the UI, and causes extra polls
 * only if those are too infrequent.
 */
export interface RoundReader {
  /** Returns the longest acceptable interval between two sets of metrics, in milliseconds. */
  everyMs(): number;
  /** Receives the result of a poll. The promise must never reject. */
  take(status: ClusterStatus): Promise<void>;
}

interface Watched extends Kept {
  reader: RoundReader | null;
  /** The monotonic time at which the last poll with metrics ended. */
  figuresMs: number;
  readonly callers: Map<Caller, Watching>;
  round: { readonly answer: Promise<ClusterStatus>; readonly figures: boolean } | null;
  timer: CancelTimer | null;
  /** Whether another poll was requested while the current one was running. */
  again: boolean;
  /** Whether the last poll found a change in reachability or roles. */
  moved: boolean;
  /** The last reported session state and server, used to detect a change. */
  session: string | null;
}

export interface ClusterService {
  status(connectionId: string): Promise<ClusterStatus>;
  /**
   * Subscribes a caller to status updates, or unsubscribes it.
   *
   * @param seldom Whether the caller only needs to know which servers are up, at a slower rate.
   */
  watch(connectionId: string, on: boolean, seldom: boolean, caller: Caller): void;
  /** Sends the connection's metrics to a consumer until the connection is closed. */
  monitor(connectionId: string, reader: RoundReader): void;
  /**
   * Polls the servers of a profile's connections immediately, if they have subscribers. Call this when a server is
   * known to have changed.
   */
  hurry(profileId: string): void;
  /**
   * Polls immediately if the session was lost or has moved to another server, unless automatic polling is turned off.
   */
  sessionTold(state: ConnectionState): void;
  /** Asks the servers for the addresses of members whose host names cannot be resolved on this machine. */
  places(connectionId: string): Promise<KnownPlace[]>;
  stop(): void;
}

export interface ClusterParts {
  readonly ports: Pick<Ports, 'clock' | 'logger'>;
  readonly askServer: AskServer;
  readonly connections: ConnectionsService;
  readonly settings: SettingsService;
  readonly tell: Tell;
}

/** Creates the service that supplies the cluster panel and all health information about an ensemble. */
export function createCluster(parts: ClusterParts): ClusterService {
  return new Cluster(parts);
}

class Cluster implements ClusterService {
  readonly #parts: ClusterParts;
  readonly #watched = new Map<string, Watched>();

  constructor(parts: ClusterParts) {
    this.#parts = parts;
    parts.connections.onClosed((connectionId) => this.#drop(connectionId));
    parts.settings.changed.on(() => {
      for (const connectionId of this.#watched.keys()) void this.#schedule(connectionId);
    });
  }

  async status(connectionId: string): Promise<ClusterStatus> {
    const connection = this.#parts.connections.get(connectionId);
    const entry = this.#entryOf(connectionId);
    // On a manual refresh, retry the four-letter commands that were refused, because they may be allowed now.
    entry.refused.clear();
    const status = await this.#round(connection, true);
    this.#parts.tell('cluster.changed', status);
    return status;
  }

  watch(connectionId: string, on: boolean, seldom: boolean, caller: Caller): void {
    this.#parts.connections.get(connectionId);
    if (!on) {
      this.#unwatch(connectionId, caller);
      return;
    }
    const entry = this.#entryOf(connectionId);
    const before = paceOf(entry);
    const present = entry.callers.get(caller);
    const watching: Watching = present ?? { pace: 'seldom', stopListening: () => undefined };
    watching.pace = seldom ? 'seldom' : 'often';
    if (present === undefined) {
      entry.callers.set(caller, watching);
      watching.stopListening = caller.onGone(() => this.#unwatch(connectionId, caller));
      // If the caller was already gone, `onGone` has just unsubscribed it again.
      if (!entry.callers.has(caller)) return;
    }
    const now = paceOf(entry);
    if (before === null || (before === 'seldom' && now === 'often')) void this.#poll(connectionId);
    else if (before !== now) void this.#schedule(connectionId);
  }

  monitor(connectionId: string, reader: RoundReader): void {
    this.#entryOf(connectionId).reader = reader;
    void this.#schedule(connectionId);
  }

  hurry(profileId: string): void {
    for (const connectionId of this.#watched.keys()) {
      if (this.#parts.connections.find(connectionId)?.profile.id === profileId) this.#askNow(connectionId);
    }
  }

  sessionTold({ connectionId, state, server }: ConnectionState): void {
    const entry = this.#watched.get(connectionId);
    if (entry === undefined) return;
    const session = `${state} ${server}`;
    const before = entry.session;
    entry.session = session;
    if (before === null || before === session) return;
    void this.#parts.settings.get().then(({ clusterPollMs }) => {
      if (clusterPollMs !== 0) this.#askNow(connectionId);
    });
  }

  places(connectionId: string): Promise<KnownPlace[]> {
    const { connections, askServer, ports } = this.#parts;
    return placesOf(connections.get(connectionId), askServer, ports.clock);
  }

  stop(): void {
    for (const connectionId of [...this.#watched.keys()]) this.#drop(connectionId);
  }

  #askNow(connectionId: string): void {
    const entry = this.#watched.get(connectionId);
    if (entry === undefined || !isWanted(entry)) return;
    entry.again = true;
    if (entry.round !== null) return;
    entry.timer?.();
    void this.#poll(connectionId);
  }

  #entryOf(connectionId: string): Watched {
    const found = this.#watched.get(connectionId);
    if (found !== undefined) return found;
    const made: Watched = {
      ...nothingKept(createCancel()),
      callers: new Map(),
      reader: null,
      figuresMs: -Infinity,
      round: null,
      timer: null,
      again: false,
      moved: false,
      session: null,
    };
    this.#watched.set(connectionId, made);
    return made;
  }

  /**
   * Joins the running poll or starts a new one. If the running poll lacks the required metrics, the new poll starts
   * after it, never concurrently.
   */
  #round(connection: OpenConnection, figures: boolean): Promise<ClusterStatus> {
    const entry = this.#entryOf(connection.id);
    const running = entry.round;
    if (running !== null && (running.figures || !figures)) return running.answer;
    const ask = async (): Promise<ClusterStatus> => {
      const {
        ports: { clock },
        askServer,
      } = this.#parts;
      const status = await askAll(
        { clock, askServer: noted(askServer, connection, clock) },
        connection,
        entry,
        figures,
      );
      entry.moved = hasMoved(entry, status);
      if (figures) entry.figuresMs = clock.monotonicMs();
      // Reschedule afterwards, because the result may shorten the consumer's interval.
      if (figures)
        void entry.reader?.take(status).then(() => (entry.round === null ? this.#schedule(connection.id) : undefined));
      return status;
    };
    const answer = (running === null ? ask() : running.answer.then(ask, ask)).finally(() => {
      if (entry.round?.answer === answer) entry.round = null;
    });
    entry.round = { answer, figures };
    return answer;
  }

  async #poll(connectionId: string): Promise<void> {
    const { connections, tell, ports } = this.#parts;
    const connection = connections.find(connectionId);
    if (connection === undefined) return;
    const entry = this.#entryOf(connectionId);
    entry.timer?.();
    const isRead = entry.reader !== null && (entry.again || readerWaitOf(entry, ports.clock.monotonicMs()) <= AGAIN_MS);
    entry.again = false;
    try {
      tell('cluster.changed', await this.#round(connection, isRead || paceOf(entry) === 'often'));
    } catch (error) {
      ports.logger.log('debug', 'a round of questions to the servers ended early', {
        connectionId,
        reason: String(error),
      });
    }
    await this.#schedule(connectionId);
  }

  async #schedule(connectionId: string): Promise<void> {
    const { settings, ports } = this.#parts;
    const { clusterPollMs } = await settings.get();
    const entry = this.#watched.get(connectionId);
    if (entry === undefined || !isWanted(entry)) return;
    entry.timer?.();
    // The delay starts at the end of a poll, so slow servers are polled less often and polls never overlap.
    const waitMs = entry.again
      ? HURRY_MS
      : Math.min(waitOf(entry, clusterPollMs), readerWaitOf(entry, ports.clock.monotonicMs()));
    entry.timer = waitMs === 0 ? null : ports.clock.after(waitMs, () => void this.#poll(connectionId));
  }

  #unwatch(connectionId: string, caller: Caller): void {
    const entry = this.#watched.get(connectionId);
    entry?.callers.get(caller)?.stopListening();
    entry?.callers.delete(caller);
    if (entry?.callers.size !== 0) return;
    entry.timer?.();
    entry.timer = null;
    if (entry.reader !== null) void this.#schedule(connectionId);
  }

  #drop(connectionId: string): void {
    const entry = this.#watched.get(connectionId);
    this.#watched.delete(connectionId);
    entry?.timer?.();
    entry?.cancel.cancel();
    for (const { stopListening } of entry?.callers.values() ?? []) stopListening();
  }
}

/** Returns the fastest rate that any subscriber requested, or null if there are no subscribers. */
function paceOf({ callers }: Watched): Pace | null {
  if (callers.size === 0) return null;
  return [...callers.values()].some(({ pace }) => pace === 'often') ? 'often' : 'seldom';
}

/** @param pollMs The poll interval from the settings. 0 means manual refresh only. */
function waitOf(entry: Watched, pollMs: number): number {
  if (pollMs === 0 || paceOf(entry) === 'often') return pollMs;
  return entry.callers.size === 0 ? Infinity : Math.max(pollMs, entry.moved ? AGAIN_MS : SELDOM_MS);
}

const isWanted = ({ callers, reader }: Watched): boolean => callers.size > 0 || reader !== null;

/** Returns the time until the consumer needs new metrics. */
function readerWaitOf({ reader, moved, figuresMs }: Watched, nowMs: number): number {
  if (reader === null) return Infinity;
  return moved ? AGAIN_MS : Math.max(AGAIN_MS, figuresMs + reader.everyMs() - nowMs);
}

/** Creates the handlers for the `cluster.*` calls. */
export function clusterHandlers(
  cluster: ClusterService,
): HandlersOf<'cluster.status' | 'cluster.watch' | 'cluster.places'> {
  return {
    'cluster.status': ({ connectionId }) => cluster.status(connectionId),
    'cluster.places': ({ connectionId }) => cluster.places(connectionId),
    'cluster.watch': ({ connectionId, on, seldom }, { caller }) => {
      cluster.watch(connectionId, on, seldom === true, caller);
      return null;
    },
  };
}
