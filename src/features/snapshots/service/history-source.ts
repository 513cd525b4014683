/** Offers the snapshots of a subtree, or of an ancestor, as a source of history. */

import { isSameTarget } from '#app/connections/contract/target.ts';
import { isFromSameEnsemble, toServerPath, type HistorySource } from '#app/history/service/history-source.ts';
import { createStoredStateSource, selectNodes, type StoredState } from '#app/history/service/stored-states.ts';
import type { TransferStorageAdapters } from '#app/shared/service/ports.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { readExport } from '#core/transfer/format/read.ts';
import type { SnapshotService } from './snapshot-service.ts';

export function createSnapshotSource(
  { files, tools }: TransferStorageAdapters,
  service: Pick<SnapshotService, 'list' | 'listOwn'>,
): HistorySource {
  return createStoredStateSource(async (query) => {
    const { connection } = query;
    let ownIds: Promise<string[]> | undefined;

    const states: StoredState[] = [];
    for (const { id, name, atMs, file, content, path, target } of await service.list()) {
      if (content === null || !isInSubtree(query.path, path) || !isSameTarget(target, connection.target)) continue;

      const origin = { kind: 'snapshot', ...(name !== '' && { name }) } as const;
      states.push({
        point: { id: `snapshot ${id}`, kind: 'snapshot', origin, atMs, path, file, snapshotId: id },
        root: toServerPath(query, path),
        bytes: content.bytes,
        omits: ['ephemerals'],
        lacksUnreadable: content.unreadable > 0,
        readNodes: (from) => selectNodes(readExport(files.input(file), tools, from)),
        isProven: (stat) => isFromSameEnsemble(query, target, stat),
        async findProblem() {
          ownIds ??= service.listOwn(connection.id);
          if (!(await ownIds).includes(id)) return 'unproven';
          return content.mayBeOutdated === true ? 'partial' : null;
        },
      });
    }
    return { states };
  });
}
