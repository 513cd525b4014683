/** Reports the znodes that an export skipped. */

import type { TransferJobRun } from '../run.ts';
import type { SkippedNodeEntry } from '../source.ts';

export function reportSkippedNode(run: TransferJobRun, { path, kind, left, message }: SkippedNodeEntry): void {
  run.report.add({ path, action: 'leave', differences: [], reason: left, message, kind, dataLength: 0 }, true);
  run.meter.at = path;
  run.scheduleProgress();
}
