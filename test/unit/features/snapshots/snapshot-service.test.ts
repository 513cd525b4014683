/** Tests the list of subtree snapshots on a simulated server. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseStoredJob, parseStoredSelection } from '#app/jobs/service/job-record.ts';
import { placeSnapshot } from '#features/snapshots/view/snapshot-jobs.ts';
import { UndoSimulation } from '#test/sim/undo/world.ts';
import { createMemoryDocumentStore, createServiceHarness } from '../../app/shared/service/service-harness.ts';
import { getTransferJobKind } from '#app/jobs/contract/jobs.ts';

const readSample = (name: string, commit = 'e92f4f9e'): string =>
  readFileSync(new URL(`../../../vectors/stored/${commit}/${name}`, import.meta.url), 'utf8');

async function setUp() {
  const simulation = await UndoSimulation.start();
  for (const path of ['/t', '/t/a', '/t/b']) await simulation.run(simulation.other.create(path, null));
  const list = () => simulation.call('snapshots.list', {});
  async function take(path: string, onStart: (id: string) => Promise<unknown> = () => Promise.resolve()) {
    const { id } = await simulation.call('snapshots.take', { connectionId: simulation.connectionId, path });
    const [job] = await simulation.call('jobs.list', {});
    await onStart(id);
    await simulation.awaitJob(job!);
    return { id, job: job! };
  }
  return { simulation, list, take };
}

test('a snapshot outlives its job, and records its size and why it is not consistent', async () => {
  const { simulation, list, take } = await setUp();
  const { id } = await take('/t');
  await simulation.call('snapshots.rename', { id, name: ' before ' });
  await simulation.call('jobs.control', { jobId: id, action: 'forget' });
  const [snapshot] = await list();
  expect(snapshot).toMatchObject({ name: 'before', path: '/t', content: { nodes: 3, unreadable: 0 } });
  // A consistent export must rewrite its output, which the in-memory files do not support.
  expect(snapshot?.content).toMatchObject({ zxid: null, inconsistency: 'unsupported' });
  const { file } = await simulation.call('snapshots.save', { id, file: null, overwrite: false });
  expect(await simulation.call('files.info', { file })).toMatchObject({ format: 'zooscope', root: '/t' });
  await expect(simulation.call('snapshots.save', { id, file, overwrite: false })).rejects.toThrow(file);
});

test('a snapshot from a server in read-only mode is marked as possibly outdated', async () => {
  const h = createServiceHarness({ autoConnect: false });
  h.ensemble.put('/t');
  const connectionId = await h.open();
  async function grantReadOnlySession(): Promise<void> {
    h.client.connect();
    h.client.change('connectedReadOnly', null);
    await h.clock.advance(300);
  }
  await grantReadOnlySession();
  await h.call('snapshots.take', { connectionId, path: '/t' });
  await h.clock.advance(300);
  // The job has its own session.
  await grantReadOnlySession();
  await h.clock.advance(5_000);
  expect(await h.call('snapshots.list', {})).toMatchObject([{ content: { nodes: 1, mayBeOutdated: true } }]);
});

test('a snapshot of a missing znode is not listed', async () => {
  const { list, take } = await setUp();
  await take('/missing');
  expect(await list()).toEqual([]);
});

test('deleting a running snapshot cancels and removes its job', async () => {
  const { simulation, list, take } = await setUp();
  await take('/t', (id) => simulation.call('snapshots.delete', { id }));
  expect([await list(), await simulation.call('jobs.list', {})]).toEqual([[], []]);
});

test.each(['resume', 'forget'] as const)('a cancelled snapshot follows its job: %s', async (action) => {
  const { simulation, list, take } = await setUp();
  const { id, job } = await take('/t', (jobId) => simulation.call('jobs.control', { jobId, action: 'cancel' }));
  expect(await list()).toMatchObject([{ content: null }]);
  await expect(simulation.call('snapshots.save', { id, file: null, overwrite: false })).rejects.toThrow('incomplete');
  await simulation.call('jobs.control', { jobId: id, action });
  await simulation.awaitJob(job);
  expect(await list()).toMatchObject(action === 'resume' ? [{ content: { nodes: 3 } }] : []);
});

test('a snapshot keeps its place on the servers if the chroot allows it', async () => {
  const { list, take } = await setUp();
  await take('/t');
  const [taken] = await list();
  const snapshot = { ...taken!, target: { ...taken!.target, chroot: '/eu' } };
  const places = ['/eu', '', '/eu/t', '/us', '/eu/t/a'].map((chroot) => placeSnapshot(snapshot, chroot));
  expect(places.map(({ below, path }) => `${below}:${path}`)).toEqual([':/t', ':/eu/t', ':/', ':/t', 'a:/']);
});

test.each(['e92f4f9e', '6bccec18'])('the list that commit %s stored opens', async (commit) => {
  const snapshots = createMemoryDocumentStore();
  const value = JSON.parse(readSample('snapshots.json', commit)) as { snapshots: [{ fileName: string }] };
  snapshots.stored = { kind: 'document', value };
  const [{ fileName, ...fields }] = value.snapshots;
  expect(await createServiceHarness({ stores: { snapshots } }).call('snapshots.list', {})).toEqual([
    { ...fields, file: `/snapshots/${fileName}` },
  ]);
});

test('the stored sample of a reviewed job opens', () => {
  expect(parseStoredJob(readSample('reviewed.job'))?.work).toMatchObject({ kind: 'write', reviewed: true });
  expect(parseStoredSelection(readSample('reviewed.selection'))?.rows).toHaveLength(1);
});

test.each([
  ['is from a newer release', ['{"version":99}'], 1],
  ['is damaged', ['{"reco'], 1],
  ['was removed', null, 0],
])('an unfinished snapshot is kept unless its job is gone: the record %s', async (_, record, kept) => {
  const snapshots = createMemoryDocumentStore();
  const value = JSON.parse(readSample('snapshots.json')) as { snapshots: [{ id: string; content: unknown }] };
  const [snapshot] = value.snapshots;
  snapshot.content = null;
  snapshots.stored = { kind: 'document', value };
  const h = createServiceHarness({ stores: { snapshots } });
  if (record !== null) h.transfer.jobs.files.set(`${snapshot.id}.job`, record);
  expect(await h.call('snapshots.list', {})).toHaveLength(kept);
  if (kept > 0) await h.call('snapshots.delete', { id: snapshot.id });
  expect(await h.call('snapshots.list', {})).toEqual([]);
});

test('the job of a snapshot is named as one, also once it is stored', async () => {
  const { job } = await (await setUp()).take('/t');
  const stored = parseStoredJob(readSample('snapshot.job', '56f751fd'))!;
  expect([job.work, stored.work].map(getTransferJobKind)).toEqual(['snapshot', 'snapshot']);
});
