/**
 * Translates the console's messages into the UI languages. Command results are not translated: they keep zkCli's
 * format, because scripts parse them.
 */

import { escapeForDisplay } from '../../../../core/model/display-escape.ts';
import { CONSOLE_TEXTS_EN } from './en.ts';
import { CONSOLE_TEXTS_ZH_CN } from './zh-cn.ts';

export type ConsoleLanguage = 'en' | 'zh-CN';
export type ConsoleTextKey = keyof typeof CONSOLE_TEXTS_EN;
export type ConsoleTextParams = Readonly<Record<string, string | number>>;

export const isConsoleTextKey = (key: string): key is ConsoleTextKey => Object.hasOwn(CONSOLE_TEXTS_EN, key);

/**
 * Returns a message with its placeholders filled in. `{name}` inserts a value, and `{name:znode}` inserts a count
 * followed by the noun, which is plural unless the count is 1.
 */
export function formatConsoleText(
  language: ConsoleLanguage,
  key: ConsoleTextKey,
  values: ConsoleTextParams = {},
): string {
  return (language === 'en' ? CONSOLE_TEXTS_EN : CONSOLE_TEXTS_ZH_CN)[key].replace(
    /\{(\w+)(?::([\w ]+))?\}/g,
    (placeholder, name: string, noun?: string) => {
      const value = values[name] ?? placeholder;
      if (typeof value === 'string') return name === 'path' ? escapeForDisplay(value) : value;
      const digits = String(value).replace(/\B(?=(?:\d{3})+$)/g, ',');
      return noun === undefined ? digits : `${digits} ${noun}${value === 1 ? '' : 's'}`;
    },
  );
}
