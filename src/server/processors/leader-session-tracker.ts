/**
 * Tracks sessions on the leader (LeaderSessionTracker). The leader expires all global sessions and its own local
 * sessions. It also receives writes from other servers' local sessions, which it does not know.
 */

import { ErrorCode } from '../../core/model/error-code.ts';
import type { LocalSessionTracker } from './local-session-tracker.ts';
import type { SessionTracker } from './session-tracker.ts';
import type { SessionValidator, SessionExpiryBucket, ServerSessionStore } from './sessions.ts';

const SERVER_SHIFT = 56n;
const SERVER_BITS = 8;
/**
 * How many closed sessions are remembered. Far fewer can close while one request is in flight, because a learner that
 * lags by more than syncLimit is disconnected.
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
   * Records a committed global session. A local session with the same id is removed, because it may have been recreated
   * while the transaction was in flight (commitSession).
   */
  commitSession(id: bigint, timeoutMs: number, nowMs: number): void {
    this.#global.commitSession(id, timeoutMs, nowMs);
    this.local?.remove(id);
  }

  /** Starts tracking the session now, so that it cannot expire before its createSession is processed. */
  markUpgrading(id: bigint, timeoutMs: number, nowMs: number): void {
    this.#global.track(id, timeoutMs, nowMs);
  }

  touch(id: bigint, timeoutMs: number, nowMs: number): boolean {
    return this.local?.touch(id, timeoutMs, nowMs) === true || this.#global.touch(id, timeoutMs, nowMs);
  }

  /**
   * Touches a session that a learner is revalidating. Only global sessions can move between servers
   * (checkIfValidGlobalSession).
   */
  touchGlobal(id: bigint, timeoutMs: number, nowMs: number): boolean {
    return this.#global.touch(id, timeoutMs, nowMs);
  }

  setOwner(id: bigint, owner: number): void {
    if (this.local?.has(id) === true) this.local.setOwner(id, owner);
    else this.#global.setOwner(id, owner);
  }

  /**
   * Returns 0 if the session may make a request, or else an error code. An unknown session counts as expired, unless
   * its id shows that it may be another server's local session.
   *
   * A recently closed global session always counts as expired. A write from it can arrive after the close if the client
   * moved to another server. Apache's leader mistakes that session for a local one and applies the write, although the
   * client has released its locks. The client gets no reply either way, because its connections are closed.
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
