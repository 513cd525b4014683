/** Builds the index of a transaction log incrementally from its entries. */

import { TXN_CHANGE_KINDS, type TxnChangeKind } from '../../contract.ts';
import { toDataView } from '#core/base/bytes.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import type { LogCorruption, TxnLogEntry } from '#server/log/log-format.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { BloomFilterKeyKind, BloomKeySet, toPathBloomKey } from './bloom.ts';
import { DeletionBurstCollector } from './deletion-bursts.ts';
import type { TxnLogBlock, TxnLogIndex } from './index-format.ts';
import { CHANGE_KIND_BY_TXN_TYPE, isEphemeralCreateTxn, listTxnOperations } from './txn-operations.ts';
import { TXN_HEADER_OFFSETS, type OperationOutline, type TxnOutline } from './txn-outline.ts';

const MAX_BLOCK_TXNS = 1_024;
const MAX_BLOCK_BYTES = 512 * 1024;
const MAX_TRACKED_EPHEMERALS = 200_000;

/** Returns the bit that represents a change kind in `TxnLogBlock.kinds`. */
export const getChangeKindBit = (kind: TxnChangeKind): number => 1 << TXN_CHANGE_KINDS.indexOf(kind);

/** The kind bit for each non-negative transaction type. An array is faster to index than a map. */
const KIND_BIT_BY_TXN_TYPE = new Int32Array(OpCode.createTtl + 1);
for (const [type, kind] of Object.entries(CHANGE_KIND_BY_TXN_TYPE))
  if (Number(type) >= 0) KIND_BIT_BY_TXN_TYPE[Number(type)] = getChangeKindBit(kind);

/** A block that is still being filled. Its zxids are consecutive, so the last one follows from `count`. */
type OpenBlock = { -readonly [K in Exclude<keyof TxnLogBlock, 'lastZxid' | 'bloom'>]: TxnLogBlock[K] };

const readTimeMs = (view: DataView, from: number): number =>
  view.getInt32(from + TXN_HEADER_OFFSETS.timeMs) * 2 ** 32 + view.getUint32(from + TXN_HEADER_OFFSETS.timeMs + 4);

export class LogIndexBuilder {
  readonly #blocks: TxnLogBlock[] = [];
  readonly #keys = new BloomKeySet();
  readonly #deletions = new DeletionBurstCollector();
  /**
   * The paths of ephemeral znodes. Deleting an ephemeral znode usually just releases a lock, so such deletes are
   * ignored when mass deletions are detected.
   */
  readonly #ephemerals = new Set<string>();
  #block: OpenBlock | null = null;
  /** The two halves of the zxid that continues the open block. A bigint would be allocated for every transaction. */
  #nextEpoch = 0;
  #nextCounter = 0;

  add({ txn: { body }, bytes, offset, end }: TxnLogEntry): void {
    const view = toDataView(bytes);
    const block = this.#addHeader(view, 0, offset, end);
    if (body.type === OpCode.closeSession) block.closed++;
    for (const { kind, path, body: part } of listTxnOperations(body)) {
      block.kinds |= getChangeKindBit(kind);
      if (kind === 'delete') block.deleted++;
      const isEphemeral = isEphemeralCreateTxn(part);
      if (isEphemeral || kind === 'createSession' || kind === 'closeSession')
        this.#keys.addEncodedSession(view, TXN_HEADER_OFFSETS.session, BloomFilterKeyKind.introduced);
      if (path === null) continue;
      const role = kind === 'setData' ? BloomFilterKeyKind.value : BloomFilterKeyKind.node;
      this.#keys.add(toPathBloomKey(path, role, this.#keys));
      if (isEphemeral) this.#trackEphemeral(path);
      if (kind === 'closeSession') this.#ephemerals.delete(path);
      if (part.type === OpCode.delete) this.#trackDelete(path, view, 0);
    }
  }

