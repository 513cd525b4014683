/** Keeps the undo of a move from destroying the only copy of a value, by the same rules as `zooscope undo`. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { ZooError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { holdsCopiedData, isCopiedZnode } from '#core/transfer/archive/originals.ts';
import { hashNodeData } from '#core/transfer/hashes.ts';
import type { OnlyCopy } from '../contract/history.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { UndoJournal } from './journal.ts';
import type { MoveCopies, MoveLookup } from './move-route.ts';
import {
  findUndoObstacle,
  isPlaceholderBeforeImage,
  readAclBeforeImage,
  readBeforeImageInBulk,
} from './read-before-image.ts';
import { loadBeforeImagesForUndo, type PlannedUndoEntry } from './undo-plan.ts';
import type { UndoDecisionInput } from './undo-rules.ts';

export interface OnlyCopyCheck extends Pick<UndoDecisionInput, 'tools' | 'conflicts'> {
  readonly journal: UndoJournal;
  readonly copies: MoveCopies;
  readonly lookup: MoveLookup | undefined;
  /** The entries that the undo reverts. It removes no copy unless it has restored all the originals among them. */
  readonly pending: readonly PlannedUndoEntry[];
  /** For a preview, the operation on the source's ensemble, which will have been undone before this one. */
  readonly pendingSourceId?: string | undefined;
  /** The entries whose copies are checked. */
  readonly checked: readonly PlannedUndoEntry[];
  readonly signal: CancelSignal;
}

/** A copy whose original the undo itself does not restore. */
interface Suspect {
  readonly path: string;
  readonly hash: string | null;
  /** Null if the route is unknown. */
  readonly originalPath: string | null;
  readonly copiedZxid: bigint | null;
}

/**
 * Finds a copy that the undo would delete or revert, and whose original is gone, different or unreadable. The undo of a
 * complete move on one connection sends no request here.
 *
 * @param bulk The `bulk` client of the operation's own connection.
 */
export async function findOnlyCopy(check: OnlyCopyCheck, bulk: ZooKeeper): Promise<OnlyCopy | null> {
  const suspects = await listSuspects(check);
  if (suspects.length === 0) return null;

  const lacking = await selectWithoutOriginal(check, suspects, bulk);
  let found: OnlyCopy | null = null;
  await bulk.scheduler.map(lacking, check.signal, async (suspect) => {
    const { path, originalPath } = suspect;
    if (found === null && (await wouldRemoveCopy(check, suspect, bulk))) found ??= { path, originalPath };
  });
  return found;
}

async function* readImages(
  { journal, copies }: OnlyCopyCheck,
  entries: readonly PlannedUndoEntry[],
): AsyncGenerator<JournalEntry> {
  for await (const batch of loadBeforeImagesForUndo(journal, copies.operation.operationId, entries))
    for (const { image } of batch)
      if (image !== null && image.action !== 'setAcl' && !isPlaceholderBeforeImage(image)) yield image;
}

async function listSuspects(check: OnlyCopyCheck): Promise<Suspect[]> {
  const { copies, tools } = check;
  const copyEntries = check.checked.filter(({ isCopy }) => isCopy);
  if (copyEntries.length === 0) return [];

  // Without a route, an original with the same data counts wherever it is.
  const toKey = (path: string | null, hash: string | null): string => `${hash} ${copies.isRouteKnown ? path : ''}`;
  const restored = new Set<string>();
  const originalEntries = check.pending.filter(({ isCopy }) => !isCopy);
  for await (const { action, path, data } of readImages(check, originalEntries))
    if (action !== 'create') restored.add(toKey(path, hashNodeData(tools, data)));
  if (check.pendingSourceId !== undefined)
    for await (const entry of check.journal.entries(check.pendingSourceId))
      if (entry.action !== 'create' && findUndoObstacle(entry) === null)
        restored.add(toKey(entry.path, hashNodeData(tools, entry.data)));

  const suspects: Suspect[] = [];
  for await (const entry of readImages(check, copyEntries)) {
    const { path, after: hash } = entry;
    const originalPath = copies.locateOriginal(path);
    const isParentOfTarget = copies.isRouteKnown && originalPath === null;
    if (isParentOfTarget || restored.has(toKey(originalPath, hash))) continue;
    suspects.push({ path, hash, originalPath, copiedZxid: getCopiedZxid(copies, entry) });
  }
  return suspects;
}

function getCopiedZxid({ operation, route }: MoveCopies, { action, stat }: JournalEntry): bigint | null {
  if (operation.kind === 'undo') return null;
  // In one ensemble, the original is older than its copy.
  if (route.ends === undefined && action === 'create' && stat.czxid > 0n) return stat.czxid - 1n;
  return route.sourceZxid === undefined ? null : BigInt(route.sourceZxid);
}

async function selectWithoutOriginal(
  check: OnlyCopyCheck,
  suspects: readonly Suspect[],
  bulk: ZooKeeper,
): Promise<readonly Suspect[]> {
  const { copies, lookup, signal } = check;
  const select = async (client: ZooKeeper): Promise<Suspect[]> => {
    // A server that lags may still show a deleted znode.
    await client.sync('/', { signal });
    const found = await client.scheduler.map(suspects, signal, (suspect) => hasOriginal(check, suspect, client));
    return suspects.filter((_suspect, at) => found[at] !== true);
  };

  const { ends } = copies.route;
  if (ends === undefined) return select(bulk);
  try {
    const client = (await lookup?.findClient(ends.from)) ?? null;
    return client === null ? suspects : await select(client);
  } catch (error) {
    if (error instanceof ZooError && !signal.aborted) return suspects;
    throw error;
  }
}

async function hasOriginal(
  { tools, signal }: OnlyCopyCheck,
  { originalPath, hash, copiedZxid }: Suspect,
  client: ZooKeeper,
): Promise<boolean> {
  if (originalPath === null) return false;

  if (copiedZxid !== null) {
    const head = await readAclBeforeImage(client, originalPath, signal);
    if (head === null || isPlaceholderBeforeImage(head)) return false;
    if (isCopiedZnode(head, copiedZxid)) return true;
  }

  const original = await readBeforeImageInBulk(client, originalPath, 'delete', signal);
  return original !== null && !isPlaceholderBeforeImage(original) && holdsCopiedData(tools, original, hash);
}

/**
 * Such a copy holds no value, and its children are checked themselves. Its original is often the container of a lock,
 * which the move could not delete, and which the server has deleted since.
 */
const isEmptyParent = ({ dataLength, cversion }: Stat): boolean => dataLength === 0 && cversion > 0;

/** The undo leaves a copy alone if it is gone, or if another client has changed it. */
async function wouldRemoveCopy(
  { tools, conflicts, signal }: OnlyCopyCheck,
  { path, hash }: Suspect,
  bulk: ZooKeeper,
): Promise<boolean> {
  const copy = await readBeforeImageInBulk(bulk, path, 'delete', signal);
  if (copy === null || isEmptyParent(copy.stat)) return false;
  const isUnknown = hash === null || isPlaceholderBeforeImage(copy);
  return conflicts === 'overwrite' || isUnknown || holdsCopiedData(tools, copy, hash);
}
