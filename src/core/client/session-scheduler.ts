/**
 * One session's part of the connection's scheduler. It measures the replies, and tells
 * producers when to submit more, so that only a few requests wait in the client.
 */

import type { Clock } from '../base/clock.ts';
import type { CancelSignal } from '../base/signal.ts';
import { LARGE_REPLY_BYTES } from '../model/read-cost.ts';
import { throwIfCancelled } from '../tasks/cancel.ts';
import { OpCode } from '../wire/op-code.ts';
import { OPERATIONS_BY_CODE } from '../wire/operations.ts';
import type { BulkScheduler } from './api.ts';
import type { ReadPolicy } from './read-policy.ts';
import type { RequestSize } from './request-size.ts';
import { MAX_UNSIZED_READS, RequestScheduler } from './request-scheduler.ts';
import { LowestLatency } from './send-window.ts';

/** The number of requests that may wait beyond the window, so that a reply can be followed by a request at once. */
export const BACKLOG_REQUESTS = 32;
const INITIAL_UNSIZED_BYTES = 2_048;
const AVERAGE_WEIGHT = 0.1;

export class SessionScheduler implements BulkScheduler {
  readonly #shared: RequestScheduler;
  readonly #flush: () => void;
  /** A write takes longer than a read even on an idle server. */
  #lowest = { read: new LowestLatency(), write: new LowestLatency() };
  #queuedRequests = 0;
  /** The reads of unknown size that are queued or in flight. */
  #unsizedReads = 0;
  /** The recent size of one value or child list that no caller predicted. */
  #unsizedBytes = INITIAL_UNSIZED_BYTES;
  #producers: (() => void)[] = [];
  #holdsProducers = false;
  inFlight = 0;
  latencyMs: number | null = null;

  /** @param flush Sends the session's queued requests. */
  constructor(shared: RequestScheduler, flush: () => void) {
    this.#shared = shared;
    this.#flush = flush;
  }

  get readPolicy(): ReadPolicy {
    return this.#shared.readPolicy;
  }

  get window(): number {
    return this.#shared.window;
  }

  get hasRoom(): boolean {
    return (
      this.#queuedRequests < this.#shared.freeRequests + BACKLOG_REQUESTS &&
      this.#unsizedReads < MAX_UNSIZED_READS + BACKLOG_REQUESTS
    );
  }

  waitForRoom(): Promise<void> {
    return this.hasRoom ? Promise.resolve() : new Promise((resolve) => this.#producers.push(resolve));
  }

  map<T, R>(
    items: readonly T[],
    signal: CancelSignal | undefined,
    task: (item: T, index: number) => Promise<R>,
  ): Promise<R[]> {
    return new Promise((resolve, reject) => {
      const results = new Array<R>(items.length);
      let next = 0;
      let running = 0;
      let isPaused = false;
      const run = async (index: number): Promise<void> => {
        running++;
        try {
          throwIfCancelled(signal);
          results[index] = await task(items[index] as T, index);
        } catch (error) {
          next = Infinity;
          throw error;
        }
        running--;
        start();
      };
      const start = (): void => {
        if (next === items.length && running === 0) resolve(results);
        while (!isPaused && next < items.length && running < this.window + BACKLOG_REQUESTS) {
          if (this.hasRoom) run(next++).catch(reject);
          else {
            isPaused = true;
            this.#producers.push(() => void Promise.resolve().then(resume));
          }
        }
      };
      const resume = (): void => {
        isPaused = false;
        // Another producer may have taken the room, and could do so every time.
        if (next < items.length) run(next++).catch(reject);
        start();
      };
      throwIfCancelled(signal);
      start();
    });
  }

  enqueue(request: RequestSize): void {
    this.#queuedRequests += request.requests;
    if (request.isUnsized) this.#unsizedReads++;
  }

  /** Records that a request has left the queue without being sent. */
  dequeue(request: RequestSize): void {
    this.#queuedRequests -= request.requests;
    this.#finish(request);
  }

  #finish(request: RequestSize): void {
    if (request.isUnsized) this.#unsizedReads--;
    this.#wakeProducers();
  }

  admit(request: RequestSize, nowMs: number): boolean {
    return this.#shared.admit(this.#flush, request, nowMs);
  }

  markSent(request: RequestSize, nowMs: number): void {
    if (request.isUnsized) request.bytes += Math.ceil(request.operations * this.#unsizedBytes);
    this.inFlight++;
    this.#shared.markSent(request, nowMs);
    this.#queuedRequests -= request.requests;
    this.#wakeProducers();
  }

  /** Records any reply, because interactive requests also show the link's delay. */
  markAnswered(code: number, request: RequestSize | null, sentAtMs: number, nowMs: number, bytesIn: number): void {
    const latencyMs = nowMs - sentAtMs;
    const isWrite = code === OpCode.sync || OPERATIONS_BY_CODE.get(code)?.writes === true;
    if (bytesIn >= LARGE_REPLY_BYTES) this.#shared.largeReplyAtMs = nowMs;
    const lowest = this.#lowest[isWrite ? 'write' : 'read'];
    // The time that a large reply takes on a narrow link must not become part of the link's delay.
    const baseMs = this.#shared.largeReplyAtMs > sentAtMs ? lowest.peek(latencyMs) : lowest.add(latencyMs, nowMs);
    this.latencyMs = mix(this.latencyMs ?? latencyMs, latencyMs);
    if (request === null) return;
    if (request.isUnsized) {
      const bytes = bytesIn / request.operations;
      this.#unsizedBytes = Math.max(bytes / 2, mix(this.#unsizedBytes, bytes));
    }
    this.inFlight--;
    this.#shared.markAnswered(request, sentAtMs, nowMs, baseMs, bytesIn);
    this.#finish(request);
  }

  markLost(request: RequestSize): void {
    this.inFlight--;
    this.#shared.release(request);
    this.#finish(request);
  }

  /** The next connection may reach a server at another distance. */
  markDisconnected(): void {
    this.#lowest = { read: new LowestLatency(), write: new LowestLatency() };
    this.#shared.withdraw(this.#flush);
    if (this.#producers.length === 0) return;
    // Producers must see their requests fail before they get the room, or they would fill it for the next server.
    this.#holdsProducers = true;
    this.#shared.clock.after(0, () => {
      this.#holdsProducers = false;
      this.#wakeProducers();
    });
  }

  #wakeProducers(): void {
    if (this.#producers.length === 0 || this.#holdsProducers || !this.hasRoom) return;
    // The first producer usually takes all the room, so the first place rotates.
    const [first, ...others] = this.#producers;
    this.#producers = [];
    for (const wake of others) wake();
    first?.();
  }
}

/** Returns a scheduler without a session. It always has room, and `map` runs an initial window of tasks at a time. */
export const createIdleScheduler = (clock: Clock): BulkScheduler =>
  new SessionScheduler(new RequestScheduler(clock), () => undefined);

const mix = (average: number, sample: number): number => average + (sample - average) * AVERAGE_WEIGHT;
