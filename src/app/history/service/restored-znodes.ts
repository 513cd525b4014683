/**
 * Recognizes znodes that an earlier undo recreated. Such a znode has a new czxid, so it would otherwise look like one
 * that another client recreated.
 */

import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { RecreatedZnodes } from '#core/transfer/archive/recreated-znodes.ts';
import { listRecreations } from './journal-recreations.ts';
import type { UndoJournal } from './journal.ts';
import { isPlaceholderBeforeImage } from './read-before-image.ts';
import type { CurrentZnodeAtUndoPath } from './undo-rules.ts';

/**
 * Returns whether the znode at `path` was created by an undo, to replace a deleted znode. `current` is the czxid of the
 * existing znode, and `original` is the czxid of the deleted one.
 */
export type RestoredByUndoPredicate = (path: string, current: bigint, original: bigint) => Promise<boolean>;

/** Determines whether an existing znode is the recorded one, which had the czxid `original`, or a replacement. */
export async function identifyCurrentZnode(
  image: ZnodeBeforeImage,
  original: bigint,
  wasRestored: RestoredByUndoPredicate,
): Promise<CurrentZnodeAtUndoPath> {
  const { czxid } = image.stat;
  // In a placeholder image, the czxid 0 means "unknown". Otherwise 0 is a real czxid: the znodes that a new server
  // starts with have it.
  const isKnown = czxid !== 0n || !isPlaceholderBeforeImage(image);
  if (isKnown && czxid === original) return { image, identity: 'same' };
  return { image, identity: (await wasRestored(image.path, czxid, original)) ? 'restored' : 'other' };
}

/** Creates the function that recognizes restored znodes, for one operation. It reads the history on its first call. */
export function createRestoredByUndoPredicate(
  journal: UndoJournal,
  operationId: string,
  root: string,
): RestoredByUndoPredicate {
  const recreated = new RecreatedZnodes(async function* () {
    const scope = { root, sinceMs: (await journal.get(operationId)).operation.atMs };
    yield* listRecreations(journal, scope);
  });
  return async (path, current, original) => {
    await recreated.load();
    return recreated.listOriginals(path, current).includes(original);
  };
}
