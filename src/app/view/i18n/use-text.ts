/** Messages and formats for components: `const { t } = useText()`. */

import { computed, type ComputedRef } from 'vue';
import { harmless, visible } from '../../../core/model/visible-text.ts';
import { causeIn } from './causes.ts';
import { i18n, type Language, type MessageKey } from './i18n.ts';

export type TextParams = Readonly<Record<string, string | number>>;

export interface Text {
  /** The message in the language in force; `{name}` stands for `params.name`. */
  readonly t: (key: MessageKey, params?: TextParams) => string;
  /** The same with a count: picks the plural form, and shows `{n}` with group separators. */
  readonly count: (key: MessageKey, n: number, params?: TextParams) => string;
  /** A message by a key made at run time, or undefined when there is none. */
  readonly any: (key: string, params?: TextParams) => string | undefined;
  /** A technical cause that comes in English, as far as it is known in the language in force. */
  readonly cause: (clause: string) => string;
  readonly language: ComputedRef<Language>;
}

const { global } = i18n;
const language = computed<Language>(() => global.locale.value);

/** What a message calls a path is shown as paths are; other text of others is kept from turning the words around it. */
const safe = (params: TextParams): TextParams =>
  Object.fromEntries(
    Object.entries(params).map(([name, value]) => [
      name,
      typeof value === 'number' ? value : name === 'path' ? visible(value) : harmless(value),
    ]),
  );

const text: Text = {
  t: (key, params) => (params === undefined ? global.t(key) : global.t(key, safe(params))),
  count: (key, n, params = {}) =>
    global.t(key, { ...safe(params), n: new Intl.NumberFormat(language.value).format(n) }, n),
  any: (key, params = {}) => (global.te(key, 'en') ? global.t(key, safe(params)) : undefined),
  cause: (clause) => causeIn(language.value, harmless(clause)),
  language,
};

/** The messages; reactive to a change of language wherever it is used in a template or computed. */
export function useText(): Text {
  return text;
}
