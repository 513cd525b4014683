/**
 * Decides how many bulk requests, and how many of their bytes, may be in flight. Requests that are on the wire are no
 * load on the server, so the window is what the link holds plus a short queue, as in FAST TCP. Other clients wait in the
 * same queue, so the window shrinks when it gets longer.
 *
 * The window is adjusted once per round, which lasts from the sending of a request until its reply. Doubling it
 * would take many round trips on a distant link, so until a queue has formed, it also jumps to a share of the rate at
 * which the server has answered a burst.
 */

/** The hard cap. After a network stall, this many requests reach the server at once. */
export const MAX_WINDOW_REQUESTS = 2_048;
export const MAX_WINDOW_BYTES = 8 * 1024 * 1024;
/** The first window. It jumps to at most `MAX_JUMP_REQUESTS` once a distant server has answered these quickly. */
const INITIAL_REQUESTS = 96;
/** About what a link of 10 Mbit/s holds at a round-trip time of 100 ms. */
const INITIAL_BYTES = 128 * 1024;
/** The growth in one round. The window can overshoot a server's capacity by twice as much. */
const MAX_GROWTH_REQUESTS = 256;
/** The window may be this many times what the highest rate needs: until a queue has formed, and afterwards. */
const STARTUP_GAIN = 4;
const PROBING_GAIN = 1.25;
/** The share of the window that is kept after the first round with a short queue. */
const FIRST_REDUCTION_FACTOR = 0.75;
/** A round counts as faster if its rate exceeds the highest one by this factor. */
const SPEED_UP_FACTOR = 1.1;
/** Each full round lowers the highest rate by this factor, so that one lucky round is forgotten. */
const HIGHEST_RATE_DECAY = 0.98;

/** A burst consists of the requests that are sent within this share of a round trip. A smaller one shows no rate. */
const BURST_ROUND_TRIPS = 0.25;
const MIN_BURST_REQUESTS = 64;
/** Replies can be delivered in groups, so a burst counts as taking at least this long. A near server never causes a jump. */
const MIN_BURST_MS = 5;
const BURST_RATE_SHARE = 0.5;
const MAX_JUMP_REQUESTS = MAX_WINDOW_REQUESTS / 2;

/** The queue that keeps a server busy: what it answers in this time plus this share of a round trip, within the two bounds. */
const TARGET_QUEUE_MS = 10;
const TARGET_QUEUE_ROUND_TRIPS = 0.1;
const MIN_QUEUE_REQUESTS = 32;
export const MAX_QUEUE_REQUESTS = 96;

/** Bytes may wait at a narrow link for this share of a round trip, plus a fixed time. A click waits behind them. */
const LINK_QUEUE_ROUND_TRIPS = 0.4;
const LINK_QUEUE_MS = 20;
const MIN_BYTES = 16 * 1024;

/** A queue that never empties would become part of the lowest latency, so one round in this interval empties it. */
const DRAIN_INTERVAL_MS = 5_000;
const DRAINED_REQUESTS = 4;
/** After a pause of this length, the measurements are out of date. */
const IDLE_RESET_MS = 5_000;
const LOWEST_LATENCY_PERIOD_MS = 2 * DRAIN_INTERVAL_MS;

/** The lowest latency of the last one or two periods. It expires because the route to the server can change. */
export class LowestLatency {
  #currentMs = Infinity;
  #previousMs = Infinity;
  #sinceMs = -Infinity;

  /** Returns the lowest latency without adding the sample. While none is known, all of it counts as waiting. */
  peek(latencyMs: number): number {
    return this.#currentMs === Infinity ? 0 : Math.min(this.#currentMs, this.#previousMs, latencyMs);
  }

