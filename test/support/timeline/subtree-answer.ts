/** Gets and restores a subtree's changes through the backend's calls, as the History tab does. */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { addFurtherRows, listAclChanges, listValuesToDate } from '#app/compare/view/changes/subtree-answer.ts';
import { omitEarlierChanges, toPastComparison } from '#app/compare/view/changes/subtree-answer.ts';
import type { FurtherEvidence, SubtreeQuestion } from '#app/compare/view/changes/subtree-answer.ts';
import type { ZnodeSelectedForWrite } from '#app/compare/view/difference-selection.ts';
import { buildJobToResolveDifferences } from '#app/compare/view/stores/difference-job.ts';
import { openKnownFilesLog } from '#app/history/node/known-files.ts';
import type { TransferJob, TransferZnodeResult } from '#app/jobs/contract/jobs.ts';
import { locateAppFiles } from '#app/shared/node/app-files.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { createBackupPlatform } from '#features/backup/node/register.ts';
import { createDataDirFileSystemWithIndexCache } from '#features/data-dir/node/app-data-dir-file-system.ts';
import { Trash } from '#platform/files/trash.ts';
import { createNodeExportFiles } from '#platform/transfer/export-files.ts';
import { pollUntilValueAvailable, startInteropApp, type InteropTestApp } from '../../interop/services/app.ts';
import { createInMemoryTransferStorage } from '../../unit/app/shared/service/memory-logs.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../process-guard.ts';

interface Request {
  readonly connectionId: string;
  readonly path: string;
  readonly sinceMs: number;
}

/** Starts an app with real files, whose `home` a command can share. */
export function startAppWithFiles() {
  const home = createTemporaryDirectory();
  const snapshots = join(home, 'snapshots');
  mkdirSync(snapshots);

  const files = createNodeExportFiles(home, new Trash(home));
  const transfer = { ...createInMemoryTransferStorage(), files, knownFiles: openKnownFilesLog(home) };
  const app = startInteropApp(
    undefined,
    transfer,
    undefined,
    undefined,
    undefined,
    createDataDirFileSystemWithIndexCache(home),
    {
      backup: createBackupPlatform({ files: locateAppFiles(import.meta.dirname), dataDirectory: home }),
      snapshotFolder: {
        resolve: (name) => join(snapshots, name),
        create: async () => undefined,
        remove: async () => undefined,
      },
    },
  );
  onTestFinished(() => app.close().then(() => removeTemporaryDirectory(home)));
  return { app, home };
}

export async function waitForJob(app: InteropTestApp, { jobId }: Pick<TransferJob, 'jobId'>) {
  const job = await pollUntilValueAvailable('the end of a job', async () =>
    (await app.call('jobs.list', {})).find((each) => each.jobId === jobId && each.endedAtMs !== null),
  );
  expect(job.failure).toBeNull();
  return (await app.call('jobs.items', { jobId, actions: null, from: 0, count: 1_000, order: 'natural' })).items;
}

async function listAuthors(app: InteropTestApp, request: Request) {
  const { own, logged } = await app.call('history.listAuthors', request);
  return { own: Map.groupBy(own, ({ path }) => path), logged: new Map(logged.map((each) => [each.path, each])) };
}

export async function readAnswerFromBase(app: InteropTestApp, question: SubtreeQuestion) {
  const { evidence, ...request } = question;
  const job = await app.call('jobs.read', { work: toPastComparison(question, 'base'), dryRun: false });
  const items = (await waitForJob(app, job)).filter(({ action }) => action !== 'same');

  const listed = items.filter(({ action }) => action === 'remove').map(({ path }) => path);
  const deleted = await app.call('history.listDeleted', { ...request, base: evidence, listed });
  const values = listValuesToDate(items, question);
  const times = await app.call('history.dateSettings', { ...request, sinceMs: evidence.confirmedMs, values });
  const further: FurtherEvidence = {
    authors: await listAuthors(app, { ...request, sinceMs: evidence.atMs }),
    deleted: new Map(deleted.map((each) => [each.path, each])),
    settingTimes: Map.groupBy(times, ({ path }) => path),
  };

  const recent = items.flatMap((item) => omitEarlierChanges(item, question, further) ?? []);
  return { question, further, rows: addFurtherRows(recent, question, further) };
}

export async function readAnswer(app: InteropTestApp, request: Request, pointId?: string) {
  const { evidence } = await app.call('history.findEvidence', { ...request, pointId });
  return evidence && readAnswerFromBase(app, { ...request, evidence });
}

/** Returns the rows of the live stats, with those that the sources add. */
export async function readAnswerWithoutBase(app: InteropTestApp, request: Request) {
  const { changes } = await app.call('search.listChanges', { ...request, scanId: 'a', nodesPerSecondMax: null });
  const deleted = await app.call('history.listDeleted', { ...request, base: null, listed: [] });
  const acls = listAclChanges(await listAuthors(app, request), request.sinceMs);
  return [
    ...changes.map(({ path }) => toRelativePath(request.path, path)),
    ...deleted.map(({ path }) => path),
    ...acls,
  ];
}

/** Describes each row in a few words, by its path. A `!` marks one that cannot be ticked. */
export const describeRows = (rows: readonly TransferZnodeResult[]): Record<string, string> =>
  Object.fromEntries(
    rows.map(({ path, action, differences, facts = [], settings = [], cannotRestore }) => {
      const words = [action, ...differences, ...settings.map(({ key }) => key), ...facts];
      return [path, `${cannotRestore ? '!' : ''}${words.join(' ')}`];
    }),
  );

/** Plans the selection, and writes all that the plan allows. Returns the plan's rows. */
export async function restore(app: InteropTestApp, question: SubtreeQuestion, only: ZnodeSelectedForWrite[]) {
  const work = { ...buildJobToResolveDifferences(toPastComparison(question, 'base'), 'b', only)!, reviewed: true };
  const planned = await waitForJob(app, await app.call('jobs.read', { work, dryRun: true }));

  const rows = planned.flatMap(({ path, review }) => (review?.token == null ? [] : { path, token: review.token }));
  const selection = { rows, createsAfter: null, atomic: false };
  const request = { connectionId: question.connectionId, work, previewId: null, selection, nodesPerSecondMax: null };
  await waitForJob(app, await app.call('jobs.write', request));
  return planned;
}
