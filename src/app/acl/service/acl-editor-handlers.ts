/** Handlers for the calls that the ACL editor uses to preview a change. */

import { serviceMessages } from '#core/messages/service.ts';
import type { AclScanResult } from '../contract/acl-editor.ts';
import type { CommandParams } from '../../shared/contract/contract.ts';
import { UsageError } from '#core/model/errors.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { throwIfSystemPath } from '#core/transfer/path-guards.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { Task, TaskGroup, TaskManager } from '../../shared/service/shell/tasks.ts';
import { openLiveScanSource } from '../../shared/service/znodes/scan-source.ts';
import { createJobSessionProvider, type JobSessionDeps } from '../../connections/service/job-sessions.ts';
import {
  getSessionIdentities,
  toIdentitiesReply,
  type SessionIdentityLookupDeps,
} from '../../connections/service/identities.ts';
import { reportNodeProgress } from '../../znodes/service/deletion-service.ts';
import { groupZnodesByAcl } from './scan-acls.ts';

export const MAX_CONCURRENT_ACL_SCANS = 4;

const ACL_SCANS: TaskGroup = {
  limit: {
    max: MAX_CONCURRENT_ACL_SCANS,
    createError: () =>
      new UsageError('TooManyJobs', serviceMessages.tooManyAclScans({ max: MAX_CONCURRENT_ACL_SCANS })),
  },
};

export interface AclEditorDeps extends JobSessionDeps {
  readonly connections: ConnectionsService;
  readonly identityDeps: SessionIdentityLookupDeps;
  readonly tasks: TaskManager;
  readonly emit: ServiceEventEmitFn;
}

async function scanSubtree(
  deps: AclEditorDeps,
  { connectionId, path, jobId, excludePaths }: CommandParams<'acl.scan'>,
  scan: Task,
): Promise<AclScanResult> {
  const { clock } = deps.ports;
  const connection = deps.connections.get(connectionId);
  throwIfSystemPath(connection.client, path);
  const endpoint = new TransferEnsembleConnection(await createJobSessionProvider(deps, connection), clock, scan.signal);
  const progress = reportNodeProgress(clock, deps.emit, jobId);
  try {
    const source = await openLiveScanSource(endpoint);
    const batches = source.entries(path, { acl: true, data: false, within: null });
    return await groupZnodesByAcl(path, batches, progress.update, { excludePaths });
  } finally {
    progress.end();
    // Cancel the scan before closing its session. Otherwise, reads that are still in flight would open a new session.
    void scan.cancel();
    await endpoint.close();
  }
}

/** Creates the handlers. A scan ends when its caller cancels it or its connection closes. */
export function createAclEditorHandlers(deps: AclEditorDeps): CommandHandlersFor<'acl.scan' | 'acl.identities'> {
  return {
    'acl.scan': (params, { signal }) =>
      deps.tasks.run({ title: null, group: ACL_SCANS, connectionId: params.connectionId, signal }, (scan) =>
        scanSubtree(deps, params, scan),
      ),
    async 'acl.identities'({ connectionId }) {
      return toIdentitiesReply(await getSessionIdentities(deps.identityDeps, deps.connections.get(connectionId)));
    },
  };
}
