/**
 * Defines the calls that list an ensemble's client sessions, with their servers, ephemeral znodes, watches and expiry
 * times.
 */

import * as v from 'valibot';
import { defineCommand } from '../../app/shared/contract/define.ts';
import {
  ConnectionRefSchema,
  CountSchema,
  Int64Schema,
  StatSchema,
  NodePathSchema,
} from '../../app/shared/contract/shapes.ts';
import { IncompleteSchema } from '../../app/shared/contract/completeness.ts';
import { recordingCommands } from './contract/recording.ts';

export const MAX_APPLICATION_PATHS = 50;

/**
 * The reason why the servers' connection lists may be incomplete, so that an unlisted session may still be connected:
 * - `noList`: a server did not list its connections, or its reply could not be parsed.
 * - `otherPort`: a server counts more connections than it lists, and may have a second client port.
 * - `membersUnknown`: the ensemble's member list could not be read.
 * - `membersMissing`: a member is not reachable from here.
 */
export const IncompleteConnectionListReason = v.picklist(['noList', 'otherPort', 'membersUnknown', 'membersMissing']);
export type IncompleteConnectionListReason = v.InferOutput<typeof IncompleteConnectionListReason>;

export const SessionLastSeen = v.object({
  address: v.string(),
  server: v.string(),
  who: v.nullable(v.string()),
  /** The time at which the session was last seen at this address. */
  atMs: v.number(),
});
export type SessionLastSeen = v.InferOutput<typeof SessionLastSeen>;

export const ClientSession = v.object({
  session: Int64Schema,
  /**
   * A name derived from the session's ephemeral znodes, such as `Kafka broker 2` or `worker-3`. Null if they suggest
   * none.
   */
  who: v.nullable(v.string()),
  /** Whether `who` is a guess from the path of a znode. Such a name is labelled as inferred. */
  whoFromPath: v.boolean(),
  /** The client's address, such as `10.0.5.17:40112`. Null if it is disconnected or no server reports it. */
  address: v.nullable(v.string()),
  /** The client's host according to the data of one of its ephemeral znodes, or null if the data names no host. */
  hostFromData: v.nullable(v.string()),
  /** The server to which the client is connected, as `host:port` from the connect string. */
  server: v.nullable(v.string()),
  /**
   * The server that created the session, taken from the first byte of the session ID. The client may have moved since.
   */
  originServer: v.nullable(v.string()),
  /**
   * Whether the session is connected to a server. Null if this is unknown, because the servers' connection lists may be
   * incomplete.
   */
  connected: v.nullable(v.boolean()),
  /** The time at which the connection was established, in Unix ms by the server's clock. */
  sinceMs: v.nullable(v.number()),
  /** The server's abbreviation for the last operation, such as GETD. */
  lastOperation: v.nullable(v.string()),
  /** The number of requests on this connection, including pings. */
  requests: v.nullable(CountSchema),
  /** The request rate since the previous poll. Null in the first poll. */
  perSecond: v.nullable(v.number()),
  timeoutMs: v.nullable(v.number()),
  /** The time at which the session expires unless the client sends a heartbeat, in Unix ms by this machine's clock. */
  expiresAtMs: v.nullable(v.number()),
  /** The number of the session's ephemeral znodes, or null if unknown. */
  ephemerals: v.nullable(CountSchema),
  /**
   * Whether `ephemerals` is the complete count. It is false if only a part of the tree was read, and the session may
   * then own more ephemeral znodes.
   */
  countsAllEphemerals: v.boolean(),
  /** The sorted paths of some of the session's ephemeral znodes. */
  nodes: v.array(v.string()),
  /** The number of the session's data watches when watches were last listed. Null if that list does not cover it. */
  watches: v.nullable(CountSchema),
  /** Where this app last saw the session. Null if it is connected or was never seen. */
  last: v.nullable(SessionLastSeen),
  /** Whether this is the session of the app's own connection. */
  own: v.boolean(),
  /** Set for every session of this app, such as that of a console or a job. */
  isZooscope: v.optional(v.literal(true)),
});
export type ClientSession = v.InferOutput<typeof ClientSession>;

export const ServerConnectionSummary = v.object({
  server: v.string(),
  /** The number of client connections, including this app's. Null if the server does not respond. */
  connections: v.nullable(CountSchema),
  /**
   * How the server's list of connections was obtained: with the `cons` command or from the AdminServer. Null if the
   * server provided no list.
   */
  listSource: v.nullable(v.picklist(['cons', 'adminServer'])),
  /** The number of data watches on the server, or null if it does not report them. */
  watches: v.nullable(CountSchema),
  /** The four-letter commands that the server does not allow. */
  refused: v.array(v.string()),
});
export type ServerConnectionSummary = v.InferOutput<typeof ServerConnectionSummary>;

