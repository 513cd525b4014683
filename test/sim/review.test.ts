/** Tests that a reviewed job writes exactly what the user saw and selected, and all or nothing if it is atomic. */

import { expect, test } from 'vitest';
import { parseStoredJob, serializeStoredJob } from '../../src/app/jobs/service/job-record.ts';
import { setDifferencesSelected } from '../../src/app/compare/view/difference-selection.ts';
import { findChangedRows, listShownRows, preselectRows } from '../../src/app/compare/view/review/review-selection.ts';
import { encodeUtf8 } from '../../src/core/base/utf8.ts';
import { CreateMode } from '../../src/core/model/create-mode.ts';
import { KeeperError } from '../../src/core/model/errors.ts';
import { toAbsolutePath } from '../../src/core/model/relative-path.ts';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import { OPEN_ACL_TEXT, parseAclList, RandomScenarioGenerator } from './undo/choices.ts';
import { previewForReview } from './undo/review.ts';
import { UndoSimulation } from './undo/world.ts';

const FILE = '/exports/t.jsonl';
const NO_MULTI = 1;

/** Exports /t, and returns what is needed to change and restore it. */
async function setUp(paths = ['/t/a', '/t/b', '/t/gone', '/t/gone/child', '/t/same']) {
  const simulation = await UndoSimulation.start();
  const { connectionId, other } = simulation;
  const run = (request: Promise<unknown>) =>
    simulation.run(request, 'other').catch((error: unknown) => {
      if (!(error instanceof KeeperError)) throw error;
    });
  const edit = {
    create: (path: string, data = 'new') => run(other.create(path, encodeUtf8(data))),
    set: (path: string, data = 'new') => run(other.setData(path, encodeUtf8(data), -1)),
    setAcl: (path: string, acl: string) => run(other.setACL(path, parseAclList(acl), -1)),
    delete: (path: string) => run(other.delete(path, -1)),
  };
  for (const path of ['/t', ...paths]) await edit.create(path, 'old');
  const target = { connectionId, path: '/t', ephemerals: false, acl: true };
  const work = { kind: 'export', ...target, file: FILE, compression: 'none', overwriteFile: true } as const;
  const exportAgain = async () => simulation.awaitJob(await simulation.call('jobs.read', { work, dryRun: false }));
  await exportAgain();
  const from = { kind: 'file', file: FILE, below: '' } as const;
  const restore = { kind: 'write', from, ...target, policy: 'overwrite', removeExtra: true, only: null } as const;
  const dump = () =>
    new Map(
      [...simulation.tree].flatMap(([path, { data, acl }]) =>
        path.startsWith('/t') ? [[path, `${data} ${acl}`]] : [],
      ),
    );
  return {
    simulation,
    edit,
    restore,
    dump,
    exportAgain,
    saved: dump(),
    review: () => previewForReview(simulation, restore),
  };
}

async function setUpChanged() {
  const world = await setUp();
  const { edit } = world;
  for (const path of ['/t/a', '/t/b']) await edit.set(path);
  for (const path of ['/t/gone/child', '/t/gone']) await edit.delete(path);
  for (const path of ['/t/trial', '/t/trial/x']) await edit.create(path);
  const { rows, apply } = await world.review();
  return { ...world, rows, apply, all: setDifferencesSelected(rows, new Set(), rows, true) };
}

test('a review lists every difference, and preselects neither a deletion nor a wider ACL', async () => {
  const { edit, review } = await setUpChanged();
  await edit.setAcl('/t/b', 'world:anyone:rwa');
  const { rows } = await review();
  expect(rows.map(({ path }) => path)).toEqual(['a', 'b', 'gone', 'gone/child', 'trial', 'trial/x']);
  expect([...preselectRows(rows)]).toEqual(['a', 'gone', 'gone/child']);
});

test('an ephemeral znode is shown only if it prevents a deletion', async () => {
  const { simulation, edit, review } = await setUp();
  await edit.create('/t/pool');
  for (const path of ['/t/a/instance', '/t/pool/lock'])
    await simulation.run(simulation.other.create(path, null, { mode: CreateMode.EPHEMERAL }), 'other');
  const { rows } = await review();
  expect(rows.map(({ path }) => path)).toEqual(['a/instance', 'pool', 'pool/lock']);
  expect(listShownRows(rows, 'write').map(({ path }) => path)).toEqual(['pool', 'pool/lock']);
});

