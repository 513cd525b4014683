/** One change to many nodes: they are read, the view shows each difference, and what was shown is written. */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import { NodeValue } from '../../app/contract/nodes.ts';
import { AclShape, Count, Data, FailureShape, Id64, StatShape, Version, ZPath } from '../../app/contract/shapes.ts';

export const MANY_NODES_MAX = 5_000;
/** Of the values that are read for one change. */
export const MANY_BYTES_MAX = 16 * 1024 * 1024;

const upToMany = <S extends v.GenericSchema>(each: S) =>
  v.pipe(v.array(each), v.minLength(1), v.maxLength(MANY_NODES_MAX));

export const OneOfMany = v.variant('kind', [
  v.object({ kind: v.literal('value'), path: ZPath, stat: StatShape, data: Data }),
  v.object({ kind: v.literal('acl'), path: ZPath, stat: StatShape, acl: v.array(AclShape) }),
  /** beyond: MANY_BYTES_MAX were read before it. */
  v.object({ kind: v.picklist(['gone', 'denied', 'beyond']), path: ZPath }),
]);
export type OneOfMany = v.InferOutput<typeof OneOfMany>;

/** A new value, and the node that it was made for. */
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
  /** What History has of it stands under this path. */
  path: ZPath,
  /** Somebody else changed these (`current` null: deleted) since they were shown: they, and all that was to be written with them, were left. */
  changed: v.array(v.object({ path: ZPath, current: v.nullable(NodeValue) })),
  /** The node for which the server refused a transaction: it, and all that was to be written with it, was left. */
  refused: v.optional(FailureShape),
  /** What ended the operation early, such as a lost connection. */
  stopped: v.optional(FailureShape),
  /** The znodes of a transaction whose reply was lost and whose result could not be determined. */
  unconfirmed: v.optional(v.array(ZPath)),
});
export type ValuesOutcome = v.InferOutput<typeof ValuesOutcome>;

export const manyCommands = {
  /** One request for each node, a few at a time. `identities` of the session, as in `acl.read`. Cancellable. */
  'bulkEdit.read': command(
    'read',
    v.object({ connectionId: v.string(), paths: upToMany(ZPath), part: v.picklist(['value', 'acl']) }),
    v.object({ nodes: v.array(OneOfMany), identities: v.nullable(v.array(v.string())) }),
  ),
  /**
   * Writes all in one transaction, or in several where they are too large for one. Each carries the version that was shown, and
   * is kept in History before; there they are one operation.
   */
  'bulkEdit.writeValues': command(
    'write',
    v.object({ connectionId: v.string(), changes: upToMany(ValueChange) }),
    ValuesOutcome,
  ),
  /**
   * Gives all one ACL, as one operation of History. A `multi` cannot hold `setACL`: nothing is written when one of them is not
   * as it was shown, and one that is refused after that is left while the others are written.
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
