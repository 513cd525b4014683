/** After a lost reply, a job applies each write at most once, and its journal has the state from before the job. */

import { expect, test } from 'vitest';
import { encodeUtf8 } from '../../../src/core/base/text.ts';
import { OPEN_ACL } from '../../../src/core/model/acl.ts';
import type { Work } from '../../../src/core/transfer/api.ts';
import { ALONE_FIRST } from '../../../src/core/transfer/write/create-groups.ts';
import { acl, ALICE, copyWork, createKeeper, dataAt } from './acl-support.ts';
import { itemsAt, liveAt, runJob } from './engine-support.ts';
import type { FakeKeeper } from './fake-keeper.ts';

/** Applies the next request of this kind, drops its reply, and then calls `interfere`. */
function loseReply(keeper: FakeKeeper, operation: string, interfere: () => void = () => undefined, skip = 0): void {
  let seen = 0;
  keeper.fault = (current, _path, session) => {
    if (current !== operation || seen++ !== skip) return null;
    session.cut(Infinity);
    interfere();
    return 'cut';
  };
}

test.each(['auth::cdrwa', 'auth::r', 'digest:bob:hash:cdrwa'])('setAcl %s is written only once', async (entry) => {
  const keeper = createKeeper({ '/t': 'v' });
  for (let i = 0; i < 10; i++) keeper.put(`/t/n${i}`);
  loseReply(keeper, 'setACL', undefined, 3);
  const at = liveAt(keeper.source({ ids: [ALICE] }), '/t');
  const { end, images } = await runJob({ kind: 'setAcl', at, acl: acl(entry), mode: 'replace' });
  expect(end.progress.counts).toMatchObject({ change: 11, leave: 0, fail: 0 });
  expect(images.map((image) => image.acl)).toEqual(Array.from({ length: 11 }, () => OPEN_ACL));
  expect(images.map(({ path }) => keeper.node(path).aversion)).toEqual(images.map(() => 1));
});

test('a repeated setAcl with an auth entry finds nothing to change', async () => {
  const keeper = createKeeper({ '/t': 'v' });
  const at = liveAt(keeper.source({ ids: [ALICE] }), '/t');
  const work: Work = { kind: 'setAcl', at, acl: acl('auth::cdrwa'), mode: 'replace' };
  await runJob(work);
  expect((await runJob(work)).end.progress.counts).toMatchObject({ same: 1, change: 0 });
});

test.each([
  ['setData', { '/a': 'old' }],
  ['create', {}],
])('a lost %s is not repeated over a later write of another client', async (operation, nodes) => {
  const target = createKeeper(nodes);
  loseReply(target, operation, () => target.set('/a', encodeUtf8('theirs')));
  const work = copyWork(createKeeper({ '/a': 'ours' }), target.source(), { policy: 'overwrite' });
  const { items, images } = await runJob(work);
  expect(dataAt(target, '/a')).toBe('theirs');
  expect(itemsAt(items, '')).toEqual(['leave changed']);
  expect(images.map(({ action }) => action)).toEqual([operation]);
});

test('a lost create that locks the session out is counted and recorded', async () => {
  const target = createKeeper();
  loseReply(target, 'create');
  const { items, images } = await runJob(copyWork(createKeeper({ '/a': 'v digest:bob:hash:cdrwa' }), target.source()));
  expect(itemsAt(items, '')).toEqual(['create']);
  expect(images.map(({ stat }) => stat.czxid)).toEqual([target.node('/a').czxid]);
});

test('data that was written stays in the journal when its ACL meets a conflict', async () => {
  const target = createKeeper({ '/a': 'old' });
  const source = createKeeper({ '/a': 'new world:anyone:rwa' });
  const { czxid, mzxid } = target.node('/a');
  Object.assign(source.node('/a'), { czxid, mzxid });
  target.after = (operation) => void (operation === 'setData' && target.setAcl('/a', OPEN_ACL));
  const withdrawn: string[] = [];
  const before = { keep: () => Promise.resolve(), withdraw: (_path: string, action: string) => withdrawn.push(action) };
  await runJob(copyWork(source, target.source(), { policy: 'unchanged' }), {}, { before });
  expect([dataAt(target, '/a'), withdrawn]).toEqual(['new', []]);
});

test('every created znode is recorded with its czxid, also in a multi whose reply is lost', async () => {
  const source = createKeeper({ '/a': 'v' });
  for (let i = 0; i < ALONE_FIRST + 600; i++) source.put(`/a/n${i}`);
  const target = createKeeper();
  loseReply(target, 'multi', undefined, 5);
  const { images } = await runJob(copyWork(source, target.source()));
  expect(target.requests.get('multi')).toBeGreaterThan(0);
  expect(images).toHaveLength(ALONE_FIRST + 601);
  expect(images.filter(({ path, stat }) => stat.czxid !== target.node(path).czxid)).toEqual([]);
});
