/**
 * Runs callbacks in simulated time. The same calls must give the same order on every machine. Callbacks that are due at
 * the same time run in the order in which they were scheduled.
 */

interface ScheduledTask {
  readonly atMs: number;
  readonly order: number;
  fn: (() => void) | null;
}

export class SimScheduler {
  #heap: ScheduledTask[] = [];
  #order = 0;
  #nowMs = 0;

  get nowMs(): number {
    return this.#nowMs;
  }

  /**
   * Calls `fn` after `delayMs`.
   *
   * @returns A function that cancels the call.
   */
  after(delayMs: number, fn: () => void): () => void {
    const task: ScheduledTask = { atMs: this.#nowMs + Math.max(0, delayMs), order: this.#order++, fn };
    this.#push(task);
    return () => {
      task.fn = null;
    };
  }

  /**
   * Advances the time to `untilMs`, or stops earlier when `done` returns true.
   *
   * @returns The last result of `done`.
   */
  run(untilMs: number, done: () => boolean = () => false): boolean {
    for (let next = this.#heap[0]; next !== undefined && next.atMs <= untilMs; next = this.#heap[0]) {
      this.#pop();
      const { fn } = next;
      if (fn === null) continue;
      this.#nowMs = next.atMs;
      fn();
      if (done()) return true;
    }
    this.#nowMs = Math.max(this.#nowMs, untilMs);
    return done();
  }

  /**
   * Runs the next callback that is due by `untilMs`.
   *
   * @returns False if no callback is due by then.
   */
  runOne(untilMs: number): boolean {
    for (let next = this.#heap[0]; next !== undefined && next.atMs <= untilMs; next = this.#heap[0]) {
      this.#pop();
      const { fn } = next;
      if (fn === null) continue;
      this.#nowMs = next.atMs;
      fn();
      return true;
    }
    this.#nowMs = Math.max(this.#nowMs, untilMs);
    return false;
  }

  #push(task: ScheduledTask): void {
    const heap = this.#heap;
    let at = heap.push(task) - 1;
    while (at > 0) {
      const up = (at - 1) >> 1;
      if (!runsBefore(task, heap[up] as ScheduledTask)) break;
      heap[at] = heap[up] as ScheduledTask;
      at = up;
    }
    heap[at] = task;
  }

  #pop(): void {
    const heap = this.#heap;
    const last = heap.pop() as ScheduledTask;
    if (heap.length === 0) return;
    let at = 0;
    for (;;) {
      let down = at * 2 + 1;
      if (down >= heap.length) break;
      if (down + 1 < heap.length && runsBefore(heap[down + 1] as ScheduledTask, heap[down] as ScheduledTask)) down++;
      if (!runsBefore(heap[down] as ScheduledTask, last)) break;
      heap[at] = heap[down] as ScheduledTask;
      at = down;
    }
    heap[at] = last;
  }
}

function runsBefore(a: ScheduledTask, b: ScheduledTask): boolean {
  return a.atMs !== b.atMs ? a.atMs < b.atMs : a.order < b.order;
}