  /** Adds a sample, and returns the lowest latency. */
  add(latencyMs: number, nowMs: number): number {
    if (nowMs - this.#sinceMs > LOWEST_LATENCY_PERIOD_MS) {
      this.#previousMs = this.#currentMs;
      this.#currentMs = Infinity;
      this.#sinceMs = nowMs;
    }
    this.#currentMs = Math.min(this.#currentMs, latencyMs);
    return Math.min(this.#currentMs, this.#previousMs);
  }
}

/** The share of the window that a request takes. */
export interface RequestCost {
  /** A multi counts as several requests. */
  readonly requests: number;
  /** The size of the request and the expected size of its reply. */
  readonly bytes: number;
}

class Round {
  requests = 0;
  bytes = 0;
  /** The latency without any queue. */
  baseMs = 0;
  /**
   * The shortest wait in the later half of the round. A queue delays all requests, but jitter and this process's own
   * pauses delay only some.
   */
  shortestWaitMs = Infinity;
  longestWaitMs = 0;
  wasFull = false;
  /** The time during which no request was in flight. */
  idleMs = 0;
  /** Only a normal round shows the rate and the queue. The first one ends with the first reply. */
  kind: 'first' | 'normal' | 'draining' | 'refilling' = 'normal';
  readonly startMs: number;

  constructor(startMs: number) {
    this.startMs = startMs;
  }
}

/** Derives a window from the time that the server needs for requests that were sent together. */
class BurstProbe {
  /** The lowest latency of any request. That of writes alone can include the server's time for a whole burst. */
  #linkMs = Infinity;
  #sentAtMs = -Infinity;
  #requests = 0;

