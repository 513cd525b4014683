/** The options of `find`, on the command line and in the console, each in the filter's own words. */

import { quoted } from './tokens.ts';

/** As `find` has it: +5 is more than 5, -5 less. */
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

/** A filter out of its words. In `value "two words"` the shell has taken the quotes away. */
export const joinFilter = (words: readonly string[]): string =>
  words
    .map((word, at) =>
      /[\s()]/.test(word) && /^(?:name|path|value|below|like|contains|!?=|~)$/i.test(words[at - 1] ?? '')
        ? quoted(word)
        : word,
    )
    .join(' ');
