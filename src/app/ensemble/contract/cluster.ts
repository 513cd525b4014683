/** Defines the calls that poll the status of each member of an ensemble. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import { ConnectionRefSchema, FailureSchema, Int64Schema } from '../../shared/contract/shapes.ts';

/**
 * The server software: Apache ZooKeeper, ClickHouse Keeper or Zooscope's embedded server. As its version, the embedded
 * server reports the ZooKeeper release that it is compatible with.
 */
const ServerProductSchema = v.picklist(['zookeeper', 'keeper', 'zooscope']);

export const ServerStatus = v.object({
  /** The server's `host:port`, as written in the connect string or derived from the ensemble's configuration. */
  server: v.string(),
  /** Set if the address is a guess, so that no credentials may be sent to it. */
  isGuess: v.optional(v.boolean()),
  /**
   * - `up`: the server reported its status.
   * - `silent`: it accepts connections but reported no status, because it forbids `srvr` or is not serving.
   * - `down`: the connection failed.
   */
  reach: v.picklist(['up', 'silent', 'down', 'unknown']),
  /**
   * If `reach` is `silent`, this says why the server reported no status. The field is absent if the reason is that the
   * server forbids `srvr` or has no leader.
   */
  silence: v.optional(v.picklist(['timeout', 'closed', 'unparsed'])),
  product: v.optional(ServerProductSchema),
  role: v.nullable(v.picklist(['leader', 'follower', 'observer', 'standalone', 'read-only'])),
  /** Whether the server was an observer the last time that it reported a role. */
  observes: v.boolean(),
  version: v.nullable(v.string()),
  zxid: v.nullable(Int64Schema),
  /** The epoch of `zxid`. Null for ClickHouse Keeper, whose zxid is a plain counter. */
  epoch: v.nullable(v.number()),
  counter: v.nullable(v.number()),
  /**
   * The number of transactions that this server is behind the ensemble. Its zxid is compared with the ensemble's zxid
   * from the previous poll. In the first poll, it is compared with the highest zxid of all servers. Null if the two
   * zxids have different epochs. For ClickHouse Keeper, this is the lag that the server reports, in Raft log entries.
   */
  lag: v.nullable(v.number()),
  /** The request latency since the server started, in ms, as the server reports it. */
  latencyMs: v.nullable(v.object({ min: v.number(), avg: v.number(), max: v.number() })),
  /** The mean latency since the previous poll, in ms. Null if the server handled too few requests. */
  recentLatencyMs: v.optional(v.nullable(v.number())),
  /** The time that the server took to reply to this poll, measured on this machine, in ms. */
  roundTripMs: v.nullable(v.number()),
  connections: v.nullable(v.number()),
  outstanding: v.nullable(v.number()),
  nodeCount: v.nullable(v.number()),
  received: v.nullable(v.number()),
  sent: v.nullable(v.number()),
  /** This field and the next three come from `mntr` or the AdminServer. They are null if neither is available. */
  watchCount: v.nullable(v.number()),
  ephemerals: v.nullable(v.number()),
  dataBytes: v.nullable(v.number()),
  syncedFollowers: v.nullable(v.number()),
  /** Additional metrics for health monitoring, keyed by their `mntr` names. */
  figures: v.optional(v.record(v.string(), v.number())),
  /** Set if the metrics come from the AdminServer, because the server refuses `mntr`. */
  usesAdminServer: v.optional(v.boolean()),
  /** The four-letter commands that the server refused, such as "mntr". */
  refused: v.array(v.string()),
  /** Whether this connection's session is connected to this server. */
  current: v.boolean(),
  atMs: v.number(),
  failure: v.nullable(FailureSchema),
});
export type ServerStatus = v.InferOutput<typeof ServerStatus>;

/** A server that is listed in the ensemble's configuration. */
export const ClusterMember = v.object({
  id: Int64Schema,
  /** Whether the member votes. False for an observer. */
  votes: v.boolean(),
  /** The address under which this member appears among the servers. Null if it is not reachable from here. */
  server: v.nullable(v.string()),
  /** The member's group in a hierarchical quorum. Null if all votes have the same weight. */
  group: v.nullable(Int64Schema),
  weight: Int64Schema,
});
export type ClusterMember = v.InferOutput<typeof ClusterMember>;

