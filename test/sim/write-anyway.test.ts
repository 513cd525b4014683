/** Tests "Write anyway" of a review, and the undo with Overwrite, while another client keeps writing. */

import { expect, test } from 'vitest';
import type { UndoRequest } from '#app/history/contract/history.ts';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { ALICE_DIGEST_ID, parseAclList } from './undo/choices.ts';
import { previewForReview } from './undo/review.ts';
import { UndoSimulation } from './undo/world.ts';

const MODES = [
  ['in one transaction', undefined],
  ['in steps', 1],
] as const;

/** @param znodes The values of each child in /from and in /to. */
async function setUp(znodes: Record<string, readonly [string | null, string | null]>) {
  const simulation = await UndoSimulation.start();
  const { connectionId, other } = simulation;
  const run = (request: Promise<unknown>) => simulation.run(request, 'other');
  const create = (path: string, data: string) => run(other.create(path, encodeUtf8(data)));
  const set = (path: string, data: string) => run(other.setData(path, encodeUtf8(data), -1));
  const remove = (path: string) => run(other.delete(path, -1));
  for (const root of ['/from', '/to']) await create(root, '');
  for (const [name, [from, to]] of Object.entries(znodes)) {
    if (from !== null) await create(`/from/${name}`, from);
    if (to !== null) await create(`/to/${name}`, to);
  }

  const from = { kind: 'live', connectionId, path: '/from' } as const;
  const options = { policy: 'overwrite', ephemerals: false, acl: true, removeExtra: true, only: null } as const;
  const work = { kind: 'write', from, connectionId, path: '/to', ...options } as const;
  const review = (extra: Partial<Extract<ReviewableJobSpec, { kind: 'write' }>> = {}) =>
    previewForReview(simulation, { ...work, ...extra });
  const read = (...names: string[]) => names.map((name) => simulation.tree.get(`/to/${name}`)?.data);

  /** Lets the other client write just before each of the next requests. Returns the types of all requests. */
  function race(...writes: (() => Promise<unknown>)[]): string[] {
    const types: string[] = [];
    simulation.beforeWrite = async ({ type }) => {
      await writes[types.push(type) - 1]?.();
      return 'none' as const;
    };
    return types;
  }

  const toUndo = (operationId: string | null, conflicts: UndoRequest['conflicts']) => ({
    connectionId,
    operationId: operationId ?? '',
    indexes: null,
    conflicts,
  });
  const undo = async (request: UndoRequest) => simulation.awaitJob(await simulation.call('history.undo', request));
  return { simulation, run, create, set, remove, review, read, race, toUndo, undo };
}

test.each(MODES)('Write anyway retries %s, and its undo restores the newest values', async (_name, maxBytes) => {
  const { set, review, read, race, toUndo, undo } = await setUp({ a: ['A', 'a0'], b: ['B', 'b0'], c: ['C', null] });
  const { writeAnyway } = await review();
  await set('/to/b', 'b1');
  const requests = race(
    () => set('/to/a', 'a1'),
    () => Promise.resolve(),
  );

  const { job, isAtomic } = await writeAnyway(new Set(['a', 'b', 'c']), maxBytes);
  expect(job).toMatchObject({ state: 'done', counts: { change: 2, create: 1, leave: 0, fail: 0 } });
  expect(read('a', 'b', 'c')).toEqual(['A', 'B', 'C']);
  if (isAtomic) expect(requests).toEqual(['multi', 'multi']);

  await undo(toUndo(job.operationId, 'leave'));
  expect(read('a', 'b', 'c')).toEqual(['a1', 'b1', undefined]);
});

