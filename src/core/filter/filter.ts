/** A filter says which nodes. Here is what its words (docs/filter.md) mean once they are read. */

import type { JsonPath } from './json-path.ts';
import type { TextPattern } from './text-pattern.ts';

/** The words that begin a condition, each with an example, in the order in which they are offered. */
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

/** So long before the search began, or a date; a `local` one is counted as if the person's zone were UTC. */
export type Moment = { readonly agoMs: number } | { readonly atMs: number; readonly local: boolean };

export type Condition =
  | { readonly on: 'name' | 'path' | 'value'; readonly pattern: TextPattern }
  | { readonly on: 'below'; readonly path: string }
  /** `test` null: the field is there. */
  | { readonly on: 'field'; readonly path: JsonPath; readonly test: TextPattern | Bound | null }
  | { readonly on: 'kind'; readonly kind: (typeof FILTER_KINDS)[number] }
  | { readonly on: 'dataLength' | 'numChildren' | 'version'; readonly bound: Bound }
  | { readonly on: 'ctime' | 'mtime'; readonly before: boolean; readonly moment: Moment }
  | { readonly on: 'session'; readonly session: bigint }
  | { readonly on: 'machine'; readonly address: string }
  /** `perms`: bits that the entry must have. */
  | { readonly on: 'acl'; readonly who: string; readonly perms: number };

export type Filter =
  | Condition
  | { readonly on: 'all'; readonly of: readonly Filter[] }
  | { readonly on: 'any'; readonly of: readonly Filter[] }
  | { readonly on: 'not'; readonly of: readonly [Filter] };

/** Every condition of a filter. @param wanted only those that a node should meet: none behind `not` */
export function conditionsOf(filter: Filter, wanted = false): Condition[] {
  if (!('of' in filter)) return [filter];
  return wanted && filter.on === 'not' ? [] : filter.of.flatMap((each) => conditionsOf(each, wanted));
}

/** Whether it asks for names, and besides only where to look. */
export function readsNamesOnly(filter: Filter): boolean {
  const asked = conditionsOf(filter).filter(({ on }) => on !== 'below');
  return asked.length > 0 && asked.every(({ on }) => on === 'name');
}

/** Whether any node's value may have to be read for it. */
export const readsValues = (filter: Filter): boolean =>
  conditionsOf(filter).some(({ on }) => on === 'value' || on === 'field');
