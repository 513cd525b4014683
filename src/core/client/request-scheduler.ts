/**
 * Decides when the bulk requests of a connection are sent. Its sessions share one window (`send-window.ts`) and take
 * turns in it. Requests are spread over the round trip, so that a server never receives a whole window at once.
 */

import type { CancelTimerFn, Clock } from '../base/clock.ts';
import { isWideParent } from '../model/read-cost.ts';
import { ReadPolicy } from './read-policy.ts';
import type { RequestSize } from './request-size.ts';
import { SendWindow } from './send-window.ts';

export const MAX_BURST_REQUESTS = 128;
/** Sending is faster than the window requires, to catch up after this process was busy. */
const PACING_GAIN = 1.5;
/** A socket write costs as much as a dozen requests, so a waiting session resumes when it can send this many. */
const RESUME_REQUESTS = 16;
/** A value or a child list of unknown size can have a megabyte, which the server buffers until the link has taken it. */
export const MAX_UNSIZED_READS = 64;
/** After a server was lost during large reads, each is followed by this pause, in which a server can collect garbage. */
export const GENTLE_PAUSE_MS = 250;

/** Sends a session's waiting requests, as far as `admit` allows. */
type FlushSessionFn = () => void;

export class RequestScheduler {
  readonly readPolicy: ReadPolicy;
  /** The monotonic time at which any session last received a large reply. */
  largeReplyAtMs = -Infinity;
  readonly clock: Clock;
  readonly #window = new SendWindow();
  readonly #waiting = new Set<FlushSessionFn>();
  #turn: FlushSessionFn | null = null;
  #requests = 0;
  #bytes = 0;
  #unsized = 0;
  #names = 0;
  /** The request in flight that no other may join, and the session that waits to send the next such request. */
  #exclusive: RequestSize | null = null;
  #nextExclusive: FlushSessionFn | null = null;
  /** The number of requests that pacing allows now. */
  #tokens = MAX_BURST_REQUESTS;
  #tokensAtMs = 0;
  #cancelTimer: CancelTimerFn | null = null;
  #isResumeScheduled = false;

  constructor(clock: Clock) {
    this.clock = clock;
    this.readPolicy = new ReadPolicy(clock);
  }

  /** The number of requests that may be in flight. */
  get window(): number {
    return this.#window.requests;
  }

  get freeRequests(): number {
    return Math.max(0, this.window - this.#requests);
  }

  /** Returns whether a session may send a request now. If not, `flush` is called when it should ask again. */
  admit(flush: FlushSessionFn, request: RequestSize, nowMs: number): boolean {
    this.#refill(nowMs);
    const isItsTurn = this.#turn === flush || this.#waiting.size === 0;
    const isAllowed = this.#mayJoin(flush, request, nowMs);
    if (isItsTurn && isAllowed && this.#hasCapacity(1) && this.#tokens > 0) {
      // The session may still withdraw the request, and would then never ask again.
      this.#nextExclusive = null;
      return true;
    }
    if (isAllowed && this.#bytes < this.#window.bytes) this.#window.markFull();
    this.#waiting.add(flush);
    if (this.#tokens <= 0) this.#resumeAfterPause();
    // The session whose turn it is may only be waiting for the replies to its own large reads.
    else if (!isItsTurn) this.#resumeSoon();
    return false;
  }

  /** Forgets a session that has lost its connection. */
  withdraw(flush: FlushSessionFn): void {
    this.#waiting.delete(flush);
    if (this.#nextExclusive === flush) this.#nextExclusive = null;
    if (this.#waiting.size > 0) return this.#resumeSoon();
    this.#cancelTimer?.();
    this.#cancelTimer = null;
  }

  markSent(request: RequestSize, nowMs: number): void {
    if (this.#requests === 0) this.#window.begin(nowMs);
    this.#requests += request.requests;
    this.#bytes += request.bytes;
    this.#tokens -= request.requests;
    if (request.isUnsized) this.#unsized++;
    this.#names += request.childCount;
    if (this.#isExclusive(request)) this.#exclusive = request;
  }

  /** @param baseMs The lowest latency of such requests in the session. */
  markAnswered(request: RequestSize, sentAtMs: number, nowMs: number, baseMs: number, bytesIn: number): void {
    // A long list of short names must not make the link look faster than it is.
    const cost = request.isLarge ? { ...request, bytes: bytesIn } : request;
    this.#window.addReply(cost, sentAtMs, nowMs, baseMs);
    this.release(request);
  }

  /** Frees the share of a request that was answered or lost. */
  release(request: RequestSize): void {
    this.#requests -= request.requests;
    this.#bytes -= request.bytes;
    if (request.isUnsized) this.#unsized--;
    this.#names -= request.childCount;
    if (this.#exclusive === request) this.#exclusive = null;
    this.#resumeSoon();
  }

  #isExclusive({ childCount, isLarge }: RequestSize): boolean {
    return isWideParent(childCount) || (isLarge && this.readPolicy.backoff.loss !== null);
  }

  /** Returns whether the server can afford the request's reply beside those in flight, however fast the link is. */
  #mayJoin(flush: FlushSessionFn, request: RequestSize, nowMs: number): boolean {
    if (this.#exclusive !== null || (this.#nextExclusive ?? flush) !== flush) return false;
    this.#nextExclusive = this.#isExclusive(request) ? flush : null;
    if (this.#nextExclusive === null)
      return (
        !isWideParent(this.#names + request.childCount) && (!request.isUnsized || this.#unsized < MAX_UNSIZED_READS)
      );
    const pauseMs = this.readPolicy.backoff.loss === null ? 0 : this.largeReplyAtMs + GENTLE_PAUSE_MS - nowMs;
    if (pauseMs > 0) this.#resumeAfterPause(pauseMs);
    return this.#requests === 0 && pauseMs <= 0;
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

  #resumeAfterPause(ms = (RESUME_REQUESTS - this.#tokens) / this.#tokensPerMs): void {
    this.#cancelTimer ??= this.clock.after(Math.ceil(ms), () => {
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
      if (this.#refill(this.clock.monotonicMs()) <= 0) return this.#resumeAfterPause();
      this.#waiting.delete(flush);
      const heldOthersBack = this.#nextExclusive === flush;
      this.#turn = flush;
      flush();
      this.#turn = null;
      // The request for which the others were held back may have been cancelled.
      if (heldOthersBack && !this.#waiting.has(flush)) this.withdraw(flush);
    }
  }
}
