/** Scans a subtree for its access report. The scan is cancelled when the caller's Vue effect scope is disposed. */

import { onScopeDispose, ref } from 'vue';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import type { AccessReport } from '../../contract/access-report.ts';

export function useAccessReport(connectionId: string, path: string) {
  const { result: report, failure, busy, load, clear } = useRequest<AccessReport>();
  const scanned = ref<number>(0);
  const jobId = randomId();

  async function scan(): Promise<void> {
    clear();
    scanned.value = 0;
    await load((signal) => getBackend().call('acl.report', { connectionId, path, jobId }, { signal }));
  }

  onScopeDispose(
    getBackend().on('node.progress', (progress) => {
      if (progress.jobId === jobId) scanned.value = progress.done;
    }),
  );
  return { report, failure, busy, scanned, scan };
}
