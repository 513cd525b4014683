/** Collects the outputs of one step of the leader state machine, such as messages to send and transactions to log. */

import type { Transaction } from '../../txn/transaction.ts';
import type { LeaderEffects, LeaderEvent, LeaderTxnOrEvent, ReplicationDiskTask } from '../effects.ts';
import type { LeaderMessage, LearnerConnectionId } from '../messages.ts';
import type { LearnerRegistry } from './learner-registry.ts';
import type { SyncRequestOrigin } from './pending-syncs.ts';

interface MutableEffects {
  persist: Transaction[];
  tasks: ReplicationDiskTask[];
  send: { link: LearnerConnectionId; message: LeaderMessage }[];
  steps: LeaderTxnOrEvent[];
  close: LearnerConnectionId[];
  ended: string | null;
}

const createEmptyEffects = (): MutableEffects => ({
  persist: [],
  tasks: [],
  send: [],
  steps: [],
  close: [],
  ended: null,
});

export class LeaderOutbox {
  #draft = createEmptyEffects();

  persist(txn: Transaction): void {
    this.#draft.persist.push(txn);
  }

  task(task: ReplicationDiskTask): void {
    this.#draft.tasks.push(task);
  }

  send(link: LearnerConnectionId, message: LeaderMessage): void {
    this.#draft.send.push({ link, message });
  }

  apply(txn: Transaction): void {
    this.#draft.steps.push({ kind: 'apply', txn });
  }

  event(event: LeaderEvent): void {
    this.#draft.steps.push({ kind: 'event', event });
  }

  /** Replies to sync requests in order. Requests from learners that have disconnected are skipped. */
  replyToSyncs(requesters: readonly SyncRequestOrigin[], learners: LearnerRegistry): void {
    for (const requester of requesters) {
      if (requester === null) this.event({ kind: 'synced', count: 1 });
      else if (learners.get(requester) !== undefined) this.send(requester, { kind: 'sync' });
    }
  }

  close(link: LearnerConnectionId): void {
    this.#draft.close.push(link);
  }

  end(reason: string): void {
    this.#draft.ended ??= reason;
  }

  /** Returns the effects that have been collected since the last call. */
  take(): LeaderEffects {
    const draft = this.#draft;
    this.#draft = createEmptyEffects();
    return draft;
  }
}
