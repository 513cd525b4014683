/**
 * Records what the clients of this server do, within fixed limits. `ClientEventTap` feeds it, and it lives as long as
 * the process, so it spans elections. Every server applies the transactions that open and close a session, so each
 * knows all sessions, but has only the requests that it answered itself.
 */

import type { Clock } from '#core/base/clock.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import {
  DISCONNECT_REASONS,
  type DisconnectReason,
  type RecordedConnection,
  type SessionEnd,
  type SessionWatch,
} from '#core/model/session-timeline.ts';
import type { WatchNotification } from '../../watches/server-watches.ts';
import { RecordKind } from './record-format.ts';
import { RecordList, RecordStore, type EventStamp } from './record-store.ts';
import { writeRequestItems, type ReplyToRecord, type RequestToRecord } from './request-items.ts';

/** This many uneventful sessions are kept after their end, and as many that expired or had ephemeral znodes. */
const MAX_ENDED_SESSIONS = 200;
/** The total length of the ephemeral paths that are listed for one ended session. */
const MAX_EPHEMERAL_CHARACTERS = 8 * 1024;
/** An expiry counts as forced for this long after the request, which may have failed. */
const FORCED_EXPIRY_WINDOW_MS = 15_000;
/** Reading the wall clock for each event would be slow, so its offset from the monotonic clock is kept this long. */
const WALL_OFFSET_LIFETIME_MS = 10;

/** The sessions and watches of the server while it is serving. */
export interface SessionControl {
  /** Returns the sessions of the whole ensemble, without the local ones. */
  listGlobalSessions(): Iterable<bigint>;
  canExpire(session: bigint): boolean;
  expire(session: bigint): void;
  /** Returns false if the session is not connected to this server. */
  disconnect(session: bigint): boolean;
  listWatches(
    of: { readonly session: bigint } | { readonly path: string },
  ): Iterable<SessionWatch & { readonly session: bigint }>;
}

export class SessionRecording {
  readonly session: bigint;
  readonly records = new RecordList();
  createdAtMs: number | null = null;
  connection: RecordedConnection | null = null;
  /** See `SessionEventPage`. */
  isWholeHistory = false;
  requests = 0;
  failures = 0;
  forcedAtMs: number | null = null;
  /** The end is kept outside the records, so that it is never evicted. */
  end: (SessionEnd & EventStamp) | null = null;

  constructor(session: bigint) {
    this.session = session;
  }
}

export class SessionRecorder {
  readonly store = new RecordStore();
  readonly startedAtMs: number;
  readonly #clock: Pick<Clock, 'monotonicMs' | 'wallMs'>;
  readonly #sessions = new Map<bigint, SessionRecording>();
  readonly #ended = { uneventful: new Set<SessionRecording>(), notable: new Set<SessionRecording>() };
  #control: SessionControl | null = null;
  #seq = 0;
  #firstCreatedAtMs: number | null = null;
  #forgotten: EventStamp | null = null;
  #wallOffsetMs = 0;
  #wallOffsetReadMs = -Infinity;

  /** @param clock Its wall clock needs a resolution below a millisecond, to order the events of several servers. */
  constructor(clock: Pick<Clock, 'monotonicMs' | 'wallMs'>) {
    this.#clock = clock;
    this.startedAtMs = this.nowMs();
  }

  get sessions(): ReadonlyMap<bigint, SessionRecording> {
    return this.#sessions;
  }

  /** It is null while the server is not serving. */
  get control(): SessionControl | null {
    return this.#control;
  }

  get latestSeq(): number {
    return this.#seq;
  }

  /** When this server first saw a session begin. */
  get firstCreatedAtMs(): number | null {
    return this.#firstCreatedAtMs;
  }

  /** The latest end among the sessions whose records were dropped altogether. */
  get forgotten(): EventStamp | null {
    return this.#forgotten;
  }

  /** Returns the Unix time in fractional milliseconds. */
  nowMs(monotonicMs = this.#clock.monotonicMs()): number {
    if (monotonicMs - this.#wallOffsetReadMs > WALL_OFFSET_LIFETIME_MS) {
      this.#wallOffsetMs = this.#clock.wallMs() - this.#clock.monotonicMs();
      this.#wallOffsetReadMs = monotonicMs;
    }
    return monotonicMs + this.#wallOffsetMs;
  }

