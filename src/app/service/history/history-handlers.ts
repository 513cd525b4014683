/** Handles the `history.*` calls. */

import type { HistoryOperation } from '../../contract/history.ts';
import { isInSubtree } from '../../../core/model/znode-path.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { CommandHandlersFor } from '../context.ts';
import type { PlatformAdapters } from '../ports.ts';
import type { JobService } from '../jobs/job-service.ts';
import { createJobSessionProvider, type JobSessionDeps } from '../jobs/job-sessions.ts';
import { asArrayBufferBytesOrNull } from '../util/plain-bytes.ts';
import { findUndoObstacle } from './read-before-image.ts';
import type { UndoJournal } from './journal.ts';
import { createUndoJob, findCommonRootOfOperation } from './undo-job.ts';

export interface HistoryDeps extends JobSessionDeps {
  readonly ports: PlatformAdapters;
  readonly connections: ConnectionsService;
  readonly journal: UndoJournal;
  readonly transfers: JobService;
}

type HistoryCommandName = 'history.list' | 'history.entries' | 'history.value' | 'history.undo' | 'history.forget';

export function createHistoryHandlers(deps: HistoryDeps): CommandHandlersFor<HistoryCommandName> {
  const { journal } = deps;
  return {
    'history.list': async ({ profileId, path, below, from, count }) => {
      const all = await journal.operations();
      const matching = all.filter(
        (operation) =>
          (profileId === null || operation.profileId === profileId) && operationAffectsPath(operation, path, below),
      );
      return {
        operations: matching.slice(from, from + count),
        total: matching.length,
        bytesOnDisk: await journal.bytesOnDisk(),
      };
    },
    'history.entries': async ({ operationId, from, count }) => {
      const { operation, undone } = await journal.get(operationId);
      const entries = [];
      let total = 0;
      for await (const image of journal.entries(operationId)) {
        if (total++ < from || entries.length >= count) continue;
        const { index, path, action, data, kind } = image;
        const obstacle = findUndoObstacle(image);
        const entry = { index, path, action, dataLength: data?.length ?? 0, kind, undone: undone.has(index) };
        entries.push(obstacle === null ? entry : { ...entry, obstacle });
      }
      return { entries, total, ...(operation.nodes > total && { damaged: operation.nodes - total }) };
    },
    'history.value': async ({ operationId, index }) => {
      for await (const { index: at, data, acl, aclMasked, kind, ttlMs, stat } of journal.entries(operationId)) {
        if (at !== index) continue;
        return {
          data: asArrayBufferBytesOrNull(data),
          acl: acl === null ? null : acl.map((entry) => ({ ...entry, id: { ...entry.id } })),
          aclMasked,
          kind,
          ttlMs,
          stat,
        };
      }
      throw new UsageError('UnknownOperation', `the operation has no entry ${index}`);
    },
    'history.undo': (params) => startUndo(deps, params),
    'history.forget': async ({ operationIds }) => {
      await journal.forget(operationIds);
      return {};
    },
  };
}

/**
 * Returns whether an operation may have affected `path`. If `below` is true, the descendants of `path` count too.
 *
 * For an operation on several znodes, the history index stores only their topmost path. Such an operation therefore
 * matches every path in that subtree.
 */
export function operationAffectsPath(operation: HistoryOperation, path: string | null, below: boolean): boolean {
  if (path === null || operation.path === path) return true;
  const { renamedTo } = operation;
  if (renamedTo !== undefined && (isInSubtree(path, renamedTo) || (below && isInSubtree(renamedTo, path)))) return true;
  if ((operation.nodes > 1 || operation.below === true) && isInSubtree(path, operation.path)) return true;
  return below && isInSubtree(operation.path, path);
}

async function startUndo(
  deps: HistoryDeps,
  {
    connectionId,
    operationId,
    indexes,
    conflicts,
  }: { connectionId: string; operationId: string; indexes: number[] | null; conflicts: 'leave' | 'overwrite' },
): ReturnType<JobService['startCustomJob']> {
  const { ports, connections, journal, transfers } = deps;
  const { operation } = await journal.get(operationId);
  const connection = connections.get(connectionId);
  const { profile } = connection;
  if (profile.id !== operation.profileId) {
    throw new UsageError('OtherEnsemble', `this was done on ${operation.ensemble}: undo it on that connection`);
  }
  const source = await createJobSessionProvider(deps, connection);
  const path = findCommonRootOfOperation(operation);
  const undoOperation = await journal.begin({ ensemble: profile.name, profileId: profile.id, kind: 'undo', path });
  return transfers.startCustomJob({ kind: 'undo', connectionId, path, operationId }, (listeners) => ({
    operation: undoOperation,
    job: createUndoJob(
      {
        journal,
        operationId,
        path,
        indexes: indexes === null ? null : new Set(indexes),
        conflicts,
        own: undoOperation,
        source,
      },
      { clock: ports.clock, tools: ports.transfer.tools, ...listeners },
    ),
  }));
}
