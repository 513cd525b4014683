/**
 * Defines the calls for transfer jobs, which export, import, copy, move, delete or compare subtrees, or set their ACLs.
 * Every connected UI sees every job.
 */

import * as v from 'valibot';
import { PAST_FACTS } from '#core/model/past-facts.ts';
import { CONSISTENCY_MODES, INCONSISTENCY_REASONS } from '#core/model/export-consistency.ts';
import { HAZARD_KINDS, type HazardKind } from '#core/model/hazards.ts';
import { CONFIG_FORMATS } from '#core/model/config-formats.ts';
import { defineCommand } from '../../shared/contract/define.ts';
import { MappingsSchema } from './mappings.ts';
import { transferOptionFields } from './options.ts';
import { definePlanCommands, OpenPlanSchema } from './plans.ts';
import { CounterSummarySchema } from './counters.ts';
import { ConfigFileChoiceSchema } from './export-files.ts';
import { LocalFileChangesSchema } from './local-files.ts';
import { valueDetailFields } from './value-details.ts';
import {
  CopiedSettings,
  NewAclAnswers,
  PreviewedWriteSchema,
  ReviewSelection,
  MAX_SETTINGS_PATHS,
  ValueDetailsSchema,
} from './review.ts';
import {
  AclSchema,
  CountSchema,
  NodeDataSchema,
  FailureSchema,
  Int64Schema,
  KeyedMessageSchema,
  StatSchema,
  NodePathSchema,
} from '../../shared/contract/shapes.ts';
import { EnsembleTarget } from '../../connections/contract/target.ts';
import { FilterPreviewSchema } from '../../shared/contract/filter-preview.ts';

/** Selects the changes that one session made at or below a path, in a server's transaction logs. */
export const SessionChangeSelector = v.object({
  session: Int64Schema,
  path: NodePathSchema,
  firstZxid: v.optional(Int64Schema),
  lastZxid: v.optional(Int64Schema),
  onlyDeletions: v.boolean(),
});
export type SessionChangeSelector = v.InferOutput<typeof SessionChangeSelector>;

const LiveSideSchema = v.object({ kind: v.literal('live'), connectionId: v.string(), path: NodePathSchema });
/**
 * A file on the backend machine, given by its absolute path. `below` is the relative path of a subtree in it, or empty
 * for the whole file.
 */
const FileSideSchema = v.object({
  kind: v.literal('file'),
  file: v.string(),
  below: v.string(),
  /** If true, the file was edited on purpose, so a wrong checksum or count is accepted. */
  edited: v.optional(v.boolean()),
  config: v.optional(ConfigFileChoiceSchema),
  /** The name to show, if the file is a subtree snapshot. */
  snapshot: v.optional(v.string()),
  /** Set if History has chosen the file as an earlier state of the other side. It may then be a redacted export. */
  isPast: v.optional(v.literal(true)),
  /** If it is set, a file with another modification time is refused. */
  modifiedMs: v.optional(v.number()),
  /** Only for a data directory: the zxid to read the tree at, or a session whose changes are to be undone. */
  at: v.optional(v.union([Int64Schema, SessionChangeSelector])),
});
export const TransferSourceOrTarget = v.variant('kind', [LiveSideSchema, FileSideSchema]);
export type TransferSourceOrTarget = v.InferOutput<typeof TransferSourceOrTarget>;

const { policy, keepCounters, removeExtra, exclude } = transferOptionFields;
export type TransferConflictPolicy = v.InferOutput<typeof policy>;

const SelectedPathSchema = v.object({ path: v.string(), below: v.boolean(), ifMissing: v.optional(v.boolean()) });
/** See `SelectedTransferZnode` in src/core/transfer/api.ts. */
const WrittenPathSchema = v.object({
  ...SelectedPathSchema.entries,
  settings: v.optional(v.array(v.string())),
  keepsAcl: v.optional(v.boolean()),
});

/** The subtree that a job writes to. For an export, it is the subtree that the job reads. */
const targetFields = { connectionId: v.string(), path: NodePathSchema };
const includeFields = { ephemerals: v.boolean(), acl: v.boolean() };

