/** Offers the snapshots of a subtree, or of an ancestor, as evidence of its earlier state. */

import { isSameTarget } from '#app/connections/contract/target.ts';
import type { Evidence, SkippedEvidence } from '#app/history/contract/evidence.ts';
import type { EvidenceSource } from '#app/history/service/evidence-source.ts';
import { isPointReached } from '#core/filter/parse-time.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import type { SnapshotService } from './snapshot-service.ts';

export const createSnapshotEvidenceSource = (service: Pick<SnapshotService, 'list' | 'listOwn'>): EvidenceSource => ({
  async find({ connection, path, sinceMs }) {
    const covering = (await service.list()).filter(
      (each) => isInSubtree(path, each.path) && isSameTarget(each.target, connection.target),
    );
    const ownIds = new Set(covering.length === 0 ? [] : await service.listOwn(connection.id));

    const usable: Evidence[] = [];
    const skipped: SkippedEvidence[] = [];
    for (const { id, name, atMs, file, content, path: root } of covering) {
      if (content === null) continue;
      const origin = { kind: 'snapshot', ...(name !== '' && { name }) } as const;
      const cost = { bytes: content.bytes, transactions: 0 };

      if (ownIds.has(id) && content.mayBeOutdated !== true)
        usable.push({
          kind: 'point',
          origin,
          atMs,
          confirmedMs: atMs,
          file,
          below: toRelativePath(root, path),
          lacksUnreadable: content.unreadable > 0,
          ...cost,
        });
      // The list begins with the newest snapshot, and those before a usable one do not matter.
      else if (isPointReached(atMs, sinceMs) && !usable.some((each) => isPointReached(each.atMs, sinceMs)))
        skipped.push({ kind: ownIds.has(id) ? 'partial' : 'unproven', origin });
    }

    const found = usable.filter(({ atMs }) => isPointReached(atMs, sinceMs));
    return { found, skipped, laterTimesMs: usable.filter((each) => !found.includes(each)).map(({ atMs }) => atMs) };
  },
});
