/** Tests what a review tells an operator who has no ADMIN permission, and from whom the server hides digest hashes. */

import { expect, test } from 'vitest';
import { parseStoredJob, serializeStoredJob } from '../../src/app/jobs/service/job-record.ts';
import { preselectRows, type ReviewRow } from '../../src/app/compare/view/review/review-selection.ts';
import { encodeUtf8 } from '../../src/core/base/utf8.ts';
import { formatAcl } from '../../src/core/model/acl.ts';
import { CreateMode } from '../../src/core/model/create-mode.ts';
import { markOmittedZnodes } from '../../src/core/transfer/omitted-znodes.ts';
import type { NodeRecord } from '../../src/core/transfer/record.ts';
import { ALICE_DIGEST_ID, BOB_DIGEST_ID, OPEN_ACL_TEXT, parseAclList } from './undo/choices.ts';
import { previewForReview } from './undo/review.ts';
import { UndoSimulation } from './undo/world.ts';

/** Bob is the application, and Alice is the operator. */
const LOCKED = `${BOB_DIGEST_ID}:cdrwa,world:anyone:r`;
const PRIVATE = `${BOB_DIGEST_ID}:cdrwa`;
const SHARED = `${BOB_DIGEST_ID}:cdrwa,${ALICE_DIGEST_ID}:cdrw`;
const NO_MULTI = 1;

const summarize = (rows: readonly ReviewRow[]): string[] =>
  rows.map(({ path, action, differences, reason, warnings = [] }) =>
    [path, action, ...differences, reason ?? [], warnings].flat().join(' '),
  );

/** Creates the znodes with these ACLs, and takes a snapshot of /t. */
async function setUp(acls: Record<string, string>) {
  const simulation = await UndoSimulation.start();
  const { connectionId, other } = simulation;
  const edit = {
    create: (path: string, acl = OPEN_ACL_TEXT, mode: CreateMode = CreateMode.PERSISTENT) =>
      simulation.run(other.create(path, encodeUtf8('old'), { acl: parseAclList(acl), mode })),
    set: (path: string) => simulation.run(other.setData(path, encodeUtf8('new'), -1)),
    setAcl: (path: string, acl: string) => simulation.run(other.setACL(path, parseAclList(acl), -1)),
    delete: (path: string) => simulation.run(other.delete(path, -1)),
  };
  for (const [path, acl] of Object.entries({ '/t': OPEN_ACL_TEXT, ...acls })) await edit.create(path, acl);
  const target = { connectionId, path: '/t', ephemerals: false, acl: true };
  const from = { kind: 'file', file: '/exports/t.jsonl', below: '' } as const;
  const work = { kind: 'export', ...target, file: from.file, compression: 'none', overwriteFile: true } as const;
  const snapshot = await simulation.awaitJob(await simulation.call('jobs.read', { work, dryRun: false }));
  const restore = { kind: 'write', from, ...target, policy: 'overwrite', removeExtra: true, only: null } as const;
  const live = (path: string) => ({ kind: 'live', connectionId, path }) as const;
  const review = (options = {}) => previewForReview(simulation, { ...restore, ...options });
  return { simulation, edit, snapshot, target, live, review };
}

test('a snapshot says which ACLs it cannot restore, also in its stored record', async () => {
  const { snapshot } = await setUp({ '/t/a': LOCKED, '/t/b': OPEN_ACL_TEXT });
  expect(snapshot.warnings).toEqual([{ kind: 'aclNotSaved', count: 1, paths: ['/t/a'] }]);
  expect(parseStoredJob(serializeStoredJob(snapshot))?.warnings).toEqual(snapshot.warnings);
});

test('an opened ACL is a difference, and an ACL with hidden hashes is not called identical', async () => {
  const { edit, review } = await setUp({ '/t/a': LOCKED, '/t/b': LOCKED });
  await edit.setAcl('/t/a', `${BOB_DIGEST_ID}:cdrwa,${OPEN_ACL_TEXT}`);
  const { rows, job } = await review();
  expect(summarize(rows)).toEqual(['a leave acl aclMasked']);
  expect(job.warnings).toEqual([{ kind: 'aclNotCompared', count: 1, paths: ['/t/b'] }]);
  expect((await review({ policy: 'stop', removeExtra: false })).job.state).toBe('done');
});

