/** Keeps the undo of a move from destroying the only copy of a value. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { ZooError } from '#core/model/errors.ts';
import { formatStoredAddress } from '#core/model/server-address.ts';
import type { Stat } from '#core/model/stat.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { hashNodeData } from '#core/transfer/hashes.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import type { OnlyCopy } from '../contract/history.ts';
import { hashText, SortedHashes } from '../core/text-hashes.ts';
import type { JournalEntry } from './journal-entry.ts';
import { compareSides } from './merged-sides.ts';
import { createMergedSidesError, type MoveCopies } from './move-route.ts';
import {
  findUndoObstacle,
  isPlaceholderBeforeImage,
  readAclBeforeImage,
  readBeforeImageInBulk,
} from './read-before-image.ts';
import type { EntryFilter } from './undo-plan.ts';
import type { PlannedUndo } from './undo-setup.ts';

/** The number of suspects that are read together. */
const BATCH_SIZE = 5_000;

export interface OnlyCopyCheck {
  readonly tools: TransferPlatformUtils;
  /** The operation on the move's source, which the same undo has restored in full, or will have in a preview. */
  readonly restoredSourceId: string | undefined;
  /** Selects the copies to check. The default is all that the undo reverts. */
  readonly isChecked?: EntryFilter;
  readonly signal: CancelSignal;
}

type Search = OnlyCopyCheck & PlannedUndo & { readonly copies: MoveCopies };

/** A copy whose original the undo itself does not restore. */
interface Suspect {
  readonly path: string;
  readonly hash: string | null;
  /** Null if the route is unknown. */
  readonly originalPath: string | null;
  /** A zxid of the source's ensemble from before the copy was made, or null if none is known. */
  readonly copiedZxid: bigint | null;
}

/**
 * Finds a copy that the undo would delete or revert, and whose original is gone, different or unreadable. The undo of a
 * complete move reads no value here.
 *
 * @param bulk The `bulk` client of the operation's own connection.
 * @throws UsageError OtherEnsemble if both sides lead to the same znodes.
 */
export async function findOnlyCopy(undo: PlannedUndo, check: OnlyCopyCheck, bulk: ZooKeeper): Promise<OnlyCopy | null> {
  const { copies } = undo;
  if (copies === null) return null;

  const search = await checkSource({ ...undo, ...check, copies }, bulk);
  for await (const suspects of listSuspects(search)) {
    let found: OnlyCopy | null = null;
    await bulk.scheduler.map(await selectWithoutOriginal(search, suspects, bulk), check.signal, async (suspect) => {
      const { path, originalPath } = suspect;
      if (found === null && (await wouldRemoveCopy(search, suspect, bulk))) found ??= { path, originalPath };
    });
    if (found !== null) return found;
  }
  return null;
}

/** Returns a search that relies on the source only if that is not the target itself. */
async function checkSource(search: Search, bulk: ZooKeeper): Promise<Search> {
  const { copies, plan, options, isPending, isChecked = isPending, restoredSourceId, signal } = search;
  const { journal, moves } = options;
  const { ends } = copies.route;
  if (ends === undefined) return search;

  const relation = await compareSides({
    copies,
    target: bulk,
    findSource: async () => (await moves?.findClient(ends.from)) ?? null,
    readCopies: () => plan.read((index, group) => group.isCopy && isChecked(index, group)),
    signal,
  });
  if (relation === 'distinct') return search;
  if (relation === 'unknown')
    return { ...search, restoredSourceId: undefined, options: { ...options, moves: undefined } };

  // The undo of the source has taken the copies for restored originals, so it must run again on the right ensemble.
  const source = await journal.find(restoredSourceId);
  if (source?.state === 'undone') await journal.reopen(source.operationId, false);
  throw createMergedSidesError(bulk.servers.map(formatStoredAddress).join(',') + bulk.chroot);
}

/** Without a route, an original with the same data counts wherever it is. */
const hashValue = ({ copies }: Search, path: string | null, dataHash: string | null): number =>
  hashText(`${dataHash} ${copies.isRouteKnown ? path : ''}`);

/** The undo removes no copy unless it has restored all these values. Their applications may change them afterwards. */
async function listRestoredValues(search: Search): Promise<SortedHashes> {
  const { plan, isPending, restoredSourceId, tools } = search;
  const hashes: number[] = [];
  const add = ({ action, path, data }: JournalEntry): void => {
    if (action === 'delete' || action === 'setData') hashes.push(hashValue(search, path, hashNodeData(tools, data)));
  };

  for await (const batch of plan.read((index, { isCopy }) => !isCopy && isPending(index)))
    for (const { image } of batch) if (!isPlaceholderBeforeImage(image)) add(image);
  if (restoredSourceId !== undefined)
    for await (const batch of search.options.journal.readEntries(restoredSourceId))
      for (const { image } of batch)
        if (image !== null && !image.isSuperseded && findUndoObstacle(image) === null) add(image);
  return new SortedHashes(hashes);
}

