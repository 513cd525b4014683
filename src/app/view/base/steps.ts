/** Long work in short steps, so that the window draws and answers meanwhile. */

/** Work that yields wherever it may be put aside. */
export type Steps<Result = void> = Generator<void, Result, void>;

/** How long it keeps the page from anything else. */
const SLICE_MS = 8;
const FIRST_SLICE_MS = 2;
/** Items that are dealt with in a millisecond or two. */
export const STEP_ITEMS = 16_384;

/** Goes through a range, a part in each step. */
export function* inParts(from: number, to: number, work: (from: number, to: number) => void): Steps {
  for (let at = from; at < to; at += STEP_ITEMS) {
    if (at > from) yield;
    work(at, Math.min(to, at + STEP_ITEMS));
  }
}

/** Does all of it now. */
export function atOnce<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** Does it between whatever else the page has to do. */
export async function betweenFrames<Result>(steps: Steps<Result>): Promise<Result> {
  // The task that begins it has done other work, and so will the one that takes its result.
  let untilMs = performance.now() + FIRST_SLICE_MS;
  for (let wasLong = false; ;) {
    const step = steps.next();
    if (step.done === true) return wasLong ? nextTask().then(() => step.value) : step.value;
    if (performance.now() < untilMs) continue;
    await nextTask();
    wasLong = true;
    untilMs = performance.now() + SLICE_MS;
  }
}

/** Work of which only the newest counts, as with a filter that is being typed. */
export class NewestWork {
  #steps: Steps<unknown> | null = null;

  /** Does it between frames, and ends what was under way. @param take not called where newer work came meanwhile */
  async run<Result>(steps: Steps<Result>, take: (result: Result) => void): Promise<void> {
    this.stop();
    this.#steps = steps;
    const result = await betweenFrames(steps);
    if (this.#steps === steps) take(result);
  }

  stop(): void {
    this.#steps?.return(undefined);
    this.#steps = null;
  }
}

/** Not by a timer, which waits 4 ms, and a second in a hidden page. */
function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });
}
