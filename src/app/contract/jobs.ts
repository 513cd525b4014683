/**
 * Defines the calls for transfer jobs, which export, import, copy, move, delete or compare subtrees, or set their ACLs.
 * Every connected UI sees every job.
 */

import * as v from 'valibot';
import { WARNING_KINDS } from '../../core/model/job-warnings.ts';
import { command } from './define.ts';
import { AclShape, Count, Data, FailureShape, Id64, StatShape, ZPath } from './shapes.ts';

/** Selects the changes that one session made at or below a path, in a server's transaction logs. */
export const SessionDeeds = v.object({
  session: Id64,
  path: ZPath,
  firstZxid: v.optional(Id64),
  lastZxid: v.optional(Id64),
  onlyDeletions: v.boolean(),
});
export type SessionDeeds = v.InferOutput<typeof SessionDeeds>;

const LiveRef = v.object({ kind: v.literal('live'), connectionId: v.string(), path: ZPath });
/**
 * A file on the backend machine, given by its absolute path. `below` is the relative path of a subtree in it, or empty
 * for the whole file.
 */
const FileRef = v.object({
  kind: v.literal('file'),
  file: v.string(),
  below: v.string(),
  /** Allows a file that was edited on purpose, so its checksum and counts need not match. */
  edited: v.optional(v.boolean()),
  /**
   * Present for a data directory. Selects the tree at this zxid, or the znodes as they were before a session's changes.
   */
  at: v.optional(v.union([Id64, SessionDeeds])),
});
export const TransferSide = v.variant('kind', [LiveRef, FileRef]);
export type TransferSide = v.InferOutput<typeof TransferSide>;

export const TransferPolicy = v.picklist(['skip', 'unchanged', 'overwrite', 'stop']);
export type TransferPolicy = v.InferOutput<typeof TransferPolicy>;

const Choice = v.object({ path: v.string(), below: v.boolean(), ifMissing: v.optional(v.boolean()) });

/** The subtree that a job writes to. For an export, it is the subtree that the job reads. */
const target = { connectionId: v.string(), path: ZPath };
const taking = { ephemerals: v.boolean(), acl: v.boolean() };

export const ExportWork = v.object({
  kind: v.literal('export'),
  ...target,
  ...taking,
  file: v.string(),
  compression: v.picklist(['none', 'gzip', 'zstd']),
  overwriteFile: v.boolean(),
  /** The backend sets this field if `connectionId` refers to a data directory. */
  from: v.optional(FileRef),
  /** The file format. The default is Zooscope's own format, which is lossless. */
  format: v.optional(v.picklist(['zkui'])),
  /** Exports only the root znode and these descendants. By default the whole subtree is exported. */
  only: v.optional(v.pipe(v.array(Choice), v.minLength(1), v.maxLength(100_000))),
});
export const CompareWork = v.object({ kind: v.literal('compare'), a: TransferSide, b: TransferSide, ...taking });
/**
 * Specifies an import, a copy, or the application of selected differences. `only` holds the relative paths of the
 * selected znodes.
 */
export const WriteWork = v.object({
  kind: v.literal('write'),
  from: TransferSide,
  ...target,
  ...taking,
  policy: TransferPolicy,
  removeExtra: v.boolean(),
  only: v.nullable(v.pipe(v.array(Choice), v.maxLength(100_000))),
});
export const MoveWork = v.object({
  kind: v.literal('move'),
  from: LiveRef,
  ...target,
  ...taking,
  policy: TransferPolicy,
});
export const DeleteWork = v.object({ kind: v.literal('delete'), ...target, ...taking });
export const SetAclWork = v.object({
  kind: v.literal('setAcl'),
  ...target,
  ...taking,
  acl: v.pipe(v.array(AclShape), v.minLength(1)),
  mode: v.picklist(['replace', 'add', 'remove']),
  /** The current ACLs that the user approved. A znode with any other ACL is skipped with reason `aclChanged`. */
  onlyIfAcl: v.optional(v.array(v.array(AclShape))),
  /** Absolute paths that are left unchanged, each with its descendants. */
  excludePaths: v.optional(v.array(ZPath)),
});
/** An undo also runs as a job. `history.undo` starts it, and it is listed with the other jobs. */
const UndoWork = v.object({ kind: v.literal('undo'), ...target, operationId: v.string() });

