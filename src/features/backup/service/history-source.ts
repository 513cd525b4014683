/** Offers the archives without logs as a source of history: the connection's own, and those that the user has added. */

import type { AddedSource } from '#app/history/contract/points.ts';
import type { AddedFile, HistorySource, TimelineQuery } from '#app/history/service/history-source.ts';
import { listUnknownParts, type KnownFiles } from '#app/history/service/known-files.ts';
import { createStoredStateSource, type StoredState, type StoredStates } from '#app/history/service/stored-states.ts';
import type { BackupService } from './backup-service.ts';

type Backups = Pick<BackupService, 'getArchivePath' | 'platform'>;

const toAddedState = (state: StoredState, isConfirmed?: true): StoredState => ({
  ...state,
  point: { ...state.point, canForget: true },
  omits: [...state.omits, ...listUnknownParts({ isConfirmed })],
  async findProblem() {
    const problem = await state.findProblem();
    return problem === 'unproven' && isConfirmed === true ? null : problem;
  },
});

async function listStates(backups: Backups, knownFiles: KnownFiles, query: TimelineQuery): Promise<StoredStates> {
  const { profile, target } = query.connection;
  const archive = await backups.getArchivePath(profile.id);
  const own = archive === null ? { states: [] } : await backups.platform.listStates(archive, query);

  const states = [...own.states];
  for (const { kind, file, isConfirmed } of await knownFiles.list(target)) {
    if (kind !== 'dataDir' || file === archive) continue;
    for (const state of (await backups.platform.listStates(file, query)).states)
      states.push(toAddedState(state, isConfirmed));
  }
  return { ...own, states, hasBackup: own.states.length > 0 };
}

async function addArchive(
  { platform }: Backups,
  knownFiles: KnownFiles,
  query: TimelineQuery,
  request: AddedFile,
): Promise<AddedSource | null> {
  const file = platform.normalizePath(request.file);
  if (!(await platform.hasOnlyStates(file))) return null;

  const newest = (await platform.listStates(file, query)).states.at(-1);
  if (newest === undefined) return { outcome: 'absent', file };

  const problem = await newest.findProblem();
  if (problem === 'otherEnsemble') return { outcome: 'contradicts', file };
  if (problem !== null && !request.isConfirmed) return { outcome: 'unproven', file };

  const { target } = query.connection;
  await knownFiles.add({ kind: 'dataDir', file, target, ...(problem !== null && { isConfirmed: true }) });
  return { outcome: 'added', point: toAddedState(newest).point };
}

export const createBackupSource = (backups: Backups, knownFiles: KnownFiles): HistorySource => ({
  ...createStoredStateSource((query) => listStates(backups, knownFiles, query)),
  addFile: (query, request) => addArchive(backups, knownFiles, query, request),
});
