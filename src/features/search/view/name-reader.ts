/** Reads all names for Go to path, with a search that matches nothing. */

import { CircleStop } from '@lucide/vue';
import { shallowReactive } from 'vue';
import { ApiError } from '#app/shared/view/api/api-client.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { usePathListsStore } from '#app/tree/view/stores/path-lists.ts';
import type { NodeNameReader, StatusBarWarning } from '#app/workbench/view/extensions.ts';
import type { ScanController } from './scan-controller.ts';
import { formatScanProgress } from './scan-progress-text.ts';
import { useSearchStore } from './store.ts';

/** No name contains a slash. A condition on the name lets the scan skip most stats. */
const FILTER_WITHOUT_MATCHES = 'name ~ "./"';

/** The running reads by connection ID. */
const runningScans = shallowReactive(new Map<string, ScanController>());

async function readNames(connectionId: string, scan: ScanController): Promise<void> {
  runningScans.set(connectionId, scan);
  await scan.run('/', (params, signal) =>
    usePathListsStore().record(params.connectionId, '/', (withPaths) =>
      getBackend().call(
        'search.run',
        { ...params, filter: FILTER_WITHOUT_MATCHES, zoneMinutes: 0, withPaths },
        { signal },
      ),
    ),
  );
  if (!scan.isActive) runningScans.delete(connectionId);

  const { failure } = scan.state;
  if (failure !== null) useToastsStore().showError(useText().t('search.namesFailed'), new ApiError(failure));
}

export function getNameReader(connectionId: string): NodeNameReader {
  const scan = useSearchStore().of(connectionId).names;
  return {
    progress: scan.isActive ? formatScanProgress(scan.state) : null,
    start: () => void readNames(connectionId, scan),
    stop: () => scan.stop(),
  };
}

/** A read continues after the field closes, so the status bar shows its progress and stops it. */
export function findNameReadStatus(connectionId: string): StatusBarWarning | undefined {
  const scan = runningScans.get(connectionId);
  if (scan?.isActive !== true) return undefined;

  const label = useText().count('search.stopNames', scan.state.counts.nodes);
  return { icon: CircleStop, label, tooltip: formatScanProgress(scan.state), run: () => scan.stop() };
}
