/** The schema of the summary of sequence counters in a job's record. See `CounterSummary` for the fields. */

import * as v from 'valibot';
import { CountSchema } from '../../shared/contract/shapes.ts';

const CounterGroupSchema = v.object({
  count: CountSchema,
  examples: v.array(v.object({ path: v.string(), source: CountSchema, target: CountSchema })),
});

export const CounterSummarySchema = v.object({
  behind: CounterGroupSchema,
  skipped: v.optional(CountSchema),
  colliding: v.optional(CounterGroupSchema),
  usage: v.optional(v.picklist(['sequential', 'clickhouse'])),
  ahead: CounterGroupSchema,
  possiblyUsed: v.optional(CounterGroupSchema),
  unknown: CountSchema,
  advanced: CountSchema,
  steps: CountSchema,
  versions: v.optional(CountSchema),
});
