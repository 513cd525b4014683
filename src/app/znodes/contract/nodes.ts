/** Defines the calls that list, read and write znodes and their ACLs. */

import * as v from 'valibot';
import { SessionIdentitiesSchema } from '../../shared/contract/session-identities.ts';
import { defineCommand } from '../../shared/contract/define.ts';
import { deletionCommands } from './deletion.ts';
import {
  AclSchema,
  BytesSchema,
  CountSchema,
  CreatePathSchema,
  NodeDataSchema,
  Int64Schema,
  ReadServerZxidAndTime,
  StatSchema,
  NodeVersionSchema,
  NodePathSchema,
} from '../../shared/contract/shapes.ts';
import { SubscriptionParam } from '../../subscriptions/contract/subscriptions.ts';

export { DeleteOutcome, DeletePreview } from './deletion.ts';

const nodeRefFields = { connectionId: v.string(), path: NodePathSchema };

/**
 * The children of a znode. `names` is the jute vector from the server (a count, then each name's length and UTF-8
 * bytes), copied once and not parsed.
 */
export const ChildListResult = v.variant('kind', [
  v.object({
    kind: v.literal('listed'),
    count: CountSchema,
    names: BytesSchema,
    stat: StatSchema,
    read: ReadServerZxidAndTime,
  }),
  /** The znode has more children than `wideAbove`, or the read policy has withheld the list. */
  v.object({ kind: v.literal('wide'), count: CountSchema, stat: StatSchema, read: ReadServerZxidAndTime }),
]);
export type ChildListResult = v.InferOutput<typeof ChildListResult>;

/** The Stat of a row in the tree, or the error that prevented reading it, such as NoNode or NoAuth. */
export const TreeRowStat = v.object({
  stat: v.nullable(StatSchema),
  /** Whether this session is denied access to the znode's data or children. Null if unknown. */
  locked: v.nullable(v.boolean()),
  error: v.nullable(v.string()),
});
export type TreeRowStat = v.InferOutput<typeof TreeRowStat>;

/** A znode's Stat and a one-line preview of its value, for a row in a list. */
export const NodeRowSummary = v.object({
  ...TreeRowStat.entries,
  value: v.variant('kind', [
    /** The value as a single line of text, truncated if necessary. */
    v.object({
      kind: v.literal('text'),
      text: v.string(),
      /** The same text with its secrets masked. Absent if it contains none. */
      masked: v.optional(v.string()),
    }),
    /**
     * There is no text preview. The value is null or empty (`none`), binary, too large to read (`long`), or unreadable
     * by this session (`denied`).
     */
    v.object({ kind: v.picklist(['none', 'binary', 'long', 'denied']) }),
  ]),
  /** The encodings that were removed to get the text, such as `base64 › gzip`. */
  layers: v.optional(v.string()),
});
export type NodeRowSummary = v.InferOutput<typeof NodeRowSummary>;

export const NodeReadResult = v.object({
  path: NodePathSchema,
  data: NodeDataSchema,
  stat: StatSchema,
  read: ReadServerZxidAndTime,
  /**
   * Set if the znode comes from a source, such as a file, that does not store Stats. Only the size fields of `stat` are
   * then valid.
   */
  noStat: v.optional(v.literal(true)),
  /** Set if the server had synced with the leader before the read. */
  newest: v.optional(v.literal(true)),
});
export type NodeReadResult = v.InferOutput<typeof NodeReadResult>;

export const NodeWriteOutcome = v.variant('kind', [
  v.object({ kind: v.literal('written'), stat: StatSchema, read: ReadServerZxidAndTime }),
  /** Nothing was written because the version did not match. `current` is the znode's current state. */
  v.object({ kind: v.literal('conflict'), current: NodeReadResult }),
  /** Nothing was written because the znode no longer exists. */
  v.object({ kind: v.literal('gone') }),
]);
export type NodeWriteOutcome = v.InferOutput<typeof NodeWriteOutcome>;

