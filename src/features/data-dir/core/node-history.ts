/** Reconstructs the history of a single znode without building the whole tree. */

import { decodeUtf8 } from '#core/base/utf8.ts';
import type { TxnChangeKind, DeletionBurst, NodeHistoryEvent } from '../contract.ts';
import type { TransferZnodeDetails } from '#app/jobs/contract/jobs.ts';
import { getStoredEphemeralOwner } from '#server/tree/data-tree.ts';
import type { TxnBody, TxnHeader } from '#server/txn/transaction.ts';
import type { Acl } from '#core/model/acl.ts';
import { classifyEphemeralOwner, decodeTtlFromOwner } from '#core/model/create-mode.ts';
import { parseJsonObject } from '#core/recipes/participant-identity.ts';
import {
  searchTxnLogs,
  findFirstTransaction,
  toLoggedTransactionHeader,
  type MatchedTransaction,
  type TxnLogSearchOptions,
} from './log-search.ts';
import type { DataDir } from './data-dir.ts';
import { isEphemeralCreateTxn, type TxnOperation } from './log/txn-operations.ts';
import type { DataDirReadOptions } from './ports.ts';
import { listContiguousTxnRanges } from './summary.ts';
import { readSnapshotZnodes } from './timeline-records.ts';

const MAX_CHANGED_FIELDS = 4;

/**
 * Yields the changes of a znode, newest first. Before 3.6, a closeSession transaction does not list the ephemeral
 * znodes that it deletes. The function therefore also searches for the closeSession of the znode's owner.
 */
export async function* searchNodeChanges(
  dir: DataDir,
  path: string,
  upTo: bigint,
  readOptions: DataDirReadOptions,
): AsyncGenerator<MatchedTransaction, void> {
  let lastZxid = upTo;
  let ended = false;
  for await (const found of searchTxnLogs(
    dir,
    { path, exact: true, lastZxid, back: true, kinds: ['create', 'delete', 'closeSession'] },
    readOptions,
  )) {
    const { header, parts } = found;
    const last = parts.at(-1) as TxnOperation;
    const query: TxnLogSearchOptions = {
      session: header.sessionId,
      introductions: true,
      kinds: ['closeSession'],
      firstZxid: header.zxid,
      lastZxid,
    };
    const closing: MatchedTransaction | null =
      isEphemeralCreateTxn(last.body) && !ended ? await findFirstTransaction(dir, query, readOptions) : null;
    if (closing !== null) yield closing;
    yield* searchTxnLogs(dir, { path, exact: true, firstZxid: header.zxid, lastZxid, back: true }, readOptions);
    ended = parts[0]?.kind !== 'create';
    lastZxid = header.zxid - 1n;
  }
  yield* searchTxnLogs(dir, { path, exact: true, lastZxid, back: true }, readOptions);
}

/**
 * Returns one page of a znode's history.
 *
 * @param deletions Groups of related deletes, such as those from one `deleteall`. A delete that belongs to such a group
 *   is marked in the result.
 */
export async function readNodeHistoryPage(
  changes: AsyncIterable<MatchedTransaction>,
  deletions: readonly DeletionBurst[],
  limit: number,
): Promise<{ events: NodeHistoryEvent[]; more: boolean }> {
  const events: NodeHistoryEvent[] = [];
  let newer: { readonly event: NodeHistoryEvent; readonly data: Uint8Array | null } | null = null;
  for await (const { header, parts } of changes) {
    const { kind, body } = parts.at(-1) as TxnOperation;
    if ('data' in body && newer?.event.kind === 'setData')
      newer.event.fields = findChangedFields(body.data, newer.data);
    if (events.length === limit) return { events, more: true };
    const deletion =
      deletions.find(
        (run) =>
          kind === 'delete' &&
          run.session === header.sessionId &&
          run.firstZxid <= header.zxid &&
          header.zxid <= run.lastZxid,
      ) ?? null;
    const event: NodeHistoryEvent = { ...toLoggedTransactionHeader(header), kind, fields: [], deletion };
    events.push(event);
    if ('data' in body) newer = { event, data: body.data };
  }
  return { events, more: false };
}

