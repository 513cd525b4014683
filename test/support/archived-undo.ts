/** Undoes the job of a command on a fake ensemble, from the records in a data folder. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { createUndoJob } from '#app/history/service/undo-job.ts';
import { silentLogger } from '#core/base/logger.ts';
import type { HazardKind } from '#core/model/hazards.ts';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';
import { openCommandLineJournal } from '#features/console/cli/journal.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from './process-guard.ts';

export function createHome(): string {
  const home = createTemporaryDirectory('archived-undo');
  onTestFinished(() => removeTemporaryDirectory(home));
  return home;
}

/** Records a job that has written this archive at `path`, and returns its ID. */
export function recordArchive(home: string, kind: string, path: string, bytes: Uint8Array, isPartial = false): string {
  const archive = join(home, 'archive.jsonl');
  const steps = [{ side: 'TO', connect: ['zk1:2181'], path, options: ['--allow-edited'] }];
  const record = { version: 1, atMs: 0, kind, ensemble: 'zk1:2181', path, state: 'done', archive, job: 'job', steps };
  mkdirSync(join(home, 'undo'));
  writeFileSync(archive, bytes);
  writeFileSync(join(home, 'undo', '2027-01-01T000000Z-0123abcd.json'), JSON.stringify({ ...record, isPartial }));
  return '0123abcd';
}

/** Returns the job's result, and the new state of the operation. */
export async function undoArchivedJob(
  home: string,
  operationId: string,
  source: JobSessionProvider,
  options: { readonly conflicts?: 'leave' | 'overwrite'; readonly accepts?: readonly HazardKind[] } = {},
) {
  const journal = openCommandLineJournal(home, { logger: silentLogger });
  const { path } = (await journal.get(operationId)).operation;
  const own = await journal.beginOperation({ ensemble: 'e', profileId: '', kind: 'undo', path, undoes: operationId });

  const request = { journal, operationId, path, own, source, indexes: null, allowsPartial: false };
  const deps = { clock: nodeJsClock, tools, onItems: () => undefined, onProgress: () => undefined };
  const end = await createUndoJob({ ...request, conflicts: 'leave', ...options }, deps).run();
  return { end, state: (await journal.get(operationId)).operation.state };
}
