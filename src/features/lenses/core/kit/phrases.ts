/**
 * Renders the text and command templates of lenses. An inserted value is never interpreted as a template, as shell
 * syntax or as SQL.
 */

import type { Phrase } from '../../contract.ts';

/**
 * A template in English and Chinese. `{name}` inserts a parameter, and the parameter `n` selects between
 * `singular | plural`.
 */
export type Words = readonly [en: string, zh: string];
export type Facts = Readonly<Record<string, Phrase | number>>;

const NAMED_MAX = 3;
const numbers = new Intl.NumberFormat('en');

/** Formats a number or a localized text in one language. */
export function inLanguage(fact: Phrase | number, language: 'en' | 'zh'): string {
  if (typeof fact === 'number') return numbers.format(fact);
  return typeof fact === 'string' ? fact : fact[language];
}

function fill(template: string, facts: Facts, language: 'en' | 'zh'): string {
  const [one = '', several = one] = typeof facts['n'] === 'number' ? template.split(' | ') : [template];
  return (facts['n'] === 1 ? one : several).replace(/\{(\w+)\}/g, (whole, name: string) =>
    Object.hasOwn(facts, name) ? inLanguage(facts[name] ?? '', language) : whole,
  );
}

/** Fills in a template in both languages. */
export const say = ([en, zh]: Words, facts: Facts = {}): Phrase => ({
  en: fill(en, facts, 'en'),
  zh: fill(zh, facts, 'zh'),
});

/** Joins texts with each language's separator. */
export const joined = (parts: readonly Phrase[], [en, zh]: Words = [', ', '，']): Phrase => ({
  en: parts.map((part) => inLanguage(part, 'en')).join(en),
  zh: parts.map((part) => inLanguage(part, 'zh')).join(zh),
});

/** Formats distinct names as `a, b, c and 4 more`. */
export function some(names: readonly Phrase[]): Phrase {
  const all = [...new Set(names)];
  const first = joined(all.slice(0, NAMED_MAX), [', ', '、']);
  return all.length <= NAMED_MAX
    ? first
    : say(['{first} and {more} more', '{first} 及另外 {more} 个'], { first, more: all.length - NAMED_MAX });
}

/** Formats counts as `3 brokers, 48 topics`, and omits those that are undefined. */
export const counted = (...counts: readonly (readonly [Words, number | undefined])[]): Phrase =>
  joined(counts.flatMap(([words, n]) => (n === undefined ? [] : [say(words, { n })])));

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** Formats a duration for use inside a sentence. */
export function span(ms: number | null | undefined): Phrase {
  if (ms == null) return say(['an unknown time', '未知时长']);
  if (ms >= 2 * DAY_MS) return say(['{n} days', '{n} 天'], { n: Math.floor(ms / DAY_MS) });
  if (ms >= 2 * HOUR_MS) return say(['{n} h', '{n} 小时'], { n: Math.floor(ms / HOUR_MS) });
  if (ms >= 2 * MINUTE_MS) return say(['{n} min', '{n} 分钟'], { n: Math.floor(ms / MINUTE_MS) });
  return say(['{n} s', '{n} 秒'], { n: Math.max(1, Math.round(ms / 1_000)) });
}

/** Formats a size with decimal units, such as kB and MB. */
export function size(bytes: number): string {
  const power = Math.min(4, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  return `${Number((bytes / 1_000 ** power).toPrecision(3))} ${['B', 'kB', 'MB', 'GB', 'TB'][power]}`;
}

/**
 * Fills in a command for the user to copy. `{name}` is quoted as one POSIX shell argument, `{name:string}` as an SQL
 * string literal, and `{name:id}` as an SQL identifier.
 */
export function commandOf(template: string, facts: Facts): string {
  return template.replace(/\{(\w+)(?::(string|id))?\}/g, (whole, name: string, as: string | undefined) => {
    if (!Object.hasOwn(facts, name)) return whole;
    const text = inLanguage(facts[name] ?? '', 'en');
    if (as === 'string') return `'${text.replace(/['\\]/g, '\\$&')}'`;
    if (as === 'id') return /^[a-z_]\w*$/i.test(text) ? text : `\`${text.replace(/[`\\]/g, '\\$&')}\``;
    return /^[\w@%+:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
  });
}
