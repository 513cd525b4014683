/** Defines the calls that list, read and write znodes and their ACLs. */

import * as v from 'valibot';
import { command } from './define.ts';
import { deletionCommands } from './deletion.ts';
import { AclShape, Bytes, Count, CreatePath, Data, Id64, ReadInfo, StatShape, Version, ZPath } from './shapes.ts';

export { DeleteOutcome, DeletePreview } from './deletion.ts';

const at = { connectionId: v.string(), path: ZPath };

/**
 * The children of a znode. `names` is the jute vector from the server (a count, then each name's length and UTF-8
 * bytes), copied once and not parsed.
 */
export const Children = v.variant('kind', [
  v.object({ kind: v.literal('listed'), count: Count, names: Bytes, stat: StatShape, read: ReadInfo }),
  /** The znode has more children than `wideAbove`, so they were not listed. */
  v.object({ kind: v.literal('wide'), count: Count, stat: StatShape, read: ReadInfo }),
]);
export type Children = v.InferOutput<typeof Children>;

/** The Stat of a row in the tree, or the error that prevented reading it, such as NoNode or NoAuth. */
export const RowStat = v.object({
  stat: v.nullable(StatShape),
  /** Whether this session is denied access to the znode's data or children. Null if unknown. */
  locked: v.nullable(v.boolean()),
  error: v.nullable(v.string()),
});
export type RowStat = v.InferOutput<typeof RowStat>;

