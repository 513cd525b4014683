/**
 * Parses the reply to `dump` of ZooKeeper 3.4 and later, and of ClickHouse Keeper. All servers list the sessions and their
 * ephemeral znodes. A ZooKeeper leader or standalone server adds the expiry times (SessionTrackerImpl.dumpSessions), and
 * a follower adds the timeouts (LearnerSessionTracker). Keeper adds neither (KeeperStorage::dumpSessionsAndEphemerals).
 */

import { MS_PER_DAY } from '#core/base/units.ts';
import { splitIntoIndependentLines } from '#core/base/utf8.ts';
import { daysSinceEpoch, MONTHS } from '#core/filter/dates.ts';
import { parseHexId } from '#core/model/zxid.ts';

export interface SessionDump {
  /**
   * The ids of all sessions, except local sessions on other servers. Null if the reply lists only the sessions that own
   * ephemeral znodes.
   */
  readonly sessions: ReadonlySet<bigint> | null;
  /**
   * The time at which each session expires if its client sends nothing more. The times are in milliseconds on this
   * machine's wall clock. Empty if the queried server does not track session expiry.
   */
  readonly expiresAtMs: ReadonlyMap<bigint, number>;
  /** The negotiated timeout of each session, in milliseconds. Empty if the server reports expiry times instead. */
  readonly timeoutMs: ReadonlyMap<bigint, number>;
  readonly ephemerals: ReadonlyMap<bigint, readonly string[]>;
}

const EPHEMERALS_HEADING = /^Sessions with Ephemerals \((\d+)\):/;
const DEADLINE = /^\d+ expire at \w{3} (\w{3}) (\d+) (\d+):(\d{2}):(\d{2}) (\S+) (\d{4})/;
const QUARTER_HOUR_MS = 15 * 60_000;
/**
 * The maximum time by which a session's expiry time in `dump` can be in the past. This margin is needed because clocks
 * differ, and because the server removes a session only shortly after its expiry time.
 */
const MAX_DEADLINE_AGE_MS = 60_000;

/**
 * Parses the reply to the `dump` command.
 *
 * @param nowMs The wall-clock time of the reply.
 * @returns Null if the reply has an unknown format or was truncated.
 */
export function parseSessionDump(text: string, nowMs: number): SessionDump | null {
  if (!/^(?:SessionTracker dump|Sessions dump \(\d+\)):/.test(text) || !text.endsWith('\n')) return null;
  const lines = splitIntoIndependentLines(text);
  const headingAt = lines.findIndex((line) => EPHEMERALS_HEADING.test(line));
  const ownerCount = EPHEMERALS_HEADING.exec(lines[headingAt] ?? '')?.[1];
  if (ownerCount === undefined) return null;
  const ephemerals = parseEphemerals(lines.slice(headingAt + 1));
  if (ephemerals.size < Number(ownerCount)) return null;
  return { ...parseSessions(lines.slice(0, headingAt), nowMs), ephemerals };
}

function parseSessions(lines: readonly string[], nowMs: number): Omit<SessionDump, 'ephemerals'> {
  const sessions = new Set<bigint>();
  const expiresAtMs = new Map<bigint, number>();
  const timeoutMs = new Map<bigint, number>();
  const zoneOffsetsMs = new Map<string, number>();
  let deadlineMs: number | null = null;
  for (const line of lines) {
    const [, monthName = '', day, hour, minute, second, zone, year] = DEADLINE.exec(line) ?? [];
    if (zone !== undefined) {
      const days = daysSinceEpoch(Number(year), MONTHS.indexOf(monthName) + 1) + Number(day) - 1;
      const localMs = days * MS_PER_DAY + ((Number(hour) * 60 + Number(minute)) * 60 + Number(second)) * 1_000;
      const offsetMs = zoneOffsetsMs.get(zone) ?? inferZoneOffset(localMs, nowMs);
      zoneOffsetsMs.set(zone, offsetMs);
      deadlineMs = MONTHS.includes(monthName) ? localMs - offsetMs : null;
    }
    const [id = '', timeout] = line.trim().split('\t');
    const session = id.startsWith('0x') ? parseHexId(id) : null;
    if (session === null) continue;
    sessions.add(session);
    const negotiatedMs = /^(\d{1,12})ms$/.exec(timeout ?? '')?.[1];
    if (negotiatedMs !== undefined) timeoutMs.set(session, Number(negotiatedMs));
    else if (deadlineMs !== null) expiresAtMs.set(session, deadlineMs);
  }
  return { sessions, expiresAtMs, timeoutMs };
}

function parseEphemerals(lines: readonly string[]): Map<bigint, string[]> {
  const ephemerals = new Map<bigint, string[]>();
  let paths: string[] | null = null;
  for (const line of lines) {
    if (line.startsWith('Connections dump:')) break;
    const owner = /^(0x[0-9a-f]+):?\r?$/.exec(line)?.[1];
    const session = owner === undefined ? null : parseHexId(owner);
    if (session !== null) ephemerals.set(session, (paths = []));
    // Remove a trailing carriage return, because a server on Windows ends its lines with CRLF. This is safe, because a
    // znode path cannot contain a carriage return.
    else if (/^\s\//.test(line)) paths?.push(line.slice(1).replace(/\r$/, ''));
  }
  return ephemerals;
}

/**
 * Returns the offset of the server's time zone, whose name is ambiguous. Time zones differ by multiples of 15 minutes.
 * The reply lists the earliest expiry time first, and that one is normally less than 15 minutes from now.
 */
const inferZoneOffset = (firstLocalMs: number, nowMs: number): number =>
  Math.floor((firstLocalMs - nowMs + MAX_DEADLINE_AGE_MS) / QUARTER_HOUR_MS) * QUARTER_HOUR_MS;
