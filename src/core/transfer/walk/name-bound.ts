/**
 * Bounds the child lists that a walk knows nothing about. The server's count of a subtree, minus the children that are
 * known, is the most names that all other lists can have together. While that remainder is small, they need no stats.
 *
 * A count is true only at one moment, so it expires, and it is renewed only if that is cheaper than reading stats.
 */

import { HEAVY_LIST_CHILDREN, MAX_UNSIZED_NAMES } from '../../model/read-cost.ts';
import { compareInTraversalOrder, toAbsolutePath } from '../../model/relative-path.ts';
import type { Stat } from '../../model/stat.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import type { NodeReader } from './node-reader.ts';

/** Other clients can add children meanwhile, so a count is trusted only this long, and never across a pause. */
export const COUNT_TRUST_MS = 5_000;
/** A survey of a larger subtree usually fails, after it has raised the walk's peak memory by up to a half. */
export const MAX_BOUNDED_ZNODES = 250_000;
const RENEW_AFTER_MS = 3_500;
/** The server scans all its paths for a count, except for that of `/`. Fewer known names do not justify that. */
const MIN_NAMES_FOR_COUNT = 512;
const MIN_ZNODES_PER_RENEWAL = 2_000;
/**
 * A cautious estimate of the paths that a server scans in the time of one stat. A count therefore pays off only for a
 * subtree with a fiftieth of the server's znodes, and is repeated only after as many have been read.
 */
const SCANNED_PATHS_PER_STAT = 50;
const MAX_RECHECKED_PARENTS = 256;

/** What the caller has read or requested just before a walk. */
export interface KnownWalkRoot {
  readonly time: ReadTime;
  readonly stat?: Stat | undefined;
  /** The result of `countSubtree`. */
  readonly count?: Promise<number | null> | undefined;
}

export interface ReadTime {
  readonly monotonicMs: number;
  /** The monotonic clock may stop while the machine sleeps. */
  readonly wallMs: number;
  readonly pauses: number;
}

export const getReadTime = ({ clock, control }: TransferEnsembleConnection): ReadTime => ({
  monotonicMs: clock.monotonicMs(),
  wallMs: clock.wallMs(),
  pauses: control?.pauses ?? 0,
});

/** Returns the time between two reads in milliseconds, or Infinity if the job was paused between them. */
export const getAgeMs = (then: ReadTime, now: ReadTime): number =>
  then.pauses === now.pauses ? Math.max(now.monotonicMs - then.monotonicMs, now.wallMs - then.wallMs) : Infinity;

export class NameBound {
  /** The relative path of the last znode that the walk has finished, or null. */
  position: string | null = null;
  isCounting = false;
  /** Set for the rest of the walk after a loss, or if a count was refused, is too high or has proved wrong. */
  isAbandoned = false;
  readonly #endpoint: TransferEnsembleConnection;
  readonly #root: string;
  readonly #reader: NodeReader;
  /** The child counts of the known parents that the walk has not finished. */
  readonly #parents = new Map<string, number>();
  readonly #largeParents = new Map<string, number>();
  /** Set until the caller's count has been used. */
  #requested: KnownWalkRoot | undefined;
  #knownNames = 0;
  #firstTotal: number | null = null;
  #total = Infinity;
  #countedAt: ReadTime | null = null;
  #znodesSinceCount = 0;
  /** Undefined until it is requested. It is infinite while it is unknown, so that no count seems cheap. */
  #serverZnodes: number | undefined;

  constructor(
    endpoint: TransferEnsembleConnection,
    root: string,
    reader: NodeReader,
    known: KnownWalkRoot | undefined,
  ) {
    this.#endpoint = endpoint;
    this.#root = root;
    this.#reader = reader;
    this.#requested = known?.count && known;
  }

  /** The number of descendants. It is infinite before a count. */
  get total(): number {
    return this.#total;
  }

