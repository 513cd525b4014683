/**
 * Request processing on a standalone server (ZooKeeperServer without a quorum). A write is prepared, logged and applied
 * before its reply is sent. A read waits only for pending writes of its own session.
 */

import {
  NO_ROLE_EFFECTS,
  type CommittedWrite,
  type ServerRoleEffects,
  type ServerRole,
  type ServerRoleInputEvent,
} from './server-role.ts';
import { CommitProcessor } from '../processors/commit-processor.ts';
import type { PrepRequestProcessor } from '../processors/prepare/prep-request-processor.ts';
import { isWriteOpcode, type ServerRequest } from '../processors/server-request.ts';
import type { Transaction } from '../txn/transaction.ts';

interface InFlight {
  readonly txn: Transaction;
  readonly request: ServerRequest;
}

export class StandaloneRole implements ServerRole {
  readonly mode = 'standalone';
  readonly #prepProcessor: PrepRequestProcessor;
  readonly #commitProcessor = new CommitProcessor();
  #inFlight: InFlight[] = [];

  constructor(prepProcessor: PrepRequestProcessor) {
    this.#prepProcessor = prepProcessor;
  }

  get pending(): number {
    return this.#inFlight.length + this.#commitProcessor.heldReads;
  }

  step(input: ServerRoleInputEvent): ServerRoleEffects {
    switch (input.kind) {
      case 'request':
        return this.#onRequest(input.request, { wallMs: input.wallMs, monotonicMs: input.monotonicMs });
      case 'durable':
        return this.#onDurable(input.zxid);
      case 'applied':
        this.#prepProcessor.onApplied(input.zxid);
        return NO_ROLE_EFFECTS;
    }
  }

  #onRequest(
    request: ServerRequest,
    now: { readonly wallMs: number; readonly monotonicMs: number },
  ): ServerRoleEffects {
    if (!isWriteOpcode(request.type)) {
      return this.#commitProcessor.admitRead(request) ? { ...NO_ROLE_EFFECTS, answer: [request] } : NO_ROLE_EFFECTS;
    }
    const txn = this.#prepProcessor.prepare(request, now);
    this.#commitProcessor.addPendingWrite(request.sessionId);
    this.#inFlight.push({ txn, request });
    return { ...NO_ROLE_EFFECTS, persist: [txn] };
  }

  #onDurable(zxid: bigint): ServerRoleEffects {
    let count = 0;
    while (count < this.#inFlight.length && (this.#inFlight[count] as InFlight).txn.header.zxid <= zxid) count++;
    if (count === 0) return NO_ROLE_EFFECTS;
    const done = this.#inFlight.splice(0, count);
    const apply = done.map(({ txn, request }): CommittedWrite => ({
      txn,
      request,
      released: this.#commitProcessor.onWriteCommitted(request.sessionId),
    }));
    return { ...NO_ROLE_EFFECTS, apply };
  }
}
