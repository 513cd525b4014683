/**
 * Request processing on a follower or observer (FollowerZooKeeperServer, ObserverZooKeeperServer). Reads are answered
 * locally, while writes and syncs are forwarded to the leader. Commits are matched to the local requests that are
 * waiting for them.
 */

import { NO_EFFECTS, type Commit, type Effects, type ServerRole, type RoleInput } from './role.ts';
import { CommitProcessor } from '../processors/commit-processor.ts';
import { needsCommit, Op, type Request } from '../processors/request.ts';
import type { Transaction } from '../txn/transaction.ts';

export class LearnerRole implements ServerRole {
  readonly mode: string;
  readonly #commitProcessor = new CommitProcessor();
  /** The requests of each session that have been forwarded and not completed yet, oldest first. */
  readonly #forwarded = new Map<bigint, Request[]>();
  readonly #syncs: Request[] = [];
  #pending = 0;

  constructor(mode: 'follower' | 'observer') {
    this.mode = mode;
  }

  get pending(): number {
    return this.#pending + this.#commitProcessor.heldReads;
  }

  step(input: RoleInput): Effects {
    if (input.kind !== 'request') return NO_EFFECTS;
    const { request } = input;
    const { sessionId, type } = request;
    if (!needsCommit(request) && type !== Op.sync) {
      return this.#commitProcessor.read(request) ? { ...NO_EFFECTS, answer: [request] } : NO_EFFECTS;
    }
    this.#commitProcessor.write(sessionId);
    this.#pending++;
    if (type === Op.sync) this.#syncs.push(request);
    const before = this.#forwarded.get(sessionId);
    if (before === undefined) this.#forwarded.set(sessionId, [request]);
    else before.push(request);
    return { ...NO_EFFECTS, send: [{ kind: 'forward', request }] };
  }

  /** Returns the local request, if any, that a committed transaction completes, and the reads that it unblocks. */
  committed(txn: Transaction): Commit {
    const { sessionId, cxid } = txn.header;
    const [oldest] = this.#forwarded.get(sessionId) ?? [];
    if (oldest === undefined || oldest.cxid !== cxid || oldest.type === Op.sync)
      return { txn, request: null, released: [] };
    return { txn, request: oldest, released: this.#settle(sessionId) };
  }

  /** Answers the oldest sync request from this server's own clients. */
  synced(): Effects {
    const request = this.#syncs.shift();
    if (request === undefined) return NO_EFFECTS;
    return { ...NO_EFFECTS, answer: [request, ...this.#settle(request.sessionId)] };
  }

  #settle(sessionId: bigint): readonly Request[] {
    const queue = this.#forwarded.get(sessionId);
    queue?.shift();
    if (queue?.length === 0) this.#forwarded.delete(sessionId);
    this.#pending--;
    return this.#commitProcessor.committed(sessionId);
  }
}
