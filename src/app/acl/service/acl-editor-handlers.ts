/** Handlers for the calls that the ACL editor uses to preview a change, and for the access report. */

import { serviceMessages } from '#core/messages/service.ts';
import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import { JobController } from '#core/transfer/control.ts';
import type { CommandParams } from '../../shared/contract/contract.ts';
import { UsageError } from '#core/model/errors.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { throwIfSystemPath } from '#core/transfer/path-guards.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { TaskGroup, TaskManager } from '../../shared/service/shell/tasks.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { openLiveScanSource, type ScanSource } from '../../shared/service/znodes/scan-source.ts';
import { createEmptyScanCounts } from '../../sources/contract/scan.ts';
import { openOfflineScanSource } from '../../sources/service/file-scan-source.ts';
import type { NodeSourceRegistry } from '../../sources/service/source-registry.ts';
import { createJobSessionProvider, type JobSessionDeps } from '../../connections/service/job-sessions.ts';
import {
  getSessionIdentities,
  toIdentitiesReply,
  type SessionIdentityLookupDeps,
} from '../../connections/service/identities.ts';
import { reportNodeProgress } from '../../znodes/service/deletion-service.ts';
import type { AppLifecycleHooks } from '../../shared/service/hooks.ts';
import { reportAccess } from './report-access.ts';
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
  readonly ports: PlatformAdapters;
  readonly connections: ConnectionsService;
  readonly sources: NodeSourceRegistry;
  readonly identityDeps: SessionIdentityLookupDeps;
  readonly tasks: TaskManager;
  readonly hooks: AppLifecycleHooks;
  readonly emit: ServiceEventEmitFn;
}

/** Opens a file, or a separate session of a connection, for the duration of a scan. */
async function runScan<Result>(
  deps: AclEditorDeps,
  { connectionId, jobId }: CommandParams<'acl.report'>,
  signal: CancelSignal,
  read: (source: ScanSource, onProgress: (scanned: number) => void, control: JobController) => Promise<Result>,
): Promise<Result> {
  const { clock } = deps.ports;
  const side = deps.sources.get(connectionId).toTransferSide('/');
  return deps.tasks.run({ title: null, group: ACL_SCANS, connectionId, signal }, async (scan) => {
    const control = new JobController(clock, null, () => undefined);
    onCancel(scan.signal, () => control.cancel());
    const progress = reportNodeProgress(clock, deps.emit, jobId);
    let endpoint: TransferEnsembleConnection | undefined;
    try {
      if (side.kind === 'file')
        return await read(await openOfflineScanSource(deps, side, control), progress.update, control);

      const sessions = await createJobSessionProvider(deps, deps.connections.get(connectionId));
      endpoint = new TransferEnsembleConnection(sessions, clock, scan.signal);
      return await read(await openLiveScanSource(endpoint), progress.update, control);
    } finally {
      progress.end();
      // Cancel the scan before closing its session. Otherwise, reads that are still in flight would open a new session.
      void scan.cancel();
      await endpoint?.close();
    }
  });
}

/** Creates the handlers. A scan ends when its caller cancels it or its connection closes. */
export function createAclEditorHandlers(
  deps: AclEditorDeps,
): CommandHandlersFor<'acl.scan' | 'acl.report' | 'acl.identities'> {
  return {
    'acl.scan'(params, { signal }) {
      const { connectionId, path, excludePaths } = params;
      throwIfSystemPath(deps.connections.get(connectionId).client, path);
      return runScan(deps, params, signal, (source, onProgress) => {
        const batches = source.entries(path, { acl: true, data: false, within: null });
        return groupZnodesByAcl(path, batches, onProgress, { excludePaths });
      });
    },
    'acl.report': (params, { signal }) =>
      runScan(deps, params, signal, (source, onProgress, control) => {
        const counts = createEmptyScanCounts();
        const context = { source, control, counts, onStep: () => onProgress(counts.nodes) };
        return reportAccess(context, params.path, deps.hooks.loadRedactionRules);
      }),
    async 'acl.identities'({ connectionId }) {
      return toIdentitiesReply(await getSessionIdentities(deps.identityDeps, deps.connections.get(connectionId)));
    },
  };
}
