/** Holds back a write until the snapshots that would contain it are complete. */

import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { ApiError } from '#app/shared/view/api/api-client.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { WriteScope } from '#app/shared/view/stores/write-guards.ts';
import { askInDialog } from '#app/values/view/mask-questions.ts';
import type { RunningSnapshot } from './running-snapshots.ts';

async function isCompleted({ jobId }: RunningSnapshot): Promise<boolean> {
  const id = await Promise.resolve(jobId).catch(() => '');
  const job = await useJobsStore().waitForEnd(id);
  return job?.state === 'done' && job.counts.fail === 0;
}

/** @throws ApiError if the user or `signal` cancels the write. */
export async function waitForSnapshots(
  connectionId: string,
  scope: WriteScope,
  snapshots: readonly RunningSnapshot[],
  signal?: AbortSignal,
): Promise<void> {
  const completion = Promise.all(snapshots.map(isCompleted)).then((results) => results.every(Boolean));
  const request = { kind: 'waitForSnapshot', connectionId, scope, completion } as const;
  if (!signal?.aborted && (await askInDialog((accept) => ({ ...request, accept }), signal))) return;
  const message = useText().t('snapshots.wait.cancelled');
  throw new ApiError({
    kind: 'cancelled',
    code: 'NotSent',
    message,
    layer: 'app',
    hint: null,
    path: null,
    retrySafe: true,
  });
}
