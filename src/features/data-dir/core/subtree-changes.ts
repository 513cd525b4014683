/** Finds the state at a time in transaction logs, and the changes of a subtree after it. */

import { MAX_LISTED_AUTHORS, type LoggedZnode } from '#app/history/contract/evidence.ts';
import type { LogCoverageRecord } from '#app/history/contract/timeline.ts';
import { UsageError } from '#core/model/errors.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { getZxidCounter, getZxidEpoch } from '#core/model/zxid.ts';
import type { TxnChangeKind } from '../contract.ts';
import type { DataDir } from './data-dir.ts';
import { searchTxnLogs } from './log-search.ts';
import { isEphemeralCreateTxn } from './log/txn-operations.ts';
import { findZxidAtTime } from './point-in-time.ts';
import type { DataDirReadOptions } from './ports.ts';

const MAX_CHANGES_PER_ZNODE = 10;
const CHANGE_KINDS = {
  create: 'create',
  setData: 'setData',
  setACL: 'setAcl',
  delete: 'delete',
  closeSession: 'delete',
} as const;
const SEARCHED_KINDS = Object.keys(CHANGE_KINDS) as TxnChangeKind[];

/**
 * Returns the zxid of the state at a time and the cost of loading it, or why the files lack that state.
 *
 * @param isCurrent Whether the logs are known to end with the ensemble's latest transaction.
 */
export async function locateState(
  dir: DataDir,
  coverage: readonly LogCoverageRecord[],
  { atMs, isCurrent }: { readonly atMs: number; readonly isCurrent: boolean },
  options: DataDirReadOptions,
): Promise<{ zxid: bigint; bytes: number; transactions: number } | 'gap' | 'partial'> {
  const zxid = await findZxidAtTime(dir, atMs, options).catch((error: unknown) => {
    if (error instanceof UsageError && error.code === 'BadPointInTime') return null;
    throw error;
  });
  const range = coverage.find(({ afterZxid, lastZxid }) => zxid !== null && afterZxid <= zxid && zxid <= lastZxid);
  if (zxid === null || range === undefined) return 'gap';

  // Missing transactions may have followed the last one of a range. An archive has checked that by its own records.
  const isEndProven = dir.files.history !== undefined || (isCurrent && range === coverage.at(-1));
  if (zxid === range.lastZxid && !isEndProven) return 'gap';

  const snapshot = dir.snapshots.findLast((each) => range.afterZxid <= each.zxid && each.zxid <= zxid);
  const startsEnsemble = getZxidCounter(range.afterZxid) === 0 && getZxidEpoch(range.afterZxid) <= 1;
  if (snapshot === undefined && !startsEnsemble) return 'partial';

  let transactions = 0;
  for await (const [{ count }] of dir.blocks(snapshot?.zxid ?? 0n, range.lastZxid, false, options))
    transactions += count;
  return { zxid, bytes: snapshot?.file.bytes ?? 0, transactions };
}

/** Leaves out the znodes that existed only in between, so that a busy queue does not use up the limit. */
export async function listLoggedZnodes(
  dir: DataDir,
  root: string,
  afterZxid: bigint,
  options: DataDirReadOptions,
): Promise<LoggedZnode[]> {
  const znodes = new Map<string, LoggedZnode>();
  const created = new Set<string>();
  const query = { path: root, firstZxid: afterZxid + 1n, kinds: SEARCHED_KINDS };

  for await (const { header, parts } of searchTxnLogs(dir, query, options)) {
    for (const { kind, path, body } of parts) {
      if (path === null) continue;
      const change = CHANGE_KINDS[kind as keyof typeof CHANGE_KINDS];
      if (isEphemeralCreateTxn(body) && !znodes.has(path)) {
        created.add(path);
        continue;
      }
      if (change === 'delete' && created.delete(path)) {
        znodes.delete(path);
        continue;
      }

      const known = znodes.get(path);
      if (known === undefined && znodes.size === MAX_LISTED_AUTHORS) continue;
      if (known === undefined && kind === 'create') created.add(path);

      const znode = known ?? { path: toRelativePath(root, path), count: 0, latest: [] };
      znode.latest.push({ change, atMs: Number(header.timeMs), session: header.sessionId, client: null });
      if (++znode.count > MAX_CHANGES_PER_ZNODE) znode.latest.shift();
      znodes.set(path, znode);
    }
  }
  return [...znodes.values()];
}
