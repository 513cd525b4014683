/**
 * Evaluates a filter against a znode whose data may be only partly known. A result of true or false never changes when
 * more data is read, so the caller can stop reading as soon as it has one. A `field` term, and a pattern that could block
 * for long, are also unknown until `resolveCostlyPatterns` has matched them in steps.
 */

import { hasMaskedDigest, type Acl } from '../model/acl.ts';
import { getOwnerSession, type Stat } from '../model/stat.ts';
import {
  decodeUrlEncodedName,
  isInSubtree,
  getZnodeName,
  splitSequenceSuffix,
  findCommonAncestor,
} from '../model/znode-path.ts';
import type { TimeSlicedTask } from '../tasks/time-slicer.ts';
import { compareBooleanWords } from './boolean-words.ts';
import type { Expression } from './expression.ts';
import type { BinaryTextKind, FieldMatcher } from './field-matcher.ts';
import {
  listFieldConditions,
  listFilterConditions,
  type FieldCondition,
  type NumericComparison,
  type FilterCondition,
  type NodeFilter,
} from './filter.ts';
import { resolveTypedTime, type TypedTime } from './parse-time.ts';
import { selectJsonFields, getJsonFieldText, parseJsonTree, type JsonNode } from './json-path.ts';
import { findFirstInSteps, type TextPattern, type TextRange } from './text-pattern.ts';

/** Whether a znode matches a filter, or null if that depends on data that has not been read. */
export type FilterMatchResult = boolean | null;

/** A znode to test against a filter. A null field is unknown. */
export interface FilterCandidateNode {
  readonly path: string;
  readonly kind: 'persistent' | 'ephemeral' | 'container' | 'ttl' | null;
  readonly stat: Stat | null;
  readonly acl: readonly Acl[] | null;
  /** The znode data as text. It is empty if the znode has no data. */
  readonly text: string | null;
  /**
   * The znode data as it is stored, before decoding. This is set only if the stored data is also text, such as base64.
   */
  readonly storedText?: string | undefined;
  /** `text` with the escapes of JSON or properties decoded. */
  readonly unescapedText?: string | undefined;
  /** Set if the data is binary. */
  readonly binary?: BinaryTextKind | undefined;
  /** The size of the znode data, for sources that provide no stat. */
  readonly bytes?: number | undefined;
}

type FilterValue = Pick<FilterCandidateNode, 'path' | 'text' | 'binary'>;

export interface FilterEvaluationContext {
  readonly nowMs: number;
  /** The offset of the user's time zone from UTC. */
  readonly zoneMinutes: number;
  /** The session ids of each client IP address that the filter mentions. */
  readonly sessionsOf: ReadonlyMap<string, ReadonlySet<bigint>>;
  /**
   * The ids of all sessions that the servers listed. This field is set only if the servers' lists may be incomplete. A
   * session that is not in this set then has an unknown client IP address.
   */
  readonly listedSessions?: ReadonlySet<bigint> | undefined;
  /** The result of `createFieldMatcher`. Without it, every `field` term is unknown. */
  readonly fieldMatcher?: FieldMatcher | undefined;
}

export type FilterClock = Pick<FilterEvaluationContext, 'nowMs' | 'zoneMinutes'>;

/** Converts a time in a filter to Unix time in milliseconds. */
export const resolveFilterTime = (time: TypedTime, { nowMs, zoneMinutes }: FilterClock): number =>
  resolveTypedTime(time, nowMs, () => zoneMinutes);

/** Whether a time of day has not come yet. Shortly after midnight, `23:50` is meant as yesterday's. */
export const isFutureClockTime = (time: TypedTime, clock: FilterClock): boolean =>
  'clockMs' in time && resolveFilterTime(time, clock) > clock.nowMs;

