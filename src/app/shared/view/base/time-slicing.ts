/** Splits long computations into short steps, so that the window keeps rendering and responding to input. */

import type { TimeSlicedTask } from '#core/tasks/time-slicer.ts';

export { runSlicedTaskWithoutPausing, type TimeSlicedTask } from '#core/tasks/time-slicer.ts';

/** The maximum time for which a task blocks the page before it yields to the event loop. */
const SLICE_MS = 8;
const FIRST_SLICE_MS = 2;
/** The number of items that can be processed in one or two milliseconds. */
export const ITEMS_PER_TIME_SLICE = 16_384;

/** Processes a range of indices in chunks, and yields between chunks. */
export function* processIndexRangeInChunks(
  from: number,
  to: number,
  work: (from: number, to: number) => void,
): TimeSlicedTask {
  for (let at = from; at < to; at += ITEMS_PER_TIME_SLICE) {
    if (at > from) yield;
    work(at, Math.min(to, at + ITEMS_PER_TIME_SLICE));
  }
}

/** Runs a task in time slices, and yields to the event loop between them. */
export async function runTimeSlicedTask<Result>(steps: TimeSlicedTask<Result>): Promise<Result> {
  // The first time slice is shorter, because the caller has already blocked the event loop for some time. If the task
  // needs several slices, its result is delivered in a separate event loop task, so that processing the result does not
  // lengthen the last slice.
  let deadlineMs = performance.now() + FIRST_SLICE_MS;
  for (let hasYielded = false; ;) {
    const step = steps.next();
    if (step.done === true) return hasYielded ? nextTask().then(() => step.value) : step.value;
    if (performance.now() < deadlineMs) continue;
    await nextTask();
    hasYielded = true;
    deadlineMs = performance.now() + SLICE_MS;
  }
}

/**
 * Runs one task at a time, and cancels it when a newer task starts. An example is filtering a list while the user
 * types.
 */
export class LatestOnlyTaskRunner {
  #steps: TimeSlicedTask<unknown> | null = null;

  /**
   * Cancels the running task and runs a new one in time slices.
   *
   * @param onResult Receives the result, unless a newer task has started in the meantime.
   */
  async run<Result>(steps: TimeSlicedTask<Result>, onResult: (result: Result) => void): Promise<void> {
    this.stop();
    this.#steps = steps;
    const result = await runTimeSlicedTask(steps);
    if (this.#steps === steps) onResult(result);
  }

  stop(): void {
    this.#steps?.return(undefined);
    this.#steps = null;
  }
}

/** Waits for the next event loop turn. A timer is too slow: it waits 4 ms, or a second in a hidden page. */
export function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });
}
