/** Tests on the production rig what a review and `diff` tell an operator who has no ADMIN permission. */

import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { formatAcl } from '#core/model/acl.ts';
import { connect, CreateMode, type ZooKeeper } from '#hosts/library/client.ts';
import { pollUntilValueAvailable, startInteropApp } from '../interop/services/app.ts';
import { parseFinalJsonReport, runCliCommand } from '../interop/transfer/support.ts';
import { MODEL_USERS, runReviewScenario, toDigestId, toProfileAuth, type ReviewWorld } from '../sim/review/model.ts';
import { OPEN_ACL_TEXT, parseAclList } from '../sim/undo/choices.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { RIG_USERS, startProductionRig, type ProductionRig } from '../support/production-rig.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { getDifferenceRow, getJobTab, getReview, toggleReviewOption, toggleReviewRow } from './support/activity.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import { captureScreenshotOnFailure, captureScreenshotVariants, openAppPage, type AppPage } from './support/browser.ts';
import { reviewSnapshot } from './support/history.ts';
import { clickTreeRowMenuItem, getToast, navigateToNode } from './support/workbench.ts';

const APP = `${toDigestId(RIG_USERS.app)}:cdrwa`;
const OPERATOR = toDigestId(RIG_USERS.operator);
const LOCKED = `${APP},world:anyone:r`;
const SHARED = `${APP},${OPERATOR}:cdrw`;

