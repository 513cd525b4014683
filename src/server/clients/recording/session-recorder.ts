/**
 * Records what the clients of this server do, within fixed limits. `ClientEventTap` feeds it, and `recording-file.ts`
 * carries it across restarts. Every server applies the transactions that open and close a session, so each knows all
 * sessions, but has only the requests that it answered itself.
 */

import type { Clock } from '#core/base/clock.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { AppliedWrite, ConnectionSpan, OutageCause, ServerOutage } from '#core/model/connection-history.ts';
import {
  DISCONNECT_REASONS,
  WATCH_KINDS,
  type DisconnectReason,
  type SessionEnd,
  type SessionWatch,
} from '#core/model/session-timeline.ts';
import { OpCode } from '#core/wire/op-code.ts';
import type { Transaction } from '../../txn/transaction.ts';
import type { ClientConnectionId, WatchNotification } from '../../watches/server-watches.ts';
import { toAppliedWrite } from './applied-write.ts';
import { OutageLog } from './outage-log.ts';
import { NO_RECORD_ZXID, NONE, RecordKind } from './record-format.ts';
import { RecordStore, type EventStamp } from './record-store.ts';
import { writeRequestItems, type ReplyToRecord, type RequestToRecord } from './request-items.ts';
import { isPartOfFailover, LiveConnection, SessionRecording } from './session-recording.ts';
import { WatchListBudget } from './watch-lists.ts';

/** This many uneventful sessions are kept after their end, and as many others. */
const MAX_ENDED_SESSIONS = 200;
const MAX_SPANS_PER_SESSION = 8;
const MAX_LISTED_WRITES = 20;
/** The total length of the ephemeral paths that are listed for one ended session. */
const MAX_EPHEMERAL_CHARACTERS = 8 * 1024;
/** An expiry counts as forced for this long after the request, which may have failed. */
const FORCED_EXPIRY_WINDOW_MS = 15_000;
/** Reading the wall clock for each event would be slow, so its offset from the monotonic clock is kept this long. */
const WALL_OFFSET_LIFETIME_MS = 10;
const FIRST_PERSISTENT_WATCH = WATCH_KINDS.indexOf('persistent');

/** The sessions and watches of the server while it is serving. */
export interface SessionControl {
  /** The epoch in which this server leads, or null if it does not. */
  readonly leaderEpoch: number | null;
  /** Returns the sessions of the whole ensemble, without the local ones. */
  listGlobalSessions(): Iterable<bigint>;
  canExpire(session: bigint): boolean;
  expire(session: bigint): void;
  /** Returns false if the session is not connected to this server. */
  disconnect(session: bigint): boolean;
  listWatches(
    of: { readonly session: bigint } | { readonly path: string },
  ): Iterable<SessionWatch & { readonly session: bigint }>;
  /** It also works for a connection that is ending. */
  listConnectionWatches(connection: ClientConnectionId): Iterable<SessionWatch>;
}

export interface NewConnection extends Pick<ConnectionSpan, 'address' | 'timeoutMs' | 'isReconnect'> {
  readonly key: ClientConnectionId;
  readonly isZooscope: boolean;
  /** The zxid of the last reply that the client has received, or 0 if it does not say. */
  readonly lastZxidSeen: bigint;
}

/** Learns what a file of the recording lacks. */
export interface RecordingObserver {
  /** It is called for the first change after `isUnsaved` was cleared. */
  onChanged(recording: SessionRecording): void;
  onConnected(recording: SessionRecording): void;
  /** It is called for the first change after `captureWatches`. */
  onWatchesChanged(recording: SessionRecording): void;
  onForgotten(recording: SessionRecording): void;
  onOutagesChanged(): void;
  /** The process is about to be killed or paused. */
  prepareForSignal(): void;
}

/** The part of a recording that belongs to no session. */
export interface RecorderState {
  /** When the recording began. */
  readonly startedAtMs: number;
  seq: number;
  /** When this server first saw a session begin. */
  firstCreatedAtMs: number | null;
  /** The latest end among the sessions whose records were dropped altogether. */
  forgotten: EventStamp | null;
  /** See `ServerHistory`. */
  forgottenUntilMs: number;
}

export class SessionRecorder {
  readonly store = new RecordStore();
  readonly outageLog = new OutageLog();
  readonly sessions = new Map<bigint, SessionRecording>();
  state: RecorderState;
  observer: RecordingObserver | null = null;
  readonly #clock: Pick<Clock, 'monotonicMs' | 'wallMs'>;
  readonly #ended = { uneventful: new Set<SessionRecording>(), notable: new Set<SessionRecording>() };
  readonly #watchBudget = new WatchListBudget();
  #control: SessionControl | null = null;
  #wallOffsetMs = 0;
  #wallOffsetReadMs = -Infinity;

