/** Infers from a parent's path and the names of its children whether an application uses its sequence counter. */

import type { CounterSummary } from '../../model/sequence-counters.ts';
import { splitSequenceSuffix } from '../../model/znode-path.ts';

/**
 * Matches a `%010d` suffix (PrepRequestProcessor). The leading zero is required so that Unix timestamps do not match.
 */
const SEQUENCE_NUMBER = /(?<!\d)0\d{9}$/;
/** Also matches a sequential name whose prefix ends in a digit, such as `node10000000007`. */
const TEN_DIGITS = /\d{10}$/;
/** ClickHouse numbers its inserts below `block_numbers`. Those parents are usually empty, so only the path shows it. */
const CLICKHOUSE_PATH = /\/(clickhouse|block_numbers)(\/|$)/;

export const isClickHousePath = (path: string): boolean => CLICKHOUSE_PATH.test(path);

/** Returns the sequence number at the end of a path, or null if the znode does not look sequential. */
export const parseSequenceNumber = (path: string): number | null =>
  SEQUENCE_NUMBER.test(path.slice(-11)) ? (splitSequenceSuffix(path)?.sequence ?? null) : null;

/** What the names of a parent's children reveal. Ephemeral children count too. */
export interface ChildNames {
  /** `numbered` if any name ends in ten digits. */
  readonly kind: 'none' | 'ordinary' | 'numbered';
  /** The highest sequence number, or null if no child looks sequential. */
  readonly highest: number | null;
}

export const NO_CHILDREN: ChildNames = { kind: 'none', highest: null };
const ORDINARY_CHILDREN: ChildNames = { kind: 'ordinary', highest: null };

export function addChildName(names: ChildNames, path: string): ChildNames {
  if (!TEN_DIGITS.test(path.slice(-10))) return names.kind === 'none' ? ORDINARY_CHILDREN : names;

  const sequence = parseSequenceNumber(path);
  const highest = sequence === null ? names.highest : Math.max(sequence, names.highest ?? 0);
  return { kind: 'numbered', highest };
}

export interface CounterParent {
  /** The absolute path. */
  readonly path: string;
  readonly childNames: ChildNames;
  /** Whether the znode is copied from one of ClickHouse's paths. */
  readonly isFromClickHouse?: boolean;
}

export function findCounterUsage({ path, childNames }: CounterParent): CounterSummary['usage'] {
  if (isClickHousePath(path)) return 'clickhouse';
  return childNames.highest === null ? undefined : 'sequential';
}

/**
 * Any parent that has lost a child has a higher counter than its copy. If its children are all ordinary, nothing
 * suggests that the counter matters, and each step would send two events to every recursive watcher. An empty parent
 * may be a drained queue.
 */
export const isCounterUnused = ({ path, childNames, isFromClickHouse = false }: CounterParent): boolean =>
  childNames.kind === 'ordinary' && !isClickHousePath(path) && !isFromClickHouse;

/**
 * Only a move, or its undo, advances a counter without evidence of use. Most empty parents are those of locks and
 * registries, and the undo of one deletion would send thousands of events to every recursive watcher.
 */
export const justifiesSteps = (parent: CounterParent, isMove: boolean): boolean =>
  isMove || findCounterUsage(parent) !== undefined;

/** Whether a counter would issue the number of an existing child again. */
export const collidesWithChild = (counter: number, { highest }: ChildNames): boolean =>
  highest !== null && counter <= highest;
