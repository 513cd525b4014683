/** Parses a point in time that a user has typed. */

import { parseAmountWithUnit, parseDateTime, DURATION_UNITS } from './amounts.ts';

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

/**
 * Parses a date (`2026-01-31 14:05`, in local time or with `Z` or `+08:00`), a recent time (`14:05:09`, `today`,
 * `yesterday 14:05`) or a relative time (`2h`, `10 min ago`, `now`).
 *
 * @param zoneMinutesAt Returns the offset of local time from UTC at a given time.
 * @returns Unix time in milliseconds, or null if the input has none of these forms.
 */
export function parseTimeInput(input: string, nowMs: number, zoneMinutesAt: (atMs: number) => number): number | null {
  const text = input
    .trim()
    .toLowerCase()
    .replace(/\s+/g, ' ')
    .replace(/(:\d\d),(\d+)/, '$1.$2');
  if (text === '') return null;
  const agoMs = text === 'now' ? 0 : parseAmountWithUnit(text.replace(/^-| ago$/, ''), DURATION_UNITS);
  if (agoMs !== null) return nowMs - agoMs;
  const localToUtc = (localMs: number): number =>
    localMs - zoneMinutesAt(localMs - zoneMinutesAt(localMs) * MINUTE_MS) * MINUTE_MS;
  const [relative, day, clock = '0:00'] = /^(today|yesterday)? ?(\d\d?:[\d:.]+)?$/.exec(text) ?? [];
  if (relative !== undefined) {
    const days = Math.floor((nowMs + zoneMinutesAt(nowMs) * MINUTE_MS) / DAY_MS) - Number(day === 'yesterday');
    const time = parseDateTime(`1970-01-01 ${clock}`);
    return time !== null && 'atMs' in time ? localToUtc(days * DAY_MS + time.atMs) : null;
  }
  const [, plain = text, sign, hours, minutes] = /^(.{10,14}:[\d:.]+) ?([+-])(\d\d):?(\d\d)$/.exec(text) ?? [];
  const date = parseDateTime(plain);
  if (date === null || !('atMs' in date)) return null;
  if (sign !== undefined)
    return date.atMs - (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * MINUTE_MS;
  return date.local ? localToUtc(date.atMs) : date.atMs;
}
