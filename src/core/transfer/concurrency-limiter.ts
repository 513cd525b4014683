/**
 * Limits the number of requests in flight, using the TCP Vegas algorithm. The limit is called the window. It grows
 * while the server replies with its lowest latency, and shrinks when requests start to queue on the server. Other
 * clients' requests wait in the same queue, so keeping it short protects them.
 *
 * The queue length is estimated as: requests in flight × (waiting time / total latency).
 */

import type { Clock } from '../base/clock.ts';

/** The category of a request. Latency is measured separately for each category. */
export type RequestLatencyClass = 'read' | 'bulk' | 'write';

const MIN_WINDOW = 4;
const INITIAL_WINDOW = 32;
export const MAX_CONCURRENT_REQUEST_LIMIT = 128;
/**
 * Thresholds for the estimated number of requests that are queued on the server. The concurrency limit grows below
 * QUEUE_LOW, and shrinks above QUEUE_HIGH.
 */
const QUEUE_LOW = 24;
const QUEUE_HIGH = 96;
/**
 * How long the lowest measured latency is used as the baseline. The baseline must expire, because the server or the
 * network route may change.
 */
const MIN_LATENCY_LIFETIME_MS = 10_000;
/** The weight of a new sample in the moving average. */
const EWMA_WEIGHT = 0.05;
/**
 * Latency up to this much above the baseline is treated as noise, and not as queueing on the server. Such noise comes
 * from clock resolution and garbage collection.
 */
const NOISE_MS = 1;
/** The minimum time between two reductions of the limit on concurrent requests. */
const MIN_SHRINK_INTERVAL_MS = 100;

interface LatencyStats {
  bestMs: number;
  /**
   * The lowest latency in the previous period of MIN_LATENCY_LIFETIME_MS. It provides a baseline at the start of the
   * next period.
   */
  previousBestMs: number;
  bestSinceMs: number;
  averageMs: number;
}

export class AdaptiveConcurrencyLimiter {
  readonly #clock: Clock;
  readonly #latencies: Record<RequestLatencyClass, LatencyStats | null> = { read: null, bulk: null, write: null };
  #window = INITIAL_WINDOW;
  #inFlight = 0;
  #shrunkAtMs = 0;
  #waiting: (() => void)[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The number of requests that may currently be in flight. */
  get window(): number {
    return Math.max(1, Math.floor(Math.min(this.#window, MAX_CONCURRENT_REQUEST_LIMIT)));
  }

  get inFlight(): number {
    return this.#inFlight;
  }

  /** Whether another request may be sent. */
  get hasRoom(): boolean {
    return this.#inFlight < this.window;
  }

  /** Runs a request immediately. The caller must check `hasRoom` first, unless the request cannot wait. */
  async run<T>(kind: RequestLatencyClass, request: () => Promise<T>): Promise<T> {
    const startMs = this.beginRequest();
    try {
      const result = await request();
      this.endRequest(kind, startMs);
      return result;
    } catch (error) {
      this.endRequest(null, startMs);
      throw error;
    }
  }

  /**
   * Records that a request was sent.
   *
   * @returns The start time to pass to `endRequest`.
   */
  beginRequest(): number {
    this.#inFlight++;
    return this.#clock.monotonicMs();
  }

  /**
   * Records that a request was answered or lost.
   *
   * @param kind Null if the request's latency should be ignored.
   */
  endRequest(kind: RequestLatencyClass | null, startMs: number): void {
    this.#inFlight--;
    if (kind !== null) this.#recordLatency(kind, startMs);
    if (this.#waiting.length > 0) this.#wake();
  }

  /** The moving average latency of small requests. Null before the first response. */
  get latencyMs(): number | null {
    return (this.#latencies.read ?? this.#latencies.write)?.averageMs ?? null;
  }

  /**
   * Resolves when fewer requests are in flight than the limit allows. Another caller may use the free capacity first,
   * so check `hasRoom` again before sending.
   */
  async waitForRoom(): Promise<void> {
    while (!this.hasRoom) await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  #wake(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const resolve of waiting) resolve();
  }

  #recordLatency(kind: RequestLatencyClass, startMs: number): void {
    const nowMs = this.#clock.monotonicMs();
    const latencyMs = nowMs - startMs;
    const times = (this.#latencies[kind] ??= {
      bestMs: latencyMs,
      previousBestMs: latencyMs,
      bestSinceMs: nowMs,
      averageMs: latencyMs,
    });
    if (nowMs - times.bestSinceMs > MIN_LATENCY_LIFETIME_MS) {
      times.previousBestMs = times.bestMs;
      times.bestMs = latencyMs;
      times.bestSinceMs = nowMs;
    }
    times.bestMs = Math.min(times.bestMs, latencyMs);
    times.averageMs += (latencyMs - times.averageMs) * EWMA_WEIGHT;
    // The latency of a bulk request depends on its size, so it does not indicate queueing.
    if (kind !== 'bulk') this.#adjust(times, nowMs);
  }

  #adjust({ bestMs, previousBestMs, averageMs }: LatencyStats, nowMs: number): void {
    const best = Math.min(bestMs, previousBestMs) + NOISE_MS;
    const queue = this.#inFlight * Math.max(0, 1 - best / averageMs);
    if (queue > QUEUE_HIGH && nowMs - this.#shrunkAtMs > MIN_SHRINK_INTERVAL_MS) {
      this.#window = Math.max(MIN_WINDOW, this.#window * 0.8);
      this.#shrunkAtMs = nowMs;
    } else if (queue < QUEUE_LOW && this.#inFlight >= this.window - 1) {
      this.#window = Math.min(MAX_CONCURRENT_REQUEST_LIMIT, this.#window + 1 / Math.sqrt(this.#window));
    }
  }
}
