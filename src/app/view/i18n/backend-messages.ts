/** Translates the backend's keyed messages. Text without a key, and a key without a translation, stay unchanged. */

import {
  fillTemplate,
  toEnglish,
  type CatalogSource,
  type MessageParam,
  type MessageSeparator,
  type Placeholders,
} from '../../../core/base/keyed-message.ts';
import type { Language } from './message-types.ts';

/** A string that contains each of the placeholders. A translation need not repeat the English plural forms. */
type TextWith<Names> = (
  Names extends `${string}|${string}` ? never : (text: `${string}{${Names & string}}${string}`) => void
) extends (text: infer Text) => void
  ? Text & string
  : never;

/** The translations of a catalog from `defineMessages`. A missing message or parameter does not compile. */
export type BackendTranslations<Catalog> =
  CatalogSource<Catalog> extends { readonly area: infer Area; readonly templates: infer Templates }
    ? {
        readonly area: Area;
        readonly messages: { readonly [Name in keyof Templates]: TextWith<Placeholders<Templates[Name]>> };
      }
    : never;

const CHINESE_SEPARATORS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    comma: '，',
    list: '、',
    semicolon: '；',
    colon: '：',
    sentence: '。',
    line: '\n',
  } satisfies Record<MessageSeparator, string>),
);

const chineseTemplates = new Map<string, string>();

/** Registers the Chinese translations of backend catalogs. */
export function registerBackendTranslations(
  ...catalogs: readonly { readonly area: string; readonly messages: Readonly<Record<string, string>> }[]
): void {
  for (const { area, messages } of catalogs)
    for (const [name, template] of Object.entries(messages)) chineseTemplates.set(`${area}.${name}`, template);
}

/** Returns the registered Chinese templates by message key. */
export const getChineseBackendTemplates = (): ReadonlyMap<string, string> => chineseTemplates;

function toChinese(message: MessageParam): string {
  if (typeof message !== 'object') return String(message);
  const separator = CHINESE_SEPARATORS.get(message.key);
  if (separator !== undefined) return Object.values(message.params).map(toChinese).join(separator);
  const template = chineseTemplates.get(message.key);
  return template === undefined ? message.text : fillTemplate(template, message.params, toChinese);
}

/** Returns a backend message in `language`. */
export function translateBackendMessage(language: Language, message: MessageParam): string {
  return language === 'en' ? toEnglish(message) : toChinese(message);
}
