/** What the console says, in the window's languages. Results keep zkCli's form in all of them, since scripts read them. */

import { visible } from '../../../../core/model/visible-text.ts';
import { ENGLISH } from './en.ts';
import { CHINESE } from './zh-cn.ts';

export type ConsoleLanguage = 'en' | 'zh-CN';
export type TextKey = keyof typeof ENGLISH;
export type TextValues = Readonly<Record<string, string | number>>;

export const isTextKey = (key: string): key is TextKey => Object.hasOwn(ENGLISH, key);

/** `{name}` is a value; `{name:node}` a count with its noun, which takes an s unless it is one. */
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
