/**
 * Queues sync requests until the earlier proposals are committed (Leader.pendingSyncs) and a quorum has confirmed that
 * this server still leads. Replies are sent in order, and each is sent before any later proposal is committed.
 */

import type { LearnerLinkId } from '../messages.ts';

/** The link of the learner that forwarded a sync request, or null for a local client. */
export type SyncRequester = LearnerLinkId | null;

interface PendingSync {
  readonly requester: SyncRequester;
  /** The last zxid that was proposed before this sync. */
  readonly behind: bigint;
  /** Whether this server's leadership was confirmed after the sync arrived. */
  isConfirmed: boolean;
}

export class PendingSyncQueue {
  #queue: PendingSync[] = [];

  get size(): number {
    return this.#queue.length;
  }

  /** Whether the newest sync is still waiting for confirmation that this server leads. */
  get needsConfirmation(): boolean {
    return this.#queue.at(-1)?.isConfirmed === false;
  }

  enqueue(requester: SyncRequester, behind: bigint): void {
    this.#queue.push({ requester, behind, isConfirmed: false });
  }

  /** Marks all queued syncs as confirmed, because this server is known to still be the leader. */
  confirm(): void {
    for (const sync of this.#queue) sync.isConfirmed = true;
  }

  /** Removes and returns, in order, the sync requests that can get a reply now that this zxid is committed. */
  takeReady(committed: bigint): SyncRequester[] {
    return this.#take(({ behind, isConfirmed }) => isConfirmed && behind <= committed);
  }

  /**
   * Removes and returns, in order, the sync requests that must get a reply before this zxid is committed. They need no
   * confirmation, because a quorum for the later proposal proves that this server was still the leader.
   */
  takeBefore(zxid: bigint): SyncRequester[] {
    return this.#take(({ behind }) => behind < zxid);
  }

  #take(canReply: (sync: PendingSync) => boolean): SyncRequester[] {
    const stop = this.#queue.findIndex((sync) => !canReply(sync));
    return this.#queue.splice(0, stop === -1 ? this.#queue.length : stop).map(({ requester }) => requester);
  }
}
