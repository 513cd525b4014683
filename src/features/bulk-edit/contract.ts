/**
 * Defines the calls for bulk edits. The UI reads the znodes, previews each change, and then writes exactly what it
 * previewed.
 */

import * as v from 'valibot';
import { defineCommand } from '../../app/contract/define.ts';
import { NodeReadResult } from '../../app/contract/nodes.ts';
import {
  AclSchema,
  CountSchema,
  NodeDataSchema,
  FailureSchema,
  Int64Schema,
  StatSchema,
  NodeVersionSchema,
  NodePathSchema,
} from '../../app/contract/shapes.ts';

export const MAX_BULK_EDIT_NODES = 5_000;
/** The maximum total size of the values that one bulk edit reads. */
export const MAX_BULK_EDIT_BYTES = 16 * 1024 * 1024;

const bulkListSchema = <S extends v.GenericSchema>(itemSchema: S) =>
  v.pipe(v.array(itemSchema), v.minLength(1), v.maxLength(MAX_BULK_EDIT_NODES));

export const BulkEditNode = v.variant('kind', [
  v.object({ kind: v.literal('value'), path: NodePathSchema, stat: StatSchema, data: NodeDataSchema }),
  v.object({ kind: v.literal('acl'), path: NodePathSchema, stat: StatSchema, acl: v.array(AclSchema) }),
  /** A znode that could not be read. `beyond` means that the total size had already reached MAX_BULK_EDIT_BYTES. */
  v.object({ kind: v.picklist(['gone', 'denied', 'beyond']), path: NodePathSchema }),
]);
export type BulkEditNode = v.InferOutput<typeof BulkEditNode>;

/** A new value, with the version and identity of the znode that the user previewed. */
const BulkValueChange = v.object({
  path: NodePathSchema,
  data: NodeDataSchema,
  version: v.pipe(NodeVersionSchema, v.minValue(0)),
  shown: v.object({ czxid: Int64Schema, ctime: Int64Schema }),
});
export type BulkValueChange = v.InferOutput<typeof BulkValueChange>;

export const BulkWriteOutcome = v.object({
  /** How many changes were written. They are the first ones of the request. */
  written: CountSchema,
  /** The path under which History lists this operation. */
  path: NodePathSchema,
  /**
   * The znodes that another client changed after the preview. `current` is null for a deleted znode. A transaction that
   * contains one of these znodes is not written at all.
   */
  changed: v.array(v.object({ path: NodePathSchema, current: v.nullable(NodeReadResult) })),
  /**
   * The error with which the server rejected a transaction, such as NoAuth. Nothing in that transaction was written.
   */
  refused: v.optional(FailureSchema),
  /** The error that ended the operation early, such as a lost connection. */
  stopped: v.optional(FailureSchema),
  /** The znodes of a transaction whose reply was lost and whose result could not be determined. */
  unconfirmed: v.optional(v.array(NodePathSchema)),
});
export type BulkWriteOutcome = v.InferOutput<typeof BulkWriteOutcome>;

export const bulkEditCommands = {
  /**
   * Reads the value or ACL of each znode with limited concurrency. `identities` is the same as in `acl.read`. The call
   * can be cancelled.
   */
  'bulkEdit.read': defineCommand(
    'read',
    v.object({ connectionId: v.string(), paths: bulkListSchema(NodePathSchema), part: v.picklist(['value', 'acl']) }),
    v.object({ nodes: v.array(BulkEditNode), identities: v.nullable(v.array(v.string())) }),
  ),
  /**
   * Writes the values in one transaction, or in several if they are too large for one. Each write uses the previewed
   * version. The old values are first recorded in History as one operation.
   */
  'bulkEdit.writeValues': defineCommand(
    'write',
    v.object({ connectionId: v.string(), changes: bulkListSchema(BulkValueChange) }),
    BulkWriteOutcome,
  ),
  /**
   * Sets one ACL on all the znodes, as one History operation. The change is not atomic, because a multi cannot contain
   * setACL. Nothing is written if any znode has changed since the preview. If the server then refuses one znode, the
   * others are still written.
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
    }),
  ),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof bulkEditCommands> {}
}
