/**
 * Reads znodes for lenses, which analyse the data of products such as Kafka. It limits the number of requests, and
 * records which znodes could not be read. A result of null means that the znode does not exist. A result of undefined
 * means that the znode could not be read.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { reportDenied, reportLimit, type IncompleteReasons, type LimitUnit } from '#core/model/completeness.ts';
import { isKeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { findPathViolation, isInSubtree } from '#core/model/znode-path.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { mapReads, type ReadTaskScheduler } from '#core/client/map-reads.ts';
import { tryDecodePlainText } from '#core/values/charsets/unicode.ts';
import { decodeValueLayers } from '#core/values/decode-value.ts';
import { MAX_DECISIVE_ZNODES } from '../../contract.ts';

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
  /** @param count The expected number of children. */
  listChildren(path: string, count?: number): Promise<readonly string[]>;
  /** @param bytes The expected size of the value. More reads of a known size run concurrently. */
  read(path: string, bytes?: number): Promise<{ readonly stat: Stat; readonly data: Uint8Array | null }>;
  /** The scheduler for which the reads wait. It is undefined for a file. */
  readonly scheduler?: ReadTaskScheduler | undefined;
  /** Makes a subscription notice the first child of a znode that has none, and is therefore not listed. */
  readonly watchChildren?: (path: string) => Promise<void>;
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
  /** The point in time at which the znodes had the state that is being read, in Unix milliseconds. */
  readonly atMs: number;
  readonly signal: CancelSignal;
}

export interface LensReadBudget {
  readonly requests: number;
  /** The maximum total size of the values and child names that are read. */
  readonly bytes: number;
  /** A znode with more children than this is counted but not listed. */
  readonly children: number;
}

/**
 * The limits on how much a lens may read, by purpose:
 * - `glance`: detecting products automatically.
 * - `search`: searching for products below a path.
 * - `first`: building a normal report.
 * - `all`: building a report that the user asked to read in full.
 */
export const LENS_READ_BUDGETS = {
  glance: { requests: 200, bytes: 8e6, children: 20_000 },
  search: { requests: 2_000, bytes: 32e6, children: 20_000 },
  first: { requests: 5_000, bytes: 32e6, children: 20_000 },
  all: { requests: 250_000, bytes: 512e6, children: 250_000 },
} as const satisfies Record<string, LensReadBudget>;

/**
 * How often to check again for a product's leader znode if it is missing. During a planned change of leader, that znode
 * is missing for a short time.
 */
