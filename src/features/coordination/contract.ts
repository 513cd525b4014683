/** Locks, elections, semaphores, queues, groups and services that clients keep in nodes: who has them, and who waits. */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import { command } from '../../app/contract/define.ts';
import { Finding } from '../../app/contract/finding.ts';
import { ConnectionListGap } from '../sessions/contract.ts';
import { ConnectionRef, Count, Id64, ZPath } from '../../app/contract/shapes.ts';

/** One that takes part, by its node. What no server tells is null. */
export const Participant = v.object({
  node: ZPath,
  /** The session that the node goes with. */
  session: v.nullable(Id64),
  /** Its node is persistent, and stays whoever lives. */
  lasting: v.nullable(v.boolean()),
  /** Of the client, `host:port`. */
  address: v.nullable(v.string()),
  /** The server that it is connected to. */
  server: v.nullable(v.string()),
  connected: v.nullable(v.boolean()),
  /** When its session ends if it stays silent, wall clock, ms. */
  expiresAtMs: v.nullable(v.number()),
  /** What its node says of it. */
  who: v.nullable(v.string()),
  /** When it made its node, wall clock of the servers, ms. A holder has waited and held since. Null where it is not known. */
  sinceMs: v.nullable(v.number()),
  /** Of a lock that readers share. */
  mode: v.nullable(v.picklist(['read', 'write'])),
  /** Of a service: where it is offered, and what the instance says of itself. Of a table of names: the name as `id`, and its addresses. */
  instance: v.nullable(
    v.object({
      id: v.string(),
      address: v.string(),
      /** False: it takes no requests just now. */
      enabled: v.boolean(),
      says: v.array(v.object({ name: v.string(), value: v.string() })),
      /** The framework that registered it through Curator. */
      framework: v.optional(v.picklist(['Spring Cloud', 'Dubbo'])),
    }),
  ),
});
export type Participant = v.InferOutput<typeof Participant>;

export const COORDINATION_KINDS = [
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
export const Coordination = v.object({
  path: ZPath,
  kind: v.picklist(COORDINATION_KINDS),
  /** Confirmed if the znodes follow a library's recipe or a lens recognises them, and inferred if they only resemble one. */
  confidence: v.picklist(CONFIDENCE_LEVELS),
  /** The product that owns these znodes. Only its lens judges them and recommends changes. */
  product: v.nullable(v.object({ lens: v.string(), name: v.string(), root: ZPath })),
  /** The class or product that names nodes so; null: many do. */
  madeBy: v.nullable(v.string()),
  /** Those who have it, lead, take part or offer it; the first of them where there are more than were asked for. */
  holders: v.array(Participant),
  holdersTotal: Count,
  /** In the order in which they get it, of a service its consumers; the first of them where there are more than were asked for. */
  waiting: v.array(Participant),
  waitingTotal: Count,
  /** How many may have it at once; null: the nodes do not tell. */
  limit: v.nullable(Count),
  /** It ends by itself then, wall clock, ms. */
  untilMs: v.nullable(v.number()),
  /** How long one has it on average, by the nodes that were ever made there; null before there were ten. */
  usualMs: v.nullable(v.number()),
  /** Of a sequence: the number that its next node gets. */
  nextNumber: v.optional(Count),
  /** Of a Dubbo interface, whose `holders` are only the providers that registered a URL. */
  dubbo: v.optional(
    v.object({
      /** The running applications that are mapped to it. */
      applications: v.array(v.string()),
      /** The number of their instances. Null if it could not be read. */
      instances: v.nullable(Count),
      /** Whether these instances are known to export it. */
      exportConfidence: v.picklist(CONFIDENCE_LEVELS),
      /** True if no rules, further instances or mixed protocols affect which provider gets a call. */
      hasPlainRouting: v.boolean(),
    }),
  ),
});
export type Coordination = v.InferOutput<typeof Coordination>;

export const CoordinationReport = v.object({
  found: v.array(Coordination),
  findings: v.array(Finding),
  /** Below which paths it looked. */
  places: v.array(ZPath),
  /** Nodes that this session may not read. */
  unreadable: v.array(ZPath),
  unreadableTotal: Count,
  /** The line of zoo.cfg by which servers would tell where holders are and whether they live; null where nothing is missing. */
  setting: v.nullable(v.string()),
  /** Why it is unknown whether some participants are connected. */
  gap: v.nullable(ConnectionListGap),
  /**
   * What was examined besides `places`, in a report on the whole tree. Null in a report on one path.
   * - `tree`: every znode.
   * - `ephemerals`: every ephemeral znode that `dump` lists. Queues and persistent lock znodes may be missing.
   * - `partial`: neither, so any recipe outside `places` may be missing.
   */
  coverage: v.nullable(v.picklist(['tree', 'ephemerals', 'partial'])),
  /** Requests that it took. */
  requests: Count,
  /** Whether it stopped at its bound, and there may be more. */
  more: v.boolean(),
  /** Wall clock, ms. */
  atMs: v.number(),
});
export type CoordinationReport = v.InferOutput<typeof CoordinationReport>;

export const coordinationCommands = {
  /** Searches below `path`, or else the well-known paths, `also` and as much of the tree as fits into 1,000 requests. */
  'coordination.find': command(
    'read',
    v.object({ connectionId: v.string(), path: v.nullable(ZPath), also: v.optional(v.array(ZPath)) }),
    CoordinationReport,
  ),
  /** One of them, with all who wait up to a thousand. `watch`: `tree.stale` tells when its nodes come and go. Null: there is none. */
  'coordination.read': command(
    'read',
    v.object({ connectionId: v.string(), path: ZPath, watch: v.boolean() }),
    v.nullable(CoordinationReport),
  ),
  /** Goes through every node below a path, in sessions of its own; progress by `coordination.progress`. Cancellable. */
  'coordination.search': command(
    'read',
    v.object({
      ...ConnectionRef.entries,
      path: ZPath,
      searchId: v.string(),
      nodesPerSecondMax: v.nullable(v.number()),
    }),
    CoordinationReport,
  ),
};

export const coordinationEvents = {
  'coordination.progress': v.object({ searchId: v.string(), nodes: Count, found: Count }),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof coordinationCommands> {}
  interface Events extends Readonly<typeof coordinationEvents> {}
}
