/** Handlers for the calls that the ACL editor uses to preview a change. */

import type { AclScan } from '../../contract/acl-editor.ts';
import type { Params } from '../../contract/contract.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { createCancel, type CancelSource } from '../../../core/tasks/cancel.ts';
import { createThrottle } from '../../../core/tasks/throttle.ts';
import { Endpoint } from '../../../core/transfer/endpoint.ts';
import { refuseSystem } from '../../../core/transfer/rules.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { HandlersOf, Tell } from '../context.ts';
import { liveGround } from '../scan/ground.ts';
import { endpointSourceOf, type SessionParts } from '../jobs/job-sessions.ts';
import { identitiesOf, type IdentityParts } from './identities.ts';
import { groupByAcl } from './scan-acls.ts';

export const CONCURRENT_SCANS_MAX = 4;
const PROGRESS_INTERVAL_MS = 150;

export interface AclEditorDeps extends SessionParts {
  readonly connections: ConnectionsService;
  readonly identityParts: IdentityParts;
  readonly tell: Tell;
}

async function scanSubtree(
  deps: AclEditorDeps,
  { connectionId, path, jobId, excludePaths }: Params<'acl.scan'>,
  scan: CancelSource,
): Promise<AclScan> {
  const { clock } = deps.ports;
  const connection = deps.connections.get(connectionId);
  refuseSystem(connection.client, path);
  const endpoint = new Endpoint(await endpointSourceOf(deps, connection), clock, scan.signal);
  let done = 0;
  const progress = createThrottle(clock, PROGRESS_INTERVAL_MS, () => {
    deps.tell('node.progress', { jobId, done, total: null });
  });
  try {
    const source = await liveGround(endpoint);
    const batches = source.entries(path, { acl: true, data: false, within: null });
    const onProgress = (scanned: number): void => {
      done = scanned;
      progress.request();
    };
    return await groupByAcl(path, batches, onProgress, { excludePaths });
  } finally {
    progress.stop();
    // Cancel before closing, so that reads still in flight do not open another session.
    scan.cancel();
    await endpoint.close();
  }
}

/** Creates the handlers. A scan ends when its caller cancels it or its connection closes. */
export function aclEditorHandlers(deps: AclEditorDeps): HandlersOf<'acl.scan' | 'acl.identities'> {
  const connectionIdByScan = new Map<CancelSource, string>();
  deps.connections.onClosed((closedId) => {
    for (const [scan, connectionId] of connectionIdByScan) if (connectionId === closedId) scan.cancel();
  });
  return {
    async 'acl.scan'(params, { signal }) {
      const running = [...connectionIdByScan.keys()].filter((scan) => !scan.signal.aborted);
      if (running.length >= CONCURRENT_SCANS_MAX) {
        throw new UsageError('TooManyJobs', `${CONCURRENT_SCANS_MAX} ACL scans are already running; cancel one first`);
      }
      const scan = createCancel(signal);
      connectionIdByScan.set(scan, params.connectionId);
      try {
        return await scanSubtree(deps, params, scan);
      } finally {
        scan.release();
        connectionIdByScan.delete(scan);
      }
    },
    async 'acl.identities'({ connectionId }) {
      const { own, reported } = await identitiesOf(deps.identityParts, deps.connections.get(connectionId));
      return { own: [...own], reported: reported === null ? null : [...reported] };
    },
  };
}