const HANDOVER_POLL_MS = 500;
const HANDOVER_POLLS = 4;
const RESERVED_BYTES_PER_NAME = 16;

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
  readonly #onRequest: (() => void) | undefined;
  readonly #stats = new Map<string, Promise<ZnodeLookupResult<Stat>>>();
  readonly #lists = new Map<string, Promise<ZnodeLookupResult<readonly string[]>>>();
  readonly #handovers = new Map<string, Promise<void>>();
  readonly #limits = new Map<LimitUnit, IncompleteReasons>();
  /** The revision of each decisive znode when it was first read. */
  readonly decisive = new Map<string, string>();
  readonly denied = new Set<string>();
  /** The paths of the znodes whose data does not have the format that the product, such as Kafka, normally writes. */
  readonly malformed = new Set<string>();
  #bytes = 0;
  requests = 0;
  unread = 0;
  /** Whether a lens needed to read ephemeral znodes, but the opened file does not include them. */
  missedEphemerals = false;

  constructor(source: LensZnodeSource, budget: LensReadBudget, onRequest?: () => void) {
    this.#onRequest = onRequest;
    this.source = source;
    this.#budget = budget;
  }

  get isBudgetExhausted(): boolean {
    return this.requests >= this.#budget.requests || this.#bytes >= this.#budget.bytes;
  }

  get remainingRequests(): number {
    return this.#budget.requests - this.requests;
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
    getOrCreate(this.#limits, unit, () => reportLimit(true, unit, max, path));
  }

  recordDecisive(path: string, stat: ZnodeLookupResult<Stat>): void {
    if (stat === undefined || this.decisive.size >= MAX_DECISIVE_ZNODES || findPathViolation(path) !== null) return;
    getOrCreate(this.decisive, path, () => toRevision(stat));
  }

  /**
   * Runs tasks concurrently. If the budget runs out, the first tasks are complete.
   *
   * @param requestsPerItem The number of requests that a task usually sends.
   */
  map<T, R>(items: readonly T[], task: (item: T) => Promise<R>, requestsPerItem = 1): Promise<R[]> {
    const { scheduler, signal } = this.source;
    const countAffordable = (): number => this.remainingRequests / requestsPerItem;
    return mapReads(items, { scheduler, signal, countAffordable }, task);
  }

  stat(path: string): Promise<ZnodeLookupResult<Stat>> {
    return getOrCreate(this.#stats, path, () => this.#request(path, () => this.source.stat(path)));
  }

  /** Returns a znode's child names in natural order. */
  listChildren(path: string): Promise<ZnodeLookupResult<readonly string[]>> {
    return getOrCreate(this.#lists, path, async () => {
      const stat = await this.stat(path);
      if (stat == null) return stat;
      if (stat.numChildren === 0) {
        await this.source.watchChildren?.(path);
        return [];
      }
      if (stat.numChildren > this.#budget.children) {
        this.recordUnread(stat.numChildren, 'children', this.#budget.children, path);
        return undefined;
      }
      const list = () => this.source.listChildren(path, stat.numChildren);
      const names = await this.#request(path, list, stat.numChildren * RESERVED_BYTES_PER_NAME);
      for (const name of names ?? []) this.#bytes += name.length;
      return names && names.toSorted(compareNamesNaturally);
    });
  }

  /**
   * Reads a znode. In the result, `text` is the data as a string, decompressed if necessary. Solr, for example,
   * compresses a large state.json.
   *
   * @param bytes The size of the value that the product writes, if that is predictable.
   */
  async read(
    path: string,
    bytes?: number,
  ): Promise<ZnodeLookupResult<{ readonly stat: Stat; readonly data: Uint8Array; readonly text: string }>> {
    const node = await this.#request(path, () => this.source.read(path, bytes), bytes);
    if (node == null) return node;
    const data = node.data ?? new Uint8Array();
    const text = tryDecodePlainText(data) ?? decodeUtf8(decodeValueLayers(data).bytes);
    this.#bytes += Math.max(data.length, text.length);
    return { stat: node.stat, data, text };
  }

  /**
   * Waits up to two seconds for a product's leader znode to appear, in case a new leader is just taking over. Later
   * calls for the same path do not wait again.
   */
  waitForHandover(path: string): Promise<void> {
    return getOrCreate(this.#handovers, path, async () => {
      const { sleep } = this.source;
      for (let poll = 0; sleep !== undefined && poll < HANDOVER_POLLS; poll++) {
        if ((await this.#request(path, () => this.source.stat(path))) !== null) return;
        await sleep(HANDOVER_POLL_MS);
      }
    });
  }

  /** @param reservedBytes Counts against the budget until the reply arrives, because many requests run concurrently. */
  async #request<T>(path: string, send: () => Promise<T>, reservedBytes = 0): Promise<ZnodeLookupResult<T>> {
    throwIfCancelled(this.source.signal);
    // A lens may build a path from the data of another znode, so the path may be invalid. Treat it as a missing znode.
    if (findPathViolation(path) !== null) return null;
    if (this.isBudgetExhausted) {
      const unit = this.requests >= this.#budget.requests ? 'requests' : 'bytes';
      this.recordUnread(1, unit, this.#budget[unit]);
      return undefined;
    }
    this.requests++;
    this.#onRequest?.();
    this.#bytes += reservedBytes;
    try {
      return await send();
    } catch (error) {
      if (isKeeperError(error, 'NoNode')) return null;
      if (!isKeeperError(error, 'NoAuth')) throw error;
      this.denied.add(path);
      return undefined;
    } finally {
      this.#bytes -= reservedBytes;
    }
  }
}

function getOrCreate<K, T>(cache: Map<K, T>, key: K, create: () => T): T {
  const value = cache.get(key) ?? create();
  cache.set(key, value);
  return value;
}