export const ExportJobSpecSchema = v.object({
  kind: v.literal('export'),
  ...targetFields,
  ...includeFields,
  file: v.string(),
  compression: v.picklist(['none', 'gzip', 'zstd']),
  overwriteFile: v.boolean(),
  /** Set if the export is a subtree snapshot. This only changes the name under which the job is displayed. */
  isSnapshot: v.optional(v.literal(true)),
  /** Whether an export to a folder deletes the files that have no znode. Otherwise they make it fail. */
  removeExtra: v.optional(removeExtra),
  exclude,
  /** The number of files that the user agreed to delete. Without it, the export does not delete most of a folder. */
  confirmedDeletions: v.optional(CountSchema),
  /** Set by the backend if `connectionId` refers to an opened data directory, which is then the source. */
  from: v.optional(FileSideSchema),
  /** The file format. The default is Zooscope's own format, which is lossless. For `dir`, `file` is a folder. */
  format: v.optional(v.picklist(['zkui', 'dir', ...CONFIG_FORMATS])),
  /** Whether placeholders replace the secrets. Such an export has no ACLs, and needs the default format. */
  redact: v.optional(v.boolean()),
  /** The default is `try`. */
  consistency: v.optional(v.picklist(CONSISTENCY_MODES)),
  /** Exports only the root znode and these descendants. By default the whole subtree is exported. */
  only: v.optional(v.pipe(v.array(SelectedPathSchema), v.minLength(1), v.maxLength(100_000))),
});
export const CompareJobSpecSchema = v.object({
  kind: v.literal('compare'),
  a: TransferSourceOrTarget,
  b: TransferSourceOrTarget,
  /** Whether differing sequence counters count as differences. */
  counters: v.optional(v.boolean()),
  /** See `PastComparisonOptions` in src/core/transfer/api.ts. */
  past: v.optional(v.object({ sinceMs: v.number(), isPartial: v.boolean() })),
  exclude,
  ...includeFields,
});
/**
 * Specifies a job that imports, copies, or applies differences from a comparison. `only` limits the job to the znodes
 * with these relative paths.
 */
export const WriteJobSpecSchema = v.object({
  kind: v.literal('write'),
  from: TransferSourceOrTarget,
  ...targetFields,
  ...includeFields,
  ...transferOptionFields,
  /** If true, a dry run prepares a review, and the real job makes only the writes that were selected in it. */
  reviewed: v.optional(v.boolean()),
  /** Whether the review's selection has every write of the job. It does not affect what the job writes. */
  selectsAll: v.optional(v.boolean()),
  /** The number of missing or different znodes that the selection leaves out. It is only reported. */
  unselected: v.optional(CountSchema),
  only: v.nullable(v.pipe(v.array(WrittenPathSchema), v.maxLength(100_000))),
  /** The znodes of which a review has selected only some settings, or only the data or the ACL. */
  parts: v.optional(v.pipe(v.array(WrittenPathSchema), v.maxLength(100_000))),
  mappings: MappingsSchema,
  newAcls: v.optional(NewAclAnswers),
  /** The saved plan to which the review is limited. */
  plan: v.optional(OpenPlanSchema),
});
export const MoveJobSpecSchema = v.object({
  kind: v.literal('move'),
  from: LiveSideSchema,
  /** Moves only the children with these names. `from` stays, and the target is their new parent. */
  children: v.optional(v.pipe(v.array(v.pipe(v.string(), v.regex(/^[^/]+$/))), v.minLength(1), v.maxLength(100_000))),
  mappings: MappingsSchema,
  ...targetFields,
  ...includeFields,
  policy,
  keepCounters,
  reviewed: v.optional(v.boolean()),
  selectsAll: v.optional(v.boolean()),
});
const deletionFields = {
  ...targetFields,
  ...includeFields,
  /** Whether the job saves nothing for an undo, and so also deletes the znodes that it could not save. */
  noArchive: v.optional(v.boolean()),
};
export const DeleteJobSpecSchema = v.object({ kind: v.literal('delete'), ...deletionFields });
/** Deletes the matches of a filter below `path`. */
const DeleteMatchesJobSpecSchema = v.object({
  kind: v.literal('deleteMatches'),
  ...deletionFields,
  filter: v.string(),
  keepNewest: CountSchema,
  includeInUse: v.boolean(),
  zoneMinutes: v.number(),
  /** The start of the confirmed preview. Znodes that changed after it are skipped. */
  baseline: v.nullable(v.object({ atMs: v.number(), zxid: Int64Schema })),
});
export const SetAclJobSpecSchema = v.object({
  kind: v.literal('setAcl'),
  ...targetFields,
  ...includeFields,
  acl: v.pipe(v.array(AclSchema), v.minLength(1)),
  mode: v.picklist(['replace', 'add', 'remove']),
  /** Only znodes that still have one of these ACLs are changed. Others are skipped with reason `aclChanged`. */
  onlyIfAcl: v.optional(v.array(v.array(AclSchema))),
  /** Absolute paths that are left unchanged, each with its descendants. */
  excludePaths: v.optional(v.array(NodePathSchema)),
});
/** An undo also runs as a job. `history.undo` starts it, and it is listed with the other jobs. */
const UndoJobSpecSchema = v.object({ kind: v.literal('undo'), ...targetFields, operationId: v.string() });

