/** Defines the calls that find an earlier state of a subtree, and the authors of the changes since then. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import { CountSchema, Int64Schema, NodePathSchema } from '../../shared/contract/shapes.ts';
import { TimelineNoteSchema, TimelineOriginSchema, ZnodeChangeKindSchema } from './timeline.ts';

/** A stored state of a subtree, with which a comparison can show what has changed. */
const EvidenceSchema = v.object({
  /** Logs give the state at the requested time. A point is a snapshot or an export from before it. */
  kind: v.picklist(['logs', 'point']),
  origin: TimelineOriginSchema,
  atMs: v.number(),
  /** The last time at which the subtree is known to have had this state. */
  confirmedMs: v.number(),
  file: v.string(),
  /** The subtree's path, relative to the root of the file. */
  below: v.string(),
  /** Set for a data directory and for a backup archive. */
  zxid: v.optional(Int64Schema),
  /** What must be loaded: the size of the snapshot or export, and the number of transactions after it. */
  bytes: CountSchema,
  transactions: CountSchema,
  /** Whether the login could not read some znodes at that time. A comparison lists those as not compared. */
  lacksUnreadable: v.optional(v.boolean()),
});
export type Evidence = v.InferOutput<typeof EvidenceSchema>;

const SkippedEvidenceSchema = v.object({
  ...TimelineNoteSchema.entries,
  kind: v.picklist([...TimelineNoteSchema.entries.kind.options, 'gap', 'partial', 'absent']),
});
export type SkippedEvidence = v.InferOutput<typeof SkippedEvidenceSchema>;

const EvidenceChoiceSchema = v.object({
  /** Null if only the live stats are left. */
  evidence: v.nullable(EvidenceSchema),
  skipped: v.array(SkippedEvidenceSchema),
  /** The time of the first usable point after the requested time. */
  laterMs: v.nullable(v.number()),
});
export type EvidenceChoice = v.InferOutput<typeof EvidenceChoiceSchema>;

/** A write in the undo journal. `replacedVersion` is the ACL version for `setAcl`. */
const OwnWriteSchema = v.object({
  path: v.string(),
  change: ZnodeChangeKindSchema,
  czxid: Int64Schema,
  /** See `WrittenZnode`. */
  lastCzxid: v.optional(v.nullable(Int64Schema)),
  replacedVersion: v.number(),
  /** The time at which the replaced value was written. */
  replacedMs: v.number(),
  /** Whether its change is running or was killed, so that the write may not have been made. */
  isUnconfirmed: v.boolean(),
  atMs: v.number(),
});
export type OwnWrite = v.InferOutput<typeof OwnWriteSchema>;

const LoggedChangeSchema = v.object({
  change: ZnodeChangeKindSchema,
  atMs: v.number(),
  session: Int64Schema,
  client: v.nullable(v.string()),
});
export type LoggedChange = v.InferOutput<typeof LoggedChangeSchema>;

/** `latest` has the last few of a znode's `count` changes, oldest first. */
const LoggedZnodeSchema = v.object({ path: v.string(), count: CountSchema, latest: v.array(LoggedChangeSchema) });
export type LoggedZnode = v.InferOutput<typeof LoggedZnodeSchema>;

/** The most writes or znodes that a list of authors has. The authors of the others are unknown. */
export const MAX_LISTED_AUTHORS = 20_000;

const subtreeFields = { connectionId: v.string(), path: NodePathSchema, sinceMs: v.number() };

export const evidenceCommands = {
  /** Chooses the best evidence of a subtree's state at a time. It reads only a few stats, and loads no tree. */
  'history.findEvidence': defineCommand('read', v.object(subtreeFields), EvidenceChoiceSchema),
  /** Lists the user's own writes, and the changes in the given logs. Paths are relative to the subtree. */
  'history.listAuthors': defineCommand(
    'read',
    v.object({ ...subtreeFields, logs: v.optional(v.object({ file: v.string(), afterZxid: Int64Schema })) }),
    v.object({ own: v.array(OwnWriteSchema), logged: v.array(LoggedZnodeSchema) }),
  ),
};
