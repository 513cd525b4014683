/**
 * Reads transactions from the logs on disk, for a learner that is behind the leader's in-memory log
 * (FileTxnSnapLog.readTxnLog).
 */

import type { Transaction } from '../txn/transaction.ts';
import { logsCovering, logsOf } from './file-names.ts';
import { readLogFile } from './log-reader.ts';
import type { Storage } from './storage.ts';

/**
 * Returns the logged transactions in order, starting with the newest one at or before `from`. The result is empty if
 * the logs do not go back that far, or if it would exceed `maxBytes`, in which case a snapshot is cheaper.
 */
export async function readTransactions(logs: Storage, from: bigint, bytesMax: number): Promise<readonly Transaction[]> {
  let found: Transaction[] = [];
  let bytes = 0;
  let reaches = false;
  for (const { name } of logsCovering(logsOf(await logs.list()), from)) {
    await readLogFile(logs, name, ({ txn, bytes: { length } }) => {
      if (txn.header.zxid <= from) {
        reaches = true;
        found = [txn];
        return;
      }
      bytes += length;
      if (reaches && bytes <= bytesMax) found.push(txn);
    });
    if (!reaches || bytes > bytesMax) return [];
  }
  return found;
}
