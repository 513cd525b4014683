/**
 * Tests that a deletion removes exactly the selected znodes that its preview showed. Also checks the reported result
 * and the History entry.
 */

import { describe, expect, test } from 'vitest';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import { Perms, type Acl } from '#core/model/acl.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import { createServiceHarness } from '../../shared/service/service-harness.ts';

const BOB_ONLY: Acl[] = [{ perms: Perms.ALL, id: { scheme: 'digest', id: 'bob:hash' } }];
const READ_ONLY: Acl[] = [{ perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } }, ...BOB_ONLY];

async function setUp(paths: readonly string[]) {
  const h = createServiceHarness();
  const connectionId = await h.open();
  for (const path of paths) h.ensemble.put(path, 'value');
  const target = { connectionId, path: '/jobs', jobId: 'job' };
  return {
    h,
    /** Builds the request that deletes these search results, with their current versions. */
    select: (...only: string[]) => ({
      only,
      descendants: false,
      expected: only.map((relative) => {
        const { czxid, version, aversion } = h.ensemble.node(`/jobs/${relative}`).stat;
        return { path: `/jobs/${relative}`, czxid, version, aversion };
      }),
    }),
    preview: (request: Partial<CommandParams<'node.deletePreview'>> = {}) =>
      h.call('node.deletePreview', { ...target, limit: 100, ...request }),
    run: ({ token }: { token: string }) => h.call('node.delete', { ...target, token }),
    remaining: () => [...h.ensemble.nodes.keys()].filter((path) => path.startsWith('/jobs/')).sort(),
    async recorded(): Promise<string[]> {
      const query = { profileId: null, path: null, below: true, from: 0, count: 1 };
      const [operation] = (await h.call('history.list', query)).operations;
      if (operation === undefined) return [];
      const { entries } = await h.call('history.entries', { operationId: operation.operationId, from: 0, count: 100 });
      return entries.map(({ path }) => path).sort();
    },
  };
}

describe('deleting search results', () => {
  const TREE = ['/jobs/done/old-1', '/jobs/done/old-2', '/jobs/done/fresh'];

  test('a result with an unselected child is skipped, and preview, progress and result agree', async () => {
    const { h, select, preview, run, remaining } = await setUp(TREE);
    const plan = await preview(select('done', 'done/old-1', 'done/old-2'));
    expect(plan).toMatchObject({ nodes: 2, selection: { blocked: ['/jobs/done'], canIncludeDescendants: true } });
    expect(await run(plan)).toMatchObject({ deleted: 2, leftCount: 0 });
    expect(h.emitted('node.progress').at(-1)).toMatchObject({ done: 2, total: 2 });
    expect(remaining()).toEqual(['/jobs/done', '/jobs/done/fresh']);
  });

  test('unselected descendants are named and deleted when the user opts in', async () => {
    const { select, preview, run, remaining } = await setUp(TREE);
    const plan = await preview({ ...select('done', 'done/old-1', 'done/old-2'), descendants: true });
    expect(plan).toMatchObject({ nodes: 4, selection: { unselected: 1, unselectedSample: ['/jobs/done/fresh'] } });
    expect(await run(plan)).toMatchObject({ deleted: 4 });
    expect(remaining()).toEqual([]);
  });

  test('a fully selected subtree is deleted, and so is a result below an unselected znode', async () => {
    const { select, preview, run, remaining } = await setUp(['/jobs/a/1', '/jobs/b/between/1']);
    await run(await preview(select('a/1', 'a', 'b', 'b/between/1')));
    expect(remaining()).toEqual(['/jobs/b', '/jobs/b/between']);
  });

  test.each([false, true])('changed results and their parent are skipped (descendants: %s)', async (descendants) => {
    const names = ['modified', 'recreated', 'gone', 'same'];
    const { h, select, preview, run, remaining } = await setUp(names.map((name) => `/jobs/done/${name}`));
    const selection = select('done', ...names.map((name) => `done/${name}`));
    h.ensemble.put('/jobs/done/modified', 'new');
    h.ensemble.remove('/jobs/done/recreated');
    h.ensemble.put('/jobs/done/recreated', 'value');
    h.ensemble.remove('/jobs/done/gone');
    const plan = await preview({ ...selection, descendants });
    const changed = ['/jobs/done/modified', '/jobs/done/recreated'];
    expect(plan).toMatchObject({ nodes: 1, selection: { changed, blocked: ['/jobs/done'], missing: 1 } });
    await run(plan);
    expect(remaining()).toEqual(['/jobs/done', ...changed]);
  });

  test('a child that is created after the preview survives, with its parent', async () => {
    const { h, select, preview, run, remaining, recorded } = await setUp(['/jobs/done/old']);
    const plan = await preview(select('done', 'done/old'));
    h.ensemble.put('/jobs/done/fresh');
    expect(await run(plan)).toMatchObject({ deleted: 1, leftCount: 1 });
    expect(remaining()).toEqual(['/jobs/done', '/jobs/done/fresh']);
    expect(await recorded()).toEqual(['/jobs/done/old']);
  });
});

