/** What an ensemble is used for, as far as names and a few values tell. */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import { command } from '../../app/contract/define.ts';
import { ConnectionRef, Count, ZPath } from '../../app/contract/shapes.ts';

const found = { path: ZPath };
/** Who stands first in a queue of sequential nodes: the holder of a lock, the leader of an election. */
const First = v.object({
  /** What its node says of itself, or else its name. */
  who: v.string(),
  /** The one who is gone is gone with an ephemeral node; another stays until somebody deletes it. */
  ephemeral: v.boolean(),
  /** Whether the znodes follow a library's recipe, or only resemble one. */
  confidence: v.picklist(CONFIDENCE_LEVELS),
});

export const Inhabitant = v.variant('kind', [
  v.object({
    kind: v.literal('locks'),
    ...found,
    /** Up to three, those with the most waiting first. */
    locks: v.array(v.object({ name: v.string(), holder: First, waiting: Count })),
    /** Locks below the path, held or not; null where not all were looked at. */
    held: v.nullable(Count),
  }),
  v.object({ kind: v.literal('election'), ...found, leader: First, standby: Count }),
  v.object({
    kind: v.literal('services'),
    ...found,
    services: v.array(v.object({ name: v.string(), instances: Count })),
    more: Count,
  }),
  v.object({ kind: v.literal('queue'), ...found, waiting: Count }),
  v.object({ kind: v.literal('config'), ...found, entries: Count }),
  /** Another product, by the names of its nodes. */
  v.object({ kind: v.literal('product'), ...found, product: v.string() }),
]);
export type Inhabitant = v.InferOutput<typeof Inhabitant>;

export const overviewCommands = {
  /** Reads well-known paths below the root, a bounded number of them, and leaves no watch. */
  'overview.inhabitants': command(
    'read',
    ConnectionRef,
    v.object({
      inhabitants: v.array(Inhabitant),
      /** Nodes directly below the root. */
      children: Count,
      /** Of those that were looked at. */
      unreadable: v.array(ZPath),
    }),
  ),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof overviewCommands> {}
}