test.each(MODES)('Write anyway %s changes only the ticked setting, also in a retry', async (_name, maxBytes) => {
  const { set, review, read, race } = await setUp({ app: ['pool=50\nbeat=0\n', 'pool=5\nbeat=1\n'] });
  const pool = (await review()).rows[0]?.review?.values?.settings?.find(({ key }) => key === 'pool');
  const { writeAnyway } = await review({ parts: [{ path: 'app', below: false, settings: [pool?.id ?? ''] }] });
  await set('/to/app', 'pool=6\nbeat=2\n');
  race(() => set('/to/app', 'pool=7\nbeat=3\nnew=1\n'));

  await writeAnyway(new Set(['app']), maxBytes);
  expect(read('app')).toEqual(['pool=50\nbeat=3\nnew=1\n']);
});

test('a row that the other client has set to the wanted value is left out of the retry, and of the undo', async () => {
  const { set, review, read, race, toUndo, undo } = await setUp({ a: ['A', 'a0'], b: ['B', 'b0'] });
  const { writeAnyway } = await review();
  race(() => set('/to/a', 'A'));

  const { job } = await writeAnyway(new Set(['a', 'b']));
  expect([job.counts.change, ...read('a', 'b')]).toEqual([1, 'A', 'B']);
  await undo(toUndo(job.operationId, 'leave'));
  expect(read('a', 'b')).toEqual(['A', 'b0']);
});

test('Write anyway gives up after 20 attempts, and leaves nothing to undo', async () => {
  const { set, review, read, race } = await setUp({ a: ['A', 'a0'], b: ['B', 'b0'] });
  const { writeAnyway } = await review();
  const requests = race(...Array.from({ length: 30 }, (_each, at) => () => set('/to/a', `a${at + 1}`)));

  const { job } = await writeAnyway(new Set(['a', 'b']));
  expect(job).toMatchObject({ failure: { code: 'NothingWritten' }, operationId: null });
  expect(job.failure?.message).toContain('/to/a changed again during each of 20 attempts');
  expect([requests.length, ...read('a', 'b')]).toEqual([20, 'a20', 'b0']);
});

type World = Awaited<ReturnType<typeof setUp>>;
const recreate = ({ remove, create }: World, path: string) => remove(path).then(() => create(path, 'again'));
const setAcl = ({ run, simulation }: World) =>
  run(simulation.other.setACL('/to/a', parseAclList('world:anyone:rwa'), -1));

test.each<[string, (world: World) => Promise<unknown>, string]>([
  ['a znode to delete has changed', ({ set }) => set('/to/extra', 'newer'), '/to/extra'],
  ['a znode was recreated', (world) => recreate(world, '/to/a'), '/to/a'],
  ['a znode was deleted', ({ remove }) => remove('/to/a'), '/to/a'],
  ['a znode has another ACL', setAcl, '/to/a'],
  ['a source has changed', ({ set }) => set('/from/a', 'unseen'), 'the source of /to/a'],
  ['a source was deleted', ({ remove }) => remove('/from/a'), 'the source of /to/a'],
  ['the source of a new znode has changed', ({ set }) => set('/from/c', 'unseen'), 'the source of /to/c'],
  ['the source of a new znode was deleted', ({ remove }) => remove('/from/c'), 'the source of /to/c'],
])('nothing is written, with or without Write anyway, if %s', async (_name, change, culprit) => {
  const world = await setUp({ a: ['A', 'a0'], b: ['B', 'b0'], c: ['C', null], extra: [null, 'x'] });
  const { apply, writeAnyway } = await world.review();
  await change(world);

  for (const write of [apply, writeAnyway]) {
    const { job } = await write(new Set(['a', 'b', 'c', 'extra']));
    expect(job.failure?.message).toBe(`${culprit} changed after the preview. Review the differences again`);
  }
  expect(world.read('b')).toEqual(['b0']);
});

test('Write anyway does not retry a znode that was recreated just before the multi', async () => {
  const world = await setUp({ a: ['A', 'a0'] });
  const { writeAnyway } = await world.review();
  world.race(() => recreate(world, '/to/a').then(() => world.set('/to/a', 'theirs')));

  expect((await writeAnyway(new Set(['a']))).job.failure?.code).toBe('NothingWritten');
  expect(world.read('a')).toEqual(['theirs']);
});

