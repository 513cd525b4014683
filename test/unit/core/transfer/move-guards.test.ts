/** Tests what a move may delete if other clients write meanwhile, and after it is resumed. */
// @module-tag slow

import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { OPEN_ACL, Perms, type Acl } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import type { TransferJobDeps } from '#core/transfer/api.ts';
import { BATCHING_THRESHOLDS } from '#core/transfer/batching-thresholds.ts';
import {
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  listJobOutcomesForPath,
  MemoryAppendLog,
  runTransferJob,
  startTransferJob,
} from './engine-helpers.ts';

const WITHOUT_ADMIN: Acl[] = [{ perms: Perms.ALL & ~Perms.ADMIN, id: { scheme: 'world', id: 'anyone' } }];
const forApp = (hash: string): Acl => ({ perms: Perms.ALL, id: { scheme: 'digest', id: `app:${hash}` } });

type Change = (ensemble: FakeTransferEnsemble) => void;

function setUp() {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/a', '/a/x', '/a/y']) ensemble.put(path, 'v');
  const at = (path: string) => createLiveEnsembleSubtreeRef(ensemble.source(), path);
  const spec = { kind: 'move', from: at('/a'), to: at('/b'), policy: 'overwrite' } as const;
  /** Returns the job dependencies that call `act` once, when the job reaches a phase. */
  function atPhase(phase: string, act: Change): Partial<TransferJobDeps> {
    let hasActed = false;
    return {
      onProgress(progress) {
        if (hasActed || progress.phase !== phase) return;
        hasActed = true;
        act(ensemble);
      },
    };
  }
  return { ensemble, at, spec, atPhase, list: (path: string) => [...ensemble.dump(path).keys()] };
}

test.each<[string, Change]>([
  ['has another ACL', (ensemble) => ensemble.setAcl('/b/y', WITHOUT_ADMIN)],
  [
    'has an ACL that cannot be compared',
    (ensemble) => ['/a/y', '/b/y'].forEach((path) => ensemble.setAcl(path, [...WITHOUT_ADMIN, forApp(path)])),
  ],
  ['is unreadable', (ensemble) => ensemble.setAcl('/b/y', [forApp('hash')])],
])('a move deletes nothing if one copy %s when it is verified', async (_title, change) => {
  const { spec, atPhase, list } = setUp();
  const { end } = await runTransferJob(spec, {}, atPhase('verifying', change));
  expect(end.failure).toMatchObject({ code: 'MoveIncomplete', reason: { params: { nodes: 1, path: '/a/y' } } });
  expect(list('/a')).toEqual(['', 'x', 'y']);
});

test.each<[string, Change, string]>([
  ['gets another ACL', (ensemble) => ensemble.setAcl('/a/y', WITHOUT_ADMIN), 'leave changed'],
  ['loses its copy', (ensemble) => ensemble.remove('/b/y'), 'leave changed'],
  ['becomes ephemeral', (ensemble) => ensemble.put('/a/y', 'v', OPEN_ACL, CreateMode.EPHEMERAL), 'leave ephemeral'],
])('a move keeps a source znode that %s after the verification', async (_title, change, outcome) => {
  const { spec, atPhase, list } = setUp();
  const { end, items } = await runTransferJob(spec, {}, atPhase('removing', change));
  expect([end.state, list('/a')]).toEqual(['done', ['', 'y']]);
  expect(listJobOutcomesForPath(items, 'y')).toContain(outcome);
});

test.each([
  ['verifying', 'stopped'],
  ['removing', 'done'],
])('a move keeps a parent whose copy becomes unreadable while %s', async (phase, state) => {
  const { ensemble, spec, atPhase, list } = setUp();
  ensemble.put('/a/y/deep', 'v');
  const lock = () => ensemble.setAcl('/b/y', [forApp('hash')]);
  const { end } = await runTransferJob(spec, {}, atPhase(phase, lock));
  expect(end.state).toBe(state);
  expect(list('/a')).toContain('y');
});

test.each([
  ['stays', WITHOUT_ADMIN, ['', 'y']],
  ['is deleted', null, []],
])('after a lost connection, a source znode %s if it has got the ACL %j', async (_title, acl, left) => {
  const { ensemble, spec, list } = setUp();
  ensemble.setAcl('/a/y', OPEN_ACL);
  ensemble.fault = (operation) => {
    if (!ensemble.nodes.has('/b/y') || !['delete', 'multi'].includes(operation)) return null;

    ensemble.fault = () => null;
    if (acl !== null) ensemble.setAcl('/a/y', acl);
    return 'drop';
  };
  await runTransferJob(spec);
  expect(list('/a')).toEqual(left);
});

