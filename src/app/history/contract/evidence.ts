/** Defines the calls that find an earlier state of a subtree, and the authors of the changes since then. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import { CountSchema, Int64Schema, NodePathSchema, StatSchema } from '../../shared/contract/shapes.ts';
import { TimelineNoteSchema, TimelineOriginSchema, ZnodeChangeKindSchema } from './timeline.ts';

/** What a stored state may lack. `znodes` stands for a selection, and for a file that does not say what it has. */
export const EVIDENCE_OMISSIONS = ['ephemerals', 'acls', 'secrets', 'znodes'] as const;

/** A stored state of a subtree, with which a comparison can show what has changed. */
const EvidenceSchema = v.object({
  /** Logs give the state at the requested time. A point is a snapshot or an export from before it. */
  kind: v.picklist(['logs', 'point']),
  /** See `HistoryPoint.id`. */
  pointId: v.string(),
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
  omits: v.array(v.picklist(EVIDENCE_OMISSIONS)),
  /** Whether the login could not read some znodes at that time. A comparison lists those as not compared. */
  lacksUnreadable: v.optional(v.boolean()),
  /** Set for a file that the next export may overwrite. */
  modifiedMs: v.optional(v.number()),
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

/** A znode that no longer exists. `origin` has seen it, for the last time at `seenMs`. */
const DeletedZnodeSchema = v.object({
  path: v.string(),
  origin: TimelineOriginSchema,
  seenMs: v.number(),
  isEphemeral: v.boolean(),
});
export type DeletedZnode = v.InferOutput<typeof DeletedZnodeSchema>;

/** The most values whose settings one call dates. The settings of the others keep a wider range. */
export const MAX_DATED_VALUES = 50;

/** A value that has been written more than once since the base. */
const ChangedValueSchema = v.object({
  path: v.string(),
  before: StatSchema,
  now: StatSchema,
  settingIds: v.array(v.string()),
});
export type ChangedValue = v.InferOutput<typeof ChangedValueSchema>;

/** Both times are equal if the time is known exactly. */
const TimeRangeSchema = v.object({ fromMs: v.number(), toMs: v.number() });
export type TimeRange = v.InferOutput<typeof TimeRangeSchema>;

const SettingTimeSchema = v.object({ path: v.string(), id: v.string(), ...TimeRangeSchema.entries });
export type SettingTime = v.InferOutput<typeof SettingTimeSchema>;

const subtreeFields = { connectionId: v.string(), path: NodePathSchema, sinceMs: v.number() };

/** The paths in the lists of these calls are relative to the subtree. */
export const evidenceCommands = {
  /** Chooses the base of a subtree's changes since a time. It reads only a few stats, and loads no tree. */
  'history.findEvidence': defineCommand(
    'read',
    v.object({
      ...subtreeFields,
      /** The point that the user has chosen. It is the base if it is usable, and not later than `sinceMs`. */
      pointId: v.optional(v.string()),
      /** The points that have turned out to be unusable. */
      without: v.optional(v.array(v.string())),
    }),
    EvidenceChoiceSchema,
  ),
  /** Lists the user's own writes, and the changes in all logs. */
  'history.listAuthors': defineCommand(
    'read',
    v.object(subtreeFields),
    v.object({ own: v.array(OwnWriteSchema), logged: v.array(LoggedZnodeSchema) }),
  ),
  /** Lists the deleted znodes that only other sources than the base know, except those that are `listed` already. */
  'history.listDeleted': defineCommand(
    'read',
    v.object({ ...subtreeFields, base: v.nullable(EvidenceSchema), listed: v.array(v.string()) }),
    v.array(DeletedZnodeSchema),
  ),
  /**
   * Says when settings got their present values. `sinceMs` is the time of the base. It leaves out the values of which
   * no source has a later version.
   */
  'history.dateSettings': defineCommand(
    'read',
    v.object({ ...subtreeFields, values: v.pipe(v.array(ChangedValueSchema), v.maxLength(MAX_DATED_VALUES)) }),
    v.array(SettingTimeSchema),
  ),
};
