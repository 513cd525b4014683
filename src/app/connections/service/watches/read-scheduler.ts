/** Limits the reads that the watches of one connection send, by rate and bytes. They must be bulk requests. */

import type { CancelTimerFn, Clock } from '#core/base/clock.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import { MAX_WATCH_VALUE_BYTES } from '#app/watches/contract/watches.ts';

export const MAX_WATCH_READS_PER_SECOND = 500;
export const MAX_WATCH_BYTES_PER_SECOND = 5 * 1024 * 1024;
const WINDOW_MS = 200;
const MAX_READS_PER_WINDOW = (MAX_WATCH_READS_PER_SECOND * WINDOW_MS) / 1_000;
/** No further read starts in a window after its reads have reached this size. An excess counts for the next ones. */
const MAX_BYTES_PER_WINDOW = (MAX_WATCH_BYTES_PER_SECOND * WINDOW_MS) / 1_000;

/** The znodes that a watch may read without a stat: those that it has never read, and those that were small. */
export type UnsizedReadKind = 'new' | 'small';

/** Each reply can have 1 MiB, whatever the previous size was. Together they fit into the connection's 8 MiB. */
const MAX_UNSIZED_READS: Readonly<Record<UnsizedReadKind, number>> = { new: 2, small: 6 };
/** After a value that is too large for an event, the stat comes first for this long, for znodes of the same kind. */
export const STAT_FIRST_MS = 60_000;

/** Event reads and subtree scans take turns, so that neither can starve the other. */
type ReadQueueName = 'event' | 'scan';

export class WatchReadScheduler {
  readonly #clock: Clock;
  readonly #connection: { readonly client: ZooKeeper };
  readonly #queues: Record<ReadQueueName, (() => void)[]> = { event: [], scan: [] };
  #lastQueue: ReadQueueName = 'scan';
  #isWaitingForRoom = false;
  #window = { startMs: Number.NEGATIVE_INFINITY, reads: 0, bytes: 0 };
  #cancelTimer: CancelTimerFn | null = null;
  #stopped = false;
  readonly #unsizedReads = { new: 0, small: 0 };
  readonly #largeValueAtMs = { new: -Infinity, small: -Infinity };

  constructor(clock: Clock, connection: { readonly client: ZooKeeper }) {
    this.#connection = connection;
    this.#clock = clock;
  }

  /** The number of event reads that have not started yet. */
  get queuedEventReads(): number {
    return this.#queues.event.length;
  }

  /** Calls `read` when the limits allow it. After `stop`, the promise of a queued read never settles. */
  run<T>(queue: ReadQueueName, read: () => Promise<T>): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      if (this.#stopped) return;
      this.#queues[queue].push(() => void read().then(resolve, reject));
      this.#startReads();
    });
  }

  /** Books a reply in the first window that has room. Returns the wait for that window, or null if it has begun. */
  reserveBytes(bytes: number): Promise<void> | null {
    const nowMs = this.#advanceWindow();
    const fullWindows = Math.floor(this.#window.bytes / MAX_BYTES_PER_WINDOW);
    this.countBytes(bytes);
    if (fullWindows === 0) return null;
    const delayMs = Math.ceil(this.#window.startMs + fullWindows * WINDOW_MS - nowMs);
    return cancellableSleep(this.#clock, delayMs, undefined);
  }

  /** Counts the bytes by which a reply exceeded its expected size. */
  countBytes(bytes: number): void {
    this.#window.bytes += bytes;
  }

  /** Returns whether a value may be read without its stat. If so, call `endUnsizedRead` afterwards. */
  beginUnsizedRead(kind: UnsizedReadKind): boolean {
    const { capabilities, readPolicy } = this.#connection.client;
    const isAllowed =
      this.#unsizedReads[kind] < MAX_UNSIZED_READS[kind] &&
      (kind === 'small' || capabilities.features.multiRead === 'yes') &&
      readPolicy.backoff.loss === null &&
      this.#clock.monotonicMs() >= this.#largeValueAtMs[kind] + STAT_FIRST_MS;
    if (isAllowed) this.#unsizedReads[kind]++;
    return isAllowed;
  }

  endUnsizedRead(kind: UnsizedReadKind): void {
    this.#unsizedReads[kind]--;
  }

  recordValueSize(kind: UnsizedReadKind, bytes: number): void {
    if (bytes > MAX_WATCH_VALUE_BYTES) this.#largeValueAtMs[kind] = this.#clock.monotonicMs();
  }

  stop(): void {
    this.#stopped = true;
    this.#cancelTimer?.();
    this.#queues.event = [];
    this.#queues.scan = [];
  }

  /** Returns the current time. */
  #advanceWindow(): number {
    const nowMs = this.#clock.monotonicMs();
    const windows = Math.floor((nowMs - this.#window.startMs) / WINDOW_MS);
    if (windows > 0) {
      const bytes = Math.max(0, this.#window.bytes - windows * MAX_BYTES_PER_WINDOW);
      this.#window = { startMs: nowMs, reads: 0, bytes };
    }
    return nowMs;
  }

  #startReads(): void {
    const { event, scan } = this.#queues;
    while (this.#cancelTimer === null && !this.#isWaitingForRoom && event.length + scan.length > 0) {
      const { scheduler } = this.#connection.client;
      if (!scheduler.hasRoom) {
        this.#isWaitingForRoom = true;
        void scheduler.waitForRoom().then(() => {
          this.#isWaitingForRoom = false;
          this.#startReads();
        });
        return;
      }
      const nowMs = this.#advanceWindow();
      if (this.#window.reads >= MAX_READS_PER_WINDOW || this.#window.bytes >= MAX_BYTES_PER_WINDOW) {
        this.#cancelTimer = this.#clock.after(Math.ceil(this.#window.startMs + WINDOW_MS - nowMs), () => {
          this.#cancelTimer = null;
          this.#startReads();
        });
        return;
      }
      this.#lastQueue = scan.length === 0 || (event.length > 0 && this.#lastQueue === 'scan') ? 'event' : 'scan';
      this.#window.reads++;
      this.#queues[this.#lastQueue].shift()?.();
    }
  }
}