function evaluateTree(
  filter: NodeFilter,
  evaluate: (condition: FilterCondition) => FilterMatchResult,
): FilterMatchResult {
  if (!('of' in filter)) return evaluate(filter);
  if (filter.on === 'not') {
    const inner = evaluateTree(filter.of[0], evaluate);
    return inner === null ? null : !inner;
  }
  const shortCircuitValue = filter.on === 'any';
  let verdict: FilterMatchResult = !shortCircuitValue;
  for (const each of filter.of) {
    const one = evaluateTree(each, evaluate);
    if (one === shortCircuitValue) return shortCircuitValue;
    if (one === null) verdict = null;
  }
  return verdict;
}

export const evaluateFilter = (
  filter: NodeFilter,
  node: FilterCandidateNode,
  context: FilterEvaluationContext,
): FilterMatchResult => evaluateTree(filter, (condition) => evaluateCondition(condition, node, context));

/** Returns the filter with the results of its costly patterns for one znode in place of those conditions. */
export function* resolveCostlyPatterns(
  filter: NodeFilter,
  node: FilterCandidateNode,
  context: FilterEvaluationContext,
): TimeSlicedTask<NodeFilter> {
  if ('of' in filter) {
    const of: NodeFilter[] = [];
    for (const each of filter.of) of.push(yield* resolveCostlyPatterns(each, node, context));
    return of.every((each, at) => each === filter.of[at]) ? filter : ({ on: filter.on, of } as NodeFilter);
  }

  if (filter.on === 'field' && filter.keyword === 'field') {
    const match = yield* matchFieldTerm(filter, node, context.fieldMatcher);
    return match === 'unknown' ? filter : toConstantFilter(match !== null);
  }

  const expression = getExpression(filter);
  if (expression === undefined) return filter;
  const texts = listPatternTexts(filter, node) ?? [];
  if (!texts.some((text) => expression.isCostly(text))) return filter;
  const subjects =
    filter.on === 'field'
      ? texts.flatMap((text) => selectFields(filter, text).map((field) => getJsonFieldText(text, field)))
      : texts;
  for (const text of subjects) if (yield* expression.testInSteps(text)) return toConstantFilter(true);
  return toConstantFilter(false);
}

/** An empty `all` is true, and an empty `any` is false. */
const toConstantFilter = (value: boolean): NodeFilter => ({ on: value ? 'all' : 'any', of: [] });

/** Returns the range of the first field that satisfies a `field` term, or null if there is none. */
function* matchFieldTerm(
  condition: FieldCondition,
  { path, text, binary }: FilterValue,
  matcher: FieldMatcher | undefined,
): TimeSlicedTask<TextRange | null | 'unknown'> {
  const fields = matcher && text !== null ? yield* matcher.find(condition.path, { path, text, binary }) : null;
  if (fields === null) return 'unknown';

  let isDoubtful = false;
  for (const field of fields) {
    const verdict = yield* testFieldValue(condition, field.value);
    if (verdict === true) return field;
    if (verdict === 'doubtful') isDoubtful = true;
    yield;
  }
  return isDoubtful ? 'unknown' : null;
}

/** Applies the test of a `field` term to the value of one field. */
export function* testFieldValue(condition: FieldCondition, value: string): TimeSlicedTask<boolean | 'doubtful'> {
  return compareBooleanWords(condition, value) ?? (yield* matchesFieldInSteps(condition, value));
}

/** Whether a `field` term cannot be decided for the value, for example because the value cannot be parsed. */
export function* hasUnparsedFields(
  filter: NodeFilter,
  value: FilterValue,
  { fieldMatcher }: FilterEvaluationContext,
): TimeSlicedTask<boolean> {
  if (fieldMatcher === undefined || value.text === null) return false;
  for (const condition of listFieldConditions(filter, 'field')) {
    if ((yield* matchFieldTerm(condition, value, fieldMatcher)) === 'unknown') return true;
  }
  return false;
}

/** Like `evaluateFilter`, but also matches the costly patterns. */
export function* evaluateFilterInSteps(
  filter: NodeFilter,
  node: FilterCandidateNode,
  context: FilterEvaluationContext,
): TimeSlicedTask<FilterMatchResult> {
  const verdict = evaluateFilter(filter, node, context);
  if (verdict !== null) return verdict;
  const resolved = yield* resolveCostlyPatterns(filter, node, context);
  return resolved === filter ? null : evaluateFilter(resolved, node, context);
}

