/** Handles the `history.*` calls. */

import { jobMessages } from '#core/messages/jobs.ts';
import {
  getUndoId,
  operationAffectsPath,
  type historyCommands,
  type HistoryOperation,
  type UndoPreview,
  type UndoRequest,
} from '../../history/contract/history.ts';
import { findCommonRootOfOperation, isOnConnection } from '../../history/core/changes.ts';
import { toFailure } from '../../shared/service/failure.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import type { JobNodeResult } from '#core/transfer/api.ts';
import { JobSequence, joinPreviews } from './undo-sequence.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { isOtherTarget } from '../../connections/contract/target.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import type { JobService } from '../../jobs/service/job-service.ts';
import { createJobSessionProvider, type JobSessionDeps } from '../../connections/service/job-sessions.ts';
import { toZnodeDetails } from '../../shared/service/znodes/full-node.ts';
import { findUndoObstacle } from '../../history/service/read-before-image.ts';
import { createRunningError, type UndoJournal } from '../../history/service/journal.ts';
import { assertSidesDiffer, type MoveLookup } from '../../history/service/move-route.ts';
import { describeMoveRoute } from '../../jobs/service/job-journal.ts';
import { createUndoJob, previewUndo } from '../../history/service/undo-engine.ts';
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
  const archives = deps.ports.transfer.archivedChanges;
  return {
    'history.list': async ({ profileId, path, below, from, count }) => {
      const all = await journal.listAll();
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
    'history.poll': async () => {
      const revision = `${await journal.refresh()} ${await archives?.readRevision()}`;
      const [problem] = journal.problems;
      return { revision, running: [...(await journal.listRunning())], problem: problem ? toFailure(problem) : null };
    },
    'history.entries': async ({ operationId, from, count }) => {
      const { operation, undone } = await journal.get(operationId);
      const isUndone = (index: number): boolean => operation.state === 'undone' || undone.has(index);
      const entries = [];
      let total = 0;
      for await (const image of journal.entries(operationId)) {
        if (image.isAncestor === true && image.action === 'delete') continue;
        if (total++ < from || entries.length >= count) continue;
        const { index, path, action, data, kind } = image;
        const obstacle = findUndoObstacle(image);
        const entry = { index, path, action, dataLength: data?.length ?? 0, kind, undone: isUndone(index) };
        entries.push(obstacle === null ? entry : { ...entry, obstacle });
      }
      return { entries, total, ...(operation.nodes > total && { damaged: operation.nodes - total }) };
    },
    'history.value': async ({ operationId, index }) => {
      for await (const entry of journal.entries(operationId)) if (entry.index === index) return toZnodeDetails(entry);
      throw new UsageError('UnknownOperation', jobMessages.unknownEntry({ index }));
    },
    'history.undo': (params) => startUndo(deps, params),
    'history.previewUndo': (request, { signal }) => previewSides(deps, request, signal),
    'history.forecast': ({ bytes, undoes }) => journal.forecast(bytes, undoes),
    'history.forget': async ({ operationIds }) => {
      await forgetHistory(deps, operationIds);
      await archives?.forget(operationIds);
      return {};
    },
  };
}

