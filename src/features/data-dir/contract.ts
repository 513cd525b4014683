/**
 * Defines the calls for an open data directory (a server's snapshots and transaction logs). They browse points in time,
 * list transactions, check the files and restore znodes.
 */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import {
  DATA_DIR_PROBLEM_MESSAGES,
  RECOVERY_ADVICE_MESSAGES,
  SKIPPED_FILE_MESSAGES,
} from './contract/file-problems.ts';
import { defineCommand } from '../../app/shared/contract/define.ts';
import type { FailureAdviceByCode } from '../../app/shared/contract/failures.ts';
import { ConnectionRefSchema, CountSchema, Int64Schema, NodePathSchema } from '../../app/shared/contract/shapes.ts';
import { SessionChangeSelector, TransferZnodeDetails, WriteJobSpecSchema } from '../../app/jobs/contract/jobs.ts';
import { IncompleteSchema } from '../../app/shared/contract/completeness.ts';

export const TXN_CHANGE_KINDS = [
  'create',
  'setData',
  'setACL',
  'delete',
  'createSession',
  'closeSession',
  'reconfig',
  'error',
] as const;
export type TxnChangeKind = (typeof TXN_CHANGE_KINDS)[number];
const ChangeKindSchema = v.picklist(TXN_CHANGE_KINDS);

/** A filter for logged transactions. Every field that is present must match, and all bounds are inclusive. */
export const TxnSearchFilter = v.object({
  /** Matches this znode and, unless `exact` is set, its descendants. */
  path: v.optional(NodePathSchema),
  exact: v.optional(v.boolean()),
  session: v.optional(Int64Schema),
  kinds: v.optional(v.array(ChangeKindSchema)),
  firstZxid: v.optional(Int64Schema),
  lastZxid: v.optional(Int64Schema),
  sinceMs: v.optional(v.number()),
  untilMs: v.optional(v.number()),
});
export type TxnSearchFilter = v.InferOutput<typeof TxnSearchFilter>;

const txnHeaderFields = { zxid: Int64Schema, atMs: v.number(), session: Int64Schema };

/** A transaction in the results of a log search. `parts` lists only the first few operations that match the search. */
export const LoggedTransaction = v.object({
  ...txnHeaderFields,
  multi: v.boolean(),
  parts: v.array(v.object({ kind: ChangeKindSchema, path: v.nullable(v.string()) })),
  partsTotal: CountSchema,
});
export type LoggedTransaction = v.InferOutput<typeof LoggedTransaction>;

/** An uninterrupted series of deletions by one session, at or below `path`. */
export const DeletionBurst = v.object({
  session: Int64Schema,
  path: v.string(),
  nodes: CountSchema,
  firstZxid: Int64Schema,
  lastZxid: Int64Schema,
  firstMs: v.number(),
  lastMs: v.number(),
});
export type DeletionBurst = v.InferOutput<typeof DeletionBurst>;

/** A range of consecutive transactions with no gaps. */
export const ContiguousTxnRange = v.object({
  firstZxid: Int64Schema,
  lastZxid: Int64Schema,
  firstMs: v.number(),
  lastMs: v.number(),
  count: CountSchema,
});
export type ContiguousTxnRange = v.InferOutput<typeof ContiguousTxnRange>;

export const TxnLogSummary = v.object({
  spans: v.array(ContiguousTxnRange),
  /** The bursts of deletions, largest first. */
  deletions: v.array(DeletionBurst),
  /** Why a search of the logs may miss changes. */
  incomplete: IncompleteSchema,
  /** The start time of each epoch. */
  electionsMs: v.array(v.number()),
});
export type TxnLogSummary = v.InferOutput<typeof TxnLogSummary>;

export const TxnHistogramBucket = v.object({ count: CountSchema, deleted: CountSchema, closed: CountSchema });
export type TxnHistogramBucket = v.InferOutput<typeof TxnHistogramBucket>;

export const NodeHistoryEvent = v.object({
  ...txnHeaderFields,
  kind: ChangeKindSchema,
  /** The names of the JSON fields that changed, if the znode data is a JSON object. */
  fields: v.array(v.string()),
  deletion: v.nullable(DeletionBurst),
});
export type NodeHistoryEvent = v.InferOutput<typeof NodeHistoryEvent>;

