/** The marks have a worker of their own, so that a merge or a save never waits for them. */

import { createWorkerQueue } from '../worker-queue.ts';
import type { LineMarks } from './find-line-marks.ts';
import type { MarkRequest } from './mark-value.ts';

const MARK_TIMEOUT_MS = 15_000;

export const markInWorker = createWorkerQueue<MarkRequest, LineMarks>(
  () => new Worker(new URL('./mark-worker.ts', import.meta.url), { type: 'module' }),
  MARK_TIMEOUT_MS,
);
