/** Tracks a job's progress: znodes and bytes processed, the recent rate, and the estimated remaining time. */

import type { Clock } from '../base/clock.ts';

/** The rate is averaged over this period. */
const RATE_WINDOW_MS = 5_000;
const SAMPLE_INTERVAL_MS = 250;

interface Sample {
  readonly atMs: number;
  readonly nodes: number;
}

export class JobProgressMeter {
  readonly #clock: Clock;
  readonly #startMs: number;
  #samples: Sample[] = [];
  /** The number of znodes processed in the current phase. */
  nodes = 0;
  nodesTotal: number | null = null;
  bytes = 0;
  /** The relative path of the current znode. */
  at: string | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#startMs = clock.monotonicMs();
    this.#samples.push({ atMs: this.#startMs, nodes: 0 });
  }

  get elapsedMs(): number {
    return this.#clock.monotonicMs() - this.#startMs;
  }

  /** Starts a new phase of the job. The znode count is reset, because each phase processes all znodes again. */
  begin(nodesTotal: number | null, nodes = 0): void {
    this.nodes = nodes;
    this.nodesTotal = nodesTotal;
    this.#samples = [{ atMs: this.#clock.monotonicMs(), nodes }];
  }

  /** Counts one processed znode. */
  count(path: string, dataLength: number): void {
    this.nodes++;
    this.bytes += dataLength;
    this.at = path;
    if ((this.nodes & 63) === 0) this.#sample();
  }

  /** The rate over the last few seconds. */
  get nodesPerSecond(): number {
    this.#sample();
    const first = this.#samples[0] as Sample;
    const elapsedMs = this.#clock.monotonicMs() - first.atMs;
    return elapsedMs <= 0 ? 0 : ((this.nodes - first.nodes) * 1000) / elapsedMs;
  }

  /** The estimated remaining time. Null if the total or the rate is unknown. */
  get remainingMs(): number | null {
    if (this.nodesTotal === null) return null;
    const remaining = Math.max(0, this.nodesTotal - this.nodes);
    if (remaining === 0) return 0;
    const rate = this.nodesPerSecond;
    return rate <= 0 ? null : Math.round((remaining / rate) * 1000);
  }

  #sample(): void {
    const nowMs = this.#clock.monotonicMs();
    const last = this.#samples[this.#samples.length - 1] as Sample;
    if (nowMs - last.atMs < SAMPLE_INTERVAL_MS) return;
    this.#samples.push({ atMs: nowMs, nodes: this.nodes });
    while (this.#samples.length > 2 && nowMs - (this.#samples[0] as Sample).atMs > RATE_WINDOW_MS)
      this.#samples.shift();
  }
}