async function* listSuspects(search: Search): AsyncGenerator<readonly Suspect[]> {
  const { copies, plan, isPending, isChecked = isPending } = search;
  let restored: SortedHashes | undefined;
  let suspects: Suspect[] = [];

  for await (const batch of plan.read((index, group) => group.isCopy && isChecked(index, group))) {
    restored ??= await listRestoredValues(search);
    for (const { image } of batch) {
      if (image.action === 'setAcl' || isPlaceholderBeforeImage(image)) continue;
      const { path, after: hash } = image;
      const originalPath = copies.locateOriginal(path);
      const isParentOfTarget = copies.isRouteKnown && originalPath === null;
      if (isParentOfTarget || restored.has(hashValue(search, originalPath, hash))) continue;
      suspects.push({ path, hash, originalPath, copiedZxid: getCopiedZxid(copies, image) });
    }
    if (suspects.length < BATCH_SIZE) continue;
    yield suspects;
    suspects = [];
  }
  if (suspects.length > 0) yield suspects;
}

function getCopiedZxid({ operation, route }: MoveCopies, { action, stat }: JournalEntry): bigint | null {
  if (operation.kind === 'undo') return null;
  // In one ensemble, the original is older than its copy.
  if (route.ends === undefined && action === 'create' && stat.czxid > 0n) return stat.czxid - 1n;
  return route.sourceZxid === undefined ? null : BigInt(route.sourceZxid);
}

async function selectWithoutOriginal(
  search: Search,
  suspects: readonly Suspect[],
  bulk: ZooKeeper,
): Promise<readonly Suspect[]> {
  const { copies, options, signal } = search;
  const select = async (client: ZooKeeper): Promise<Suspect[]> => {
    // A server that lags may still show a deleted znode.
    await client.sync('/', { signal });
    const found = await client.scheduler.map(suspects, signal, (suspect) => hasOriginal(search, suspect, client));
    return suspects.filter((_suspect, at) => found[at] !== true);
  };

  const { ends } = copies.route;
  if (ends === undefined) return select(bulk);
  try {
    const client = (await options.moves?.findClient(ends.from)) ?? null;
    return client === null ? suspects : await select(client);
  } catch (error) {
    if (error instanceof ZooError && !signal.aborted) return suspects;
    throw error;
  }
}

async function hasOriginal(
  { tools, signal }: Search,
  { originalPath, hash, copiedZxid }: Suspect,
  client: ZooKeeper,
): Promise<boolean> {
  if (originalPath === null) return false;

  if (copiedZxid !== null) {
    const head = await readAclBeforeImage(client, originalPath, signal);
    if (head === null || isPlaceholderBeforeImage(head)) return false;
    // This is the very znode that was copied, even if its application has replaced the value since.
    if (head.kind !== 'ephemeral' && head.stat.czxid <= copiedZxid) return true;
  }

  const original = await readBeforeImageInBulk(client, originalPath, 'delete', signal);
  return original !== null && !isPlaceholderBeforeImage(original) && holdsCopiedData(tools, original, hash);
}

/** Whether a znode has the data of a copy, and will keep it after its session has ended. */
const holdsCopiedData = (
  tools: TransferPlatformUtils,
  { kind, data }: ZnodeBeforeImage,
  hash: string | null,
): boolean => kind !== 'ephemeral' && hashNodeData(tools, data) === hash;

/**
 * Such a copy holds no value, and its children are checked themselves. Its original is often the container of a lock,
 * which the move could not delete, and which the server has deleted since.
 */
const isEmptyParent = ({ dataLength, cversion }: Stat): boolean => dataLength === 0 && cversion > 0;

/** The undo leaves a copy alone if it is gone, or if another client has changed it. */
async function wouldRemoveCopy(
  { tools, options, signal }: Search,
  { path, hash }: Suspect,
  bulk: ZooKeeper,
): Promise<boolean> {
  const copy = await readBeforeImageInBulk(bulk, path, 'delete', signal);
  if (copy === null || isEmptyParent(copy.stat)) return false;
  const isUnknown = hash === null || isPlaceholderBeforeImage(copy);
  return options.conflicts === 'overwrite' || isUnknown || holdsCopiedData(tools, copy, hash);
}