function createMoveLookup(
  { connections, transfers, ports }: HistoryDeps,
  [source, ...laterSides]: UndoSides,
): MoveLookup {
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
    async findClient(end) {
      if (laterSides.length > 0) return source.connection.client.bulk;

      const { profileId, target, connectOptions } = end;
      const matching = connections.list().filter((each) => isOnConnection(end, each));
      const open = matching.find((each) => each.profileId === profileId) ?? matching[0];
      // Without a target, the saved connection of a command may lead to the copies by now.
      if (open === undefined || (target === undefined && connectOptions !== undefined)) return null;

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
  const forgotten = (await journal.listAll()).filter(({ operationId }) => ids.has(operationId));
  await journal.forget(operationIds);
  for (const connection of connections.list())
    if (operationIds === null || forgotten.some((operation) => isOnConnection(operation, connection)))
      connections.get(connection.connectionId).subscriptions.observed.clear();
}

interface UndoSide {
  readonly operation: HistoryOperation;
  readonly connection: ActiveEnsembleConnection;
}

type UndoSides = [UndoSide, ...UndoSide[]];

/**
 * Checks all sides of a change before any is undone.
 *
 * @throws UsageError UnknownOperation, UnknownConnection, AlreadyRunning, OtherEnsemble, TargetUnconfirmed or Unreachable.
 */
async function resolveUndoRequest(deps: HistoryDeps, request: UndoRequest): Promise<UndoSides> {
  await deps.journal.refresh();
  const sides: UndoSides = [await resolveSide(deps, request)];
  for (const side of request.laterSides ?? []) sides.push(await resolveSide(deps, { ...request, ...side }));

  const targets = sides.map(({ connection }) => connection.target);
  if (request.confirmTarget === true) assertSidesDiffer(sides[0].operation.route, targets);

  const running = await deps.journal.listRunning();
  for (const { operation } of sides) if (running.has(getUndoId(operation))) throw createRunningError(operation);
  return sides;
}

async function resolveSide(
  { connections, journal, ports }: HistoryDeps,
  { connectionId, operationId, confirmTarget }: UndoRequest,
): Promise<UndoSide> {
  const { operation } = await journal.get(operationId);
  const connection = connections.get(connectionId);
  if (!isOnConnection(operation, { profileId: connection.profile.id, target: connection.target }))
    throw new UsageError('OtherEnsemble', jobMessages.otherConnection({ name: operation.ensemble }));

  const mismatch =
    confirmTarget === true ? null : await findTargetMismatchInTime(ports.clock, operation.target, connection);
  if (mismatch !== null) throw mismatch;
  return { operation, connection };
}

async function previewSides(deps: HistoryDeps, request: UndoRequest, signal: CancelSignal): Promise<UndoPreview> {
  const { journal } = deps;
  const { tools } = deps.ports.transfer;
  const sides = await resolveUndoRequest(deps, request);
  const moves = createMoveLookup(deps, sides);

  const isOneConnection = sides.every(({ connection }) => connection === sides[0].connection);

  const previews: UndoPreview[] = [];
  for (const [at, { operation, connection }] of sides.entries()) {
    const { identities, juteMaxBuffer } = await createJobSessionProvider(deps, connection);
    const earlierSide = sides[at - 1]?.operation;
    const previewDeps = {
      journal,
      client: connection.client,
      tools,
      identities,
      juteMaxBuffer,
      moves,
      earlierSide,
    };
    const selection = { operationId: operation.operationId, indexes: at === 0 ? request.indexes : null };
    const preview = await previewUndo(previewDeps, { ...request, ...selection }, signal);
    const place = isOneConnection ? {} : { connectionId: connection.id };
    previews.push({ ...preview, items: preview.items.map((item) => ({ ...item, ...place })) });
  }
  return previews.reduce((first, second) => joinPreviews(first, second, isOneConnection));
}

async function startUndo(deps: HistoryDeps, request: UndoRequest): ReturnType<JobService['startCustomJob']> {
  const { writer, transfers } = deps;
  const { connectionId, indexes, conflicts, accepts, keepCounters, allowsPartial = false, isStrict = false } = request;
  const sides = await resolveUndoRequest(deps, request);
  const [first, ...later] = sides;
  // The dispatcher has checked only the first connection.
  for (const refusal of later.map(({ connection }) => connection.checkWrite())) if (refusal !== null) throw refusal;

  const { operationId } = first.operation;
  const path = findCommonRootOfOperation(first.operation);
  const moves = createMoveLookup(deps, sides);
  const { shown, writesAnyway } = request;
  const options = { conflicts, shown, writesAnyway, accepts, keepCounters, allowsPartial, isStrict, moves };
  return transfers.startCustomJob({ kind: 'undo', connectionId, path, operationId }, async (listeners, jobId) => {
    const sequence = new JobSequence();
    const prepare = async (side: UndoSide, selected: readonly number[] | null) => {
      const { operation, connection } = side;
      const earlierSide = sides[sides.indexOf(side) - 1]?.operation;
      const source = await createJobSessionProvider(deps, connection);
      const root = findCommonRootOfOperation(operation);
      return writer.prepareUndo(
        createUndoJob,
        { ...connection.origin, jobId },
        operation,
        { ...options, source, earlierSide, indexes: selected && new Set(selected) },
        {
          // The job shows a relative path below its own root, which is that of the first side.
          onItems: (items) =>
            listeners.onItems(operation === first.operation ? items : items.map(toAbsoluteItem(root))),
          onProgress: (progress) => listeners.onProgress(sequence.addEarlierProgress(progress)),
        },
      );
    };
    return sequence.join(await prepare(first, indexes), await Promise.all(later.map((side) => prepare(side, null))));
  });
}

const toAbsoluteItem =
  (root: string) =>
  (item: JobNodeResult): JobNodeResult =>
    item.path.startsWith('/') ? item : { ...item, path: toAbsolutePath(root, item.path) };