  /**
   * Has the same effect as `add`, for a transaction that was not decoded.
   *
   * @param from The offset of the transaction in `bytes`. `offset` and `end` are the file offsets of its entry.
   */
  addOutline(outline: TxnOutline, bytes: Uint8Array, view: DataView, from: number, offset: number, end: number): void {
    const block = this.#addHeader(view, from, offset, end);
    for (let index = 0; index < outline.count; index++) {
      const { type, pathFrom, pathTo, isEphemeral } = outline.operations[index] as OperationOutline;
      block.kinds |= KIND_BIT_BY_TXN_TYPE[type] ?? 0;
      if (type === OpCode.delete || type === OpCode.deleteContainer) block.deleted++;
      const role = type === OpCode.setData ? BloomFilterKeyKind.value : BloomFilterKeyKind.node;
      this.#keys.addEncodedPath(bytes, pathFrom, pathTo, role);
      if (isEphemeral) {
        this.#keys.addEncodedSession(view, from + TXN_HEADER_OFFSETS.session, BloomFilterKeyKind.introduced);
        this.#trackEphemeral(decodeUtf8(bytes, pathFrom, pathTo));
      }
      if (type === OpCode.delete) this.#trackDelete(decodeUtf8(bytes, pathFrom, pathTo), view, from);
    }
  }

  finish(damage: LogCorruption | null): TxnLogIndex {
    this.#endBlock();
    return {
      blocks: this.#blocks,
      deletions: this.#deletions.getRetainedBursts(),
      damages: damage === null ? [] : [damage],
    };
  }

  /** Counts the transaction that starts at `from`, and returns the block to which it belongs. */
  #addHeader(view: DataView, from: number, offset: number, end: number): OpenBlock {
    const epoch = view.getInt32(from + TXN_HEADER_OFFSETS.zxid);
    const counter = view.getInt32(from + TXN_HEADER_OFFSETS.zxid + 4);
    const atMs = readTimeMs(view, from);

    const open = this.#block;
    if (open !== null) {
      const isFull = open.count === MAX_BLOCK_TXNS || open.end - open.offset >= MAX_BLOCK_BYTES;
      if (isFull || epoch !== this.#nextEpoch || counter !== this.#nextCounter) this.#endBlock();
    }

    this.#nextCounter = (counter + 1) | 0;
    this.#nextEpoch = this.#nextCounter === 0 ? epoch + 1 : epoch;

    const block = (this.#block ??= {
      firstZxid: view.getBigInt64(from + TXN_HEADER_OFFSETS.zxid),
      firstMs: atMs,
      lastMs: atMs,
      offset,
      end,
      count: 0,
      deleted: 0,
      closed: 0,
      kinds: 0,
    });
    if (atMs < block.firstMs) block.firstMs = atMs;
    if (atMs > block.lastMs) block.lastMs = atMs;
    block.end = end;
    block.count++;

    this.#keys.addEncodedSession(view, from + TXN_HEADER_OFFSETS.session, BloomFilterKeyKind.acted);
    return block;
  }

  #trackEphemeral(path: string): void {
    if (this.#ephemerals.size < MAX_TRACKED_EPHEMERALS) this.#ephemerals.add(path);
  }

  #trackDelete(path: string, view: DataView, from: number): void {
    if (this.#ephemerals.delete(path)) return;
    const session = view.getBigInt64(from + TXN_HEADER_OFFSETS.session);
    const zxid = view.getBigInt64(from + TXN_HEADER_OFFSETS.zxid);
    const atMs = readTimeMs(view, from);
    this.#deletions.add({ session, path, nodes: 1, firstZxid: zxid, lastZxid: zxid, firstMs: atMs, lastMs: atMs });
  }

  #endBlock(): void {
    const block = this.#block;
    if (block === null) return;
    const lastZxid = block.firstZxid + BigInt(block.count - 1);
    this.#blocks.push({ ...block, lastZxid, bloom: this.#keys.takeFilter() });
    this.#block = null;
  }
}
