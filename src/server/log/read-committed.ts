/**
 * Reads transactions from the logs on disk, for a learner that is behind the leader's in-memory log
 * (FileTxnSnapLog.readTxnLog).
 */

import type { Transaction } from '../txn/transaction.ts';
import { selectLogsWithTxnsAfterZxid, selectTxnLogFiles } from './file-names.ts';
import { readLogFile } from './log-reader.ts';
import type { DataDirStorage } from './storage.ts';

/**
 * Returns the logged transactions in order, starting with the newest one at or before `from`. Returns nothing if the
 * logs do not go back that far. Also returns nothing if the transactions exceed `maxBytes`, because a snapshot is then
 * cheaper to send.
 */
export async function readLoggedTransactions(
  logs: DataDirStorage,
  from: bigint,
  maxBytes: number,
): Promise<readonly Transaction[]> {
  let transactions: Transaction[] = [];
  let bytes = 0;
  let reachesStart = false;
  for (const { name } of selectLogsWithTxnsAfterZxid(selectTxnLogFiles(await logs.list()), from)) {
    await readLogFile(logs, name, ({ txn, bytes: { length } }) => {
      if (txn.header.zxid <= from) {
        reachesStart = true;
        transactions = [txn];
        return;
      }
      bytes += length;
      if (reachesStart && bytes <= maxBytes) transactions.push(txn);
    });
    if (!reachesStart || bytes > maxBytes) return [];
  }
  return transactions;
}
