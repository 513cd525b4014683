/**
 * Suggests a fix for a script line that cannot be parsed: either the corrected line, or the most similar syntax forms.
 */

import type { CommandWord } from '../../../../core/model/command-words.ts';
import { guestOf, type Step } from './forms.ts';
import { matchStep, PATTERNS, VERBS, type Place } from './match.ts';

const FORMS_OFFERED = 3;
/** No syntax form has more words than this, except those that end with an external command. */
const WORDS_LOOKED_AT = 12;

const EXPLAINED = {
  WHO: 'WHO is a server’s number, leader, follower, observer, a name or server of NAME',
  GROUP: 'a GROUP is as 1,2',
  TIME: 'TIME is as 200ms, 5s or 2min, a day at most',
  PERCENT: 'PERCENT is 0% to 99%',
  TEXT: 'TEXT with blanks stands in quotes',
  VALUE: 'a VALUE with blanks stands in quotes',
};

const ownWords = (parts: readonly string[]): string[] => parts.flatMap((part) => part.match(/[a-z]{2,}/g) ?? []);
const KEYWORDS = [...new Set(PATTERNS.flatMap(({ parts }) => ownWords(parts)))];
const EXPECT_WORDS = [
  'leader',
  'is',
  'node',
  'children',
  'says',
  'never said',
  'once said',
  'does not say',
  'runs',
  'exits',
];

/**
 * Whether at most `maxEdits` edits turn `a` into `b`. An edit inserts, deletes or replaces a letter, or swaps two
 * adjacent letters.
 */
function within(slips: number, a: string, b: string): boolean {
  if (a === b) return true;
  if (slips === 0 || Math.abs(a.length - b.length) > slips) return false;
  if (a[0] === b[0]) return within(slips, a.slice(1), b.slice(1));
  const turned = a[0] === b[1] && a[1] === b[0] && within(slips - 1, a.slice(2), b.slice(2));
  return (
    turned ||
    within(slips - 1, a.slice(1), b) ||
    within(slips - 1, a, b.slice(1)) ||
    within(slips - 1, a.slice(1), b.slice(1))
  );
}

/** Returns the candidates of which `word` may be a misspelling, closest first. */
export function nearTo(word: string, candidates: readonly string[]): string[] {
  const near = (slips: number): string[] =>
    candidates.filter((each) => within(slips, word.toLowerCase(), each.toLowerCase()));
  return [...new Set(near(0).concat(word.length > 1 ? near(1) : [], word.length > 5 ? near(2) : []))];
}

/** Whether the step uses `word` as a keyword, and not as a name, a value or part of an external command. */
function hasAsOwn({ choice, flags, who, others }: Step, word: string): boolean {
  return (
    choice === word ||
    flags.includes(word) ||
    (word === 'server' && [...who, ...others].some((each) => guestOf(each) !== undefined))
  );
}

/**
 * Tries to parse the line after correcting one misspelled word, or after adding the keyword that an `expect` line is
 * missing. The returned step has the corrected text.
 */
export function meantStep(words: readonly CommandWord[], { line, text }: Place): Step | null {
  const begin = words[0]?.start ?? 0;
  const verb = words[0]?.text.toLowerCase() ?? '';
  const first = [...words.slice(0, WORDS_LOOKED_AT).entries()];
  const changes = first.slice(VERBS.has(verb) ? 1 : 0).flatMap(([at, word]) =>
    nearTo(word.text, KEYWORDS).map((put) => ({
      at,
      gone: 1,
      put,
      text: text.slice(0, word.start - begin) + put + text.slice(word.end - begin),
    })),
  );
  const lacksWord =
    verb === 'expect' && !first.slice(2).some(([, word]) => nearTo(word.text, ['says', 'said']).length > 0);
  const additions = first.slice(1, lacksWord ? 3 : 1).flatMap(([at, { start }]) =>
    EXPECT_WORDS.map((put) => ({
      at,
      gone: 0,
      put,
      text: `${text.slice(0, start - begin)}${put} ${text.slice(start - begin)}`,
    })),
  );
  for (const { at, gone, put, text: mended } of [...changes, ...additions]) {
    const step = matchStep([...words.slice(0, at), { text: put, plain: true }, ...words.slice(at + gone)], {
      line,
      text: mended,
    });
    if (step !== null && hasAsOwn(step, put)) return step;
  }
  return null;
}

/** Returns a hint that shows the syntax forms with the most keywords in common with the line. */
export function advice(words: readonly CommandWord[]): string {
  const said = words.slice(0, WORDS_LOOKED_AT).map(({ text }) => text.toLowerCase());
  const has = (part: string | undefined, word = ''): boolean => part?.split('|').includes(word) === true;
  const meant = PATTERNS.filter(({ parts }) =>
    VERBS.has(said[0] ?? '') ? has(parts[0], said[0]) : parts[0] === 'CLIENT' && has(parts[1], said[1]),
  );
  if (meant.length === 0)
    return `there is no such step; a line begins with ${[...VERBS].join(', ')}, or with a client and its request, as in: A get /x`;
  const scores = meant.map(({ parts }) => {
    const needed = parts
      .slice(1)
      .filter((part) => !part.startsWith('['))
      .map((part) => ownWords([part]))
      .filter(({ length }) => length > 0);
    const found = needed.filter((choices) => said.slice(1).some((word) => nearTo(word, choices).length > 0)).length;
    // If two forms match equally many keywords, prefer the one with fewer missing keywords.
    return found === 0 ? 0 : found + found / needed.length;
  });
  const nearest = meant.filter((_, at) => scores[at] === Math.max(...scores));
  if (nearest.length > FORMS_OFFERED) return `an expectation has one of these: ${EXPECT_WORDS.join(', ')}`;
  const usage = nearest.map((each) => each.usage).join('”, “');
  return [
    `write “${usage}”`,
    ...Object.entries(EXPLAINED)
      .filter(([word]) => usage.includes(word))
      .map(([, text]) => text),
  ].join('; ');
}
