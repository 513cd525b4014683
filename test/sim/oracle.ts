/**
 * Tracks every transaction that the server under test appended to its log, and the last zxid that it acknowledged to a
 * client. After a crash, the recovered state must equal the result of the first N transactions, for some N. Those N
 * must include every acknowledged transaction.
 */

import { expect } from 'vitest';
import { decodeTransaction } from '../../src/server/txn/transaction-codec.ts';
import type { Transaction } from '../../src/server/txn/transaction.ts';
import type { TreeReader } from '../../src/server/tree/tree-reader.ts';
import { formatHexId } from '../../src/core/model/zxid.ts';
import { ReferenceDataTree } from '../unit/server/tree/reference-tree.ts';
import { listComparableZnodes } from '../unit/server/tree/walk.ts';

/** Thrown when the server violates a guarantee. Any other error indicates a bug in the simulation. */
export class InvariantViolation extends Error {
  override readonly name = 'BrokenPromise';
}

export class DurabilityOracle {
  #transactions: Transaction[] = [];
  readonly #acknowledgedSessions = new Set<bigint>();
  /** The highest zxid that any client has seen in a reply. */
  lastAcknowledgedZxid = 0n;

  /** Records the entries that are being appended to a transaction log. `bytes` is in the format of the log file. */
  recordAppend(bytes: Uint8Array): void {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    for (let at = 0; at < bytes.length;) {
      const length = view.getInt32(at + 8);
      this.#transactions.push(decodeTransaction(bytes.slice(at + 12, at + 12 + length)));
      at += length + 13;
    }
  }

  /** Records that a client received this session id. */
  recordAcknowledgedSession(sessionId: bigint): void {
    this.#acknowledgedSessions.add(sessionId);
  }

  get length(): number {
    return this.#transactions.length;
  }

  /** Records that a client saw a reply with this zxid. */
  recordAcknowledgedZxid(zxid: bigint): void {
    if (zxid > this.lastAcknowledgedZxid) this.lastAcknowledgedZxid = zxid;
  }

  transaction(zxid: bigint): Transaction | undefined {
    // Zxids start at 1 and have no gaps.
    return this.#transactions[Number(zxid) - 1];
  }

  /**
   * Returns whether the recorded transactions include a closeSession for this session. Transactions that were dropped
   * after a recovery do not count.
   */
  wasClosed(sessionId: bigint): boolean {
    return this.#transactions.some(({ header }) => header.type === -11 && header.sessionId === sessionId);
  }

  /**
   * Checks a state that was recovered from disk against the history, and drops the transactions that were not
   * recovered.
   *
   * @throws InvariantViolation with a message that names the violated guarantee.
   */
  verifyRecovery(tree: TreeReader, sessions: readonly bigint[], mismatches: number): void {
    const zxid = tree.lastZxid;
    if (zxid < this.lastAcknowledgedZxid)
      throw new InvariantViolation(
        `the server acknowledged ${formatHexId(this.lastAcknowledgedZxid)}, but recovered only ${formatHexId(zxid)}`,
      );
    if (zxid > BigInt(this.#transactions.length))
      throw new InvariantViolation(`${formatHexId(zxid)} came back, which was never written`);
    this.#transactions = this.#transactions.slice(0, Number(zxid));
    const { model, open, made: created } = this.#replay();
    for (const session of this.#acknowledgedSessions) {
      if (!created.has(session))
        throw new InvariantViolation(
          `session ${formatHexId(session)} was given to a client, and its beginning is lost`,
        );
    }
    try {
      expect(tree.digest).toBe(model.digest());
      expect(listComparableZnodes(tree)).toEqual(model.walk());
      expect(mismatches).toBe(0);
      expect([...sessions].sort()).toEqual([...open].sort());
      expect([...tree.sessionsWithEphemerals()].sort()).toEqual([...model.ephemerals.keys()].sort());
      for (const session of tree.sessionsWithEphemerals()) expect(open.has(session)).toBe(true);
    } catch (error) {
      throw new InvariantViolation(`what came back is not the state after ${formatHexId(zxid)}: ${String(error)}`);
    }
  }

  #replay(): { model: ReferenceDataTree; open: Set<bigint>; made: Set<bigint> } {
    const model = new ReferenceDataTree();
    const open = new Set<bigint>();
    const created = new Set<bigint>();
    for (const txn of this.#transactions) {
      model.apply(txn);
      if (txn.body.type === -10) {
        open.add(txn.header.sessionId);
        created.add(txn.header.sessionId);
      }
      if (txn.body.type === -11) open.delete(txn.header.sessionId);
    }
    return { model, open, made: created };
  }
}
