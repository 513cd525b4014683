/**
 * Tracks the single commit order that an ensemble guarantees. It records every transaction that a server queues for its
 * log, every transaction that a serving server applies, and every leader that starts to serve. It reports each
 * violation when it happens, and provides the committed history at the end.
 */

import { counterOf, epochOf, formatId } from '../../../../src/core/model/zxid.ts';
import {
  formatMembership,
  parseMembershipText,
  type Membership,
} from '../../../../src/server/replication/quorum/membership.ts';
import { decodeTransaction, encodeTransaction } from '../../../../src/server/txn/transaction-codec.ts';
import type { Transaction } from '../../../../src/server/txn/transaction.ts';

/** The transaction type of ZooDefs.OpCode.reconfig. */
const RECONFIG = 16;

export interface Proposed {
  readonly txn: Transaction;
  readonly bytes: Buffer;
  /** The simulated time at which the leader queued the transaction for its log. */
  readonly atMs: number;
  /** The ids of all servers whose log has ever contained the transaction. */
  readonly holders: Set<bigint>;
}

export interface Established {
  readonly epoch: number;
  readonly sid: bigint;
  /**
   * The last zxid in the leader's log when the epoch began. Transactions of earlier epochs are committed up to this
   * zxid, and discarded after it.
   */
  readonly start: bigint;
}

export class History {
  readonly proposed = new Map<bigint, Proposed>();
  readonly #established: Established[] = [];
  readonly #applied = new Set<bigint>();
  /** The configuration with which the leader of each epoch started. */
  readonly #beganWith = new Map<number, Membership>();
  readonly #membership: Membership;
  readonly #fail: (what: string) => void;

  /** @param membership The initial configuration, which applies until the first reconfiguration. */
  constructor(membership: Membership, fail: (what: string) => void) {
    this.#membership = membership;
    this.#fail = fail;
  }

  get established(): readonly Established[] {
    return this.#established;
  }

  /**
   * Records the entries that are being appended to a server's transaction log. `bytes` is in the format of the log
   * file.
   */
  appended(sid: bigint, bytes: Uint8Array, nowMs: number): void {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    for (let at = 0; at < bytes.length;) {
      const length = view.getInt32(at + 8);
      this.#append(sid, Buffer.from(bytes.slice(at + 12, at + 12 + length)), nowMs);
      at += length + 13;
    }
  }

  /** Records that a leader has started to serve a new epoch. */
  began({ epoch, sid, start }: Established): void {
    if (this.#established.some((other) => other.epoch === epoch))
      this.#fail(`epoch ${epoch} has two leaders; ${sid} is the second`);
    this.#established.push({ epoch, sid, start });
    for (const zxid of this.#applied) {
      if (epochOf(zxid) < epoch && zxid > start)
        this.#fail(`${sid} leads epoch ${epoch} from ${formatId(start)}, without the committed ${formatId(zxid)}`);
    }
  }

  /**
   * Records that a leader has activated a configuration and remains the leader. The first such configuration is the one
   * with which its epoch starts.
   *
   * The configuration's transaction need not be part of the history: a leader that has seen it proposes it with
   * NEWLEADER to a quorum of both the old and the new configuration (Leader.lead).
   */
  introduced(sid: bigint, membership: Membership): void {
    const epoch = this.#established.findLast((one) => one.sid === sid)?.epoch;
    if (epoch === undefined || this.#beganWith.has(epoch)) return;
    this.#beganWith.set(epoch, membership);
    const { version } = membership;
    const body = this.proposed.get(version)?.txn.body;
    const proposed = body?.type === RECONFIG && String(Buffer.from(body.data ?? [])) === formatMembership(membership);
    if (counterOf(version) !== 0 && !proposed)
      this.#fail(`${sid} leads epoch ${epoch} with the configuration ${formatId(version)}, which nobody proposed`);
  }

  /**
   * Records and checks a transaction that a serving server has applied.
   *
   * @param before The last zxid of the server's tree before this transaction.
   */
  applied(sid: bigint, txn: Transaction, before: bigint): void {
    const { zxid } = txn.header;
    const known = this.proposed.get(zxid);
    if (known === undefined) this.#fail(`${sid} applies ${formatId(zxid)}, which nobody proposed`);
    else if (!known.bytes.equals(encodeTransaction(txn)))
      this.#fail(`${sid} applies another ${formatId(zxid)} than was proposed`);
    else if (!this.#applied.has(zxid) && !this.#hasQuorum(zxid, known.holders))
      this.#fail(`${formatId(zxid)} is applied by ${sid}, and no quorum has it`);
    if (!this.#follows(zxid, before)) this.#fail(`${sid} applies ${formatId(zxid)} after ${formatId(before)}`);
    const cut = this.#cutBefore(zxid);
    if (cut !== undefined)
      this.#fail(`${sid} applies ${formatId(zxid)}, and epoch ${cut.epoch} began at ${formatId(cut.start)} without it`);
    this.#applied.add(zxid);
  }

  /** Returns all committed transactions up to the zxid `upTo`, in order. */
  committed(upTo: bigint): Proposed[] {
    return [...this.proposed]
      .filter(([zxid]) => zxid <= upTo && this.#cutBefore(zxid) === undefined)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([, proposed]) => proposed);
  }

  /**
   * Whether the zxid is 0 or the start of an established epoch. A server may report such a zxid although no transaction
   * has it.
   */
  isBeginning(zxid: bigint): boolean {
    return zxid === 0n || (counterOf(zxid) === 0 && this.#established.some(({ epoch }) => epoch === epochOf(zxid)));
  }

  #append(sid: bigint, bytes: Buffer, atMs: number): void {
    const txn = decodeTransaction(new Uint8Array(bytes));
    const { zxid } = txn.header;
    const known = this.proposed.get(zxid);
    if (known === undefined) this.proposed.set(zxid, { txn, bytes, atMs, holders: new Set([sid]) });
    else if (known.bytes.equals(bytes)) known.holders.add(sid);
    else this.#fail(`${sid} logs another ${formatId(zxid)} than was logged before`);
  }

  /**
   * Whether the holders form a quorum of the configuration in effect for this zxid: the one that was proposed last, or
   * a newer one with which an epoch started.
   */
  #hasQuorum(zxid: bigint, holders: ReadonlySet<bigint>): boolean {
    let newest = this.#membership;
    for (const [epoch, membership] of this.#beganWith) {
      if (epoch <= epochOf(zxid) && membership.version > newest.version) newest = membership;
    }
    for (const [
      of,
      {
        txn: { body },
      },
    ] of this.proposed) {
      if (
        body.type !== RECONFIG ||
        body.data === null ||
        of > zxid ||
        of < newest.version ||
        this.#cutBefore(of) !== undefined
      )
        continue;
      newest = parseMembershipText(String(Buffer.from(body.data)), { standaloneEnabled: false });
    }
    return newest.verifier.hasQuorum(holders);
  }

  #follows(zxid: bigint, before: bigint): boolean {
    if (zxid === before + 1n) return true;
    if (counterOf(zxid) !== 1 || epochOf(before) >= epochOf(zxid)) return false;
    const start = this.#established.find(({ epoch }) => epoch === epochOf(zxid))?.start;
    return start === before || counterOf(before) === 0 || (start !== undefined && counterOf(start) === 0);
  }

  #cutBefore(zxid: bigint): Established | undefined {
    return this.#established.find(({ epoch, start }) => epoch > epochOf(zxid) && zxid > start);
  }
}
