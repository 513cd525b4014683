/** The extension points of the job list. */

import { defineSlot } from '../../base/slot.ts';
import type { TransferJob } from '../../stores/jobs.ts';

/** Actions in the error note of a job that stopped at nodes that differ. */
export const jobConflictSlot = defineSlot<{ job: TransferJob }>();
