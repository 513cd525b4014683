/**
 * Tracks sessions on the leader (LeaderSessionTracker). The leader expires all global sessions and its own local
 * sessions. It does not track the local sessions of other servers, but it does receive writes from those sessions.
 */

import { ErrorCode } from '../../core/model/error-code.ts';
import type { LocalSessionTracker } from './local-session-tracker.ts';
import type { SessionTracker } from './session-tracker.ts';
import type { SessionValidator, SessionExpiryBucket, ServerSessionStore } from './sessions.ts';

const SERVER_SHIFT = 56n;
const SERVER_BITS = 8;
/**
 * The maximum number of closed sessions that are remembered. The list must cover the sessions that close while one
 * request is in flight. That number is far lower, because a learner that lags by more than syncLimit is disconnected.
 */
const MAX_REMEMBERED_CLOSED_SESSIONS = 50_000;

export class LeaderSessionTracker implements ServerSessionStore, SessionValidator {
  readonly local: LocalSessionTracker | null;
  readonly #global: SessionTracker;
  readonly #sid: bigint;
  /** The most recently closed global sessions, oldest first. The set stays empty if local sessions are disabled. */
  readonly #recentlyClosed = new Set<bigint>();

  /** @param sid This server's id, which is the top byte of the session ids that it creates. */
  constructor(global: SessionTracker, local: LocalSessionTracker | null, sid: bigint) {
    this.#global = global;
    this.local = local;
    this.#sid = sid;
  }

  get size(): number {
    return this.#global.size;
  }

  newId(): bigint {
    let id = this.#global.newId();
    while (this.local?.has(id) === true) id = this.#global.newId();
    return id;
  }

  track(id: bigint, timeoutMs: number, nowMs: number): void {
    this.#global.track(id, timeoutMs, nowMs);
  }

  onRevalidated(id: bigint, timeoutMs: number, nowMs: number): void {
    this.touch(id, timeoutMs, nowMs);
  }

  /**
   * Records a global session whose creation was committed (commitSession). Also removes a local session with the same
   * id. That local session may have been recreated while the createSession transaction was in flight.
   */
  commitSession(id: bigint, timeoutMs: number, nowMs: number): void {
    this.#global.commitSession(id, timeoutMs, nowMs);
    this.local?.remove(id);
  }

  /**
   * Marks a local session as being upgraded to a global session. The global tracker starts tracking it now, so that the
   * session cannot expire before its createSession request is processed.
   */
  markUpgrading(id: bigint, timeoutMs: number, nowMs: number): void {
    this.#global.track(id, timeoutMs, nowMs);
  }

  touch(id: bigint, timeoutMs: number, nowMs: number): boolean {
    return this.local?.touch(id, timeoutMs, nowMs) === true || this.#global.touch(id, timeoutMs, nowMs);
  }

  /**
   * Extends the deadline of a session that a learner is revalidating. A local session is not accepted, because only
   * global sessions can move between servers (checkIfValidGlobalSession).
   */
  touchGlobal(id: bigint, timeoutMs: number, nowMs: number): boolean {
    return this.#global.touch(id, timeoutMs, nowMs);
  }

  setOwner(id: bigint, owner: number): void {
    if (this.local?.has(id) === true) this.local.setOwner(id, owner);
    else this.#global.setOwner(id, owner);
  }

  /**
   * Returns 0 if the session may make a request, or else an error code. An unknown session counts as expired. The
   * exception is a session whose id was issued by another server, because it may be a local session of that server.
   *
   * A recently closed global session always counts as expired. If its client had moved to another server, a write can
   * still arrive after the close. Apache's leader mistakes the closed session for a local one and applies that write,
   * although the client has already released its locks. With either behaviour the client gets no reply, because its
   * connections are closed.
   */
  check(id: bigint, owner = 0): number {
    const local = this.local?.check(id, owner) ?? null;
    if (local !== null && (local !== 0 || !this.#global.has(id))) return local;
    if (this.local === null || this.#global.has(id)) return this.#global.check(id, owner);
    if (this.#recentlyClosed.has(id)) return ErrorCode.SessionExpired;
    return BigInt.asUintN(SERVER_BITS, id >> SERVER_SHIFT) === this.#sid ? ErrorCode.SessionExpired : 0;
  }

  checkGlobal(id: bigint, owner = 0): number {
    return this.#global.checkGlobal(id, owner);
  }

  setClosing(id: bigint): void {
    this.local?.setClosing(id);
    this.#global.setClosing(id);
  }

  remove(id: bigint): void {
    if (this.local !== null && this.#global.has(id)) this.#rememberClosed(id);
    this.local?.remove(id);
    this.#global.remove(id);
  }

  buckets(): SessionExpiryBucket[] {
    return this.#global.buckets();
  }

  getLeaderManagedSessions(): null {
    return null;
  }

  #rememberClosed(id: bigint): void {
    this.#recentlyClosed.add(id);
    const [oldest] = this.#recentlyClosed;
    if (this.#recentlyClosed.size > MAX_REMEMBERED_CLOSED_SESSIONS && oldest !== undefined)
      this.#recentlyClosed.delete(oldest);
  }
}
