/**
 * Defines the calls with which the ACL editor previews a change. They read a subtree's ACLs and the session's
 * identities.
 */

import * as v from 'valibot';
import { command } from './define.ts';
import { AclShape, ConnectionRef, Count, ZPath } from './shapes.ts';

export const ACL_SCAN_NODES_MAX = 1_000_000;
export const ACL_SCAN_GROUPS_MAX = 5_000;

/** A count of znodes, with the first few of their paths in tree order. */
const PathSample = v.object({ count: Count, paths: v.array(ZPath) });
export type PathSample = v.InferOutput<typeof PathSample>;

export const AclScan = v.object({
  scanned: Count,
  /** One group for each distinct ACL. The order of entries does not matter. */
  groups: v.array(v.object({ acl: v.array(AclShape), ...PathSample.entries })),
  /** Znodes whose digest hashes the server hides, because the session lacks ADMIN. */
  masked: PathSample,
  /** Znodes whose ACL or children the session cannot read. Their descendants are not scanned. */
  unreadable: PathSample,
  /** Znodes in excluded subtrees, in total and for each path. They belong to no other group. */
  excluded: v.object({ count: Count, subtrees: v.array(v.object({ path: ZPath, count: Count })) }),
  /** The limit that ended the scan early, or null if the scan is complete. */
  exceeded: v.nullable(v.picklist(['nodes', 'groups'])),
});
export type AclScan = v.InferOutput<typeof AclScan>;

const Identity = AclShape.entries.id;

export const aclEditorCommands = {
  /**
   * Reads the ACLs of a znode and its descendants in a separate session. Emits `node.progress` and can be cancelled.
   */
  'acl.scan': command(
    'read',
    v.object({ connectionId: v.string(), path: ZPath, jobId: v.string(), excludePaths: v.optional(v.array(ZPath)) }),
    AclScan,
  ),
  /** Returns the identities of the session. `SessionIdentities` describes the fields. */
  'acl.identities': command(
    'read',
    ConnectionRef,
    v.object({ own: v.array(Identity), reported: v.nullable(v.array(Identity)) }),
  ),
};
