/**
 * Request processing on the leader (LeaderZooKeeperServer). Writes from local clients and from learners are prepared
 * here and then proposed. Commits are matched to the local requests that are waiting for them.
 */

import { NO_EFFECTS, type Commit, type Effects, type ServerRole, type RoleInput } from './role.ts';
import { CommitProcessor } from '../processors/commit-processor.ts';
import type { PrepRequestProcessor } from '../processors/prepare/prep-request-processor.ts';
import { needsCommit, Op, type Request } from '../processors/request.ts';
import type { Transaction } from '../txn/transaction.ts';

export class LeaderRole implements ServerRole {
  readonly mode = 'leader';
  readonly #prepProcessor: PrepRequestProcessor;
  readonly #commitProcessor = new CommitProcessor();
  /** The uncommitted writes of this server's own clients, by zxid. */
  readonly #inFlight = new Map<bigint, Request>();
  readonly #syncs: Request[] = [];

  constructor(prepProcessor: PrepRequestProcessor) {
    this.#prepProcessor = prepProcessor;
  }

  get pending(): number {
    return this.#inFlight.size + this.#syncs.length + this.#commitProcessor.heldReads;
  }

  step(input: RoleInput): Effects {
    if (input.kind === 'applied') this.#prepProcessor.applied(input.zxid);
    if (input.kind !== 'request') return NO_EFFECTS;
    const { request, wallMs, monotonicMs } = input;
    if (needsCommit(request)) return this.#write(request, { wallMs, monotonicMs });
    if (request.type === Op.sync) return this.#sync(request);
    if (this.#commitProcessor.read(request)) return { ...NO_EFFECTS, answer: [request] };
    return NO_EFFECTS;
  }

  /** Returns the local request that a committed transaction completes, and the reads that it unblocks. */
  committed(txn: Transaction): Commit {
    const { zxid } = txn.header;
    const request = this.#inFlight.get(zxid);
    if (request === undefined) return { txn, request: null, released: [] };
    this.#inFlight.delete(zxid);
    return { txn, request, released: this.#commitProcessor.committed(request.sessionId) };
  }

  /** Answers the oldest sync request from this server's own clients. */
  synced(): Effects {
    const request = this.#syncs.shift();
    if (request === undefined) return NO_EFFECTS;
    return { ...NO_EFFECTS, answer: [request, ...this.#commitProcessor.committed(request.sessionId)] };
  }

  #write(request: Request, now: { readonly wallMs: number; readonly monotonicMs: number }): Effects {
    const txn = this.#prepProcessor.prepare(request, now);
    if ((request.owner ?? 0) === 0) {
      this.#commitProcessor.write(request.sessionId);
      this.#inFlight.set(txn.header.zxid, request);
    }
    return { ...NO_EFFECTS, send: [{ kind: 'propose', txn }] };
  }

  #sync(request: Request): Effects {
    this.#commitProcessor.write(request.sessionId);
    this.#syncs.push(request);
    return { ...NO_EFFECTS, send: [{ kind: 'sync' }] };
  }
}