/** Whether a filter has a glob or a regular expression. Only these and `field` terms can take long. */
export const hasExpressions = (filter: NodeFilter): boolean =>
  listFilterConditions(filter).some((condition) => getExpression(condition) !== undefined);

/** Whether a condition of the filter names a digest hash that the server hides in this ACL. */
export const needsHiddenHash = (filter: NodeFilter, acl: readonly Acl[] | null): boolean =>
  acl !== null && listFilterConditions(filter).some((each) => each.on === 'acl' && matchAcl(each, acl) === null);

/** Whether the znode at `path`, or any of its descendants, can match the filter. */
export const canMatchInSubtree = (filter: NodeFilter, path: string): boolean =>
  evaluateTree(filter, (condition) =>
    condition.on !== 'below'
      ? null
      : isInSubtree(path, condition.path) || (isInSubtree(condition.path, path) ? null : false),
  ) !== false;

/** Returns the deepest path whose subtree contains all possible matches. */
export function getFilterRootPath(filter: NodeFilter): string {
  if (filter.on === 'below') return filter.path;
  if (filter.on === 'any') return findCommonAncestor(filter.of.map(getFilterRootPath));
  return filter.on === 'all'
    ? filter.of.map(getFilterRootPath).reduce((deepest, root) => (root.length > deepest.length ? root : deepest), '/')
    : '/';
}

/** Returns the range of the znode data that matches the filter, or null if there is none. */
export function* findValueMatchRange(
  filter: NodeFilter,
  value: FilterValue,
  fieldMatcher?: FieldMatcher,
): TimeSlicedTask<TextRange | null> {
  for (const condition of listFilterConditions(filter, true)) {
    const range = yield* findInValue(condition, value, fieldMatcher);
    if (range !== null) return range;
  }
  return null;
}

function getExpression(condition: FilterCondition): Expression | undefined {
  if ('pattern' in condition) return condition.pattern.expression;
  return condition.on === 'field' && condition.test !== null && 'find' in condition.test
    ? condition.test.expression
    : undefined;
}

/** Returns the spellings of the name, path or data that a condition examines, or null if the data is unknown. */
function listPatternTexts(condition: FilterCondition, node: FilterCandidateNode): string[] | null {
  if (condition.on === 'name' || condition.on === 'path') {
    const name = condition.on === 'name' ? getZnodeName(node.path) : node.path;
    const decoded = condition.pattern.how === 'differs' ? null : decodeUrlEncodedName(name);
    return decoded === null ? [name] : [name, decoded];
  }
  const value = node.text ?? (node.stat?.dataLength === 0 ? '' : null);
  if (value === null) return null;
  if (condition.on === 'field') return [value];
  return [value, node.storedText, node.unescapedText].filter((each) => each !== undefined);
}

const matchesText = (pattern: TextPattern, text: string): boolean =>
  pattern.expression?.test(text) ?? pattern.find(text) !== null;

function evaluateTextCondition(
  condition: Extract<FilterCondition, { on: 'name' | 'path' | 'value' | 'field' }>,
  node: FilterCandidateNode,
): FilterMatchResult {
  const texts = listPatternTexts(condition, node);
  const expression = getExpression(condition);
  if (texts === null || (expression !== undefined && texts.some((text) => expression.isCostly(text)))) return null;

  if (condition.on !== 'field') {
    const matches = (text: string): boolean => matchesText(condition.pattern, text);
    return condition.pattern.how === 'differs' ? texts.every(matches) : texts.some(matches);
  }

  const [text = ''] = texts;
  if (condition.keyword === 'field') return text === '' ? false : null;
  return selectFields(condition, text).some((field) => matchesField(condition, getJsonFieldText(text, field)));
}

