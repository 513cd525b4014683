/** Estimates how far the clocks of the logs differ, from moments that two processes both logged. */

import { toTime, type LogEvent } from '../events/log-event.ts';
import type { ProcessLog } from './merge-streams.ts';

export interface ClockOffset {
  readonly offsetMs: number;
  readonly samples: number;
}

/** Two processes log a shared moment this far apart even if their clocks agree. */
const TOLERANCE_MS = 1000;
/** Every time zone is a multiple of this. */
const ZONE_STEP_MS = 15 * 60_000;
const MAX_OFFSET_MS = 27 * 3_600_000;
const MAX_TIMES_PER_KEY = 8;

/**
 * The kinds of shared moments, the most exact first. A handshake is logged by both sides within milliseconds. A server
 * can finish an election late, from queued notifications. That is usual after a start, and a client learns of an expiry
 * only when it reconnects, so those `rough` moments can reveal only a time zone.
 */
const PRECISIONS = ['handshake', 'election', 'session', 'rough'] as const;
type Precision = (typeof PRECISIONS)[number];

/** The times of a log's moments, by a key that the other process derives too. */
type Moments = ReadonlyMap<string, readonly number[]>;

function listMoments({ events, serverId }: ProcessLog): Moments {
  const moments = new Map<string, number[]>();
  let lastZxid: string | null = null;
  let isStarting = true;

  for (const { kind, at, peer, detail, session, vote } of events) {
    const add = (precision: Precision, key: string): void => {
      const times = moments.get(`${precision} ${key}`) ?? [];
      if (toTime(at) !== null && times.length < MAX_TIMES_PER_KEY) moments.set(`${precision} ${key}`, [...times, at]);
    };

    if (vote !== null) add('rough', vote);
    if (vote !== null && !isStarting) add('election', vote);

    // The leader logs the learner's ID and last zxid. The learner logged that zxid when it began to look for a leader.
    if (kind === 'learner-syncing') add('handshake', `${peer} ${detail}`);
    if (kind === 'syncing' && lastZxid !== null) add('handshake', `${serverId} ${lastZxid}`);

    if (session !== null) addSessionMoments(add, kind, session);

    if (kind === 'started') isStarting = true;
    if (kind === 'leader-closed' || kind === 'leader-timeout' || kind === 'quorum-lost') isStarting = false;
    if (kind === 'looking') lastZxid = detail ?? lastZxid;
  }
  return moments;
}

/** Each line pairs what the server logs with what the client logs. */
function addSessionMoments(
  add: (precision: Precision, key: string) => void,
  kind: LogEvent['kind'],
  session: string,
): void {
  if (kind === 'session-established' || kind === 'client-connected') add('session', session);
  if (kind === 'session-rejected' || kind === 'client-expired') add('session', `rejected ${session}`);
  if (kind === 'session-expired' || kind === 'client-expired') add('rough', session);
}

const roundToZone = (ms: number): number => Math.round(ms / ZONE_STEP_MS) * ZONE_STEP_MS + 0;
const getDrift = (ms: number): number => Math.abs(ms - roundToZone(ms));

/** A key can repeat, so some differences pair unrelated moments. The largest group that agrees gives the offset. */
function findConsensus(differences: number[]): ClockOffset | null {
  differences.sort((a, b) => a - b);
  let best: ClockOffset | null = null;
  let end = 0;
  for (const [start, lowest] of differences.entries()) {
    while ((differences[end] ?? Infinity) - lowest <= TOLERANCE_MS) end++;
    const samples = end - start;
    const offsetMs = differences[(start + end) >> 1] ?? 0;
    if (
      best === null ||
      samples > best.samples ||
      (samples === best.samples && getDrift(offsetMs) < getDrift(best.offsetMs))
    )
      best = { offsetMs, samples };
  }
  if (best === null || getDrift(best.offsetMs) >= TOLERANCE_MS) return best;
  return { offsetMs: roundToZone(best.offsetMs), samples: best.samples };
}

function compare(moments: Moments, aligned: Moments, precision: Precision): ClockOffset | null {
  const differences = [...moments]
    .filter(([key]) => key.startsWith(precision))
    .flatMap(([key, times]) => (aligned.get(key) ?? []).flatMap((reference) => times.map((time) => reference - time)))
    .filter((difference) => Math.abs(difference) <= MAX_OFFSET_MS);
  if (precision !== 'rough') return findConsensus(differences);
  return findConsensus(differences.filter((difference) => getDrift(difference) < 120_000).map(roundToZone));
}

/** Returns the offset to add to each log. The clock that most logs share is the reference. */
export function estimateClockOffsets(logs: readonly ProcessLog[]): ClockOffset[] {
  const offsets = logs.map((): ClockOffset => ({ offsetMs: 0, samples: 0 }));
  // A leader shares a handshake with each of its followers, so it is the best log to begin with.
  const hasLed = ({ events }: ProcessLog): number => Number(events.some(({ kind }) => kind === 'learner-syncing'));
  const ordered = [...logs.entries()].sort((a, b) => hasLed(b[1]) - hasLed(a[1]));
  const pending = new Map(ordered.map(([index, log]) => [index, listMoments(log)]));
  for (const [first, firstMoments] of pending) {
    if (logs[first]?.kind === 'client') continue;
    const members: number[] = [];
    const aligned = new Map<string, readonly number[]>();
    const join = (index: number, moments: Moments, offset: ClockOffset): void => {
      pending.delete(index);
      members.push(index);
      offsets[index] = offset;
      for (const [key, times] of moments) {
        const shifted = times.map((time) => time + offset.offsetMs);
        aligned.set(key, [...(aligned.get(key) ?? []), ...shifted].slice(0, MAX_TIMES_PER_KEY));
      }
    };
    join(first, firstMoments, { offsetMs: 0, samples: 0 });
    const joinAll = (precision: Precision): boolean => {
      const size = members.length;
      for (const [index, moments] of pending) {
        // A session moves from server to server, so its moments align only the client.
        if (precision === 'session' && logs[index]?.kind === 'server') continue;
        const offset = compare(moments, aligned, precision);
        if (offset !== null) join(index, moments, offset);
      }
      return members.length > size;
    };
    // Each log that joins may give the remaining ones a more exact moment to compare.
    for (let hasGrown = aligned.size > 0; hasGrown;) hasGrown = PRECISIONS.some(joinAll);
    const found = members.map((index) => offsets[index] ?? { offsetMs: 0, samples: 0 });
    const countEqual = (ms: number): number =>
      found.filter(({ offsetMs }) => Math.abs(offsetMs - ms) < TOLERANCE_MS).length;
    const common = found.reduce((a, b) => (countEqual(b.offsetMs) > countEqual(a.offsetMs) ? b : a)).offsetMs;
    for (const [position, { offsetMs, samples }] of found.entries())
      offsets[members[position] ?? first] = {
        offsetMs: Math.abs(offsetMs - common) < TOLERANCE_MS ? 0 : offsetMs - common,
        samples: position === 0 ? (found[1]?.samples ?? 0) : samples,
      };
  }
  return offsets;
}
