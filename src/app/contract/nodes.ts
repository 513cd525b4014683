/** The tree and its nodes: listing, reading, writing, ACLs. */

import * as v from 'valibot';
import { command } from './define.ts';
import { deletionCommands } from './deletion.ts';
import { AclShape, Bytes, Count, CreatePath, Data, Id64, ReadInfo, StatShape, Version, ZPath } from './shapes.ts';

export { DeleteOutcome, DeletePreview } from './deletion.ts';

const at = { connectionId: v.string(), path: ZPath };

/** Names are the jute vector as the server sent it (count, then length and UTF-8 of each): one copy, no parsing here. */
export const Children = v.variant('kind', [
  v.object({ kind: v.literal('listed'), count: Count, names: Bytes, stat: StatShape, read: ReadInfo }),
  /** More children than the caller would take unasked; nothing was listed. */
  v.object({ kind: v.literal('wide'), count: Count, stat: StatShape, read: ReadInfo }),
]);
export type Children = v.InferOutput<typeof Children>;

/** A row's stat, or why there is none (NoNode, NoAuth, ...). */
export const RowStat = v.object({
  stat: v.nullable(StatShape),
  /** A locked node: its data or children cannot be read by this session. Null when that is not known. */
  locked: v.nullable(v.boolean()),
  error: v.nullable(v.string()),
});
export type RowStat = v.InferOutput<typeof RowStat>;

/** A node in a line of a list. */
export const Brief = v.object({
  ...RowStat.entries,
  value: v.variant('kind', [
    /** In one line, cut where it is too long for that. */
    v.object({
      kind: v.literal('text'),
      text: v.string(),
      /** The same with its secrets dotted out, where it has any. */
      masked: v.optional(v.string()),
    }),
    /** none: null or empty; long: not read, its length says enough; denied: not to be read by this session. */
    v.object({ kind: v.picklist(['none', 'binary', 'long', 'denied']) }),
  ]),
  /** What the value was found in, as in `base64 › gzip`. */
  layers: v.optional(v.string()),
});
export type Brief = v.InferOutput<typeof Brief>;

export const NodeValue = v.object({
  path: ZPath,
  data: Data,
  stat: StatShape,
  read: ReadInfo,
  /** The source does not tell it: of the stat, only the sizes count. */
  noStat: v.optional(v.literal(true)),
  /** The server had caught up with the leader when it was read. */
  newest: v.optional(v.literal(true)),
});
export type NodeValue = v.InferOutput<typeof NodeValue>;

export const WriteOutcome = v.variant('kind', [
  v.object({ kind: v.literal('written'), stat: StatShape, read: ReadInfo }),
  /** The version did not match: what stands there now. Nothing was written. */
  v.object({ kind: v.literal('conflict'), current: NodeValue }),
  /** The node is gone. Nothing was written. */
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

/** What takes another name with a node. */
export const RenamePreview = v.object({
  /** With the node itself. */
  nodes: Count,
  /** They belong to their sessions, and go. */
  ephemerals: Count,
  /** It is ephemeral itself: it has its name for good. */
  itself: v.boolean(),
  /** This session cannot read them, and so not copy them. */
  unreadable: Count,
  /** Small enough for one transaction; else it takes a job. */
  atOnce: v.boolean(),
});
export type RenamePreview = v.InferOutput<typeof RenamePreview>;

export const RIGHTS = ['create', 'delete', 'read', 'write', 'admin'] as const;
/** What this session may do, as far as its identities are known; null: cannot be told. */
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
  /** This session's identities, `scheme:id`; null when the server cannot tell (before 3.7). */
  identities: v.nullable(v.array(v.string())),
  /** Digest ids came back masked (no ADMIN): saving would destroy them, so it is refused. */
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
  /** Null if the session may not read it. */
  ancestorAcl: v.nullable(v.array(AclShape)),
  /** The missing parents, topmost first. */
  missing: v.array(ZPath),
  /** See `SessionIdentities` in model/acl-rights.ts. */
  identities: v.object({ own: v.array(AclShape.entries.id), reported: v.nullable(v.array(AclShape.entries.id)) }),
  /** The ACL of the deleted znode when it was last read. */
  lastKnown: v.nullable(v.object({ acl: v.array(AclShape), czxid: Id64, aversion: Version })),
  /** The last ACLs that were read from the missing parents of the deleted znode. */
  previousParents: v.optional(ParentAcls),
});
export type CreatePlan = v.InferOutput<typeof CreatePlan>;

/** Which node was shown. Its versions do not tell it from one that was made in its place, or from another ensemble's. */
const Shown = v.optional(v.object({ czxid: Id64, ctime: Id64 }));

export const nodeCommands = {
  /** One getChildren2, or one exists when the node is wider than `wideAbove`. `watch` leaves a child watch with it. */
  'tree.children': command('read', v.object({ ...at, wideAbove: v.nullable(Count), watch: v.boolean() }), Children),
  /** Nodes at and below a path, by one request; null where the source cannot count them. */
  'tree.countNodes': command(
    'read',
    v.object({ connectionId: v.string(), path: ZPath }),
    v.object({ nodes: v.nullable(Count) }),
  ),
  /** Stats of the rows on screen, pipelined, in the order asked; cancellable. At most 500 at once. */
  'tree.stats': command(
    'read',
    v.object({ connectionId: v.string(), paths: v.pipe(v.array(ZPath), v.maxLength(500)) }),
    v.array(RowStat),
  ),
  /** The same with the values, where they are short. At most 100 at once. */
  'node.briefs': command(
    'read',
    v.object({ connectionId: v.string(), paths: v.pipe(v.array(ZPath), v.maxLength(100)) }),
    v.array(Brief),
  ),
  /**
   * Data and Stat. `watch` leaves a data watch with it. An ordinary read is answered by the connected server with what
   * it has; before the `newest` one it catches up with the leader (sync), which a server without a quorum cannot.
   */
  'node.read': command('read', v.object({ ...at, watch: v.boolean(), newest: v.optional(v.boolean()) }), NodeValue),
  'node.stat': command('read', v.object(at), v.nullable(v.object({ stat: StatShape, read: ReadInfo }))),
  /** `version`: the one that was shown. -1 (any) is refused: an overwrite sends the version of the conflict. */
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
  /** Looks at the subtree, as far as one transaction could hold it. */
  'node.renamePreview': command('read', v.object(at), RenamePreview),
  /** Copies and deletes in one transaction; `to`: the whole new path, below the same parent. */
  'node.rename': command('write', v.object({ ...at, to: ZPath }), v.object({ nodes: Count })),
  'acl.read': command('read', v.object(at), AclValue),
  'acl.write': command(
    'write',
    v.object({ ...at, acl: v.pipe(v.array(AclShape), v.minLength(1)), aversion: Version, shown: Shown }),
    AclOutcome,
  ),
  /** `user:base64(sha1(user:password))` for a digest entry. */
  'acl.digest': command('read', v.object({ user: v.string(), password: v.string() }), v.object({ id: v.string() })),
};

export const nodeEvents = {
  'node.progress': v.object({ jobId: v.string(), done: Count, total: v.nullable(Count) }),
};
