/**
 * Recognizes znodes that an earlier undo recreated. Such a znode has a new czxid, so it would otherwise look like one
 * that another client recreated.
 */

import { ZooError } from '#core/model/errors.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { isOnConnection } from '../core/changes.ts';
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

/**
 * Creates the function that recognizes restored znodes, for one operation in the undo journal. The journal is read only
 * when that function is first called.
 */
export function createRestoredByUndoPredicate(
  journal: UndoJournal,
  operationId: string,
  root: string,
): RestoredByUndoPredicate {
  let loading: Promise<Map<string, string>> | null = null;
  return async (path, current, original) => {
    const origins = await (loading ??= readOrigins(journal, operationId, root));
    const visited = new Set<string>();
    let czxid = origins.get(`${current} ${path}`);
    while (czxid !== undefined && !visited.has(czxid)) {
      if (czxid === String(original)) return true;
      visited.add(czxid);
      czxid = origins.get(`${czxid} ${path}`);
    }
    return false;
  };
}

/**
 * Finds the znodes that were recreated by undo operations after the given operation. Returns a map from
 * `<new czxid> <path>` to the czxid that the znode had before it was deleted.
 */
async function readOrigins(journal: UndoJournal, operationId: string, root: string): Promise<Map<string, string>> {
  const { operation } = await journal.get(operationId);
  const origins = new Map<string, string>();
  for (const later of await journal.operations()) {
    if (later.operationId === operation.operationId) break;
    const overlaps = isInSubtree(later.path, root) || isInSubtree(root, later.path);
    if (later.kind !== 'undo' || !isOnConnection(later, operation) || !overlaps) continue;
    try {
      for await (const { path, stat, restores } of journal.entries(later.operationId)) {
        if (restores !== undefined) origins.set(`${stat.czxid} ${path}`, restores);
      }
    } catch (error) {
      // Skip an undo whose journal entries cannot be read. The znodes that it recreated then look as if another client
      // had created them, which is the safe assumption.
      if (!(error instanceof ZooError)) throw error;
    }
  }
  return origins;
}
