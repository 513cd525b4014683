/** Defines the calls that save the review of an import or a copy as a plan, and that open a plan in a review. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import { transferOptionFields } from './options.ts';
import { ReviewSelection } from './review.ts';

/** A plan that the backend holds. A job's record only refers to it, because every event carries that record. */
export const OpenPlanSchema = v.object({ planId: v.string(), name: v.string() });

const { policy, removeExtra, exclude } = transferOptionFields;

export const definePlanCommands = <Work extends v.GenericSchema>(work: Work) => ({
  /** Returns the plan file of a review's selected rows. It fails with PlanMismatch if one has changed since. */
  'jobs.formatPlan': defineCommand(
    'read',
    v.object({ work, rows: ReviewSelection.entries.rows }),
    v.object({ text: v.string() }),
  ),
  /** Parses a plan file, and returns what the job of a review needs in order to follow it. */
  'jobs.openPlan': defineCommand(
    'read',
    v.object({ name: v.string(), text: v.string() }),
    v.object({ plan: OpenPlanSchema, policy, removeExtra, exclude }),
  ),
});