function findChangedFields(...values: readonly (Uint8Array | null)[]): string[] {
  const [before, after] = values.map((data) => (data === null ? null : parseJsonObject(decodeUtf8(data))));
  if (!before || !after) return [];
  const fields = Object.keys({ ...before, ...after }).filter(
    (field) => JSON.stringify(before[field]) !== JSON.stringify(after[field]),
  );
  return fields.length > MAX_CHANGED_FIELDS ? [] : fields;
}

/** Derives the kind and TTL of a znode from its stored `ephemeralOwner`. */
export function getZnodeKindFromEphemeralOwner(owner: bigint): Pick<TransferZnodeDetails, 'kind' | 'ttlMs'> {
  const kind = ({ none: 'persistent', session: 'ephemeral', container: 'container', ttl: 'ttl' } as const)[
    classifyEphemeralOwner(owner, true)
  ];
  return { kind, ttlMs: kind === 'ttl' ? decodeTtlFromOwner(owner) : null };
}

interface KnownNodeState {
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[] | null;
  readonly owner: bigint;
}

/**
 * Returns a znode as it was after the given transaction. Returns null if it did not exist then, or if its value is
 * unknown.
 */
export async function readNodeAtZxid(
  dir: DataDir,
  path: string,
  zxid: bigint,
  readOptions: DataDirReadOptions,
): Promise<TransferZnodeDetails | null> {
  const span = (await listContiguousTxnRanges(dir, readOptions, zxid + 1n)).at(-1);
  const firstZxid = span?.firstZxid ?? 0n;
  const last = async (...kinds: TxnChangeKind[]): Promise<{ header: TxnHeader; body: TxnBody } | null> => {
    const found = await findFirstTransaction(
      dir,
      { path, exact: true, kinds: ['create', ...kinds], firstZxid, lastZxid: zxid, back: true },
      readOptions,
    );
    return found && { header: found.header, body: (found.parts.at(-1) as TxnOperation).body };
  };

  const lastLifecycleTxn = await last('delete', 'closeSession');
  let known: KnownNodeState | null;
  if (lastLifecycleTxn === null) known = await readNodeFromSnapshot(dir, path, firstZxid - 1n, zxid, readOptions);
  else if ('parentCVersion' in lastLifecycleTxn.body)
    known = {
      ...lastLifecycleTxn.body,
      owner: getStoredEphemeralOwner(lastLifecycleTxn.header, lastLifecycleTxn.body),
    };
  else return null;

  const value = (await last('setData', 'reconfig'))?.body;
  const aclChange = (await last('setACL'))?.body;
  const data = value !== undefined && 'data' in value ? value.data : known?.data;
  if (data === undefined) return null;

  const acl = aclChange !== undefined && 'acl' in aclChange ? aclChange.acl : known?.acl;
  const kind = getZnodeKindFromEphemeralOwner(known?.owner ?? 0n);

  const closing: TxnLogSearchOptions = {
    session: known?.owner,
    introductions: true,
    kinds: ['closeSession'],
    firstZxid,
    lastZxid: zxid,
  };
  if (kind.kind === 'ephemeral' && (await findFirstTransaction(dir, closing, readOptions)) !== null) return null;
  return { data: data?.slice() ?? null, acl: acl?.slice() ?? null, aclMasked: false, stat: null, ...kind };
}

/**
 * Reads a znode from the oldest valid snapshot in a zxid range. A fuzzy snapshot can contain changes made after its
 * zxid. The oldest snapshot is the least likely to contain changes made after the range.
 */
async function readNodeFromSnapshot(
  dir: DataDir,
  path: string,
  firstZxid: bigint,
  lastZxid: bigint,
  readOptions: DataDirReadOptions,
): Promise<KnownNodeState | null> {
  for (const snapshot of dir.snapshots.filter(
    ({ zxid }) => dir.hasNoGapBetween(zxid, firstZxid + 1n) && zxid <= lastZxid,
  )) {
    const found = await readSnapshotZnodes(dir, snapshot, [path], readOptions);
    if (found === null) continue;
    const znode = found.get(path);
    if (znode === undefined || znode.stat.mzxid > lastZxid) return null;
    return { data: znode.data ?? null, acl: znode.acl ?? null, owner: znode.stat.ephemeralOwner };
  }
  return null;
}
