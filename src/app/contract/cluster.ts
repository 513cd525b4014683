/** The servers of a connect string, each asked for itself. */

import * as v from 'valibot';
import { command } from './define.ts';
import { ConnectionRef, FailureShape, Id64 } from './shapes.ts';

/** `zooscope` is the embedded server, which reports the ZooKeeper release that it is compatible with. */
const ServerProduct = v.picklist(['zookeeper', 'keeper', 'zooscope']);

export const ServerStatus = v.object({
  /** host:port as in the connect string. */
  server: v.string(),
  /** up: it answered; silent: it listens but told nothing (srvr not allowed, or not serving); down: no connection. */
  reach: v.picklist(['up', 'silent', 'down', 'unknown']),
  /** Why a silent server gave no state, unless it refused `srvr` or has no leader. */
  silence: v.optional(v.picklist(['timeout', 'closed', 'unparsed'])),
  product: v.optional(ServerProduct),
  role: v.nullable(v.picklist(['leader', 'follower', 'observer', 'standalone', 'read-only'])),
  /** Whether it was an observer when it last told its role, now or before. */
  observes: v.boolean(),
  version: v.nullable(v.string()),
  zxid: v.nullable(Id64),
  /** Null for ClickHouse Keeper, whose zxid is a plain counter. */
  epoch: v.nullable(v.number()),
  counter: v.nullable(v.number()),
  /**
   * Transactions that it lacks of what the ensemble had in the round before; in a first round, of the highest zxid that was
   * seen. Null across epochs, where counters do not compare. ClickHouse Keeper reports its own lag, in Raft log entries.
   */
  lag: v.nullable(v.number()),
  /** As the server reports it, ms, since it began. */
  latencyMs: v.nullable(v.object({ min: v.number(), avg: v.number(), max: v.number() })),
  /** The mean since the round before, ms; null where too little was asked of it. */
  recentLatencyMs: v.optional(v.nullable(v.number())),
  /** From here to its answer, ms. */
  roundTripMs: v.nullable(v.number()),
  connections: v.nullable(v.number()),
  outstanding: v.nullable(v.number()),
  nodeCount: v.nullable(v.number()),
  received: v.nullable(v.number()),
  sent: v.nullable(v.number()),
  /** From mntr where it is allowed; null otherwise. */
  watchCount: v.nullable(v.number()),
  ephemerals: v.nullable(v.number()),
  dataBytes: v.nullable(v.number()),
  syncedFollowers: v.nullable(v.number()),
  /** What monitoring needs besides, under the names of mntr. */
  figures: v.optional(v.record(v.string(), v.number())),
  /** What was asked for and not allowed, e.g. "mntr". */
  refused: v.array(v.string()),
  /** The server that this connection's session is on. */
  current: v.boolean(),
  atMs: v.number(),
  failure: v.nullable(FailureShape),
});
export type ServerStatus = v.InferOutput<typeof ServerStatus>;

/** A member that the ensemble's own configuration names. */
export const ClusterMember = v.object({
  id: Id64,
  /** False for an observer. */
  votes: v.boolean(),
  /** Which server of the connect string it is; null when it is none, or that cannot be told. */
  server: v.nullable(v.string()),
  /** null: every vote counts the same. */
  group: v.nullable(Id64),
  weight: Id64,
});
export type ClusterMember = v.InferOutput<typeof ClusterMember>;

export const ClusterStatus = v.object({
  connectionId: v.string(),
  atMs: v.number(),
  servers: v.array(ServerStatus),
  /** As /zookeeper/config named them when a session could read it last; null: not known, or a server alone. */
  members: v.nullable(v.array(ClusterMember)),
  /** Whether the session stood on a server that takes writes. */
  takesWrites: v.boolean(),
  /** Whether the servers that reported their version last were ClickHouse Keeper. It stays set during an outage. */
  isKeeper: v.optional(v.boolean()),
});
export type ClusterStatus = v.InferOutput<typeof ClusterStatus>;

export const clusterCommands = {
  /**
   * For each member whose name is not known here: where it is, as far as the servers tell; empty where they do not. Asks
   * each server once.
   */
  'cluster.places': command('read', ConnectionRef, v.array(v.object({ name: v.string(), address: v.string() }))),
  /** Asks every server once, now. */
  'cluster.status': command('read', ConnectionRef, ClusterStatus),
  /**
   * Starts or stops asking; the answers come by `cluster.changed`. At the interval of the settings and for every
   * figure; `seldom`: some times a minute, and no more than it takes to know who is up.
   */
  'cluster.watch': command(
    'read',
    v.object({ connectionId: v.string(), on: v.boolean(), seldom: v.optional(v.boolean()) }),
    v.null(),
  ),
};

export const clusterEvents = { 'cluster.changed': ClusterStatus };
