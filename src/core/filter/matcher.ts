/**
 * Evaluates a filter against a znode whose data may be only partly known. A result of true or false never changes when
 * more data is read, so the caller can stop reading as soon as it has one.
 */

import type { Acl } from '../model/acl.ts';
import { getOwnerSession, type Stat } from '../model/stat.ts';
import {
  decodeUrlEncodedName,
  isInSubtree,
  getZnodeName,
  splitSequenceSuffix,
  findCommonAncestor,
} from '../model/znode-path.ts';
import {
  listFilterConditions,
  type NumericComparison,
  type FilterCondition,
  type NodeFilter,
  type RelativeOrAbsoluteFilterTime,
} from './filter.ts';
import { selectJsonFields, getJsonFieldText, parseJsonTree } from './json-path.ts';
import type { TextRange } from './text-pattern.ts';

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
  /** `text` with the escapes of JSON or properties decoded. Only a search sets it, never a rule or a deletion. */
  readonly unescapedText?: string | undefined;
  /** The size of the znode data, for sources that provide no stat. */
  readonly bytes?: number | undefined;
}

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
}

export type FilterClock = Pick<FilterEvaluationContext, 'nowMs' | 'zoneMinutes'>;

/** Converts a time in a filter to Unix time in milliseconds. */
export const resolveFilterTime = (time: RelativeOrAbsoluteFilterTime, { nowMs, zoneMinutes }: FilterClock): number =>
  'agoMs' in time ? nowMs - time.agoMs : time.atMs - (time.local ? zoneMinutes * 60_000 : 0);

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
export function findValueMatchRange(filter: NodeFilter, text: string): TextRange | null {
  for (const condition of listFilterConditions(filter, true)) {
    const range = findInValue(condition, text);
    if (range !== null) return range;
  }
  return null;
}

function evaluateCondition(
  condition: FilterCondition,
  { path, kind, stat, acl, text, storedText, unescapedText, bytes }: FilterCandidateNode,
  context: FilterEvaluationContext,
): FilterMatchResult {
  switch (condition.on) {
    case 'name':
    case 'path': {
      const name = condition.on === 'name' ? getZnodeName(path) : path;
      if (condition.pattern.find(name) !== null) return true;
      const decoded = condition.pattern.how === 'differs' ? null : decodeUrlEncodedName(name);
      return decoded !== null && condition.pattern.find(decoded) !== null;
    }
    case 'below':
      return isInSubtree(path, condition.path);
    case 'value':
    case 'field': {
      const value = text ?? (stat?.dataLength === 0 ? '' : null);
      if (value === null) return null;
      const matches = (each: string): boolean => findInValue(condition, each) !== null;
      if (condition.on === 'field') return matches(value);
      const spellings = [value, storedText, unescapedText].filter((each) => each !== undefined);
      return condition.pattern.how === 'differs' ? spellings.every(matches) : spellings.some(matches);
    }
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
      return (
        acl &&
        acl.some(
          (entry) =>
            (entry.perms & condition.perms) === condition.perms && listAclEntryNames(entry).includes(condition.who),
        )
      );
  }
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

function findInValue(condition: FilterCondition, text: string): TextRange | null {
  if (condition.on === 'value') return condition.pattern.find(text);
  if (condition.on !== 'field') return null;
  const { path, test } = condition;
  const root = parseJsonTree(text);
  const field = (root === null ? [] : selectJsonFields(root, path)).find((each) => {
    if (test === null) return true;
    const value = getJsonFieldText(text, each);
    return 'find' in test
      ? test.find(value) !== null
      : value.trim() !== '' && !Number.isNaN(Number(value)) && satisfiesComparison(Number(value), test);
  });
  return field === undefined ? null : { start: field.offset, end: field.offset + field.length };
}