  /** Returns the number of requests that the link and the server can certainly take, or 0 if that is unknown. */
  addReply(requests: number, sentAtMs: number, nowMs: number, baseMs: number): number {
    this.#linkMs = Math.min(this.#linkMs, baseMs);
    if (sentAtMs - this.#sentAtMs > BURST_ROUND_TRIPS * this.#linkMs) {
      // The first request does not count, because the latency may include the server's time for it.
      this.#sentAtMs = sentAtMs;
      this.#requests = 0;
      return 0;
    }
    this.#requests += requests;
    if (this.#requests < MIN_BURST_REQUESTS) return 0;
    const perMs = this.#requests / Math.max(MIN_BURST_MS, nowMs - this.#sentAtMs - this.#linkMs);
    return Math.min(MAX_JUMP_REQUESTS, BURST_RATE_SHARE * perMs * this.#linkMs);
  }
}

export class SendWindow {
  #requests = INITIAL_REQUESTS;
  #bytes = INITIAL_BYTES;
  #baseMs = 0;
  #highestPerMs = 0;
  #hasSeenQueue = false;
  #isQueueing = false;
  #burstProbe = new BurstProbe();
  /** Only a queue reduces the window below this. */
  #startRequests = INITIAL_REQUESTS;
  #round = new Round(0);
  #drainedAtMs = 0;
  #lastReplyAtMs = -Infinity;

  get requests(): number {
    return Math.floor(
      this.#round.kind === 'draining'
        ? Math.max(DRAINED_REQUESTS, this.#requests - 2 * MAX_QUEUE_REQUESTS)
        : this.#requests,
    );
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** The rate at which one window is sent in one round trip. It is infinite until the first round has ended. */
  get requestsPerMs(): number {
    return this.#requests / this.#baseMs;
  }

  /** Records that a request is sent while none is in flight. */
  begin(nowMs: number): void {
    if (nowMs - this.#lastReplyAtMs > IDLE_RESET_MS) {
      this.#requests = INITIAL_REQUESTS;
      this.#bytes = INITIAL_BYTES;
      this.#highestPerMs = 0;
      this.#hasSeenQueue = false;
      this.#burstProbe = new BurstProbe();
      this.#startRequests = INITIAL_REQUESTS;
      this.#drainedAtMs = nowMs;
      this.#round = new Round(nowMs);
      this.#round.kind = 'first';
    } else this.#round.idleMs += nowMs - this.#lastReplyAtMs;
  }

  /** Records that a request had to wait for the window. A window that is not used does not grow. */
  markFull(): void {
    this.#round.wasFull = true;
  }

  /** @param baseMs The lowest latency of such requests. */
  addReply(cost: RequestCost, sentAtMs: number, nowMs: number, baseMs: number): void {
    const round = this.#round;
    const waitMs = nowMs - sentAtMs - baseMs;
    if (!this.#hasSeenQueue) {
      // The jump waits for a later reply, because one of those that arrived with the burst may end the work.
      if (nowMs > this.#lastReplyAtMs) this.#requests = Math.max(this.#requests, this.#startRequests);
      const measured = this.#burstProbe.addReply(cost.requests, sentAtMs, nowMs, baseMs);
      this.#startRequests = Math.max(this.#startRequests, measured);
    }

    this.#lastReplyAtMs = nowMs;
    round.requests += cost.requests;
    round.bytes += cost.bytes;
    round.baseMs = Math.max(round.baseMs, baseMs);
    round.longestWaitMs = Math.max(round.longestWaitMs, waitMs);

    const elapsedMs = nowMs - round.startMs - round.idleMs;
    if (elapsedMs >= baseMs / 2 || sentAtMs >= round.startMs)
      round.shortestWaitMs = Math.min(round.shortestWaitMs, waitMs);
    if (sentAtMs < round.startMs || elapsedMs <= 0) return;

    this.#baseMs = round.baseMs;
    if (round.kind === 'normal') {
      this.#adjustRequests(round, elapsedMs);
      this.#adjustBytes(round, elapsedMs);
    }

    this.#round = new Round(nowMs);
    if (round.kind === 'draining') this.#round.kind = 'refilling';
    if (nowMs - this.#drainedAtMs < DRAIN_INTERVAL_MS) return;
    this.#round.kind = 'draining';
    this.#drainedAtMs = nowMs;
  }

  #adjustRequests({ requests, baseMs, shortestWaitMs, wasFull }: Round, elapsedMs: number): void {
    const perMs = requests / elapsedMs;
    const targetMs = TARGET_QUEUE_MS + TARGET_QUEUE_ROUND_TRIPS * baseMs;
    const target = clamp(perMs * targetMs, MIN_QUEUE_REQUESTS, MAX_QUEUE_REQUESTS);
    const queued = perMs * shortestWaitMs;
    // Jitter can look like a short queue, but a busy server would not have answered faster than before.
    const isFaster = perMs > SPEED_UP_FACTOR * this.#highestPerMs && queued < MAX_QUEUE_REQUESTS;
    this.#highestPerMs = Math.max(this.#highestPerMs * (wasFull ? HIGHEST_RATE_DECAY : 1), perMs);
    const wasQueueing = this.#isQueueing;
    this.#isQueueing = queued > target && !isFaster;
    if (this.#isQueueing) {
      // One round with a short wait may only be a pause of the server, such as a slow disk write.
      const least = wasQueueing || shortestWaitMs > baseMs / 2 ? 0 : FIRST_REDUCTION_FACTOR * this.#requests;
      this.#requests = Math.min(this.#requests, Math.max(least, perMs * baseMs + target));
      this.#hasSeenQueue = true;
      this.#startRequests = INITIAL_REQUESTS;
    } else if (wasFull) {
      // A change shows only in the round after the next, so the last steps are small.
      const hasNoQueue = isFaster || queued < target / 4;
      const growth = hasNoQueue ? Math.min(this.#requests, MAX_GROWTH_REQUESTS) : (target - queued) / 2;
      const gain = this.#hasSeenQueue ? PROBING_GAIN : STARTUP_GAIN;
      const limit = Math.max(
        gain * this.#highestPerMs * baseMs + target,
        Math.min(this.#requests, this.#startRequests),
      );
      this.#requests = Math.min(this.#requests + growth, limit, MAX_WINDOW_REQUESTS);
    }
  }

  #adjustBytes({ bytes, baseMs, longestWaitMs }: Round, elapsedMs: number): void {
    // If few bytes were in flight, any wait has another cause.
    if (bytes < this.#bytes / 2) return;
    const allowedWaitMs = LINK_QUEUE_ROUND_TRIPS * baseMs + LINK_QUEUE_MS;
    const measured = (bytes / elapsedMs) * (baseMs + allowedWaitMs) + MIN_BYTES;
    this.#bytes = clamp(measured, longestWaitMs > allowedWaitMs ? 0 : this.#bytes, MAX_WINDOW_BYTES);
  }
}

const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));
