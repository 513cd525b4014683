/** The sources of history that hold what this app has done and seen: the undo journal and the observed values. */

import { MS_PER_HOUR } from '#core/base/units.ts';
import { UsageError } from '#core/model/errors.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { isOtherTarget } from '../../connections/contract/target.ts';
import { MAX_LISTED_AUTHORS, type OwnWrite } from '../contract/evidence.ts';
import { operationAffectsPath, type HistoryOperation } from '../contract/history.ts';
import type { HistoryPoint } from '../contract/points.ts';
import { isOnConnection } from '../core/changes.ts';
import type { FormerZnode, FormerZnodesQuery, HistorySource, TimelineQuery } from './history-source.ts';
import { isWrite, readJournalRecords, toOwnWrite } from './journal-records.ts';
import type { UndoJournal } from './journal.ts';

/** An operation has the time at which it began, so a job may have written after it. */
const OPERATION_SLACK_MS = MS_PER_HOUR;
const MAX_OWN_POINTS = 500;

/** Lists the operations that may have written in the subtree, newest first. */
async function listOperations(journal: UndoJournal, { connection, path }: TimelineQuery): Promise<HistoryOperation[]> {
  const { profile, target } = connection;
  return (await journal.listAll()).filter(
    (operation) =>
      operationAffectsPath(operation, path, true) &&
      isOnConnection(operation, { profileId: profile.id, target }) &&
      !isOtherTarget(operation.target, target),
  );
}

async function listOwnWrites(journal: UndoJournal, query: TimelineQuery, sinceMs: number) {
  const { path, signal } = query;
  const writes: OwnWrite[] = [];
  for (const operation of await listOperations(journal, query)) {
    const { operationId, atMs } = operation;
    if (atMs < sinceMs - OPERATION_SLACK_MS) continue;

    try {
      for await (const entry of journal.entries(operationId)) {
        throwIfCancelled(signal);
        if (writes.length === MAX_LISTED_AUTHORS) return writes;
        if (isInSubtree(entry.path, path) && isWrite(entry)) writes.push(toOwnWrite(operation, entry, path));
      }
    } catch (error) {
      // The changes of a damaged record only lack their label.
      if (!(error instanceof UsageError)) throw error;
    }
  }
  return writes;
}

function toPoint({ operationId, atMs, path }: HistoryOperation): HistoryPoint {
  return { id: `own ${operationId}`, kind: 'own', origin: { kind: 'journal' }, atMs, path, operationId };
}

async function listOwnDeletions(journal: UndoJournal, query: FormerZnodesQuery): Promise<FormerZnode[]> {
  const writes = (await listOwnWrites(journal, query, query.sinceMs)).filter(({ atMs }) => atMs >= query.sinceMs);
  const created = new Set(
    writes.filter(({ change }) => change === 'create').map(({ path, czxid }) => `${czxid} ${path}`),
  );
  return writes
    .filter(({ change, path, czxid }) => change === 'delete' && !created.has(`${czxid} ${path}`))
    .map(({ path, atMs }) => ({ path, origin: { kind: 'journal' }, seenMs: atMs, isEphemeral: false }));
}

export const createJournalSource = (journal: UndoJournal): HistorySource => ({
  async listPoints(query) {
    const written = (await listOperations(journal, query)).filter(
      ({ nodes, archive }) => nodes > 0 || archive !== undefined,
    );
    return { points: written.slice(0, MAX_OWN_POINTS).map(toPoint), notes: [] };
  },
  readZnode: (query) => readJournalRecords(journal, query),
  listAuthors: async (query) => ({ own: await listOwnWrites(journal, query, query.sinceMs) }),
  listFormerZnodes: (query) => listOwnDeletions(journal, query),
});

function listObservedZnodes({ connection, path: root, sinceMs, base }: FormerZnodesQuery): FormerZnode[] {
  const { observed } = connection.subscriptions;
  return observed.listPaths().flatMap((path) => {
    const state = isInSubtree(path, root) ? observed.list(path).findLast((each) => each.kind === 'state') : undefined;
    if (state?.seenAtMs === undefined || state.stat.ctime >= sinceMs) return [];

    const wasGone = observed
      .list(path)
      .some((each) => each.kind === 'absence' && each.seenAtMs < sinceMs && each.afterZxid >= state.stat.czxid);
    if (wasGone || state.seenAtMs < (base?.atMs ?? sinceMs)) return [];

    const isEphemeral = state.stat.ephemeralOwner !== 0n;
    return { path: toRelativePath(root, path), origin: state.origin, seenMs: state.seenAtMs, isEphemeral };
  });
}

export const observedSource: HistorySource = {
  readZnode: ({ connection, path }) =>
    Promise.resolve({ records: connection.subscriptions.observed.list(path), notes: [] }),
  listFormerZnodes: (query) => Promise.resolve(listObservedZnodes(query)),
};
