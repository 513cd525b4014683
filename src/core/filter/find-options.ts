/**
 * Defines the options of the `find` command in the CLI and the console. Each option translates to a filter condition.
 */

import { quoted } from './tokens.ts';

/** Follows Unix `find`: +5 means more than 5, and -5 means less than 5. */
const bound =
  (word: string) =>
  (text: string): string =>
    `${word} ${text.replace(/^\+/, '>').replace(/^-/, '<')}`;

export const FIND_OPTIONS: readonly (readonly [flags: string, help: string, words: (text: string) => string])[] = [
  ['--name <glob>', "the whole name, such as '*.json'", (text) => `name like ${quoted(text)}`],
  ['--path <glob>', 'the whole path; * within a name, ** through names', (text) => `path like ${quoted(text)}`],
  ['--value <text>', 'the value has this text', (text) => `value ${quoted(text)}`],
  ['--regex <expression>', 'the value has a match of this regular expression', (text) => `value ~ ${quoted(text)}`],
  ['--kind <kind>', 'persistent, ephemeral or sequential', (text) => `kind ${text}`],
  ['--size <bytes>', 'of the value: +100kB more, -10 less, 0 exactly', bound('size')],
  ['--children <count>', 'the same for the number of children', bound('children')],
  [
    '--owner <who>',
    'ephemeral nodes of a session, or of the clients at an IP address',
    (text) => `owner ${quoted(text)}`,
  ],
];

/** Joins command-line arguments into a filter. Restores the quotes that the shell removes from `value "two words"`. */
export const joinFilter = (words: readonly string[]): string =>
  words
    .map((word, at) =>
      /[\s()]/.test(word) && /^(?:name|path|value|below|like|contains|!?=|~)$/i.test(words[at - 1] ?? '')
        ? quoted(word)
        : word,
    )
    .join(' ');
