/** Tests which ACL a review gives a new znode whose source is open, and whose parent in the target is protected. */

import { expect, test } from 'vitest';
import { preselectRows, type ReviewRow } from '#app/compare/view/review/review-selection.ts';
import { parseStoredJob, serializeStoredJob } from '#app/jobs/service/job-record.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import { ALICE_DIGEST_ID, BOB_DIGEST_ID, OPEN_ACL_TEXT as OPEN, parseAclList } from './undo/choices.ts';
import { previewForReview } from './undo/review.ts';
import { UndoSimulation } from './undo/world.ts';

/** Alice is the operator, and Bob is the application. */
const PROTECTED = `${ALICE_DIGEST_ID}:cdrwa,${BOB_DIGEST_ID}:cdrwa`;
const HIDDEN = `${BOB_DIGEST_ID}:cdrwa,${ALICE_DIGEST_ID}:cdrw`;
const NO_MULTI = 1;
const FILE = { kind: 'file', file: '/exports/a.jsonl', below: '' } as const;

const summarize = (rows: readonly ReviewRow[]): string[] =>
  rows
    .filter(({ action }) => action !== 'change')
    .map(({ path, action, reason, review, warnings = [] }) =>
      [path, action, reason ?? [], review?.aclChoice ?? [], warnings].flat().join(' '),
    );

async function setUp(acls: Record<string, string> = {}) {
  const simulation = await UndoSimulation.start();
  const { connectionId, other } = simulation;
  for (const [path, acl] of Object.entries({ '/s': OPEN, '/s/new': OPEN, '/t': PROTECTED, ...acls }))
    await simulation.run(other.create(path, encodeUtf8('value'), { acl: parseAclList(acl) }));

  const contents = { connectionId, ephemerals: false, acl: true };
  const from = { kind: 'live', connectionId, path: '/s' } as const;
  const copy = { kind: 'write', from, ...contents, path: '/t', policy: 'overwrite', removeExtra: false } as const;
  const toWork = (options = {}) => ({ ...copy, only: null, reviewed: true, ...options });
  const review = (options = {}) => previewForReview(simulation, toWork(options));

  async function exportSubtree(path: string): Promise<void> {
    const output = { file: FILE.file, compression: 'none', overwriteFile: true } as const;
    const work = { kind: 'export', ...contents, path, ...output } as const;
    await simulation.awaitJob(await simulation.call('jobs.read', { work, dryRun: false }));
  }
  return { simulation, toWork, review, exportSubtree, readAcl: (path: string) => simulation.tree.get(path)?.acl };
}

test.each([undefined, NO_MULTI])('a new subtree gets the ACL of its parent (multi limit %s)', async (limit) => {
  const { review, readAcl } = await setUp({ '/s/new/leaf': OPEN });
  const { rows, apply } = await review();
  expect(summarize(rows)).toEqual(['new create parent', 'new/leaf create parent']);

  // The row that would open the parent itself is not preselected.
  expect([...preselectRows(rows)]).toEqual(['new', 'new/leaf']);
  await apply(preselectRows(rows), limit);
  expect(['/t', '/t/new', '/t/new/leaf'].map(readAcl)).toEqual([PROTECTED, PROTECTED, PROTECTED]);
});

test('a new znode gets the ACL that was shown, even if the job also opens its parent', async () => {
  const { review, readAcl } = await setUp();
  await (await review()).apply(new Set(['', 'new']));
  expect(['/t', '/t/new'].map(readAcl)).toEqual([OPEN, PROTECTED]);
});

test("the user can choose the source's ACL for one znode, which then warns, and the job stores that", async () => {
  const { review, readAcl } = await setUp({ '/s/other': OPEN });
  const { rows, apply } = await review({ newAcls: { fromSource: ['new'] } });
  expect(summarize(rows)).toEqual(['new create source widerThanParent', 'other create parent']);
  expect([...preselectRows(rows)]).toEqual(['other']);

  const { job } = await apply(new Set(['new', 'other']));
  expect(['/t/new', '/t/other'].map(readAcl)).toEqual([OPEN, PROTECTED]);
  expect(parseStoredJob(serializeStoredJob(job))?.work).toMatchObject({ newAcls: { fromSource: ['new'] } });
});

