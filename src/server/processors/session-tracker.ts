/**
 * Tracks live sessions and their deadlines (SessionTrackerImpl, ExpiryQueue). Deadlines are rounded up to whole ticks,
 * so sessions expire in groups, at most one tick after their timeout. All times are monotonic milliseconds.
 */

import { ErrorCode } from '../../core/model/error-code.ts';
import type { SessionValidator, SessionExpiryQueue, SessionExpiryBucket, ServerSessionStore } from './sessions.ts';

interface TrackedSession {
  timeoutMs: number;
  /** The deadline of the expiry bucket that contains this session. */
  deadlineMs: number;
  closing: boolean;
  /** The server that the client is connected to (see `ServerRequest.owner`), or null until the first request. */
  owner: number | null;
}

const MIN_INT64 = -0x8000_0000_0000_0000n;

/**
 * Returns the first session id that a server issues (SessionTrackerImpl.initializeNextSessionId). The top byte is the
 * server id, and a timestamp follows.
 *
 * @param serverId The server id, from 0 to 255.
 * @param nowMs The current time from any increasing clock. The wall clock keeps ids unique across restarts.
 */
export function computeFirstSessionId(serverId: number, nowMs: number): bigint {
  const time = BigInt.asUintN(64, BigInt(Math.floor(nowMs)) << 24n) >> 8n;
  const id = BigInt.asIntN(64, time | (BigInt(serverId) << 56n));
  // Skip this value, because it is the ephemeralOwner that marks a container.
  return id === MIN_INT64 ? id + 1n : id;
}

export class SessionTracker implements ServerSessionStore, SessionValidator, SessionExpiryQueue {
  readonly local = null;
  readonly #tickMs: number;
  readonly #sessions = new Map<bigint, TrackedSession>();
  readonly #buckets = new Map<number, Set<bigint>>();
  #nextId: bigint;
  readonly #unknownSessionCode: number;
  #nextDeadlineMs: number;

  /** @param unknownSessionCode The error code for a session that is not tracked. A leader uses SessionExpired. */
  constructor(tickMs: number, firstId: bigint, nowMs: number, unknownSessionCode: number = ErrorCode.UnknownSession) {
    this.#tickMs = tickMs;
    this.#unknownSessionCode = unknownSessionCode;
    this.#nextId = firstId;
    this.#nextDeadlineMs = this.#roundUp(nowMs);
  }

  get size(): number {
    return this.#sessions.size;
  }

  has(id: bigint): boolean {
    return this.#sessions.has(id);
  }

  /**
   * Returns an unused session id. Ids in use are skipped: if the clock was set back, sessions from before a restart can
   * have higher ids than the next one.
   */
  newId(): bigint {
    let id = this.#nextId;
    while (this.#sessions.has(id)) id = BigInt.asIntN(64, id + 1n);
    this.#nextId = BigInt.asIntN(64, id + 1n);
    return id;
  }

  /** Starts tracking a session, or touches it if it is already tracked. */
  track(id: bigint, timeoutMs: number, nowMs: number): void {
    if (!this.#sessions.has(id)) this.#sessions.set(id, { timeoutMs, deadlineMs: -1, closing: false, owner: null });
    this.touch(id, timeoutMs, nowMs);
  }

  onRevalidated(id: bigint, timeoutMs: number, nowMs: number): void {
    this.touch(id, timeoutMs, nowMs);
  }

  /**
   * Makes sure that a session is tracked once its createSession is committed. Tracking normally starts earlier, when
   * this server prepares the createSession. The session is untracked only if a previous leader prepared it.
   */
  commitSession(id: bigint, timeoutMs: number, nowMs: number): void {
    if (!this.#sessions.has(id)) this.track(id, timeoutMs, nowMs);
  }

  markUpgrading(id: bigint, timeoutMs: number, nowMs: number): void {
    this.track(id, timeoutMs, nowMs);
  }

  /**
   * Extends a session's deadline.
   *
   * @returns False if the session is unknown or closing.
   */
  touch(id: bigint, timeoutMs: number, nowMs: number): boolean {
    const session = this.#sessions.get(id);
    if (session === undefined || session.closing) return false;
    session.timeoutMs = timeoutMs;
    const deadlineMs = this.#roundUp(nowMs + timeoutMs);
    if (deadlineMs === session.deadlineMs) return true;
    this.#leaveBucket(id, session);
    session.deadlineMs = deadlineMs;
    const bucket = this.#buckets.get(deadlineMs);
    if (bucket === undefined) this.#buckets.set(deadlineMs, new Set([id]));
    else bucket.add(id);
    return true;
  }

  /**
   * Returns 0 if the session may make a request, or else an error code (SessionTrackerImpl.checkSession). A session can
   * use only one server at a time.
   */
  check(id: bigint, owner = 0): number {
    const session = this.#sessions.get(id);
    if (session === undefined) return this.#unknownSessionCode;
    if (session.closing) return ErrorCode.SessionExpired;
    session.owner ??= owner;
    return session.owner === owner ? 0 : ErrorCode.SessionMoved;
  }

  /** Records the server that the session's client is now connected to. */
  setOwner(id: bigint, owner: number): void {
    const session = this.#sessions.get(id);
    if (session !== undefined) session.owner = owner;
  }

  /**
   * Checks a session that wants to create an ephemeral znode (checkGlobalSession). Unlike `check`, this method reports
   * an unknown session as expired.
   */
  checkGlobal(id: bigint, owner = 0): number {
    const code = this.check(id, owner);
    return code === 0 || code === ErrorCode.SessionMoved ? code : ErrorCode.SessionExpired;
  }

  /** Marks the session as closing, so that its further requests are rejected. */
  setClosing(id: bigint): void {
    const session = this.#sessions.get(id);
    if (session === undefined) return;
    session.closing = true;
  }

  remove(id: bigint): void {
    const session = this.#sessions.get(id);
    if (session === undefined) return;
    this.#leaveBucket(id, session);
    this.#sessions.delete(id);
  }

  /** The time at which `expire` should be called next. */
  get nextDeadlineMs(): number {
    return this.#nextDeadlineMs;
  }

  /** Returns the sessions that have timed out, and marks them as closing. */
  expire(nowMs: number): bigint[] {
    const out: bigint[] = [];
    while (this.#nextDeadlineMs <= nowMs) {
      const bucket = this.#buckets.get(this.#nextDeadlineMs);
      this.#buckets.delete(this.#nextDeadlineMs);
      this.#nextDeadlineMs += this.#tickMs;
      for (const id of bucket ?? []) {
        const session = this.#sessions.get(id);
        if (session === undefined) continue;
        session.deadlineMs = -1;
        if (session.closing) continue;
        session.closing = true;
        out.push(id);
      }
    }
    return out;
  }

  /** Returns the sessions grouped by deadline, earliest first, for the `dump` command. */
  buckets(): SessionExpiryBucket[] {
    return [...this.#buckets]
      .sort(([a], [b]) => a - b)
      .map(([deadlineMs, sessions]) => ({ deadlineMs, sessions: [...sessions] }));
  }

  getLeaderManagedSessions(): null {
    return null;
  }

  #leaveBucket(id: bigint, session: TrackedSession): void {
    const bucket = this.#buckets.get(session.deadlineMs);
    if (bucket === undefined) return;
    bucket.delete(id);
    if (bucket.size === 0) this.#buckets.delete(session.deadlineMs);
  }

  #roundUp(timeMs: number): number {
    return (Math.floor(timeMs / this.#tickMs) + 1) * this.#tickMs;
  }
}