  /** @param clock Its wall clock needs a resolution below a millisecond, to order the events of several servers. */
  constructor(clock: Pick<Clock, 'monotonicMs' | 'wallMs'>) {
    this.#clock = clock;
    this.state = { startedAtMs: this.nowMs(), seq: 0, firstCreatedAtMs: null, forgotten: null, forgottenUntilMs: 0 };
  }

  /** It is null while the server is not serving. */
  get control(): SessionControl | null {
    return this.#control;
  }

  /** Returns the Unix time in fractional milliseconds. Each call also shows that the process is not paused. */
  nowMs(monotonicMs = this.#clock.monotonicMs()): number {
    if (monotonicMs - this.#wallOffsetReadMs > WALL_OFFSET_LIFETIME_MS) {
      this.#wallOffsetMs = this.#clock.wallMs() - this.#clock.monotonicMs();
      this.#wallOffsetReadMs = monotonicMs;
    }
    const wallMs = monotonicMs + this.#wallOffsetMs;
    if (this.outageLog.noteAlive(monotonicMs, wallMs)) this.#interruptConnections();
    return wallMs;
  }

  /** The server's own timer runs again within `delayMs`, so the recording needs none to notice a pause. */
  onSweep(delayMs: number): void {
    this.nowMs();
    this.outageLog.expectSweep(this.#clock.monotonicMs() + delayMs);
  }

  /** Catches up with the sessions that began or ended while this server was not serving. */
  onServing(control: SessionControl): void {
    this.outageLog.end(this.nowMs(), control.leaderEpoch);
    this.observer?.onOutagesChanged();
    this.#control = control;

    const alive = new Set(control.listGlobalSessions());
    for (const session of alive) this.#open(session);
    for (const { session, end } of [...this.sessions.values()])
      if (end === null && !alive.has(session)) this.#end(session, { reason: 'unknown', zxid: null, ...limitPaths([]) });
  }

  onNotServing(): void {
    if (this.#control !== null) this.onOutage('notServing');
    this.#control = null;
  }

  onOutage(cause: OutageCause, fromMs = this.nowMs(), timing?: ServerOutage['timing']): void {
    if (this.outageLog.begin(cause, fromMs, timing)) this.#interruptConnections();
  }

  onCreated(session: bigint): void {
    const recording = this.#open(session);
    recording.createdAtMs ??= this.nowMs();
    this.state.firstCreatedAtMs ??= recording.createdAtMs;
    this.#markUnsaved(recording);
  }

  onConnected(session: bigint, { key, isZooscope, lastZxidSeen, ...fields }: NewConnection): void {
    const { address, timeoutMs, isReconnect } = fields;
    if (!isReconnect) this.onCreated(session);
    const recording = this.#open(session);
    this.#closeSpan(recording, this.nowMs());

    const span: ConnectionSpan = {
      ...fields,
      sinceMs: this.nowMs(),
      untilMs: null,
      watches: [],
      spentPaths: [],
      ...(isReconnect && { missedWrites: recording.listWritesAfter(lastZxidSeen) }),
      lostWrites: [],
      isInterrupted: false,
    };
    if (recording.spans.push(span) > MAX_SPANS_PER_SESSION) this.#dropSpans(recording, 1);
    const control = this.#control;
    recording.live = new LiveConnection(span, () => control?.listConnectionWatches(key) ?? []);
    recording.isZooscope ||= isZooscope;
    recording.isWholeHistory = !isReconnect;
    recording.hasUnsavedSpans = true;

    const { writer } = this.store;
    writer.begin(RecordKind.connected, isReconnect, undefined, timeoutMs);
    writer.item.reset(0).setText(encodeUtf8(address));
    this.#appendWithItem(recording);
    this.observer?.onConnected(recording);
  }

  onRejected(session: bigint, address: string): void {
    const { writer } = this.store;
    writer.begin(RecordKind.rejected);
    writer.item.reset(0).setText(encodeUtf8(address));
    this.#appendWithItem(this.sessions.get(session));
  }

  onDisconnected(session: bigint, reason: DisconnectReason, atMs = this.nowMs()): void {
    const recording = this.sessions.get(session);
    if (recording?.openSpan == null) return;
    this.#closeSpan(recording, atMs);
    recording.isWholeHistory = false;

    const { writer } = this.store;
    writer.begin(RecordKind.disconnected);
    writer.item.reset(DISCONNECT_REASONS.indexOf(reason));
    this.#appendWithItem(recording, atMs);
  }

  /** Ends a connection whose server was killed before it could save its last events. */
  onEventsLost(recording: SessionRecording, savedAtMs: number, killedAtMs: number): void {
    const span = recording.openSpan;
    if (span === null) return;
    this.#closeSpan(recording, killedAtMs);
    recording.isWholeHistory = false;

    const { writer } = this.store;
    writer.begin(RecordKind.gap);
    writer.item.reset(0);
    this.#appendWithItem(recording, savedAtMs);
  }

  /** This runs for every request, so it must stay cheap. */
  onReply(
    request: RequestToRecord & { readonly sessionId: bigint; readonly receivedMs: number },
    reply: ReplyToRecord,
    monotonicMs: number,
    isLost: boolean,
  ): void {
    const recording = this.sessions.get(request.sessionId);
    if (recording === undefined) return;
    const atMs = this.nowMs(monotonicMs);
    const { writer } = this.store;
    writer.begin(RecordKind.request, isLost, reply.zxid, monotonicMs - request.receivedMs);
    if (writeRequestItems(writer, request, reply)) recording.failures++;
    recording.requests++;

    const { watch } = writer.item;
    const removedPath = request.type === OpCode.removeWatches && reply.err === 0 ? writer.item.decodeText() : null;
    this.store.append(recording.records, ++this.state.seq, atMs);
    if (isLost && reply.err === 0) this.#onReplyLost(recording, reply.zxid);
    this.#markUnsaved(recording);

    const { live } = recording;
    if (live === null || (watch === NONE && removedPath === null)) return;
    if (removedPath !== null) live.spentPaths.add(removedPath);
    // Only the last of the restored watches is at hand.
    else if (watch < FIRST_PERSISTENT_WATCH || request.type === OpCode.setWatches2) live.mayHaveOneTimeWatches = true;
    this.#markWatchesChanged(recording, live);
  }

  /**
   * Reports each transaction before its reply, also while the server is not serving.
   *
   * @param isOwnRequest Whether this server will reply to it.
   */
  onApplied(txn: Transaction, isOwnRequest: boolean): void {
    const recording = this.sessions.get(txn.header.sessionId);
    const write = toAppliedWrite(txn);
    if (recording === undefined || write === null) return;
    if (recording.recentWrites.push(write) > MAX_LISTED_WRITES) recording.recentWrites.shift();

    // A client can reconnect before a write of its previous connection is committed.
    const span = recording.live?.span;
    if (!isOwnRequest && span?.missedWrites !== undefined && txn.header.timeMs <= span.sinceMs)
      this.#listWrite(recording, span.missedWrites, write);
  }

  /** The server has replaced its tree, which may have had writes that were never committed. */
  onTreeReplaced(): void {
    for (const recording of this.sessions.values()) recording.recentWrites = [];
  }

  onWatchFired(session: bigint, { type, path, zxid }: WatchNotification, isDenied: boolean): void {
    const recording = this.sessions.get(session);
    const { writer } = this.store;
    writer.begin(RecordKind.watchFired, isDenied, zxid);
    writer.item.reset(type).setText(encodeUtf8(path));
    this.#appendWithItem(recording);

    // A watch that fires while it is restored has no zxid, and precedes the reply that would reveal it.
    if (recording?.live == null || (!recording.live.mayHaveOneTimeWatches && zxid !== NO_RECORD_ZXID)) return;
    recording.live.spentPaths.add(path);
    this.#markWatchesChanged(recording, recording.live);
  }

  /** @param zxid The closing transaction, or null for a local session. */
  onEnded(session: bigint, isExpiry: boolean, zxid: bigint | null, ephemerals: readonly string[]): void {
    const forcedAtMs = this.sessions.get(session)?.forcedAtMs ?? -Infinity;
    const expiry = this.nowMs() - forcedAtMs < FORCED_EXPIRY_WINDOW_MS ? 'forced' : 'expired';
    this.#end(session, { reason: isExpiry ? expiry : 'closed', zxid, ...limitPaths(ephemerals) });
  }

  /** Updates the lists of the session's open connection. */
  captureWatches(recording: SessionRecording): void {
    const { live } = recording;
    if (live?.hasChangedWatches !== true) return;
    live.hasChangedWatches = false;
    this.#watchBudget.store(Object.assign(live.span, live.readLists()));
    recording.hasUnsavedSpans = true;
  }

  /** Takes over a session from a file. Call it for the ended ones in the order of their ends. */
  adopt(recording: SessionRecording): void {
    this.sessions.set(recording.session, recording);
    for (const span of recording.spans) this.#watchBudget.store(span);
    if (recording.end !== null) this.#retainEnded(recording, recording.end);
  }

  #closeSpan(recording: SessionRecording, untilMs: number): void {
    const span = recording.openSpan;
    if (span === null) return;
    this.captureWatches(recording);
    span.untilMs = untilMs;
    recording.live = null;
    recording.hasUnsavedSpans = true;
  }

  #markUnsaved(recording: SessionRecording): void {
    if (recording.isUnsaved) return;
    recording.isUnsaved = true;
    this.observer?.onChanged(recording);
  }

