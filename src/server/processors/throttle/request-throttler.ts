/**
 * An optional first stage of request processing that limits the number of requests in the processor pipeline (Apache's
 * RequestThrottler). Further requests wait in a queue. If a queued request becomes stale, it is dropped and its
 * connection is closed. If it waits too long, it is rejected.
 */

import type { CancelTimerFn, Clock } from '#core/base/clock.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { OpCode } from '#core/wire/op-code.ts';
import type { ClientConnectionId } from '../../watches/server-watches.ts';
import type { ServerRequest } from '../server-request.ts';
import type { ServerStats } from '../server-stats.ts';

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
export interface ThrottledConnection {
  /** Whether the connection is closing or closed, so that no reply can reach the client. */
  readonly ended: boolean;
  readonly timeoutMs: number;
  /** Closes the connection. */
  destroy(): void;
}

export interface RequestThrottlerDeps {
  readonly clock: Clock;
  readonly stats: ServerStats;
  /** Returns the number of requests that are currently in the processor pipeline. */
  readonly inProcess: () => number;
  /** Passes a request to the first request processor. */
  readonly submit: (request: ServerRequest) => void;
  /** Returns the connection with this key, or undefined if it has closed. */
  readonly getConnection: (connection: ClientConnectionId) => ThrottledConnection | undefined;
  /** Called for a request that is dropped without a reply. */
  readonly onDropped: (request: ServerRequest) => void;
}

interface QueuedRequest {
  readonly request: ServerRequest;
  readonly sinceMs: number;
}

const NEVER_THROTTLED_OPS: ReadonlySet<number> = new Set([OpCode.ping, OpCode.closeSession, OpCode.createSession]);

export class RequestThrottler {
  readonly #options: RequestThrottlerOptions;
  readonly #deps: RequestThrottlerDeps;
  #queue: QueuedRequest[] = [];
  #next = 0;
  #timer: CancelTimerFn | null = null;
  #draining = false;

  constructor(options: RequestThrottlerOptions, deps: RequestThrottlerDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  /** The number of requests that are waiting to enter the pipeline. */
  get size(): number {
    return this.#queue.length - this.#next;
  }

  /** Submits a request, or queues it if the pipeline is full. */
  submit(request: ServerRequest): void {
    if (this.#options.requestsMax === 0) {
      this.#deps.submit(request);
      return;
    }
    this.#queue.push({ request, sinceMs: this.#deps.clock.monotonicMs() });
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
      this.#queue = [];
      this.#next = 0;
    } else {
      this.#scheduleDrain();
    }
  }

  /** Cancels the retry timer. */
  stop(): void {
    this.#timer?.();
    this.#timer = null;
  }

  /** Submits or drops the first queued request. Returns false if it has to keep waiting. */
  #step(): boolean {
    const { request, sinceMs } = this.#queue[this.#next] as QueuedRequest;
    const { clock, stats } = this.#deps;
    const waitedMs = clock.monotonicMs() - sinceMs;
    const stale = this.#isStale(request, waitedMs);
    if (stale && this.#options.dropStale) {
      this.#dequeue();
      this.#drop(request);
      return true;
    }
    if (this.#deps.inProcess() >= this.#options.requestsMax) return false;
    this.#dequeue();
    if (stale) stats.count('stale_requests');
    this.#deps.submit(this.#isTooLate(request, waitedMs) ? this.#markThrottled(request) : request);
    return true;
  }

  /** Removes the first request, and occasionally compacts the array to release the processed entries. */
  #dequeue(): void {
    this.#next++;
    if (this.#next * 2 < this.#queue.length) return;
    this.#queue = this.#queue.slice(this.#next);
    this.#next = 0;
  }

  #scheduleDrain(): void {
    if (this.#timer !== null) return;
    this.#deps.stats.count('request_throttle_wait_count');
    this.#timer = this.#deps.clock.after(this.#options.stallTimeMs, () => {
      this.#timer = null;
      this.drain();
    });
  }

  /**
   * Returns whether a queued request is stale: its connection has closed, or it has waited longer than the session
   * timeout. closeSession is never stale, because it must run even without a connection.
   */
  #isStale({ connection, type }: ServerRequest, waitedMs: number): boolean {
    if (connection === null || type === OpCode.closeSession) return false;
    const client = this.#deps.getConnection(connection);
    if (this.#options.staleByConnection && (client === undefined || client.ended)) return true;
    return this.#options.staleByLatency && client !== undefined && waitedMs > client.timeoutMs;
  }

  /**
   * Drops a stale request and closes its connection. The later requests from that connection are dropped too, because a
   * request must not run if an earlier one from the same client was skipped.
   */
  #drop(request: ServerRequest): void {
    this.#deps.stats.count('stale_requests_dropped');
    this.#deps.onDropped(request);
    const { connection } = request;
    if (connection === null) return;
    this.#deps.getConnection(connection)?.destroy();
    const rest = this.#queue.slice(this.#next);
    this.#queue = rest.filter((other) => other.request.connection !== connection);
    this.#next = 0;
    for (const other of rest) if (other.request.connection === connection) this.#deps.onDropped(other.request);
  }

  #isTooLate({ connection, type }: ServerRequest, waitedMs: number): boolean {
    const { waitTimeMs } = this.#options;
    return connection !== null && waitTimeMs > 0 && waitedMs > waitTimeMs && !NEVER_THROTTLED_OPS.has(type);
  }

  /**
   * Marks a request as rejected with the error ThrottledOp. The request still passes through the pipeline like a read,
   * so that the client receives its replies in order.
   */
  #markThrottled(request: ServerRequest): ServerRequest {
    this.#deps.stats.count('throttled_ops');
    return { ...request, type: OpCode.notification, refusal: ErrorCode.ThrottledOp };
  }
}
