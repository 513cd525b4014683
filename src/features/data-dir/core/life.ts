/** Reconstructs the history of a single znode without building the whole tree. */

import { equalBytes } from '../../../core/base/bytes.ts';
import { decodeUtf8, encodeUtf8 } from '../../../core/base/text.ts';
import type { ChangeKind, DeletionRun, LifeEvent } from '../contract.ts';
import type { TransferNode } from '../../../app/contract/jobs.ts';
import { ownerOf } from '../../../server/tree/data-tree.ts';
import type { TxnBody, TxnHeader } from '../../../server/txn/transaction.ts';
import { OPEN_ACL, type Acl } from '../../../core/model/acl.ts';
import { ownerKind, ttlOf } from '../../../core/model/create-mode.ts';
import { readObject } from '../../../core/recipes/who.ts';
import { findChanges, firstChange, headerFields, type FoundTxn, type LogQuery } from './changes.ts';
import type { DataDir } from './data-dir.ts';
import { createsEphemeral, type TxnPart } from './log/parts.ts';
import type { ReadWatch } from './ports.ts';
import { spansOf } from './summary.ts';

const FIELDS_MAX = 4;

/**
 * Yields the changes of a znode, newest first. Before 3.6, a closeSession transaction does not list the ephemeral
 * znodes that it deletes, so it is looked up by session.
 */
export async function* changesOfNode(
  dir: DataDir,
  path: string,
  upTo: bigint,
  watch: ReadWatch,
): AsyncGenerator<FoundTxn, void> {
  let lastZxid = upTo;
  let ended = false;
  for await (const found of findChanges(
    dir,
    { path, exact: true, lastZxid, back: true, kinds: ['create', 'delete', 'closeSession'] },
    watch,
  )) {
    const { header, parts } = found;
    const last = parts.at(-1) as TxnPart;
    const query: LogQuery = {
      session: header.sessionId,
      introductions: true,
      kinds: ['closeSession'],
      firstZxid: header.zxid,
      lastZxid,
    };
    const closing: FoundTxn | null =
      createsEphemeral(last.body) && !ended ? await firstChange(dir, query, watch) : null;
    if (closing !== null) yield closing;
    yield* findChanges(dir, { path, exact: true, firstZxid: header.zxid, lastZxid, back: true }, watch);
    ended = parts[0]?.kind !== 'create';
    lastZxid = header.zxid - 1n;
  }
  yield* findChanges(dir, { path, exact: true, lastZxid, back: true }, watch);
}

/**
 * Returns one page of a znode's history.
 *
 * @param deletions Used to mark a delete that was part of a larger deletion, such as `deleteall`.
 */
export async function lifeOf(
  changes: AsyncIterable<FoundTxn>,
  deletions: readonly DeletionRun[],
  most: number,
): Promise<{ events: LifeEvent[]; more: boolean }> {
  const events: LifeEvent[] = [];
  let newer: { readonly event: LifeEvent; readonly data: Uint8Array | null } | null = null;
  for await (const { header, parts } of changes) {
    const { kind, body } = parts.at(-1) as TxnPart;
    if ('data' in body && newer?.event.kind === 'setData') newer.event.fields = changedFields(body.data, newer.data);
    if (events.length === most) return { events, more: true };
    const deletion =
      deletions.find(
        (run) =>
          kind === 'delete' &&
          run.session === header.sessionId &&
          run.firstZxid <= header.zxid &&
          header.zxid <= run.lastZxid,
      ) ?? null;
    const event: LifeEvent = { ...headerFields(header), kind, fields: [], deletion };
    events.push(event);
    if ('data' in body) newer = { event, data: body.data };
  }
  return { events, more: false };
}

function changedFields(...values: readonly (Uint8Array | null)[]): string[] {
  const [before, after] = values.map((data) => (data === null ? null : readObject(decodeUtf8(data))));
  if (!before || !after) return [];
  const fields = Object.keys({ ...before, ...after }).filter(
    (field) => JSON.stringify(before[field]) !== JSON.stringify(after[field]),
  );
  return fields.length > FIELDS_MAX ? [] : fields;
}

/** Derives the kind and TTL of a znode from its stored `ephemeralOwner`. */
export function kindOfOwner(owner: bigint): Pick<TransferNode, 'kind' | 'ttlMs'> {
  const kind = ({ none: 'persistent', session: 'ephemeral', container: 'container', ttl: 'ttl' } as const)[
    ownerKind(owner, true)
  ];
  return { kind, ttlMs: kind === 'ttl' ? ttlOf(owner) : null };
}

interface Known {
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[] | null;
  readonly owner: bigint;
}

/**
 * Returns a znode as it was after the given transaction. Returns null if it did not exist then, or if its value is
 * unknown.
 */
export async function nodeAt(dir: DataDir, path: string, zxid: bigint, watch: ReadWatch): Promise<TransferNode | null> {
  const span = (await spansOf(dir, watch, zxid + 1n)).at(-1);
  const firstZxid = span?.firstZxid ?? 0n;
  const last = async (...kinds: ChangeKind[]): Promise<{ header: TxnHeader; body: TxnBody } | null> => {
    const found = await firstChange(
      dir,
      { path, exact: true, kinds: ['create', ...kinds], firstZxid, lastZxid: zxid, back: true },
      watch,
    );
    return found && { header: found.header, body: (found.parts.at(-1) as TxnPart).body };
  };
  const birth = await last('delete', 'closeSession');
  let known: Known | null;
  if (birth === null) known = await inSnapshot(dir, path, firstZxid - 1n, zxid, watch);
  else if ('parentCVersion' in birth.body) known = { ...birth.body, owner: ownerOf(birth.header, birth.body) };
  else return null;
  const value = (await last('setData', 'reconfig'))?.body;
  const rights = (await last('setACL'))?.body;
  const data = value !== undefined && 'data' in value ? value.data : known?.data;
  if (data === undefined) return null;
  const acl = rights !== undefined && 'acl' in rights ? rights.acl : known?.acl;
  const kind = kindOfOwner(known?.owner ?? 0n);
  const closing: LogQuery = {
    session: known?.owner,
    introductions: true,
    kinds: ['closeSession'],
    firstZxid,
    lastZxid: zxid,
  };
  if (kind.kind === 'ephemeral' && (await firstChange(dir, closing, watch)) !== null) return null;
  return { data: data?.slice() ?? null, acl: acl?.slice() ?? null, aclMasked: false, stat: null, ...kind };
}

/**
 * Reads a znode from the oldest valid snapshot in a zxid range. Snapshots are fuzzy, and the oldest is the least likely
 * to contain later changes.
 */
async function inSnapshot(
  dir: DataDir,
  path: string,
  firstZxid: bigint,
  lastZxid: bigint,
  watch: ReadWatch,
): Promise<Known | null> {
  const wanted = encodeUtf8(path === '/' ? '' : path);
  for (const snapshot of dir.snapshots.filter(({ zxid }) => dir.adjoins(zxid, firstZxid + 1n) && zxid <= lastZxid)) {
    const acls = new Map<bigint, readonly Acl[]>([[-1n, OPEN_ACL]]);
    let known: Known | null = null;
    const problem = await dir.readSnapshot(
      snapshot,
      {
        addAcl: ({ key, acl }) => void acls.set(key, acl),
        addNode(node) {
          if (equalBytes(node.path, wanted) && node.mzxid <= lastZxid)
            known = {
              data: node.data?.slice() ?? null,
              acl: acls.get(node.aclKey) ?? null,
              owner: node.ephemeralOwner,
            };
        },
      },
      watch,
    );
    if (problem === null) return known;
  }
  return null;
}
