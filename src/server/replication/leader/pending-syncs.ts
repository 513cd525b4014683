/**
 * Queues `sync` requests on the leader (Leader.pendingSyncs). A request gets its reply when two conditions hold: all
 * earlier proposals are committed, and a quorum has confirmed that this server is still the leader.
 *
 * Replies are sent in order. Each reply is sent before any later proposal is committed.
 */

import type { LearnerConnectionId } from '../messages.ts';

/** The link of the learner that forwarded a sync request, or null for a local client. */
export type SyncRequestOrigin = LearnerConnectionId | null;

interface PendingSync {
  readonly requester: SyncRequestOrigin;
  /** The last zxid that was proposed before this sync. */
  readonly behind: bigint;
  /** Whether this server's leadership was confirmed after the sync arrived. */
  isConfirmed: boolean;
}

export class PendingSyncRequestQueue {
  #queue: PendingSync[] = [];

  get size(): number {
    return this.#queue.length;
  }

  /** Whether the newest sync is still waiting for confirmation that this server leads. */
  get needsConfirmation(): boolean {
    return this.#queue.at(-1)?.isConfirmed === false;
  }

  enqueue(requester: SyncRequestOrigin, behind: bigint): void {
    this.#queue.push({ requester, behind, isConfirmed: false });
  }

  /**
   * Marks all queued sync requests as confirmed. Call this method once it is known that this server is still the
   * leader.
   */
  confirm(): void {
    for (const sync of this.#queue) sync.isConfirmed = true;
  }

  /** Removes and returns, in order, the sync requests that can get a reply now that this zxid is committed. */
  takeReady(committed: bigint): SyncRequestOrigin[] {
    return this.#take(({ behind, isConfirmed }) => isConfirmed && behind <= committed);
  }

  /**
   * Removes and returns, in order, the sync requests that arrived before `zxid` was proposed. They must get a reply
   * before `zxid` is committed.
   *
   * No separate check of the leadership is needed. A quorum has acknowledged `zxid`, which proves that this server was
   * still the leader after the requests arrived.
   */
  takeBefore(zxid: bigint): SyncRequestOrigin[] {
    return this.#take(({ behind }) => behind < zxid);
  }

  #take(canReply: (sync: PendingSync) => boolean): SyncRequestOrigin[] {
    const stop = this.#queue.findIndex((sync) => !canReply(sync));
    return this.#queue.splice(0, stop === -1 ? this.#queue.length : stop).map(({ requester }) => requester);
  }
}
