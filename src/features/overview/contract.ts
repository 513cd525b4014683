/** Defines the call that detects what an ensemble is used for, from znode names and a few values. */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import { command } from '../../app/contract/define.ts';
import { ConnectionRef, Count, ZPath } from '../../app/contract/shapes.ts';

const found = { path: ZPath };
/** The owner of the first sequential znode in a queue, such as a lock holder or an elected leader. */
const First = v.object({
  /** The owner's name as recorded in the znode, or else the znode's name. */
  who: v.string(),
  /** Whether the znode is ephemeral. A persistent znode remains after its owner has died. */
  ephemeral: v.boolean(),
  /** Whether the znodes follow a library's recipe, or only resemble one. */
  confidence: v.picklist(CONFIDENCE_LEVELS),
});

export const Inhabitant = v.variant('kind', [
  v.object({
    kind: v.literal('locks'),
    ...found,
    /** Up to three locks, starting with the one that has the most waiters. */
    locks: v.array(v.object({ name: v.string(), holder: First, waiting: Count })),
    /** The number of held locks below the path. Null if not all children could be inspected. */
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
  /** Another product, recognised by its znode names. */
  v.object({ kind: v.literal('product'), ...found, product: v.string() }),
]);
export type Inhabitant = v.InferOutput<typeof Inhabitant>;

export const overviewCommands = {
  /** Reads a limited number of well-known paths below the root. It sets no watches. */
  'overview.inhabitants': command(
    'read',
    ConnectionRef,
    v.object({
      inhabitants: v.array(Inhabitant),
      /** The number of children of the root. */
      children: Count,
      /** The inspected paths that this session may not read. */
      unreadable: v.array(ZPath),
    }),
  ),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof overviewCommands> {}
}
