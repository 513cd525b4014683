/**
 * Defines the calls for an open data directory (a server's snapshots and transaction logs). They browse points in time,
 * list transactions, check the files and restore znodes.
 */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import { FILE_PROBLEMS, REMEDIES, SKIP_REASONS } from './contract/file-problems.ts';
import { command } from '../../app/contract/define.ts';
import type { FailureTable } from '../../app/contract/failures.ts';
import { ConnectionRef, Count, Id64, ZPath } from '../../app/contract/shapes.ts';
import { SessionDeeds, TransferNode, WriteWork } from '../../app/contract/jobs.ts';

export const CHANGE_KINDS = [
  'create',
  'setData',
  'setACL',
  'delete',
  'createSession',
  'closeSession',
  'reconfig',
  'error',
] as const;
export type ChangeKind = (typeof CHANGE_KINDS)[number];
const Kind = v.picklist(CHANGE_KINDS);

/** A filter for logged transactions. Every field that is present must match, and all bounds are inclusive. */
export const ChangeQuery = v.object({
  /** Matches this znode and, unless `exact` is set, its descendants. */
  path: v.optional(ZPath),
  exact: v.optional(v.boolean()),
  session: v.optional(Id64),
  kinds: v.optional(v.array(Kind)),
  firstZxid: v.optional(Id64),
  lastZxid: v.optional(Id64),
  sinceMs: v.optional(v.number()),
  untilMs: v.optional(v.number()),
});
export type ChangeQuery = v.InferOutput<typeof ChangeQuery>;

const header = { zxid: Id64, atMs: v.number(), session: Id64 };

/** One transaction, with the first few of its operations that match the query. */
export const LoggedChange = v.object({
  ...header,
  multi: v.boolean(),
  parts: v.array(v.object({ kind: Kind, path: v.nullable(v.string()) })),
  partsTotal: Count,
});
export type LoggedChange = v.InferOutput<typeof LoggedChange>;

/** An uninterrupted series of deletions by one session, at or below `path`. */
export const DeletionRun = v.object({
  session: Id64,
  path: v.string(),
  nodes: Count,
  firstZxid: Id64,
  lastZxid: Id64,
  firstMs: v.number(),
  lastMs: v.number(),
});
export type DeletionRun = v.InferOutput<typeof DeletionRun>;

/** A range of consecutive transactions with no gaps. */
export const LogSpan = v.object({
  firstZxid: Id64,
  lastZxid: Id64,
  firstMs: v.number(),
  lastMs: v.number(),
  count: Count,
});
export type LogSpan = v.InferOutput<typeof LogSpan>;

export const LogSummary = v.object({
  spans: v.array(LogSpan),
  /** The bursts of deletions, largest first. */
  deletions: v.array(DeletionRun),
  /** The start time of each epoch. */
  electionsMs: v.array(v.number()),
});
export type LogSummary = v.InferOutput<typeof LogSummary>;

export const TimeBar = v.object({ count: Count, deleted: Count, closed: Count });
export type TimeBar = v.InferOutput<typeof TimeBar>;

export const LifeEvent = v.object({
  ...header,
  kind: Kind,
  /** The fields that changed, if the value is a JSON object. */
  fields: v.array(v.string()),
  deletion: v.nullable(DeletionRun),
});
export type LifeEvent = v.InferOutput<typeof LifeEvent>;

/** The client behind a session in the logs. A field is null if no source records it. */
export const PastSession = v.object({
  session: Id64,
  address: v.nullable(v.string()),
  who: v.nullable(v.string()),
  /**
   * The source of the identity: an audit or server log (`log`), this app's record of the live connection (`seen`), or
   * one of the session's ephemeral znodes (`node`).
   */
  toldBy: v.nullable(v.picklist(['log', 'seen', 'node'])),
  openedMs: v.nullable(v.number()),
  closedMs: v.nullable(v.number()),
});
export type PastSession = v.InferOutput<typeof PastSession>;

/**
 * The number of changes that a session made, by kind, each with the path that contains them all. `more` means that only
 * its newest changes were counted.
 */
export const SessionTally = v.object({
  kinds: v.array(v.object({ kind: Kind, count: Count, path: v.string() })),
  more: v.boolean(),
});
export type SessionTally = v.InferOutput<typeof SessionTally>;

const keysOf = <Key extends string>(table: Readonly<Record<Key, unknown>>): Key[] => Object.keys(table) as Key[];
const Confidence = v.picklist(CONFIDENCE_LEVELS);

/** A file that was found but not used. */
export const SkippedFile = v.object({
  name: v.string(),
  reason: v.picklist(keysOf(SKIP_REASONS)),
  /** The log that this file duplicates or contradicts. Empty for any other reason. */
  other: v.string(),
  confidence: Confidence,
});
export type SkippedFile = v.InferOutput<typeof SkippedFile>;

export const FileProblem = v.object({
  code: v.picklist(Object.values(FILE_PROBLEMS).map(({ code }) => code)),
  /** The cause of the problem, which is more specific than `code`. */
  reason: v.picklist(keysOf(FILE_PROBLEMS)),
  confidence: Confidence,
  /** The size of the record, if the problem is an oversized record. */
  bytes: v.optional(Count),
  /** Whether the problem prevents a server from starting, or makes it start with transactions missing. */
  fatal: v.boolean(),
  file: v.string(),
  detail: v.string(),
});
export type FileProblem = v.InferOutput<typeof FileProblem>;