export const TransferJobSpec = v.variant('kind', [
  ExportJobSpecSchema,
  CompareJobSpecSchema,
  WriteJobSpecSchema,
  MoveJobSpecSchema,
  DeleteJobSpecSchema,
  DeleteMatchesJobSpecSchema,
  SetAclJobSpecSchema,
]);
export type TransferJobSpec = v.InferOutput<typeof TransferJobSpec>;
const AnyJobSpecSchema = v.variant('kind', [...TransferJobSpec.options, UndoJobSpecSchema]);
export type AnyTransferJobSpec = v.InferOutput<typeof AnyJobSpecSchema>;

export type ReviewableJobSpec = Extract<TransferJobSpec, { kind: 'write' | 'move' }>;

export const TransferAction = v.picklist(['create', 'change', 'remove', 'same', 'leave', 'fail']);
export type TransferAction = v.InferOutput<typeof TransferAction>;

/** Siblings are listed as a job visits them, which is the default, or as the tree shows them. */
export const JobItemOrder = v.picklist(['traversal', 'natural']);
export type JobItemOrder = v.InferOutput<typeof JobItemOrder>;
export const TransferCountsSchema = v.object({
  create: CountSchema,
  change: CountSchema,
  remove: CountSchema,
  same: CountSchema,
  leave: CountSchema,
  fail: CountSchema,
});

export const TransferZnodeResult = v.object({
  /** The path relative to the job's root. Empty for the root itself. */
  path: v.string(),
  /**
   * In a comparison: `create` if only side b has the znode, `remove` if only side a has it, `change` if both have it
   * and they differ.
   */
  action: TransferAction,
  differences: v.array(v.picklist(['data', 'acl', 'kind', 'counter'])),
  /**
   * Why the znode was skipped or failed: ephemeral, system, unreadable, vanished, exists, changed, aclMasked,
   * aclNotSet, kindDiffers, hasChildren, tooBig, or a server error code.
   */
  reason: v.nullable(v.string()),
  message: v.nullable(v.string()),
  kind: v.picklist(['persistent', 'ephemeral', 'container', 'ttl']),
  dataLength: CountSchema,
  warnings: v.optional(v.array(v.picklist(HAZARD_KINDS))),
  review: v.optional(PreviewedWriteSchema),
  /** Set in a comparison with `past`. See `PastDetails` in src/core/model/past-facts.ts. */
  stats: v.optional(v.object({ a: v.nullable(StatSchema), b: v.nullable(StatSchema) })),
  facts: v.optional(v.array(v.picklist(PAST_FACTS))),
  cannotRestore: v.optional(v.literal(true)),
  hasUnlistedSettings: v.optional(v.literal(true)),
  ...valueDetailFields,
});
export type TransferZnodeResult = v.InferOutput<typeof TransferZnodeResult>;

/**
 * A job's state. `waiting`: the job waits for a connection or for a spare server. `interrupted`: the app found the job
 * unfinished at startup.
 */
export const TransferJobStatus = v.picklist([
  'running',
  'paused',
  'waiting',
  'done',
  'stopped',
  'cancelled',
  'interrupted',
]);
export type TransferJobStatus = v.InferOutput<typeof TransferJobStatus>;

const TransferWarningSchema = v.object({
  kind: v.picklist(HAZARD_KINDS),
  count: CountSchema,
  paths: v.array(v.string()),
});

/** What the user has seen and accepted before a job that writes. */
export interface JobConsent {
  readonly selection?: ReviewSelection | undefined;
  readonly accepts?: HazardKind[] | undefined;
}

