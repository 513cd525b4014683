/**
 * Recognizes znodes that an earlier undo recreated. Such a znode has a new czxid, so it would otherwise look like one
 * that another client recreated.
 */

import { ZooError } from '../../../core/model/errors.ts';
import { isInSubtree } from '../../../core/model/znode-path.ts';
import type { UndoJournal } from './journal.ts';

/**
 * Checks whether undo created the znode at `path` (czxid `current`) as the replacement for a deleted znode (czxid
 * `original`).
 */
export type RestoredZnodeCheck = (path: string, current: bigint, original: bigint) => Promise<boolean>;

/** Creates the `RestoredZnodeCheck` for one operation. The journal is read only when the check is first used. */
export function createRestoredZnodeCheck(journal: UndoJournal, operationId: string, root: string): RestoredZnodeCheck {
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
 * Finds the znodes that later undo operations recreated. The map goes from each znode's new czxid and path to its
 * original czxid.
 */
async function readOrigins(journal: UndoJournal, operationId: string, root: string): Promise<Map<string, string>> {
  const { profileId } = (await journal.get(operationId)).operation;
  const origins = new Map<string, string>();
  for (const later of await journal.operations()) {
    if (later.operationId === operationId) break;
    const overlaps = isInSubtree(later.path, root) || isInSubtree(root, later.path);
    if (later.kind !== 'undo' || later.profileId !== profileId || !overlaps) continue;
    try {
      for await (const { path, stat, restores } of journal.entries(later.operationId)) {
        if (restores !== undefined) origins.set(`${stat.czxid} ${path}`, restores);
      }
    } catch (error) {
      // If this operation is unreadable, its znodes are treated as created by another client, which is the safe
      // assumption.
      if (!(error instanceof ZooError)) throw error;
    }
  }
  return origins;
}
