/**
 * Request processing on the leader (LeaderZooKeeperServer). Writes from local clients and from learners are prepared
 * here and then proposed. Commits are matched to the local requests that are waiting for them.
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
import type { PrepRequestProcessor } from '../processors/prepare/prep-request-processor.ts';
import { needsCommit, type ServerRequest } from '../processors/server-request.ts';
import type { Transaction } from '../txn/transaction.ts';

export class LeaderRole implements ServerRole {
  readonly mode = 'leader';
  readonly #prepProcessor: PrepRequestProcessor;
  readonly #commitProcessor = new CommitProcessor();
  /** The uncommitted writes of this server's own clients, by zxid. */
  readonly #inFlight = new Map<bigint, ServerRequest>();
  readonly #syncs: ServerRequest[] = [];

  constructor(prepProcessor: PrepRequestProcessor) {
    this.#prepProcessor = prepProcessor;
  }

  get pending(): number {
    return this.#inFlight.size + this.#syncs.length + this.#commitProcessor.heldReads;
  }

  step(input: ServerRoleInputEvent): ServerRoleEffects {
    if (input.kind === 'applied') this.#prepProcessor.onApplied(input.zxid);
    if (input.kind !== 'request') return NO_ROLE_EFFECTS;
    const { request, wallMs, monotonicMs } = input;
    if (needsCommit(request)) return this.#write(request, { wallMs, monotonicMs });
    if (request.type === OpCode.sync) return this.#sync(request);
    if (this.#commitProcessor.admitRead(request)) return { ...NO_ROLE_EFFECTS, answer: [request] };
    return NO_ROLE_EFFECTS;
  }

  /**
   * Handles a committed transaction. If the write came from one of this server's own clients, the result contains the
   * client's request and the read requests that were waiting for it.
   */
  onCommitted(txn: Transaction): CommittedWrite {
    const { zxid } = txn.header;
    const request = this.#inFlight.get(zxid);
    if (request === undefined) return { txn, request: null, released: [] };
    this.#inFlight.delete(zxid);
    return { txn, request, released: this.#commitProcessor.onWriteCommitted(request.sessionId) };
  }

  /** Replies to the oldest sync request from this server's own clients. */
  onSyncReady(): ServerRoleEffects {
    const request = this.#syncs.shift();
    if (request === undefined) return NO_ROLE_EFFECTS;
    return { ...NO_ROLE_EFFECTS, answer: [request, ...this.#commitProcessor.onWriteCommitted(request.sessionId)] };
  }

  #write(request: ServerRequest, now: { readonly wallMs: number; readonly monotonicMs: number }): ServerRoleEffects {
    const txn = this.#prepProcessor.prepare(request, now);
    if ((request.owner ?? 0) === 0) {
      this.#commitProcessor.addPendingWrite(request.sessionId);
      this.#inFlight.set(txn.header.zxid, request);
    }
    return { ...NO_ROLE_EFFECTS, send: [{ kind: 'propose', txn }] };
  }

  #sync(request: ServerRequest): ServerRoleEffects {
    this.#commitProcessor.addPendingWrite(request.sessionId);
    this.#syncs.push(request);
    return { ...NO_ROLE_EFFECTS, send: [{ kind: 'sync' }] };
  }
}
