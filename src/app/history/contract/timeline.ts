/** Defines the records from which a znode's timeline is merged, and the call that reads them from one source. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import {
  AclSchema,
  CountSchema,
  Int64Schema,
  KeyedMessageSchema,
  NodeDataSchema,
  NodePathSchema,
  StatSchema,
} from '../../shared/contract/shapes.ts';

/** `backups` has the backups that consist of single states. A backup of transaction logs belongs to `logs`. */
export const HISTORY_SOURCES = ['observed', 'journal', 'snapshots', 'exports', 'backups', 'logs'] as const;
export type HistorySourceName = (typeof HISTORY_SOURCES)[number];

/** The most bytes of znode data that one reply contains, apart from its last value. */
export const MAX_TIMELINE_PAGE_BYTES = 16 * 1_024 * 1_024;

export const ZnodeChangeKindSchema = v.picklist(['create', 'setData', 'setAcl', 'delete']);
export type ZnodeChangeKind = v.InferOutput<typeof ZnodeChangeKindSchema>;

export const TimelineOriginSchema = v.object({
  kind: v.picklist(['write', 'window', 'watch', 'journal', 'snapshot', 'export', 'backup', 'dataDir']),
  /** The name of the snapshot, or the path of the files. */
  name: v.optional(v.string()),
});
export type TimelineOrigin = v.InferOutput<typeof TimelineOriginSchema>;

/** A missing field is unknown. The hashes are those by which the undo journal recognizes what it wrote. */
const ContentSchema = v.object({
  data: v.optional(NodeDataSchema),
  dataHash: v.optional(v.string()),
  acl: v.optional(v.array(AclSchema)),
  aclHash: v.optional(v.string()),
});
export type ZnodeContent = v.InferOutput<typeof ContentSchema>;

/** The znode as one read or one file showed it. */
const StateRecord = v.object({
  kind: v.literal('state'),
  origin: TimelineOriginSchema,
  stat: v.pick(StatSchema, ['czxid', 'ctime', 'mzxid', 'mtime', 'version', 'aversion', 'ephemeralOwner']),
  ...ContentSchema.entries,
  /** When this computer first saw the state. */
  seenAtMs: v.optional(v.number()),
  /** The znode existed at this zxid, and had no later state. */
  seenAtZxid: v.optional(Int64Schema),
  /** Set if the state is the server's reply to this write of the user. */
  ownWrite: v.optional(ZnodeChangeKindSchema),
});
export type ZnodeStateRecord = v.InferOutput<typeof StateRecord>;

/** The path had no znode at some time after `afterZxid`. */
const AbsenceRecord = v.object({
  kind: v.literal('absence'),
  origin: TimelineOriginSchema,
  afterZxid: Int64Schema,
  seenAtMs: v.number(),
});
export type ZnodeAbsenceRecord = v.InferOutput<typeof AbsenceRecord>;

/** The latest read of the znode was denied, so it may have versions after the known ones. */
const DenialRecord = v.object({ kind: v.literal('denial') });
export type ZnodeDenialRecord = v.InferOutput<typeof DenialRecord>;

/** A write in the undo journal, which may not have been applied. */
const WriteRecord = v.object({
  kind: v.literal('write'),
  change: ZnodeChangeKindSchema,
  czxid: Int64Schema,
  /** See `WrittenZnode`. */
  lastCzxid: v.optional(v.nullable(Int64Schema)),
  /** The version that the write replaced, which is the ACL version for `setAcl`. */
  replacedVersion: v.number(),
  /** The mzxid before the write. */
  afterZxid: Int64Schema,
  /** The hash of the written data or ACL. */
  hash: v.nullable(v.string()),
  atMs: v.number(),
  operationId: v.string(),
});
export type JournalWriteRecord = v.InferOutput<typeof WriteRecord>;

/** One operation of a logged transaction. The log does not name the czxid of the znode that it changed. */
const TxnRecord = v.object({
  kind: v.literal('txn'),
  origin: TimelineOriginSchema,
  change: ZnodeChangeKindSchema,
  zxid: Int64Schema,
  /** The position among the transaction's operations on this path. */
  part: CountSchema,
  /** The new data version, or the new ACL version for `setAcl`. */
  version: v.number(),
  ...ContentSchema.entries,
  isEphemeral: v.boolean(),
  atMs: v.number(),
  session: Int64Schema,
  isOwnSession: v.boolean(),
  client: v.nullable(v.string()),
});
export type LoggedChangeRecord = v.InferOutput<typeof TxnRecord>;

/** Every change of the path after `afterZxid` and up to `lastZxid` has a record. */
const CoverageRecord = v.object({ kind: v.literal('coverage'), afterZxid: Int64Schema, lastZxid: Int64Schema });
export type LogCoverageRecord = v.InferOutput<typeof CoverageRecord>;

const RecordSchema = v.variant('kind', [
  StateRecord,
  AbsenceRecord,
  DenialRecord,
  WriteRecord,
  TxnRecord,
  CoverageRecord,
]);
export type TimelineRecord = v.InferOutput<typeof RecordSchema>;

/** Says why something is left out. */
export const TimelineNoteSchema = v.object({
  kind: v.picklist(['unproven', 'otherEnsemble', 'noLogs', 'locked', 'failed', 'truncated']),
  origin: TimelineOriginSchema,
  detail: v.optional(v.string()),
  detailKeyed: v.optional(KeyedMessageSchema),
});
export type TimelineNote = v.InferOutput<typeof TimelineNoteSchema>;

const PageSchema = v.object({
  records: v.array(RecordSchema),
  notes: v.array(TimelineNoteSchema),
  /** Set if the source has changes before this zxid, which the next page returns. */
  continuesBefore: v.optional(Int64Schema),
  /** Whether a backup or a local ensemble's own logs were searched, which will also have the later changes. */
  hasBackup: v.optional(v.boolean()),
});
export type TimelinePage = v.InferOutput<typeof PageSchema>;

export const timelineCommands = {
  /** Returns what one source knows about the past of a znode. It sends no request to the ensemble. */
  'history.readZnodeRecords': defineCommand(
    'read',
    v.object({
      connectionId: v.string(),
      path: NodePathSchema,
      source: v.picklist(HISTORY_SOURCES),
      before: v.optional(Int64Schema),
    }),
    PageSchema,
  ),
};

export const timelineEvents = {
  'history.searchProgress': v.object({ connectionId: v.string(), path: NodePathSchema, fraction: v.number() }),
};
