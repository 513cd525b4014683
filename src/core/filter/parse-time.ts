/** Reads the times that users type: in a filter, in an option such as `--at`, and in a field. */

import { parseAmountWithUnit, DURATION_UNITS, MS_PER_DAY, MS_PER_MINUTE, MS_PER_SECOND } from '../base/units.ts';
import { parseDateTime } from './dates.ts';

/**
 * A time as it was typed, which depends on the current time and the user's zone.
 *
 * - `agoMs` is a duration before now.
 * - `atMs` is a date and a time of day, counted as if they were in UTC.
 * - `clockMs` is a time of day, `daysAgo` days before today.
 *
 * `zoneMinutes` is the typed offset from UTC. Without it, the time is local.
 */
export type TypedTime =
  | { readonly agoMs: number }
  | { readonly atMs: number; readonly zoneMinutes?: number }
  | { readonly clockMs: number; readonly daysAgo: number; readonly zoneMinutes?: number };

/** Returns the offset of local time from UTC at a given time, in minutes. */
export type ZoneOffsetLookup = (atMs: number) => number;

/** Matches a text that ends with a time of day and its zone, such as `yesterday 14:05 utc+08`. */
const ZONED_TIME = /^([^:]*\d:[\d:.]+) ?(?=[zug+-])(?:z|utc|gmt)?(?:([+-])(\d\d):?(\d\d)?)?$/;
/** Matches `today`, `14:05` and `yesterday 14:05`. */
const RECENT_TIME = /^(today|yesterday)? ?(\d\d?:[\d:.]+)?$/;

function parseWithoutZone(text: string): TypedTime | null {
  const [recent, day, clock = '0:00'] = RECENT_TIME.exec(text) ?? [];
  if (recent === undefined) {
    const atMs = parseDateTime(text);
    return atMs === null ? null : { atMs };
  }

  const clockMs = parseDateTime(`1970-01-01 ${clock}`);
  return clockMs === null ? null : { clockMs, daysAgo: day === 'yesterday' ? 1 : 0 };
}

/**
 * Parses a date (`2026-01-31 14:05`), a recent time (`14:05:09`, `today`, `yesterday 14:05`) or a relative time (`2h`,
 * `10 min ago`, `now`). A time is local unless it ends with a zone, such as `Z`, `UTC`, `+08` or `+08:00`.
 *
 * @returns Null if the input has none of these forms.
 */
export function parseTypedTime(input: string): TypedTime | null {
  const text = input
    .trim()
    .toLowerCase()
    .replace(/\s+/g, ' ')
    .replace(/(:\d\d),(\d+)/, '$1.$2')
    .replace(/^([\d-]{10})z$/, '$1 0:00z');
  if (text === '') return null;

  const agoMs = text === 'now' ? 0 : parseAmountWithUnit(text.replace(/^-| ago$/, ''), DURATION_UNITS);
  if (agoMs !== null) return { agoMs };

  const [, plain, sign, hours = 0, minutes = 0] = ZONED_TIME.exec(text) ?? [];
  if (plain === undefined) return parseWithoutZone(text);

  const time = parseWithoutZone(plain);
  return time && { ...time, zoneMinutes: (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) };
}

/** Converts a typed time to Unix time in milliseconds. */
export function resolveTypedTime(time: TypedTime, nowMs: number, localZoneAt: ZoneOffsetLookup): number {
  if ('agoMs' in time) return nowMs - time.agoMs;

  const getOffsetMs = (atMs: number): number => (time.zoneMinutes ?? localZoneAt(atMs)) * MS_PER_MINUTE;
  const today = Math.floor((nowMs + getOffsetMs(nowMs)) / MS_PER_DAY);
  const localMs = 'atMs' in time ? time.atMs : (today - time.daysAgo) * MS_PER_DAY + time.clockMs;
  return localMs - getOffsetMs(localMs - getOffsetMs(localMs));
}

/** Parses and resolves a time. Returns Unix time in milliseconds, or null if the input is no time. */
export function parseTimeInput(input: string, nowMs: number, localZoneAt: ZoneOffsetLookup): number | null {
  const time = parseTypedTime(input);
  return time && resolveTypedTime(time, nowMs, localZoneAt);
}

/**
 * Whether a recovery point applies at a typed time. Lists show a point without its milliseconds, so the shown time must
 * select it too.
 */
export const isPointReached = (pointMs: number, typedMs: number): boolean =>
  pointMs <= typedMs || Math.floor(pointMs / MS_PER_SECOND) * MS_PER_SECOND === typedMs;