  /** Catches up with the sessions that began or ended while this server was not serving. */
  onServing(control: SessionControl): void {
    this.#control = control;
    const alive = new Set(control.listGlobalSessions());
    for (const session of alive) this.#open(session);
    for (const { session, end } of [...this.#sessions.values()])
      if (end === null && !alive.has(session)) this.#end(session, { reason: 'unknown', zxid: null, ...limitPaths([]) });
  }

  onNotServing(): void {
    this.#control = null;
  }

  onCreated(session: bigint): void {
    const recording = this.#open(session);
    recording.createdAtMs ??= this.nowMs();
    this.#firstCreatedAtMs ??= recording.createdAtMs;
  }

  onConnected(session: bigint, address: string, timeoutMs: number, isReconnect: boolean): void {
    if (!isReconnect) this.onCreated(session);
    const recording = this.#open(session);
    recording.connection = { address, timeoutMs, sinceMs: this.nowMs(), isOpen: true };
    recording.isWholeHistory = !isReconnect;

    const { writer } = this.store;
    writer.begin(RecordKind.connected, isReconnect, undefined, timeoutMs);
    writer.item.reset(0).setText(encodeUtf8(address));
    this.#appendWithItem(recording);
  }

  onRejected(session: bigint, address: string): void {
    const { writer } = this.store;
    writer.begin(RecordKind.rejected);
    writer.item.reset(0).setText(encodeUtf8(address));
    this.#appendWithItem(this.#sessions.get(session));
  }

  onDisconnected(session: bigint, reason: DisconnectReason): void {
    const recording = this.#sessions.get(session);
    if (recording?.connection?.isOpen !== true) return;
    recording.connection = { ...recording.connection, isOpen: false };
    recording.isWholeHistory = false;

    const { writer } = this.store;
    writer.begin(RecordKind.disconnected);
    writer.item.reset(DISCONNECT_REASONS.indexOf(reason));
    this.#appendWithItem(recording);
  }

  /** This runs for every request, so it must stay cheap. */
  onReply(
    request: RequestToRecord & { readonly sessionId: bigint; readonly receivedMs: number },
    reply: ReplyToRecord,
    monotonicMs: number,
    isLost: boolean,
  ): void {
    const recording = this.#sessions.get(request.sessionId);
    if (recording === undefined) return;
    const { writer } = this.store;
    writer.begin(RecordKind.request, isLost, reply.zxid, monotonicMs - request.receivedMs);
    if (writeRequestItems(writer, request, reply)) recording.failures++;
    recording.requests++;
    this.store.append(recording.records, ++this.#seq, this.nowMs(monotonicMs));
  }

  onWatchFired(session: bigint, { type, path, zxid }: WatchNotification, isDenied: boolean): void {
    const { writer } = this.store;
    writer.begin(RecordKind.watchFired, isDenied, zxid);
    writer.item.reset(type).setText(encodeUtf8(path));
    this.#appendWithItem(this.#sessions.get(session));
  }

  /** @param zxid The closing transaction, or null for a local session. */
  onEnded(session: bigint, isExpiry: boolean, zxid: bigint | null, ephemerals: readonly string[]): void {
    const forcedAtMs = this.#sessions.get(session)?.forcedAtMs ?? -Infinity;
    const expiry = this.nowMs() - forcedAtMs < FORCED_EXPIRY_WINDOW_MS ? 'forced' : 'expired';
    this.#end(session, { reason: isExpiry ? expiry : 'closed', zxid, ...limitPaths(ephemerals) });
  }

  #open(session: bigint): SessionRecording {
    const recording = this.#sessions.get(session) ?? new SessionRecording(session);
    this.#sessions.set(session, recording);
    // A session that was only presumed to have ended can turn out to be alive.
    if (recording.end?.reason === 'unknown' && this.#ended.notable.delete(recording)) recording.end = null;
    return recording;
  }

  #appendWithItem(recording: SessionRecording | undefined): void {
    if (recording === undefined) return;
    this.store.writer.addReservedItem();
    this.store.append(recording.records, ++this.#seq, this.nowMs());
  }

  #end(session: bigint, end: SessionEnd): void {
    const recording = this.#sessions.get(session);
    if (recording?.end !== null) return;
    recording.end = { ...end, seq: ++this.#seq, atMs: this.nowMs() };
    recording.connection &&= { ...recording.connection, isOpen: false };

    // Each command that a test runs is a short session. These must not push out the one that the user is looking for.
    const isUneventful = end.reason === 'closed' && end.ephemerals.length + end.omitted === 0;
    const ended = isUneventful ? this.#ended.uneventful : this.#ended.notable;
    ended.add(recording);
    const [oldest] = ended;
    if (ended.size <= MAX_ENDED_SESSIONS || oldest === undefined) return;
    ended.delete(oldest);
    this.#forget(oldest);
  }

  #forget({ session, records, connection, end }: SessionRecording): void {
    this.#sessions.delete(session);
    this.store.release(records);
    if (connection !== null && end !== null && end.seq > (this.#forgotten?.seq ?? 0))
      this.#forgotten = { seq: end.seq, atMs: end.atMs };
  }
}

function limitPaths(paths: readonly string[]): Pick<SessionEnd, 'ephemerals' | 'omitted'> {
  let characters = 0;
  const ephemerals = paths.filter((path) => (characters += path.length) <= MAX_EPHEMERAL_CHARACTERS);
  return { ephemerals, omitted: paths.length - ephemerals.length };
}
