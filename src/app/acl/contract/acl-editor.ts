/**
 * Defines the calls with which the ACL editor previews a change. They read a subtree's ACLs and the session's
 * identities.
 */

import * as v from 'valibot';
import { SessionIdentitiesSchema } from '../../shared/contract/session-identities.ts';
import { defineCommand } from '../../shared/contract/define.ts';
import { AclSchema, ConnectionRefSchema, CountSchema, NodePathSchema } from '../../shared/contract/shapes.ts';

export const MAX_ACL_SCAN_NODES = 1_000_000;
export const MAX_ACL_SCAN_GROUPS = 5_000;
export const MAX_PATHS_PER_ACL_GROUP = 200;
/** The limit on the paths that all ACL groups list together. Beyond it, each further group lists only its first path. */
export const MAX_ACL_SCAN_PATHS = 20_000;

/** A count of znodes, with the first few of their paths in tree order. */
export const PathSample = v.object({ count: CountSchema, paths: v.array(NodePathSchema) });
export type PathSample = v.InferOutput<typeof PathSample>;

export const AclScanResult = v.object({
  scanned: CountSchema,
  /** The scanned znodes, grouped by ACL. Two ACLs count as equal if they have the same entries in any order. */
  groups: v.array(v.object({ acl: v.array(AclSchema), ...PathSample.entries })),
  /**
   * The znodes whose ACL is only partly visible. The server hides the hashes of digest ids if the session lacks ADMIN
   * permission.
   */
  masked: PathSample,
  /** Znodes whose ACL or children the session cannot read. Their descendants are not scanned. */
  unreadable: PathSample,
  /**
   * The number of znodes in excluded subtrees, in total and for each excluded path. These znodes are not counted in any
   * group.
   */
  excluded: v.object({ count: CountSchema, subtrees: v.array(v.object({ path: NodePathSchema, count: CountSchema })) }),
  /** The limit that ended the scan early, or null if the scan is complete. */
  exceeded: v.nullable(v.picklist(['nodes', 'groups'])),
});
export type AclScanResult = v.InferOutput<typeof AclScanResult>;

export const aclEditorCommands = {
  /**
   * Reads the ACLs of a znode and its descendants in a separate session. Emits `node.progress` and can be cancelled.
   */
  'acl.scan': defineCommand(
    'read',
    v.object({
      connectionId: v.string(),
      path: NodePathSchema,
      jobId: v.string(),
      excludePaths: v.optional(v.array(NodePathSchema)),
    }),
    AclScanResult,
  ),
  /** Returns the identities of the session. `SessionIdentities` describes the fields. */
  'acl.identities': defineCommand('read', ConnectionRefSchema, SessionIdentitiesSchema),
};
