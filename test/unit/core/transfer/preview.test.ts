/**
 * Tests that a preview predicts the real run: which znodes are affected, what happens to them, and how the job ends.
 */

import { describe, expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom, type Random } from '#core/base/random.ts';
import type { Acl, Id } from '#core/model/acl.ts';
import { CONFLICT_POLICIES, type JobNodeResult, type ConflictPolicy, type JobSpec } from '#core/transfer/api.ts';
import { addRandomTree, createLiveEnsembleSubtreeRef, runTransferJob } from './engine-helpers.ts';
import { FakeTransferEnsemble } from './fake-transfer-ensemble.ts';

const EMPTY = new Uint8Array(0);
const READ_ONLY: readonly Acl[] = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }];

/** The tests use the super user, because a preview cannot predict what the server will deny. */
const SUPER_USER: readonly Id[] = [{ scheme: 'super', id: '' }];

const createCopy = (ensemble: FakeTransferEnsemble, policy: ConflictPolicy, removeExtra = false): JobSpec => ({
  kind: 'write',
  from: createLiveEnsembleSubtreeRef(ensemble.source({ ids: SUPER_USER }), '/a'),
  to: createLiveEnsembleSubtreeRef(ensemble.source({ ids: SUPER_USER }), '/b'),
  policy,
  removeExtra,
  only: null,
});
const createMove = (ensemble: FakeTransferEnsemble, policy: ConflictPolicy): JobSpec => ({
  kind: 'move',
  from: createLiveEnsembleSubtreeRef(ensemble.source({ ids: SUPER_USER }), '/a'),
  to: createLiveEnsembleSubtreeRef(ensemble.source({ ids: SUPER_USER }), '/b'),
  policy,
});

/**
 * Formats a job's per-znode results for comparison. Unchanged znodes are omitted, because a preview reports them and a
 * real run does not.
 */
const formatItems = (items: readonly JobNodeResult[]): string[] =>
  items
    .filter(({ action }) => action !== 'same')
    .map(({ path, action, reason, differences }) => `${path} ${action} ${reason ?? ''} ${differences.join()}`)
    .sort();

/** Creates two mostly identical random trees at /a and /b. */
function createSimilarTrees(seed: number): FakeTransferEnsemble {
  const random = createSeededRandom(seed);
  const ensemble = new FakeTransferEnsemble(random);
  addRandomTree(ensemble, random, '/a', 60);
  ensemble.put('/b', ensemble.node('/a').data);
  for (const path of [...ensemble.nodes.keys()].filter((candidate) => candidate.startsWith('/a/')).sort())
    copyOne(ensemble, random, path);
  return ensemble;
}

function copyOne(ensemble: FakeTransferEnsemble, random: Random, path: string): void {
  const { data, acl, mode, owner } = ensemble.node(path);
  const to = `/b${path.slice(2)}`;
  if (owner !== 0n || randomIntBelow(random, 4) === 0 || !ensemble.nodes.has(to.slice(0, to.lastIndexOf('/')))) return;
  ensemble.put(
    to,
    randomIntBelow(random, 25) === 0 ? 'theirs' : data,
    randomIntBelow(random, 25) === 0 ? READ_ONLY : acl,
    mode,
  );
}