test('a row takes along the rows that depend on it', async () => {
  const { rows, all } = await setUpChanged();
  const toggle = (from: Set<string>, path: string, isSelected: boolean) =>
    [
      ...setDifferencesSelected(
        rows,
        from,
        rows.filter((row) => row.path === path),
        isSelected,
      ),
    ]
      .sort()
      .join(' ');
  expect(toggle(new Set(), 'gone/child', true)).toBe('gone gone/child');
  expect(toggle(new Set(), 'trial', true)).toBe('trial trial/x');
  expect(toggle(all, 'gone', false)).toBe('a b trial trial/x');
  expect(toggle(all, 'trial/x', false)).toBe('a b gone gone/child');
});

test('a refresh keeps the choices, and clears the rows that another client has touched', async () => {
  const { edit, rows, all, review } = await setUpChanged();
  for (const path of ['/t/a', '/t/same', '/t/trial/x']) await edit.set(path, 'newer');
  const refreshed = (await review()).rows;
  expect([...preselectRows(refreshed, { rows, selected: all, isRefresh: true })]).toEqual(['b', 'gone', 'gone/child']);
  const changed = findChangedRows(refreshed, rows);
  expect([...changed]).toEqual(['a', 'same', 'trial/x']);
  expect(findChangedRows((await review()).rows, refreshed)).toEqual(new Set());
});

test.each(['none', 'loseReply', 'loseRequest'] as const)('the selection is one multi (fault: %s)', async (fault) => {
  const { simulation, apply, all, dump, saved } = await setUpChanged();
  const requests: string[] = [];
  simulation.beforeWrite = ({ type }) => Promise.resolve(requests.push(type) === 1 ? fault : 'none');
  const { job, isAtomic } = await apply(all);
  expect([isAtomic, requests]).toEqual([true, fault === 'loseRequest' ? ['multi', 'multi'] : ['multi']]);
  expect(job).toMatchObject({ state: 'done', counts: { create: 2, change: 2, remove: 2, leave: 0 } });
  expect(dump()).toEqual(saved);
});

test('a write just before the multi leaves everything unchanged, and nothing to undo', async () => {
  const { simulation, edit, apply, all, dump } = await setUpChanged();
  const expected = dump().set('/t/b', `newer ${OPEN_ACL_TEXT}`);
  simulation.beforeWrite = () => edit.set('/t/b', 'newer').then(() => 'none' as const);
  const { job } = await apply(all);
  expect(job).toMatchObject({ failure: { code: 'NothingWritten' }, resumable: false, operationId: null });
  expect(job.failure?.message).toContain('/t/b');
  expect(job.failure?.denial).toBeUndefined();
  expect(dump()).toEqual(expected);
});

test('a denied multi names the entries that would allow it', async () => {
  const { edit, review } = await setUp();
  await edit.set('/t/a');
  await edit.delete('/t/same');
  await edit.setAcl('/t', 'world:anyone:rwa,ip:10.0.0.0/8:c');
  const { job, isAtomic } = await (await review()).apply(new Set(['a', 'same']));
  expect([isAtomic, job.failure?.code]).toEqual([true, 'NothingWritten']);
  expect(job.failure?.denial?.text.text).toContain('The ACL of /t grants CREATE only to ip:10.0.0.0/8.');
});

test('a list that was cut creates the missing znodes after its end, and overwrites none of them', async () => {
  const { apply, dump } = await setUpChanged();
  const { job } = await apply(new Set(['a']), undefined, 1);
  expect(job.counts).toMatchObject({ change: 1, create: 2, remove: 0, leave: 1 });
  expect([dump().get('/t/b'), dump().has('/t/trial')]).toEqual([`new ${OPEN_ACL_TEXT}`, true]);
});

test('a source that changed after the preview does not overwrite the target', async () => {
  const { simulation, edit, restore, dump } = await setUp();
  await edit.set('/t/a');
  const from = { kind: 'live', connectionId: simulation.connectionId, path: '/t/a' } as const;
  const { apply } = await previewForReview(simulation, { ...restore, from, path: '/t/b' });
  await edit.set('/t/a', 'unseen');
  expect((await apply(new Set(['']), NO_MULTI)).job.counts).toMatchObject({ change: 0, leave: 1 });
  expect(dump().get('/t/b')).toBe(`old ${OPEN_ACL_TEXT}`);
});

test('a file that changed after the preview creates no znode with unseen data', async () => {
  const { simulation, edit, restore, dump, exportAgain } = await setUp();
  const { apply } = await previewForReview(simulation, {
    ...restore,
    from: { ...restore.from, below: 'a' },
    path: '/t/copy',
  });
  await edit.set('/t/a', 'unseen');
  await exportAgain();
  expect((await apply(new Set(['']))).job.failure?.code).toBe('NothingWritten');
  expect(dump().has('/t/copy')).toBe(false);
});