export const NODE_CREATE_MODES = [
  'persistent',
  'ephemeral',
  'persistentSequential',
  'ephemeralSequential',
  'container',
  'ttl',
  'ttlSequential',
] as const;

/** The root of a subtree, and the path that it is copied or moved to. */
export const PathMapping = v.object({ from: NodePathSchema, to: NodePathSchema });
export type PathMapping = v.InferOutput<typeof PathMapping>;

/** The znodes whose sequence counters a transfer in one transaction does not keep. Only the first paths are listed. */
const ResetCounters = v.object({ count: CountSchema, paths: v.array(NodePathSchema) });
export type ResetCounters = v.InferOutput<typeof ResetCounters>;

/** Describes the subtree that a rename would move. */
export const RenamePreview = v.object({
  /** The number of znodes, including the renamed znode itself. */
  nodes: CountSchema,
  /** The number of ephemeral znodes. They belong to their sessions, so they cannot be moved to the new path. */
  ephemerals: CountSchema,
  /** Whether the znode itself is ephemeral, in which case it cannot be renamed. */
  itself: v.boolean(),
  /** The number of znodes that this session cannot read, and therefore cannot copy. */
  unreadable: CountSchema,
  /** The number of znodes whose ACL cannot be copied, because the server hides its digest hashes. */
  aclMasked: CountSchema,
  /** Whether one transaction can make the rename. Otherwise it needs a transfer job. */
  isAtomic: v.boolean(),
  resetCounters: v.optional(ResetCounters),
});
export type RenamePreview = v.InferOutput<typeof RenamePreview>;

/**
 * This session's permissions on a znode, derived from its known identities. Null means that a permission cannot be
 * determined.
 */
export const EffectivePermissionsSchema = v.object({
  read: v.nullable(v.boolean()),
  write: v.nullable(v.boolean()),
  create: v.nullable(v.boolean()),
  delete: v.nullable(v.boolean()),
  admin: v.nullable(v.boolean()),
});

export const AclReadResult = v.object({
  path: NodePathSchema,
  acl: v.array(AclSchema),
  stat: StatSchema,
  rights: EffectivePermissionsSchema,
  /** This session's identities, as `scheme:id`. Null if the server cannot report them (before 3.7). */
  identities: v.nullable(v.array(v.string())),
  /**
   * Whether the server masked the password hashes in the ACL's digest entries, because the session lacks ADMIN
   * permission. Saving a masked ACL is rejected, because it would destroy the hashes.
   */
  masked: v.boolean(),
  read: ReadServerZxidAndTime,
});
export type AclReadResult = v.InferOutput<typeof AclReadResult>;

export const AclWriteResult = v.variant('kind', [
  v.object({ kind: v.literal('written'), value: AclReadResult }),
  v.object({ kind: v.literal('conflict'), current: AclReadResult }),
  v.object({ kind: v.literal('gone') }),
]);

const ParentAclsSchema = v.array(v.object({ path: NodePathSchema, acl: v.array(AclSchema) }));

export const NodeCreatePlan = v.object({
  /** The nearest existing ancestor of the new znode. This is its parent, if the parent exists. */
  ancestor: NodePathSchema,
  /** The ACL of `ancestor`, or null if the session may not read it. */
  ancestorAcl: v.nullable(v.array(AclSchema)),
  /** The ancestors that do not exist yet, topmost first. */
  missing: v.array(NodePathSchema),
  /** The identities of the session. `SessionIdentities` describes the fields. */
  identities: SessionIdentitiesSchema,
  /** The last known ACL of the deleted znode that is being recreated, or null if none is known. */
  lastKnown: v.nullable(v.object({ acl: v.array(AclSchema), czxid: Int64Schema, aversion: NodeVersionSchema })),
  /**
   * Used when a deleted znode is recreated and some of its ancestors were also deleted. Holds the last known ACLs of
   * those ancestors.
   */
  previousParents: v.optional(ParentAclsSchema),
});
export type NodeCreatePlan = v.InferOutput<typeof NodeCreatePlan>;

