/**
 * Defines the calls that detect coordination recipes (locks, elections, semaphores, queues, groups and services) and
 * report their holders and waiters.
 */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import { defineCommand } from '../../app/shared/contract/define.ts';
import { Finding } from '../../app/shared/contract/finding.ts';
import { IncompleteConnectionListReason } from '../sessions/contract.ts';
import { ConnectionRefSchema, CountSchema, Int64Schema, NodePathSchema } from '../../app/shared/contract/shapes.ts';
import { SubscriptionParam } from '../../app/subscriptions/contract/subscriptions.ts';
import { IncompleteSchema } from '../../app/shared/contract/completeness.ts';

/**
 * A client that takes part in a recipe, such as a lock holder or a waiter. It is identified by the znode that it
 * created. A field is null if no server reports that information.
 */
export const RecipeParticipantDetails = v.object({
  node: NodePathSchema,
  /** The session that owns the znode. */
  session: v.nullable(Int64Schema),
  /** Whether the znode is persistent, and so outlives the client that created it. */
  persistent: v.nullable(v.boolean()),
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
   * The address and metadata of a service instance. A znode that maps a name to addresses uses this field too: `id` is
   * then the name, and `address` holds the addresses.
   */
  instance: v.nullable(
    v.object({
      id: v.string(),
      address: v.string(),
      /** Whether the instance currently accepts requests. */
      enabled: v.boolean(),
      metadata: v.array(v.object({ name: v.string(), value: v.string() })),
      /** The framework that registered the instance through Curator. */
      framework: v.optional(v.picklist(['Spring Cloud', 'Dubbo'])),
    }),
  ),
});
export type RecipeParticipantDetails = v.InferOutput<typeof RecipeParticipantDetails>;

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
  /**
   * The library class or product that created the znodes, judging by their names. Null if many libraries use such
   * names.
   */
  madeBy: v.nullable(v.string()),
  /** The lock holders, leaders, group members or service providers. The list may be truncated; see `holdersTotal`. */
  holders: v.array(RecipeParticipantDetails),
  holdersTotal: CountSchema,
  /** The waiters in queue order, or the consumers of a service. The list may be truncated; see `waitingTotal`. */
  waiting: v.array(RecipeParticipantDetails),
  waitingTotal: CountSchema,
  /** The maximum number of concurrent holders, or null if the znodes do not show it. */
  limit: v.nullable(CountSchema),
  /** The time at which the lease expires, in Unix ms. */
  untilMs: v.nullable(v.number()),
  /**
   * The average time for which the lock is held. It is estimated from the number of children ever created under the
   * lock's path, and is null until there have been ten.
   */
  usualMs: v.nullable(v.number()),
  /** The number that the next sequential znode will get. Present only if the recipe is an id generator. */
  nextNumber: v.optional(CountSchema),
  /**
   * Details that are present only for a Dubbo interface. For such an interface, `holders` lists only the providers that
   * registered a URL.
   */
  dubbo: v.optional(
    v.object({
      /** The names of the running applications that Dubbo's service mapping lists for this interface. */
      applications: v.array(v.string()),
      /** The total number of instances of the applications in `applications`, or null if it could not be read. */
      instances: v.nullable(CountSchema),
      /** How certain it is that the instances counted in `instances` really provide this Dubbo interface. */
      exportConfidence: v.picklist(CONFIDENCE_LEVELS),
      /**
       * Whether the Dubbo provider URLs are enough to determine which provider receives a call. It is false if there
       * are routing rules, additional application instances or mixed protocols.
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
  scannedPaths: v.array(NodePathSchema),
  /** The znodes that this session is not allowed to read. */
  unreadable: v.array(NodePathSchema),
  unreadableTotal: CountSchema,
  /**
   * A line that is missing from zoo.cfg, or null if none is missing. With this line, the servers would report the
   * address and connection state of each lock holder.
   */
  setting: v.nullable(v.string()),
  /**
   * The reason why the servers' lists of connections are incomplete, or null. With incomplete lists, it is unknown
   * whether some participants are connected.
   */
  gap: v.nullable(IncompleteConnectionListReason),
  /**
   * How much of the tree was searched in addition to the subtrees in `scannedPaths`. Null if the search was limited to one
   * path.
   * - `tree`: every znode.
   * - `ephemerals`: every ephemeral znode that `dump` lists. Queues and persistent lock znodes may be missing.
   * - `partial`: only a part of the tree. Any recipe outside `scannedPaths` may be missing.
   */
  coverage: v.nullable(v.picklist(['tree', 'ephemerals', 'partial'])),
  /** The number of requests that the search sent. */
  requests: CountSchema,
  /** Whether a limit cut the search short below one of `scannedPaths`. The command line then exits with 1. */
  more: v.boolean(),
  /** All reasons why recipes may be missing, also those that affect only the rest of the tree. */
  incomplete: IncompleteSchema,
  /** The time of the report, in Unix ms. */
  atMs: v.number(),
});
export type RecipeReport = v.InferOutput<typeof RecipeReport>;

const subscribedReadEntries = {
  connectionId: v.string(),
  subscription: SubscriptionParam,
  /** How long a subscription reuses the replies to four-letter commands. A large ensemble extends this time. */
  sessionsMaxAgeMs: v.optional(v.number()),
};

export const coordinationCommands = {
  /**
   * Searches below `path`. If `path` is null, searches the well-known paths, the paths in `also`, and as much of the
   * tree as 1,000 requests allow.
   */
  'coordination.find': defineCommand(
    'read',
    v.object({ ...subscribedReadEntries, path: v.nullable(NodePathSchema), also: v.optional(v.array(NodePathSchema)) }),
    RecipeReport,
  ),
  /**
   * Reads the recipe at `path`, such as a lock, with up to 1,000 of its waiters. Returns null if there is no recipe at
   * that path. A subscription fails with NoNode or NoAuth if the path is missing or unreadable.
   */
  'coordination.read': defineCommand(
    'read',
    v.object({ ...subscribedReadEntries, path: NodePathSchema }),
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

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof coordinationCommands> {}
  interface Events extends Readonly<typeof coordinationEvents> {}
}
