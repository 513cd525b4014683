/** Tests how jobs and journal operations are merged. `test/sim/undo.test.ts` checks the same for every write path. */

import { expect, test } from 'vitest';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import type { AnyTransferJobSpec, TransferJob } from '#app/jobs/contract/jobs.ts';
import { createJobRecord } from '#app/jobs/service/job-record.ts';
import {
  buildActivityEntries,
  findLastWrite,
  findOperationToUndo,
  involvesProfile,
  isInCategory,
  type ActivityEntry,
} from '#app/jobs/view/activity-entries.ts';
import { describeActivityEntry } from '#app/jobs/view/activity-text.ts';

const from = { kind: 'live', connectionId: 'c1', path: '/config' } as const;
const target = { connectionId: 'c2', path: '/config', acl: true, ephemerals: false };
const COPY: AnyTransferJobSpec = { kind: 'write', from, ...target, policy: 'stop', removeExtra: false, only: null };

const job = (jobId: string, work: AnyTransferJobSpec, fields: Partial<TransferJob> = {}): TransferJob => ({
  ...createJobRecord({
    jobId,
    work,
    dryRun: false,
    fromName: 'staging',
    toName: 'prod',
    startedAtMs: 10,
    nodesPerSecondMax: null,
  }),
  profiles: { c1: 'staging', c2: 'prod' },
  state: 'done',
  ...fields,
});
const operation = (operationId: string, fields: Partial<HistoryOperation> = {}): HistoryOperation => ({
  operationId,
  atMs: 20,
  ensemble: 'prod',
  profileId: 'prod',
  kind: 'transfer',
  path: '/config',
  nodes: 1,
  bytes: 0,
  state: 'done',
  ...fields,
});
const summarize = (entries: readonly ActivityEntry[]): string[] =>
  entries.map(({ key, operations }) => [key, ...operations.map(({ operationId }) => operationId)].join(' '));

test('exports, comparisons and bulk deletes are listed once, and previews are not listed', () => {
  const jobs = [
    job('export', { kind: 'export', ...target, file: '/x', compression: 'none', overwriteFile: false }),
    job('compare', { kind: 'compare', a: from, b: from, acl: true, ephemerals: false }),
    job('preview', COPY, { dryRun: true }),
  ];
  const entries = buildActivityEntries(jobs, [operation('delete', { kind: 'delete', below: true, nodes: 3 })]);
  expect(summarize(entries)).toEqual(['delete delete', 'export', 'compare']);
  expect(entries.map((entry) => isInCategory(entry, 'changes'))).toEqual([true, false, false]);
});

test('a resumed job is one entry, also after the job itself was removed', () => {
  const operations = [operation('second', { jobId: 'copy' }), operation('first', { jobId: 'copy', state: 'kept' })];
  expect(summarize(buildActivityEntries([job('copy', COPY)], operations))).toEqual(['copy second first']);
  expect(summarize(buildActivityEntries([], operations))).toEqual(['copy second first']);
});

test('an operation without a job ID is merged with the job that links to it', () => {
  expect(summarize(buildActivityEntries([job('copy', COPY, { operationId: 'old' })], [operation('old')]))).toEqual([
    'copy old',
  ]);
});

test('a running job comes first and cannot be undone yet', () => {
  const operations = [operation('newer'), operation('own', { jobId: 'copy', state: 'kept' })];
  const entries = buildActivityEntries([job('copy', COPY, { state: 'running' })], operations);
  expect(entries.map((entry) => findOperationToUndo(entry)?.operationId)).toEqual([undefined, 'newer']);
});

test('a move between ensembles belongs to both, and its source is restored first', () => {
  const operations = [
    operation('copies', { jobId: 'move' }),
    operation('source', { jobId: 'move', profileId: 'staging' }),
  ];
  const entries = buildActivityEntries([job('move', { kind: 'move', from, ...target, policy: 'stop' })], operations);
  expect(summarize(entries)).toEqual(['move source copies']);
  expect(['staging', 'prod', 'dev'].map((id) => entries.some((entry) => involvesProfile(entry, id)))).toEqual([
    true,
    true,
    false,
  ]);
});

test('a copy is named after the other connection', () => {
  const describe = (profileId: string): string[] =>
    buildActivityEntries([job('copy', COPY)], []).map(
      (entry) =>
        describeActivityEntry(entry, { profileId, operations: new Map(), undoTimes: new Map(), nowMs: 0 }).action,
    );
  expect([describe('prod'), describe('staging')]).toEqual([['Copy from staging'], ['Copy to prod']]);
});

test('the last write is the newest one of this connection that is neither undone nor an undo', () => {
  const find = (operations: HistoryOperation[], jobs: TransferJob[] = []) =>
    findLastWrite(buildActivityEntries(jobs, operations), 'prod');
  const older = [
    operation('elsewhere', { profileId: 'staging' }),
    operation('undo', { kind: 'undo', undoes: 'reverted' }),
    operation('reverted', { state: 'undone' }),
    operation('stuck', { state: 'partly' }),
    operation('write'),
  ];
  expect(find(older)).toMatchObject({ operationId: 'write' });
  expect(find([operation('redo', { kind: 'undo', undoes: 'undo' }), ...older])).toMatchObject({ operationId: 'redo' });
  expect(find(older, [job('copy', COPY, { state: 'running' })])).toBe('running');
  const move = job('move', { kind: 'move', from, ...target, policy: 'stop' });
  const sides = [operation('copies', { jobId: 'move' }), operation('source', { jobId: 'move', profileId: 'staging' })];
  expect(find(sides, [move])).toMatchObject({ operationId: 'source' });
  // Skipping the source of a move must not offer to delete the copies.
  const entries = buildActivityEntries([move], [...sides, operation('write')]);
  expect(findLastWrite(entries, 'prod', new Set(['source']))).toMatchObject({ operationId: 'write' });
});
