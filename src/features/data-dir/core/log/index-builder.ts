/** Builds the index of a transaction log incrementally from its entries. */

import { TXN_CHANGE_KINDS, type TxnChangeKind } from '../../contract.ts';
import type { LogCorruption, TxnLogEntry } from '../../../../server/log/log-format.ts';
import type { TxnHeader } from '../../../../server/txn/transaction.ts';
import { OpCode } from '../../../../core/wire/operations.ts';
import { createBloomFilter, BloomFilterKeyKind, toPathBloomKey, toSessionBloomKey } from './bloom.ts';
import { DeletionBurstCollector } from './deletion-bursts.ts';
import type { TxnLogBlock, TxnLogIndex } from './index-format.ts';
import { isEphemeralCreateTxn, listTxnOperations, type TxnOperation } from './txn-operations.ts';

const MAX_BLOCK_TXNS = 1_024;
const MAX_BLOCK_BYTES = 512 * 1024;
const MAX_TRACKED_EPHEMERALS = 200_000;

/** Returns the bit that represents a change kind in `TxnLogBlock.kinds`. */
export const getChangeKindBit = (kind: TxnChangeKind): number => 1 << TXN_CHANGE_KINDS.indexOf(kind);

export class LogIndexBuilder {
  readonly #blocks: TxnLogBlock[] = [];
  readonly #keys = new Set<number>();
  readonly #sessions = new Set<bigint>();
  readonly #deletions = new DeletionBurstCollector();
  /**
   * The paths of ephemeral znodes. Deleting an ephemeral znode usually just releases a lock, so such deletes are
   * ignored when mass deletions are detected.
   */
  readonly #ephemerals = new Set<string>();
  #block: { -readonly [K in keyof TxnLogBlock]: TxnLogBlock[K] } | null = null;

  add({ txn: { header, body }, offset, end }: TxnLogEntry): void {
    const { zxid, sessionId } = header;
    const atMs = Number(header.timeMs);
    if (this.#block !== null && zxid !== this.#block.lastZxid + 1n) this.#endBlock();
    const block = (this.#block ??= {
      firstZxid: zxid,
      lastZxid: zxid,
      firstMs: atMs,
      lastMs: atMs,
      offset,
      end,
      count: 0,
      deleted: 0,
      closed: 0,
      kinds: 0,
      bloom: null,
    });
    block.lastZxid = zxid;
    block.firstMs = Math.min(block.firstMs, atMs);
    block.lastMs = Math.max(block.lastMs, atMs);
    block.end = end;
    if (body.type === OpCode.closeSession) block.closed++;
    this.#sessions.add(sessionId);
    for (const part of listTxnOperations(body)) {
      block.kinds |= getChangeKindBit(part.kind);
      if (part.kind === 'delete') block.deleted++;
      this.#addPart(part, header, atMs);
    }
    if (++block.count === MAX_BLOCK_TXNS || end - block.offset >= MAX_BLOCK_BYTES) this.#endBlock();
  }

  finish(damage: LogCorruption | null): TxnLogIndex {
    this.#endBlock();
    return {
      blocks: this.#blocks,
      deletions: this.#deletions.getRetainedBursts(),
      damages: damage === null ? [] : [damage],
    };
  }

  #addPart({ kind, path, body }: TxnOperation, { zxid, sessionId: session }: TxnHeader, atMs: number): void {
    const ephemeral = isEphemeralCreateTxn(body);
    if (ephemeral || kind === 'createSession' || kind === 'closeSession')
      this.#keys.add(toSessionBloomKey(session, BloomFilterKeyKind.introduced));
    if (path === null) return;
    this.#keys.add(
      toPathBloomKey(path, kind === 'setData' ? BloomFilterKeyKind.value : BloomFilterKeyKind.node, this.#keys),
    );
    if (ephemeral && this.#ephemerals.size < MAX_TRACKED_EPHEMERALS) this.#ephemerals.add(path);
    if (kind === 'closeSession') this.#ephemerals.delete(path);
    if (body.type === OpCode.delete && !this.#ephemerals.delete(path)) {
      this.#deletions.add({ session, path, nodes: 1, firstZxid: zxid, lastZxid: zxid, firstMs: atMs, lastMs: atMs });
    }
  }

  #endBlock(): void {
    if (this.#block === null) return;
    for (const session of this.#sessions) this.#keys.add(toSessionBloomKey(session, BloomFilterKeyKind.acted));
    this.#blocks.push({ ...this.#block, bloom: createBloomFilter(this.#keys) });
    this.#keys.clear();
    this.#sessions.clear();
    this.#block = null;
  }
}
