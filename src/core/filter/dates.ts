/** Parses the dates that users type. */

import { MS_PER_DAY, MS_PER_MINUTE } from '../base/units.ts';

/** The months as Java and syslog print them. */
export const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/**
 * Returns the number of days from 1970-01-01 to the first day of a month. The formula starts each year in March, so
 * that the leap day comes last.
 */
export function daysSinceEpoch(year: number, month: number): number {
  const [y, m] = month < 3 ? [year - 1, month + 9] : [year, month - 3];
  return (
    365 * y + Math.floor(y / 4) - Math.floor(y / 100) + Math.floor(y / 400) + Math.floor((153 * m + 2) / 5) - 719_468
  );
}

/**
 * Parses a date such as `2026-01-31`, `2026-01-31 14:05` or `2026-01-31T14:05:09`, as if it were in UTC.
 *
 * @returns Unix time in milliseconds, or null if the date is invalid.
 */
export function parseDateTime(text: string): number | null {
  const parts = /^(\d{4})-(\d\d)-(\d\d)(?:[T ](\d\d?):(\d\d)(?::(\d\d(?:\.\d+)?))?)?$/i.exec(text);
  if (parts === null) return null;
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = parts
    .slice(1, 7)
    .map((part) => Number(part ?? 0));
  const days = daysSinceEpoch(year, month) + day - 1;
  if (
    month < 1 ||
    month > 12 ||
    day < 1 ||
    days >= daysSinceEpoch(year, month + 1) ||
    hour > 23 ||
    minute > 59 ||
    second >= 60
  )
    return null;
  return days * MS_PER_DAY + (hour * 60 + minute) * MS_PER_MINUTE + Math.round(second * 1_000);
}
