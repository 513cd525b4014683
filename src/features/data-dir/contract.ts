/** A server's snapshots and logs, opened as a source: its moments, its changes, its health, and how things are put back. */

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

/** Which changes: all that is given must hold. Bounds belong to the range. */
export const ChangeQuery = v.object({
  /** With all below it, unless `exact`. */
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

/** One transaction, with the first of its parts that fit. */
export const LoggedChange = v.object({
  ...header,
  multi: v.boolean(),
  parts: v.array(v.object({ kind: Kind, path: v.nullable(v.string()) })),
  partsTotal: Count,
});
export type LoggedChange = v.InferOutput<typeof LoggedChange>;

/** What one session deleted at or below `path` without a pause. */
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

/** Transactions without a hole between them. */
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
  /** The largest first. */
  deletions: v.array(DeletionRun),
  /** When an epoch began. */
  electionsMs: v.array(v.number()),
});
export type LogSummary = v.InferOutput<typeof LogSummary>;

export const TimeBar = v.object({ count: Count, deleted: Count, closed: Count });
export type TimeBar = v.InferOutput<typeof TimeBar>;

export const LifeEvent = v.object({
  ...header,
  kind: Kind,
  /** Of a JSON object: the fields that changed. */
  fields: v.array(v.string()),
  deletion: v.nullable(DeletionRun),
});
export type LifeEvent = v.InferOutput<typeof LifeEvent>;

/** Who a session was. Each is null where nothing tells. */
export const PastSession = v.object({
  session: Id64,
  address: v.nullable(v.string()),
  who: v.nullable(v.string()),
  /** An audit log or server log; the app, which saw it connected; one of its ephemeral nodes. */
  toldBy: v.nullable(v.picklist(['log', 'seen', 'node'])),
  openedMs: v.nullable(v.number()),
  closedMs: v.nullable(v.number()),
});
export type PastSession = v.InferOutput<typeof PastSession>;

/** What a session did to nodes, by kind, each at or below `path`. `more`: only its newest changes were counted. */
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
  /** The log that it duplicates or contradicts; otherwise empty. */
  other: v.string(),
  confidence: Confidence,
});
export type SkippedFile = v.InferOutput<typeof SkippedFile>;

export const FileProblem = v.object({
  code: v.picklist(Object.values(FILE_PROBLEMS).map(({ code }) => code)),
  /** More specific than `code`. */
  reason: v.picklist(keysOf(FILE_PROBLEMS)),
  confidence: Confidence,
  /** Of a record that is too large. */
  bytes: v.optional(Count),
  /** A server does not start because of it, or starts without some changes. */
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
      /** Nodes of a snapshot, transactions of a log. */
      count: Count,
    }),
  ),
  problems: v.array(FileProblem),
  /** False also if a server starts with changes missing. */
  starts: v.boolean(),
  /** Of `starts`. It is `unknown` if only some of the server's files may have been opened. */
  confidence: Confidence,
  /** Those that can lose data are listed only for a confirmed problem. */
  remedies: v.array(v.picklist(keysOf(REMEDIES))),
  skipped: v.array(SkippedFile),
  /** The last whole state, and how many readable transactions come after it; null where there is none. */
  whole: v.nullable(v.object({ zxid: Id64, atMs: v.number(), nodes: Count, lost: Count })),
});
export type Inspection = v.InferOutput<typeof Inspection>;

export const MomentWish = v.variant('to', [
  v.object({ to: v.literal('newest') }),
  v.object({ to: v.literal('zxid'), zxid: Id64 }),
  v.object({ to: v.literal('time'), atMs: v.number() }),
  /** One change, of all or of one node. */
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
  /** Indexes every log that is new, told by `dataDir.progress`. */
  'dataDir.summary': command('read', ConnectionRef, LogSummary),
  'dataDir.skipped': command('read', ConnectionRef, v.array(SkippedFile)),
  'dataDir.bars': command('read', v.object({ ...of, sinceMs: v.number(), untilMs: v.number() }), v.array(TimeBar)),
  /** The new moment is told by `connections.changed`. False: there is no further step. */
  'dataDir.move': command('read', v.object({ ...of, wish: MomentWish }), v.boolean()),
  /** One page, the newest first. */
  'dataDir.changes': command(
    'read',
    v.object({ ...of, query: ChangeQuery }),
    v.object({ changes: v.array(LoggedChange), more: v.boolean() }),
  ),
  /** One page, the newest first. */
  'dataDir.life': command(
    'read',
    v.object({ ...of, path: ZPath, lastZxid: v.optional(Id64) }),
    v.object({ events: v.array(LifeEvent), more: v.boolean() }),
  ),
  /** A node around a transaction; null where it is not there, or not known. */
  'dataDir.difference': command(
    'read',
    v.object({ ...of, path: ZPath, zxid: Id64 }),
    v.object({ before: v.nullable(TransferNode), after: v.nullable(TransferNode) }),
  ),
  'dataDir.session': command('read', v.object({ ...of, session: Id64 }), PastSession),
  'dataDir.tally': command('read', v.object({ ...of, session: Id64 }), SessionTally),
  'dataDir.inspect': command('read', ConnectionRef, Inspection),
  /** The job that would put it back into the ensemble of `targetId`. */
  'dataDir.planPutBack': command('read', v.object({ ...of, targetId: v.string(), wish: PutBackWish }), WriteWork),
  /** Writes the last whole state into a folder that is new or empty. */
  'dataDir.repair': command('admin', v.object({ ...of, folder: v.string() }), v.null()),
  /** Starts a local server on the moment that is shown. */
  'dataDir.startLocal': command('admin', ConnectionRef, v.object({ profileId: v.string() })),
};

export const dataDirEvents = {
  /** `part`: of the logs that are indexed, 0 to 1. */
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
