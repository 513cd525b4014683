/**
 * Translates low-level error messages for the UI. The client, the sockets and the services report errors in English,
 * because logs and scripts use them too. A message can contain another one, as in "host:2181: connection refused".
 * Unknown text is left unchanged.
 */

import type { ErrorCauseTranslations, Language } from './message-types.ts';
import { zhCnErrorTranslations } from './zh-cn/causes.ts';

interface TranslationRule {
  readonly pattern: RegExp;
  readonly names: readonly string[];
  readonly text: string;
}

const TABLES: Partial<Record<Language, ErrorCauseTranslations>> = { 'zh-CN': zhCnErrorTranslations };
const compiled = new Map<ErrorCauseTranslations, readonly TranslationRule[]>();
/** Matches a message that starts with a location and a colon. The location is a server, a file or an SSH host. */
const LOCATION_PREFIX = /^(SSH to \S+|\S+): (.+)$/s;
/** Matches a message that ends with a detail or a system error code in parentheses. */
const PARENTHESIZED_SUFFIX = /^(.+) \(([^()]+)\)$/s;
/**
 * The names of the pattern placeholders, such as `{cause}`, that match a nested error message. The nested message is
 * translated too. All other placeholders match names, such as host names, which are not translated.
 */
const NESTED_MESSAGE_PARAMS: ReadonlySet<string> = new Set(['cause', 'why', 'whose', 'kind', 'state']);
/** The placeholder that holds a comma-separated list of messages. */
const MESSAGE_LIST_PARAM = 'causes';
/**
 * Limits on the messages that are translated. A message can contain another message, up to MAX_DEPTH levels deep. A
 * message that exceeds any of these three limits stays in English.
 */
const MAX_DEPTH = 4;
const MAX_MESSAGE_LENGTH = 2_000;
const MAX_LINES = 50;

/**
 * Registers a feature's translations of low-level error messages. A message is translated by the first pattern that
 * matches it. By default, the app's own patterns are tried before the feature's patterns.
 *
 * @param beforeApp If true, the feature's patterns are tried first. Use this if the feature's message contains another
 *   message. Otherwise one of the app's patterns could match the whole text.
 */
export function registerCauses(language: Language, causes: ErrorCauseTranslations, { beforeApp = false } = {}): void {
  TABLES[language] = beforeApp ? { ...causes, ...TABLES[language] } : { ...TABLES[language], ...causes };
}

/** Returns the English error message patterns that have a translation, in the order in which they are tried. */
export const listTranslatedErrorPatterns = (language: Language): string[] => Object.keys(TABLES[language] ?? {});

function compileRules(table: ErrorCauseTranslations): readonly TranslationRule[] {
  const known = compiled.get(table);
  if (known !== undefined) return known;
  const rules = Object.entries(table).map(([english, text]): TranslationRule => {
    const names = [...english.matchAll(/\{(\w+)\}/g)].map(([, name]) => name as string);
    const literal = english.split(/\{\w+\}/).map((part) => part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
    return { pattern: new RegExp(`^${literal.join('(.+?)')}$`, 's'), names, text };
  });
  compiled.set(table, rules);
  return rules;
}

/** Returns the translated message, or null if no part of it is known. */
function translate(message: string, table: ErrorCauseTranslations, depth = 0): string | null {
  if (depth > MAX_DEPTH) return null;
  const translateNested = (part: string): string | null => translate(part, table, depth + 1);
  for (const { pattern, names, text } of compileRules(table)) {
    const match = pattern.exec(message);
    if (match === null) continue;
    return text.replace(/\{(\w+)\}/g, (_, name: string) => {
      const value = match[names.indexOf(name) + 1] ?? '';
      if (name === MESSAGE_LIST_PARAM)
        return value
          .split(', ')
          .map((each) => translateNested(each) ?? each)
          .join('，');
      return (NESTED_MESSAGE_PARAMS.has(name) ? translateNested(value) : null) ?? value;
    });
  }
  const [, main, aside] = PARENTHESIZED_SUFFIX.exec(message) ?? [];
  const known = main === undefined ? null : translateNested(main);
  if (known !== null && aside !== undefined) return `${known} (${translateNested(aside) ?? aside})`;
  const [, location, detail] = LOCATION_PREFIX.exec(message) ?? [];
  const translatedDetail = detail === undefined ? null : translateNested(detail);
  if (translatedDetail !== null) return `${location}: ${translatedDetail}`;
  const parts = message.split('; ');
  const translated = parts.length === 1 ? [] : parts.map(translateNested);
  return translated.some((part) => part !== null) ? parts.map((part, at) => translated[at] ?? part).join('；') : null;
}

/**
 * Translates an English error message into `language`. The message is returned unchanged if `language` is English or if
 * no translation exists.
 */
export function translateErrorCause(language: Language, message: string): string {
  const table = TABLES[language];
  if (table === undefined) return message;
  const known = (text: string): string | null => (text.length > MAX_MESSAGE_LENGTH ? null : translate(text, table));
  // A text with several lines may be a list of separate messages, so first try to translate each line on its own.
  const lines = message.split('\n');
  const each = lines.length > 1 && lines.length <= MAX_LINES ? lines.map(known) : [null];
  return each.includes(null) ? (known(message) ?? message) : each.join('\n');
}