describe.each(CONFLICT_POLICIES)('with the policy %s', (policy) => {
  test('a copy does what its preview predicted', { tags: 'slow' }, async () => {
    const ends = new Set<string>();
    for (let seed = 1; seed <= 12; seed++) {
      const ensemble = createSimilarTrees(seed);
      const before = ensemble.dump('/');
      const preview = await runTransferJob(createCopy(ensemble, policy, seed % 2 === 0), { dryRun: true });
      expect(ensemble.dump('/')).toEqual(before);
      const run = await runTransferJob(createCopy(ensemble, policy, seed % 2 === 0));
      expect(formatItems(run.items), `seed ${seed}`).toEqual(formatItems(preview.items));
      expect(run.end.progress.counts, `seed ${seed}`).toEqual(preview.end.progress.counts);
      expect([run.end.state, run.end.failure?.message]).toEqual([preview.end.state, preview.end.failure?.message]);
      ends.add(run.end.state);
    }
    expect([...ends].sort()).toEqual(policy === 'stop' ? ['done', 'stopped'] : ['done']);
  });

  test('a move ends as its preview predicted', { tags: 'slow' }, async () => {
    for (let seed = 1; seed <= 12; seed++) {
      const ensemble = createSimilarTrees(seed);
      const preview = await runTransferJob(createMove(ensemble, policy), { dryRun: true });
      const run = await runTransferJob(createMove(ensemble, policy));
      const summarizeEnd = ({ end }: typeof run): unknown => [
        end.state,
        end.failure?.code,
        end.failure?.message.replace(/ (would not be|was not|would be|is|are) /g, ' - '),
      ];
      expect(summarizeEnd(run), `seed ${seed}`).toEqual(summarizeEnd(preview));
      expect(run.end.progress.counts.create, `seed ${seed}`).toBe(preview.end.progress.counts.create);
    }
  });

  test.each([
    ['null', null, EMPTY],
    ['empty data', EMPTY, null],
  ])('a target parent with %s counts as equal to the source parent', async (_what, targetData, sourceData) => {
    const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
    ensemble.put('/a', sourceData);
    ensemble.put('/a/folder', sourceData);
    for (let n = 0; n < 20; n++) ensemble.put(`/a/folder/${n}`, 'v');
    ensemble.put('/b', targetData);
    ensemble.put('/b/folder', targetData);
    const preview = await runTransferJob(createCopy(ensemble, policy), { dryRun: true });
    expect(preview.end).toMatchObject({ state: 'done', progress: { counts: { create: 20, fail: 0, leave: 0 } } });
    const copied = await runTransferJob(createCopy(ensemble, policy));
    expect(copied.end).toMatchObject({ state: 'done', progress: { counts: { create: 20, fail: 0, leave: 0 } } });
    const moved = await runTransferJob(createMove(ensemble, policy));
    expect(moved.end).toMatchObject({ state: 'done', failure: null });
    expect(ensemble.nodes.has('/a')).toBe(false);
    expect([...ensemble.dump('/b').keys()]).toHaveLength(22);
  });
});

test.each<[string, (ensemble: FakeTransferEnsemble) => void, string]>([
  ['data', (ensemble) => ensemble.set('/b', Uint8Array.of(1)), '/b already exists with different data'],
  ['an ACL', (ensemble) => ensemble.setAcl('/b', READ_ONLY), '/b already exists with a different ACL'],
  [
    'both',
    (ensemble) => {
      ensemble.set('/b', Uint8Array.of(1));
      ensemble.setAcl('/b', READ_ONLY);
    },
    '/b already exists with different data and a different ACL',
  ],
])(
  'with the policy "stop", the preview reports that a difference in %s of the root ends the job',
  async (_what, change, message) => {
    const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
    for (const path of ['/a', '/a/x', '/b']) ensemble.put(path, 'v');
    change(ensemble);
    const { end, items } = await runTransferJob(createCopy(ensemble, 'stop'), { dryRun: true });
    expect(end).toMatchObject({
      state: 'stopped',
      resumable: false,
      failure: { code: 'Exists', message },
      progress: { counts: { create: 0, fail: 1 } },
    });
    expect(formatItems(items)).toHaveLength(1);
  },
);

test('null data and empty data differ on a leaf', async () => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/a', '/b']) ensemble.put(path, 'v');
  ensemble.put('/a/leaf', EMPTY);
  ensemble.put('/b/leaf', null);
  expect((await runTransferJob(createCopy(ensemble, 'stop'))).end).toMatchObject({
    state: 'stopped',
    failure: { code: 'Exists' },
  });
});
