/**
 * Tracks sessions on a follower or observer (LearnerSessionTracker). Global sessions are expired by the leader. This
 * class only records which of them were active, and the next ping reports them to the leader. Local sessions are
 * expired by the learner itself.
 */

import type { LocalSessionTracker } from './local-session-tracker.ts';
import type { SessionExpiryBucket, ServerSessionStore } from './sessions.ts';

export class LearnerSessionTracker implements ServerSessionStore {
  readonly local: LocalSessionTracker | null;
  readonly #known: Map<bigint, number>;
  /** Sessions that are being upgraded from local to global and whose createSession has not been committed yet. */
  readonly #upgrading = new Set<bigint>();
  #touched = new Map<bigint, number>();
  #nextId: bigint;

  /**
   * @param known The global sessions in the database, with their timeouts in milliseconds.
   * @param local The local session tracker, or null if local sessions are disabled.
   */
  constructor(firstId: bigint, known: Iterable<readonly [bigint, number]>, local: LocalSessionTracker | null = null) {
    this.#known = new Map(known);
    this.#nextId = firstId;
    this.local = local;
  }

  get size(): number {
    return this.#known.size;
  }

  newId(): bigint {
    let id = this.#nextId;
    while (this.#known.has(id) || this.#upgrading.has(id) || this.local?.has(id) === true)
      id = BigInt.asIntN(64, id + 1n);
    this.#nextId = BigInt.asIntN(64, id + 1n);
    return id;
  }

  onRevalidated(id: bigint, timeoutMs: number): void {
    this.#known.set(id, timeoutMs);
    this.#touched.set(id, timeoutMs);
  }

  /**
   * Records a global session whose creation was committed (commitSession). Also removes a local session with the same
   * id. A reconnecting client may have recreated that local session before the commit.
   */
  commitSession(id: bigint, timeoutMs: number): void {
    this.#known.set(id, timeoutMs);
    if (this.local === null) return;
    this.#touched.set(id, timeoutMs);
    this.#upgrading.delete(id);
    this.local.remove(id);
  }

  markUpgrading(id: bigint): void {
    this.#upgrading.add(id);
  }

  /**
   * Records that a session is active, so that the next ping reports the session to the leader. If local sessions are
   * disabled, any session id is accepted, because only the leader knows which sessions exist.
   */
  touch(id: bigint, timeoutMs: number, nowMs: number): boolean {
    if (this.local !== null) {
      if (this.local.touch(id, timeoutMs, nowMs)) return true;
      if (!this.#known.has(id) && !this.#upgrading.has(id)) return false;
    }
    this.#touched.set(id, timeoutMs);
    return true;
  }

  /**
   * Always returns 0, which means that the session is valid. A learner needs no check, because the leader validates the
   * session of every write, and an ended session has no connection.
   */
  check(): number {
    return 0;
  }

  remove(id: bigint): void {
    this.#known.delete(id);
    this.#touched.delete(id);
    this.#upgrading.delete(id);
    this.local?.remove(id);
  }

  /** Returns no buckets, because the leader tracks the expiry of global sessions. */
  buckets(): SessionExpiryBucket[] {
    return [];
  }

  getLeaderManagedSessions(): ReadonlyMap<bigint, number> {
    return this.#known;
  }

  /** Returns the sessions that have been active since the previous call. */
  takeTouched(): { readonly id: bigint; readonly timeoutMs: number }[] {
    const touched = this.#touched;
    this.#touched = new Map();
    return Array.from(touched, ([id, timeoutMs]) => ({ id, timeoutMs }));
  }
}
