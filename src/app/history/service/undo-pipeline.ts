/** Keeps as many entries of an undo in progress as the link holds. */

import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import type { TransferJobRun } from '#core/transfer/run.ts';
import type { PlannedUndoEntry } from './undo-plan.ts';

/** Two batched creates count as one request, and other entries also wait for the disk. */
const ENTRIES_PER_WINDOW_SLOT = 3;
/** The limit for the recorded data of the entries in progress, which is copied into their requests. */
const MAX_RUNNING_BYTES = 16 * 1024 * 1024;

export interface UndoPipeline {
  readonly run: TransferJobRun;
  readonly endpoint: TransferEnsembleConnection;
  /** Called before each entry. It throws if the undo can no longer be recorded. */
  throwFailure(): void;
  undoEntry(entry: PlannedUndoEntry): Promise<void>;
}

/** Undoes the entries in the given order. Those of one group run concurrently. */
export async function undoEntries(
  pipeline: UndoPipeline,
  entries: AsyncIterable<readonly PlannedUndoEntry[]>,
): Promise<void> {
  const { run, endpoint } = pipeline;
  const failures: unknown[] = [];
  let group: number | undefined;
  let running = 0;
  let runningBytes = 0;
  let wake: (() => void) | undefined;

  const waitUntil = async (isReady: () => boolean): Promise<void> => {
    while (!isReady()) await new Promise<void>((resolve) => (wake = resolve));
  };
  const hasRoom = (): boolean =>
    running < ENTRIES_PER_WINDOW_SLOT * endpoint.scheduler.window && runningBytes < MAX_RUNNING_BYTES;

  const start = async (entry: PlannedUndoEntry): Promise<void> => {
    const bytes = entry.image.data?.length ?? 0;
    running++;
    runningBytes += bytes;
    try {
      await pipeline.undoEntry(entry);
    } catch (error) {
      failures.push(error);
    }
    running--;
    runningBytes -= bytes;
    wake?.();
  };

  try {
    for await (const loaded of entries) {
      // Each `await` ends the current batch of creates, so this loop waits only when it must.
      for (const entry of loaded) {
        if (entry.group !== group) await waitUntil(() => running === 0);
        group = entry.group;
        pipeline.throwFailure();
        if (!hasRoom()) await waitUntil(hasRoom);
        if (!endpoint.scheduler.hasRoom) await endpoint.scheduler.waitForRoom();
        if (!run.canStepImmediately()) await run.step();
        if (failures.length > 0) throw failures[0];
        void start(entry);
      }
    }
  } finally {
    // Writes in flight must be counted even if the job is cancelled.
    await waitUntil(() => running === 0);
  }
  if (failures.length > 0) throw failures[0];
}