test('data is not preselected if the ACL differs too and cannot be written', async () => {
  const { edit, review } = await setUp({ '/t/a': LOCKED, '/t/b': SHARED, '/t/c': SHARED });
  for (const path of ['/t/a', '/t/b', '/t/c']) await edit.set(path);
  for (const path of ['/t/a', '/t/c']) await edit.setAcl(path, OPEN_ACL_TEXT);
  const { rows } = await review();
  expect(summarize(rows)).toEqual([
    'a change data aclMasked aclNotCopied',
    'b change data aclMasked',
    'c fail data acl wouldExpose',
  ]);
  expect([...preselectRows(rows)]).toEqual(['b']);
});

test('a deleted znode whose ACL cannot be written is not preselected, and gets the ACL that is shown', async () => {
  const { simulation, edit, review } = await setUp({ '/t/a': LOCKED });
  await edit.delete('/t/a');
  const { rows, apply } = await review();
  const substitute = `world:anyone:r,${ALICE_DIGEST_ID}:cdrwa`;
  expect(summarize(rows)).toEqual(['a create aclMasked aclNotCopied']);
  expect([rows[0]?.review?.acl?.map(formatAcl).join(), preselectRows(rows).size]).toEqual([substitute, 0]);
  await apply(new Set(['a']));
  expect(simulation.tree.get('/t/a')?.acl).toBe(substitute);
});

test('a new child is a difference even if its parent changed during an incomplete export', async () => {
  const record = (path: string, czxid: bigint, changed = false) =>
    ({ path, stat: { czxid, ctime: 1n, pzxid: 5n }, changed }) as NodeRecord;
  async function* pairs() {
    yield [
      { path: '', a: record('', 1n, true), b: record('', 1n) },
      { path: 'during', a: null, b: record('during', 9n) },
      { path: 'later', a: null, b: record('later', 10n) },
    ];
  }
  const unknown: string[] = [];
  for await (const batch of markOmittedZnodes(pairs(), 'a', { paths: new Set(['']), endZxid: 9n }))
    unknown.push(...batch.filter(({ a }) => a !== null && 'left' in a).map(({ path }) => path));
  expect(unknown).toEqual(['during']);
});

test('an unreadable znode hides no znode that was created since, and is never offered for deletion', async () => {
  const { simulation, edit, review } = await setUp({
    '/t/dir': OPEN_ACL_TEXT,
    '/t/later': PRIVATE,
    '/t/vault': PRIVATE,
  });
  for (const path of ['/t/dir/new', '/t/new']) await edit.create(path);
  await edit.setAcl('/t/later', OPEN_ACL_TEXT);
  const { rows, job, apply } = await review();
  expect(summarize(rows)).toEqual([
    'dir/new remove',
    'later leave notExported',
    'new remove',
    'vault leave unreadable',
  ]);
  expect(job.warnings).toEqual([
    { kind: 'lacksUnreadable', count: 1, paths: ['/t'] },
    { kind: 'childrenNotCompared', count: 1, paths: ['/t'] },
  ]);
  await apply(new Set(['dir/new', 'new']));
  expect([...simulation.tree.keys()].filter((path) => path.startsWith('/t/'))).toEqual([
    '/t/dir',
    '/t/later',
    '/t/vault',
  ]);
});

test('the children of a znode that has become unreadable are compared, and not called deleted', async () => {
  const { edit, review } = await setUp({
    '/t/a': OPEN_ACL_TEXT,
    '/t/a/edited': OPEN_ACL_TEXT,
    '/t/a/same': OPEN_ACL_TEXT,
  });
  await edit.set('/t/a/edited');
  await edit.setAcl('/t/a', PRIVATE);
  expect(summarize((await review()).rows)).toEqual(['a leave unreadable', 'a/edited change data']);
});

