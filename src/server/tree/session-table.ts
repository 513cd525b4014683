/**
 * Holds the session data that is stored on disk: the id and the timeout of each session. Expiry times and connections
 * are tracked elsewhere.
 */

import { OpCode } from '../../core/wire/op-code.ts';
import type { Transaction } from '../txn/transaction.ts';

export class SessionTable {
  readonly #timeouts = new Map<bigint, number>();

  get size(): number {
    return this.#timeouts.size;
  }

  has(id: bigint): boolean {
    return this.#timeouts.has(id);
  }

  getTimeoutMs(id: bigint): number | undefined {
    return this.#timeouts.get(id);
  }

  /** Returns each session's id and timeout in milliseconds, oldest first. */
  entries(): IterableIterator<[bigint, number]> {
    return this.#timeouts.entries();
  }

  add(id: bigint, timeoutMs: number): void {
    this.#timeouts.set(id, timeoutMs);
  }

  remove(id: bigint): boolean {
    return this.#timeouts.delete(id);
  }

  /** Applies a createSession or closeSession transaction, and ignores all other types. */
  apply(txn: Transaction): void {
    if (txn.body.type === OpCode.createSession) this.add(txn.header.sessionId, txn.body.timeoutMs);
    else if (txn.body.type === OpCode.closeSession) this.remove(txn.header.sessionId);
  }
}
