/** Defines the calls for the user's watches, and for a connection's live event feed and request log. */

import * as v from 'valibot';
import { READ_PURPOSES } from '#core/model/read-cost.ts';
import { defineCommand } from '../../shared/contract/define.ts';
import {
  ConnectionRefSchema,
  CountSchema,
  Int64Schema,
  KeyedMessageSchema,
  NodeDataSchema,
  NodePathSchema,
  StatSchema,
} from '../../shared/contract/shapes.ts';

export const WATCH_KINDS = ['data', 'children', 'exists', 'persistent', 'recursive'] as const;

/** The number of znodes that a watch reads when it starts. An emulated watch covers only these znodes. */
export const MAX_BASELINE_ZNODES = 1_000;
/** Of a larger value, only the Stat is retained. */
export const MAX_WATCH_VALUE_BYTES = 64 * 1024;
/** The total size of the values in a connection's feed, and separately of its cached old values. */
export const MAX_RETAINED_VALUE_BYTES = 16 * 1024 * 1024;

/** The values that were read when a watch started. The first change of any other znode has no old value. */
export const WatchBaseline = v.object({
  znodes: CountSchema,
  /** A baseline is incomplete if a limit or a failure left out a readable znode. */
  state: v.picklist(['reading', 'complete', 'incomplete']),
  /** The descendants that the session may not read, and for which the server may therefore send no events. */
  unreadable: v.optional(v.object({ count: CountSchema, firstPath: NodePathSchema })),
});
export type WatchBaseline = v.InferOutput<typeof WatchBaseline>;

export const UserWatchStatus = v.object({
  watchId: v.string(),
  connectionId: v.string(),
  path: NodePathSchema,
  kind: v.picklist(WATCH_KINDS),
  /** Whether the watch ends after its first event. */
  oneShot: v.boolean(),
  setAtMs: v.number(),
  events: CountSchema,
  lastEventAtMs: v.nullable(v.number()),
  /** Null for a child watch, which reports no values. */
  baseline: v.nullable(WatchBaseline),
  /** Whether the server lacks persistent watches, so that one-time watches are set again after each event. */
  emulated: v.boolean(),
  /**
   * Why the watch has ended: its session expired, or it was a one-shot watch and fired. Ended watches stay in the list.
   */
  ended: v.optional(v.nullable(v.picklist(['expired', 'fired']))),
  endedAtMs: v.optional(v.nullable(v.number())),
  /**
   * True if this session lacks READ permission on the watched znode. Since ZooKeeper 3.8.4 and 3.9.2, the server then
   * sends no events for that znode. A recursive watch still reports events for readable descendants.
   */
  unread: v.optional(v.boolean()),
});
export type UserWatchStatus = v.InferOutput<typeof UserWatchStatus>;

/** The result of comparing the watched znodes with the server after a disconnection. */
export const GapComparisonSummary = v.object({
  /** The number of entries that were marked `whileDisconnected`. */
  changes: CountSchema,
  /** The number of paths at or below which a change may have gone unnoticed, and the first few of them. */
  unknown: CountSchema,
  unknownPaths: v.array(v.string()),
  /** Why nothing was compared: the servers, route or chroot changed, or the server may have older data. */
  skipped: v.optional(v.literal('serverBehind')),
});
export type GapComparisonSummary = v.InferOutput<typeof GapComparisonSummary>;

/**
 * An entry in the event feed. `seq` is consecutive within a connection. A `gap` entry means that the connection was
 * lost, so watch events may have been missed.
 */