export const TransferWork = v.variant('kind', [ExportWork, CompareWork, WriteWork, MoveWork, DeleteWork, SetAclWork]);
export type TransferWork = v.InferOutput<typeof TransferWork>;
const AnyWork = v.variant('kind', [ExportWork, CompareWork, WriteWork, MoveWork, DeleteWork, SetAclWork, UndoWork]);
export type AnyTransferWork = v.InferOutput<typeof AnyWork>;

export const TransferAction = v.picklist(['create', 'change', 'remove', 'same', 'leave', 'fail']);
export type TransferAction = v.InferOutput<typeof TransferAction>;
export const TransferCounts = v.object({
  create: Count,
  change: Count,
  remove: Count,
  same: Count,
  leave: Count,
  fail: Count,
});

export const TransferItem = v.object({
  /** The path relative to the job's root. Empty for the root itself. */
  path: v.string(),
  /**
   * In a comparison, `create` means that only side b has the znode, `remove` that only side a has it, and `change` that
   * the sides differ.
   */
  action: TransferAction,
  differences: v.array(v.picklist(['data', 'acl', 'kind'])),
  /**
   * Why the znode was skipped or failed: ephemeral, system, unreadable, vanished, exists, changed, aclMasked,
   * aclNotSet, kindDiffers, hasChildren, tooBig, or a server error code.
   */
  reason: v.nullable(v.string()),
  message: v.nullable(v.string()),
  kind: v.picklist(['persistent', 'ephemeral', 'container', 'ttl']),
  dataLength: Count,
  warnings: v.optional(v.array(v.picklist(WARNING_KINDS))),
});
export type TransferItem = v.InferOutput<typeof TransferItem>;

/**
 * The state of a job. `waiting` means that it is retrying an unreachable ensemble. `interrupted` means that it was
 * found unfinished when the app started.
 */
export const TransferState = v.picklist([
  'running',
  'paused',
  'waiting',
  'done',
  'stopped',
  'cancelled',
  'interrupted',
]);
export type TransferState = v.InferOutput<typeof TransferState>;

const TransferWarning = v.object({ kind: v.picklist(WARNING_KINDS), count: Count, paths: v.array(v.string()) });

export const TransferJob = v.object({
  jobId: v.string(),
  work: AnyWork,
  dryRun: v.boolean(),
  /**
   * The names of the source and target connections. They are stored so that they can be shown after the connections
   * close.
   */
  fromName: v.nullable(v.string()),
  toName: v.nullable(v.string()),
  state: TransferState,
  phase: v.picklist(['checking', 'running', 'verifying', 'removing', 'finished']),
  startedAtMs: v.number(),
  endedAtMs: v.nullable(v.number()),
  nodes: Count,
  nodesTotal: v.nullable(Count),
  bytes: Count,
  counts: TransferCounts,
  leftOut: v.record(v.string(), Count),
  nodesPerSecond: v.number(),
  nodesPerSecondMax: v.nullable(v.number()),
  remainingMs: v.nullable(v.number()),
  elapsedMs: v.number(),
  requests: Count,
  latencyMs: v.nullable(v.number()),
  sessionsLost: Count,
  at: v.nullable(v.string()),
  /**
   * The number of znodes that changed during the scan. If it is not zero, the export or copy is not a consistent
   * snapshot.
   */
  changed: Count,
  zxidBefore: v.nullable(Id64),
  zxidAfter: v.nullable(Id64),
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
  /** Effects on access and on undo that the user should know about; see JobWarning. */
  warnings: v.optional(v.array(TransferWarning)),
  failure: v.nullable(FailureShape),
  resumable: v.boolean(),
  /** The History operation that can undo this job. Null if the job wrote nothing. */
  operationId: v.nullable(v.string()),
});
export type TransferJob = v.InferOutput<typeof TransferJob>;

/** A znode on one side of a comparison. */
export const TransferNode = v.object({
  data: Data,
  /** The znode's ACL, or null if it is unknown. */
  acl: v.nullable(v.array(AclShape)),
  aclMasked: v.boolean(),
  kind: v.picklist(['persistent', 'ephemeral', 'container', 'ttl']),
  ttlMs: v.nullable(v.bigint()),
  stat: v.nullable(StatShape),
});
export type TransferNode = v.InferOutput<typeof TransferNode>;

/** The metadata at the start of an export file. */
export const ExportFileInfo = v.object({
  file: v.string(),
  bytes: Count,
  format: v.picklist(['zooscope', 'zk_shell', 'zkui', 'zoonavigator']),
  source: v.nullable(v.string()),
  root: v.nullable(v.string()),
  atMs: v.nullable(v.number()),
  zxid: v.nullable(Id64),
});
export type ExportFileInfo = v.InferOutput<typeof ExportFileInfo>;