export const SessionsReport = v.object({
  connectionId: v.string(),
  atMs: v.number(),
  servers: v.array(ServerConnectionSummary),
  /** Whether `servers` has the number of connections of every member. */
  countsAllConnections: v.boolean(),
  /** The sessions, with disconnected ones first and then the busiest. */
  sessions: v.array(ClientSession),
  /** The number of known sessions that were omitted because the list is too long. */
  more: CountSchema,
  /**
   * How the owners of ephemeral znodes were determined.
   * - `servers`: from the `dump` command, which lists all ephemeral znodes.
   * - `reading`: by reading the znodes below the paths in `scannedPaths`.
   * - null: the owners are unknown, because no server reports them and the session is not connected.
   */
  nodesBy: v.nullable(v.picklist(['servers', 'reading'])),
  scannedPaths: v.array(NodePathSchema),
  /** The time of the scan, whose result later polls reuse. Null if the servers listed the owners in this poll. */
  scannedAtMs: v.nullable(v.number()),
  /** Why some owners of ephemeral znodes may be missing. `gap` says the same for the connections. */
  incomplete: IncompleteSchema,
  /** Whether the tree should now be scanned with `sessions.scan`, and is small enough to do so without asking. */
  isScanDue: v.boolean(),
  /** The number of znodes in the ensemble, or null if no server reports it. */
  nodeCount: v.nullable(CountSchema),
  /** The number of ephemeral znodes if they are too many to list without asking, and null otherwise. */
  manyEphemerals: v.nullable(CountSchema),
  gap: v.nullable(IncompleteConnectionListReason),
  /** Whether `sessions` is complete. If it is, a session that is missing from it has ended. */
  listsAllSessions: v.boolean(),
  /** The time at which watches were last listed, or null if they have not been. */
  watchesAtMs: v.nullable(v.number()),
  /** The zoo.cfg line that would make the missing information available. Null if nothing is missing. */
  setting: v.nullable(v.string()),
});
export type SessionsReport = v.InferOutput<typeof SessionsReport>;

/** The sessions that own and watch a znode. */
export const ZnodeOwnerAndWatchers = v.object({
  path: NodePathSchema,
  stat: StatSchema,
  /** The session that owns the znode, or null if the znode is not ephemeral. */
  owner: v.nullable(ClientSession),
  /** The sessions that watch the znode's data, or null if no server reports them. */
  watchers: v.nullable(v.array(ClientSession)),
  /** Whether every member of the ensemble listed its watches. */
  listsAllWatchers: v.boolean(),
  /** The reason why the owner's connection state is unknown, or null if it is known. */
  gap: v.nullable(IncompleteConnectionListReason),
  /** The zoo.cfg line that would make the missing information available. Null if nothing is missing. */
  setting: v.nullable(v.string()),
});
export type ZnodeOwnerAndWatchers = v.InferOutput<typeof ZnodeOwnerAndWatchers>;

/** The number of a session's watches below a znode, at any depth. */
const WatchedSubtreeSchema = v.object({ path: v.string(), watches: CountSchema });
export type WatchedSubtree = v.InferOutput<typeof WatchedSubtreeSchema>;

const SessionPathsSchema = v.object({
  nodes: v.array(v.string()),
  watched: v.nullable(v.array(v.string())),
  /** The subtrees with most of the session's watches, largest first. Absent if `watched` is null. */
  watchedSubtrees: v.optional(v.array(WatchedSubtreeSchema)),
});
export type SessionPaths = v.InferOutput<typeof SessionPathsSchema>;

export const sessionsCommands = {
  ...recordingCommands,
  /**
   * Lists the sessions by querying every server once.
   *
   * If no server reports the owners of ephemeral znodes, the call finds the owners by reading up to a few hundred
   * znodes below well-known paths. The result of that scan is cached, and the scan is repeated only if `rescan` is true.
   * Without `rescan`, the call is a poll, which returns the previous report while it exceeds the budget.
   *
   * @property applicationPaths Further paths to scan. The scan is repeated when they change.
   */
  'sessions.list': defineCommand(
    'read',
    v.object({
      connectionId: v.string(),
      rescan: v.optional(v.boolean()),
      applicationPaths: v.optional(v.pipe(v.array(NodePathSchema), v.maxLength(MAX_APPLICATION_PATHS))),
    }),
    SessionsReport,
  ),
  /**
   * Finds the owners of all ephemeral znodes, with `dump` or else by reading the whole tree, and keeps them for later
   * `sessions.list` calls. It emits `sessions.progress`. A cancelled scan keeps the owners that it has found.
   *
   * @property isConfirmed Whether the user asked for the scan. Otherwise it stops at the limit for automatic scans.
   */
  'sessions.scan': defineCommand('read', v.object({ connectionId: v.string(), isConfirmed: v.boolean() }), v.null()),
  /** Lists all watches on all servers. This can slow the servers down, so call it only on the user's request. */
  'sessions.watches': defineCommand(
    'read',
    ConnectionRefSchema,
    v.object({ watches: CountSchema, incomplete: IncompleteSchema }),
  ),
  /** Returns up to 1,000 ephemeral znodes and 1,000 watched paths of a session, from the last poll. */
  'sessions.paths': defineCommand(
    'read',
    v.object({ connectionId: v.string(), session: Int64Schema }),
    SessionPathsSchema,
  ),
  /** Returns where an ended session was last seen, or null if it was not seen in the past week. */
  'sessions.remembered': defineCommand(
    'read',
    v.object({ connectionId: v.string(), session: Int64Schema }),
    v.nullable(SessionLastSeen),
  ),
  /**
   * Finds the owner of a znode. With `watchers`, it also queries every server for the znode's watchers, which can slow
   * them down.
   */
  'sessions.who': defineCommand(
    'read',
    v.object({ connectionId: v.string(), path: NodePathSchema, watchers: v.boolean() }),
    ZnodeOwnerAndWatchers,
  ),
};

export const sessionsEvents = {
  'sessions.progress': v.object({ connectionId: v.string(), nodes: CountSchema }),
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof sessionsCommands> {}
  interface Events extends Readonly<typeof sessionsEvents> {}
}
