/** Handles the `history.*` calls. */

import { jobMessages } from '#core/messages/jobs.ts';
import { operationAffectsPath, type historyCommands, type UndoRequest } from '../../history/contract/history.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { isOtherTarget } from '../../connections/contract/target.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import type { JobService } from '../../jobs/service/job-service.ts';
import { createJobSessionProvider, type JobSessionDeps } from '../../connections/service/job-sessions.ts';
import { asArrayBufferBytesOrNull } from '../../shared/service/util/plain-bytes.ts';
import { findUndoObstacle } from '../../history/service/read-before-image.ts';
import type { UndoJournal } from '../../history/service/journal.ts';
import type { MoveLookup } from '../../history/service/move-route.ts';
import { describeMoveRoute } from '../../jobs/service/job-journal.ts';
import { findCommonRootOfOperation } from '../../history/service/undo-job.ts';
import { previewUndo } from '../../history/service/undo-preview.ts';
import { findTargetMismatchInTime } from '../../connections/service/target.ts';
import type { ChangeWriter } from '../../writes/service/change-writer.ts';

export interface HistoryDeps extends JobSessionDeps {
  readonly ports: PlatformAdapters;
  readonly connections: ConnectionsService;
  readonly journal: UndoJournal;
  readonly writer: ChangeWriter;
  readonly transfers: JobService;
}

export function createHistoryHandlers(deps: HistoryDeps): CommandHandlersFor<keyof typeof historyCommands> {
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
      throw new UsageError('UnknownOperation', jobMessages.unknownEntry({ index }));
    },
    'history.undo': (params) => startUndo(deps, params),
    'history.previewUndo': async (request, { signal }) => {
      const { connection } = await resolveUndoRequest(deps, request);
      const { identities, juteMaxBuffer } = await createJobSessionProvider(deps, connection);
      const { tools } = deps.ports.transfer;
      const { client } = connection;
      const moves = createMoveLookup(deps);
      return previewUndo({ journal, client, tools, identities, juteMaxBuffer, moves }, request, signal);
    },
    'history.forecast': ({ bytes, undoes }) => journal.forecast(bytes, undoes),
    'history.forget': async ({ operationIds }) => {
      await forgetHistory(deps, operationIds);
      return {};
    },
  };
}

function createMoveLookup({ connections, transfers, ports }: HistoryDeps): MoveLookup {
  return {
    async findJobRoute(jobId) {
      try {
        const { work, profiles = {}, targets } = await transfers.get(jobId);
        if (work.kind !== 'move') return undefined;
        return describeMoveRoute(work, (id) => ({ profileId: profiles[id] ?? '', target: targets?.[id] }));
      } catch (error) {
        if (error instanceof ZooError) return undefined;
        throw error;
      }
    },
    async findClient({ profileId, target }) {
      const open = connections.list().find((each) => each.profileId === profileId);
      if (open === undefined) return null;

      const connection = connections.get(open.connectionId);
      const mismatch = await findTargetMismatchInTime(ports.clock, target, connection);
      // The move may have taken away the very znodes that would prove the ensemble's identity.
      const leadsElsewhere = mismatch?.code === 'OtherEnsemble' || isOtherTarget(target, connection.target);
      return leadsElsewhere ? null : connection.client.bulk;
    },
  };
}

/** Also drops the versions in the memory of the affected connections, because timelines would still show their values. */
async function forgetHistory({ journal, connections }: HistoryDeps, operationIds: string[] | null): Promise<void> {
  const ids = new Set(operationIds);
  const forgotten = (await journal.operations()).filter(({ operationId }) => ids.has(operationId));
  await journal.forget(operationIds);
  for (const { connectionId, profileId } of connections.list())
    if (operationIds === null || forgotten.some((operation) => operation.profileId === profileId))
      connections.get(connectionId).subscriptions.observed.clear();
}

/** @throws UsageError UnknownOperation, UnknownConnection, OtherEnsemble, TargetUnconfirmed or Unreachable. */
async function resolveUndoRequest(
  { connections, journal, ports }: HistoryDeps,
  { connectionId, operationId, confirmTarget }: UndoRequest,
) {
  const { operation } = await journal.get(operationId);
  const connection = connections.get(connectionId);
  if (connection.profile.id !== operation.profileId) {
    throw new UsageError('OtherEnsemble', jobMessages.otherConnection({ name: operation.ensemble }));
  }
  const mismatch =
    confirmTarget === true ? null : await findTargetMismatchInTime(ports.clock, operation.target, connection);
  if (mismatch !== null) throw mismatch;
  return { operation, connection };
}

async function startUndo(deps: HistoryDeps, request: UndoRequest): ReturnType<JobService['startCustomJob']> {
  const { writer, transfers } = deps;
  const {
    connectionId,
    operationId,
    indexes,
    conflicts,
    acceptsAcl,
    keepCounters,
    allowsPartial = false,
    isStrict = false,
  } = request;
  const { operation, connection } = await resolveUndoRequest(deps, request);
  const source = await createJobSessionProvider(deps, connection);
  const path = findCommonRootOfOperation(operation);
  const selection = {
    indexes: indexes === null ? null : new Set(indexes),
    conflicts,
    acceptsAcl,
    keepCounters,
    allowsPartial,
    isStrict,
    source,
    moves: createMoveLookup(deps),
  };
  return transfers.startCustomJob({ kind: 'undo', connectionId, path, operationId }, (listeners, jobId) =>
    writer.prepareUndo({ ...connection.origin, jobId }, operation, selection, listeners),
  );
}