/**
 * Describes the client that owned a session found in the transaction logs. A field is null if its value could not be
 * found.
 */
export const LoggedSessionDetails = v.object({
  session: Int64Schema,
  address: v.nullable(v.string()),
  who: v.nullable(v.string()),
  /**
   * Where the client's identity comes from.
   * - `log`: an audit log or server log.
   * - `seen`: this app saw the session while it was connected to the ensemble.
   * - `node`: one of the session's ephemeral znodes.
   */
  toldBy: v.nullable(v.picklist(['log', 'seen', 'node'])),
  openedMs: v.nullable(v.number()),
  closedMs: v.nullable(v.number()),
});
export type LoggedSessionDetails = v.InferOutput<typeof LoggedSessionDetails>;

/**
 * A summary of one session's changes. Each entry has a kind of change, a count, and the common ancestor of the changed
 * znodes. `more` is true if only the newest changes were counted.
 */
export const SessionChangeCounts = v.object({
  kinds: v.array(v.object({ kind: ChangeKindSchema, count: CountSchema, path: v.string() })),
  more: v.boolean(),
});
export type SessionChangeCounts = v.InferOutput<typeof SessionChangeCounts>;

const keysOf = <Key extends string>(table: Readonly<Record<Key, unknown>>): Key[] => Object.keys(table) as Key[];
const ConfidenceSchema = v.picklist(CONFIDENCE_LEVELS);

/** A file in the data directory that the app ignores, with the reason. */
export const SkippedFile = v.object({
  name: v.string(),
  reason: v.picklist(keysOf(SKIPPED_FILE_MESSAGES)),
  /**
   * The name of the log that this file duplicates or contradicts. It is empty if the file was skipped for another
   * reason.
   */
  other: v.string(),
  confidence: ConfidenceSchema,
});
export type SkippedFile = v.InferOutput<typeof SkippedFile>;

export const DataDirFileProblem = v.object({
  code: v.picklist(Object.values(DATA_DIR_PROBLEM_MESSAGES).map(({ code }) => code)),
  /** The cause of the problem, which is more specific than `code`. */
  reason: v.picklist(keysOf(DATA_DIR_PROBLEM_MESSAGES)),
  confidence: ConfidenceSchema,
  /** The size of the record, if the problem is an oversized record. */
  bytes: v.optional(CountSchema),
  /** Whether the problem prevents a server from starting, or makes it start with transactions missing. */
  fatal: v.boolean(),
  file: v.string(),
  detail: v.string(),
});
export type DataDirFileProblem = v.InferOutput<typeof DataDirFileProblem>;

export const DataDirInspection = v.object({
  files: v.array(
    v.object({
      name: v.string(),
      kind: v.picklist(['snapshot', 'log']),
      bytes: CountSchema,
      valid: v.boolean(),
      firstZxid: Int64Schema,
      lastZxid: v.nullable(Int64Schema),
      /** The number of znodes in a snapshot, or of transactions in a log. */
      count: CountSchema,
    }),
  ),
  problems: v.array(DataDirFileProblem),
  /** Whether a server would start from these files without losing transactions. */
  starts: v.boolean(),
  /**
   * How certain the value of `starts` is. It is `unknown` if the server may have more files than the ones that the user
   * opened.
   */
  confidence: ConfidenceSchema,
  /** The suggested remedies. A remedy that can lose data is listed only for a confirmed problem. */
  remedies: v.array(v.picklist(keysOf(RECOVERY_ADVICE_MESSAGES))),
  skipped: v.array(SkippedFile),
  /**
   * The latest consistent tree that can be rebuilt from the files, or null if there is none. `lost` is the number of
   * later transactions that are readable but not included in that tree.
   */
  whole: v.nullable(v.object({ zxid: Int64Schema, atMs: v.number(), nodes: CountSchema, lost: CountSchema })),
});
export type DataDirInspection = v.InferOutput<typeof DataDirInspection>;

export const PointInTimeRequest = v.variant('to', [
  v.object({ to: v.literal('newest') }),
  v.object({ to: v.literal('zxid'), zxid: Int64Schema }),
  v.object({ to: v.literal('time'), atMs: v.number() }),
  /**
   * Moves one transaction forward or back. If `path` is set, transactions that do not change that znode are skipped.
   */
  v.object({ to: v.literal('step'), back: v.boolean(), path: v.optional(NodePathSchema) }),
]);
export type PointInTimeRequest = v.InferOutput<typeof PointInTimeRequest>;