describe('deletions and History', () => {
  test('the preview skips the znodes that cannot be saved, and their ancestors', async () => {
    const { h, preview } = await setUp(['/jobs/open']);
    h.ensemble.put('/jobs/unreadable', 'x', BOB_ONLY);
    h.ensemble.put('/jobs/masked', 'x', READ_ONLY);
    expect(await preview()).toMatchObject({ nodes: 1, unsavable: 2 });
  });

  test('a znode that becomes unreadable after the preview is not deleted', async () => {
    const { h, preview, run, remaining } = await setUp(['/jobs/a']);
    const plan = await preview();
    h.ensemble.nodes.set('/jobs/a', { ...h.ensemble.node('/jobs/a'), acl: BOB_ONLY });
    expect(await run(plan)).toMatchObject({ deleted: 0, leftCount: 2 });
    expect(remaining()).toEqual(['/jobs/a']);
  });

  test('a znode that another client deletes first is neither counted nor recorded', async () => {
    const { h, preview, run, recorded } = await setUp(['/jobs/a', '/jobs/b']);
    h.ensemble.before = (operation, path) => {
      if (operation === 'delete' && path === '/jobs/a') h.ensemble.remove(path);
    };
    expect(await run(await preview())).toMatchObject({ deleted: 2, alreadyGone: 1 });
    expect(await recorded()).toEqual(['/jobs', '/jobs/b']);
  });

  test('a znode that is absent when it is recorded and is then recreated is not deleted', async () => {
    const { h, preview, run, remaining } = await setUp(['/jobs/a', '/jobs/b']);
    const plan = await preview();
    h.ensemble.remove('/jobs/a');
    h.ensemble.before = (operation) => {
      if (operation === 'delete' && !h.ensemble.nodes.has('/jobs/a')) h.ensemble.put('/jobs/a', 'theirs');
    };
    await run(plan);
    expect(remaining()).toEqual(['/jobs/a']);
  });
});

describe('a deletion whose reply is lost', () => {
  const lost = () => new ConnectionLostError('the connection was lost', true);

  test.each([
    ['delete', ['a']],
    ['multi', ['a', 'b']],
  ])('a %s counts as done although another client recreates the znode', async (lostOp, only) => {
    const paths = only.map((name) => `/jobs/${name}`);
    const { h, preview, run, recorded } = await setUp(paths);
    const plan = await preview({ only });
    h.ensemble.before = (operation) => {
      if (operation !== lostOp) return;
      for (const path of paths) h.ensemble.remove(path);
      h.ensemble.put('/jobs/a', 'theirs');
      throw lost();
    };
    expect(await run(plan)).toMatchObject({ deleted: paths.length });
    expect(h.ensemble.nodes.has('/jobs/a')).toBe(true);
    expect(await recorded()).toEqual(paths);
  });

  test.each([
    ['/jobs', { deleted: 2, leftCount: 0, stopped: null }],
    ['/jobs/a', { deleted: 1, leftCount: 1, stopped: { code: 'ConnectionLoss' } }],
  ])('counts as stopped only if a znode remains (the server deleted up to %s)', async (last, outcome) => {
    const { h, preview, run } = await setUp(['/jobs/a']);
    const plan = await preview();
    h.ensemble.before = (operation, path) => {
      if (operation !== 'delete' || path === null) return;
      if (path.startsWith(last)) h.ensemble.remove(path);
      throw lost();
    };
    expect(await run(plan)).toMatchObject(outcome);
  });

  test('a multi that was not applied deletes and records nothing, although one of its znodes is gone', async () => {
    const { h, preview, run, recorded } = await setUp(['/jobs/a', '/jobs/b']);
    const plan = await preview({ only: ['a', 'b'] });
    h.ensemble.before = (operation) => {
      if (operation !== 'multi') return;
      h.ensemble.remove('/jobs/a');
      throw lost();
    };
    expect(await run(plan)).toMatchObject({ deleted: 0, alreadyGone: 1, left: [{ path: '/jobs/b' }] });
    expect(await recorded()).toEqual([]);
  });

  test('znodes that cannot be checked afterwards are reported as unconfirmed and stay in History', async () => {
    const { h, preview, run, recorded } = await setUp(['/jobs/a']);
    const plan = await preview({ only: ['a'] });
    h.ensemble.before = (operation) => {
      if (operation === 'delete' || operation === 'sync') throw lost();
    };
    expect(await run(plan)).toMatchObject({ deleted: 0, left: [], unconfirmed: ['/jobs/a'] });
    expect(await recorded()).toEqual(['/jobs/a']);
  });
});
