/** Scans the ACLs of a subtree for the preview of an ACL change. The scan is cancelled when the preview closes. */

import { onScopeDispose, reactive } from 'vue';
import type { AclScanResult } from '../../contract/acl-editor.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { onAclsChanged } from './acl-changes.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';

export { MAX_ACL_SCAN_GROUPS, MAX_ACL_SCAN_NODES } from '../../contract/acl-editor.ts';

export interface AclScanState {
  running: boolean;
  scanned: number;
  /**
   * The result of the last scan, or null if that scan failed or was stopped. While a new scan runs, the value is null
   * or the previous result.
   */
  result: AclScanResult | null;
  failure: Failure | null;
  /** Whether this app changed the subtree after the scan started. */
  outdated: boolean;
}

export interface AclScanner {
  readonly state: Readonly<AclScanState>;
  /** Starts a scan. With `keepResult`, the previous result stays visible until the new one arrives. */
  readonly start: (excludePaths: readonly string[], options?: { keepResult: boolean }) => Promise<void>;
  readonly stop: () => void;
}

/** Creates an ACL scanner. A running scan is cancelled when the caller's Vue effect scope is disposed. */
export function useAclScan(connectionId: string, path: string): AclScanner {
  const { busy: running, result, failure, load, clear } = useRequest<AclScanResult>();
  const state = reactive({ running, result, failure, scanned: 0, outdated: false });
  let currentJobId = '';

  function stop(): void {
    if (running.value) clear();
  }

  async function start(excludePaths: readonly string[], { keepResult } = { keepResult: false }): Promise<void> {
    if (!keepResult) clear();
    currentJobId = randomId();
    state.scanned = 0;
    state.outdated = false;
    const params = { connectionId, path, jobId: currentJobId, excludePaths: [...excludePaths] };
    await load((signal) => getBackend().call('acl.scan', params, { signal }));
  }

  onScopeDispose(
    getBackend().on('node.progress', ({ jobId, done }) => {
      if (jobId === currentJobId) state.scanned = done;
    }),
  );
  onAclsChanged((mayAffect) => {
    if (mayAffect(path)) state.outdated = true;
  });
  return { state, start, stop };
}