export const Inspection = v.object({
  files: v.array(
    v.object({
      name: v.string(),
      kind: v.picklist(['snapshot', 'log']),
      bytes: Count,
      sound: v.boolean(),
      firstZxid: Id64,
      lastZxid: v.nullable(Id64),
      /** The number of znodes in a snapshot, or of transactions in a log. */
      count: Count,
    }),
  ),
  problems: v.array(FileProblem),
  /** Whether a server would start from these files without losing transactions. */
  starts: v.boolean(),
  /** The confidence in `starts`. It is `unknown` if only some of the server's files may have been opened. */
  confidence: Confidence,
  /** The suggested remedies. A remedy that can lose data is listed only for a confirmed problem. */
  remedies: v.array(v.picklist(keysOf(REMEDIES))),
  skipped: v.array(SkippedFile),
  /** The last consistent state, or null if there is none. `lost` counts the readable transactions that follow it. */
  whole: v.nullable(v.object({ zxid: Id64, atMs: v.number(), nodes: Count, lost: Count })),
});
export type Inspection = v.InferOutput<typeof Inspection>;

export const MomentWish = v.variant('to', [
  v.object({ to: v.literal('newest') }),
  v.object({ to: v.literal('zxid'), zxid: Id64 }),
  v.object({ to: v.literal('time'), atMs: v.number() }),
  /** Moves by one transaction. With `path`, only transactions that change that znode count. */
  v.object({ to: v.literal('step'), back: v.boolean(), path: v.optional(ZPath) }),
]);
export type MomentWish = v.InferOutput<typeof MomentWish>;

export const PutBackWish = v.variant('what', [
  v.object({ what: v.literal('node'), path: ZPath, below: v.boolean(), zxid: Id64 }),
  v.object({ what: v.literal('deeds'), deeds: SessionDeeds }),
]);
export type PutBackWish = v.InferOutput<typeof PutBackWish>;

const of = { connectionId: v.string() };

export const dataDirCommands = {
  /** Summarizes the logs. Any log that is not yet indexed is indexed first, which emits `dataDir.progress`. */
  'dataDir.summary': command('read', ConnectionRef, LogSummary),
  'dataDir.skipped': command('read', ConnectionRef, v.array(SkippedFile)),
  'dataDir.bars': command('read', v.object({ ...of, sinceMs: v.number(), untilMs: v.number() }), v.array(TimeBar)),
  /**
   * Moves to another point in time and emits `connections.changed`. Returns false if there is no further transaction to
   * step to.
   */
  'dataDir.move': command('read', v.object({ ...of, wish: MomentWish }), v.boolean()),
  /** Returns one page of the matching transactions, newest first. */
  'dataDir.changes': command(
    'read',
    v.object({ ...of, query: ChangeQuery }),
    v.object({ changes: v.array(LoggedChange), more: v.boolean() }),
  ),
  /** Returns one page of a znode's history, newest first. */
  'dataDir.life': command(
    'read',
    v.object({ ...of, path: ZPath, lastZxid: v.optional(Id64) }),
    v.object({ events: v.array(LifeEvent), more: v.boolean() }),
  ),
  /**
   * Returns a znode before and after a transaction. A side is null if the znode did not exist or its state is unknown.
   */
  'dataDir.difference': command(
    'read',
    v.object({ ...of, path: ZPath, zxid: Id64 }),
    v.object({ before: v.nullable(TransferNode), after: v.nullable(TransferNode) }),
  ),
  'dataDir.session': command('read', v.object({ ...of, session: Id64 }), PastSession),
  'dataDir.tally': command('read', v.object({ ...of, session: Id64 }), SessionTally),
  'dataDir.inspect': command('read', ConnectionRef, Inspection),
  /** Plans the job that restores the requested znodes to the ensemble of connection `targetId`. */
  'dataDir.planPutBack': command('read', v.object({ ...of, targetId: v.string(), wish: PutBackWish }), WriteWork),
  /** Writes the last consistent state to a new or empty folder. */
  'dataDir.repair': command('admin', v.object({ ...of, folder: v.string() }), v.null()),
  /** Starts a local server with the tree at the current point in time. */
  'dataDir.startLocal': command('admin', ConnectionRef, v.object({ profileId: v.string() })),
};

export const dataDirEvents = {
  /** Reports the progress of indexing the logs. `part` is a fraction from 0 to 1. */
  'dataDir.progress': v.object({ ...of, part: v.number() }),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof dataDirCommands> {}
  interface Events extends Readonly<typeof dataDirEvents> {}
}

export const dataDirFailures = {
  NoSuchMoment: { layer: 'request', hint: 'hint.otherMoment' },
  NothingToPutBack: { layer: 'request', hint: 'hint.otherMoment' },
} as const satisfies FailureTable;

declare module '../../core/model/failure-codes.ts' {
  interface FeatureFailures {
    dataDir: typeof dataDirFailures;
  }
}