test.each(['before the job', 'before a retry'])(
  'Write anyway stops at a marked setting that changed %s',
  async (when) => {
    const { simulation, set, review, read, race } = await setUp({
      app: ['host=a\nport=1\nn=1\n', 'host=b\nport=1\nn=2\n'],
    });
    const profileId = (await simulation.call('profiles.list', {}))[0]?.id ?? '';
    const add = ['host', 'port'].map((key) => ({ znode: 'app', key }));
    await simulation.call('compare.changeExpected', {
      pair: [
        { profileId, path: '/from' },
        { profileId, path: '/to' },
      ],
      add,
      remove: [],
    });
    const { rows, writeAnyway } = await review();
    expect(rows[0]?.warnings).toEqual(['changesMarked']);

    const change = () => set('/to/app', 'host=b\nport=2\nn=2\n');
    if (when === 'before the job') await change();
    else race(change);
    expect((await writeAnyway(new Set(['app']))).job.failure?.code).toBe('NothingWritten');
    expect(read('app')).toEqual(['host=b\nport=2\nn=2\n']);
  },
);

test.each(MODES)('Write anyway %s does not extend an accepted hazard to another row', async (_name, maxBytes) => {
  const { simulation, run, set, review, read } = await setUp({ a: ['A', 'a0'], b: ['B', 'b0'] });
  const makePrivate = (path: string) =>
    run(simulation.other.setACL(path, parseAclList(`${ALICE_DIGEST_ID}:cdrwa`), -1));
  await makePrivate('/from/a');
  const { rows, writeAnyway } = await review({ acl: false });
  expect(rows.map(({ warnings }) => warnings?.includes('exposesValue') === true)).toEqual([true, false]);
  await makePrivate('/from/b');
  await set('/to/b', 'b1');

  const { isAtomic } = await writeAnyway(new Set(['a', 'b']), maxBytes);
  expect(read('a', 'b')).toEqual([isAtomic ? 'a0' : 'A', 'b1']);
});

test.each(MODES)('an undo with Overwrite of a change %s keeps a write after its preview', async (_name, maxBytes) => {
  const { simulation, set, review, read, toUndo, undo } = await setUp({ a: ['A', 'a0'], b: ['B', 'b0'] });
  const { job, isAtomic } = await (await review()).apply(new Set(['a', 'b']), maxBytes);
  await set('/to/a', 'seen');
  const request = toUndo(job.operationId, 'overwrite');
  const { shown } = await simulation.call('history.previewUndo', request);
  await set('/to/a', 'unseen');

  await undo({ ...request, shown });
  expect(read('a', 'b')).toEqual(['unseen', isAtomic ? 'B' : 'b0']);

  const anyway = await undo({ ...request, shown, writesAnyway: true });
  expect(read('a', 'b')).toEqual(['a0', 'b0']);
  await undo(toUndo(anyway.operationId, 'leave'));
  expect(read('a')).toEqual(['unseen']);
});

test.each<[string, (world: World) => Promise<unknown>]>([
  ['deletes a znode that has changed', ({ set }) => set('/to/c', 'unseen')],
  ['overwrites a recreated znode', (world) => recreate(world, '/to/a')],
  ['recreates a deleted znode', ({ remove }) => remove('/to/a')],
])('an undo that writes anyway never %s after its preview', async (_name, change) => {
  const world = await setUp({ a: ['A', 'a0'], c: ['C', null] });
  const { job } = await (await world.review()).apply(new Set(['a', 'c']));
  const request = world.toUndo(job.operationId, 'overwrite');
  const { shown } = await world.simulation.call('history.previewUndo', request);
  await change(world);
  const before = world.read('a', 'c');

  await world.undo({ ...request, shown, writesAnyway: true });
  expect(world.read('a', 'c')).toEqual(before);

  // A command has no preview, and overwrites what it finds.
  await world.undo(request);
  expect(world.read('a', 'c')).toEqual(['a0', undefined]);
});
