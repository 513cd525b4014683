/**
 * An optional first stage that limits how many requests are in the processor pipeline (RequestThrottler). Excess
 * requests wait in order. A stale request is dropped and its connection is closed, and a request that has waited too
 * long is rejected.
 */

import type { CancelTimer, Clock } from '../../../core/base/clock.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import type { ConnectionKey } from '../../watches/watch-managers.ts';
import { Op, type Request } from '../request.ts';
import type { ServerStats } from '../stats.ts';

export interface RequestThrottlerOptions {
  /** The maximum number of requests in the processor pipeline, or 0 for no limit. */
  readonly requestsMax: number;
  readonly stallTimeMs: number;
  readonly dropStale: boolean;
  readonly staleByConnection: boolean;
  readonly staleByLatency: boolean;
  /** A request that has waited longer than this is rejected. 0 disables the limit. */
  readonly waitTimeMs: number;
}

/** The client connection that is waiting for the reply to a queued request. */
export interface Waiter {
  /** Whether the connection is closing or closed, so that no reply can reach the client. */
  readonly ended: boolean;
  readonly timeoutMs: number;
  /** Closes the connection. */
  destroy(): void;
}

export interface RequestThrottlerParts {
  readonly clock: Clock;
  readonly stats: ServerStats;
  /** Returns the number of requests that are currently in the processor pipeline. */
  readonly inProcess: () => number;
  /** Passes a request to the first request processor. */
  readonly submit: (request: Request) => void;
  /** Returns the connection with this key, or undefined if it has closed. */
  readonly waiter: (connection: ConnectionKey) => Waiter | undefined;
  /** Called for a request that will never be answered. */
  readonly dropped: (request: Request) => void;
}

interface Waiting {
  readonly request: Request;
  readonly sinceMs: number;
}

const NEVER_TURNED_AWAY: ReadonlySet<number> = new Set([Op.ping, Op.closeSession, Op.createSession]);

export class RequestThrottler {
  readonly #options: RequestThrottlerOptions;
  readonly #parts: RequestThrottlerParts;
  #waiting: Waiting[] = [];
  #next = 0;
  #timer: CancelTimer | null = null;
  #draining = false;

  constructor(options: RequestThrottlerOptions, parts: RequestThrottlerParts) {
    this.#options = options;
    this.#parts = parts;
  }

  /** The number of requests that are waiting to enter the pipeline. */
  get size(): number {
    return this.#waiting.length - this.#next;
  }

  /** Submits a request, or queues it if the pipeline is full. */
  submit(request: Request): void {
    if (this.#options.requestsMax === 0) {
      this.#parts.submit(request);
      return;
    }
    this.#waiting.push({ request, sinceMs: this.#parts.clock.monotonicMs() });
    this.drain();
  }

  /** Submits as many queued requests as the limit allows. Call it whenever requests have left the pipeline. */
  drain(): void {
    if (this.#draining) return;
    this.#draining = true;
    try {
      while (this.size > 0 && this.#step()) continue;
    } finally {
      this.#draining = false;
    }
    if (this.size === 0) {
      this.#waiting = [];
      this.#next = 0;
    } else {
      this.#wait();
    }
  }

  /** Cancels the retry timer. */
  stop(): void {
    this.#timer?.();
    this.#timer = null;
  }

  /** @returns False if the first queued request has to keep waiting. */
  #step(): boolean {
    const { request, sinceMs } = this.#waiting[this.#next] as Waiting;
    const { clock, stats } = this.#parts;
    const waitedMs = clock.monotonicMs() - sinceMs;
    const stale = this.#isStale(request, waitedMs);
    if (stale && this.#options.dropStale) {
      this.#take();
      this.#drop(request);
      return true;
    }
    if (this.#parts.inProcess() >= this.#options.requestsMax) return false;
    this.#take();
    if (stale) stats.count('stale_requests');
    this.#parts.submit(this.#isTooLate(request, waitedMs) ? this.#turnedAway(request) : request);
    return true;
  }

  /** Removes the first request, and occasionally compacts the array to release the processed entries. */
  #take(): void {
    this.#next++;
    if (this.#next * 2 < this.#waiting.length) return;
    this.#waiting = this.#waiting.slice(this.#next);
    this.#next = 0;
  }

  #wait(): void {
    if (this.#timer !== null) return;
    this.#parts.stats.count('request_throttle_wait_count');
    this.#timer = this.#parts.clock.after(this.#options.stallTimeMs, () => {
      this.#timer = null;
      this.drain();
    });
  }

  /** closeSession is never stale, because it must run even if its connection has closed. */
  #isStale({ connection, type }: Request, waitedMs: number): boolean {
    if (connection === null || type === Op.closeSession) return false;
    const waiter = this.#parts.waiter(connection);
    if (this.#options.staleByConnection && (waiter === undefined || waiter.ended)) return true;
    return this.#options.staleByLatency && waiter !== undefined && waitedMs > waiter.timeoutMs;
  }

  /** Also drops the connection's later requests, because a client's requests must run in order without gaps. */
  #drop(request: Request): void {
    this.#parts.stats.count('stale_requests_dropped');
    this.#parts.dropped(request);
    const { connection } = request;
    if (connection === null) return;
    this.#parts.waiter(connection)?.destroy();
    const rest = this.#waiting.slice(this.#next);
    this.#waiting = rest.filter((other) => other.request.connection !== connection);
    this.#next = 0;
    for (const other of rest) if (other.request.connection === connection) this.#parts.dropped(other.request);
  }

  #isTooLate({ connection, type }: Request, waitedMs: number): boolean {
    const { waitTimeMs } = this.#options;
    return connection !== null && waitTimeMs > 0 && waitedMs > waitTimeMs && !NEVER_TURNED_AWAY.has(type);
  }

  /** The rejected request passes through the pipeline like a read, so that its error reply stays in order. */
  #turnedAway(request: Request): Request {
    this.#parts.stats.count('throttled_ops');
    return { ...request, type: Op.notification, refusal: ErrorCode.ThrottledOp };
  }
}