/** A znode's Stat and a one-line preview of its value, for a row in a list. */
export const Brief = v.object({
  ...RowStat.entries,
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
export type Brief = v.InferOutput<typeof Brief>;

export const NodeValue = v.object({
  path: ZPath,
  data: Data,
  stat: StatShape,
  read: ReadInfo,
  /** Set if the source does not store Stats. Only the size fields of `stat` are then valid. */
  noStat: v.optional(v.literal(true)),
  /** Set if the server had synced with the leader before the read. */
  newest: v.optional(v.literal(true)),
});
export type NodeValue = v.InferOutput<typeof NodeValue>;

export const WriteOutcome = v.variant('kind', [
  v.object({ kind: v.literal('written'), stat: StatShape, read: ReadInfo }),
  /** Nothing was written because the version did not match. `current` is the znode's current state. */
  v.object({ kind: v.literal('conflict'), current: NodeValue }),
  /** Nothing was written because the znode no longer exists. */
  v.object({ kind: v.literal('gone') }),
]);
export type WriteOutcome = v.InferOutput<typeof WriteOutcome>;

export const NODE_KINDS = [
  'persistent',
  'ephemeral',
  'persistentSequential',
  'ephemeralSequential',
  'container',
  'ttl',
  'ttlSequential',
] as const;

/** Describes the subtree that a rename would move. */
export const RenamePreview = v.object({
  /** The number of znodes, including the renamed znode itself. */
  nodes: Count,
  /** The number of ephemeral znodes. They belong to their sessions, so they cannot be moved to the new path. */
  ephemerals: Count,
  /** Whether the znode itself is ephemeral, in which case it cannot be renamed. */
  itself: v.boolean(),
  /** The number of znodes that this session cannot read, and therefore cannot copy. */
  unreadable: Count,
  /** Whether the rename fits in one transaction. Otherwise it needs a transfer job. */
  atOnce: v.boolean(),
});
export type RenamePreview = v.InferOutput<typeof RenamePreview>;

export const RIGHTS = ['create', 'delete', 'read', 'write', 'admin'] as const;
/**
 * This session's permissions on a znode, derived from its known identities. Null means that a permission cannot be
 * determined.
 */
export const Rights = v.object({
  read: v.nullable(v.boolean()),
  write: v.nullable(v.boolean()),
  create: v.nullable(v.boolean()),
  delete: v.nullable(v.boolean()),
  admin: v.nullable(v.boolean()),
});

export const AclValue = v.object({
  path: ZPath,
  acl: v.array(AclShape),
  stat: StatShape,
  rights: Rights,
  /** This session's identities, as `scheme:id`. Null if the server cannot report them (before 3.7). */
  identities: v.nullable(v.array(v.string())),
  /**
   * Whether the server masked the digest hashes because the session lacks ADMIN. Saving a masked ACL would destroy
   * them, so it is rejected.
   */
  masked: v.boolean(),
  read: ReadInfo,
});
export type AclValue = v.InferOutput<typeof AclValue>;

export const AclOutcome = v.variant('kind', [
  v.object({ kind: v.literal('written'), value: AclValue }),
  v.object({ kind: v.literal('conflict'), current: AclValue }),
  v.object({ kind: v.literal('gone') }),
]);

const ParentAcls = v.array(v.object({ path: ZPath, acl: v.array(AclShape) }));

export const CreatePlan = v.object({
  /** The parent, or the nearest znode above it that exists. */
  ancestor: ZPath,
  /** The ACL of `ancestor`, or null if the session may not read it. */
  ancestorAcl: v.nullable(v.array(AclShape)),
  /** The missing parents, topmost first. */
  missing: v.array(ZPath),
  /** The identities of the session. `SessionIdentities` describes the fields. */
  identities: v.object({ own: v.array(AclShape.entries.id), reported: v.nullable(v.array(AclShape.entries.id)) }),
  /** The ACL of the deleted znode when it was last read. */
  lastKnown: v.nullable(v.object({ acl: v.array(AclShape), czxid: Id64, aversion: Version })),
  /** The last ACLs that were read from the missing parents of the deleted znode. */
  previousParents: v.optional(ParentAcls),
});
export type CreatePlan = v.InferOutput<typeof CreatePlan>;

/**
 * Identifies the znode that the user saw. A version alone cannot distinguish it from a recreated znode or from one on
 * another ensemble.
 */
const Shown = v.optional(v.object({ czxid: Id64, ctime: Id64 }));

export const nodeCommands = {
  /**
   * Lists the children with one getChildren2, or sends only an exists if there are more than `wideAbove`. `watch` also
   * sets a child watch.
   */
  'tree.children': command('read', v.object({ ...at, wideAbove: v.nullable(Count), watch: v.boolean() }), Children),
  /** Counts the znodes at and below a path with one request. The count is null if the source does not support this. */
  'tree.countNodes': command(
    'read',
    v.object({ connectionId: v.string(), path: ZPath }),
    v.object({ nodes: v.nullable(Count) }),
  ),
  /**
   * Reads the Stats of up to 500 visible rows with pipelined requests, and returns them in request order. The call can
   * be cancelled.
   */
  'tree.stats': command(
    'read',
    v.object({ connectionId: v.string(), paths: v.pipe(v.array(ZPath), v.maxLength(500)) }),
    v.array(RowStat),
  ),
  /** Reads the Stats and short values of up to 100 znodes. */
  'node.briefs': command(
    'read',
    v.object({ connectionId: v.string(), paths: v.pipe(v.array(ZPath), v.maxLength(100)) }),
    v.array(Brief),
  ),
  /**
   * Reads the data and Stat. `watch` also sets a data watch. A normal read may be stale. With `newest`, the server
   * first syncs with the leader, which requires a quorum.
   */
  'node.read': command('read', v.object({ ...at, watch: v.boolean(), newest: v.optional(v.boolean()) }), NodeValue),
  'node.stat': command('read', v.object(at), v.nullable(v.object({ stat: StatShape, read: ReadInfo }))),
  /**
   * Writes the data if `version` matches. Version -1 (any) is rejected: to overwrite after a conflict, pass the version
   * from the conflict.
   */
  'node.write': command(
    'write',
    v.object({ ...at, data: Data, version: v.pipe(Version, v.minValue(0)), shown: Shown }),
    WriteOutcome,
  ),
  'node.create': command(
    'write',
    v.object({
      connectionId: v.string(),
      path: CreatePath,
      kind: v.picklist(NODE_KINDS),
      data: Data,
      /** Null inherits the ACL of the nearest existing ancestor, and fails if that is masked or unreadable. */
      acl: v.nullable(v.pipe(v.array(AclShape), v.minLength(1))),
      ttlMs: v.nullable(v.bigint()),
      /** Creates missing parents first, as persistent znodes with the ACL that `inheritAcl` gives. */
      parents: v.boolean(),
      /** The user has agreed to the fallback ACL for parents whose inherited ACL is masked or unreadable. */
      acceptParentFallback: v.optional(v.boolean()),
      /** The ACLs to restore on missing parents. See `restoreParentAcls`. */
      previousParents: v.optional(ParentAcls),
    }),
    v.object({
      path: v.string(),
      stat: StatShape,
      read: ReadInfo,
      createdParents: v.array(v.string()),
      /** The reply was lost, and a matching znode was found afterwards. */
      recovered: v.optional(v.boolean()),
    }),
  ),
  /** Reads what decides the ACLs of a new child of `parent`. `deleted` names a child that is being recreated. */
  'node.createPlan': command(
    'read',
    v.object({ connectionId: v.string(), parent: ZPath, deleted: v.optional(ZPath) }),
    CreatePlan,
  ),
  ...deletionCommands,
  /** Scans the subtree for a rename, up to the size that one transaction can hold. */
  'node.renamePreview': command('read', v.object(at), RenamePreview),
  /**
   * Renames a subtree by copying and deleting it in one transaction. `to` is the full new path, which must have the
   * same parent.
   */
  'node.rename': command('write', v.object({ ...at, to: ZPath }), v.object({ nodes: Count })),
  'acl.read': command('read', v.object(at), AclValue),
  'acl.write': command(
    'write',
    v.object({ ...at, acl: v.pipe(v.array(AclShape), v.minLength(1)), aversion: Version, shown: Shown }),
    AclOutcome,
  ),
  /** Computes the ID of a digest ACL entry: `user:base64(sha1(user:password))`. */
  'acl.digest': command('read', v.object({ user: v.string(), password: v.string() }), v.object({ id: v.string() })),
};

export const nodeEvents = {
  'node.progress': v.object({ jobId: v.string(), done: Count, total: v.nullable(Count) }),
};
