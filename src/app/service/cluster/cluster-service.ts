/**
 * The state of every server of a connection's connect string. One round at a time; rounds are repeated only while
 * a view watches or the connection is monitored. Needs no session: it works while the session is lost, too.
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

/** Between two rounds when something happened during the first. */
const HURRY_MS = 50;
/** Between two rounds for views that only want to know who is up. */
const SELDOM_MS = 12_000;
/** The same after one that showed something new: a leader notices a lost majority a moment later. */
const AGAIN_MS = 2_000;

type Pace = 'often' | 'seldom';

interface Watching {
  pace: Pace;
  stopListening: () => void;
}

/** Who keeps the figures of a connection: it gets the rounds that views cause, and others only where those are too few. */
export interface RoundReader {
  /** How long it can wait for the next figures, ms. */
  everyMs(): number;
  /** Never rejects. */
  take(status: ClusterStatus): Promise<void>;
}

interface Watched extends Kept {
  reader: RoundReader | null;
  /** When the last round with figures ended, on the monotonic clock. */
  figuresMs: number;
  readonly callers: Map<Caller, Watching>;
  round: { readonly answer: Promise<ClusterStatus>; readonly figures: boolean } | null;
  timer: CancelTimer | null;
  /** Something happened while the round ran. */
  again: boolean;
  /** The last round showed something new. */
  moved: boolean;
  /** Where the session was when it was told last. */
  session: string | null;
}

export interface ClusterService {
  status(connectionId: string): Promise<ClusterStatus>;
  /** @param seldom for who is up only */
  watch(connectionId: string, on: boolean, seldom: boolean, caller: Caller): void;
  /** Until the connection is closed. */
  monitor(connectionId: string, reader: RoundReader): void;
  /** Asks the servers of a profile's connection now, where a view watches them: something has happened there. */
  hurry(profileId: string): void;
  /** Asks at once when a session was lost or has gone to another server, unless asking is by hand only. */
  sessionTold(state: ConnectionState): void;
  /** Where the members are whose names are not known here, as far as the servers tell. */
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

/** The source of the cluster panel, and of every word on the health of an ensemble. */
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
    // Asked by hand: what was refused may be allowed by now.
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
      // A view that had gone already was taken out again by that.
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

  /** Joins the round that runs, or starts one; one that brings less than is wanted is waited for, never run beside. */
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
      // What the reader finds may make it want the next round sooner.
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
    // The pause is counted from the end of a round, so that slow servers are asked less often, never twice at once.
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

/** That of the view that wants the most; null when nobody watches. */
function paceOf({ callers }: Watched): Pace | null {
  if (callers.size === 0) return null;
  return [...callers.values()].some(({ pace }) => pace === 'often') ? 'often' : 'seldom';
}

/** @param pollMs of the settings; 0: by hand only */
function waitOf(entry: Watched, pollMs: number): number {
  if (pollMs === 0 || paceOf(entry) === 'often') return pollMs;
  return entry.callers.size === 0 ? Infinity : Math.max(pollMs, entry.moved ? AGAIN_MS : SELDOM_MS);
}

const isWanted = ({ callers, reader }: Watched): boolean => callers.size > 0 || reader !== null;

/** Until the reader needs figures, ms. */
function readerWaitOf({ reader, moved, figuresMs }: Watched, nowMs: number): number {
  if (reader === null) return Infinity;
  return moved ? AGAIN_MS : Math.max(AGAIN_MS, figuresMs + reader.everyMs() - nowMs);
}

/** The handlers of `cluster.*`. */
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
