/** Tests taking, listing and restoring subtree snapshots in the browser, on an Apache server. */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { PROFILE_DEFAULTS } from '../../src/app/connections/contract/connections.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { startKazoo } from '../support/kazoo.ts';
import { startForward } from '../support/port-forward.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { getDifferenceRow, getJobTab, getReview, toggleReviewRow } from './support/activity.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import {
  choosePoint,
  getRestoreButton,
  getSnapshotRow,
  getSubtreeChanges,
  getTimeStrip,
  openBackups,
  openHistory,
  reviewSnapshot,
  runPointAction,
} from './support/history.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  getSaveButton,
  getTreeRow,
  navigateToNode,
  pasteIntoEditor,
  retryUntilPasses,
  waitForEditorText,
} from './support/workbench.ts';

const OPEN = { perms: 31, scheme: 'world', id: 'anyone' };

async function runAction(page: Page, snapshot: string, action: string): Promise<void> {
  await getSnapshotRow(page, snapshot).getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('menuitem', { name: action }).click();
}

async function nameNewSnapshot(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Add name…' }).click();
  await page.getByRole('dialog').getByLabel('Name').fill(name);
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'subtree snapshots', () => {
  const suite = setUpBrowserSuite();
  const create = (tree: Record<string, string>) =>
    suite.other.run('for path, data in args.items(): zk.create(path, data.encode(), makepath=True)', tree);
  const read = (path: string) =>
    suite.other.run("result = {n: zk.get(args + '/' + n)[0].decode() for n in zk.get_children(args)}", path);

  test('a save waits for a running snapshot, which then has the old value, and Backups tells its rows apart', async () => {
    const root = '/waiting/configuration-of-the-order-service/europe-west';
    await create({ [`${root}/limit`]: 'old' });
    const proxy = await startFaultProxy({ port: suite.server.clientPort });
    onTestFinished(() => proxy.close());
    const { page, app } = await suite.open(`127.0.0.1:${proxy.port}`, {}, { width: 1366, height: 768 });
    await navigateToNode(page, `${root}/limit`);
    await waitForEditorText(page, `${root}/limit`, 'old');
    await pasteIntoEditor(page, `${root}/limit`, 'new');
    proxy.setLatency(1_000);
    await clickTreeRowMenuItem(page, root, 'Take snapshot');
    await page.getByRole('button', { name: /^Snapshot: \d/ }).waitFor();
    await getSaveButton(page, `${root}/limit`).click();
    await page.getByRole('dialog', { name: 'Waiting for the snapshot' }).waitFor();
    await captureScreenshotVariants(app, page, 'snapshot-wait');
    proxy.setLatency(0);
    await retryUntilPasses(async () => expect(await read(root)).toEqual({ limit: 'new' }), 30_000);
    const folder = join(app.home, 'snapshots');
    const stored = gunzipSync(readFileSync(join(folder, readdirSync(folder)[0]!))).toString();
    expect(stored).toContain('"old"');

    await openBackups(page);
    const row = getSnapshotRow(page, root);
    await row.getByRole('button', { name: 'Restore…' }).waitFor();
    expect(await row.innerText()).not.toContain('Snapshot');
    const countClipped = (cells: Element[]) => cells.filter((cell) => cell.scrollWidth > cell.clientWidth).length;
    expect(await row.locator('.truncate').evaluateAll(countClipped)).toBe(0);
    await captureScreenshotVariants(app, page, 'snapshot-rows');
  });

  test('a snapshot is restored from Backups in one transaction, never over a later change, and undone', async () => {
    const { other } = suite;
    const saved = {
      'app.yaml': 'server:\n  port: 9090\npool:\n  size: 20\n',
      flag: 'on',
      'routes.xml': '<r/>',
      shared: 's',
    };
    await create(Object.fromEntries(Object.entries(saved).map(([name, data]) => [`/app/config/${name}`, data])));
    const { page, app } = await suite.openShared();
    await navigateToNode(page, '/app/config');
    await page.getByRole('button', { name: 'Snapshot', exact: true }).click();
    await nameNewSnapshot(page, 'Before release 4.2');
    const folder = join(app.home, 'snapshots');
    const modes = [folder, join(folder, readdirSync(folder)[0]!)].map((path) => statSync(path).mode & 0o777);
    expect(modes).toEqual([0o700, 0o600]);

    await other.set('/app/config/app.yaml', saved['app.yaml'].replace('20', '2'));
    await other.set('/app/config/flag', 'off');
    await other.delete('/app/config/routes.xml');
    await other.create('/app/config/trial', 't');
    await other.setAcl('/app/config/shared', [{ ...OPEN, perms: 17 }]);
    await openBackups(page);
    await getSnapshotRow(page, 'Before release 4.2').getByText('5 znodes').waitFor();
    await getSnapshotRow(page, 'Before release 4.2').getByRole('button', { name: 'Restore…' }).click();
    const review = getReview(page);
    await review.getByText('5 differences').waitFor();
    await review.getByText(/^Consistent at zxid 0x/).waitFor();
    await review.getByText('Atomic', { exact: true }).waitFor();
    await getDifferenceRow(page, 'trial').getByText('Keep it. Select it to delete it.').waitFor();
    await review.locator('.view-lines').getByText('20').waitFor();
    await captureScreenshotVariants(app, page, 'snapshots-review');
    expect(await findAxeViolations(page)).toEqual([]);
    await toggleReviewRow(page, 'shared');
    await review.getByText('Not atomic: a multi cannot set ACLs').waitFor();
    await toggleReviewRow(page, 'shared');

    await other.set('/app/config/flag', 'newer');
    const changed = await read('/app/config');
    await review.getByRole('button', { name: 'Restore 3 znodes' }).click();
    await review.getByText('has changed in the target: /app/config/flag').waitFor();
    await toggleReviewRow(page, 'flag');
    await review.getByRole('button', { name: 'Restore 2 znodes' }).waitFor();
    expect(await read('/app/config')).toEqual(changed);
    await toggleReviewRow(page, 'trial');
    await captureScreenshotVariants(app, page, 'snapshots-changed');
    await review.getByRole('button', { name: 'Restore 2 znodes and delete 1 znode' }).click();
    await retryUntilPasses(async () => expect(await read('/app/config')).toEqual({ ...saved, flag: 'newer' }));
    const zxids = "{zk.exists(args + '/app.yaml').mzxid, zk.exists(args + '/routes.xml').czxid, zk.exists(args).pzxid}";
    expect(await other.run(`result = len(${zxids})`, '/app/config')).toBe(1);

    await review.waitFor({ state: 'detached' });
    await page.getByRole('tree').press('ControlOrMeta+z');
    await page.getByRole('dialog').getByRole('button', { name: 'Undo 3 changes' }).click();
    await retryUntilPasses(async () => expect(await read('/app/config')).toEqual(changed));
  });

  test('a review reports an unreadable znode in its row, and in a banner only once it is deleted', async () => {
    await create({ '/partial/flag': 'on', '/partial/vault': 'secret' });
    await suite.other.setAcl('/partial/vault', [{ perms: 31, scheme: 'auth', id: '' }]);
    const { page, app } = await suite.openShared();
    await clickTreeRowMenuItem(page, '/partial', 'Take snapshot');
    await page.getByText('Saved a snapshot of /partial').waitFor();
    await suite.other.set('/partial/flag', 'off');
    const review = getReview(page);
    const banner = review.getByText(/1 unreadable znode is missing|The file lacks znodes/);

    await reviewSnapshot(page, '/partial');
    await getDifferenceRow(page, 'vault').getByText('Not compared').waitFor();
    await captureScreenshotVariants(app, page, 'snapshots-unreadable');
    expect(await banner.count()).toBe(0);
    await review.getByRole('button', { name: 'Cancel' }).click();

    await suite.other.delete('/partial/vault');
    await reviewSnapshot(page, '/partial');
    await banner.waitFor();
  });

  test('History explains a newer znode, and a review omits ephemeral znodes and lets a restore without a connection be cancelled', async () => {
    const { other, server } = suite;
    await using proxy = await startFaultProxy({ port: server.clientPort });
    await create({ '/registry/routing': 'v1' });
    await other.create('/registry/instance', 'up', { ephemeral: true });
    const { page } = await suite.openShared(proxy.connectString);
    await clickTreeRowMenuItem(page, '/registry', 'Take snapshot');
    await nameNewSnapshot(page, 'routes');
    await other.set('/registry/routing', 'v2');
    await other.create('/registry/canary', 'c');
    const review = getReview(page);
    await navigateToNode(page, '/registry/canary');
    await openHistory(page, '/registry/canary');
    await choosePoint(page, 'routes');
    await getSubtreeChanges(page).getByText('This znode does not exist in the snapshot “routes”').waitFor();

    await reviewSnapshot(page, '/registry');
    await review.getByText('1 ephemeral znode skipped').waitFor();
    await review.getByText('If selected: does not exist').waitFor();
    expect(await review.getByRole('option').count()).toBe(2);
    await proxy.refuse();
    proxy.cut();
    await review.getByRole('button', { name: 'Restore 1 znode' }).click();
    const job = getJobTab(page, 'Restore');
    await job.getByRole('button', { name: 'Cancel' }).click();
    await job.getByText('Cancelled', { exact: true }).waitFor();
    expect(await read('/registry')).toMatchObject({ routing: 'v2' });

    await reviewSnapshot(page, '/registry');
    const openReview = page.getByRole('tab', { name: 'Restore /registry', exact: true });
    await openReview.waitFor();
    await openBackups(page);
    await runAction(page, 'routes', 'Delete…');
    await page.getByRole('button', { name: 'Delete snapshot' }).click();
    await openReview.waitFor({ state: 'detached' });
  });

  test('a port forward to a younger /app ends the write period, and its old snapshot needs a confirmation', async () => {
    await using younger = await startApacheStandalone({ config: { forceSync: 'no' } });
    await using observer = await startKazoo(younger.connectString);
    await create({ '/forwarded/app/flag': 'development' });
    const zxid = await suite.other.run("result = zk.set('/', b'').mzxid");
    const script =
      "while zk.set('/', b'').mzxid <= args + 100: pass\nzk.create('/forwarded/app/flag', b'production', makepath=True)";
    await observer.run(script, Number(zxid));
    const forward = await startForward(suite.server);
    const { page, app } = await suite.openShared(`${forward.connectString}/forwarded`, { readOnly: true });
    await navigateToNode(page, '/app');
    const api = await app.api();
    const { connectionId } = (await api.call('connections.list', {}))[0]!;
    const allowWrites = () => api.call('connections.allowWrites', { connectionId, allowed: true });
    await page.getByRole('button', { name: 'Snapshot', exact: true }).click();
    await nameNewSnapshot(page, 'Development');
    await allowWrites();

    forward.switchTo(younger);
    await page.getByRole('alert').filter({ hasText: 'Writes are blocked' }).getByRole('button').first().click();
    await page.getByText('Writes are blocked').waitFor({ state: 'detached' });
    await openBackups(page);
    await getSnapshotRow(page, 'Development').getByRole('button', { name: 'Restore…' }).click();
    const review = getReview(page);
    await review.getByText('It could not be confirmed that this snapshot').waitFor();
    const restore = review.getByRole('button', { name: 'Restore 1 znode' });
    await review.getByRole('button', { name: 'Allow writes and restore' }).waitFor();
    await allowWrites();
    await review.getByRole('button', { name: 'Allow writes and restore' }).waitFor({ state: 'detached' });
    expect(await restore.isDisabled()).toBe(true);
    await captureScreenshotVariants(app, page, 'snapshots-unconfirmed');
    await review.getByRole('checkbox', { name: 'Restore it here anyway' }).click();
    await restore.click();
    await retryUntilPasses(async () =>
      expect((await observer.get('/forwarded/app/flag')).data.toString()).toBe('development'),
    );
  });

  test('Backups lists all snapshots, History only those of its chroot, and each action works', async () => {
    await create({ '/eu/conf/size': '1', '/us/conf/size': '9' });
    const { page, app } = await suite.open(`${suite.server.connectString}/eu`);
    await getTreeRow(page, '/conf').waitFor();
    await openBackups(page);
    await page.getByText('To save a subtree on this machine').waitFor();
    await captureScreenshotVariants(app, page, 'snapshots-none');
    for (const [name, next] of [
      ['first', '2'],
      ['second', '3'],
    ] as const) {
      await clickTreeRowMenuItem(page, '/conf', 'Take snapshot');
      await nameNewSnapshot(page, name);
      await suite.other.set('/eu/conf/size', next);
    }
    await openHistory(page, '/conf');
    await choosePoint(page, 'first');
    await toggleReviewRow(page, 'size');
    await runPointAction(page, 'Rename…');
    await page.getByRole('dialog').getByLabel('Name').fill('first of two');
    await page.keyboard.press('Enter');
    await getTimeStrip(page).getByRole('button', { name: 'first of two' }).waitFor();
    await getRestoreButton(page).click({ trial: true });

    await reviewSnapshot(page, '/conf');
    await getReview(page).getByText('1 difference').waitFor();
    await getReview(page).getByRole('combobox', { name: 'Snapshot' }).click();
    await page.getByRole('option', { name: /^first/ }).click();
    await getReview(page).locator('.view-lines').getByText('1', { exact: true }).waitFor();
    await getReview(page).getByRole('button', { name: 'Restore 1 znode' }).click();
    await retryUntilPasses(async () => expect(await read('/eu/conf')).toEqual({ size: '1' }));
    await getReview(page).waitFor({ state: 'detached' });

    await openBackups(page);
    await captureScreenshotVariants(app, page, 'snapshots-backups');
    const download = page.waitForEvent('download');
    await runAction(page, 'second', 'Save as file…');
    expect(gunzipSync(readFileSync(await (await download).path())).toString()).toContain('"2"');
    await runAction(page, 'second', 'Compare with current znodes');
    await getJobTab(page, 'Compare').getByText('1 difference', { exact: true }).waitFor();
    await openBackups(page);
    await runAction(page, 'second', 'Browse');
    await getTreeRow(page, '/size').waitFor();

    const api = await app.api();
    const us = { name: 'us', connectString: `${suite.server.connectString}/us`, readOnly: false };
    const { id } = await api.call('profiles.save', { ...PROFILE_DEFAULTS, ...us, id: null, auth: [] });
    const { connectionId } = await api.call('connections.open', { profileId: id });
    expect(await api.call('snapshots.listOwn', { connectionId })).toEqual([]);
    await page.locator('[data-connection-tab]').nth(2).click();
    await openBackups(page);
    await runAction(page, 'second', 'Delete…');
    await page.getByRole('button', { name: 'Delete snapshot' }).click();
    await getSnapshotRow(page, 'second').waitFor({ state: 'detached' });
    expect(readdirSync(join(app.home, 'snapshots'))).toHaveLength(1);
    await getSnapshotRow(page, 'first').getByRole('button', { name: 'Restore…' }).click();
    await getReview(page).getByText('This snapshot was taken of another ensemble or chroot').waitFor();
    await captureScreenshotVariants(app, page, 'snapshots-foreign');
    await getReview(page).getByRole('button', { name: 'Cancel' }).click();

    await runAction(page, 'first', 'Open in a local ensemble');
    await page.getByRole('button', { name: 'Start ensemble' }).click();
    await retryUntilPasses(async () => {
      const local = (await api.call('connections.list', {})).find(({ name }) => name === 'Local ensemble');
      const { data } = await api.call('node.read', { connectionId: local?.connectionId ?? '', path: '/eu/conf/size' });
      expect(Buffer.from(data ?? []).toString()).toBe('1');
    }, 120_000);
    await getTreeRow(page, '/eu/conf').waitFor();
  }, 240_000);

  test('production is exported, and opened in a local ensemble, without its secrets', async () => {
    await create({ '/shop/db.yaml': 'user: app\npassword: hunter2\n' });
    const production = { environment: 'production', readOnly: true } as const;
    const { page, app } = await suite.open(suite.server.connectString, production, { width: 900, height: 700 });
    const dialog = page.getByRole('dialog');
    const choice = dialog.getByRole('checkbox', { name: 'Without secrets' });

    await navigateToNode(page, '/shop');
    await clickTreeRowMenuItem(page, '/shop', 'Take snapshot');
    await nameNewSnapshot(page, 'shared');

    const file = join(app.home, 'shop.jsonl');
    await clickTreeRowMenuItem(page, '/shop', 'Export…');
    await dialog.getByText('holds all values and ACL hashes in plain text').waitFor();
    await captureScreenshotVariants(app, page, 'export-exact');
    await dialog.getByRole('textbox').first().fill(file);
    await choice.click();
    await captureScreenshotVariants(app, page, 'export-redacted');
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await page.getByText('Placeholders replace the secrets of 1 znode: /shop/db.yaml').waitFor();
    await captureScreenshotVariants(app, page, 'export-redacted-result');
    expect(readFileSync(file, 'utf8')).toContain('password: REDACTED');

    await page.getByRole('button', { name: 'Start page' }).click();
    await page.getByRole('button', { name: 'Open file…' }).click();
    await dialog.getByLabel('File on this machine').fill(file);
    await dialog.getByRole('button', { name: 'Open', exact: true }).click();
    await dialog.waitFor({ state: 'detached' });
    await navigateToNode(page, '/db.yaml');
    await page.getByText('Its secrets are placeholders').waitFor();

    await page.locator('[data-connection-tab]').first().click();
    await openBackups(page);
    await runAction(page, 'shared', 'Open in a local ensemble');
    expect(await choice.isChecked()).toBe(true);
    await dialog.getByRole('button', { name: 'Replace secrets' }).click();
    await dialog.getByText('Placeholders replace the secrets of 1 znode: /shop/db.yaml').waitFor();
    await captureScreenshotVariants(app, page, 'snapshot-local');
    await dialog.getByRole('button', { name: 'Start ensemble' }).click();
    await page.getByText('gets the word REDACTED').waitFor({ timeout: 120_000 });
    await captureScreenshotVariants(app, page, 'snapshot-local-result');

    const api = await app.api();
    const local = (await api.call('connections.list', {})).find(({ name }) => name === 'Local ensemble');
    const { data } = await api.call('node.read', { connectionId: local?.connectionId ?? '', path: '/shop/db.yaml' });
    expect(Buffer.from(data ?? []).toString()).toBe('user: app\npassword: REDACTED\n');

    const [snapshot] = await api.call('snapshots.list', {});
    await api.call('snapshots.delete', { id: snapshot?.id ?? '' });
    expect(readdirSync(join(app.home, 'snapshots'))).toEqual([]);
  }, 240_000);
});
