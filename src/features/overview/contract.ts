/** Defines the call that detects what an ensemble is used for, from znode names and a few values. */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import { IncompleteSchema } from '../../app/shared/contract/completeness.ts';
import { defineCommand } from '../../app/shared/contract/define.ts';
import { ConnectionRefSchema, CountSchema, NodePathSchema } from '../../app/shared/contract/shapes.ts';

const pathField = { path: NodePathSchema };
/** Describes the client that is first in a wait queue, such as a lock holder or an elected leader. */
const FirstInQueueSchema = v.object({
  /** The owner's name as recorded in the znode, or else the znode's name. */
  who: v.string(),
  /** Whether the znode is ephemeral. A persistent znode remains after its owner has died. */
  ephemeral: v.boolean(),
  /**
   * The confidence that a client library's recipe, such as Curator's, created these znodes. Other znodes may look
   * similar by coincidence.
   */
  confidence: v.picklist(CONFIDENCE_LEVELS),
});

export const DetectedUsage = v.variant('kind', [
  v.object({
    kind: v.literal('locks'),
    ...pathField,
    /** Up to three locks, starting with the one that has the most waiters. */
    locks: v.array(v.object({ name: v.string(), holder: FirstInQueueSchema, waiting: CountSchema })),
    /** The number of held locks below the path. Null if some children could not be inspected. */
    held: v.nullable(CountSchema),
  }),
  v.object({ kind: v.literal('election'), ...pathField, leader: FirstInQueueSchema, standby: CountSchema }),
  v.object({
    kind: v.literal('services'),
    ...pathField,
    /** The first services. `instances` is null if they could not be counted. */
    services: v.array(v.object({ name: v.string(), instances: v.nullable(CountSchema) })),
    more: CountSchema,
    /** Present if Dubbo has registered every sampled instance. */
    isDubbo: v.optional(v.literal(true)),
  }),
  v.object({ kind: v.literal('queue'), ...pathField, waiting: CountSchema }),
  v.object({ kind: v.literal('config'), ...pathField, entries: CountSchema }),
  /** An application that uses ZooKeeper, such as Kafka, recognised by its znode names. */
  v.object({ kind: v.literal('product'), ...pathField, product: v.string() }),
]);
export type DetectedUsage = v.InferOutput<typeof DetectedUsage>;

export const overviewCommands = {
  /**
   * Detects what the ensemble is used for, such as locks, elections or Kafka. It reads only a limited number of
   * well-known paths, and sets no watches.
   */
  'overview.detectUsages': defineCommand(
    'read',
    ConnectionRefSchema,
    v.object({
      usages: v.array(DetectedUsage),
      /** The number of children of the root. */
      children: CountSchema,
      /** The inspected paths that this session may not read. */
      unreadable: v.array(NodePathSchema),
      incomplete: IncompleteSchema,
    }),
  ),
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof overviewCommands> {}
}
