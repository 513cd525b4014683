/**
 * Reads znodes for lenses, which analyse the data of products such as Kafka. It limits the number of requests, and
 * records which znodes could not be read. A result of null means that the znode does not exist. A result of undefined
 * means that the znode could not be read.
 */

import type { TimeSlicer } from '#core/tasks/time-slicer.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { reportDenied, reportLimit, type IncompleteReasons, type LimitUnit } from '#core/model/completeness.ts';
import { getErrorText } from '#core/base/keyed-message.ts';
import { ReadWithheldError } from '#core/client/read-policy.ts';
import { estimateListBytes, LARGE_REPLY_BYTES, WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { isKeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { findPathViolation, isInSubtree } from '#core/model/znode-path.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { mapReads, type ReadTaskScheduler } from '#core/client/map-reads.ts';
import { tryDecodePlainText } from '#core/values/charsets/unicode.ts';
import { decodeValueLayers } from '#core/values/decode-value.ts';
import { LENS_SAMPLE_REQUESTS, MAX_DECISIVE_ZNODES } from '../../contract.ts';
import { PendingAmount, ReportPrice } from './price.ts';

/**
 * The result of reading a znode. It is null if the znode does not exist. It is undefined if the znode could not be
 * read: access was denied, the limit on requests was reached, or the opened file omits the znode.
 */
export type ZnodeLookupResult<T> = T | null | undefined;

/** Describes the client connection that a session uses. A field is null if no server reports its value. */
export interface SessionClientConnection {
  readonly address: string | null;
  readonly connected: boolean | null;
  readonly expiresAtMs: number | null;
}

/** The read-only interface through which lenses read znodes, from either a live ensemble or a file. */
export interface LensZnodeSource {
  stat(path: string): Promise<Stat | null>;
  /** Here and in `read`, `stat` gives the size of the reply. */
  listChildren(path: string, stat: Stat): Promise<readonly string[]>;
  read(path: string, stat: Stat): Promise<{ readonly stat: Stat; readonly data: Uint8Array | null }>;
  /** The scheduler for which the reads wait. It is undefined for a file. */
  readonly scheduler?: ReadTaskScheduler | undefined;
  /** Makes a subscription notice the first child of a znode that has none, and is therefore not listed. */
  readonly watchChildren?: (path: string, stat: Stat) => Promise<void>;
  owners(sessions: readonly bigint[]): Promise<ReadonlyMap<bigint, SessionClientConnection>>;
  /**
   * Whether ephemeral znodes can be read from this ensemble or file. If false, a missing ephemeral znode does not prove
   * that the client that creates it is down.
   */
  readonly hasEphemerals: boolean;
  /**
   * True if the tree was rebuilt from transaction logs without a snapshot. Any znode may be missing from such a tree,
   * so lenses report no problems for it.
   */
  readonly isPartial?: boolean;
  /**
   * Waits for the given time, so that a lens can read a znode again later. It is undefined for a file, because a file
   * does not change.
   */
  readonly sleep?: (ms: number) => Promise<void>;
  /** Runs the patterns of a custom lens. Without it, they run without pausing. */
  readonly slicer?: TimeSlicer | undefined;
  /** The point in time at which the znodes had the state that is being read, in Unix milliseconds. */
  readonly atMs: number;
  readonly signal: CancelSignal;
}

export interface LensReadBudget {
  /** The stat that gives the size of a value does not count. */
  readonly requests: number;
  /** The maximum total size of the values and child names that are read. */
  readonly bytes: number;
  /** A znode with more children than this is counted but not listed. */
  readonly children: number;
  /** If the whole result would cost more bytes than this, reading stops before the level that exceeds it. */
  readonly maxPrice?: number;
  /** In a sample, decisive znodes may exceed the limits a little. */
  readonly isSample?: boolean;
}

/**
 * The limits on how much a lens may read, by purpose:
 * - `glance`: detecting products automatically.
 * - `search`: searching for products below a path.
 * - `sample`: checking a large product after a change, long before its report has been read again.
 * - `first`: building a normal report.
 * - `all`: building a report that the user asked to read in full.
 */
export const LENS_READ_BUDGETS = {
  glance: { requests: 200, bytes: 8e6, children: WIDE_PARENT_CHILDREN },
  search: { requests: 2_000, bytes: 32e6, children: WIDE_PARENT_CHILDREN },
  sample: { requests: LENS_SAMPLE_REQUESTS, bytes: 300_000, children: 1_000, isSample: true },
  first: { requests: 5_000, bytes: 140e6, children: WIDE_PARENT_CHILDREN },
  all: { requests: 250_000, bytes: 680e6, children: 250_000 },
} as const satisfies Record<string, LensReadBudget>;

/**
 * How often to check again for a product's leader znode if it is missing. During a planned change of leader, that znode
 * is missing for a short time.
 */
const HANDOVER_POLL_MS = 500;
const HANDOVER_POLLS = 4;
const SAMPLED_ITEMS = 50;
/** The bytes of an exchange on the wire, without its path and its contents. */
const STAT_BYTES = 105;
const VALUE_BYTES = 145;
const LIST_BYTES = 41;
const NAME_PREFIX_BYTES = 4;

/** Starts a whole level together, so that all of it is priced before any value is read. */
const WHOLE_LEVEL: ReadTaskScheduler = { map: (items, _signal, task) => Promise.all(items.map(task)) };

/** Compares names with numbers in numeric order, so that `b2` sorts before `b10`. */
export const compareNamesNaturally = (
  (collator) =>
  (a: string, b: string): number =>
    collator.compare(a, b)
)(new Intl.Collator('en', { numeric: true }));

/** Returns a text that changes when the znode or one of its children is created or deleted. */
export const toRevision = (stat: Stat | null): string =>
  stat === null ? 'missing' : `${stat.czxid} ${stat.pzxid} ${stat.numChildren}`;

export class LensReader {
  readonly source: LensZnodeSource;
  readonly #budget: LensReadBudget;
  readonly #onRequest: ((isBudgeted: boolean) => void) | undefined;
  readonly #stats = new Map<string, Promise<ZnodeLookupResult<Stat>>>();
  readonly #lists = new Map<string, Promise<ZnodeLookupResult<readonly string[]>>>();
  readonly #handovers = new Map<string, Promise<void>>();
  readonly #limits = new Map<LimitUnit | 'withheld', IncompleteReasons>();
  readonly #exemptPaths = new Set<string>();
  readonly #reservedBytes = new PendingAmount();
  readonly price: ReportPrice;
  /** The first read that the connection's read policy did not send. */
  refusal: ReadWithheldError | null = null;
  /** The revision of each decisive znode when it was first read. */
  readonly decisive = new Map<string, string>();
  readonly denied = new Set<string>();
  /** The paths of the znodes whose data does not have the format that the product, such as Kafka, normally writes. */
  readonly malformed = new Set<string>();
  /** The size of the values and child names that have been read. */
  bytes = 0;
  requests = 0;
  /** The requests that count against the budget. */
  reads = 0;
  unread = 0;
  onReply: (() => void) | undefined;
  /** Whether a lens needed to read ephemeral znodes, but the opened file does not include them. */
  missedEphemerals = false;

  constructor(source: LensZnodeSource, budget: LensReadBudget, onRequest?: (isBudgeted: boolean) => void) {
    this.#onRequest = onRequest;
    this.source = source;
    this.#budget = budget;
    this.price = new ReportPrice(budget.maxPrice ?? Infinity);
  }

  get isBudgetExhausted(): boolean {
    return this.remainingRequests <= 0 || this.#limits.has('bytes');
  }

  get remainingRequests(): number {
    return this.#budget.requests - this.reads;
  }

  /** Whether every read so far has returned a definite, well-formed result. */
  get hasReadEverything(): boolean {
    return this.hasReadEverythingExcept(null);
  }

  /** Like `hasReadEverything`, but ignores the denied and malformed znodes of one subtree. */
  hasReadEverythingExcept(subtree: string | null): boolean {
    const isComplete = (paths: ReadonlySet<string>): boolean =>
      subtree === null ? paths.size === 0 : [...paths].every((path) => isInSubtree(path, subtree));
    return (
      this.unread === 0 &&
      isComplete(this.denied) &&
      isComplete(this.malformed) &&
      !this.missedEphemerals &&
      this.source.isPartial !== true
    );
  }

  get incomplete(): IncompleteReasons {
    return [...[...this.#limits.values()].flat(), ...reportDenied([...this.denied].sort())];
  }

  /** Records that a limit has kept `count` znodes from being read. */
  recordUnread(count: number, unit: LimitUnit, max: number, path?: string): void {
    this.unread += count;
    this.#limits.getOrInsertComputed(unit, () => reportLimit(true, unit, max, path));
  }

  get isSample(): boolean {
    return this.#budget.isSample === true;
  }

  /** Call this before a decisive znode is read. */
  exemptFromSampling(path: string): void {
    if (this.isSample && this.#exemptPaths.size < MAX_DECISIVE_ZNODES) this.#exemptPaths.add(path);
  }

  /** For a sample, returns only the first items of a level, so that requests remain for the next ones. */
  takeSample<T>(items: readonly T[] = []): readonly T[] {
    if (!this.isSample || items.length <= SAMPLED_ITEMS) return items;
    this.recordUnread(items.length - SAMPLED_ITEMS, 'requests', this.#budget.requests);
    return items.slice(0, SAMPLED_ITEMS);
  }

  recordDecisive(path: string, stat: ZnodeLookupResult<Stat>): void {
    if (stat === undefined || this.decisive.size >= MAX_DECISIVE_ZNODES || findPathViolation(path) !== null) return;
    this.decisive.getOrInsertComputed(path, () => toRevision(stat));
  }

  /**
   * Runs tasks concurrently. If the budget runs out, the first tasks are complete.
   *
   * @param requestsPerItem The number of requests that a task usually sends.
   */
  map<T, R>(items: readonly T[], task: (item: T) => Promise<R>, requestsPerItem = 1): Promise<R[]> {
    const { signal } = this.source;
    const scheduler = this.price.maxBytes === Infinity ? this.source.scheduler : WHOLE_LEVEL;
    const countAffordable = (): number => this.remainingRequests / requestsPerItem;
    return mapReads(items, { scheduler, signal, countAffordable }, task);
  }

  stat(path: string): Promise<ZnodeLookupResult<Stat>> {
    return this.#stats.getOrInsertComputed(path, () => this.#readStat(path));
  }

  /** Returns a znode's child names in natural order. */
  listChildren(path: string): Promise<ZnodeLookupResult<readonly string[]>> {
    return this.#lists.getOrInsertComputed(path, async () => {
      const stat = await this.stat(path);
      if (stat == null) return stat;
      if (stat.numChildren === 0) {
        await this.source.watchChildren?.(path, stat);
        return [];
      }
      if (stat.numChildren > this.#budget.children) {
        this.recordUnread(stat.numChildren, 'children', this.#budget.children, path);
        return undefined;
      }
      if (!this.#takeRequest(path)) return undefined;
      const reservedBytes = estimateListBytes(stat.numChildren);
      this.price.add(LIST_BYTES + path.length + stat.numChildren * NAME_PREFIX_BYTES, reservedBytes);
      const names = await this.#send(path, reservedBytes, true, async () => {
        const listed = await this.source.listChildren(path, stat);
        const bytes = listed.reduce((sum, name) => sum + name.length, 0);
        this.bytes += bytes;
        this.price.add(bytes);
        return listed;
      });
      return names && names.toSorted(compareNamesNaturally);
    });
  }

  /**
   * Reads a znode. In the result, `text` is the data as a string, decompressed if necessary. Solr, for example,
   * compresses a large state.json.
   */
  async read(
    path: string,
  ): Promise<ZnodeLookupResult<{ readonly stat: Stat; readonly data: Uint8Array; readonly text: string }>> {
    const stat = await this.#readStat(path, true);
    if (stat == null) return stat;
    return this.#send(path, stat.dataLength, false, async () => {
      const node = await this.source.read(path, stat);
      const data = node.data ?? new Uint8Array();
      const text = tryDecodePlainText(data) ?? decodeUtf8(decodeValueLayers(data).bytes);
      this.bytes += Math.max(data.length, text.length);
      return { stat: node.stat, data, text };
    });
  }

  /**
   * Waits up to two seconds for a product's leader znode to appear, in case a new leader is just taking over. Later
   * calls for the same path do not wait again.
   */
  waitForHandover(path: string): Promise<void> {
    return this.#handovers.getOrInsertComputed(path, async () => {
      const { sleep } = this.source;
      for (let poll = 0; sleep !== undefined && poll < HANDOVER_POLLS; poll++) {
        if ((await this.#readStat(path)) !== null) return;
        await sleep(HANDOVER_POLL_MS);
      }
    });
  }

  /** @param isForValue Whether the znode's value is read next, and so belongs to the price. */
  async #readStat(path: string, isForValue = false): Promise<ZnodeLookupResult<Stat>> {
    // A lens may build a path from the data of another znode, so the path may be invalid. Treat it as a missing znode.
    if (findPathViolation(path) !== null) return null;
    if (!this.#takeRequest(path)) return undefined;
    this.price.add(STAT_BYTES + path.length + (isForValue ? VALUE_BYTES + path.length : 0));
    return this.#send(path, 0, true, () =>
      this.price.pendingStats.holdDuring(1, async () => {
        const stat = await this.source.stat(path);
        if (isForValue) this.price.add(stat?.dataLength ?? 0);
        return stat;
      }),
    );
  }

  #takeRequest(path: string): boolean {
    throwIfCancelled(this.source.signal);
    // The requests of a withheld level were never sent, so they have not reached a limit.
    if (this.isBudgetExhausted && this.price.neededBytes > this.price.maxBytes) {
      this.unread++;
      return false;
    }
    if (this.isBudgetExhausted && !this.#exemptPaths.has(path)) {
      const unit = this.remainingRequests <= 0 ? 'requests' : 'bytes';
      this.recordUnread(1, unit, this.#budget[unit]);
      return false;
    }
    this.reads++;
    return true;
  }

  /** @param bytes Counts against the budget until the reply arrives, because many requests run concurrently. */
  async #send<T>(
    path: string,
    bytes: number,
    isBudgeted: boolean,
    send: () => Promise<T>,
  ): Promise<ZnodeLookupResult<T>> {
    if (!(await this.price.admit())) return void this.unread++;
    const reserved = this.#reservedBytes;
    const maxBytes = this.#budget.bytes + (this.#exemptPaths.has(path) ? LARGE_REPLY_BYTES : 0);
    while (this.bytes + reserved.value + bytes > maxBytes) {
      if (reserved.value === 0) return void this.recordUnread(1, 'bytes', this.#budget.bytes);
      // Most lists are shorter than their reservation.
      await reserved.waitForZero();
    }
    this.requests++;
    this.#onRequest?.(isBudgeted);
    try {
      const result = await reserved.holdDuring(bytes, send);
      this.onReply?.();
      return result;
    } catch (error) {
      if (isKeeperError(error, 'NoNode')) return null;
      if (isKeeperError(error, 'NoAuth')) this.denied.add(path);
      else if (error instanceof ReadWithheldError) this.#recordRefusal(path, error);
      else throw error;
      return undefined;
    }
  }

  #recordRefusal(path: string, error: ReadWithheldError): void {
    this.unread++;
    this.refusal ??= error;
    this.price.isExceeded = true;
    this.#limits.getOrInsertComputed('withheld', () => [
      { kind: 'withheld', cause: getErrorText(error), path } as const,
    ]);
  }
}