test('a znode that another client creates first is kept, even if it needed a temporary ACL', async () => {
  const { simulation, edit, review, dump, exportAgain } = await setUp();
  await edit.setAcl('/t/gone', 'world:anyone:rda');
  await exportAgain();
  for (const path of ['/t/gone/child', '/t/gone']) await edit.delete(path);
  const { apply } = await review();
  simulation.beforeWrite = () => edit.create('/t/gone', 'theirs').then(() => 'none' as const);
  await apply(new Set(['gone', 'gone/child']));
  expect(dump().get('/t/gone')).toBe(`theirs ${OPEN_ACL_TEXT}`);
});

test('a stopped job resumes with its selection', async () => {
  const { simulation, apply, dump } = await setUpChanged();
  const { connectionId } = simulation;
  const { id, auth } = (await simulation.call('profiles.list', {}))[0]!;
  const users = auth.map((each) => ({ id: each.id, scheme: each.scheme, user: each.user }));
  await simulation.call(
    'profiles.save',
    createProfileDraft({ id, auth: users, connectString: 'zk:2181', readOnly: true }),
  );
  const allowWrites = (allowed: boolean) => simulation.call('connections.allowWrites', { connectionId, allowed });
  await allowWrites(true);
  simulation.beforeWrite = () => allowWrites(false).then(() => 'loseRequest' as const);
  const expected = dump().set('/t/b', `old ${OPEN_ACL_TEXT}`);
  const { job } = await apply(new Set(['b']), NO_MULTI);
  expect(job).toMatchObject({ resumable: true, failure: { code: 'ReadOnlyConnection' } });
  simulation.beforeWrite = () => Promise.resolve('none');
  await allowWrites(true);
  await simulation.call('jobs.control', { jobId: job.jobId, action: 'resume' });
  await simulation.awaitJob(job);
  expect(dump()).toEqual(expected);
  expect(parseStoredJob(serializeStoredJob(job))?.work).toEqual(job.work);
});

test(
  'random changes before and after the preview: only selected and untouched znodes are restored',
  { tags: 'slow' },
  async () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= pickValueForRegularOrSoakRun({ regular: 40, soak: 1_000 }); seed++) {
      const choices = new RandomScenarioGenerator(seed);
      const paths = ['/t/a', '/t/a/a', '/t/a/b', '/t/b', '/t/b/a', '/t/c', '/t/d', '/t/d/a'];
      const { simulation, edit, review, dump, saved } = await setUp(paths.slice(0, 6));
      const disturb = async (times: number): Promise<void> => {
        for (let left = times; left > 0; left--) {
          const path = choices.pick(paths);
          const kind = choices.pick([
            'set',
            'set',
            'create',
            'create',
            'delete',
            'delete',
            'recreate',
            'setAcl',
          ] as const);
          const data = simulation.tree.get(path)?.data ?? '';
          if (kind === 'setAcl') await edit.setAcl(path, choices.uniqueAcl());
          else if (kind === 'recreate') await edit.delete(path).then(() => edit.create(path, data));
          else await edit[kind](path, choices.value());
        }
      };
      await disturb(10);
      const { rows, apply } = await review();
      const selected = setDifferencesSelected(
        rows,
        new Set(),
        rows.filter(() => choices.chance(70)),
        true,
      );
      const start = simulation.changes.length;
      await disturb(choices.pick([0, 1, 3]));
      const touched = simulation.changes.slice(start).map(({ path }) => path);
      const before = dump();
      const { job, isAtomic } = await apply(selected, choices.chance(30) ? NO_MULTI : undefined);
      const after = dump();
      const chosen = [...selected].map((path) => toAbsolutePath('/t', path));
      const isRefused = job.failure?.code === 'NothingWritten';
      seen.add(`${isAtomic} ${isRefused || job.counts.leave > 0}`);
      for (const path of paths) {
        const isRestored = after.get(path) === saved.get(path);
        const isKept = after.get(path) === before.get(path);
        const isDisturbed = touched.some((each) => each.startsWith(path) || path.startsWith(each));
        // A znode that was created and deleted again after the preview is still missing, as the user saw it.
        const isProtected = !chosen.includes(path) || isRefused || (touched.includes(path) && before.has(path));
        const isCorrect = isProtected ? isKept : isRestored || (isKept && isDisturbed && !isAtomic);
        expect(isCorrect, `seed ${seed}: ${path}`).toBe(true);
      }
    }
    expect(seen.size).toBe(4);
  },
);
