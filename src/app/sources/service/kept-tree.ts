/** Keeps one past tree in memory while it is being compared. Otherwise each row and each tick would replay the logs. */

import type { CancelTimerFn, Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { MS_PER_MINUTE } from '#core/base/units.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import type { HistoricalTree } from './source-provider.ts';

const MAX_IDLE_MS = 5 * MS_PER_MINUTE;

export class KeptTree {
  readonly #clock: Clock;
  #chosen: { readonly file: string; readonly zxid: bigint } | null = null;
  #tree: Promise<HistoricalTree> | null = null;
  #cancelTimer: CancelTimerFn | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Names the tree to keep. It is loaded when it is first read. */
  choose(file: string, zxid: bigint): void {
    this.release();
    this.#chosen = { file, zxid };
  }

  /** Returns undefined for any other tree than the chosen one. */
  read(
    file: string,
    at: unknown,
    load: (signal: CancelSignal) => Promise<HistoricalTree>,
  ): Promise<HistoricalTree> | undefined {
    if (file !== this.#chosen?.file || at !== this.#chosen.zxid) return undefined;

    this.#cancelTimer?.();
    this.#cancelTimer = this.#clock.after(MAX_IDLE_MS, () => this.release());

    // The signal is never cancelled, because a job may still read the tree after its release.
    this.#tree ??= load(createCancelSource().signal).catch((error: unknown) => {
      this.release();
      throw error;
    });
    return this.#tree;
  }

  release(): void {
    this.#cancelTimer?.();
    this.#tree = null;
  }
}
