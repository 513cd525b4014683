/** Shortens the two sides of a one-line summary to their difference, because a narrow column clips their ends. */

import { sliceText } from '#core/base/slice-text.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';

/** A change among this many first characters is visible in any column. */
const MAX_UNCUT_PREFIX = 12;
const MAX_UNCUT_LENGTH = 20;
const CONTEXT_BEFORE = 6;
const CONTEXT_AFTER = 12;

export function findFirstDifference(one: string, other: string): number {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at++;
  return at;
}

/** Returns the `name=` or `name: ` with which both lines begin, if an excerpt could cut it off. */
export function findCommonName(one: string, other: string): string {
  const name = /^[\p{L}\w.-]{1,60}(?: ?= ?|: )(?=\S)/u.exec(one)?.[0] ?? '';
  return Math.max(one.length, other.length) > MAX_UNCUT_LENGTH && other.startsWith(name) ? name : '';
}

/** Returns the part of a masked text around its difference from another. Equal texts differ in a hidden secret. */
export function excerptChange(text: string, other: string): string {
  const isEqual = text === other;
  const start = isEqual ? text.indexOf(SECRET_MASK) : findFirstDifference(text, other);
  const longest = Math.max(text.length, other.length);
  if (start <= MAX_UNCUT_PREFIX || longest <= MAX_UNCUT_LENGTH) return text;
  const maxSuffix = Math.min(text.length, other.length) - start - (isEqual ? SECRET_MASK.length : 0);
  let suffix = 0;
  while (suffix < maxSuffix && text.at(-1 - suffix) === other.at(-1 - suffix)) suffix++;
  const end = text.length - Math.max(0, suffix - CONTEXT_AFTER);
  return `…${sliceText(text, start - CONTEXT_BEFORE, end)}${end < text.length ? '…' : ''}`;
}
