/** Infers from a parent's path and the names of its children whether an application uses its sequence counter. */

import type { CounterSummary } from '../../model/sequence-counters.ts';
import { findListedCounterUsage } from './application-numbers.ts';

/** Above this number of steps, the user must decide whether a job keeps the counters in use. */
export const MAX_DEFAULT_COUNTER_STEPS = 10_000;

export const getCounterStepLimit = ({ keepsUsedCounters }: { readonly keepsUsedCounters?: true }): number =>
  keepsUsedCounters === true ? Infinity : MAX_DEFAULT_COUNTER_STEPS;

/**
 * Matches a `%010d` suffix (PrepRequestProcessor). The leading zero is required so that Unix timestamps do not match.
 */
const SEQUENCE_NUMBER = /(?<!\d)0\d{9}$/;
/** Also matches a sequential name whose prefix ends in a digit, such as `node10000000007`. */
const TEN_DIGITS = /\d{10}$/;

export const endsInTenDigits = (path: string): boolean => TEN_DIGITS.test(path.slice(-10));

/**
 * Returns the sequence number at the end of a path, or null if the znode does not look sequential.
 *
 * @param counter The parent's counter. Any ten final digits below it count, as in the names of Curator's priority
 *   queue, whose prefix ends in a digit: `queue-1000000050000000007`.
 */
export function parseSequenceNumber(path: string, counter = 0): number | null {
  if (!endsInTenDigits(path)) return null;

  const number = Number(path.slice(-10));
  return number < counter || SEQUENCE_NUMBER.test(path.slice(-11)) ? number : null;
}

/** What the names of a parent's children reveal. Ephemeral children count too. */
export interface ChildNames {
  /** `numbered` if any name ends in ten digits. */
  readonly kind: 'none' | 'ordinary' | 'numbered';
  /** The highest sequence number, or null if no child looks sequential. */
  readonly highest: number | null;
  /** The highest number that the parent may have issued to a child that is not ephemeral. Only a queue has one. */
  readonly lastEntry: number | null;
}

export const NO_CHILDREN: ChildNames = { kind: 'none', highest: null, lastEntry: null };
const ORDINARY_CHILDREN: ChildNames = { ...NO_CHILDREN, kind: 'ordinary' };

export function addChildName(
  { childNames: names, source: counter }: { readonly childNames: ChildNames; readonly source: number },
  path: string,
  isEphemeral: boolean,
): ChildNames {
  if (!endsInTenDigits(path)) return names.kind === 'none' ? ORDINARY_CHILDREN : names;

  const sequence = parseSequenceNumber(path, counter);
  if (sequence === null) return { ...names, kind: 'numbered' };

  const isEntry = !isEphemeral && sequence < counter;
  const lastEntry = isEntry ? Math.max(sequence, names.lastEntry ?? 0) : names.lastEntry;
  return { kind: 'numbered', highest: Math.max(sequence, names.highest ?? 0), lastEntry };
}

export interface CounterParent {
  /** The absolute path. */
  readonly path: string;
  /** The path from which the znode is copied. A subtree that leaves its application's path is treated as it was there. */
  readonly sourcePath?: string | undefined;
  readonly childNames: ChildNames;
  /** Set if the counter is the znode's data version, which an application depends on. */
  readonly isVersion?: true | undefined;
  /** Set if a sibling shows that it numbers the log of a ClickHouse database. See `findDatabaseCounterPath`. */
  readonly isDatabaseCounter?: true | undefined;
}

const findListedUsage = ({ path, sourcePath = path, isDatabaseCounter }: CounterParent): CounterSummary['usage'] =>
  isDatabaseCounter ? 'clickhouse' : (findListedCounterUsage(path) ?? findListedCounterUsage(sourcePath));

export const findCounterUsage = (parent: CounterParent): CounterSummary['usage'] =>
  findListedUsage(parent) ?? (parent.childNames.highest === null ? undefined : 'sequential');

/**
 * Whether a lower counter would harm an application. The contenders of a lock do not count, because they are not
 * copied, and new ones may start at 0.
 */
export const isCounterRequired = (parent: CounterParent): boolean =>
  parent.isVersion === true || parent.childNames.lastEntry !== null || findListedUsage(parent) !== undefined;

/**
 * Any parent that has lost a child has a higher counter than its copy. If its children are all ordinary, nothing
 * suggests that the counter matters, and each step would send two events to every recursive watcher. An empty parent
 * may be a drained queue.
 */
export const isCounterUnused = (parent: CounterParent): boolean =>
  parent.childNames.kind === 'ordinary' && findListedUsage(parent) === undefined;

/** The jobs that keep counters by default. The undo of a move counts as a move, and an import as a copy. */
export type CounterKeepingJob = 'copy' | 'undo' | 'move';

/**
 * Only a move advances a counter without evidence of use. Most empty parents are those of locks and registries, and
 * their steps would send thousands of events to every recursive watcher.
 */
export function justifiesSteps(parent: CounterParent, job: CounterKeepingJob): boolean {
  if (job === 'copy') return isCounterRequired(parent);
  return job === 'move' ? !isCounterUnused(parent) : findCounterUsage(parent) !== undefined;
}

/** Whether a queue with this counter would put new entries before its copied ones, and then fail with NodeExists. */
export const isBehindEntries = (counter: number, { lastEntry }: ChildNames): boolean =>
  lastEntry !== null && counter <= lastEntry;

/** Whether a counter would issue the number of an existing child again. */
export const collidesWithChild = (counter: number, { highest }: ChildNames): boolean =>
  highest !== null && counter <= highest;
