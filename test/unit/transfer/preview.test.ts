/** A preview says what the run does: which nodes, what becomes of them, and where it ends. */

import { describe, expect, test } from 'vitest';
import { below, seededRandom, type Random } from '../../../src/core/base/random.ts';
import type { Acl, Id } from '../../../src/core/model/acl.ts';
import { POLICIES, type JobItem, type Policy, type Work } from '../../../src/core/transfer/api.ts';
import { growTree, liveAt, runJob } from './engine-support.ts';
import { FakeKeeper } from './fake-keeper.ts';

const EMPTY = new Uint8Array(0);
const READ_ONLY: readonly Acl[] = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }];

/** What the servers forbid is only seen by trying. */
const ALL: readonly Id[] = [{ scheme: 'super', id: '' }];

const write = (keeper: FakeKeeper, policy: Policy, removeExtra = false): Work => ({
  kind: 'write',
  from: liveAt(keeper.source({ ids: ALL }), '/a'),
  to: liveAt(keeper.source({ ids: ALL }), '/b'),
  policy,
  removeExtra,
  only: null,
});
const move = (keeper: FakeKeeper, policy: Policy): Work => ({
  kind: 'move',
  from: liveAt(keeper.source({ ids: ALL }), '/a'),
  to: liveAt(keeper.source({ ids: ALL }), '/b'),
  policy,
});

/** What was told of nodes but those that are the same, of which only a preview tells. */
const told = (items: readonly JobItem[]): string[] =>
  items
    .filter(({ action }) => action !== 'same')
    .map(({ path, action, reason, differences }) => `${path} ${action} ${reason ?? ''} ${differences.join()}`)
    .sort();

/** Two trees of which most is the same, by a seed. */
function alike(seed: number): FakeKeeper {
  const random = seededRandom(seed);
  const keeper = new FakeKeeper(random);
  growTree(keeper, random, '/a', 60);
  keeper.put('/b', keeper.node('/a').data);
  for (const path of [...keeper.nodes.keys()].filter((each) => each.startsWith('/a/')).sort())
    copyOne(keeper, random, path);
  return keeper;
}

function copyOne(keeper: FakeKeeper, random: Random, path: string): void {
  const { data, acl, mode, owner } = keeper.node(path);
  const to = `/b${path.slice(2)}`;
  if (owner !== 0n || below(random, 4) === 0 || !keeper.nodes.has(to.slice(0, to.lastIndexOf('/')))) return;
  keeper.put(to, below(random, 25) === 0 ? 'theirs' : data, below(random, 25) === 0 ? READ_ONLY : acl, mode);
}

describe.each(POLICIES)('with the policy %s', (policy) => {
  test('a copy does what its preview said', async () => {
    const ends = new Set<string>();
    for (let seed = 1; seed <= 12; seed++) {
      const keeper = alike(seed);
      const before = keeper.dump('/');
      const preview = await runJob(write(keeper, policy, seed % 2 === 0), { dryRun: true });
      expect(keeper.dump('/')).toEqual(before);
      const run = await runJob(write(keeper, policy, seed % 2 === 0));
      expect(told(run.items), `seed ${seed}`).toEqual(told(preview.items));
      expect(run.end.progress.counts, `seed ${seed}`).toEqual(preview.end.progress.counts);
      expect([run.end.state, run.end.failure?.message]).toEqual([preview.end.state, preview.end.failure?.message]);
      ends.add(run.end.state);
    }
    expect([...ends].sort()).toEqual(policy === 'stop' ? ['done', 'stopped'] : ['done']);
  });

  test('a move ends as its preview said', async () => {
    for (let seed = 1; seed <= 12; seed++) {
      const keeper = alike(seed);
      const preview = await runJob(move(keeper, policy), { dryRun: true });
      const run = await runJob(move(keeper, policy));
      const seen = ({ end }: typeof run): unknown => [
        end.state,
        end.failure?.code,
        end.failure?.message.replace(/ (would not be|are not|would be|was) /g, ' - '),
      ];
      expect(seen(run), `seed ${seed}`).toEqual(seen(preview));
      expect(run.end.progress.counts.create, `seed ${seed}`).toBe(preview.end.progress.counts.create);
    }
  });

  test.each([
    ['null', null, EMPTY],
    ['empty data', EMPTY, null],
  ])('a folder that has %s there does not matter', async (_what, there, here) => {
    const keeper = new FakeKeeper(seededRandom(1));
    keeper.put('/a', here);
    keeper.put('/a/folder', here);
    for (let n = 0; n < 20; n++) keeper.put(`/a/folder/${n}`, 'v');
    keeper.put('/b', there);
    keeper.put('/b/folder', there);
    const preview = await runJob(write(keeper, policy), { dryRun: true });
    expect(preview.end).toMatchObject({ state: 'done', progress: { counts: { create: 20, fail: 0, leave: 0 } } });
    const copied = await runJob(write(keeper, policy));
    expect(copied.end).toMatchObject({ state: 'done', progress: { counts: { create: 20, fail: 0, leave: 0 } } });
    const moved = await runJob(move(keeper, policy));
    expect(moved.end).toMatchObject({ state: 'done', failure: null });
    expect(keeper.nodes.has('/a')).toBe(false);
    expect([...keeper.dump('/b').keys()]).toHaveLength(22);
  });
});

test.each<[string, (keeper: FakeKeeper) => void, string]>([
  ['data', (keeper) => keeper.set('/b', Uint8Array.of(1)), '/b is there already, and its data differs'],
  ['an ACL', (keeper) => keeper.setAcl('/b', READ_ONLY), '/b is there already, and its ACL differs'],
  [
    'both',
    (keeper) => {
      keeper.set('/b', Uint8Array.of(1));
      keeper.setAcl('/b', READ_ONLY);
    },
    '/b is there already, and its data and its ACL differ',
  ],
])('stop says in the preview that %s of the root ends the job', async (_what, change, message) => {
  const keeper = new FakeKeeper(seededRandom(1));
  for (const path of ['/a', '/a/x', '/b']) keeper.put(path, 'v');
  change(keeper);
  const { end, items } = await runJob(write(keeper, 'stop'), { dryRun: true });
  expect(end).toMatchObject({
    state: 'stopped',
    resumable: false,
    failure: { code: 'Exists', message },
    progress: { counts: { create: 0, fail: 1 } },
  });
  expect(told(items)).toHaveLength(1);
});

test('a leaf with null data is not one with empty data', async () => {
  const keeper = new FakeKeeper(seededRandom(1));
  for (const path of ['/a', '/b']) keeper.put(path, 'v');
  keeper.put('/a/leaf', EMPTY);
  keeper.put('/b/leaf', null);
  expect((await runJob(write(keeper, 'stop'))).end).toMatchObject({ state: 'stopped', failure: { code: 'Exists' } });
});
