/** Parses a filter. `not` has the highest precedence, followed by `and` (explicit or implicit), and then `or`. */

import {
  COUNT_UNITS,
  parseAmountWithUnit,
  SIZE_UNITS,
  DURATION_UNITS,
  type MultipliersByUnitName,
} from '../base/units.ts';
import { parseAcl } from '../model/acl.ts';
import { unescapeDisplayText } from '../model/display-escape.ts';
import { describeInvalidPath } from '../model/znode-path.ts';
import { parseHexId } from '../model/zxid.ts';
import {
  COMPARISON_OPERATORS,
  FILTER_NODE_KINDS,
  FILTER_PERMISSION_NAMES,
  FILTER_TIME_OPERATORS,
  RESERVED_FILTER_KEYWORDS,
  type FieldCondition,
  type NumericComparison,
  type FilterCondition,
  type NodeFilter,
  type FilterKeyword,
} from './filter.ts';
import { parseTypedTime, type TypedTime } from './parse-time.ts';
import { parseAddress } from '../model/setting-address.ts';
import { FilterProblem, type ExpectedFilterToken } from './syntax-error.ts';
import {
  createContainsPattern,
  createEqualsPattern,
  createGlobPattern,
  createRegexPattern,
  createNotEqualsPattern,
  decodeUnicodeEscapesInGlob,
  type TextRange,
  type TextPattern,
} from './text-pattern.ts';
import { tokenizeFilter, type FilterToken } from './tokenizer.ts';

export const MAX_FILTER_LENGTH = 2_000;
/**
 * Matches keywords of other search tools. The parser rejects them, because it would otherwise treat them as znode names
 * and silently find nothing.
 */
export const UNSUPPORTED_KEYWORD = /^(?:data|content|text|contains|type|grep|regex|modified|mtime|ctime|older|newer)$/i;
const UNSUPPORTED_OPERATOR = /^(?:[|&]+$|!)/;
/** Matches the first token of a time that is no plain duration, such as `2026-01-31`, `14:05` or `"2h ago"`. */
const TIME_START = /^(?:\d{4}-|\d\d?:|today|yesterday|now$)| ago$/i;
const CLOCK_TIME = /^\d\d?:\d\d/;

export type FilterParseResult = {
  /** The ranges of the keywords in the text, up to the point where parsing stopped. */ readonly words: readonly TextRange[];
} & (
  | { readonly filter: NodeFilter; readonly problem: null; readonly ranges: ReadonlyMap<NodeFilter, TextRange> }
  | { readonly filter: null; readonly problem: FilterProblem }
);

/** Parses a filter. An empty text matches every znode. A syntax error is returned in `problem` and never thrown. */
export function parseFilter(text: string): FilterParseResult {
  if (text.length > MAX_FILTER_LENGTH)
    return {
      words: [],
      filter: null,
      problem: new FilterProblem('shorter', { start: MAX_FILTER_LENGTH, end: text.length }),
    };
  const parser = new Parser(text);
  try {
    return { filter: parser.parse(), problem: null, words: parser.words, ranges: parser.ranges };
  } catch (error) {
    if (error instanceof FilterProblem) return { filter: null, problem: error, words: parser.words };
    throw error;
  }
}

