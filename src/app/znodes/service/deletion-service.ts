/**
 * Previews and deletes subtrees. A preview is cached under a single-use token for ten minutes. A deletion must present
 * that token, so it removes exactly what the user saw.
 */

import { prefixMessage } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { serviceMessages } from '#core/messages/service.ts';
import type { CommandParams, CommandResult } from '../../shared/contract/contract.ts';
import { UsageError } from '#core/model/errors.ts';
import { joinPath, findTopmostPaths, getInvalidPathText } from '#core/model/znode-path.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { createRandomId } from '../../shared/service/util/ids.ts';
import { createThrottle } from '#core/tasks/throttle.ts';
import { planDeletion } from './delete-plan.ts';
import { DeletePreviewCache } from './delete-preview-cache.ts';
import { scanForDeletion } from './delete-scan.ts';
import { summarizeDeletePlan } from './delete-summary.ts';
import { isUndeletableSystemPath } from './system-paths.ts';
import type { ChangeWriter } from '../../writes/service/change-writer.ts';
import { toWriteSession } from '../../writes/service/session.ts';

const PROGRESS_INTERVAL_MS = 250;

export interface DeletionService {
  preview(
    params: CommandParams<'node.deletePreview'>,
    signal: CancelSignal,
  ): Promise<CommandResult<'node.deletePreview'>>;
  run(params: CommandParams<'node.delete'>, signal: CancelSignal): Promise<CommandResult<'node.delete'>>;
}

/**
 * Creates the service that previews and deletes subtrees. Previews are kept only in memory, and only the latest few.
 */
export function createDeletionService(
  ports: Pick<PlatformAdapters, 'clock' | 'random'>,
  connections: ConnectionsService,
  writer: ChangeWriter,
  emit: ServiceEventEmitFn,
): DeletionService {
  const { clock, random } = ports;
  const previews = new DeletePreviewCache(clock);
  connections.onClosed((connectionId) => previews.removeConnection(connectionId));

  return {
    async preview(params, signal) {
      const { connectionId, path, only = null, descendants = true, expected = [], limit, jobId } = params;
      const connection = connections.get(connectionId);
      const paths = resolveSelectedPaths(connection.client, path, only);
      const roots = descendants ? findTopmostPaths(paths) : [...paths];
      const { update, end } = reportNodeProgress(clock, emit, jobId);
      const options = { descend: descendants, checkAcls: true };
      const scan = await scanForDeletion(connection, roots, limit, signal, update, options).finally(end);
      const plan = planDeletion(scan, { paths, expected }, descendants, params.noArchive === true);
      const token = scan.truncated ? '' : createRandomId(random);
      if (!scan.truncated) previews.add({ token, connectionId, path, only, plan });
      return {
        path,
        token,
        ...summarizeDeletePlan(plan, scan),
        ...(only !== null && { only, selection: plan.summary }),
      };
    },
    async run(params, signal) {
      const session = toWriteSession(connections.get(params.connectionId));
      const { plan, path, only } = previews.take(params);
      const { update, end } = reportNodeProgress(clock, emit, params.jobId);
      const onProgress = (done: number): void => update(done, plan.nodes.length);
      const label = { kind: 'delete', path, ...(only !== null && { below: true as const }) } as const;
      const { nodes, undeletable, unsavable, noArchive } = plan;
      const deletion = { label, nodes, undeletable, unsavable, noArchive, preferAtomic: only !== null };
      return (await writer.delete(session, deletion, { signal, onProgress }).finally(end)).outcome;
    },
  };
}

/** Emits throttled `node.progress` events for one job. */
export function reportNodeProgress(clock: PlatformAdapters['clock'], emit: ServiceEventEmitFn, jobId: string) {
  let progress = { jobId, done: 0, total: null as number | null };
  const throttle = createThrottle(clock, PROGRESS_INTERVAL_MS, () => emit('node.progress', progress));
  const update = (done: number, total: number | null = null): void => {
    progress = { jobId, done, total };
    throttle.request();
  };
  const end = (): void => {
    throttle.flush();
    throttle.stop();
  };
  return { update, end };
}

/**
 * Returns the absolute paths of a selection.
 *
 * @throws UsageError BadPath if a path is invalid or belongs to ZooKeeper itself.
 */
function resolveSelectedPaths(client: ZooKeeper, path: string, only: readonly string[] | null): Set<string> {
  const paths = new Set(only === null ? [path] : only.map((relative) => joinPath(path, relative)));
  for (const selected of paths) {
    if (isUndeletableSystemPath(client, selected)) {
      throw new UsageError('BadPath', serviceMessages.deleteSystemZnode({ path: selected }));
    }
    const problem = only === null ? null : getInvalidPathText(selected);
    if (problem !== null) throw new UsageError('BadPath', prefixMessage(selected, problem));
  }
  return paths;
}
