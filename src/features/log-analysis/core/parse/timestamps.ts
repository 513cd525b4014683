/** Parses the timestamps of log lines. A time without a zone is read as UTC. */

import { MS_PER_DAY } from '#core/base/units.ts';
import { daysSinceEpoch, MONTHS } from '#core/filter/dates.ts';

const MONTH = `(?:${MONTHS.join('|')})`;
const CLOCK = String.raw`\d\d:\d\d:\d\d(?:[.,]\d{1,9})?`;

export const ISO_PATTERN = String.raw`\d{4}[-/.]\d\d[-/.]\d\d[ T_]\d\d:\d\d:\d\d(?:[.,:]\d{1,9})?(?: ?(?:Z|UTC|GMT)\b| ?[+-][01]\d:?[034][05]\b|[+-][01]\d\b)?`;
/** The second form of the month is `11月` in UTF-8, which journalctl prints in a Chinese or Japanese locale. */
export const SYSLOG_TIME_PATTERN = String.raw`(?:${MONTH}|\d\d?\xe6\x9c\x88) +\d\d? ${CLOCK}`;
/** The timestamps with a date: ISO 8601, log4j's DATE, java.util.logging, syslog, and dates that are all numbers. */
export const DATED_PATTERN = String.raw`${ISO_PATTERN}|\d\d[ -]${MONTH}[ -]\d{4} ${CLOCK}|${MONTH} \d\d?, \d{4} \d?\d:\d\d:\d\d(?: [AP]M)?|${SYSLOG_TIME_PATTERN}|\d\d[-/.]\d\d(?:[-/.](?:\d\d){1,2})? ${CLOCK}`;
export const TIMESTAMP_PATTERN = `${DATED_PATTERN}|${CLOCK}`;

const ISO_AT = new RegExp(ISO_PATTERN, 'y');
const EARLY_ISO = new RegExp(`^.{0,100}?(${ISO_PATTERN})`, 'm');
const CLOCK_PARTS = /(\d?\d):(\d\d):(\d\d)(?:[.,](\d+))?(?: ([AP])M)?$/;
const MONTH_NAME = new RegExp(MONTH);

function readNumber(text: string, at: number, digits: number): number {
  let value = 0;
  for (let index = at; index < at + digits; index++) value = value * 10 + text.charCodeAt(index) - 48;
  return value;
}

const isDigit = (code: number): boolean => code >= 48 && code <= 57;

/** Returns null for an invalid date. */
export function toDayStart(year: number, month: number, day: number): number | null {
  return year >= 1970 && month >= 1 && month <= 12 && day >= 1 && day <= 31
    ? (daysSinceEpoch(year, month) + day - 1) * MS_PER_DAY
    : null;
}

function toTimeOfDay(hour: number, minute: number, second: number): number | null {
  return hour < 24 && minute < 60 && second <= 60 ? ((hour * 60 + minute) * 60 + second) * 1_000 : null;
}

/** Matches the timestamp of most layouts, if no zone can follow it. It is much faster than the general pattern. */
const USUAL_ISO_AT = /\d\d\d\d-\d\d-\d\d[ T]\d\d:\d\d:\d\d[,.]\d\d\d(?:\]| [^ZUG+-])/y;
const latestDay = { digits: -1, start: null as number | null };

const readPair = (text: string, at: number): number => text.charCodeAt(at) * 10 + text.charCodeAt(at + 1) - 11 * 48;

function parseUsualIsoTime(text: string, at: number): number | null {
  const year = readPair(text, at) * 100 + readPair(text, at + 2);
  const month = readPair(text, at + 5);
  const day = readPair(text, at + 8);
  const digits = (year * 100 + month) * 100 + day;
  if (digits !== latestDay.digits) Object.assign(latestDay, { digits, start: toDayStart(year, month, day) });
  const clock = toTimeOfDay(readPair(text, at + 11), readPair(text, at + 14), readPair(text, at + 17));
  return latestDay.start === null || clock === null ? null : latestDay.start + clock + readNumber(text, at + 20, 3);
}

