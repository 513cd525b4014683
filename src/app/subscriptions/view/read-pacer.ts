/** Limits how often a subscription reads by itself. The first change after a quiet period is read immediately. */

/** Subscriptions that keep changing share one rate, so together they read about once in this time. */
const SHARED_PAUSE_MS = 100;
const FIRST_RETRY_MS = 250;
const MAX_RETRY_MS = 30_000;

const pausedPacers = new Set<ReadPacer>();

export class ReadPacer {
  readonly #onResume: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isPacedRead = false;
  #failures = 0;

  constructor(onResume: () => void) {
    this.#onResume = onResume;
  }

  /** Returns whether an automatic read may start now. If not, `onResume` is called when it may. */
  tryStart(): boolean {
    this.#isPacedRead = this.#timer === undefined;
    return this.#isPacedRead;
  }

  onReadEnded(hasFailed: boolean): void {
    const isPacedRead = this.#isPacedRead;
    this.stop();
    this.#failures = hasFailed ? this.#failures + 1 : 0;
    if (hasFailed) return this.#pause(Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** (this.#failures - 1)));
    if (!isPacedRead) return;
    pausedPacers.add(this);
    this.#pause(pausedPacers.size * SHARED_PAUSE_MS);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#isPacedRead = false;
    pausedPacers.delete(this);
  }

  #pause(ms: number): void {
    this.#timer = setTimeout(() => {
      this.stop();
      this.#onResume();
    }, ms);
  }
}
