/** Reports the znodes that an export skipped. */

import type { JobRun } from '../run.ts';
import type { LeftNode } from '../source.ts';

export function noteLeft(run: JobRun, { path, kind, left, message }: LeftNode): void {
  run.report.add({ path, action: 'leave', differences: [], reason: left, message, kind, dataLength: 0 }, true);
  run.meter.at = path;
  run.touch();
}
