/** Reports the znodes that an export skipped. */

import type { JobNodeResult } from '../api.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import type { SkippedNodeEntry } from '../source.ts';

export function toSkippedNodeResult({ path, kind, left, message }: SkippedNodeEntry): JobNodeResult {
  return { path, action: 'leave', differences: [], reason: left, message, kind, dataLength: 0 };
}

/** Reports the gaps of a backup as unreadable znodes, so that an export of it is incomplete too. */
export function reportBackupGaps(
  run: TransferJobRun,
  { incompleteParents }: OpenedSubtree,
  within: ((path: string) => boolean) | null,
): void {
  const message = 'the backup may lack children of this znode';
  for (const path of incompleteParents?.paths ?? [])
    if ((path === '' || within?.(path) !== false) && !run.exclusions.has(path))
      reportSkippedNode(run, { path, kind: 'persistent', left: 'unreadable', message });
}

export function reportSkippedNode(run: TransferJobRun, entry: SkippedNodeEntry): void {
  run.report.add(toSkippedNodeResult(entry), true);
  run.meter.at = entry.path;
  run.scheduleProgress();
}
