/** Reads one page of a recording. Only the events on the page are decoded, so a request cannot block the server. */

import type { NumberedSessionEvent, SessionEventPage, SessionSocketCalls } from '#core/model/session-socket.ts';
import type { SessionEventBody } from '#core/model/session-timeline.ts';
import type { EventStamp } from './record-store.ts';
import type { SessionRecorder } from './session-recorder.ts';
import type { SessionRecording } from './session-recording.ts';

const MAX_PAGE_EVENTS = 2_000;
const EVICTION_GAP: SessionEventBody = { kind: 'gap', reason: 'evicted' };

interface Candidate extends EventStamp {
  readonly session: bigint | null;
  /** The event, or the offset of its record. */
  readonly source: SessionEventBody | number;
}

/** Keeps the earliest candidates: those of one page, and one more that shows whether another page follows. */
class EarliestCandidates {
  #candidates: Candidate[] = [];
  readonly #afterSeq: number;
  #maxSeq = Infinity;

  constructor(afterSeq: number) {
    this.#afterSeq = afterSeq;
  }

  /** Returns false if the candidate, and so every later one, is beyond the page. */
  add({ seq, atMs }: EventStamp, session: bigint | null, source: Candidate['source']): boolean {
    if (seq > this.#maxSeq) return false;
    if (seq > this.#afterSeq) this.#candidates.push({ seq, atMs, session, source });
    if (this.#candidates.length > 2 * MAX_PAGE_EVENTS) this.#maxSeq = this.sortAndTrim().at(-1)?.seq ?? Infinity;
    return true;
  }

  sortAndTrim(): readonly Candidate[] {
    this.#candidates = this.#candidates.sort((a, b) => a.seq - b.seq).slice(0, MAX_PAGE_EVENTS + 1);
    return this.#candidates;
  }
}

export function readEventPage(
  recorder: SessionRecorder,
  { session, after }: Parameters<SessionSocketCalls['events']>[0],
): SessionEventPage {
  const { store, sessions, state } = recorder;
  const { forgotten, startedAtMs } = state;
  const afterSeq = after?.run === startedAtMs ? after.seq : 0;
  const selected = session === null ? undefined : sessions.get(session);

  const earliest = new EarliestCandidates(afterSeq);
  const addEvents = ({ session: id, records, end }: SessionRecording): void => {
    if (records.evicted !== null) earliest.add(records.evicted, id, EVICTION_GAP);
    for (const record of store.listRecords(records, afterSeq)) if (!earliest.add(record, id, record.offset)) break;
    if (end === null || end.reason === 'unknown') return;
    const { seq: _seq, atMs: _atMs, ...fields } = end;
    earliest.add(end, id, { kind: 'ended', ...fields });
  };
  if (session === null) sessions.forEach(addEvents);
  if (selected !== undefined) addEvents(selected);
  else if (forgotten !== null) earliest.add(forgotten, session, EVICTION_GAP);

  const candidates = earliest.sortAndTrim();
  const toEvent = ({ source, seq, atMs, session: id }: Candidate): NumberedSessionEvent => ({
    seq,
    atMs: Math.round(atMs * 1_000) / 1_000,
    session: id,
    ...(typeof source === 'number' ? store.decode(source) : source),
  });
  return {
    events: candidates.slice(0, MAX_PAGE_EVENTS).map(toEvent),
    hasMore: candidates.length > MAX_PAGE_EVENTS,
    latest: { run: startedAtMs, seq: state.seq },
    nowMs: recorder.nowMs(),
    createdAtMs: session === null ? state.firstCreatedAtMs : (selected?.createdAtMs ?? null),
    isWholeHistory: selected?.isWholeHistory ?? false,
  };
}

/** Returns the ended sessions that have an event with a path that contains the text, in any case. */
export function findEndedSessionsByPath({ store, sessions }: SessionRecorder, text: string): bigint[] {
  const needle = text.toLowerCase();
  const hasUsedPath = ({ records }: SessionRecording): boolean => {
    for (const { offset } of store.listRecords(records, 0))
      if (listPaths(store.decode(offset)).some((path) => path?.toLowerCase().includes(needle) === true)) return true;
    return false;
  };
  return [...sessions.values()].filter((each) => each.end !== null && hasUsedPath(each)).map(({ session }) => session);
}

function listPaths(event: SessionEventBody): (string | undefined)[] {
  if (event.kind === 'watchFired') return [event.path];
  if (event.kind !== 'request') return [];
  return [event, ...(event.operations ?? []), ...(event.watches ?? [])].map(({ path }) => path);
}