function evaluateCondition(
  condition: FilterCondition,
  node: FilterCandidateNode,
  context: FilterEvaluationContext,
): FilterMatchResult {
  const { path, kind, stat, acl, bytes } = node;
  switch (condition.on) {
    case 'name':
    case 'path':
    case 'value':
    case 'field':
      return evaluateTextCondition(condition, node);
    case 'below':
      return isInSubtree(path, condition.path);
    case 'kind':
      return condition.kind === 'sequential'
        ? splitSequenceSuffix(getZnodeName(path)) !== null
        : kind && kind === condition.kind;
    case 'dataLength':
    case 'numChildren':
    case 'version': {
      const amount = stat?.[condition.on] ?? (condition.on === 'dataLength' ? bytes : undefined);
      return amount === undefined ? null : satisfiesComparison(amount, condition.bound);
    }
    case 'ctime':
    case 'mtime': {
      const atMs = resolveFilterTime(condition.moment, context);
      return stat && Number(stat[condition.on]) < atMs === condition.before;
    }
    case 'session':
      return stat && stat.ephemeralOwner === condition.session;
    case 'machine':
      return stat && isOwnedBy(condition.address, getOwnerSession(stat) ?? 0n, context);
    case 'acl':
      return acl && matchAcl(condition, acl);
  }
}

/** Without ADMIN permission, the server hides digest hashes, so a condition on a user's hash cannot be decided. */
function matchAcl({ who, perms }: Extract<FilterCondition, { on: 'acl' }>, acl: readonly Acl[]): FilterMatchResult {
  const entries = acl.filter((entry) => (entry.perms & perms) === perms);
  if (entries.some((entry) => listAclEntryNames(entry).includes(who))) return true;
  const mayBeMeant = (entry: Acl): boolean => {
    const userPrefix = entry.id.id.slice(0, -1);
    return hasMaskedDigest([entry]) && (who.startsWith(userPrefix) || who.startsWith(`digest:${userPrefix}`));
  };
  return entries.some(mayBeMeant) ? null : false;
}

function isOwnedBy(
  machine: string,
  owner: bigint,
  { sessionsOf, listedSessions }: FilterEvaluationContext,
): FilterMatchResult {
  if (owner !== 0n && listedSessions?.has(owner) === false) return null;
  return sessionsOf.get(machine)?.has(owner) === true;
}

/**
 * Returns the names by which a filter can refer to an ACL entry. For example, `digest`, `carl` and `digest:carl` all
 * match `digest:carl:hash`.
 */
function listAclEntryNames({ id: { scheme, id } }: Acl): string[] {
  const user = scheme === 'digest' ? id.replace(/:.*/, '') : id;
  return [scheme, id, user, `${scheme}:${id}`, `${scheme}:${user}`];
}

export function satisfiesComparison(amount: number, { is, than }: NumericComparison): boolean {
  if (is === '!=') return amount !== than;
  return amount === than ? is.endsWith('=') : is.startsWith(amount < than ? '<' : '>');
}

function selectFields({ path }: FieldCondition, text: string): JsonNode[] {
  const root = parseJsonTree(text);
  return root === null ? [] : selectJsonFields(root, path);
}

function matchesField({ test }: FieldCondition, value: string): boolean {
  if (test === null) return true;
  if ('find' in test) return matchesText(test, value);
  return value.trim() !== '' && !Number.isNaN(Number(value)) && satisfiesComparison(Number(value), test);
}

function* matchesFieldInSteps(condition: FieldCondition, value: string): TimeSlicedTask<boolean> {
  const expression = getExpression(condition);
  return expression === undefined ? matchesField(condition, value) : yield* expression.testInSteps(value);
}

function* findInValue(
  condition: FilterCondition,
  value: FilterValue,
  fieldMatcher: FieldMatcher | undefined,
): TimeSlicedTask<TextRange | null> {
  const text = value.text ?? '';
  if (condition.on === 'value') return yield* findFirstInSteps(condition.pattern, text);
  if (condition.on !== 'field') return null;

  if (condition.keyword === 'field') {
    const match = yield* matchFieldTerm(condition, value, fieldMatcher);
    return match === 'unknown' ? null : match;
  }

  for (const field of selectFields(condition, text)) {
    if (yield* matchesFieldInSteps(condition, getJsonFieldText(text, field)))
      return { start: field.offset, end: field.offset + field.length };
  }
  return null;
}