test.each([1, BATCHING_THRESHOLDS.deletesBeforeBatching + 200])(
  'a move keeps a parent that gets another ACL while its %i children are deleted',
  async (count) => {
    const { ensemble, spec, list } = setUp();
    for (let index = 0; index < count; index++) ensemble.put(`/a/y/n${index}`, 'v');
    ensemble.put('/a/z', 'v');
    ensemble.setAcl('/a/z', OPEN_ACL);
    ensemble.after = () => {
      if (ensemble.nodes.has('/a/x')) return;
      ensemble.after = () => undefined;
      ensemble.setAcl('/a/y', WITHOUT_ADMIN);
    };
    const { items } = await runTransferJob(spec);
    expect(list('/a')).toEqual(['', 'y']);
    expect(listJobOutcomesForPath(items, 'y')).toContain('leave changed');
  },
);

test.each([
  ['delete', []],
  ['move', ['']],
])('a resumed %s leaves %j if a parent has got another ACL while it was stopped', async (kind, left) => {
  const { ensemble, at, list, spec: move } = setUp();
  const spec = kind === 'move' ? move : ({ kind: 'delete', at: at('/a') } as const);
  for (let index = 0; index < 1_000; index++) ensemble.put(`/a/y/n${index}`, 'v');
  const log = new MemoryAppendLog();
  const first = startTransferJob(spec, {}, { log });
  // Without a checkpoint that defers the parent's deletion, the resumed job would read the parent again.
  const hasDeferredDeletion = () => log.lines.some((line) => line.includes('"act":"remove"'));
  ensemble.after = () => hasDeferredDeletion() && first.job.cancel();
  expect((await first.job.run()).state).toBe('cancelled');
  ensemble.after = () => undefined;
  ensemble.setAcl('/a', OPEN_ACL);

  await runTransferJob(spec, {}, { log });
  expect(list('/a')).toEqual(left);
});

test('a move leaves an ephemeral znode with its parent, and moves the others', async () => {
  const { ensemble, spec, list } = setUp();
  ensemble.put('/a/lock', 'v', OPEN_ACL, CreateMode.EPHEMERAL);
  const { end } = await runTransferJob(spec);
  expect([end.state, list('/a'), list('/b')]).toEqual(['done', ['', 'lock'], ['', 'x', 'y']]);
});

test('a move completes although an existing parent has empty data instead of null', async () => {
  const { ensemble, spec, list } = setUp();
  ensemble.set('/a', null);
  ensemble.put('/b', '');
  const { end } = await runTransferJob({ ...spec, policy: 'skip' });
  expect([end.state, list('/a')]).toEqual(['done', []]);
});

test.each([
  ['the root', '/', '/b', undefined, 'RootRefused'],
  ['a mapped system znode', '/', '/a', [{ from: 'zookeeper', to: 'moved' }], 'SystemPath'],
  ['a znode onto its parent', '/a/x', '/a', undefined, 'IntoItself'],
])('a move of %s is refused before its first write', async (_title, from, to, mappings, code) => {
  const { ensemble, at, spec } = setUp();
  ensemble.put('/a/x/deep');
  const before = ensemble.dump('/');
  const { end } = await runTransferJob({ ...spec, from: at(from), to: at(to), ...(mappings && { mappings }) });
  expect([end.failure?.code, ensemble.dump('/')]).toEqual([code, before]);
});

test.each([
  ['verifying', 'stopped', ['', 'x', 'y']],
  ['removing', 'done', ['', 'y']],
])('a move that is resumed while %s does not overwrite a newer value in the target', async (phase, state, source) => {
  const { ensemble, spec, atPhase, list } = setUp();
  const log = new MemoryAppendLog();
  const first = startTransferJob(spec, {}, { log, ...atPhase(phase, () => first.job.cancel()) });
  expect(await first.job.run()).toMatchObject({ state: 'cancelled', resumable: true });
  ensemble.set('/b/y', encodeUtf8('newer'));
  const { end } = await runTransferJob(spec, {}, { log });
  const data = ensemble.node('/b/y').data!;
  expect([end.state, list('/a'), decodeUtf8(data, 0, data.length)]).toEqual([state, source, 'newer']);
});

test('a move that is resumed during the copy also deletes the znodes before its checkpoint', async () => {
  const { ensemble, spec, atPhase, list } = setUp();
  // The copy writes a checkpoint after every 500 znodes.
  for (let index = 0; index < 510; index++) ensemble.put(`/a/n${index}`);
  const expected = list('/a');
  const log = new MemoryAppendLog();
  const first = startTransferJob(spec, {}, { log, ...atPhase('verifying', () => first.job.cancel()) });
  await first.job.run();
  // A crash at the end of the copy leaves the log without the checkpoint of the next phase.
  const lines = log.lines.filter((line) => !line.includes('"phase":"verifying"'));
  expect(lines.join()).toContain('"phase":"running","at":"n');
  const { end } = await runTransferJob(spec, {}, { log: new MemoryAppendLog(lines) });
  expect([end.state, list('/a'), list('/b')]).toEqual(['done', [], expected]);
});