export const RestoreRequest = v.variant('what', [
  v.object({ what: v.literal('node'), path: NodePathSchema, below: v.boolean(), zxid: Int64Schema }),
  v.object({ what: v.literal('sessionChanges'), sessionChanges: SessionChangeSelector }),
]);
export type RestoreRequest = v.InferOutput<typeof RestoreRequest>;

const connectionRefFields = { connectionId: v.string() };

export const dataDirCommands = {
  /** Summarizes the logs. Any log that is not yet indexed is indexed first, which emits `dataDir.progress`. */
  'dataDir.summary': defineCommand('read', ConnectionRefSchema, TxnLogSummary),
  'dataDir.skipped': defineCommand('read', ConnectionRefSchema, v.array(SkippedFile)),
  'dataDir.histogram': defineCommand(
    'read',
    v.object({ ...connectionRefFields, sinceMs: v.number(), untilMs: v.number() }),
    v.array(TxnHistogramBucket),
  ),
  /**
   * Moves to another point in time and emits `connections.changed`. Returns false if there is no further transaction to
   * step to.
   */
  'dataDir.move': defineCommand('read', v.object({ ...connectionRefFields, target: PointInTimeRequest }), v.boolean()),
  /** Returns one page of the matching transactions, newest first. */
  'dataDir.changes': defineCommand(
    'read',
    v.object({ ...connectionRefFields, query: TxnSearchFilter }),
    v.object({ changes: v.array(LoggedTransaction), more: v.boolean() }),
  ),
  /** Returns one page of a znode's history, newest first. */
  'dataDir.nodeHistory': defineCommand(
    'read',
    v.object({ ...connectionRefFields, path: NodePathSchema, lastZxid: v.optional(Int64Schema) }),
    v.object({ events: v.array(NodeHistoryEvent), more: v.boolean() }),
  ),
  /**
   * Returns the states of a znode before and after a transaction. `before` or `after` is null if the znode did not
   * exist at that time, or if its state is unknown.
   */
  'dataDir.difference': defineCommand(
    'read',
    v.object({ ...connectionRefFields, path: NodePathSchema, zxid: Int64Schema }),
    v.object({ before: v.nullable(TransferZnodeDetails), after: v.nullable(TransferZnodeDetails) }),
  ),
  'dataDir.session': defineCommand(
    'read',
    v.object({ ...connectionRefFields, session: Int64Schema }),
    LoggedSessionDetails,
  ),
  'dataDir.countSessionChanges': defineCommand(
    'read',
    v.object({ ...connectionRefFields, session: Int64Schema }),
    SessionChangeCounts,
  ),
  'dataDir.inspect': defineCommand('read', ConnectionRefSchema, DataDirInspection),
  /** Plans the job that restores the requested znodes to the ensemble of connection `targetId`. */
  'dataDir.planRestore': defineCommand(
    'read',
    v.object({ ...connectionRefFields, targetId: v.string(), request: RestoreRequest }),
    WriteJobSpecSchema,
  ),
  /** Rebuilds the latest consistent tree from the files, and writes it as a data directory to a new or empty folder. */
  'dataDir.repair': defineCommand('admin', v.object({ ...connectionRefFields, folder: v.string() }), v.null()),
  /** Starts a local server with the tree at the current point in time. */
  'dataDir.startLocal': defineCommand('admin', ConnectionRefSchema, v.object({ profileId: v.string() })),
};

export const dataDirEvents = {
  /** Reports the progress of indexing the logs. `part` is a fraction from 0 to 1. */
  'dataDir.progress': v.object({ ...connectionRefFields, part: v.number() }),
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof dataDirCommands> {}
  interface Events extends Readonly<typeof dataDirEvents> {}
}

export const dataDirFailures = {
  BadPointInTime: { layer: 'request', hint: 'hint.otherMoment' },
  NothingToRestore: { layer: 'request', hint: 'hint.otherMoment' },
} as const satisfies FailureAdviceByCode;

declare module '../../core/model/failure-codes.ts' {
  interface FeatureFailures {
    dataDir: typeof dataDirFailures;
  }
}
