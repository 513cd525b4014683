/**
 * Collects facts about a transaction log that determine whether a server can replay it, such as the size of its largest
 * entry. Checksums are not covered here. The log's index does not store these facts.
 */

import type { TxnLogEntry } from '#server/log/log-format.ts';
import type { TxnBody } from '#server/txn/transaction.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { listTxnOperations } from './txn-operations.ts';

function countValueBytes(body: TxnBody): number {
  if (body.type === OpCode.multi) return body.parts.reduce((sum, part) => sum + countValueBytes(part), 0);
  return 'data' in body ? (body.data?.length ?? 0) : 0;
}

export class TxnLogStatistics {
  /** The largest entry, with its kind and zxid. */
  largest: { readonly bytes: number; readonly detail: string } | null = null;
  /** The largest amount of znode data in one transaction. */
  valueBytes = 0;
  /** The zxid of the first `check` transaction that is not part of a multi, or null if there is none. */
  checkZxid: bigint | null = null;

  /** Whether a transaction of this size, with this much znode data, would set a new maximum. */
  isNewMaximum(txnBytes: number, valueBytes: number): boolean {
    return txnBytes > (this.largest?.bytes ?? 0) || valueBytes > this.valueBytes;
  }

  add({ txn: { header, body }, bytes }: TxnLogEntry): void {
    if (body.type === OpCode.check) this.checkZxid ??= header.zxid;
    if (bytes.length > this.valueBytes) this.valueBytes = Math.max(this.valueBytes, countValueBytes(body));
    if (bytes.length <= (this.largest?.bytes ?? 0)) return;
    const kind = body.type === OpCode.multi ? 'multi' : (listTxnOperations(body)[0]?.kind ?? 'check');
    this.largest = { bytes: bytes.length, detail: `${kind} ${formatHexId(header.zxid)}` };
  }
}
