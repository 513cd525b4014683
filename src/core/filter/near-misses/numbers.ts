/** Finds near misses in times, amounts and session IDs. */

import { filterMessages } from '../../messages/filter.ts';
import { isFutureClockTime, resolveFilterTime, satisfiesComparison, type FilterClock } from '../matcher.ts';
import type { WrittenCondition } from '../written-filter.ts';
import type { NearMiss } from './near-miss.ts';

/** Tomorrow's date is accepted, because it is the usual way to include today. */
const MAX_FUTURE_MS = 86_400_000;
const DAYS_PER_MONTH = 30;
const TODAYS_CLOCK_TIME = /(?:today\s*)?(\d\d?:\d\d)/i;
const MONTHS = /([\d.]+)\s*M\b/;

export function checkTime({ node, text, tokens, isNegated }: WrittenCondition, clock: FilterClock): NearMiss | null {
  if (!('moment' in node)) return null;
  const { moment, before } = node;
  const selectsOlder = before !== isNegated;
  const operator = tokens[1]?.text.toLowerCase();
  const future = { problem: filterMessages.future(), literal: before ? 'name *' : 'not name *' };
  if (isFutureClockTime(moment, clock))
    return { problem: filterMessages.future(), likely: text.replace(TODAYS_CLOCK_TIME, 'yesterday $1') };
  if (!('agoMs' in moment)) {
    if (selectsOlder) return resolveFilterTime(moment, clock) > clock.nowMs + MAX_FUTURE_MS ? future : null;
    if (operator !== 'within') return null;
    return { problem: filterMessages.withinDate(), literal: text.replace(/within/i, 'after') };
  }
  if (selectsOlder && moment.agoMs < 0) return { ...future, likely: text.replace('-', '') };
  if (selectsOlder && MONTHS.test(text))
    return {
      problem: filterMessages.minutes(),
      likely: text.replace(MONTHS, (_, months) => `${Number(months) * DAYS_PER_MONTH} d`),
      literal: text.replace(MONTHS, '$1 min'),
    };
  if (selectsOlder || operator !== 'after' || /ago$/i.test(text)) return null;
  return {
    problem: filterMessages.afterDuration(),
    likely: text.replace(/after/i, 'before'),
    literal: text.replace(/after/i, 'within'),
  };
}

export function checkNumber({ node, text, tokens, isNegated }: WrittenCondition): NearMiss | null {
  // In the options of `find`, -10 means "less than 10".
  if ('bound' in node && node.bound.than < 0 && satisfiesComparison(0, node.bound) !== isNegated)
    return {
      problem: filterMessages.negativeNumber(),
      likely: node.bound.is === '=' ? `${tokens[0]?.text} < ${-node.bound.than}` : text.replace('-', ''),
      literal: `${tokens[0]?.text} ${isNegated ? '<' : '>='} 0`,
    };
  const digits = tokens.at(-1)?.text ?? '';
  if (node.on !== 'session' || !isNegated || !/^\d{2,}$/.test(digits)) return null;
  return {
    problem: filterMessages.hexSession(),
    likely: `owner 0x${BigInt(digits).toString(16)}`,
    literal: `owner 0x${digits}`,
  };
}