const isFieldPath = (token: FilterToken | undefined): boolean => token?.kind === 'plain' && /^\$[.[]/.test(token.text);

class Parser {
  readonly words: TextRange[] = [];
  readonly ranges = new Map<NodeFilter, TextRange>();
  readonly #tokens: readonly FilterToken[];
  readonly #end: TextRange;
  #at = 0;

  constructor(text: string) {
    this.#tokens = tokenizeFilter(text);
    this.#end = { start: text.length, end: text.length };
  }

  parse(): NodeFilter {
    if (this.#tokens.length === 0) return { on: 'all', of: [] };
    const filter = this.#parseOr();
    return this.#next === undefined ? filter : this.#fail('condition');
  }

  get #next(): FilterToken | undefined {
    return this.#tokens[this.#at];
  }

  get #atConditionEnd(): boolean {
    return this.#next === undefined || this.#peek([...this.#keywords, 'and', 'or', 'not', '(', ')']) !== undefined;
  }

  /** The keywords that can start a condition at the next token. */
  get #keywords(): readonly FilterKeyword[] {
    return isFieldPath(this.#tokens[this.#at + 1]) ? [...RESERVED_FILTER_KEYWORDS, 'field'] : RESERVED_FILTER_KEYWORDS;
  }

  #fail(expected: ExpectedFilterToken, at: TextRange = this.#next ?? this.#end): never {
    throw new FilterProblem(expected, at);
  }

  #peek<T extends string>(choices: readonly T[]): T | undefined {
    const next = this.#next;
    return next?.kind === 'plain' || next?.kind === 'sign'
      ? choices.find((choice) => choice === next.text.toLowerCase())
      : undefined;
  }

  #take<T extends string>(choices: readonly T[]): T | undefined {
    const choice = this.#peek(choices);
    if (choice !== undefined) this.#at++;
    return choice;
  }

  #takeKeyword<T extends string>(choices: readonly T[]): T | undefined {
    if (this.#peek(choices) !== undefined) this.words.push(this.#next as FilterToken);
    return this.#take(choices);
  }

  /** Consumes the next token and converts it with `read`. Fails if `read` returns null. */
  #read<T>(expected: ExpectedFilterToken, read: (text: string, token: FilterToken) => T | null): T {
    const token = this.#next;
    if (token === undefined || token.kind === 'sign') this.#fail(expected);
    if (token.kind === 'unclosed') this.#fail('quote');
    this.#at++;
    return read(token.text, token) ?? this.#fail(expected, token);
  }

  /** Records that a part of the filter extends from the token `first` to the last consumed token. */
  #locate(first: FilterToken | undefined, node: NodeFilter): NodeFilter {
    this.ranges.set(node, { start: first?.start ?? 0, end: this.#tokens[this.#at - 1]?.end ?? 0 });
    return node;
  }

  #parseOr(): NodeFilter {
    const first = this.#next;
    const of = [this.#parseAnd()];
    while (this.#takeKeyword(['or'])) of.push(this.#parseAnd());
    return of.length === 1 ? (of[0] as NodeFilter) : this.#locate(first, { on: 'any', of });
  }

  #parseAnd(): NodeFilter {
    const first = this.#next;
    const of = [this.#parsePrimary()];
    while (this.#next !== undefined && !this.#peek(['or', ')'])) {
      this.#takeKeyword(['and']);
      of.push(this.#parsePrimary());
    }
    return of.length === 1 ? (of[0] as NodeFilter) : this.#locate(first, { on: 'all', of });
  }

  #parsePrimary(): NodeFilter {
    const first = this.#next;
    if (this.#takeKeyword(['not'])) return this.#locate(first, { on: 'not', of: [this.#parsePrimary()] });
    if (this.#take(['('])) {
      const inner = this.#parseOr();
      return this.#take([')']) ? inner : this.#fail('bracket');
    }
    const keyword = this.#takeKeyword(this.#keywords);
    return this.#locate(first, keyword === undefined ? this.#parseBareText() : this.#parseCondition(keyword));
  }

  /** Text without a keyword is matched against znode names, or against paths if it contains a slash. */
  #parseBareText(): FilterCondition {
    const token = this.#next;
    if (token === undefined || token.kind === 'sign' || this.#peek(['or', 'and'])) this.#fail('condition');
    // Reject the `name:x` syntax of other tools, which would otherwise silently match nothing.
    const keywordWithColon =
      token.kind === 'plain'
        ? RESERVED_FILTER_KEYWORDS.find((keyword) => token.text.toLowerCase().startsWith(`${keyword}:`))
        : undefined;
    if (keywordWithColon !== undefined) this.#fail('condition');
    if (token.kind === 'plain' && UNSUPPORTED_OPERATOR.test(token.text)) this.#fail('joining');
    const on = token.text.includes('/') ? 'path' : 'name';
    const pattern = this.#parsePattern(on);
    const isUnsupported = token.kind === 'plain' && UNSUPPORTED_KEYWORD.test(token.text) && !this.#atConditionEnd;
    return isUnsupported || this.#peek([...COMPARISON_OPERATORS, '~', ...FILTER_TIME_OPERATORS])
      ? this.#fail('word', token)
      : { on, pattern };
  }

  #parseCondition(keyword: FilterKeyword): FilterCondition {
    if (keyword === 'kind' || keyword === 'owner') this.#take(['=']);
    switch (keyword) {
      case 'name':
      case 'path':
        return { on: keyword, pattern: this.#parsePattern(keyword) };
      case 'value':
        return isFieldPath(this.#next)
          ? this.#parseField(keyword)
          : { on: keyword, pattern: this.#parsePattern(keyword) };
      case 'field':
        return this.#parseField(keyword);
      case 'below':
        return { on: keyword, path: this.#read('path', parsePathArgument) };
      case 'kind':
        return { on: keyword, kind: this.#take(FILTER_NODE_KINDS) ?? this.#fail('kind') };
      case 'size':
        return { on: 'dataLength', bound: this.#parseComparison('size', SIZE_UNITS) };
      case 'children':
        return { on: 'numChildren', bound: this.#parseComparison('number', COUNT_UNITS) };
      case 'version':
        return { on: keyword, bound: this.#parseComparison('number', COUNT_UNITS) };
      case 'changed':
      case 'created':
        return {
          on: keyword === 'changed' ? 'mtime' : 'ctime',
          before: (this.#takeKeyword(FILTER_TIME_OPERATORS) ?? this.#fail('when')) === 'before',
          moment: this.#parseTimePoint(),
        };
      case 'age':
        return {
          on: 'ctime',
          before: (this.#take(['>', '>=', '<', '<=']) ?? this.#fail('age')).startsWith('>'),
          moment: { agoMs: this.#parseAmount('age', DURATION_UNITS) },
        };
      case 'owner':
        return this.#read('owner', parseOwnerCondition);
      case 'acl':
        return this.#parseAclCondition();
    }
  }

  #parseAclCondition(): FilterCondition {
    const who = this.#read('text', (text) => text);
    const entry = parseAcl(who);
    if (entry !== null) return { on: 'acl', who: `${entry.id.scheme}:${entry.id.id}`, perms: entry.perms };
    return {
      on: 'acl',
      who,
      perms: this.#takeKeyword(['can'])
        ? 1 << FILTER_PERMISSION_NAMES.indexOf(this.#take(FILTER_PERMISSION_NAMES) ?? this.#fail('right'))
        : 0,
    };
  }

  #parsePattern(of: 'name' | 'path' | 'value'): TextPattern {
    const operator = this.#take(['=', '!=', '~']) ?? this.#takeKeyword(['like', 'contains']);
    if (operator === '~')
      return this.#read('expression', (text, { kind, end }) =>
        kind === 'plain' && this.#peek(['(']) && this.#next?.start === end ? null : createRegexPattern(text),
      );
    if (operator === undefined && this.#next?.kind === 'plain' && /^\/.*\\[dsw.].*\/$/.test(this.#next.text))
      this.#fail('expression');
    return this.#read('text', (typed, { kind }) => {
      const text = of === 'value' ? typed : unescapeDisplayText(typed);
      if (operator === '=' || operator === '!=')
        return (operator === '=' ? createEqualsPattern : createNotEqualsPattern)(text);
      const ignoreCase = kind === 'plain' && text === text.toLowerCase();
      if (operator === undefined && kind === 'plain' && of === 'value' && text.includes('*'))
        return createGlobPattern(`*${text}*`, ignoreCase, false);
      const isGlob =
        operator === 'like' || (operator === undefined && kind === 'plain' && of !== 'value' && /[*?]/.test(text));
      if (!isGlob) return createContainsPattern(text, ignoreCase);
      return createGlobPattern(of === 'value' ? typed : decodeUnicodeEscapesInGlob(typed), ignoreCase, of === 'path');
    });
  }

  #parseField(keyword: FieldCondition['keyword']): FieldCondition {
    const path = this.#read('jsonPath', parseAddress);
    if (this.#peek(['>', '>=', '<', '<=']))
      return { on: 'field', keyword, path, test: this.#parseComparison('number', COUNT_UNITS) };
    return { on: 'field', keyword, path, test: this.#atConditionEnd ? null : this.#parsePattern('value') };
  }

  #parseComparison(expected: ExpectedFilterToken, units: MultipliersByUnitName): NumericComparison {
    return { is: this.#take(COMPARISON_OPERATORS) ?? '=', than: this.#parseAmount(expected, units) };
  }

  #parseAmount(expected: ExpectedFilterToken, units: MultipliersByUnitName): number {
    return this.#read(expected, (text) => {
      // Stored filters such as `age > 1d ms` use `ms` as a part of a name.
      const unitNames = [...units.keys()].filter((name) => name !== 'ms' || /\d$/.test(text));
      return parseAmountWithUnit(`${text} ${this.#take(unitNames) ?? ''}`, units);
    });
  }

  #parseTimePoint(): TypedTime {
    if (!TIME_START.test(this.#next?.text ?? '')) {
      const agoMs = this.#parseAmount('moment', DURATION_UNITS);
      this.#take(['ago']);
      return { agoMs };
    }

    return this.#read('moment', (first) => {
      const hasClock = CLOCK_TIME.test(this.#next?.text ?? '');
      const text = hasClock ? `${first} ${this.#read('moment', (clock) => clock)}` : first;

      const zoned = this.#next?.kind === 'plain' ? parseTypedTime(`${text} ${this.#next.text}`) : null;
      if (zoned !== null) this.#at++;
      return zoned ?? parseTypedTime(text);
    });
  }
}

function parsePathArgument(text: string): string | null {
  const path = unescapeDisplayText(text).replace(/(?<=.)\/$/, '');
  return describeInvalidPath(path) === null ? path : null;
}

function parseOwnerCondition(text: string): FilterCondition | null {
  if (/^(?:\d{1,3}(?:\.\d{1,3}){3}|[\da-f]*:[\da-f]*:[\da-f:.]*)$/i.test(text))
    return { on: 'machine', address: text.toLowerCase() };
  const session = parseHexId(text);
  return session === null ? null : { on: 'session', session };
}
