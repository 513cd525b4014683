/** Defines the syntax tree of a filter, which selects znodes. docs/reference/filter.md describes the language. */

import type { TypedTime } from './parse-time.ts';
import type { SettingAddress } from '../model/setting-address.ts';
import type { TextPattern } from './text-pattern.ts';

/** The keywords that start a condition, each with an example. Autocompletion suggests them in this order. */
export const FILTER_KEYWORD_EXAMPLES = {
  name: 'name *.json',
  value: 'value db-7',
  field: 'field $.db.host = db-7',
  below: 'below /config',
  path: 'path /brokers/*/state',
  kind: 'kind ephemeral',
  size: 'size > 100 kB',
  children: 'children > 10000',
  changed: 'changed within 1 h',
  created: 'created before 2026-01-31',
  age: 'age > 30 d',
  owner: 'owner 10.0.5.17',
  acl: 'acl world can write',
  version: 'version > 1000',
} as const;
export type FilterKeyword = keyof typeof FILTER_KEYWORD_EXAMPLES;

/** `field` is a keyword only before a path such as `$.host`, so that it keeps its meaning as a name in older filters. */
export const RESERVED_FILTER_KEYWORDS = (Object.keys(FILTER_KEYWORD_EXAMPLES) as FilterKeyword[]).filter(
  (keyword) => keyword !== 'field',
);

export const FILTER_NODE_KINDS = ['persistent', 'ephemeral', 'sequential', 'container', 'ttl'] as const;
export const FILTER_PERMISSION_NAMES = ['read', 'write', 'create', 'delete', 'admin'] as const;
export const FILTER_TIME_OPERATORS = ['within', 'before', 'after'] as const;
export const COMPARISON_OPERATORS = ['>', '>=', '<', '<=', '=', '!='] as const;
export type ComparisonOperator = (typeof COMPARISON_OPERATORS)[number];

export interface NumericComparison {
  readonly is: ComparisonOperator;
  readonly than: number;
}

/** A condition on a field in the znode data. */
export interface FieldCondition {
  readonly on: 'field';
  /** `value $…` reads only JSON. `field $…` also reads YAML and properties. */
  readonly keyword: 'value' | 'field';
  readonly path: SettingAddress;
  /** Null if the field only has to exist. */
  readonly test: TextPattern | NumericComparison | null;
}

export type FilterCondition =
  | { readonly on: 'name' | 'path' | 'value'; readonly pattern: TextPattern }
  | { readonly on: 'below'; readonly path: string }
  | FieldCondition
  | { readonly on: 'kind'; readonly kind: (typeof FILTER_NODE_KINDS)[number] }
  | { readonly on: 'dataLength' | 'numChildren' | 'version'; readonly bound: NumericComparison }
  | { readonly on: 'ctime' | 'mtime'; readonly before: boolean; readonly moment: TypedTime }
  | { readonly on: 'session'; readonly session: bigint }
  | { readonly on: 'machine'; readonly address: string }
  /** A condition on the ACL. It matches if an entry for the identity `who` has all permission bits in `perms`. */
  | { readonly on: 'acl'; readonly who: string; readonly perms: number };

export type NodeFilter =
  | FilterCondition
  | { readonly on: 'all'; readonly of: readonly NodeFilter[] }
  | { readonly on: 'any'; readonly of: readonly NodeFilter[] }
  | { readonly on: 'not'; readonly of: readonly [NodeFilter] };

/**
 * Returns all conditions in a filter.
 *
 * @param skipNegated Whether to omit the conditions inside a `not`.
 */
export function listFilterConditions(filter: NodeFilter, skipNegated = false): FilterCondition[] {
  if (!('of' in filter)) return [filter];
  return skipNegated && filter.on === 'not' ? [] : filter.of.flatMap((each) => listFilterConditions(each, skipNegated));
}

/** Whether the filter searches only by name or path. It may also limit the search to a subtree with `below`. */
export function isNameOnlyFilter(filter: NodeFilter): boolean {
  const conditions = listFilterConditions(filter).filter(({ on }) => on !== 'below');
  return conditions.length > 0 && conditions.every(({ on }) => on === 'name' || on === 'path');
}

export const listFieldConditions = (filter: NodeFilter, keyword: FieldCondition['keyword']): FieldCondition[] =>
  listFilterConditions(filter).filter(
    (each): each is FieldCondition => each.on === 'field' && each.keyword === keyword,
  );

/** Whether evaluating the filter may require reading znode data. */
export const filterNeedsZnodeData = (filter: NodeFilter): boolean =>
  listFilterConditions(filter).some(({ on }) => on === 'value' || on === 'field');