export const transferCommands = {
  /** Starts a job that does not write to an ensemble: an export, a comparison, or a dry run of any job. */
  'jobs.read': command(
    'read',
    v.object({ work: TransferWork, dryRun: v.boolean(), nodesPerSecondMax: v.optional(v.nullable(v.number())) }),
    TransferJob,
  ),
  /**
   * Starts a job that writes to an ensemble. `connectionId` must equal the one in `work`, and the source of a move must
   * also be writable. `previewId` identifies the dry run that the user saw. The conflict policy applies to each znode
   * that has changed since then.
   */
  'jobs.write': command(
    'write',
    v.object({
      connectionId: v.string(),
      work: TransferWork,
      previewId: v.nullable(v.string()),
      nodesPerSecondMax: v.nullable(v.number()),
    }),
    TransferJob,
  ),
  /** Lists the jobs. Running jobs come first, and newer jobs come before older ones. */
  'jobs.list': command('read', v.object({}), v.array(TransferJob)),
  /**
   * Returns a page of a job's report or preview, in tree order. A null `actions` matches all items. If the job had too
   * many items to store, `cutAt` is the number that were stored.
   */
  'jobs.items': command(
    'read',
    v.object({
      jobId: v.string(),
      actions: v.nullable(v.array(TransferAction)),
      from: Count,
      count: v.pipe(Count, v.maxValue(1_000)),
    }),
    v.object({ items: v.array(TransferItem), total: Count, cutAt: v.optional(Count) }),
  ),
  /**
   * Reads the current state of one znode on both sides of a comparison. For a preview, `a` is the source and `b` is the
   * target.
   */
  'jobs.difference': command(
    'read',
    v.object({ jobId: v.string(), path: v.string() }),
    v.object({ a: v.nullable(TransferNode), b: v.nullable(TransferNode) }),
  ),
  /** Pauses, resumes, cancels or removes a job. `resume` also continues a stopped, cancelled or interrupted job. */
  'jobs.control': command(
    'admin',
    v.object({ jobId: v.string(), action: v.picklist(['pause', 'resume', 'cancel', 'forget']) }),
    v.object({}),
  ),
  'jobs.setRate': command(
    'admin',
    v.object({ jobId: v.string(), nodesPerSecondMax: v.nullable(v.number()) }),
    v.object({}),
  ),
  /** Suggests an unused file name in the exports folder, based on the znode's name. */
  'files.suggestName': command(
    'read',
    v.object({ connectionId: v.string(), path: ZPath }),
    v.object({ file: v.string() }),
  ),
  /** Lists up to 200 files in the exports folder, newest first. */
  'files.list': command(
    'read',
    v.object({}),
    v.object({ folder: v.string(), files: v.array(v.object({ file: v.string(), bytes: Count, atMs: v.number() })) }),
  ),
  /**
   * Reads the header of an export file.
   * @throws UsageError with code BadExport or FileFailed.
   */
  'files.info': command('read', v.object({ file: v.string() }), ExportFileInfo),
  /** Opens the system's file dialog. `supported` is false in a browser, where the user must type the path. */
  'files.choose': command(
    'admin',
    v.object({ mode: v.picklist(['open', 'folder', 'save']), suggested: v.nullable(v.string()) }),
    v.object({
      supported: v.boolean(),
      file: v.nullable(v.string()),
      /** The file to save to exists, and the user agreed to replace it. */
      replace: v.optional(v.boolean()),
    }),
  ),
};

export const transferEvents = {
  'jobs.changed': TransferJob,
  'jobs.forgotten': v.object({ jobId: v.string() }),
};

export type JobKind = Exclude<AnyTransferWork['kind'], 'write'> | 'import' | 'copy' | 'putBack';

/**
 * Returns the kind under which a job is displayed. A write job is a copy if it reads an ensemble, an import if it reads
 * an export, and a restore (`putBack`) if it reads a data directory.
 */
export function kindOfWork(work: AnyTransferWork): JobKind {
  if (work.kind !== 'write') return work.kind;
  if (work.from.kind === 'live') return 'copy';
  return work.from.at === undefined ? 'import' : 'putBack';
}

/** Counts the znodes that a job has created, changed or removed. A moved znode counts once. */
export const nodesWritten = ({ work, counts: { create, change, remove } }: TransferJob): number =>
  work.kind === 'move' ? Math.max(create + change, remove) : create + change + remove;