test("a znode is not created if its parent's ACL changes after the preview", async () => {
  const { simulation, review, readAcl } = await setUp();
  const { apply } = await review();
  await simulation.run(simulation.other.setACL('/t', parseAclList(`${PROTECTED},world:anyone:r`), -1));
  await apply(new Set(['new']));
  expect(readAcl('/t/new')).toBeUndefined();
});

test.each([
  ['the znode that it was creating', 'value', { create: 1, leave: 0 }],
  ["another client's znode", 'theirs', { create: 0, leave: 1 }],
] as const)('a resumed job leaves the ACL of %s alone, and counts it', async (_title, value, counts) => {
  const { simulation, review, readAcl } = await setUp();
  const { connectionId, other } = simulation;
  const { id, auth } = (await simulation.call('profiles.list', {}))[0]!;
  const users = auth.map((each) => ({ id: each.id, scheme: each.scheme, user: each.user }));
  await simulation.call(
    'profiles.save',
    createProfileDraft({ id, auth: users, connectString: 'zk:2181', readOnly: true }),
  );
  const allowWrites = (allowed: boolean) => simulation.call('connections.allowWrites', { connectionId, allowed });

  await allowWrites(true);
  simulation.beforeWrite = () => allowWrites(false).then(() => 'loseRequest' as const);
  const { job } = await (await review()).apply(new Set(['new']), NO_MULTI);
  expect(job.resumable).toBe(true);

  simulation.beforeWrite = () => Promise.resolve('none');
  await simulation.run(other.create('/t/new', encodeUtf8(value), { acl: parseAclList(PROTECTED) }));
  await allowWrites(true);
  await simulation.call('jobs.control', { jobId: job.jobId, action: 'resume' });
  expect((await simulation.awaitJob(job)).counts).toMatchObject(counts);
  expect(readAcl('/t/new')).toBe(PROTECTED);
});

test.each([
  ['the parent is open', { '/t': OPEN }, 'new create'],
  ['the source is private', { '/s/new': `${ALICE_DIGEST_ID}:cdrwa` }, 'new create'],
  ["the source's parent is protected too", { '/s': PROTECTED }, 'new create widerThanParent'],
  ["the parent's adds a reader", { '/s/new': `${ALICE_DIGEST_ID}:cdrwa,world:anyone:w` }, 'new create widerThanParent'],
])("a new znode keeps the source's ACL if %s", async (_title, acls, row) => {
  const { review } = await setUp(acls);
  expect(summarize((await review()).rows)).toEqual([row]);
});

test.each([
  [OPEN, 'dir/new create parent'],
  [PROTECTED, 'dir/new create widerThanParent'],
])('a selection without the parent is judged by that parent in the source, %s', async (acl, row) => {
  const { review, exportSubtree } = await setUp({ '/s/dir': acl, '/s/dir/new': OPEN, '/t/dir': PROTECTED });
  await exportSubtree('/s');
  const only = [{ path: 'dir/new', below: false }];
  for (const options of [{ only }, { only, from: FILE }])
    expect(summarize((await review(options)).rows)).toEqual([row]);
});

test("a new znode gets its parent's ACL if the job also copies only the value of that parent", async () => {
  const { simulation, review, readAcl } = await setUp({ '/s/dir': OPEN, '/s/dir/new': OPEN, '/t/dir': PROTECTED });
  await simulation.run(simulation.other.setData('/s/dir', encodeUtf8('other'), -1));
  const only = [
    { path: 'dir', below: false, keepsAcl: true },
    { path: 'dir/new', below: false },
  ];
  const { rows, apply } = await review({ only });
  expect(summarize(rows)).toEqual(['dir/new create parent']);

  await apply(new Set(['dir', 'dir/new']));
  expect(['/t/dir', '/t/dir/new'].map(readAcl)).toEqual([PROTECTED, PROTECTED]);
});