describeWithPrerequisites(['chromium', 'java', 'zookeeper'], 'reviews on the production rig', () => {
  let rig: ProductionRig;
  let superuser: ZooKeeper;
  let app: WebAppProcess;
  let opened: AppPage;
  const setAcl = (path: string, acl: string) => superuser.setACL(path, parseAclList(acl), -1);
  async function create(acls: Record<string, string>): Promise<void> {
    for (const [path, acl] of Object.entries(acls))
      await superuser.create(path, Buffer.from('old'), { acl: parseAclList(acl) });
  }

  beforeAll(async () => {
    rig = await startProductionRig({ products: false, dataZnodes: 0, writer: false });
    superuser = await connect(rig.ensemble.connectString);
    await superuser.addAuth('digest', Buffer.from(RIG_USERS.superuser));
    app = await startWebApp(rig.address, { name: 'orders', auth: toProfileAuth(RIG_USERS.operator) });
    opened = await openAppPage(app.url, { width: 1366, height: 768 });
  });
  captureScreenshotOnFailure(() => opened.page);
  afterAll(async () => {
    await opened?.close();
    await app?.stop();
    await superuser?.close();
    await rig?.stop();
  });

  test('the server ends up as the review showed, and a superuser confirms what is called identical', async () => {
    await using services = startInteropApp();
    const connections = new Map<string | null, string>();
    for (const user of new Set(MODEL_USERS))
      connections.set(user, await services.open(rig.address, { name: `${user}`, auth: toProfileAuth(user) }));
    const world: ReviewWorld = {
      superuser,
      run: (request) => request,
      call: (name, params) => services.call(name, params),
      awaitJob: ({ jobId }) =>
        pollUntilValueAvailable('the job ends', () =>
          services.getEvents('jobs.changed').find((job) => job.jobId === jobId && job.endedAtMs !== null),
        ),
      getConnectionId: (user) => connections.get(user)!,
    };
    const seen: string[] = [];
    // The app runs up to four jobs concurrently.
    for (const first of [1, 5]) {
      const results = await Promise.all([0, 1, 2, 3].map((offset) => runReviewScenario(world, first + offset)));
      seen.push(...results.flatMap((each) => [...each]));
    }
    expect(seen).toEqual(
      expect.arrayContaining(['created', 'updated', 'deleted', 'aclNotCopied', 'unknown and equal']),
    );
  });

  test('diff and import agree on an opened ACL, and name the ACLs that they could not compare', async () => {
    const home = createTemporaryDirectory();
    const file = join(home, 'billing.jsonl');
    const run = (...args: string[]) => runCliCommand({ home, auth: `digest:${RIG_USERS.operator}` }, ...args);
    const sides = [file, rig.address, '/apps/billing'];
    try {
      const exported = await run('export', rig.address, '/apps/billing', '-o', file);
      expect(exported.err).toContain('the ACLs of 6 znodes cannot be restored');
      const [plain, lax, json] = await Promise.all([
        run('diff', ...sides),
        run('diff', ...sides, '--no-strict'),
        run('diff', ...sides, '--json'),
      ]);
      expect([plain.code, lax.code, json.code]).toEqual([1, 0, 1]);
      expect(plain.out).toContain('6 could not be compared');
      expect(plain.out).not.toContain('identical');
      expect(plain.out).toContain('unknown    /db/url  digest hashes are hidden');
      expect(parseFinalJsonReport(json)['uncompared']).toEqual({ aclNotCompared: 6 });
      await setAcl('/apps/billing/db/url', OPEN_ACL_TEXT);
      const [diff, imported] = await Promise.all([
        run('diff', ...sides),
        run('import', ...sides, '--policy', 'overwrite', '--keep-going'),
      ]);
      expect([diff.code, imported.code]).toEqual([1, 1]);
      expect(diff.out).toContain('differs    /db/url  acl');
      expect(imported.out).toContain('skipped  /apps/billing/db/url  the ACL differs');
    } finally {
      removeTemporaryDirectory(home);
    }
  });

  test('dry runs and the review state the heap that large values need, for the selected rows', async () => {
    const { page } = opened;
    const review = getReview(page);
    const paths = Array.from({ length: 8 }, (_, index) => `/models/m${index}`);
    const warning = 'These writes can add about 17 MB to the heap of a server';
    await create({ '/models': OPEN_ACL_TEXT });
    for (const path of paths) await superuser.create(path, Buffer.alloc(550_000, 'model\n'));
    const run = (...args: string[]) => runCliCommand({ home: app.home }, ...args);
    const [copy, cp] = await Promise.all([
      run('copy', rig.address, '/models', rig.address, '/copy', '--dry-run', '--json'),
      run('sh', rig.address, '--dry-run', '-c', 'cp -r /models /copy'),
    ]);
    for (const result of [copy, cp]) expect(result).toMatchObject({ code: 0, err: expect.stringContaining(warning) });
    expect(copy.out).toMatch(/"serverHeapBytes":16\d{6}\b/);

    await navigateToNode(page, '/models');
    await clickTreeRowMenuItem(page, '/models', 'Take snapshot');
    await getToast(page, '/models').waitFor();
    for (const path of paths) await superuser.delete(path, -1);
    await reviewSnapshot(page, '/models');
    await review.getByText(warning).waitFor();
    await captureScreenshotVariants(app, page, 'rig-review-heap');
    await toggleReviewRow(page, 'm0');
    await review.getByText('to the heap of a server').waitFor({ state: 'detached' });
    await review.getByRole('button', { name: 'Cancel' }).click();
  });

  test('a review separates the unknown from the identical, and writes what it shows', async () => {
    const { page } = opened;
    const review = getReview(page);
    await create({ '/svc': SHARED, '/svc/gone': LOCKED, '/svc/opened': LOCKED, '/svc/db': SHARED });
    await create({ '/svc/db/password': OPEN_ACL_TEXT, '/svc/flag': `${OPERATOR}:cdrwa` });
    await navigateToNode(page, '/svc');
    await clickTreeRowMenuItem(page, '/svc', 'Take snapshot');
    await page.getByText('It cannot restore the ACLs of 4 znodes').waitFor();
    await captureScreenshotVariants(app, page, 'rig-review-snapshot');
    await reviewSnapshot(page, '/svc');
    await review.getByText('Nothing visible differs, but not everything was compared').waitFor();
    await review.getByText('2 identical').waitFor();
    await review.getByText('4 could not be compared').waitFor();
    await captureScreenshotVariants(app, page, 'rig-review-inconclusive');
    await review.getByRole('button', { name: 'Cancel' }).click();

    for (const path of ['/svc/gone', '/svc/db/password']) await superuser.delete(path, -1);
    await setAcl('/svc/opened', OPEN_ACL_TEXT);
    await superuser.setData('/svc/flag', Buffer.from('new'), -1);
    await setAcl('/svc/flag', `${OPERATOR}:cdrwa,world:anyone:r`);
    await reviewSnapshot(page, '/svc');
    await review.getByText('4 differences').waitFor();
    await getDifferenceRow(page, 'opened').getByText('ACL changed').waitFor();
    await getDifferenceRow(page, 'db/password').getByText('If selected: more permissive than its parent').waitFor();
    await review.getByRole('button', { name: 'Restore 1 znode' }).waitFor();
    await toggleReviewRow(page, 'flag');
    await toggleReviewOption(page, 'Include ACLs');
    await review.getByText('ACLs not compared').waitFor();
    await getDifferenceRow(page, 'flag').getByText('If selected: may expose a private value').waitFor();
    await toggleReviewOption(page, 'Include ACLs');
    await getDifferenceRow(page, 'gone').getByText('If selected: without its source ACL').click();
    await review.getByText('The ACL in the source is not written: digest:app:x:cdrwa').waitFor();
    const shown = await review.locator('.acls pre').last().innerText();
    await captureScreenshotVariants(app, page, 'rig-review-rows');
    await toggleReviewRow(page, 'gone');
    await review.getByText('Digest users may be locked out').waitFor();
    await captureScreenshotVariants(app, page, 'rig-review-selected');
    await review.getByRole('button', { name: 'Restore 1 znode' }).click();
    await review.waitFor({ state: 'detached' });
    await superuser.sync('/');
    expect((await superuser.getACL('/svc/gone')).acl.map(formatAcl).join('\n')).toBe(shown);
    expect((await superuser.getData('/svc/flag')).stat.version).toBe(1);
  });

  test('a snapshot that lacks an unreadable znode still lists the new znodes, in the review and in Compare', async () => {
    const { page } = opened;
    await create({ '/part': SHARED, '/part/vault': APP });
    await navigateToNode(page, '/part');
    await clickTreeRowMenuItem(page, '/part', 'Take snapshot');
    await page.getByText(/Saved a snapshot of .part.* 1 unreadable znode is missing/).waitFor();
    await create({ '/part/new': OPEN_ACL_TEXT });
    await reviewSnapshot(page, '/part');
    await getDifferenceRow(page, 'new').getByText('Created').waitFor();
    await getDifferenceRow(page, 'vault').getByText('Not compared').waitFor();
    await captureScreenshotVariants(app, page, 'rig-review-partial');
    await getReview(page).getByRole('button', { name: 'Cancel' }).click();
    await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Backups' }).click();
    await page.getByRole('row').filter({ hasText: '/part' }).getByRole('button', { name: 'More actions' }).click();
    await page.getByRole('menuitem', { name: 'Compare with current znodes' }).click();
    const compare = getJobTab(page, 'Compare');
    await compare.getByText('2 could not be compared').waitFor();
    await compare.getByText('0 identical znodes').waitFor();
    await compare.getByText('Not compared (2)').click();
    await getDifferenceRow(page, '/').getByText('digest hashes are hidden').waitFor();
    await captureScreenshotVariants(app, page, 'rig-review-compare');
  });

  test('a move says that a container becomes persistent', async () => {
    const { page } = opened;
    await create({ '/moved': OPEN_ACL_TEXT });
    await superuser.create('/pool', null, { mode: CreateMode.CONTAINER });
    await create({ '/pool/member': OPEN_ACL_TEXT });
    await navigateToNode(page, '/pool');
    await clickTreeRowMenuItem(page, '/pool', 'Cut');
    await navigateToNode(page, '/moved');
    await clickTreeRowMenuItem(page, '/moved', 'Paste');
    await page.getByRole('dialog').getByText('Container and TTL znodes become persistent').waitFor();
    await captureScreenshotVariants(app, page, 'rig-review-move');
  });
});
