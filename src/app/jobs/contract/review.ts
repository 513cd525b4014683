/** Defines what a preview reports for the review screen, and the selection that the user makes there. */

import * as v from 'valibot';
import { AclSchema, CountSchema } from '../../shared/contract/shapes.ts';
import { valueDetailFields } from './value-details.ts';

/** The maximum number of differences that a review lists. */
export const MAX_REVIEW_ROWS = 100_000;
/** The maximum number of rows whose settings one call lists. */
export const MAX_SETTINGS_PATHS = 1_000;

export const ValueDetailsSchema = v.object(valueDetailFields);

/** See `PreviewedWrite` in src/core/transfer/api.ts. */
export const PreviewedWriteSchema = v.object({
  token: v.nullable(v.string()),
  overwriteToken: v.optional(v.string()),
  modifiedMs: v.nullable(v.number()),
  multiBytes: v.nullable(CountSchema),
  acl: v.optional(v.array(AclSchema)),
  isModeUnknown: v.optional(v.boolean()),
  hasDefaultAcl: v.optional(v.boolean()),
  aclChoice: v.optional(v.picklist(['parent', 'source', 'stated', 'unstated'])),
  values: v.optional(ValueDetailsSchema),
  versions: valueDetailFields.versions,
});

/** The IDs of the settings that are selected in one znode of a comparison, and the side that gets them. */
export const CopiedSettings = v.object({ to: v.picklist(['a', 'b']), ids: v.array(v.string()) });
export type CopiedSettings = v.InferOutput<typeof CopiedSettings>;

/** See `NewAclAnswers` in src/core/transfer/api.ts. */
export const NewAclAnswers = v.object({
  fromSource: v.optional(v.pipe(v.array(v.string()), v.maxLength(MAX_REVIEW_ROWS))),
  stated: v.optional(v.pipe(v.array(AclSchema), v.minLength(1))),
});
export type NewAclAnswers = v.InferOutput<typeof NewAclAnswers>;

/** See `ReviewSelection` in src/core/transfer/api.ts. It is not part of a job's record, which every event carries. */
export const ReviewSelection = v.object({
  rows: v.pipe(v.array(v.object({ path: v.string(), token: v.string() })), v.maxLength(MAX_REVIEW_ROWS)),
  createsAfter: v.nullable(v.string()),
  atomic: v.boolean(),
});
export type ReviewSelection = v.InferOutput<typeof ReviewSelection>;
