/** Tracks a long call to the backend: its progress, its failure and its cancellation. */

import { computed, ref } from 'vue';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';

export interface LogTaskContext {
  readonly taskId: string;
  readonly signal: AbortSignal;
  readonly setProgress: (share: number) => void;
}

export function useLogTask<Result>() {
  const { result, failure, busy, load, cancel, clear } = useRequest<Result>();
  const share = ref<number>(0);
  /** The finished share, or null if the task is not running. */
  const progress = computed(() => (busy.value ? share.value : null));

  /** Cancels the previous run. Resolves to false if this run fails or is cancelled. */
  const run = (work: (context: LogTaskContext) => Promise<Result>): Promise<boolean> =>
    load((signal) => {
      const taskId = randomId();
      const setProgress = (next: number): void => void (signal.aborted || (share.value = next));
      const stop = getBackend().on(
        'logAnalysis.progress',
        (event) => event.taskId === taskId && setProgress(event.share),
      );
      setProgress(0);
      return work({ taskId, signal, setProgress }).finally(stop);
    });

  return { result, progress, failure, run, cancel, clear };
}
