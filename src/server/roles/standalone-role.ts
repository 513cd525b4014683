/**
 * Request processing on a standalone server (ZooKeeperServer without a quorum). A write is prepared, logged, applied
 * and then answered. A read may overtake pending writes, except those of its own session.
 */

import { NO_EFFECTS, type Commit, type Effects, type ServerRole, type RoleInput } from './role.ts';
import { CommitProcessor } from '../processors/commit-processor.ts';
import type { PrepRequestProcessor } from '../processors/prepare/prep-request-processor.ts';
import { isWrite, type Request } from '../processors/request.ts';
import type { Transaction } from '../txn/transaction.ts';

interface InFlight {
  readonly txn: Transaction;
  readonly request: Request;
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

  step(input: RoleInput): Effects {
    switch (input.kind) {
      case 'request':
        return this.#request(input.request, { wallMs: input.wallMs, monotonicMs: input.monotonicMs });
      case 'durable':
        return this.#durable(input.zxid);
      case 'applied':
        this.#prepProcessor.applied(input.zxid);
        return NO_EFFECTS;
    }
  }

  #request(request: Request, now: { readonly wallMs: number; readonly monotonicMs: number }): Effects {
    if (!isWrite(request.type)) {
      return this.#commitProcessor.read(request) ? { ...NO_EFFECTS, answer: [request] } : NO_EFFECTS;
    }
    const txn = this.#prepProcessor.prepare(request, now);
    this.#commitProcessor.write(request.sessionId);
    this.#inFlight.push({ txn, request });
    return { ...NO_EFFECTS, persist: [txn] };
  }

  #durable(zxid: bigint): Effects {
    let count = 0;
    while (count < this.#inFlight.length && (this.#inFlight[count] as InFlight).txn.header.zxid <= zxid) count++;
    if (count === 0) return NO_EFFECTS;
    const done = this.#inFlight.splice(0, count);
    const apply = done.map(({ txn, request }): Commit => ({
      txn,
      request,
      released: this.#commitProcessor.committed(request.sessionId),
    }));
    return { ...NO_EFFECTS, apply };
  }
}
