/** A merge has a worker of its own, so that a save never waits for it in order to check the syntax. */

import type { MergeRequest, TextMergeResult } from '../core/merge-text.ts';
import { createWorkerQueue } from './worker-queue.ts';

/** A merge parses four texts, and YAML takes one to two seconds per megabyte. */
export const MERGE_TIMEOUT_MS = 30_000;

export const mergeInWorker = createWorkerQueue<MergeRequest, TextMergeResult>(
  () => new Worker(new URL('./merge-worker.ts', import.meta.url), { type: 'module' }),
  MERGE_TIMEOUT_MS,
);