test('an open znode that is restored or copied into a locked subtree is not preselected', async () => {
  const acls = { '/t/db': OPEN_ACL_TEXT, '/t/db/password': OPEN_ACL_TEXT, '/open': OPEN_ACL_TEXT };
  const { edit, review, live } = await setUp(acls);
  await edit.delete('/t/db/password');
  await edit.setAcl('/t/db', `${ALICE_DIGEST_ID}:cdrwa,${PRIVATE}`);
  // The restore would open the parent too, but that row is not preselected either.
  const restore = await review();
  expect(summarize(restore.rows)).toEqual(['db change acl widensAccess', 'db/password create widerThanParent']);
  await edit.setAcl('/t/db', SHARED);
  const copy = await review({ from: live('/open'), path: '/t/db/password' });
  expect(summarize(copy.rows)).toEqual([' create widerThanParent']);
  expect([preselectRows(restore.rows).size, preselectRows(copy.rows).size]).toEqual([0, 0]);
});

test('a list that was cut creates no unlisted znode whose ACL needs confirmation', async () => {
  const { simulation, edit, review } = await setUp({ '/t/a': OPEN_ACL_TEXT, '/t/b': LOCKED, '/t/c': OPEN_ACL_TEXT });
  for (const path of ['/t/a', '/t/b', '/t/c']) await edit.delete(path);
  await (await review()).apply(new Set(['a']), undefined, 1);
  expect(['/t/a', '/t/b', '/t/c'].map((path) => simulation.tree.has(path))).toEqual([true, false, true]);
});

test.each(['data', 'ACL', 'parent'])('a znode is not created if its %s changes after the preview', async (part) => {
  const { simulation, edit, review, live } = await setUp({ '/open': OPEN_ACL_TEXT });
  const { apply } = await review({ from: live('/open'), path: '/t/copy' });
  if (part === 'data') await edit.set('/open');
  else if (part === 'ACL') await edit.setAcl('/open', 'world:anyone:cdra');
  else await edit.setAcl('/t', SHARED);
  const { job } = await apply(new Set(['']), NO_MULTI);
  expect([job.counts.leave, simulation.tree.has('/t/copy')]).toEqual([1, false]);
});

test('a stored selection whose tokens have no ACL still creates its znodes', async () => {
  const { simulation, review, live } = await setUp({ '/open': OPEN_ACL_TEXT });
  const { rows, apply } = await review({ from: live('/open'), path: '/t/copy' });
  rows[0]!.review!.token = 'create';
  await apply(new Set(['']));
  expect(simulation.tree.has('/t/copy')).toBe(true);
});

test('a cleared row stays cleared if other options change what it writes', async () => {
  const { edit, review } = await setUp({ '/t/a': 'world:anyone:rwa', '/t/b': 'world:anyone:rwa' });
  for (const path of ['/t/a', '/t/b']) await edit.set(path).then(() => edit.setAcl(path, OPEN_ACL_TEXT));
  const { rows } = await review();
  const earlier = { rows, selected: new Set(['b']), cleared: new Set(['a']), isRefresh: false };
  expect([...preselectRows((await review({ acl: false })).rows, earlier)]).toEqual(['b']);
});

test('the review of a move says that the create mode is unknown', async () => {
  const { simulation, edit, target, live } = await setUp({});
  await edit.create('/pool', OPEN_ACL_TEXT, CreateMode.CONTAINER);
  const work = { kind: 'move', from: live('/pool'), ...target, path: '/t/pool', policy: 'overwrite' } as const;
  const { rows } = await previewForReview(simulation, work);
  expect(rows).toMatchObject([{ action: 'create', kind: 'persistent', review: { isModeUnknown: true } }]);
});

test('an open znode is preselected if the job creates its read-only parent', async () => {
  const { review, live } = await setUp({ '/from': `${ALICE_DIGEST_ID}:cdrwa,${LOCKED}`, '/from/open': OPEN_ACL_TEXT });
  const { rows } = await review({ from: live('/from'), path: '/new' });
  expect(summarize(rows)).toEqual([' create', 'open create widerThanParent']);
  expect([...preselectRows(rows)]).toEqual(['', 'open']);

  const inheriting = rows.with(0, { ...rows[0]!, review: { ...rows[0]!.review!, hasDefaultAcl: true } });
  expect([...preselectRows(inheriting)]).toEqual(['']);
});
