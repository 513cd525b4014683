/** Tests that a job reverts only its own writes when a hard quota refuses one. */

import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { READ_ACL } from '#core/model/acl.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { JobOptions } from '#core/transfer/api.ts';
import {
  AS_COMMAND,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  runTransferJob,
} from './engine-helpers.ts';

const BEFORE = 'b=old c=old extra=';

/** @param onRefusal Runs when the server refuses the last write. Without it, the quota is not enforced. */
function createEnsemble(onRefusal?: (ensemble: FakeTransferEnsemble) => void): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/s', '/t', '/t/extra', '/zookeeper/quota/t']) ensemble.put(path, '');
  ensemble.put('/zookeeper/quota/t/zookeeper_limits', 'count=-1,bytes=-1=;byteHardLimit=10;countHardLimit=-1');
  for (const name of ['a', 'a/child', 'b', 'c']) ensemble.put(`/s/${name}`, 'newer');
  for (const name of ['b', 'c']) ensemble.put(`/t/${name}`, 'old');

  const set = ensemble.set.bind(ensemble);
  ensemble.set = (path, data) => {
    if (path !== '/t/c' || onRefusal === undefined) return set(path, data);
    onRefusal(ensemble);
    throw new KeeperError(ErrorCode.QuotaExceeded, path);
  };
  return ensemble;
}

const describeTarget = (ensemble: FakeTransferEnsemble): string =>
  [...ensemble.nodes]
    .filter(([path]) => path.startsWith('/t/'))
    .map(([path, { data }]) => `${path.slice(3)}=${decodeUtf8(data ?? new Uint8Array())}`)
    .sort()
    .join(' ');

/** @param beforeWrites Runs once, after the job has saved the znodes for its undo. */
async function mirror(ensemble: FakeTransferEnsemble, options: Partial<JobOptions> = {}, beforeWrites?: () => void) {
  const source = ensemble.source();
  const sides = { from: createLiveEnsembleSubtreeRef(source, '/s'), to: createLiveEnsembleSubtreeRef(source, '/t') };
  const spec = { kind: 'write', ...sides, only: null, policy: 'overwrite', removeExtra: true } as const;

  const confirmed: string[] = [];
  let interfere = beforeWrites;
  const save = async (): Promise<void> => {
    interfere?.();
    interfere = undefined;
  };
  const before = { isArchive: true, save, confirm: (path: string) => void confirmed.push(path) } as const;
  const { end } = await runTransferJob(spec, { ...AS_COMMAND, accepts: [], ...options }, { before, patienceMs: 1 });
  return { end, confirmed };
}

test('a refused job reverts its writes, and neither counts nor records them', async () => {
  const ensemble = createEnsemble(() => undefined);
  const { end, confirmed } = await mirror(ensemble);
  expect([end.failure?.code, describeTarget(ensemble), confirmed]).toEqual(['NothingWritten', BEFORE, []]);
  expect(end.failure?.message).toMatch(/\/t\/c.*undone its 3 writes/);
  expect(end.progress.counts).toMatchObject({ create: 0, change: 0, remove: 0, fail: 1 });
});

test('values grow one at a time, so that none is written after the refused one', async () => {
  const ensemble = createEnsemble(() => undefined);
  ensemble.put('/s/d', 'newer');
  ensemble.put('/t/d', 'old');
  await mirror(ensemble);
  expect(ensemble.node('/t/d').version).toBe(0);
});

test('a quota that is not enforced lets the job finish in steps', async () => {
  const ensemble = createEnsemble();
  const { end } = await mirror(ensemble);
  expect([end.state, end.atomicity]).toEqual(['done', 'quota']);
  expect(describeTarget(ensemble)).toBe('a/child=newer a=newer b=newer c=newer');
  expect(end.progress.counts).toMatchObject({ create: 2, change: 2, remove: 1, same: 1 });
});

test('a job that keeps going keeps its writes', async () => {
  const ensemble = createEnsemble(() => undefined);
  const { end } = await mirror(ensemble, { accepts: ['writeFails'] });
  expect([end.state, describeTarget(ensemble)]).toEqual(['done', 'a/child=newer a=newer b=newer c=old extra=']);
});

