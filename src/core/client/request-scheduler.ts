/**
 * Decides when the bulk requests of a connection are sent. Its sessions share one window (`send-window.ts`) and take
 * turns in it. Requests are spread over the round trip, so that a server never receives a whole window at once.
 */

import type { CancelTimerFn, Clock } from '../base/clock.ts';
import { SendWindow, type RequestCost } from './send-window.ts';

export const MAX_BURST_REQUESTS = 128;
/** Sending is faster than the window requires, to catch up after this process was busy. */
const PACING_GAIN = 1.5;
/** A socket write costs as much as a dozen requests, so a waiting session resumes when it can send this many. */
const RESUME_REQUESTS = 16;
/** A value or a child list of unknown size can have a megabyte, which the server buffers until the link has taken it. */
export const MAX_UNSIZED_READS = 64;

export interface ScheduledRequest extends RequestCost {
  /** Whether `bytes` is only a guess. */
  readonly isUnsized: boolean;
}

/** Sends a session's waiting requests, as far as `admit` allows. */
type FlushSessionFn = () => void;

export class RequestScheduler {
  readonly #clock: Clock;
  readonly #window = new SendWindow();
  readonly #waiting = new Set<FlushSessionFn>();
  #turn: FlushSessionFn | null = null;
  #requests = 0;
  #bytes = 0;
  #unsized = 0;
  /** The number of requests that pacing allows now. */
  #tokens = MAX_BURST_REQUESTS;
  #tokensAtMs = 0;
  #cancelTimer: CancelTimerFn | null = null;
  #isResumeScheduled = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The number of requests that may be in flight. */
  get window(): number {
    return this.#window.requests;
  }

  get freeRequests(): number {
    return Math.max(0, this.window - this.#requests);
  }

  /** Returns whether a session may send a request now. If not, `flush` is called when it should ask again. */
  admit(flush: FlushSessionFn, request: ScheduledRequest, nowMs: number): boolean {
    this.#refill(nowMs);
    const isItsTurn = this.#turn === flush || this.#waiting.size === 0;
    const isAllowed = !request.isUnsized || this.#unsized < MAX_UNSIZED_READS;
    if (isItsTurn && isAllowed && this.#hasCapacity(1) && this.#tokens > 0) return true;
    if (isAllowed && this.#bytes < this.#window.bytes) this.#window.markFull();
    this.#waiting.add(flush);
    if (this.#tokens <= 0) this.#resumeAfterPause();
    // The session whose turn it is may only be waiting for its unsized reads.
    else if (!isItsTurn) this.#resumeSoon();
    return false;
  }

  /** Forgets a session that has lost its connection. */
  withdraw(flush: FlushSessionFn): void {
    this.#waiting.delete(flush);
    if (this.#waiting.size > 0) return;
    this.#cancelTimer?.();
    this.#cancelTimer = null;
  }

  markSent(request: ScheduledRequest, nowMs: number): void {
    if (this.#requests === 0) this.#window.begin(nowMs);
    this.#requests += request.requests;
    this.#bytes += request.bytes;
    this.#tokens -= request.requests;
    if (request.isUnsized) this.#unsized++;
  }

  /** @param baseMs The lowest latency of such requests in the session. */
  markAnswered(request: ScheduledRequest, sentAtMs: number, nowMs: number, baseMs: number): void {
    this.#window.addReply(request, sentAtMs, nowMs, baseMs);
    this.release(request);
  }

  /** Frees the share of a request that was answered or lost. */
  release(request: ScheduledRequest): void {
    this.#requests -= request.requests;
    this.#bytes -= request.bytes;
    if (request.isUnsized) this.#unsized--;
    this.#resumeSoon();
  }

  /** The last request may exceed the window, or one that is larger than the window could never be sent. */
  #hasCapacity(requests: number): boolean {
    return this.freeRequests >= Math.min(requests, this.window) && this.#bytes < this.#window.bytes;
  }

  get #tokensPerMs(): number {
    return PACING_GAIN * this.#window.requestsPerMs;
  }

  #refill(nowMs: number): number {
    const added = this.#tokensPerMs === Infinity ? Infinity : (nowMs - this.#tokensAtMs) * this.#tokensPerMs;
    this.#tokensAtMs = nowMs;
    return (this.#tokens = Math.min(MAX_BURST_REQUESTS, this.#tokens + added));
  }

  #resumeAfterPause(): void {
    this.#cancelTimer ??= this.#clock.after(Math.ceil((RESUME_REQUESTS - this.#tokens) / this.#tokensPerMs), () => {
      this.#cancelTimer = null;
      this.#resume();
    });
  }

  /** Replies arrive in groups, so one microtask resumes the sessions after all of them. */
  #resumeSoon(): void {
    if (this.#isResumeScheduled || this.#waiting.size === 0) return;
    this.#isResumeScheduled = true;
    void Promise.resolve().then(() => {
      this.#isResumeScheduled = false;
      this.#resume();
    });
  }

  #resume(): void {
    for (const flush of [...this.#waiting]) {
      if (!this.#hasCapacity(RESUME_REQUESTS)) {
        if (this.#bytes < this.#window.bytes) this.#window.markFull();
        return;
      }
      if (this.#refill(this.#clock.monotonicMs()) <= 0) return this.#resumeAfterPause();
      this.#waiting.delete(flush);
      this.#turn = flush;
      flush();
      this.#turn = null;
    }
  }
}
