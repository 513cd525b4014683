/** The format of verification.json, which holds the results of the latest verifications of an archive. */

import * as v from 'valibot';
import { KeyedMessageSchema } from '#app/shared/contract/shapes.ts';
import { StoredTime, StoredZxid } from './manifest.ts';

export const VerificationResultSchema = v.object({
  finishedMs: StoredTime,
  /**
   * Only `verified` proves a restore. `checksumsOnly` is the result for an encrypted archive without a key, and
   * `incomplete` for an intact archive whose newest export lacks znodes or password hashes.
   */
  outcome: v.picklist(['verified', 'checksumsOnly', 'incomplete', 'failed']),
  /** The range of recovery points that was restored and replayed. */
  replayed: v.nullable(v.object({ firstZxid: StoredZxid, lastZxid: StoredZxid })),
  digestsCompared: v.number(),
  /** The first problem, and the path of its file in the archive. */
  problem: v.nullable(
    v.object({ file: v.nullable(v.string()), message: v.string(), messageKeyed: v.optional(KeyedMessageSchema) }),
  ),
});
export type VerificationResult = v.InferOutput<typeof VerificationResultSchema>;

export const VerificationRecordSchema = v.object({
  version: v.literal(1),
  /** The latest results, oldest first. */
  results: v.array(VerificationResultSchema),
  /** The latest result with the outcome `verified`, even if `results` no longer has it. */
  lastVerified: v.nullable(VerificationResultSchema),
  /** When a follower last started a verification. */
  automaticStartedMs: v.optional(StoredTime),
});
export type VerificationRecord = v.InferOutput<typeof VerificationRecordSchema>;
