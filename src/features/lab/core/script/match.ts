/** Matches the words of a script line against the grammar. */

import type { CommandWord } from '../../../../core/model/command-words.ts';
import { FORMS, ROLE_WORDS, SERVER_OF, type FormName, type Step } from './forms.ts';

export type Word = Pick<CommandWord, 'text' | 'plain'>;
export type Place = Pick<Step, 'line' | 'text'>;

const TIME_MS_MAX = 24 * 3_600_000;
const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, min: 60_000, h: 3_600_000 };

/** The keywords that can start a line. */
export const VERBS = new Set(Object.values(FORMS).flatMap((form) => /^[a-z|]+/.exec(form)?.[0].split('|') ?? []));
const RESERVED = new Set([...VERBS, ...ROLE_WORDS, 'as', 'no']);

/** Whether the text can be the name of a server, client or program in a Lab script. */
export const isName = (text: string): boolean =>
  /^\p{L}[\p{L}\p{N}_-]{0,39}$/u.test(text) && !RESERVED.has(text.toLowerCase());

function parties(key: 'who' | 'others', texts: readonly string[]): Partial<Step> | null {
  const read = texts.map((text) => (isName(text) ? text : text.toLowerCase()));
  return read.every((text) => isName(text) || ROLE_WORDS.includes(text) || /^[1-9]\d{0,2}$/.test(text))
    ? { [key]: read }
    : null;
}

function time(text: string): Partial<Step> | null {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?)(ms|s|m|min|h)$/.exec(text.toLowerCase()) ?? [];
  const ms = Math.round(Number(number) * (UNIT_MS[unit] ?? 0));
  return ms <= TIME_MS_MAX ? { ms } : null;
}

const VALUES: Readonly<Record<string, (text: string) => Partial<Step> | null>> = {
  WHO: (text) => parties('who', [text]),
  OTHER: (text) => parties('others', [text]),
  GROUP: (text) => parties('who', text.split(',')),
  OTHERS: (text) => parties('others', text.split(',')),
  NAME: (name) => (isName(name) ? { name } : null),
  CLIENT: (client) => (isName(client) ? { client } : null),
  SUCCESSOR: (name) => (isName(name) ? { others: [name] } : null),
  PATH: (path) => (path.startsWith('/') ? { path } : null),
  VALUE: (value) => ({ value }),
  TEXT: (value) => (value === '' ? null : { value }),
  TIME: time,
  COUNT: (text) => (/^\d{1,9}$/.test(text) ? { amount: Number(text) } : null),
  PERCENT: (text) => (/^\d{1,2}%$/.test(text) ? { amount: Number.parseInt(text, 10) } : null),
};

/** The syntax forms of the grammar, each split into keywords, placeholders and optional groups. */
export const PATTERNS = Object.entries(FORMS).map(([form, usage]) => ({
  form: form as FormName,
  usage,
  parts: usage.match(/\[[^\]]+\]|\S+/g) ?? [],
}));

function serverOf(part: string, [first, second, guest]: readonly Word[]): Partial<Step> | null {
  if (part !== 'WHO' && part !== 'OTHER') return null;
  if (guest === undefined || !isName(guest.text) || `${first?.text} ${second?.text} `.toLowerCase() !== SERVER_OF)
    return null;
  return { [part === 'WHO' ? 'who' : 'others']: [SERVER_OF + guest.text] };
}

function match([part, ...rest]: readonly string[], words: readonly Word[], step: Step): Step | null {
  const [word] = words;
  if (part === undefined) return word === undefined ? step : null;
  if (part.startsWith('['))
    return match([...part.slice(1, -1).split(' '), ...rest], words, step) ?? match(rest, words, step);
  if (word === undefined || (word.plain && word.text === '&' && part !== '&')) return null;
  // Reject `on` here. Otherwise an invalid `on WHO` clause would be parsed as the program to run.
  if (part === 'COMMAND...')
    return step.form === 'spawn' && word.text.toLowerCase() === 'on'
      ? null
      : { ...step, command: words.map(({ text }) => text) };
  const server = serverOf(part, words);
  if (server !== null) return match(rest, words.slice(3), { ...step, ...server });
  const small = word.text.toLowerCase();
  const itself = part.includes('|') ? { choice: small } : { flags: [...step.flags, small] };
  const read = VALUES[part]?.(word.text) ?? (part.split('|').includes(small) ? itself : null);
  return read === null ? null : match(rest, words.slice(1), { ...step, ...read });
}

/** Parses the words with the first syntax form that matches. Returns null if no form matches. */
export function matchStep(words: readonly Word[], place: Place): Step | null {
  const empty = {
    ...place,
    choice: '',
    flags: [],
    who: [],
    others: [],
    name: '',
    client: '',
    path: '',
    value: null,
    ms: null,
    amount: 0,
    command: [],
  };
  for (const { form, parts } of PATTERNS) {
    const step = match(parts, words, { ...empty, form });
    if (step !== null) return step;
  }
  return null;
}
