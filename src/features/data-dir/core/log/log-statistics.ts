/**
 * Collects the properties of a log, other than checksums, that determine whether a server can replay it. They are not
 * stored in the index.
 */

import type { LogEntry } from '../../../../server/log/log-format.ts';
import type { TxnBody } from '../../../../server/txn/transaction.ts';
import { formatId } from '../../../../core/model/zxid.ts';
import { Op } from '../../../../core/wire/operations.ts';
import { partsOf } from './parts.ts';

function countValueBytes(body: TxnBody): number {
  if (body.type === Op.multi) return body.parts.reduce((sum, part) => sum + countValueBytes(part), 0);
  return 'data' in body ? (body.data?.length ?? 0) : 0;
}

export class LogStatistics {
  /** The largest entry, with its kind and zxid. */
  largest: { readonly bytes: number; readonly detail: string } | null = null;
  /** The largest amount of znode data in one transaction. */
  valueBytes = 0;
  /** The zxid of the first `check` outside a multi. */
  checkZxid: bigint | null = null;

  add({ txn: { header, body }, bytes }: LogEntry): void {
    if (body.type === Op.check) this.checkZxid ??= header.zxid;
    if (bytes.length > this.valueBytes) this.valueBytes = Math.max(this.valueBytes, countValueBytes(body));
    if (bytes.length <= (this.largest?.bytes ?? 0)) return;
    const kind = body.type === Op.multi ? 'multi' : (partsOf(body)[0]?.kind ?? 'check');
    this.largest = { bytes: bytes.length, detail: `${kind} ${formatId(header.zxid)}` };
  }
}
