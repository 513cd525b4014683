/** Handles the `history.*` calls. */

import type { HistoryOperation } from '../../contract/history.ts';
import { isWithin } from '../../../core/model/zpath.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { HandlersOf } from '../context.ts';
import type { Ports } from '../ports.ts';
import type { TransferService } from '../jobs/transfer-service.ts';
import { endpointSourceOf, type SessionParts } from '../jobs/job-sessions.ts';
import { plainData } from '../util/plain-bytes.ts';
import { findUndoObstacle } from './image-of.ts';
import type { Journal } from './journal.ts';
import { createUndoJob, findUndoRoot } from './undo-job.ts';

export interface HistoryParts extends SessionParts {
  readonly ports: Ports;
  readonly connections: ConnectionsService;
  readonly journal: Journal;
  readonly transfers: TransferService;
}

type Names = 'history.list' | 'history.entries' | 'history.value' | 'history.undo' | 'history.forget';

export function historyHandlers(parts: HistoryParts): HandlersOf<Names> {
  const { journal } = parts;
  return {
    'history.list': async ({ profileId, path, below, from, count }) => {
      const all = await journal.operations();
      const found = all.filter(
        (operation) => (profileId === null || operation.profileId === profileId) && touches(operation, path, below),
      );
      return {
        operations: found.slice(from, from + count),
        total: found.length,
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
          data: plainData(data),
          acl: acl === null ? null : acl.map((entry) => ({ ...entry, id: { ...entry.id } })),
          aclMasked,
          kind,
          ttlMs,
          stat,
        };
      }
      throw new UsageError('UnknownOperation', `the operation has no entry ${index}`);
    },
    'history.undo': (params) => undo(parts, params),
    'history.forget': async ({ operationIds }) => {
      await journal.forget(operationIds);
      return {};
    },
  };
}

/**
 * Whether an operation may have affected `path`, or also its descendants if `below` is true. An operation on several
 * znodes is indexed only by its topmost path, so it matches every path in that subtree.
 */
export function touches(operation: HistoryOperation, path: string | null, below: boolean): boolean {
  if (path === null || operation.path === path) return true;
  const { renamedTo } = operation;
  if (renamedTo !== undefined && (isWithin(path, renamedTo) || (below && isWithin(renamedTo, path)))) return true;
  if ((operation.nodes > 1 || operation.below === true) && isWithin(path, operation.path)) return true;
  return below && isWithin(operation.path, path);
}

async function undo(
  parts: HistoryParts,
  {
    connectionId,
    operationId,
    indexes,
    conflicts,
  }: { connectionId: string; operationId: string; indexes: number[] | null; conflicts: 'leave' | 'overwrite' },
): ReturnType<TransferService['startOwn']> {
  const { ports, connections, journal, transfers } = parts;
  const { operation } = await journal.get(operationId);
  const connection = connections.get(connectionId);
  const { profile } = connection;
  if (profile.id !== operation.profileId) {
    throw new UsageError('OtherEnsemble', `this was done on ${operation.ensemble}: undo it on that connection`);
  }
  const source = await endpointSourceOf(parts, connection);
  const path = findUndoRoot(operation);
  const own = await journal.begin({ ensemble: profile.name, profileId: profile.id, kind: 'undo', path });
  return transfers.startOwn({ kind: 'undo', connectionId, path, operationId }, (listeners) => ({
    operation: own,
    job: createUndoJob(
      { journal, operationId, path, indexes: indexes === null ? null : new Set(indexes), conflicts, own, source },
      { clock: ports.clock, tools: ports.transfer.tools, ...listeners },
    ),
  }));
}
