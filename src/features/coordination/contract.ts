/**
 * Defines the calls that detect coordination recipes (locks, elections, semaphores, queues, groups and services) and
 * report their holders and waiters.
 */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import { defineCommand } from '../../app/contract/define.ts';
import { Finding } from '../../app/contract/finding.ts';
import { IncompleteConnectionListReason } from '../sessions/contract.ts';
import { ConnectionRefSchema, CountSchema, Int64Schema, NodePathSchema } from '../../app/contract/shapes.ts';

/** A client that takes part in a recipe, identified by its znode. A field is null if no server reports it. */
export const RecipeParticipantInfo = v.object({
  node: NodePathSchema,
  /** The session that owns the znode. */
  session: v.nullable(Int64Schema),
  /** Whether the znode is persistent, and so outlives the client that created it. */
  lasting: v.nullable(v.boolean()),
  /** The client's address, as `host:port`. */
  address: v.nullable(v.string()),
  /** The server to which the client is connected. */
  server: v.nullable(v.string()),
  connected: v.nullable(v.boolean()),
  /** The time at which the session expires unless the client sends a heartbeat, in Unix ms. */
  expiresAtMs: v.nullable(v.number()),
  /** The client's name, as recorded in its znode. */
  who: v.nullable(v.string()),
  /**
   * The znode's creation time by the servers' clock, in Unix ms, or null if unknown. For a lock holder, this is when it
   * requested the lock, not when it acquired it.
   */
  sinceMs: v.nullable(v.number()),
  /** The requested mode, for a read-write lock. */
  mode: v.nullable(v.picklist(['read', 'write'])),
  /**
   * The address and metadata of a service instance. For an entry in a name table, `id` is the name and `address` holds
   * its addresses.
   */
  instance: v.nullable(
    v.object({
      id: v.string(),
      address: v.string(),
      /** Whether the instance currently accepts requests. */
      enabled: v.boolean(),
      says: v.array(v.object({ name: v.string(), value: v.string() })),
      /** The framework that registered the instance through Curator. */
      framework: v.optional(v.picklist(['Spring Cloud', 'Dubbo'])),
    }),
  ),
});
export type RecipeParticipantInfo = v.InferOutput<typeof RecipeParticipantInfo>;

export const DETECTED_RECIPE_KINDS = [
  'lock',
  'readWriteLock',
  'semaphore',
  'election',
  'lease',
  'barrier',
  'queue',
  'group',
  'service',
  'nameTable',
  'sequence',
] as const;
export const DetectedRecipe = v.object({
  path: NodePathSchema,
  kind: v.picklist(DETECTED_RECIPE_KINDS),
  /**
   * How certain the detection is. It is `confirmed` if the znodes match a known client library's recipe or a product,
   * and `inferred` if they only resemble a recipe.
   */
  confidence: v.picklist(CONFIDENCE_LEVELS),
  /**
   * The product, such as Kafka, that owns these znodes, or null. Only the product's lens (its dedicated inspector)
   * reports problems with them.
   */
  product: v.nullable(v.object({ lens: v.string(), name: v.string(), root: NodePathSchema })),
  /** The library class or product that names its znodes in this way, or null if many do. */
  madeBy: v.nullable(v.string()),
  /** The lock holders, leaders, group members or service providers. The list may be truncated; see `holdersTotal`. */
  holders: v.array(RecipeParticipantInfo),
  holdersTotal: CountSchema,
  /** The waiters in queue order, or the consumers of a service. The list may be truncated; see `waitingTotal`. */
  waiting: v.array(RecipeParticipantInfo),
  waitingTotal: CountSchema,
  /** The maximum number of concurrent holders, or null if the znodes do not show it. */
  limit: v.nullable(CountSchema),
  /** The time at which the lease expires, in Unix ms. */
  untilMs: v.nullable(v.number()),
  /** The average hold time, estimated from the number of znodes ever created here. Null until ten have been created. */
  usualMs: v.nullable(v.number()),
  /** The number that the next sequential znode will get. Present only for a sequence. */
  nextNumber: v.optional(CountSchema),
  /**
   * Details that are present only for a Dubbo interface. For such an interface, `holders` lists only the providers that
   * registered a URL.
   */
  dubbo: v.optional(
    v.object({
      /** The running applications that are mapped to the interface. */
      applications: v.array(v.string()),
      /** The number of instances of these applications, or null if it could not be read. */
      instances: v.nullable(CountSchema),
      /** The confidence that these instances export the interface. */
      exportConfidence: v.picklist(CONFIDENCE_LEVELS),
      /**
       * True if the provider URLs alone determine which provider gets a call. Routing rules, additional application
       * instances or mixed protocols make it false.
       */
      hasPlainRouting: v.boolean(),
    }),
  ),
});
export type DetectedRecipe = v.InferOutput<typeof DetectedRecipe>;

export const RecipeReport = v.object({
  found: v.array(DetectedRecipe),
  findings: v.array(Finding),
  /** The roots of the subtrees that were searched. */
  places: v.array(NodePathSchema),
  /** The znodes that this session is not allowed to read. */
  unreadable: v.array(NodePathSchema),
  unreadableTotal: CountSchema,
  /**
   * The zoo.cfg line that would let the servers report the holders' addresses and connection state. Null if no setting
   * is missing.
   */
  setting: v.nullable(v.string()),
  /**
   * The reason why the servers' lists of connections are incomplete, or null. With incomplete lists, it is unknown
   * whether some participants are connected.
   */
  gap: v.nullable(IncompleteConnectionListReason),
  /**
   * What was examined besides `places`, in a report on the whole tree. Null in a report on one path.
   * - `tree`: every znode.
   * - `ephemerals`: every ephemeral znode that `dump` lists. Queues and persistent lock znodes may be missing.
   * - `partial`: neither, so any recipe outside `places` may be missing.
   */
  coverage: v.nullable(v.picklist(['tree', 'ephemerals', 'partial'])),
  /** The number of requests that the search sent. */
  requests: CountSchema,
  /** Whether the search stopped at its request limit, so that other recipes may exist. */
  more: v.boolean(),
  /** The time of the report, in Unix ms. */
  atMs: v.number(),
});
export type RecipeReport = v.InferOutput<typeof RecipeReport>;

export const coordinationCommands = {
  /**
   * Searches below `path`. If `path` is null, searches the well-known paths, the paths in `also`, and as much of the
   * tree as 1,000 requests allow.
   */
  'coordination.find': defineCommand(
    'read',
    v.object({ connectionId: v.string(), path: v.nullable(NodePathSchema), also: v.optional(v.array(NodePathSchema)) }),
    RecipeReport,
  ),
  /**
   * Reads one recipe with up to 1,000 waiters, or returns null if there is none at `path`. With `watch`, `tree.stale`
   * is emitted when its znodes are created or deleted.
   */
  'coordination.read': defineCommand(
    'read',
    v.object({ connectionId: v.string(), path: NodePathSchema, watch: v.boolean() }),
    v.nullable(RecipeReport),
  ),
  /** Scans every znode below a path in separate sessions. Emits `coordination.progress` and can be cancelled. */
  'coordination.search': defineCommand(
    'read',
    v.object({
      ...ConnectionRefSchema.entries,
      path: NodePathSchema,
      searchId: v.string(),
      nodesPerSecondMax: v.nullable(v.number()),
    }),
    RecipeReport,
  ),
};

export const coordinationEvents = {
  'coordination.progress': v.object({ searchId: v.string(), nodes: CountSchema, found: CountSchema }),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof coordinationCommands> {}
  interface Events extends Readonly<typeof coordinationEvents> {}
}