  #markWatchesChanged(recording: SessionRecording, live: LiveConnection): void {
    if (live.hasChangedWatches) return;
    live.hasChangedWatches = true;
    this.observer?.onWatchesChanged(recording);
  }

  #interruptConnections(): void {
    for (const recording of this.sessions.values()) {
      const span = recording.openSpan;
      if (span === null) continue;
      span.isInterrupted = true;
      recording.hasUnsavedSpans = true;
      this.#markUnsaved(recording);
    }
    this.observer?.onOutagesChanged();
  }

  #onReplyLost(recording: SessionRecording, zxid: bigint): void {
    const write = recording.recentWrites.at(-1);
    const span = recording.spans.findLast(({ untilMs }) => untilMs !== null);
    if (write?.zxid === zxid && span !== undefined) this.#listWrite(recording, span.lostWrites, write);
  }

  #listWrite(recording: SessionRecording, list: AppliedWrite[], write: AppliedWrite): void {
    if (list.length >= MAX_LISTED_WRITES) return;
    list.push(write);
    recording.hasUnsavedSpans = true;
    this.#markUnsaved(recording);
  }

  #open(session: bigint): SessionRecording {
    const recording = this.sessions.get(session) ?? new SessionRecording(session);
    this.sessions.set(session, recording);
    // A session that was only presumed to have ended can turn out to be alive.
    if (recording.end?.reason === 'unknown' && this.#ended.notable.delete(recording)) recording.end = null;
    this.#markUnsaved(recording);
    return recording;
  }

  #appendWithItem(recording: SessionRecording | undefined, atMs = this.nowMs()): void {
    if (recording === undefined) return;
    this.store.writer.addReservedItem();
    this.store.append(recording.records, ++this.state.seq, atMs);
    this.#markUnsaved(recording);
  }

  #end(session: bigint, end: SessionEnd): void {
    const recording = this.sessions.get(session);
    if (recording?.end !== null) return;
    const atMs = this.nowMs();
    recording.end = { ...end, seq: ++this.state.seq, atMs };
    recording.recentWrites = [];
    this.#closeSpan(recording, atMs);
    this.#markUnsaved(recording);
    this.#retainEnded(recording, end);
  }

  #retainEnded(recording: SessionRecording, end: SessionEnd): void {
    // Each command that a test runs is a short session. These must not push out the one that the user is looking for.
    const hasFailedOver = !recording.isZooscope && recording.spans.some(isPartOfFailover);
    const isUneventful = end.reason === 'closed' && end.ephemerals.length + end.omitted === 0 && !hasFailedOver;
    const ended = isUneventful ? this.#ended.uneventful : this.#ended.notable;
    ended.add(recording);
    const [oldest] = ended;
    if (ended.size <= MAX_ENDED_SESSIONS || oldest === undefined) return;
    ended.delete(oldest);
    this.#forget(oldest);
  }

  #forget(recording: SessionRecording): void {
    const { session, records, spans, end } = recording;
    if (spans.length > 0 && end !== null && end.seq > (this.state.forgotten?.seq ?? 0))
      this.state.forgotten = { seq: end.seq, atMs: end.atMs };
    this.sessions.delete(session);
    this.store.release(records);
    this.#dropSpans(recording, spans.length);
    this.observer?.onForgotten(recording);
  }

  #dropSpans({ spans, isZooscope }: SessionRecording, count: number): void {
    for (const span of spans.splice(0, count)) {
      this.#watchBudget.release(span);
      if (isZooscope || !isPartOfFailover(span)) continue;
      const neededUntilMs = span.isInterrupted ? (span.untilMs ?? span.sinceMs) : span.sinceMs;
      this.state.forgottenUntilMs = Math.max(this.state.forgottenUntilMs, neededUntilMs);
    }
  }
}

function limitPaths(paths: readonly string[]): Pick<SessionEnd, 'ephemerals' | 'omitted'> {
  let characters = 0;
  const ephemerals = paths.filter((path) => (characters += path.length) <= MAX_EPHEMERAL_CHARACTERS);
  return { ephemerals, omitted: paths.length - ephemerals.length };
}