export const TransferJob = v.object({
  jobId: v.string(),
  work: AnyJobSpecSchema,
  dryRun: v.boolean(),
  /**
   * The names of the source and target connections. They are stored so that they can be shown after the connections
   * close.
   */
  fromName: v.nullable(v.string()),
  toName: v.nullable(v.string()),
  /** Maps the connection IDs in `work` to profile IDs, which remain valid after the connections close. */
  profiles: v.optional(v.record(v.string(), v.string())),
  /** Maps the connection IDs in `work` to their targets. Without it, a resume needs a confirmation. */
  targets: v.optional(v.record(v.string(), EnsembleTarget)),
  /** The hazards that the user accepted at the start. A resumed job accepts the same. */
  accepts: v.optional(v.array(v.picklist(HAZARD_KINDS))),
  state: TransferJobStatus,
  phase: v.picklist(['checking', 'running', 'ranking', 'counters', 'verifying', 'removing', 'finished']),
  startedAtMs: v.number(),
  endedAtMs: v.nullable(v.number()),
  nodes: CountSchema,
  nodesTotal: v.nullable(CountSchema),
  bytes: CountSchema,
  counts: TransferCountsSchema,
  leftOut: v.record(v.string(), CountSchema),
  nodesPerSecond: v.number(),
  nodesPerSecondMax: v.nullable(v.number()),
  remainingMs: v.nullable(v.number()),
  elapsedMs: v.number(),
  requests: CountSchema,
  latencyMs: v.nullable(v.number()),
  sessionsLost: CountSchema,
  at: v.nullable(v.string()),
  /** The number of znodes that changed during the scan. Unless it is zero, the result is not a consistent snapshot. */
  changed: CountSchema,
  zxidBefore: v.nullable(Int64Schema),
  zxidAfter: v.nullable(Int64Schema),
  /** Set if a copy or an export may show a state of its source that never existed. */
  mayMixStates: v.optional(v.literal(true)),
  /** Present after an export that tried to be consistent. */
  consistency: v.optional(
    v.variant('consistent', [
      v.object({ consistent: v.literal(true), zxid: Int64Schema }),
      v.object({ consistent: v.literal(false), reason: v.picklist(INCONSISTENCY_REASONS) }),
    ]),
  ),
  /** Warnings about znodes that were transferred successfully, each with the first affected path. */
  cautions: v.optional(
    v.array(
      v.object({
        kind: v.picklist(['secrets', 'sequence']),
        path: v.string(),
        others: v.optional(v.array(v.string())),
        more: v.optional(v.literal(true)),
      }),
    ),
  ),
  /** Warnings that the job may restrict access to znodes or cannot be fully undone. */
  warnings: v.optional(v.array(TransferWarningSchema)),
  /** The hazards of a preview that its rows do not show. */
  hazards: v.optional(v.array(TransferWarningSchema)),
  /** Why the first writes that failed with NoAuth were denied. */
  denials: v.optional(v.array(KeyedMessageSchema)),
  /** Names the writes whose reply was lost, and which the last run could not check. */
  unknownWrites: v.optional(KeyedMessageSchema),
  /** The estimated size of the job's record in the undo history. Only a dry run has it. */
  undoBytes: v.optional(CountSchema),
  /** The size of the large values that a deletion reads only for its undo. Only a dry run has it. */
  largeValueBytes: v.optional(CountSchema),
  /** The estimated heap that the writes need on a server. Only a dry run has it. */
  serverHeapBytes: v.optional(CountSchema),
  /** The number of znodes below the target's root before the job. It is set if the job removes extra znodes. */
  targetNodes: v.optional(CountSchema),
  counters: v.optional(CounterSummarySchema),
  localFiles: v.optional(LocalFileChangesSchema),
  filterPreview: v.optional(FilterPreviewSchema),
  failure: v.nullable(FailureSchema),
  resumable: v.boolean(),
  /** The History operation that can undo this job. Null if the job wrote nothing. */
  operationId: v.nullable(v.string()),
});
export type TransferJob = v.InferOutput<typeof TransferJob>;

/** A znode on one side of a comparison. */
export const TransferZnodeDetails = v.object({
  data: NodeDataSchema,
  /** The znode's ACL, or null if it is unknown. */
  acl: v.nullable(v.array(AclSchema)),
  aclMasked: v.boolean(),
  kind: v.picklist(['persistent', 'ephemeral', 'container', 'ttl']),
  ttlMs: v.nullable(v.bigint()),
  stat: v.nullable(StatSchema),
});
export type TransferZnodeDetails = v.InferOutput<typeof TransferZnodeDetails>;