export const EventFeedEntry = v.object({
  connectionId: v.string(),
  seq: CountSchema,
  atMs: v.number(),
  kind: v.picklist(['watch', 'session', 'gap', 'write']),
  /**
   * The event type (such as NodeCreated), the session state (such as connected), or the write operation (such as
   * setData).
   */
  type: v.string(),
  path: v.nullable(v.string()),
  zxid: v.nullable(Int64Schema),
  server: v.nullable(v.string()),
  detail: v.nullable(v.string()),
  detailKeyed: v.optional(KeyedMessageSchema),
  /** The user's watch that fired. Null for the watches that the app sets on expanded rows and open tabs. */
  watchId: v.nullable(v.string()),
  /** The kind of the watch. It is recorded here because a one-shot watch no longer exists after its event. */
  watchKind: v.optional(v.picklist(WATCH_KINDS)),
  /** The old and new data of a watched znode. Data can be absent although its Stat is present, if it was not retained. */
  before: v.optional(NodeDataSchema),
  after: v.optional(NodeDataSchema),
  beforeStat: v.optional(StatSchema),
  afterStat: v.optional(StatSchema),
  /** Set if other writes happened, or may have happened, between `before` and this event. */
  beforeOutdated: v.optional(v.literal(true)),
  /**
   * Why a created or changed znode has no new value: a later write replaced it, a later write cannot be ruled out, the
   * read was skipped to limit the load, the ACL denied it, or it failed.
   */
  afterMissing: v.optional(v.picklist(['replaced', 'unconfirmed', 'skipped', 'denied', 'failed'])),
  /** The duration of the outage, for a `gap` entry. */
  outageMs: v.optional(v.number()),
  /** Set on a net change that was found after a disconnection. `atMs` is the time at which it was found. */
  whileDisconnected: v.optional(v.literal(true)),
  /** Set on the `gap` entry that follows those changes. */
  comparison: v.optional(GapComparisonSummary),
  /** The console command that is equivalent to this write. */
  command: v.optional(v.string()),
});
export type EventFeedEntry = v.InferOutput<typeof EventFeedEntry>;

/** The number of most recent feed entries that are retained for each connection. */
export const MAX_EVENT_FEED_ENTRIES = 5_000;

export const getEntryValueBytes = ({ before, after }: EventFeedEntry): number =>
  (before?.length ?? 0) + (after?.length ?? 0);

/** Returns an entry without its data, to stay within `MAX_RETAINED_VALUE_BYTES`. The Stats remain. */
export function omitEntryValues({ before: _before, after: _after, ...entry }: EventFeedEntry): EventFeedEntry {
  return entry;
}

export const RequestLogEntry = v.object({
  connectionId: v.string(),
  seq: CountSchema,
  atMs: v.number(),
  operation: v.string(),
  /** Absent for a request of the session itself, such as authentication. */
  purpose: v.optional(v.picklist(READ_PURPOSES)),
  path: v.nullable(v.string()),
  bytesOut: CountSchema,
  bytesIn: CountSchema,
  latencyMs: v.nullable(v.number()),
  /** `Ok`, or the name of the error. */
  result: v.string(),
  zxid: v.nullable(Int64Schema),
  server: v.nullable(v.string()),
});
export type RequestLogEntry = v.InferOutput<typeof RequestLogEntry>;

export const MAX_REQUEST_LOG_ENTRIES = 5_000;

export const watchCommandSchemas = {
  'watches.add': defineCommand(
    'read',
    v.object({ connectionId: v.string(), path: NodePathSchema, kind: v.picklist(WATCH_KINDS) }),
    UserWatchStatus,
  ),
  'watches.remove': defineCommand('read', v.object({ connectionId: v.string(), watchId: v.string() }), v.null()),
  'watches.list': defineCommand('read', ConnectionRefSchema, v.array(UserWatchStatus)),
  'feed.history': defineCommand(
    'read',
    v.object({ connectionId: v.string(), afterSeq: v.number() }),
    v.array(EventFeedEntry),
  ),
  'requests.history': defineCommand(
    'read',
    v.object({ connectionId: v.string(), afterSeq: v.number() }),
    v.array(RequestLogEntry),
  ),
};

/** Entries are emitted in batches, at most a few times per second, so that a burst of events cannot overload the UI. */
export const watchEventSchemas = {
  'feed.entries': v.array(EventFeedEntry),
  'requests.entries': v.array(RequestLogEntry),
  'watches.changed': v.object({ connectionId: v.string(), watches: v.array(UserWatchStatus) }),
};
