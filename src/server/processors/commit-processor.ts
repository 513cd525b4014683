/**
 * Keeps each session's replies in request order (CommitProcessor). A read waits for earlier writes of its own session,
 * but not for writes of other sessions.
 */

import { InvariantError } from '../../core/base/invariant.ts';
import type { ServerRequest } from './server-request.ts';

/** A waiting read, or null as a placeholder for a write that has not been committed yet. */
type QueueEntry = ServerRequest | null;

const NO_REQUESTS: readonly ServerRequest[] = [];

export class CommitProcessor {
  readonly #sessions = new Map<bigint, QueueEntry[]>();
  #heldCount = 0;

  /** The number of reads that are waiting for a write. */
  get heldReads(): number {
    return this.#heldCount;
  }

  /** Records that the session has submitted a write. */
  addPendingWrite(sessionId: bigint): void {
    const queue = this.#sessions.get(sessionId);
    if (queue === undefined) this.#sessions.set(sessionId, [null]);
    else queue.push(null);
  }

  /** Returns true if the read can run now. Otherwise the read is queued behind the session's pending writes. */
  admitRead(request: ServerRequest): boolean {
    const queue = this.#sessions.get(request.sessionId);
    if (queue === undefined) return true;
    queue.push(request);
    this.#heldCount++;
    return false;
  }

  /**
   * Records that the session's oldest pending write has been committed.
   *
   * @returns The reads that were waiting only for that write, in order.
   */
  onWriteCommitted(sessionId: bigint): readonly ServerRequest[] {
    const queue = this.#sessions.get(sessionId);
    if (queue === undefined || queue[0] !== null) throw new InvariantError(`session ${sessionId} has no pending write`);
    if (queue.length === 1) {
      this.#sessions.delete(sessionId);
      return NO_REQUESTS;
    }
    const next = queue.indexOf(null, 1);
    if (next === 1) {
      queue.shift();
      return NO_REQUESTS;
    }
    const released = queue.splice(0, next === -1 ? queue.length : next).slice(1) as ServerRequest[];
    if (queue.length === 0) this.#sessions.delete(sessionId);
    this.#heldCount -= released.length;
    return released;
  }
}
