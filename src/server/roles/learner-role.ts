/**
 * Request processing on a follower or observer (FollowerZooKeeperServer, ObserverZooKeeperServer). Reads are served
 * locally, while writes and syncs are forwarded to the leader. Commits are matched to the local requests that are
 * waiting for them.
 */

import { OpCode } from '../../core/wire/op-code.ts';
import {
  NO_ROLE_EFFECTS,
  type CommittedWrite,
  type ServerRoleEffects,
  type ServerRole,
  type ServerRoleInputEvent,
} from './server-role.ts';
import { CommitProcessor } from '../processors/commit-processor.ts';
import { needsCommit, type ServerRequest } from '../processors/server-request.ts';
import type { Transaction } from '../txn/transaction.ts';

export class LearnerRole implements ServerRole {
  readonly mode: string;
  readonly #commitProcessor = new CommitProcessor();
  /** The requests of each session that have been forwarded and not completed yet, oldest first. */
  readonly #forwarded = new Map<bigint, ServerRequest[]>();
  readonly #syncs: ServerRequest[] = [];
  #pending = 0;

  constructor(mode: 'follower' | 'observer') {
    this.mode = mode;
  }

  get pending(): number {
    return this.#pending + this.#commitProcessor.heldReads;
  }

  step(input: ServerRoleInputEvent): ServerRoleEffects {
    if (input.kind !== 'request') return NO_ROLE_EFFECTS;
    const { request } = input;
    const { sessionId, type } = request;
    if (!needsCommit(request) && type !== OpCode.sync) {
      return this.#commitProcessor.admitRead(request) ? { ...NO_ROLE_EFFECTS, answer: [request] } : NO_ROLE_EFFECTS;
    }
    this.#commitProcessor.addPendingWrite(sessionId);
    this.#pending++;
    if (type === OpCode.sync) this.#syncs.push(request);
    const queue = this.#forwarded.get(sessionId);
    if (queue === undefined) this.#forwarded.set(sessionId, [request]);
    else queue.push(request);
    return { ...NO_ROLE_EFFECTS, send: [{ kind: 'forward', request }] };
  }

  /**
   * Handles a committed transaction. If it belongs to a request that this server forwarded, returns that request and
   * the reads that were waiting for it.
   */
  onCommitted(txn: Transaction): CommittedWrite {
    const { sessionId, cxid } = txn.header;
    const [oldest] = this.#forwarded.get(sessionId) ?? [];
    if (oldest === undefined || oldest.cxid !== cxid || oldest.type === OpCode.sync)
      return { txn, request: null, released: [] };
    return { txn, request: oldest, released: this.#settle(sessionId) };
  }

  /** Replies to the oldest sync request from this server's own clients. */
  onSyncReady(): ServerRoleEffects {
    const request = this.#syncs.shift();
    if (request === undefined) return NO_ROLE_EFFECTS;
    return { ...NO_ROLE_EFFECTS, answer: [request, ...this.#settle(request.sessionId)] };
  }

  #settle(sessionId: bigint): readonly ServerRequest[] {
    const queue = this.#forwarded.get(sessionId);
    queue?.shift();
    if (queue?.length === 0) this.#forwarded.delete(sessionId);
    this.#pending--;
    return this.#commitProcessor.onWriteCommitted(sessionId);
  }
}
