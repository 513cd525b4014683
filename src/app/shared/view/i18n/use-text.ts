/** Gives components access to translated messages: `const { t } = useText()`. */

import { computed, type ComputedRef } from 'vue';
import { fillTemplate, toEnglish, type MessageParam, type MessageText } from '#core/base/keyed-message.ts';
import { formatPathsInText, formatZnodePath } from '#core/values/readable-names.ts';
import { translateMessage } from './backend-messages.ts';
import { activeLanguage, getLanguageInfo, type MessageKey } from './i18n.ts';
import { findTemplate } from './messages.ts';

export type MessageParams = Readonly<Record<string, string | number>>;

export interface Translator {
  /** Returns a message in the active language. `{name}` is replaced with `params.name`. */
  readonly t: (key: MessageKey, params?: MessageParams) => string;
  /** Like `t` with the parameter `n`, which is formatted with digit grouping. */
  readonly count: (key: MessageKey, n: number, params?: MessageParams) => string;
  /** Returns the message for a key that is built at run time, or undefined if the key does not exist. */
  readonly tryTranslate: (key: string, params?: MessageParams) => string | undefined;
  /** Translates a keyed message from the backend. Text without a key is shown unchanged. */
  readonly translateBackend: (message: MessageText) => string;
  readonly language: ComputedRef<string>;
}

const language = computed(() => activeLanguage.value);
const numberFormat = computed(() => new Intl.NumberFormat(language.value));

/**
 * Escapes a parameter, which may be untrusted text. Otherwise control characters and bidirectional characters could
 * alter the surrounding message. A parameter named `path` is formatted like all znode paths in the UI.
 */
function formatParam(value: MessageParam, name: string): string {
  if (typeof value !== 'string') return toEnglish(value);
  return name === 'path' ? formatZnodePath(value) : formatPathsInText(value);
}

const formatCountedParam = (value: MessageParam, name: string): string =>
  name === 'n' && typeof value === 'number' ? numberFormat.value.format(value) : formatParam(value, name);

function translate(key: string, params: MessageParams = {}, format = formatParam): string | undefined {
  for (const tag of [language.value, 'en']) {
    const template = findTemplate(tag, key);
    if (template !== undefined) return fillTemplate(template, params, { language: tag, format, missing: '' });
  }
  return undefined;
}

const translator: Translator = {
  t: (key: string, params) => translate(key, params) ?? key,
  count: (key: string, n, params) => translate(key, { ...params, n }, formatCountedParam) ?? key,
  tryTranslate: (key, params) => translate(key, params),
  translateBackend: (message) => formatPathsInText(translateMessage(getLanguageInfo(language.value), message)),
  language,
};

/** Returns the translation functions. A template or computed value that uses them updates when the language changes. */
export function useText(): Translator {
  return translator;
}