test("the import of another subtree uses the parent's ACL, and a restore or a move the recorded one", async () => {
  const { simulation, review, exportSubtree } = await setUp();
  await exportSubtree('/s');
  expect(summarize((await review({ from: FILE })).rows)).toEqual(['new create parent']);

  const kept = ['new create widerThanParent'];
  expect(summarize((await review({ from: { ...FILE, snapshot: 'Snapshot' } })).rows)).toEqual(kept);
  expect(summarize((await review({ kind: 'move' })).rows)).toEqual(kept);

  await simulation.run(simulation.other.delete('/s/new', -1));
  await simulation.run(simulation.other.setACL('/s', parseAclList(PROTECTED), -1));
  expect(summarize((await review({ from: FILE, path: '/s' })).rows)).toEqual(kept);
});

test("if the parent's ACL is hidden, the row warns until the user states one", async () => {
  const { review, readAcl } = await setUp({ '/t': HIDDEN, '/s/new/leaf': OPEN });
  const list = async (options = {}) => summarize((await review(options)).rows).filter((row) => row.startsWith('new '));
  const state = (acl: string) => ({ newAcls: { stated: parseAclList(acl) } });
  expect(await list()).toEqual(['new create unstated widerThanParent']);
  expect(await list({ acl: false })).toEqual(['new fail parentAclUnknown']);
  expect(await list({ acl: false, ...state(HIDDEN) })).toEqual([expect.stringMatching(/^new create stated/)]);
  expect(await list(state(OPEN))).toEqual(['new create stated widerThanParent opensParent']);

  await (await review(state(HIDDEN))).apply(new Set(['new', 'new/leaf']));
  expect(['/t/new', '/t/new/leaf'].map(readAcl)).toEqual([HIDDEN, HIDDEN]);
});

test('a child that inherits a stated ACL with an auth entry is not wider than its parent', async () => {
  const { review, readAcl } = await setUp({ '/t': HIDDEN, '/s/new/leaf': OPEN });
  const { rows, apply } = await review({ newAcls: { stated: parseAclList(`${BOB_DIGEST_ID}:cdrwa,auth::cdrw`) } });
  expect(rows.filter(({ warnings }) => warnings?.includes('widerThanParent'))).toEqual([]);

  await apply(new Set(['new', 'new/leaf']));
  expect(['/t/new', '/t/new/leaf'].map(readAcl)).toEqual([HIDDEN, HIDDEN]);
});

test('a stated ACL warns if it gives a value a reader whom its source excludes', async () => {
  const source = `${ALICE_DIGEST_ID}:cdrwa,world:anyone:w`;
  const { review } = await setUp({ '/t': `${BOB_DIGEST_ID}:cdwa,${ALICE_DIGEST_ID}:cdrw`, '/s/new': source });
  const listWarnings = async (acl: string) =>
    (await review({ newAcls: { stated: parseAclList(acl) } })).rows.at(-1)?.warnings ?? [];
  expect(await listWarnings(HIDDEN)).toContain('exposesValue');
  expect(await listWarnings(`${ALICE_DIGEST_ID}:cdrwa`)).not.toContain('exposesValue');
});

test.each([
  [[], PROTECTED],
  [['new'], OPEN],
])("a saved plan keeps each znode's ACL, with the source's for %j", async (fromSource, acl) => {
  const { simulation, toWork, review, readAcl } = await setUp({ '/s/other': OPEN });
  const answers = { newAcls: { fromSource } };
  const rows = (await review(answers)).rows
    .filter(({ action }) => action === 'create')
    .map(({ path, review: write }) => ({ path, token: write?.token ?? '' }));
  const { text } = await simulation.call('jobs.formatPlan', { work: toWork(answers), rows });

  const planned = await review(await simulation.call('jobs.openPlan', { name: 'a.plan', text }));
  await planned.apply(new Set(['new', 'other']));
  expect(['/t/new', '/t/other'].map(readAcl)).toEqual([acl, PROTECTED]);
});