  /** The most names that the lists of all znodes other than the known parents can have. It is infinite before a count. */
  get remainder(): number {
    return Math.max(0, this.#total - this.#knownNames);
  }

  /** Whether znodes other than the known parents may be listed without their stats now. */
  get isUsable(): boolean {
    if (this.isAbandoned || this.#countedAt === null || !this.#isSmall || this.#isPaused) return false;
    return getAgeMs(this.#countedAt, getReadTime(this.#endpoint)) < COUNT_TRUST_MS;
  }

  /** A remainder far below zero shows that the subtree has changed too much since the count. */
  get #isSmall(): boolean {
    return Math.abs(this.#total - this.#knownNames) <= MAX_UNSIZED_NAMES;
  }

  get #isPaused(): boolean {
    return this.#endpoint.control?.paused === true;
  }

  isKnownParent(relative: string): boolean {
    return this.#parents.has(relative);
  }

  isFinished(relative: string): boolean {
    return this.position !== null && compareInTraversalOrder(relative, this.position) <= 0;
  }

  /** Records a child count from a stat or a list. It replaces an earlier one, so no name is subtracted twice. */
  record(relative: string, childCount: number): void {
    this.#znodesSinceCount++;
    const earlier = this.#parents.get(relative) ?? 0;
    if (childCount === earlier || this.isFinished(relative)) return;
    this.#knownNames += childCount - earlier;
    this.#parents.set(relative, childCount);
    const isLarge = childCount >= HEAVY_LIST_CHILDREN && this.#largeParents.size < MAX_RECHECKED_PARENTS;
    if (isLarge || this.#largeParents.has(relative)) this.#largeParents.set(relative, childCount);
  }

  finish(relative: string): void {
    this.#parents.delete(relative);
    if (!this.isFinished(relative)) this.position = relative;
  }

  /** Requests a count if one is due, and otherwise returns null. */
  countIfDue(chroot: string): Promise<void> | null {
    if (this.isAbandoned || this.isCounting || this.#isPaused) return null;

    const isFree = this.#root === '/' && chroot === '';
    if (this.#countedAt === null && (isFree || this.#requested !== undefined)) return this.#count();
    if (!isFree && this.#serverZnodes === undefined) return this.#knownNames > 0 ? this.#countServer(chroot) : null;
    return this.#isCountDue(isFree) ? this.#count() : null;
  }

  #isCountDue(isFree: boolean): boolean {
    const costInStats = Math.max(this.#serverZnodes ?? 0, this.#firstTotal ?? 0) / SCANNED_PATHS_PER_STAT;
    if (this.#countedAt === null) return this.#knownNames >= Math.max(MIN_NAMES_FOR_COUNT, costInStats);

    if (this.remainder > MAX_UNSIZED_NAMES) return false;
    if (!isFree && this.#znodesSinceCount < Math.max(MIN_ZNODES_PER_RENEWAL, costInStats)) return false;
    return getAgeMs(this.#countedAt, getReadTime(this.#endpoint)) >= RENEW_AFTER_MS;
  }

  /** Uses `srvr` if a chroot or an ACL hides the server's root. */
  async #countServer(chroot: string): Promise<void> {
    this.#serverZnodes = Infinity;
    const counted = chroot === '' ? await this.#endpoint.countSubtree('/') : null;
    this.#serverZnodes = counted ?? (await this.#endpoint.ready?.readServerZnodeCount()) ?? Infinity;
  }

  async #count(): Promise<void> {
    const time = this.#requested?.time ?? getReadTime(this.#endpoint);
    const pending = this.#requested?.count ?? this.#endpoint.countSubtree(this.#root);
    this.#requested = undefined;

    this.isCounting = true;
    const [count, lostNames] = await Promise.all([pending, this.#countedAt === null ? 0 : this.#countLostNames()]);
    this.isCounting = false;
    if (count === null || count > MAX_BOUNDED_ZNODES) return void (this.isAbandoned = true);

    // The known child counts are not read again, so a subtree that has shrunk must not lower the remainder.
    this.#total = Math.max((this.#firstTotal ??= count - 1), count - 1 + lostNames);
    this.#countedAt = time;
    this.#znodesSinceCount = 0;
  }

  /** A queue that was drained would otherwise hide the growth of an unknown list in the new count. */
  async #countLostNames(): Promise<number> {
    const losses = [...this.#largeParents].map(async ([relative, childCount]) => {
      const head = await this.#reader.readMetadata(toAbsolutePath(this.#root, relative));
      return Math.max(0, childCount - (head.absent === null ? head.stat.numChildren : 0));
    });
    return (await Promise.all(losses)).reduce((sum, names) => sum + names, 0);
  }
}
