/**
 * Defines the calls for bulk edits. The UI reads the znodes, previews each change, and then writes exactly what it
 * previewed.
 */

import * as v from 'valibot';
import { defineCommand } from '../../app/shared/contract/define.ts';
import { bulkListSchema } from '../../app/znodes/contract/value-writes.ts';
import {
  AclSchema,
  CountSchema,
  NodeDataSchema,
  FailureSchema,
  Int64Schema,
  StatSchema,
  NodeVersionSchema,
  NodePathSchema,
} from '../../app/shared/contract/shapes.ts';

/** The maximum total size of the values that one bulk edit reads. */
export const MAX_BULK_EDIT_BYTES = 16 * 1024 * 1024;

export const BulkEditNode = v.variant('kind', [
  v.object({ kind: v.literal('value'), path: NodePathSchema, stat: StatSchema, data: NodeDataSchema }),
  v.object({ kind: v.literal('acl'), path: NodePathSchema, stat: StatSchema, acl: v.array(AclSchema) }),
  /** A znode that could not be read. `beyond` means that the total size had already reached MAX_BULK_EDIT_BYTES. */
  v.object({ kind: v.picklist(['gone', 'denied', 'beyond']), path: NodePathSchema }),
]);
export type BulkEditNode = v.InferOutput<typeof BulkEditNode>;

export const bulkEditCommands = {
  /**
   * Reads the value or the ACL of each znode, with limited concurrency. The result's `identities` field has the same
   * meaning as in the `acl.read` call. The call can be cancelled.
   */
  'bulkEdit.read': defineCommand(
    'read',
    v.object({ connectionId: v.string(), paths: bulkListSchema(NodePathSchema), part: v.picklist(['value', 'acl']) }),
    v.object({ nodes: v.array(BulkEditNode), identities: v.nullable(v.array(v.string())) }),
  ),
  /**
   * Sets the same ACL on all the given znodes, and records this as one operation in the History view. First, the znodes
   * are compared with the preview, and nothing is written if any has changed. The writes are not atomic, because a
   * multi cannot contain setACL. If the server rejects one write, the other znodes are still written.
   */
  'bulkEdit.writeAcl': defineCommand(
    'write',
    v.object({
      connectionId: v.string(),
      acl: v.pipe(v.array(AclSchema), v.minLength(1)),
      nodes: bulkListSchema(v.object({ path: NodePathSchema, aversion: NodeVersionSchema, czxid: Int64Schema })),
    }),
    v.object({
      written: CountSchema,
      path: NodePathSchema,
      changed: v.array(NodePathSchema),
      refused: v.array(FailureSchema),
      /** The number of writes whose reply was lost, and whose result could not be determined. */
      unconfirmed: CountSchema,
      /** The error that ended the operation early, such as a lost connection. */
      stopped: v.optional(FailureSchema),
    }),
  ),
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof bulkEditCommands> {}
}
