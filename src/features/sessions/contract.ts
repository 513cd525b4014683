/** The clients of an ensemble: who is connected where, what is theirs, and when they end. */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import { ConnectionRef, Count, Id64, StatShape, ZPath } from '../../app/contract/shapes.ts';

/**
 * Why a session that no server lists may still be connected:
 * - `noList`: a server did not list its connections, or its reply could not be parsed.
 * - `otherPort`: a server counts more connections than it lists, and may have a second client port.
 * - `membersUnknown`: the ensemble's member list could not be read.
 * - `membersMissing`: the connect string does not include every member.
 */
export const ConnectionListGap = v.picklist(['noList', 'otherPort', 'membersUnknown', 'membersMissing']);
export type ConnectionListGap = v.InferOutput<typeof ConnectionListGap>;

export const LastSeen = v.object({
  address: v.string(),
  server: v.string(),
  who: v.nullable(v.string()),
  /** When it was seen there last. */
  atMs: v.number(),
});
export type LastSeen = v.InferOutput<typeof LastSeen>;

export const ClientSession = v.object({
  session: Id64,
  /** What its own nodes show it to be, as in `Kafka broker 2` or `worker-3`; null: nothing does. */
  who: v.nullable(v.string()),
  /** Whether `who` is a guess from the path of a znode. Such a name is labelled as inferred. */
  whoFromPath: v.boolean(),
  /** Of its client, as in `10.0.5.17:40112`; null without a connection, and where no server tells. */
  address: v.nullable(v.string()),
  /** The machine that a node of its own names. */
  says: v.nullable(v.string()),
  /** Where it is connected: host:port as in the connect string. */
  server: v.nullable(v.string()),
  /** Where it began, by the first byte of its id; it may have moved since. */
  beganOn: v.nullable(v.string()),
  /** Null if no server lists the session but the lists may be incomplete. */
  connected: v.nullable(v.boolean()),
  /** When its connection was made, by the server's clock, ms. */
  sinceMs: v.nullable(v.number()),
  /** The server's own word, such as GETD. */
  lastOperation: v.nullable(v.string()),
  /** Since its connection was made, pings among them. */
  requests: v.nullable(Count),
  /** Since the reading before this one; null for a first one. */
  perSecond: v.nullable(v.number()),
  timeoutMs: v.nullable(v.number()),
  /** When it ends if it stays silent, by the wall clock here, ms. */
  expiresAtMs: v.nullable(v.number()),
  /** Its ephemeral nodes; null where that is not known. */
  ephemerals: v.nullable(Count),
  /** False if only a part of the tree was read, so that the session may own more ephemeral znodes. */
  countsAllEphemerals: v.boolean(),
  /** Some of them, in their order. */
  nodes: v.array(v.string()),
  /** Data watches, when they were listed last; null where they were not. */
  watches: v.nullable(Count),
  /** Where this app saw it last; null for one that is connected, or was never seen. */
  last: v.nullable(LastSeen),
  /** That of this connection. */
  own: v.boolean(),
});
export type ClientSession = v.InferOutput<typeof ClientSession>;

export const SessionsServer = v.object({
  server: v.string(),
  /** How many it has, ours among them; null: it does not answer. */
  connections: v.nullable(Count),
  /** What named them; null: nothing did. */
  toldBy: v.nullable(v.picklist(['cons', 'adminServer'])),
  /** Data watches that it keeps; null where it does not tell. */
  watches: v.nullable(Count),
  /** Four-letter words that it does not allow. */
  refused: v.array(v.string()),
});
export type SessionsServer = v.InferOutput<typeof SessionsServer>;

export const SessionsReport = v.object({
  connectionId: v.string(),
  atMs: v.number(),
  servers: v.array(SessionsServer),
  /** Those without a connection first, then the busiest. */
  sessions: v.array(ClientSession),
  /** Known, and left out because they are too many. */
  more: Count,
  /**
   * How their nodes are known. servers: from `dump`, all of them; reading: from the nodes below `looked`; null: not at all,
   * because nobody tells or (with `dumpLeft`) because nobody asked for what is expensive there.
   */
  nodesBy: v.nullable(v.picklist(['servers', 'reading'])),
  looked: v.array(ZPath),
  dumpLeft: v.boolean(),
  gap: v.nullable(ConnectionListGap),
  /** Whether a session that is not in `sessions` has ended. */
  listsAllSessions: v.boolean(),
  /** When watches were listed; null: not yet. */
  watchesAtMs: v.nullable(v.number()),
  /** The line of zoo.cfg that gives the rest; null where nothing is missing. */
  setting: v.nullable(v.string()),
});
export type SessionsReport = v.InferOutput<typeof SessionsReport>;

/** What is known of one node's people. */
export const NodePeople = v.object({
  path: ZPath,
  stat: StatShape,
  /** Who owns it; null for a node that belongs to nobody. */
  owner: v.nullable(ClientSession),
  /** Who watches its data; null where no server tells. */
  watchers: v.nullable(v.array(ClientSession)),
  /** Whether every member of the ensemble listed its watches. */
  listsAllWatchers: v.boolean(),
  /** Why it is unknown whether the owner is connected. */
  gap: v.nullable(ConnectionListGap),
  /** The line of zoo.cfg that gives the rest; null where nothing is missing. */
  setting: v.nullable(v.string()),
});
export type NodePeople = v.InferOutput<typeof NodePeople>;

export const sessionCommands = {
  /**
   * Asks every server once. Where none tells who owns which nodes, well-known paths are read for it, at most a few hundred
   * nodes, and again only with `anew`.
   *
   * @property everything asks for `dump` although it is long there
   * @property further reads more than well-known paths, a few thousand nodes
   */
  'sessions.list': command(
    'read',
    v.object({
      connectionId: v.string(),
      anew: v.optional(v.boolean()),
      everything: v.optional(v.boolean()),
      further: v.optional(v.boolean()),
    }),
    SessionsReport,
  ),
  /** Lists all watches of all servers, which may slow them down: only when a person asks for it. Null: no server tells. */
  'sessions.watches': command('read', ConnectionRef, v.nullable(v.object({ atMs: v.number(), watches: Count }))),
  /** All that is one session's own, as it was read last: up to a thousand of each. */
  'sessions.belongings': command(
    'read',
    v.object({ connectionId: v.string(), session: Id64 }),
    v.object({
      nodes: v.array(v.string()),
      watched: v.nullable(v.array(v.string())),
    }),
  ),
  /** Where a session that has ended was seen last, within a week; null: it was not. */
  'sessions.remembered': command('read', v.object({ connectionId: v.string(), session: Id64 }), v.nullable(LastSeen)),
  /** @property watchers asks all servers who watches it, which may slow them down */
  'sessions.who': command(
    'read',
    v.object({ connectionId: v.string(), path: ZPath, watchers: v.boolean() }),
    NodePeople,
  ),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof sessionCommands> {}
}
