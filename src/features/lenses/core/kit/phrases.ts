/**
 * Fills in the templates that lenses use for texts and for suggested commands. An inserted value is always treated as
 * plain data, and never as template, shell or SQL syntax.
 */

import { splitTimeSpan } from '#core/base/units.ts';
import { COMMON_LENS_TEXTS } from './texts.ts';
import { fillTemplate, joinMessages } from '#core/base/keyed-message.ts';
import type { LensTemplate } from './templates.ts';
import type { LocalizedText } from '../../contract.ts';

export type LensTemplateParams = Readonly<Record<string, LocalizedText | number>>;

const MAX_LISTED_NAMES = 3;
const numberFormat = new Intl.NumberFormat('en');

/** Returns the English form of a number or a text. */
export function formatInEnglish(value: LocalizedText | number): string {
  if (typeof value === 'number') return numberFormat.format(value);
  return typeof value === 'string' ? value : value.text;
}

/** Creates a message from a template. The window translates it by its key. */
export const renderLensTemplate = (
  { en, messageKey = 'lensCustom.text', translations }: LensTemplate,
  params: LensTemplateParams = {},
): Exclude<LocalizedText, string> => ({
  key: messageKey,
  params,
  text: fillTemplate(en, params, { format: formatInEnglish }),
  ...(translations && { translations }),
});

/** Formats distinct names as `a, b, c and 4 more`. */
export function formatNameList(names: readonly LocalizedText[]): LocalizedText {
  const all = [...new Set(names)];
  const first = joinMessages('list', all.slice(0, MAX_LISTED_NAMES));
  return all.length <= MAX_LISTED_NAMES
    ? first
    : renderLensTemplate(COMMON_LENS_TEXTS.andMore, {
        first,
        more: all.length - MAX_LISTED_NAMES,
      });
}

/** Formats counts as `3 brokers, 48 topics`, and omits those that are undefined. */
export const formatLocalizedCounts = (
  ...counts: readonly (readonly [LensTemplate, number | undefined])[]
): LocalizedText =>
  joinMessages(
    'comma',
    counts.flatMap(([unitTemplate, n]) => (n === undefined ? [] : [renderLensTemplate(unitTemplate, { n })])),
  );

/** Formats a duration for use inside a sentence. */
export function formatLocalizedDuration(ms: number | null | undefined): LocalizedText {
  if (ms == null) return renderLensTemplate(COMMON_LENS_TEXTS.unknownTime);
  const [[n, unit], minutes] = splitTimeSpan(ms);
  if (minutes === undefined) return renderLensTemplate(COMMON_LENS_TEXTS[unit], { n });
  return renderLensTemplate(COMMON_LENS_TEXTS.hoursAndMinutes, { n, minutes: minutes[0] });
}

/**
 * Fills in a command for the user to copy. `{name}` is quoted as one POSIX shell argument, `{name:string}` as an SQL
 * string literal, and `{name:id}` as an SQL identifier.
 */
export function renderCommandTemplate(template: string, params: LensTemplateParams): string {
  return template.replace(/\{(\w+)(?::(string|id))?\}/g, (placeholder, name: string, as: string | undefined) => {
    if (!Object.hasOwn(params, name)) return placeholder;
    const text = formatInEnglish(params[name] ?? '');
    if (as === 'string') return `'${text.replace(/['\\]/g, '\\$&')}'`;
    if (as === 'id') return /^[a-z_]\w*$/i.test(text) ? text : `\`${text.replace(/[`\\]/g, '\\$&')}\``;
    return /^[\w@%+:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
  });
}
