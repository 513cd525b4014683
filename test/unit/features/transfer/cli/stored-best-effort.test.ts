/** Tests that the stored best-effort archives and their undo records still open. */

import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listArchivedJobs } from '#app/history/node/archive-records.ts';
import { createHome, recordArchive, undoArchivedJob } from '#test/support/archived-undo.ts';
import { createSeededRandom, FakeTransferEnsemble } from '../../../core/transfer/engine-helpers.ts';

const SAMPLE = join(import.meta.dirname, '../../../../vectors/stored/0e245d9c');

/** Undoes a job of a copy of the sample, and returns its counts and its new state. */
async function undo(ensemble: FakeTransferEnsemble, operationId: string, conflicts: 'leave' | 'overwrite') {
  const home = createHome();
  cpSync(SAMPLE, home, { recursive: true });
  for (const file of readdirSync(join(home, 'undo')).map((name) => join(home, 'undo', name))) {
    const record = JSON.parse(readFileSync(file, 'utf8')) as { archive: string };
    writeFileSync(file, JSON.stringify({ ...record, archive: record.archive.replace('/data', home) }));
  }

  const { end, state } = await undoArchivedJob(home, operationId, ensemble.source(), { conflicts });
  return { ...end.progress.counts, state };
}

test('the undo records of 0e245d9c keep their optional fields', async () => {
  expect((await listArchivedJobs(SAMPLE)).map(({ record }) => record)).toMatchObject([
    { kind: 'undo', undoes: { id: 'ed6c4e4a', step: 0 } },
    { kind: 'undo', state: 'undone', undoes: { id: '893c715e', step: 0 } },
    { kind: 'delete', state: 'done', fingerprint: { pzxid: '2' } },
    { kind: 'move', isPartial: true, modifiedMs: 1799035790688.6309, steps: [{ side: 'FROM' }] },
  ]);
});

test('the partial archive of a move restores the 16 children that it holds', { tags: 'slow' }, async () => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.put('/app1', '');
  expect(await undo(ensemble, '8216a39e', 'leave')).toMatchObject({ create: 17, remove: 0, state: 'partly' });
  expect([ensemble.node('/app1/a').children.size, ensemble.node('/app1/a/n0').data?.length]).toEqual([16, 1_000_000]);
});

test('the archive of a filtered deletion restores its matches, and overwrites no ancestor', async () => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/app1', '/app1/w', '/app1/w/p']) ensemble.put(path, 'later');
  expect(await undo(ensemble, '893c715e', 'overwrite')).toMatchObject({ create: 2, change: 0, state: 'undone' });
  expect([...ensemble.dump('/app1/w').keys()]).toEqual(['', 'p', 'p/n1', 'p/n2']);
});

test('the undo of a resumed deletion creates a parent that is in the gap of its partial archive', async () => {
  const options = { ephemerals: false, acl: true, kinds: 'protocol', changes: 'delete' };
  const header = { format: 'zooscope-export', version: 2, source: 'zk1:2181', server: null, root: '/t', atMs: 0 };
  const deleted = { text: 'old', write: { action: 'delete' }, stat: ['0x2', '0x2', 0, 0, 0, 0, 0, '0x0', 0, '0x2'] };
  const lines = [{ ...header, zxid: '0x2', options }, ...['', 'a', 'b/2'].map((path) => ({ path, ...deleted }))];
  const home = createHome();
  const archive = Buffer.from(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));

  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  const { state } = await undoArchivedJob(home, recordArchive(home, 'delete', '/t', archive, true), ensemble.source());
  expect([state, ...ensemble.dump('/t').keys()]).toEqual(['partly', '', 'a', 'b', 'b/2']);
});
