/** Scans a subtree for the changes that its stats reveal. */

import { matchOwnWritesSince, type OwnShare } from '#app/compare/view/changes/change-facts.ts';
import { listChangeAuthors } from '#app/compare/view/stores/changes.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import type { LiveChange } from '../contract.ts';
import type { ScanController } from './scan-controller.ts';

export interface LiveChangeRow extends LiveChange {
  readonly author: OwnShare;
}

/** Returns null if the scan was stopped or has failed. */
export function scanLiveChanges(walk: ScanController, path: string, sinceMs: number): Promise<LiveChangeRow[] | null> {
  return walk.run(null, async (params, signal) => {
    const { changes, counts } = await getBackend().call('search.listChanges', { ...params, path, sinceMs }, { signal });
    const { own } = await listChangeAuthors({ connectionId: params.connectionId, path, sinceMs }, signal);
    walk.state.counts = counts;

    return changes.map((znode) => {
      const { share } = matchOwnWritesSince(sinceMs, znode.stat, own.get(toRelativePath(path, znode.path)));
      return { ...znode, author: znode.change === null ? null : share };
    });
  });
}
