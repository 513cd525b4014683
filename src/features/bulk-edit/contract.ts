/**
 * Defines the calls for bulk edits. The UI reads the znodes, previews each change, and then writes exactly what it
 * previewed.
 */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import { NodeValue } from '../../app/contract/nodes.ts';
import { AclShape, Count, Data, FailureShape, Id64, StatShape, Version, ZPath } from '../../app/contract/shapes.ts';

export const MANY_NODES_MAX = 5_000;
/** The maximum total size of the values that one bulk edit reads. */
export const MANY_BYTES_MAX = 16 * 1024 * 1024;

const upToMany = <S extends v.GenericSchema>(each: S) =>
  v.pipe(v.array(each), v.minLength(1), v.maxLength(MANY_NODES_MAX));

export const OneOfMany = v.variant('kind', [
  v.object({ kind: v.literal('value'), path: ZPath, stat: StatShape, data: Data }),
  v.object({ kind: v.literal('acl'), path: ZPath, stat: StatShape, acl: v.array(AclShape) }),
  /** `beyond` means that the znode was not read because MAX_BULK_EDIT_BYTES had been reached. */
  v.object({ kind: v.picklist(['gone', 'denied', 'beyond']), path: ZPath }),
]);
export type OneOfMany = v.InferOutput<typeof OneOfMany>;

/** A new value, with the version and identity of the znode that the user previewed. */
const ValueChange = v.object({
  path: ZPath,
  data: Data,
  version: v.pipe(Version, v.minValue(0)),
  shown: v.object({ czxid: Id64, ctime: Id64 }),
});
export type ValueChange = v.InferOutput<typeof ValueChange>;

export const ValuesOutcome = v.object({
  /** How many changes were written. They are the first ones of the request. */
  written: Count,
  /** The path under which History lists this operation. */
  path: ZPath,
  /**
   * The znodes that another client changed after the preview. `current` is null for a deleted znode. These znodes and
   * the rest of their transaction were not written.
   */
  changed: v.array(v.object({ path: ZPath, current: v.nullable(NodeValue) })),
  /** The error for the znode that made the server reject a transaction. Nothing in that transaction was written. */
  refused: v.optional(FailureShape),
  /** The error that ended the operation early, such as a lost connection. */
  stopped: v.optional(FailureShape),
  /** The znodes of a transaction whose reply was lost and whose result could not be determined. */
  unconfirmed: v.optional(v.array(ZPath)),
});
export type ValuesOutcome = v.InferOutput<typeof ValuesOutcome>;

export const manyCommands = {
  /**
   * Reads the value or ACL of each znode with limited concurrency. `identities` is the same as in `acl.read`. The call
   * can be cancelled.
   */
  'bulkEdit.read': command(
    'read',
    v.object({ connectionId: v.string(), paths: upToMany(ZPath), part: v.picklist(['value', 'acl']) }),
    v.object({ nodes: v.array(OneOfMany), identities: v.nullable(v.array(v.string())) }),
  ),
  /**
   * Writes the values in one transaction, or in several if they are too large for one. Each write uses the previewed
   * version. The old values are first recorded in History as one operation.
   */
  'bulkEdit.writeValues': command(
    'write',
    v.object({ connectionId: v.string(), changes: upToMany(ValueChange) }),
    ValuesOutcome,
  ),
  /**
   * Sets one ACL on all the znodes, as one History operation. The change is not atomic, because a multi cannot contain
   * setACL. Nothing is written if any znode has changed since the preview. If the server then refuses one znode, the
   * others are still written.
   */
  'bulkEdit.writeAcl': command(
    'write',
    v.object({
      connectionId: v.string(),
      acl: v.pipe(v.array(AclShape), v.minLength(1)),
      nodes: upToMany(v.object({ path: ZPath, aversion: Version, czxid: Id64 })),
    }),
    v.object({ written: Count, path: ZPath, changed: v.array(ZPath), refused: v.array(FailureShape) }),
  ),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof manyCommands> {}
}