/** Parses an ISO 8601 timestamp at a position. It avoids substrings, because it runs for every line of a flood. */
export function parseIsoTimeAt(text: string, at: number): number | null {
  USUAL_ISO_AT.lastIndex = at;
  if (USUAL_ISO_AT.test(text)) return parseUsualIsoTime(text, at);

  ISO_AT.lastIndex = at;
  if (!ISO_AT.test(text)) return null;
  const end = ISO_AT.lastIndex;
  const day = toDayStart(readNumber(text, at, 4), readNumber(text, at + 5, 2), readNumber(text, at + 8, 2));
  const clock = toTimeOfDay(readNumber(text, at + 11, 2), readNumber(text, at + 14, 2), readNumber(text, at + 17, 2));
  if (day === null || clock === null) return null;

  let time = day + clock;
  let next = at + 19;
  if (next < end && '.,:'.includes(text.charAt(next)))
    for (let unit = 100; ++next < end && isDigit(text.charCodeAt(next)); unit = Math.floor(unit / 10))
      time += unit * readNumber(text, next, 1);

  if (next === end || !isDigit(text.charCodeAt(end - 1))) return time;
  if (text[next] === ' ') next++;
  const minutes = readNumber(text, next + 1, 2) * 60 + (end - next > 3 ? readNumber(text, end - 2, 2) : 0);
  return time - (text[next] === '-' ? -minutes : minutes) * 60_000;
}

export type Timestamp =
  | { readonly kind: 'full'; readonly time: number }
  | { readonly kind: 'noYear'; readonly month: number; readonly day: number; readonly timeOfDay: number }
  | { readonly kind: 'noDate'; readonly timeOfDay: number };

/** Parses a text that `TIMESTAMP_PATTERN` has matched. Returns null if a field is out of range. */
export function parseTimestamp(text: string): Timestamp | null {
  if (/^\d{4}/.test(text)) {
    const time = parseIsoTimeAt(text, 0);
    return time === null ? null : { kind: 'full', time };
  }
  const parts = CLOCK_PARTS.exec(text);
  if (parts === null) return null;
  const [, hour, minute, second, fraction = '', half] = parts;
  const hourOfDay = half === undefined ? Number(hour) : (Number(hour) % 12) + (half === 'P' ? 12 : 0);
  const clock = toTimeOfDay(hourOfDay, Number(minute), Number(second));
  if (clock === null) return null;
  return addDate(text.slice(0, parts.index), clock + Number(fraction.padEnd(3, '0').slice(0, 3)));
}

const withoutYear = (month: number, day: number, timeOfDay: number): Timestamp | null =>
  toDayStart(2000, month, day) === null ? null : { kind: 'noYear', month, day, timeOfDay };

function addDate(date: string, timeOfDay: number): Timestamp | null {
  const [first = 0, second = 0, third = 0] = (date.match(/\d+/g) ?? []).map(Number);
  const month = MONTHS.indexOf(MONTH_NAME.exec(date)?.[0] ?? '') + 1;
  if (month > 0 && second === 0) return withoutYear(month, first, timeOfDay);
  if (date.includes('\xe6')) return withoutYear(first, second, timeOfDay);
  // Spark and the Hadoop tools write yy/MM/dd. In any other numeric date, the order of day and month is unknown.
  if (month === 0 && !/^\d\d\/\d\d\/\d\d $/.test(date)) return { kind: 'noDate', timeOfDay };
  const day = month > 0 ? toDayStart(second, month, first) : toDayStart(2000 + first, second, third);
  return day === null ? null : { kind: 'full', time: day + timeOfDay };
}

/** Returns the first complete ISO 8601 timestamp near the start of a line. */
export function findFirstIsoTime(text: string): number | null {
  const found = EARLY_ISO.exec(text)?.[1];
  return found === undefined ? null : parseIsoTimeAt(found, 0);
}
