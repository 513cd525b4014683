/**
 * Fills in the templates that lenses use for texts and for suggested commands. An inserted value is always treated as
 * plain data, and never as template, shell or SQL syntax.
 */

import type { LocalizedText } from '../../contract.ts';

/**
 * A text template in English and Chinese. `{name}` inserts a parameter. A template of the form `singular | plural` is
 * resolved by the parameter `n`.
 */
export type BilingualTemplate = readonly [en: string, zh: string];
export type LensTemplateParams = Readonly<Record<string, LocalizedText | number>>;

const MAX_LISTED_NAMES = 3;
const numberFormat = new Intl.NumberFormat('en');

/** Formats a number or a localized text in one language. */
export function formatInLanguage(value: LocalizedText | number, language: 'en' | 'zh'): string {
  if (typeof value === 'number') return numberFormat.format(value);
  return typeof value === 'string' ? value : value[language];
}

function fillTemplate(template: string, params: LensTemplateParams, language: 'en' | 'zh'): string {
  const [singular = '', plural = singular] = typeof params['n'] === 'number' ? template.split(' | ') : [template];
  return (params['n'] === 1 ? singular : plural).replace(/\{(\w+)\}/g, (placeholder, name: string) =>
    Object.hasOwn(params, name) ? formatInLanguage(params[name] ?? '', language) : placeholder,
  );
}

/** Fills in a template in both languages. */
export const renderBilingualTemplate = (
  [en, zh]: BilingualTemplate,
  params: LensTemplateParams = {},
): LocalizedText => ({
  en: fillTemplate(en, params, 'en'),
  zh: fillTemplate(zh, params, 'zh'),
});

/** Fills in the label of a table cell. `json` is the cell's released value in `--json` output, which scripts may match. */
export const renderCellLabel = (
  template: BilingualTemplate,
  json: string,
  params: LensTemplateParams = {},
): LocalizedText => ({
  en: fillTemplate(template[0], params, 'en'),
  zh: fillTemplate(template[1], params, 'zh'),
  json,
});

/** Joins texts with each language's separator. */
export const joinLocalizedTexts = (
  parts: readonly LocalizedText[],
  [en, zh]: BilingualTemplate = [', ', '，'],
): LocalizedText => ({
  en: parts.map((part) => formatInLanguage(part, 'en')).join(en),
  zh: parts.map((part) => formatInLanguage(part, 'zh')).join(zh),
});

/** Formats distinct names as `a, b, c and 4 more`. */
export function formatNameList(names: readonly LocalizedText[]): LocalizedText {
  const all = [...new Set(names)];
  const first = joinLocalizedTexts(all.slice(0, MAX_LISTED_NAMES), [', ', '、']);
  return all.length <= MAX_LISTED_NAMES
    ? first
    : renderBilingualTemplate(['{first} and {more} more', '{first} 及另外 {more} 个'], {
        first,
        more: all.length - MAX_LISTED_NAMES,
      });
}

/** Formats counts as `3 brokers, 48 topics`, and omits those that are undefined. */
export const formatLocalizedCounts = (
  ...counts: readonly (readonly [BilingualTemplate, number | undefined])[]
): LocalizedText =>
  joinLocalizedTexts(
    counts.flatMap(([unitTemplate, n]) => (n === undefined ? [] : [renderBilingualTemplate(unitTemplate, { n })])),
  );

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** Formats a duration for use inside a sentence. */
export function formatLocalizedDuration(ms: number | null | undefined): LocalizedText {
  if (ms == null) return renderBilingualTemplate(['an unknown time', '未知时长']);
  if (ms >= 2 * DAY_MS) return renderBilingualTemplate(['{n} days', '{n} 天'], { n: Math.floor(ms / DAY_MS) });
  if (ms >= 2 * HOUR_MS) return renderBilingualTemplate(['{n} h', '{n} 小时'], { n: Math.floor(ms / HOUR_MS) });
  if (ms >= 2 * MINUTE_MS) return renderBilingualTemplate(['{n} min', '{n} 分钟'], { n: Math.floor(ms / MINUTE_MS) });
  return renderBilingualTemplate(['{n} s', '{n} 秒'], { n: Math.max(1, Math.round(ms / 1_000)) });
}

/** Formats a size with decimal units, such as kB and MB. */
export function formatByteSizeInSiUnits(bytes: number): string {
  const power = Math.min(4, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  return `${Number((bytes / 1_000 ** power).toPrecision(3))} ${['B', 'kB', 'MB', 'GB', 'TB'][power]}`;
}

/**
 * Fills in a command for the user to copy. `{name}` is quoted as one POSIX shell argument, `{name:string}` as an SQL
 * string literal, and `{name:id}` as an SQL identifier.
 */
export function renderCommandTemplate(template: string, params: LensTemplateParams): string {
  return template.replace(/\{(\w+)(?::(string|id))?\}/g, (placeholder, name: string, as: string | undefined) => {
    if (!Object.hasOwn(params, name)) return placeholder;
    const text = formatInLanguage(params[name] ?? '', 'en');
    if (as === 'string') return `'${text.replace(/['\\]/g, '\\$&')}'`;
    if (as === 'id') return /^[a-z_]\w*$/i.test(text) ? text : `\`${text.replace(/[`\\]/g, '\\$&')}\``;
    return /^[\w@%+:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
  });
}
