/** Parses a point in time that a user has typed. */

import { parseAmountWithUnit, DURATION_UNITS, MS_PER_DAY, MS_PER_MINUTE } from '../base/units.ts';
import { parseDateTime } from './dates.ts';

/**
 * Parses a date (`2026-01-31 14:05`), a recent time (`14:05:09`, `today`, `yesterday 14:05`) or a relative time (`2h`,
 * `10 min ago`, `now`). A time is local unless it ends with a zone, such as `Z`, `UTC`, `+08` or `+08:00`.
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

  const [, plain = text, sign, hours = 0, minutes = 0] =
    /^([^:]*\d:[\d:.]+) ?(?:z|utc|gmt)?(?:([+-])(\d\d):?(\d\d)?)?$/.exec(text) ?? [];
  const offsetMinutes = (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
  if (plain !== text) return parseTimeInput(plain, nowMs, () => offsetMinutes);

  const localToUtc = (localMs: number): number =>
    localMs - zoneMinutesAt(localMs - zoneMinutesAt(localMs) * MS_PER_MINUTE) * MS_PER_MINUTE;
  const [relative, day, clock = '0:00'] = /^(today|yesterday)? ?(\d\d?:[\d:.]+)?$/.exec(text) ?? [];
  if (relative !== undefined) {
    const today = Math.floor((nowMs + zoneMinutesAt(nowMs) * MS_PER_MINUTE) / MS_PER_DAY);
    const days = day === 'yesterday' ? today - 1 : today;
    const time = parseDateTime(`1970-01-01 ${clock}`);
    return time !== null && 'atMs' in time ? localToUtc(days * MS_PER_DAY + time.atMs) : null;
  }

  const date = parseDateTime(text);
  if (date === null || !('atMs' in date)) return null;
  return date.local ? localToUtc(date.atMs) : date.atMs;
}
