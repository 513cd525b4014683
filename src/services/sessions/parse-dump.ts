/**
 * Reads what `dump` answers, of releases from 3.4 on. A leader, and a server alone, tells when each session ends
 * (SessionTrackerImpl.dumpSessions); one that follows tells the timeouts instead (LearnerSessionTracker). All of them
 * tell who owns which ephemeral nodes.
 */

import { ownLines } from '../../base/text.ts';
import { parseId } from '../../model/zxid.ts';

export interface SessionDump {
  /** When each ends unless it is heard of, by the reader's wall clock, ms. Empty where the server does not decide that. */
  readonly expiresAtMs: ReadonlyMap<bigint, number>;
  /** As agreed with each, ms; empty where the server tells expiries. */
  readonly timeoutMs: ReadonlyMap<bigint, number>;
  readonly ephemerals: ReadonlyMap<bigint, readonly string[]>;
}

const DEADLINE = /^\d+ expire at \w{3} \w{3} \d+ \d+:(\d{2}):(\d{2}) /;
const QUARTER_MS = 15 * 60_000;
/** A deadline may lie this far back: clocks differ, and a session ends a moment after its deadline. */
const PAST_MS = 60_000;

/**
 * Reads an answer.
 *
 * @param nowMs wall clock when it came
 * @returns null when it is none
 */
export function parseDump(text: string, nowMs: number): SessionDump | null {
  if (!text.startsWith('SessionTracker dump:')) return null;
  const expiresAtMs = new Map<bigint, number>();
  const timeoutMs = new Map<bigint, number>();
  const ephemerals = new Map<bigint, string[]>();
  let part: 'sessions' | 'nodes' | 'connections' = 'sessions';
  let deadlineMs: number | null = null;
  let paths: string[] | null = null;
  for (const line of ownLines(text)) {
    if (line === 'ephemeral nodes dump:') part = 'nodes';
    else if (line === 'Connections dump:') part = 'connections';
    else if (part === 'sessions') {
      const deadline = DEADLINE.exec(line);
      if (deadline !== null) deadlineMs = momentOf(Number(deadline[1]), Number(deadline[2]), nowMs);
      const [id = '', timeout] = line.trim().split('\t');
      const session = id.startsWith('0x') ? parseId(id) : null;
      if (session === null) continue;
      const agreedMs = /^(\d{1,12})ms$/.exec(timeout ?? '')?.[1];
      if (agreedMs !== undefined) timeoutMs.set(session, Number(agreedMs));
      else if (deadlineMs !== null) expiresAtMs.set(session, deadlineMs);
    } else if (part === 'nodes') {
      const owner = /^(0x[0-9a-f]+):$/.exec(line)?.[1];
      const session = owner === undefined ? null : parseId(owner);
      if (session !== null) ephemerals.set(session, (paths = []));
      else if (line.startsWith('\t')) paths?.push(line.slice(1));
    }
  }
  return { expiresAtMs, timeoutMs, ephemerals };
}

/**
 * The moment that a date of Java's means, whose time zone is a name that several zones have. Zones differ by quarters of an
 * hour, and a session ends within one: minutes and seconds are enough.
 */
function momentOf(minutes: number, seconds: number, nowMs: number): number {
  const within = ((minutes % 15) * 60 + seconds) * 1_000;
  const from = nowMs - PAST_MS;
  return from + ((((within - from) % QUARTER_MS) + QUARTER_MS) % QUARTER_MS);
}