test('a job that replaces more data than it may hold in memory keeps its writes', async () => {
  const ensemble = createEnsemble(() => undefined);
  const large = new Uint8Array(1_000_000);
  for (let index = 0; index < 70; index++) {
    ensemble.put(`/s/large${index}`, '');
    ensemble.put(`/t/large${index}`, large);
  }
  const { end } = await mirror(ensemble, { accepts: ['erasesData', 'valueEmptied'] });
  expect([end.state, end.atomicity]).toEqual(['done', 'size']);
});

function recreate(ensemble: FakeTransferEnsemble, path: string, version: number): void {
  ensemble.remove(path);
  ensemble.put(path, 'theirs');
  ensemble.node(path).version = version;
}

test.each<[string, (ensemble: FakeTransferEnsemble) => void, string[], string]>([
  ['updated a value', (each) => each.set('/t/b', encodeUtf8('theirs')), ['/t/b'], 'b=theirs'],
  ['recreated an updated znode', (each) => recreate(each, '/t/b', 1), ['/t/b'], 'b=theirs'],
  ['set the ACL of an updated znode', (each) => void each.node('/t/b').aversion++, ['/t/b'], 'b=newer'],
  ['added a child', (each) => each.put('/t/a/theirs', ''), ['/t/a'], 'a/theirs= a=newer b=old'],
  [
    'updated a new znode',
    (each) => each.set('/t/a/child', encodeUtf8('theirs')),
    ['/t/a', '/t/a/child'],
    'a/child=theirs a=newer b=old',
  ],
  [
    'recreated a new znode',
    (each) => recreate(each, '/t/a/child', 0),
    ['/t/a', '/t/a/child'],
    'a/child=theirs a=newer b=old',
  ],
  [
    'set the ACL of a new znode',
    (each) => each.setAcl('/t/a/child', READ_ACL),
    ['/t/a', '/t/a/child'],
    'a/child=newer a=newer b=old',
  ],
])('if another client has %s, its change stays and the job names its own write', async (_, change, kept, target) => {
  const ensemble = createEnsemble(change);
  const { end, confirmed } = await mirror(ensemble);
  expect([end.failure?.code, end.resumable, confirmed]).toEqual(['PartlyUndone', false, kept]);
  expect(end.failure?.message).toContain(`: ${kept.join(', ')}.`);
  expect(describeTarget(ensemble)).toBe(`${target} c=old extra=`);
});

test('a write that another client has made first is not reverted', async () => {
  const ensemble = createEnsemble(() => undefined);
  let isMade = false;
  ensemble.after = (operation) => {
    if (operation !== 'create' || isMade) return;
    isMade = true;
    ensemble.set('/t/b', encodeUtf8('newer'));
  };
  const { end } = await mirror(ensemble);
  expect([end.failure?.code, describeTarget(ensemble)]).toEqual(['NothingWritten', 'b=newer c=old extra=']);
  expect(end.progress.counts).toMatchObject({ create: 0, change: 0 });
});

test('a value that another client has written before the job is the one that it restores', async () => {
  const ensemble = createEnsemble(() => undefined);
  const { end } = await mirror(ensemble, {}, () => ensemble.set('/t/b', encodeUtf8('own')));
  expect([end.failure?.code, describeTarget(ensemble)]).toEqual(['NothingWritten', 'b=own c=old extra=']);
});

test.each(['delete', 'setData'])('a reversal with %s survives a lost reply', async (lost) => {
  const ensemble = createEnsemble((each) => {
    each.fault = (operation, _path, session) => {
      if (operation !== lost) return null;
      each.fault = () => null;
      session.cut(1);
      return 'drop';
    };
  });
  const { end } = await mirror(ensemble);
  expect([end.failure?.code, describeTarget(ensemble)]).toEqual(['NothingWritten', BEFORE]);
  expect(ensemble.node('/t/b').version).toBe(2);
});

test('if the connection keeps failing during the reversal, the writes stay recorded', { tags: 'slow' }, async () => {
  const ensemble = createEnsemble(
    (each) => void (each.fault = (operation) => (operation === 'delete' ? 'drop' : null)),
  );
  const { end, confirmed } = await mirror(ensemble);
  expect([end.state, confirmed]).toEqual(['stopped', ['/t/a', '/t/a/child', '/t/b']]);
  expect(end.unknownWrites?.writes).toEqual([{ action: 'remove', path: '/t/a/child' }]);
});
