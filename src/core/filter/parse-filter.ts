/** Parses a filter. `not` has the highest precedence, followed by `and` (explicit or implicit), and then `or`. */

import { parseAcl } from '../model/acl.ts';
import { readVisible } from '../model/visible-text.ts';
import { pathProblem } from '../model/zpath.ts';
import { parseId } from '../model/zxid.ts';
import { COUNTS, readAmount, readDate, SIZES, SPANS, type Units } from './amounts.ts';
import {
  COMPARISONS,
  FILTER_KINDS,
  RIGHTS,
  WHENS,
  WORDS,
  type Bound,
  type Condition,
  type Filter,
  type Moment,
  type Word,
} from './filter.ts';
import { parseJsonPath } from './json-path.ts';
import { FilterProblem, type Expected } from './problem.ts';
import {
  containing,
  equalTo,
  glob,
  matching,
  otherThan,
  readVisibleGlob,
  type Span,
  type TextPattern,
} from './text-pattern.ts';
import { tokensOf, type Token } from './tokens.ts';

export const FILTER_LENGTH_MAX = 2_000;
const WORD_NAMES = Object.keys(WORDS) as Word[];
/**
 * Keywords and operators of other search tools. The parser rejects them, because as znode names they would silently
 * match nothing.
 */
const FOREIGN_WORD = /^(?:data|content|text|contains|type|grep|regex|modified|mtime|ctime|older|newer)$/i;
const FOREIGN_SIGN = /^(?:[|&]+$|!)/;

export type FilterReading = {
  /** The ranges of the keywords in the text, up to the point where parsing stopped. */ readonly words: readonly Span[];
} & ({ readonly filter: Filter; readonly problem: null } | { readonly filter: null; readonly problem: FilterProblem });

/** Parses a filter. An empty text matches every znode. A syntax error is returned in `problem` and never thrown. */
export function parseFilter(text: string): FilterReading {
  if (text.length > FILTER_LENGTH_MAX)
    return {
      words: [],
      filter: null,
      problem: new FilterProblem('shorter', { start: FILTER_LENGTH_MAX, end: text.length }),
    };
  const parser = new Parser(text);
  try {
    return { filter: parser.whole(), problem: null, words: parser.words };
  } catch (error) {
    if (error instanceof FilterProblem) return { filter: null, problem: error, words: parser.words };
    throw error;
  }
}

class Parser {
  readonly words: Span[] = [];
  readonly #tokens: readonly Token[];
  readonly #end: Span;
  #at = 0;

  constructor(text: string) {
    this.#tokens = tokensOf(text);
    this.#end = { start: text.length, end: text.length };
  }

  whole(): Filter {
    if (this.#tokens.length === 0) return { on: 'all', of: [] };
    const filter = this.#any();
    return this.#next === undefined ? filter : this.#fail('condition');
  }

  get #next(): Token | undefined {
    return this.#tokens[this.#at];
  }

