/** Holds what one server has recorded about one session. */

import type { AppliedWrite, ConnectionSpan } from '#core/model/connection-history.ts';
import type { RecordedConnection, SessionEnd, SessionWatch } from '#core/model/session-timeline.ts';
import { RecordList, type EventStamp } from './record-store.ts';
import { collectWatches, SpentPaths } from './watch-lists.ts';

/** The state of the session's connection while that is open in this process. */
export class LiveConnection {
  readonly span: ConnectionSpan;
  readonly spentPaths = new SpentPaths();
  readonly #listWatches: () => Iterable<SessionWatch>;
  /** An event changes nothing for a connection that has only persistent watches. */
  mayHaveOneTimeWatches = false;
  /** Whether the lists in `span` are older than the connection's watches. */
  hasChangedWatches = false;

  constructor(span: ConnectionSpan, listWatches: () => Iterable<SessionWatch>) {
    this.span = span;
    this.#listWatches = listWatches;
  }

  readLists(): Pick<ConnectionSpan, 'watches' | 'spentPaths'> {
    return { watches: collectWatches(this.#listWatches()), spentPaths: this.spentPaths.list() };
  }
}

export class SessionRecording {
  readonly session: bigint;
  readonly records = new RecordList();
  createdAtMs: number | null = null;
  isZooscope = false;
  /** The latest connections to this server, oldest first. */
  spans: ConnectionSpan[] = [];
  live: LiveConnection | null = null;
  /** See `SessionEventPage`. */
  isWholeHistory = false;
  requests = 0;
  failures = 0;
  /** The session's latest writes through any server, oldest first. */
  recentWrites: AppliedWrite[] = [];
  forcedAtMs: number | null = null;
  /** The end is kept outside the records, so that it is never evicted. */
  end: (SessionEnd & EventStamp) | null = null;

  /** These say what the recording's file lacks. */
  isUnsaved = false;
  hasUnsavedSpans = false;
  savedSeq = 0;

  constructor(session: bigint) {
    this.session = session;
  }

  get connection(): RecordedConnection | null {
    const span = this.spans.at(-1);
    if (span === undefined) return null;
    return { address: span.address, sinceMs: span.sinceMs, timeoutMs: span.timeoutMs, isOpen: span.untilMs === null };
  }

  get openSpan(): ConnectionSpan | null {
    const span = this.spans.at(-1);
    return span?.untilMs === null ? span : null;
  }

  /** Replies keep their order, so a write that is newer than the last reply got none. The zxid 0 shows nothing. */
  listWritesAfter(lastZxidSeen: bigint): AppliedWrite[] {
    return lastZxidSeen === 0n ? [] : this.recentWrites.filter(({ zxid }) => zxid > lastZxidSeen);
  }
}

/** Whether the report of a failover may need the span. */
export const isPartOfFailover = ({ isInterrupted, isReconnect }: ConnectionSpan): boolean =>
  isInterrupted || isReconnect;