export const transferCommands = {
  /** Starts a job that does not write to an ensemble: an export, a comparison, or a dry run of any job. */
  'jobs.read': defineCommand(
    'read',
    v.object({ work: TransferJobSpec, dryRun: v.boolean(), nodesPerSecondMax: v.optional(v.nullable(v.number())) }),
    TransferJob,
  ),
  /**
   * Starts a job that writes to an ensemble. `connectionId` must match `work`. A move also needs a writable source.
   * A `reviewed` job needs `selection`. In other jobs, the conflict policy handles changes after the dry run.
   * `accepts` has the hazards that the window has displayed. The table of hazards decides about any other.
   */
  'jobs.write': defineCommand(
    'write',
    v.object({
      connectionId: v.string(),
      work: TransferJobSpec,
      previewId: v.nullable(v.string()),
      selection: v.optional(ReviewSelection),
      accepts: v.optional(v.array(v.picklist(HAZARD_KINDS))),
      nodesPerSecondMax: v.nullable(v.number()),
    }),
    TransferJob,
  ),
  /** Lists the jobs. Running jobs come first, and newer jobs come before older ones. */
  ...definePlanCommands(WriteJobSpecSchema),
  'jobs.list': defineCommand('read', v.object({}), v.array(TransferJob)),
  /**
   * Returns one page of a job's per-znode results, in tree order. `actions` filters them, and null matches all. If the
   * job had too many results to store, `cutAt` is the number stored.
   */
  'jobs.items': defineCommand(
    'read',
    v.object({
      jobId: v.string(),
      actions: v.nullable(v.array(TransferAction)),
      order: v.optional(JobItemOrder),
      from: CountSchema,
      count: v.pipe(CountSchema, v.maxValue(1_000)),
    }),
    v.object({ items: v.array(TransferZnodeResult), total: CountSchema, cutAt: v.optional(CountSchema) }),
  ),
  /** Lists the settings of a review's rows that have `isDeferred`, in the order of `paths`, as its dry run found them. */
  'jobs.settings': defineCommand(
    'read',
    v.object({ jobId: v.string(), paths: v.pipe(v.array(v.string()), v.maxLength(MAX_SETTINGS_PATHS)) }),
    v.array(ValueDetailsSchema),
  ),
  /**
   * Reads the current state of one znode on both sides of a comparison. For a preview, `a` is the source and `b` is the
   * target. If only some settings are copied, the data of `a` is the target's with those settings. `copied` asks for
   * the same in a comparison, where the other side than `to` then has that data.
   */
  'jobs.difference': defineCommand(
    'read',
    v.object({ jobId: v.string(), path: v.string(), copied: v.optional(CopiedSettings) }),
    v.object({ a: v.nullable(TransferZnodeDetails), b: v.nullable(TransferZnodeDetails) }),
  ),
  /** Pauses, resumes, cancels or removes a job. `resume` also continues a stopped, cancelled or interrupted job. */
  'jobs.control': defineCommand(
    'admin',
    v.object({
      jobId: v.string(),
      action: v.picklist(['pause', 'resume', 'cancel', 'forget']),
      /** Whether the user has confirmed the targets, after `resume` failed with TargetUnconfirmed. */
      confirmTarget: v.optional(v.boolean()),
    }),
    v.object({}),
  ),
  'jobs.setRate': defineCommand(
    'admin',
    v.object({ jobId: v.string(), nodesPerSecondMax: v.nullable(v.number()) }),
    v.object({}),
  ),
};

export const transferEvents = {
  'jobs.changed': TransferJob,
  'jobs.forgotten': v.object({ jobId: v.string() }),
};

export type TransferJobKind =
  Exclude<AnyTransferJobSpec['kind'], 'write' | 'deleteMatches'> | 'import' | 'copy' | 'putBack' | 'snapshot';

/**
 * Returns the kind under which a job is displayed. A write job is a copy if it reads an ensemble, an import if it reads
 * an export, and a restore (`putBack`) if it reads a data directory or a snapshot.
 */
export function getTransferJobKind(work: AnyTransferJobSpec): TransferJobKind {
  if (work.kind === 'deleteMatches') return 'delete';
  if (work.kind === 'export' && work.isSnapshot) return 'snapshot';
  if (work.kind !== 'write') return work.kind;
  if (work.from.kind === 'live') return 'copy';
  return work.from.at === undefined && work.from.snapshot === undefined ? 'import' : 'putBack';
}

/** Counts the znodes that a job has created, changed or removed. A moved znode counts once. */
export const countWrittenNodes = ({ work, counts: { create, change, remove } }: TransferJob): number =>
  work.kind === 'move' ? Math.max(create + change, remove) : create + change + remove;
