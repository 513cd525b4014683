/**
 * Translates the console's messages into the UI languages. Command results are not translated: they keep zkCli's
 * format, because scripts parse them.
 */

import { visible } from '../../../../core/model/visible-text.ts';
import { ENGLISH } from './en.ts';
import { CHINESE } from './zh-cn.ts';

export type ConsoleLanguage = 'en' | 'zh-CN';
export type TextKey = keyof typeof ENGLISH;
export type TextValues = Readonly<Record<string, string | number>>;

export const isTextKey = (key: string): key is TextKey => Object.hasOwn(ENGLISH, key);

/**
 * Returns a message with its placeholders filled in. `{name}` inserts a value, and `{name:node}` inserts a count
 * followed by the noun, which is plural unless the count is 1.
 */
export function textIn(language: ConsoleLanguage, key: TextKey, values: TextValues = {}): string {
  return (language === 'en' ? ENGLISH : CHINESE)[key].replace(
    /\{(\w+)(?::([\w ]+))?\}/g,
    (whole, name: string, noun?: string) => {
      const value = values[name] ?? whole;
      if (typeof value === 'string') return name === 'path' ? visible(value) : value;
      const digits = String(value).replace(/\B(?=(?:\d{3})+$)/g, ',');
      return noun === undefined ? digits : `${digits} ${noun}${value === 1 ? '' : 's'}`;
    },
  );
}