  get #atConditionEnd(): boolean {
    return this.#next === undefined || this.#sees([...WORD_NAMES, 'and', 'or', 'not', '(', ')']) !== undefined;
  }

  #fail(expected: Expected, at: Span = this.#next ?? this.#end): never {
    throw new FilterProblem(expected, at);
  }

  #sees<T extends string>(choices: readonly T[]): T | undefined {
    const next = this.#next;
    return next?.kind === 'plain' || next?.kind === 'sign'
      ? choices.find((choice) => choice === next.text.toLowerCase())
      : undefined;
  }

  #take<T extends string>(choices: readonly T[]): T | undefined {
    const choice = this.#sees(choices);
    if (choice !== undefined) this.#at++;
    return choice;
  }

  #takeWord<T extends string>(choices: readonly T[]): T | undefined {
    if (this.#sees(choices) !== undefined) this.words.push(this.#next as Token);
    return this.#take(choices);
  }

  /** Consumes the next token and converts it with `read`. Fails if `read` returns null. */
  #read<T>(expected: Expected, read: (text: string, token: Token) => T | null): T {
    const token = this.#next;
    if (token === undefined || token.kind === 'sign') this.#fail(expected);
    if (token.kind === 'unclosed') this.#fail('quote');
    this.#at++;
    return read(token.text, token) ?? this.#fail(expected, token);
  }

  #any(): Filter {
    const of = [this.#all()];
    while (this.#takeWord(['or'])) of.push(this.#all());
    return of.length === 1 ? (of[0] as Filter) : { on: 'any', of };
  }

  #all(): Filter {
    const of = [this.#one()];
    while (this.#next !== undefined && !this.#sees(['or', ')'])) {
      this.#takeWord(['and']);
      of.push(this.#one());
    }
    return of.length === 1 ? (of[0] as Filter) : { on: 'all', of };
  }

  #one(): Filter {
    if (this.#takeWord(['not'])) return { on: 'not', of: [this.#one()] };
    if (this.#take(['('])) {
      const inner = this.#any();
      return this.#take([')']) ? inner : this.#fail('bracket');
    }
    const word = this.#takeWord(WORD_NAMES);
    return word === undefined ? this.#bare() : this.#condition(word);
  }

  /** Text without a keyword is matched against znode names, or against paths if it contains a slash. */
  #bare(): Condition {
    const token = this.#next;
    if (token === undefined || token.kind === 'sign' || this.#sees(['or', 'and'])) this.#fail('condition');
    // Other tools use the syntax `name:x`, which would silently match nothing here.
    const glued =
      token.kind === 'plain' ? WORD_NAMES.find((word) => token.text.toLowerCase().startsWith(`${word}:`)) : undefined;
    if (glued !== undefined) this.#fail('condition');
    if (token.kind === 'plain' && FOREIGN_SIGN.test(token.text)) this.#fail('joining');
    const on = token.text.includes('/') ? 'path' : 'name';
    const pattern = this.#pattern(on);
    const isForeign = token.kind === 'plain' && FOREIGN_WORD.test(token.text) && !this.#atConditionEnd;
    return isForeign || this.#sees([...COMPARISONS, '~', ...WHENS]) ? this.#fail('word', token) : { on, pattern };
  }

  #condition(word: Word): Condition {
    if (word === 'kind' || word === 'owner') this.#take(['=']);
    switch (word) {
      case 'name':
      case 'path':
        return { on: word, pattern: this.#pattern(word) };
      case 'value':
        return this.#next?.kind === 'plain' && /^\$[.[]/.test(this.#next.text)
          ? this.#field()
          : { on: word, pattern: this.#pattern(word) };
      case 'below':
        return { on: word, path: this.#read('path', pathOf) };
      case 'kind':
        return { on: word, kind: this.#take(FILTER_KINDS) ?? this.#fail('kind') };
      case 'size':
        return { on: 'dataLength', bound: this.#bound('size', SIZES) };
      case 'children':
        return { on: 'numChildren', bound: this.#bound('number', COUNTS) };
      case 'version':
        return { on: word, bound: this.#bound('number', COUNTS) };
      case 'changed':
      case 'created':
        return {
          on: word === 'changed' ? 'mtime' : 'ctime',
          before: (this.#takeWord(WHENS) ?? this.#fail('when')) === 'before',
          moment: this.#moment(),
        };
      case 'age':
        return {
          on: 'ctime',
          before: (this.#take(['>', '>=', '<', '<=']) ?? this.#fail('age')).startsWith('>'),
          moment: { agoMs: this.#amount('age', SPANS) },
        };
      case 'owner':
        return this.#read('owner', ownerOf);
      case 'acl':
        return this.#acl();
    }
  }

  #acl(): Condition {
    const who = this.#read('text', (text) => text);
    const entry = parseAcl(who);
    if (entry !== null) return { on: 'acl', who: `${entry.id.scheme}:${entry.id.id}`, perms: entry.perms };
    return {
      on: 'acl',
      who,
      perms: this.#takeWord(['can']) ? 1 << RIGHTS.indexOf(this.#take(RIGHTS) ?? this.#fail('right')) : 0,
    };
  }

  #pattern(of: 'name' | 'path' | 'value'): TextPattern {
    const how = this.#take(['=', '!=', '~']) ?? this.#takeWord(['like', 'contains']);
    if (how === '~')
      return this.#read('expression', (text, { kind, end }) =>
        kind === 'plain' && this.#sees(['(']) && this.#next?.start === end ? null : matching(text),
      );
    if (how === undefined && this.#next?.kind === 'plain' && /^\/.*\\[dsw.].*\/$/.test(this.#next.text))
      this.#fail('expression');
    return this.#read('text', (typed, { kind }) => {
      const text = of === 'value' ? typed : readVisible(typed);
      if (how === '=' || how === '!=') return (how === '=' ? equalTo : otherThan)(text);
      const anyCase = kind === 'plain' && text === text.toLowerCase();
      if (how === undefined && kind === 'plain' && of === 'value' && text.includes('*'))
        return glob(`*${text}*`, anyCase, false);
      const isGlob = how === 'like' || (how === undefined && kind === 'plain' && of !== 'value' && /[*?]/.test(text));
      if (!isGlob) return containing(text, anyCase);
      return glob(of === 'value' ? typed : readVisibleGlob(typed), anyCase, of === 'path');
    });
  }

  #field(): Condition {
    const path = this.#read('jsonPath', parseJsonPath);
    if (this.#sees(['>', '>=', '<', '<='])) return { on: 'field', path, test: this.#bound('number', COUNTS) };
    return { on: 'field', path, test: this.#atConditionEnd ? null : this.#pattern('value') };
  }

  #bound(expected: Expected, units: Units): Bound {
    return { is: this.#take(COMPARISONS) ?? '=', than: this.#amount(expected, units) };
  }

  #amount(expected: Expected, units: Units): number {
    return this.#read(expected, (text) => readAmount(`${text} ${this.#take([...units.keys()]) ?? ''}`, units));
  }

  #moment(): Moment {
    if (!/^\d{4}-/.test(this.#next?.text ?? '')) {
      const agoMs = this.#amount('moment', SPANS);
      this.#take(['ago']);
      return { agoMs };
    }
    return this.#read('moment', (day) =>
      readDate(/^\d\d?:\d\d/.test(this.#next?.text ?? '') ? `${day} ${this.#read('moment', (time) => time)}` : day),
    );
  }
}

function pathOf(text: string): string | null {
  const path = readVisible(text).replace(/(?<=.)\/$/, '');
  return pathProblem(path) === null ? path : null;
}

function ownerOf(text: string): Condition | null {
  if (/^(?:\d{1,3}(?:\.\d{1,3}){3}|[\da-f]*:[\da-f]*:[\da-f:.]*)$/i.test(text))
    return { on: 'machine', address: text.toLowerCase() };
  const session = parseId(text);
  return session === null ? null : { on: 'session', session };
}
