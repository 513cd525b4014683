/** Defines the schema of a result's `incomplete` field. */

import * as v from 'valibot';
import { LIMIT_UNITS, MISSING_PARTS, type IncompleteReasons } from '#core/model/completeness.ts';
import { CountSchema, KeyedMessageSchema } from './shapes.ts';

const Names = v.array(v.string());

/** The reasons why a result is incomplete. The list is empty if the result is complete. */
export const IncompleteSchema: v.GenericSchema<IncompleteReasons> = v.array(
  v.variant('kind', [
    v.object({
      kind: v.literal('limit'),
      unit: v.picklist(LIMIT_UNITS),
      max: CountSchema,
      path: v.optional(v.string()),
    }),
    v.object({ kind: v.literal('scope'), paths: Names }),
    v.object({ kind: v.literal('timeout'), ms: v.number(), server: v.optional(v.string()) }),
    v.object({ kind: v.literal('denied'), count: CountSchema, path: v.string() }),
    v.object({ kind: v.literal('refused'), command: v.string(), servers: Names }),
    v.object({ kind: v.literal('unreachable'), servers: Names }),
    v.object({ kind: v.literal('logGaps'), count: CountSchema }),
    v.object({ kind: v.literal('missing'), part: v.picklist(MISSING_PARTS) }),
    v.object({ kind: v.literal('cancelled') }),
    v.object({
      kind: v.literal('withheld'),
      cause: v.union([v.string(), KeyedMessageSchema]),
      path: v.optional(v.string()),
    }),
    v.object({ kind: v.literal('failed'), cause: v.union([v.string(), KeyedMessageSchema]) }),
  ]),
);
