/** Reads all names for Go to path, with a search that matches nothing. */

import { ApiError } from '#app/shared/view/api/api-client.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { usePathListsStore } from '#app/tree/view/stores/path-lists.ts';
import type { NodeNameReader } from '#app/workbench/view/extensions.ts';
import type { ScanController } from './scan-controller.ts';
import { formatScanProgress } from './scan-progress-text.ts';
import { useSearchStore } from './store.ts';

/** No name contains a slash. A condition on the name lets the scan skip most stats. */
const FILTER_WITHOUT_MATCHES = 'name ~ "./"';

async function readNames(scan: ScanController): Promise<void> {
  await scan.run('/', (params, signal) =>
    usePathListsStore().record(params.connectionId, '/', (withPaths) =>
      getBackend().call(
        'search.run',
        { ...params, filter: FILTER_WITHOUT_MATCHES, zoneMinutes: 0, withPaths },
        { signal },
      ),
    ),
  );

  const { failure } = scan.state;
  if (failure !== null) useToastsStore().showError(useText().t('search.namesFailed'), new ApiError(failure));
}

export function getNameReader(connectionId: string): NodeNameReader {
  const scan = useSearchStore().of(connectionId).names;
  return {
    progress: scan.isActive ? formatScanProgress(scan.state) : null,
    start: () => void readNames(scan),
    stop: () => scan.stop(),
  };
}
