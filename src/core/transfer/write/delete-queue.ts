/**
 * Splits a deletion into batches and runs several of them at once, so that no batch waits for the round trips of
 * another. A znode waits while one of its children is in another running batch. The running batches are therefore
 * independent, and one that is refused or lost can be repeated without affecting the others.
 */

import type { BulkScheduler } from '../../client/api.ts';
import { getParentPath } from '../../model/znode-path.ts';
import { utf8Length } from './perform-write.ts';

export const MAX_DELETES_PER_MULTI = 256;
/** The size of one delete in a multi, without its path. */
const DELETE_OVERHEAD_BYTES = 17;
/** Two deletes in a multi count as one request, and a batch takes one round trip to read and one to delete. */
export const DELETES_PER_WINDOW_SLOT = 4;

export interface DeleteQueueDeps<T> {
  /** Provides the scheduler of the session that is in use. */
  readonly session: { readonly scheduler: BulkScheduler };
  /** Returns the limits of the next batch. A batch has at least one znode. */
  getLimits(): { readonly nodes: number; readonly requestBytes: number; readonly chroot: string };
  /** Returns the size of the data that `run` holds in memory for a znode, if it reads any. */
  countDataBytes?(znode: T): number;
  /** Checks and deletes a batch, which lists children before their parents. If it rejects, no further batch starts. */
  run(batch: readonly T[]): Promise<void>;
}

const MAX_BATCH_DATA_BYTES = 4 * 1024 * 1024;
const MAX_RUNNING_DATA_BYTES = 4 * MAX_BATCH_DATA_BYTES;

interface Batch<T> {
  readonly znodes: readonly T[];
  readonly parents: ReadonlySet<string | null>;
  readonly dataBytes: number;
}

export class DeleteQueue<T extends { readonly path: string }> {
  readonly #deps: DeleteQueueDeps<T>;
  readonly #running = new Set<Batch<T>>();
  #waiting: T[] = [];
  #first = 0;
  #isStartScheduled = false;
  #failure: { readonly error: unknown } | null = null;
  #onIdle: (() => void) | null = null;

  constructor(deps: DeleteQueueDeps<T>) {
    this.#deps = deps;
  }

  /** Whether less than one batch is waiting. */
  get hasRoom(): boolean {
    return this.#waiting.length - this.#first < this.#deps.getLimits().nodes;
  }

  get isIdle(): boolean {
    return this.#running.size === 0 && this.#first === this.#waiting.length;
  }

  /** Adds a znode, after all its children. */
  add(znode: T): void {
    this.#waiting.push(znode);
    if (!this.hasRoom) this.#startBatches();
    if (this.#isStartScheduled) return;
    this.#isStartScheduled = true;
    void Promise.resolve().then(() => {
      this.#isStartScheduled = false;
      this.#startBatches();
    });
  }

  /** Runs the batches for a whole list, children first. It throws the first error after all batches have ended. */
  async runAll(znodes: readonly T[]): Promise<void> {
    this.#waiting = this.takeWaiting().concat(znodes);
    this.#startBatches();
    if (this.#running.size > 0) await new Promise<void>((resolve) => (this.#onIdle = resolve));
    if (this.#failure !== null) throw this.#failure.error;
  }

  /** Removes and returns the znodes whose batch has not started. */
  takeWaiting(): T[] {
    const waiting = this.#waiting.slice(this.#first);
    this.#waiting = [];
    this.#first = 0;
    return waiting;
  }

  #startBatches(): void {
    while (this.#failure === null && this.#mayStart()) {
      const batch = this.#takeBatch();
      if (batch.znodes.length === 0) break;
      this.#running.add(batch);
      void this.#deps
        .run(batch.znodes)
        .catch((error: unknown) => void (this.#failure ??= { error }))
        .then(() => {
          this.#running.delete(batch);
          this.#startBatches();
        });
    }
    if (this.#running.size === 0) this.#onIdle?.();
  }

  #mayStart(): boolean {
    if (this.#running.size === 0) return true;
    // A small multi costs the server more for each znode, so a partial batch waits until the others have ended.
    if (this.hasRoom) return false;
    let nodes = 0;
    let dataBytes = 0;
    for (const batch of this.#running) {
      nodes += batch.znodes.length;
      dataBytes += batch.dataBytes;
    }
    const isWindowFull =
      this.#running.size > 1 && nodes >= DELETES_PER_WINDOW_SLOT * this.#deps.session.scheduler.window;
    return !isWindowFull && dataBytes < MAX_RUNNING_DATA_BYTES;
  }

  #takeBatch(): Batch<T> {
    const limits = this.#deps.getLimits();
    const overhead = utf8Length(limits.chroot) + DELETE_OVERHEAD_BYTES;
    const blocked = new Set([...this.#running].flatMap(({ parents }) => [...parents]));

    const znodes: T[] = [];
    const parents = new Set<string | null>();
    const postponed: T[] = [];
    let requestBytes = 0;
    let dataBytes = 0;
    let next = this.#first;

    for (; next < this.#waiting.length && znodes.length < limits.nodes && dataBytes < MAX_BATCH_DATA_BYTES; next++) {
      const znode = this.#waiting[next] as T;
      if (blocked.has(znode.path)) {
        blocked.add(getParentPath(znode.path));
        // In a chain of znodes, everything that follows is blocked too.
        if (postponed.push(znode) < MAX_DELETES_PER_MULTI) continue;
        next++;
        break;
      }
      requestBytes += overhead + utf8Length(znode.path);
      if (requestBytes > limits.requestBytes && znodes.length > 0) break;
      dataBytes += this.#deps.countDataBytes?.(znode) ?? 0;
      znodes.push(znode);
      parents.add(getParentPath(znode.path));
    }

    this.#first = next - postponed.length;
    postponed.forEach((znode, index) => (this.#waiting[this.#first + index] = znode));
    if (this.#first > this.#waiting.length / 2) this.#waiting = this.takeWaiting();
    return { znodes, parents, dataBytes };
  }
}
