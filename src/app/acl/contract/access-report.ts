/** Defines the report that says who has access to a subtree. It contains no digest hashes. */

import * as v from 'valibot';
import { IncompleteSchema } from '../../shared/contract/completeness.ts';
import { defineCommand } from '../../shared/contract/define.ts';
import { CountSchema, NodePathSchema } from '../../shared/contract/shapes.ts';
import { PathSample } from './acl-editor.ts';

const AccessEntry = v.object({
  /** The scheme and the ID, such as `digest:ann` or `world:anyone`. */
  user: v.string(),
  /** The letters of the permissions, such as `cdrwa`. */
  perms: v.string(),
  /** Numbers the second and further hashes that the subtree has for one digest user. */
  password: v.optional(CountSchema),
});
export type AccessEntry = v.InferOutput<typeof AccessEntry>;

const AccessGroup = v.object({
  acl: v.array(AccessEntry),
  /** Whether the server hid the hashes, so that the znodes may need different passwords. */
  hashesHidden: v.boolean(),
  count: CountSchema,
  /** The znodes of this group whose parent is not in it. */
  topmost: PathSample,
  /** What the report's `user` may do. */
  userPerms: v.optional(v.string()),
});
export type AccessGroup = v.InferOutput<typeof AccessGroup>;

export const AccessReport = v.object({
  path: NodePathSchema,
  /** Set if the groups are limited to those on which this user has a permission. */
  user: v.optional(v.string()),
  scanned: CountSchema,
  groups: v.array(AccessGroup),
  findings: v.object({
    /** Znodes on which everyone has a permission that their parent denies. */
    exposed: PathSample,
    /** Znodes that not everyone can read and write, but that anyone can delete with all their descendants. */
    deletable: PathSample,
  }),
  notes: v.object({ readableSecrets: PathSample, withoutAdmin: PathSample }),
  /** The znodes whose ACL or children the session may not read. Their descendants are not counted. */
  unreadable: PathSample,
  incomplete: IncompleteSchema,
});
export type AccessReport = v.InferOutput<typeof AccessReport>;

export const accessReportCommands = {
  /** Reads the ACLs of a subtree of a connection or a file. Emits `node.progress` and can be cancelled. */
  'acl.report': defineCommand(
    'read',
    v.object({ connectionId: v.string(), path: NodePathSchema, jobId: v.string() }),
    AccessReport,
  ),
};
