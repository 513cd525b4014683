/**
 * Defines the options of the `find` command in the CLI and the console. Each option translates to a filter condition.
 */

import { quoteFilterText } from './tokenizer.ts';

/** Converts an option value to a comparison. As in Unix `find`, +5 means more than 5, and -5 means less than 5. */
const toComparisonCondition =
  (keyword: string) =>
  (text: string): string =>
    `${keyword} ${text.replace(/^\+/, '>').replace(/^-/, '<')}`;

export const CLI_FILTER_OPTION_DEFINITIONS: readonly (readonly [
  flags: string,
  help: string,
  words: (text: string) => string,
])[] = [
  ['--name <glob>', "the whole name, such as '*.json'", (text) => `name like ${quoteFilterText(text)}`],
  [
    '--path <glob>',
    'the whole path; * within a name, ** through names',
    (text) => `path like ${quoteFilterText(text)}`,
  ],
  ['--value <text>', 'the value has this text', (text) => `value ${quoteFilterText(text)}`],
  [
    '--regex <expression>',
    'the value has a match of this regular expression',
    (text) => `value ~ ${quoteFilterText(text)}`,
  ],
  ['--kind <kind>', 'persistent, ephemeral or sequential', (text) => `kind ${text}`],
  ['--size <bytes>', 'of the value: +100kB more, -10 less, 0 exactly', toComparisonCondition('size')],
  ['--children <count>', 'the same for the number of children', toComparisonCondition('children')],
  [
    '--owner <who>',
    'ephemeral nodes of a session, or of the clients at an IP address',
    (text) => `owner ${quoteFilterText(text)}`,
  ],
];

/**
 * Joins command-line arguments into the text of a filter. The shell removes the quotes from an argument, as in
 * `value "two words"`, so this function adds them again.
 */
export const joinFilterArguments = (words: readonly string[]): string =>
  words
    .map((keyword, at) =>
      /[\s()]/.test(keyword) && /^(?:name|path|value|below|like|contains|!?=|~)$/i.test(words[at - 1] ?? '')
        ? quoteFilterText(keyword)
        : keyword,
    )
    .join(' ');
