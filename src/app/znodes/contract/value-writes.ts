/** Defines the call that writes several values as one change, for Save all and bulk edit. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import {
  CountSchema,
  FailureSchema,
  Int64Schema,
  NodeDataSchema,
  NodePathSchema,
  NodeVersionSchema,
} from '../../shared/contract/shapes.ts';
import { NodeReadResult, SaveIdSchema } from './nodes.ts';

export const MAX_BULK_EDIT_NODES = 5_000;

export const bulkListSchema = <S extends v.GenericSchema>(itemSchema: S) =>
  v.pipe(v.array(itemSchema), v.minLength(1), v.maxLength(MAX_BULK_EDIT_NODES));

/**
 * The new value for one znode. `version` and `shown` hold the version, czxid and ctime that the znode had in the
 * preview.
 */
const BulkValueChange = v.object({
  path: NodePathSchema,
  data: NodeDataSchema,
  version: v.pipe(NodeVersionSchema, v.minValue(0)),
  shown: v.object({ czxid: Int64Schema, ctime: Int64Schema }),
});
export type BulkValueChange = v.InferOutput<typeof BulkValueChange>;

export const BulkWriteOutcome = v.object({
  /**
   * The number of changes that were written. The changes are written in the order of the request, so these are its
   * first entries.
   */
  written: CountSchema,
  /** The znode path that the History view shows for this operation. */
  path: NodePathSchema,
  /**
   * The znodes that another client changed after the preview. `current` is the znode's new state, or null if it was
   * deleted. If a transaction includes one of these znodes, none of its changes are written.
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

export const valueWriteCommands = {
  /**
   * Writes the values in one transaction, or in several if they are too large for one. Each write requires the version
   * that the znode had in the preview. Before writing, the old values are saved in the undo history as one operation.
   */
  'node.writeValues': defineCommand(
    'write',
    v.object({ connectionId: v.string(), changes: bulkListSchema(BulkValueChange), saveId: SaveIdSchema }),
    BulkWriteOutcome,
  ),
};
