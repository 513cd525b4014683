/**
 * Tracks local sessions (Apache's LocalSessionTracker). A local session exists on one server only, needs no
 * transaction, and ends when that server's epoch ends. When a local session creates an ephemeral znode, the session is
 * removed from this tracker and recreated as a global session.
 */

import { ErrorCode } from '../../core/model/error-code.ts';
import { SessionTracker } from './session-tracker.ts';
import type { SessionExpiryBucket, LocalSessionStore } from './sessions.ts';

export class LocalSessionTracker implements LocalSessionStore {
  readonly #tracker: SessionTracker;
  /**
   * The timeout with which each session was created, in milliseconds. When a local session is upgraded to a global one,
   * it gets this timeout, even if the client has requested another timeout since.
   */
  readonly #timeouts = new Map<bigint, number>();

  constructor(tickMs: number, nowMs: number) {
    this.#tracker = new SessionTracker(tickMs, 0n, nowMs);
  }

  get size(): number {
    return this.#timeouts.size;
  }

  get nextDeadlineMs(): number {
    return this.#tracker.nextDeadlineMs;
  }

  has(id: bigint): boolean {
    return this.#timeouts.has(id);
  }

  open(id: bigint, timeoutMs: number, nowMs: number): void {
    this.#timeouts.set(id, timeoutMs);
    this.#tracker.track(id, timeoutMs, nowMs);
  }

  touch(id: bigint, timeoutMs: number, nowMs: number): boolean {
    return this.#tracker.touch(id, timeoutMs, nowMs);
  }

  /** Returns 0 if the session is valid, an error code if it is not, or null if it is not a local session. */
  check(id: bigint, owner: number): number | null {
    const code = this.#tracker.check(id, owner);
    return code === ErrorCode.UnknownSession ? null : code;
  }

  setOwner(id: bigint, owner: number): void {
    this.#tracker.setOwner(id, owner);
  }

  setClosing(id: bigint): void {
    this.#tracker.setClosing(id);
  }

  upgrade(id: bigint): number | null {
    const timeoutMs = this.#timeouts.get(id);
    if (timeoutMs === undefined) return null;
    this.remove(id);
    return timeoutMs;
  }

  remove(id: bigint): void {
    this.#timeouts.delete(id);
    this.#tracker.remove(id);
  }

  expire(nowMs: number): bigint[] {
    return this.#tracker.expire(nowMs);
  }

  buckets(): SessionExpiryBucket[] {
    return this.#tracker.buckets();
  }
}
