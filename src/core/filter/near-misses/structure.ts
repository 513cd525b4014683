/** Finds near misses in the way that words form conditions, and that conditions form groups. */

import { filterMessages } from '../../messages/filter.ts';
import { isInSubtree } from '../../model/znode-path.ts';
import { FILTER_NODE_KINDS, FILTER_PERMISSION_NAMES, RESERVED_FILTER_KEYWORDS, type NodeFilter } from '../filter.ts';
import { parseFilter, UNSUPPORTED_KEYWORD } from '../parse-filter.ts';
import { isWrittenCondition, type WrittenCondition, type WrittenFilter } from '../written-filter.ts';
import type { NearMiss } from './near-miss.ts';

const isKeyword = (word: string): boolean => RESERVED_FILTER_KEYWORDS.some((keyword) => keyword === word.toLowerCase());
const isBare = ({ node, tokens: [first] }: WrittenCondition): boolean =>
  node.on !== 'field' && (first?.kind !== 'plain' || !isKeyword(first.text));

/** Returns the condition that a word such as `changed>30d` or `ephemeral` probably stands for. */
function guessCondition(word: string): string | undefined {
  const kind = FILTER_NODE_KINDS.find((each) => new RegExp(`^(?:type[:=])?${each}s?$`, 'i').test(word));
  if (kind !== undefined) return `kind ${kind}`;
  if (/^\$[.[]/.test(word)) return `value ${word}`;
  const [, field = '', sign, time] = /^(changed|modified|mtime|created|ctime)([<>])=?(.+)/i.exec(word) ?? [];
  if (time === undefined) return /^(?:below|acl)=./i.test(word) ? word.replace('=', ' ') : undefined;
  const [greater, less] = /^\d{4}-/.test(time) ? ['after', 'before'] : ['before', 'within'];
  const guess = `${/^c[rt]/i.test(field) ? 'created' : 'changed'} ${sign === '>' ? greater : less} ${time}`;
  return parseFilter(guess).filter === null ? undefined : guess;
}

function resemblesSyntax({ text, tokens, isNegated }: WrittenCondition): boolean {
  if (tokens[0]?.kind !== 'plain') return false;
  // Search engines exclude a word with a leading minus sign.
  if (!isNegated) return text.startsWith('-');
  return /[<>=~＜＞＝]/.test(text) || UNSUPPORTED_KEYWORD.test(text.replace(/:.*/, ''));
}

/** Whether a bare text seems to belong to the previous condition, as in `not below /a /b` or `version 1 or 2`. */
function continuesCondition({ text, precededBy, isNegated }: WrittenCondition, previous: WrittenCondition): boolean {
  const { node } = previous;
  if (precededBy === '(') return false;
  if (precededBy === 'not')
    return node.on === 'acl'
      ? FILTER_PERMISSION_NAMES.some((name) => name === text)
      : node.on === 'field' && node.test === null;
  if (precededBy !== 'or') return previous.isExclusion || isNegated;
  const isNameSearch = isBare(previous) || (node.on === 'name' && previous.tokens.length === 2);
  return !isNameSearch || previous.isExclusion !== isNegated;
}

/** Checks a text without a keyword, which the parser reads as a name or a path. */
export function checkBareText(part: WrittenCondition, previous: WrittenCondition | undefined): NearMiss | null {
  if (!isBare(part)) return null;
  const likely = guessCondition(part.text);
  const isMiss =
    likely !== undefined || resemblesSyntax(part) || (previous !== undefined && continuesCondition(part, previous));
  const explicit = `${part.node.on} ${part.text}`;
  const literal = part.precededBy === 'or' ? `(${explicit})` : explicit;
  return isMiss ? { problem: filterMessages.readAsName(), likely, literal } : null;
}

const stripNegations = (node: NodeFilter): NodeFilter => (node.on === 'not' ? stripNegations(node.of[0]) : node);

/** Identifies the property of a znode that a condition tests. */
function getSubject({ node }: WrittenCondition): string {
  if (node.on === 'field') return JSON.stringify(node.path);
  return ['below', 'path'].includes(node.on) ? 'name' : node.on;
}

/** Whether two conditions name different znodes exactly, so that no znode can match both. */
function areDisjoint(a: NodeFilter, b: NodeFilter): boolean {
  if (a.on === 'below' && b.on === 'below') return !isInSubtree(a.path, b.path) && !isInSubtree(b.path, a.path);
  if (a.on !== b.on || !('pattern' in a) || !('pattern' in b)) return false;
  return a.pattern.text !== b.pattern.text && [a, b].every(({ pattern }) => /equals|differs/.test(pattern.how));
}

/** Finds `name != a or name != b`, where each alternative selects what the other one excludes. */
function checkAlternativeExclusions(
  group: WrittenFilter,
  branches: readonly WrittenFilter[],
  conditions: readonly WrittenCondition[],
): NearMiss | null {
  const isBranch = (each: WrittenCondition): boolean => branches.some(({ node }) => stripNegations(node) === each.node);
  const exclusions = conditions.filter(
    ({ node, isExclusion }) => isExclusion && !('moment' in node) && !('bound' in node && /[<>]/.test(node.bound.is)),
  );
  const areRivals = (a: WrittenCondition, b: WrittenCondition): boolean => {
    if (isBranch(a) && isBranch(b) && areDisjoint(a.node, b.node)) return true;
    const areAdjacent = /^\s*or\s*(?:not\s*)?$/i.test(group.text.slice(a.end - group.start, b.start - group.start));
    return !group.isNegated && areAdjacent && (isBranch(a) || isBranch(b)) && getSubject(a) === getSubject(b);
  };
  if (!exclusions.some((a, at) => exclusions.slice(at + 1).some((b) => areRivals(a, b)))) return null;
  const alone = exclusions.filter(isBranch);
  const isAlwaysTrue = alone.some((a) => alone.some((b) => areDisjoint(a.node, b.node)));
  return {
    problem: filterMessages.eitherExclusion(),
    likely: branches
      .map(({ node, text }) => (node.on === 'any' ? `(${text})` : text))
      .join(group.isNegated ? ' or ' : ' and '),
    literal: isAlwaysTrue ? undefined : branches.map(({ text }) => `(${text})`).join(' or '),
  };
}

/** Finds `name a or name b age > 30 d`, which reads like a list of names with a condition for all of them. */
function checkPrecedence(
  group: WrittenFilter,
  branches: readonly WrittenFilter[],
  conditions: readonly WrittenCondition[],
): NearMiss | null {
  const slice = (start: number, end: number): string => group.text.slice(start - group.start, end - group.start);
  const lists: WrittenCondition[][] = [];
  for (const each of conditions) {
    const last = lists.at(-1)?.at(-1);
    if (last !== undefined && getSubject(last) === getSubject(each) && /^\s*or\s*$/i.test(slice(last.end, each.start)))
      lists.at(-1)?.push(each);
    else lists.push([each]);
  }
  const isBranch = (each: WrittenCondition): boolean => branches.includes(each);
  const list = lists.find((each) => each.some(isBranch) && !each.every(isBranch));
  const first = list?.[0];
  const last = list?.at(-1);
  if (first === undefined || last === undefined) return null;
  return {
    problem: filterMessages.precedence(),
    likely: `${slice(group.start, first.start)}(${slice(first.start, last.end)})${slice(last.end, group.end)}`,
    literal: branches.map(({ node, text }) => ('of' in node ? `(${text})` : text)).join(' or '),
  };
}

/** Checks a group that selects a znode if any of its members does. */
export function checkGroup(group: WrittenFilter, parts: readonly WrittenFilter[]): NearMiss | null {
  const { node, isNegated, start, end } = group;
  if (!('of' in node) || node.on !== (isNegated ? 'all' : 'any')) return null;
  const conditions = parts.filter(isWrittenCondition).filter((each) => each.start >= start && each.end <= end);
  const branches = parts.filter((each) => node.of.includes(each.node));
  return (
    checkAlternativeExclusions(group, branches, conditions) ??
    (isNegated ? null : checkPrecedence(group, branches, conditions))
  );
}
