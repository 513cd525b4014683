/** Defines the syntax tree of a filter, which selects znodes. docs/filter.md describes the language. */

import type { JsonPath } from './json-path.ts';
import type { TextPattern } from './text-pattern.ts';

/** The keywords that start a condition, each with an example. Autocompletion suggests them in this order. */
export const WORDS = {
  name: 'name *.json',
  value: 'value db-7',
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
export type Word = keyof typeof WORDS;

export const FILTER_KINDS = ['persistent', 'ephemeral', 'sequential', 'container', 'ttl'] as const;
export const RIGHTS = ['read', 'write', 'create', 'delete', 'admin'] as const;
export const WHENS = ['within', 'before', 'after'] as const;
export const COMPARISONS = ['>', '>=', '<', '<=', '=', '!='] as const;
export type Comparison = (typeof COMPARISONS)[number];

export interface Bound {
  readonly is: Comparison;
  readonly than: number;
}

/**
 * A time relative to the start of the search, or an absolute date. If `local` is true, `atMs` was computed as if the
 * user's time zone were UTC, so the zone offset must still be applied.
 */
export type Moment = { readonly agoMs: number } | { readonly atMs: number; readonly local: boolean };

export type Condition =
  | { readonly on: 'name' | 'path' | 'value'; readonly pattern: TextPattern }
  | { readonly on: 'below'; readonly path: string }
  /** If `test` is null, the condition only requires that the field exists. */
  | { readonly on: 'field'; readonly path: JsonPath; readonly test: TextPattern | Bound | null }
  | { readonly on: 'kind'; readonly kind: (typeof FILTER_KINDS)[number] }
  | { readonly on: 'dataLength' | 'numChildren' | 'version'; readonly bound: Bound }
  | { readonly on: 'ctime' | 'mtime'; readonly before: boolean; readonly moment: Moment }
  | { readonly on: 'session'; readonly session: bigint }
  | { readonly on: 'machine'; readonly address: string }
  /** `perms` holds the permission bits that the ACL entry must have. */
  | { readonly on: 'acl'; readonly who: string; readonly perms: number };

export type Filter =
  | Condition
  | { readonly on: 'all'; readonly of: readonly Filter[] }
  | { readonly on: 'any'; readonly of: readonly Filter[] }
  | { readonly on: 'not'; readonly of: readonly [Filter] };

/**
 * Returns all conditions in a filter.
 *
 * @param skipNegated Whether to omit the conditions inside a `not`.
 */
export function conditionsOf(filter: Filter, wanted = false): Condition[] {
  if (!('of' in filter)) return [filter];
  return wanted && filter.on === 'not' ? [] : filter.of.flatMap((each) => conditionsOf(each, wanted));
}

/** Whether the filter has at least one `name` condition, and otherwise only `below` conditions. */
export function readsNamesOnly(filter: Filter): boolean {
  const asked = conditionsOf(filter).filter(({ on }) => on !== 'below');
  return asked.length > 0 && asked.every(({ on }) => on === 'name');
}

/** Whether evaluating the filter may require reading znode values. */
export const readsValues = (filter: Filter): boolean =>
  conditionsOf(filter).some(({ on }) => on === 'value' || on === 'field');