/**
 * Identifies the exact znode that the user saw. A version number is not enough, because a recreated znode or a znode on
 * another ensemble can have the same version.
 */
const NodeIdentitySchema = v.optional(v.object({ czxid: Int64Schema, ctime: Int64Schema }));

/** With this ID, a write call emits `node.saveSent`. Cancelling the call before that event withdraws the write. */
export const SaveIdSchema = v.optional(v.pipe(v.string(), v.maxLength(100)));

export const MAX_ROWS_PER_CALL = 500;
const RowsParams = v.object({
  connectionId: v.string(),
  paths: v.pipe(v.array(NodePathSchema), v.maxLength(MAX_ROWS_PER_CALL)),
  subscription: SubscriptionParam,
});

export const nodeCommands = {
  /**
   * Lists a znode's children, or only counts them if there are more than `wideAbove`. A wide parent of an ensemble is
   * listed only if `wideAbove` is null.
   */
  'tree.children': defineCommand(
    'read',
    v.object({
      ...nodeRefFields,
      wideAbove: v.nullable(CountSchema),
      /** Set for a list that the user did not ask for. A large one is then counted instead of waiting for the budget. */
      optionalFor: v.optional(v.picklist(['view', 'completion'])),
      subscription: SubscriptionParam,
    }),
    ChildListResult,
  ),
  /**
   * Counts the znodes at and below a path with one request. The count is null if the server or file does not support
   * counting.
   */
  'tree.countNodes': defineCommand(
    'read',
    v.object({ connectionId: v.string(), path: NodePathSchema }),
    v.object({ nodes: v.nullable(CountSchema) }),
  ),
  /**
   * Lists all paths of a small ensemble within the automatic budget, as `PackedPaths`. They are absent for a file, and
   * if the server is large or does not report its size. The call can be cancelled.
   */
  'tree.listPaths': defineCommand(
    'read',
    v.object({ connectionId: v.string() }),
    v.object({
      paths: v.optional(v.object({ steps: v.string(), isTruncated: v.boolean() })),
      unreadable: CountSchema,
      /** Whether a list was left out because of its size or the budget. */
      isPartial: v.boolean(),
    }),
  ),
  /**
   * Reads the Stats of up to 500 visible rows with pipelined requests, and returns them in request order. The call can
   * be cancelled.
   */
  'tree.stats': defineCommand('read', RowsParams, v.array(TreeRowStat)),
  /** Reads the Stats and short values of up to 500 znodes. */
  'node.summaries': defineCommand('read', RowsParams, v.array(NodeRowSummary)),
  /**
   * Reads the data and Stat. A normal read may be stale. With `newest`, the server
   * first syncs with the leader, which requires a quorum.
   */
  'node.read': defineCommand(
    'read',
    v.object({ ...nodeRefFields, subscription: SubscriptionParam, newest: v.optional(v.boolean()) }),
    NodeReadResult,
  ),
  'node.stat': defineCommand(
    'read',
    v.object(nodeRefFields),
    v.nullable(v.object({ stat: StatSchema, read: ReadServerZxidAndTime })),
  ),
  /**
   * Writes the znode's data if `version` matches the znode's version. Version -1 (any version) is rejected. To
   * overwrite after a conflict, pass the current version from the conflict result.
   */
  'node.write': defineCommand(
    'write',
    v.object({
      ...nodeRefFields,
      data: NodeDataSchema,
      version: v.pipe(NodeVersionSchema, v.minValue(0)),
      shown: NodeIdentitySchema,
      saveId: SaveIdSchema,
    }),
    NodeWriteOutcome,
  ),
  'node.create': defineCommand(
    'write',
    v.object({
      connectionId: v.string(),
      path: CreatePathSchema,
      kind: v.picklist(NODE_CREATE_MODES),
      data: NodeDataSchema,
      /**
       * The ACL of the new znode. If null, the ACL of the nearest existing ancestor is copied. The call then fails if
       * that ACL is masked or unreadable.
       */
      acl: v.nullable(v.pipe(v.array(AclSchema), v.minLength(1))),
      ttlMs: v.nullable(v.bigint()),
      /** Whether to create missing parents first. They are persistent znodes, and `inheritAcl` determines their ACL. */
      parents: v.boolean(),
      /**
       * Whether the user accepts a fallback ACL for the parents that must be created. A fallback is needed if the ACL
       * of the nearest existing ancestor is masked or unreadable.
       */
      acceptParentFallback: v.optional(v.boolean()),
      /** The ACLs to restore on missing parents. See `chooseAclsForRecreatedParents`. */
      previousParents: v.optional(ParentAclsSchema),
    }),
    v.object({
      path: v.string(),
      stat: StatSchema,
      read: ReadServerZxidAndTime,
      createdParents: v.array(v.string()),
      /** Whether the reply to the create request was lost, and a later check found the znode. */
      recovered: v.optional(v.boolean()),
    }),
  ),
  /**
   * Reads the information needed to choose the ACL for a new child of `parent`. `deleted` names a child that is being
   * recreated.
   */
  'node.createPlan': defineCommand(
    'read',
    v.object({ connectionId: v.string(), parent: NodePathSchema, deleted: v.optional(NodePathSchema) }),
    NodeCreatePlan,
  ),
  ...deletionCommands,
  /** Scans the subtree that a rename would move. The scan stops when the subtree no longer fits in one transaction. */
  'node.renamePreview': defineCommand('read', v.object(nodeRefFields), RenamePreview),
  /**
   * Renames a subtree by copying and deleting it in one transaction. `to` is the full new path, which must have the
   * same parent. `ephemerals` is the number of ephemeral descendants that the user has agreed to delete, and
   * `resetCounters` the number of sequence counters that the user has agreed to lose.
   */
  'node.rename': defineCommand(
    'write',
    v.object({
      ...nodeRefFields,
      to: NodePathSchema,
      ephemerals: v.optional(CountSchema),
      resetCounters: v.optional(CountSchema),
    }),
    v.object({ nodes: CountSchema }),
  ),
  /**
   * Copies or moves subtrees in one transaction, if `chooseTransferConfirmation` allows that. Otherwise it writes
   * nothing, and returns the confirmation that is missing. It never overwrites a znode.
   */
  'node.transfer': defineCommand(
    'write',
    v.object({
      connectionId: v.string(),
      sourceConnectionId: v.string(),
      kind: v.picklist(['copy', 'move', 'rename']),
      mappings: v.pipe(v.array(PathMapping), v.minLength(1)),
      isDragged: v.boolean(),
      /** The number of znodes in the question that the user has confirmed. */
      confirmedNodes: v.optional(CountSchema),
    }),
    v.variant('kind', [
      /** `historyPath` is the path under which History lists the change. */
      v.object({
        kind: v.literal('done'),
        nodes: CountSchema,
        historyPath: NodePathSchema,
        resetCounters: v.optional(ResetCounters),
      }),
      v.object({ kind: v.literal('question'), nodes: CountSchema }),
      v.object({ kind: v.literal('review') }),
    ]),
  ),
  'acl.read': defineCommand('read', v.object({ ...nodeRefFields, subscription: SubscriptionParam }), AclReadResult),
  'acl.write': defineCommand(
    'write',
    v.object({
      ...nodeRefFields,
      acl: v.pipe(v.array(AclSchema), v.minLength(1)),
      aversion: NodeVersionSchema,
      shown: NodeIdentitySchema,
      saveId: SaveIdSchema,
    }),
    AclWriteResult,
  ),
  /** Computes the ID of a digest ACL entry: `user:base64(sha1(user:password))`. */
  'acl.digest': defineCommand(
    'read',
    v.object({ user: v.string(), password: v.string() }),
    v.object({ id: v.string() }),
  ),
};

export const nodeEvents = {
  'node.saveSent': v.object({ saveId: v.string() }),
  'node.progress': v.object({ jobId: v.string(), done: CountSchema, total: v.nullable(CountSchema) }),
};