/** What earlier polls of an open connection found out about a server. */
export const ServerHistory = v.object({
  server: v.string(),
  /** The last status in which the server reported its values. */
  lastReport: v.nullable(ServerStatus),
  /** The latency in recent polls, oldest first. For an idle server, this is its average since it started. */
  latenciesMs: v.array(v.number()),
  /** Null until two consecutive polls have succeeded. */
  requestsPerSecond: v.nullable(v.number()),
});
export type ServerHistory = v.InferOutput<typeof ServerHistory>;

/** The output of `conf` or `mntr`. */
export const CommandReport = v.object({
  /** `disabled` means that the server does not allow the command, and `unavailable` that it sent no usable reply. */
  state: v.picklist(['ok', 'disabled', 'unavailable']),
  entries: v.array(v.object({ key: v.string(), value: v.string() })),
  /** The number of entries that were dropped because the output was too long. */
  omitted: v.number(),
});
export type CommandReport = v.InferOutput<typeof CommandReport>;

export const ServerReports = v.object({ atMs: v.number(), conf: CommandReport, mntr: CommandReport });
export type ServerReports = v.InferOutput<typeof ServerReports>;

export const ClusterStatus = v.object({
  connectionId: v.string(),
  atMs: v.number(),
  servers: v.array(ServerStatus),
  /** The members in /zookeeper/config when it was last read. Null if they are unknown or the server is standalone. */
  members: v.nullable(v.array(ClusterMember)),
  /**
   * The members that are not reachable from here, and whose state is therefore unknown. `attempt` is the result of
   * looking for the member, or null if there was no address to try.
   */
  unreached: v.optional(v.array(v.object({ id: Int64Schema, host: v.string(), attempt: v.nullable(ServerStatus) }))),
  /** The addresses in the connect string that lead to more than one server. They are not among `servers`. */
  balancers: v.optional(v.array(v.string())),
  /** Recent replies through the balancers, if some members are reachable in no other way. */
  balancerReplies: v.optional(v.array(ServerStatus)),
  /** Set while no quorum is seen: the time of the first such poll, and of the last sign of a quorum, if any. */
  outage: v.optional(v.object({ sinceMs: v.number(), lastServingAtMs: v.nullable(v.number()) })),
  /** Whether the session was connected to a server that accepts writes. */
  takesWrites: v.boolean(),
  /**
   * Whether the servers are ClickHouse Keeper, according to their latest replies. The value is kept while no server
   * replies.
   */
  isKeeper: v.optional(v.boolean()),
  /** The last known text of the dynamic configuration. Only open connections have this field and the next. */
  config: v.optional(v.string()),
  history: v.optional(v.array(ServerHistory)),
});
export type ClusterStatus = v.InferOutput<typeof ClusterStatus>;

export const clusterCommands = {
  /**
   * Queries each server once to find the addresses of members whose names do not resolve on this machine. An address is
   * empty if no server reports it.
   */
  'cluster.memberAddresses': defineCommand(
    'read',
    ConnectionRefSchema,
    v.array(v.object({ name: v.string(), address: v.string() })),
  ),
  /** Reads the complete `conf` and `mntr` output of one of the connection's servers, given as `host:port`. */
  'cluster.serverReports': defineCommand(
    'read',
    v.object({ connectionId: v.string(), server: v.string() }),
    ServerReports,
  ),
  /** Polls every server once, immediately. `refresh` also retries the four-letter commands that were refused. */
  'cluster.status': defineCommand(
    'read',
    v.object({ connectionId: v.string(), refresh: v.optional(v.boolean()) }),
    ClusterStatus,
  ),
  /**
   * Starts or stops polling, and emits the results as `cluster.changed`. By default it reads all metrics at the
   * interval in the settings. With `slow`, it only checks which servers are up, a few times a minute. With `idle`,
   * it reads all metrics, but at most every six seconds while no server changes its state.
   */
  'cluster.watch': defineCommand(
    'read',
    v.object({
      connectionId: v.string(),
      on: v.boolean(),
      slow: v.optional(v.boolean()),
      idle: v.optional(v.boolean()),
    }),
    v.null(),
  ),
};

export const clusterEvents = { 'cluster.changed': ClusterStatus };
