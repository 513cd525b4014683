/** Builds the index of a transaction log incrementally from its entries. */

import { CHANGE_KINDS, type ChangeKind } from '../../contract.ts';
import type { Damage, LogEntry } from '../../../../server/log/log-format.ts';
import type { TxnHeader } from '../../../../server/txn/transaction.ts';
import { Op } from '../../../../core/wire/operations.ts';
import { bloomOf, KeyRole, pathKey, sessionKey } from './bloom.ts';
import { DeletionRuns } from './deletion-runs.ts';
import type { LogBlock, LogIndex } from './index-format.ts';
import { createsEphemeral, partsOf, type TxnPart } from './parts.ts';

const BLOCK_TXNS = 1_024;
const BLOCK_BYTES = 512 * 1024;
const EPHEMERALS_MAX = 200_000;

/** Returns the bit that represents a change kind in `LogBlock.kinds`. */
export const kindBit = (kind: ChangeKind): number => 1 << CHANGE_KINDS.indexOf(kind);

export class IndexBuilder {
  readonly #blocks: LogBlock[] = [];
  readonly #keys = new Set<number>();
  readonly #sessions = new Set<bigint>();
  readonly #deletions = new DeletionRuns();
  /**
   * The paths of ephemeral znodes. Deleting one usually just releases a lock, so it does not count as a deletion run.
   */
  readonly #ephemerals = new Set<string>();
  #block: { -readonly [K in keyof LogBlock]: LogBlock[K] } | null = null;

  add({ txn: { header, body }, offset, end }: LogEntry): void {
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
    if (body.type === Op.closeSession) block.closed++;
    this.#sessions.add(sessionId);
    for (const part of partsOf(body)) {
      block.kinds |= kindBit(part.kind);
      if (part.kind === 'delete') block.deleted++;
      this.#addPart(part, header, atMs);
    }
    if (++block.count === BLOCK_TXNS || end - block.offset >= BLOCK_BYTES) this.#endBlock();
  }

  finish(damage: Damage | null): LogIndex {
    this.#endBlock();
    return { blocks: this.#blocks, deletions: this.#deletions.kept(), damages: damage === null ? [] : [damage] };
  }

  #addPart({ kind, path, body }: TxnPart, { zxid, sessionId: session }: TxnHeader, atMs: number): void {
    const ephemeral = createsEphemeral(body);
    if (ephemeral || kind === 'createSession' || kind === 'closeSession')
      this.#keys.add(sessionKey(session, KeyRole.introduced));
    if (path === null) return;
    this.#keys.add(pathKey(path, kind === 'setData' ? KeyRole.value : KeyRole.node, this.#keys));
    if (ephemeral && this.#ephemerals.size < EPHEMERALS_MAX) this.#ephemerals.add(path);
    if (kind === 'closeSession') this.#ephemerals.delete(path);
    if (body.type === Op.delete && !this.#ephemerals.delete(path)) {
      this.#deletions.add({ session, path, nodes: 1, firstZxid: zxid, lastZxid: zxid, firstMs: atMs, lastMs: atMs });
    }
  }

  #endBlock(): void {
    if (this.#block === null) return;
    for (const session of this.#sessions) this.#keys.add(sessionKey(session, KeyRole.acted));
    this.#blocks.push({ ...this.#block, bloom: bloomOf(this.#keys) });
    this.#keys.clear();
    this.#sessions.clear();
    this.#block = null;
  }
}
