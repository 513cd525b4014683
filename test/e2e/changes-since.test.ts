/** Tests the changes of a subtree in History with each kind of evidence, on an Apache server that another client changes. */

import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import type { Evidence } from '#app/history/contract/evidence.ts';
import type { BackendApiClient } from '#app/shared/view/api/api-client.ts';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startKazoo } from '../support/kazoo.ts';
import { pickFreePort } from '../support/ports.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { parsePrintedUrl, spawnCli } from './cli-process.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { getDifferenceRow, getJobTab, toggleReviewRow } from './support/activity.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshot, captureScreenshotVariants, openAppPage } from './support/browser.ts';
import {
  choosePoint,
  enterTime,
  getRestoreButton,
  getSubtreeChanges,
  getTimeField,
  getTimeStrip,
  openHistory,
  runPointAction,
} from './support/history.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import * as ui from './support/workbench.ts';

const OPEN = { perms: 31, scheme: 'world', id: 'anyone' };
const OLD_YAML = 'pool:\n  size: 20\ntimeout: 5\n';
const OTHER_ENSEMBLE = join(import.meta.dirname, '../vectors/stored/cf5cd78b/archive');

const readRows = (page: Page, name: string) =>
  getSubtreeChanges(page).getByRole('listbox', { name }).getByRole('option').allInnerTexts();

/** Returns a time that no transaction shares. */
async function markTime(): Promise<number> {
  await sleep(20);
  const atMs = Date.now();
  await sleep(20);
  return atMs;
}

async function getConnection(api: BackendApiClient) {
  const { id: profileId } = (await api.call('profiles.list', {}))[0]!;
  const { connectionId } = await api.call('connections.open', { profileId });
  await ui.retryUntilPasses(() => api.call('tree.countNodes', { connectionId, path: '/' }));
  return { profileId, connectionId };
}

async function takeSnapshot(api: BackendApiClient, path: string): Promise<void> {
  const { connectionId } = await getConnection(api);
  await api.call('snapshots.take', { connectionId, path });
  await ui.retryUntilPasses(async () => expect((await api.call('snapshots.list', {}))[0]?.content).not.toBeNull());
}

async function waitForBackup(api: BackendApiClient): Promise<void> {
  await ui.retryUntilPasses(
    async () =>
      expect((await api.call('backup.tasks', {})).filter((task) => task.isRunning || task.failure)).toEqual([]),
    60_000,
  );
}

async function backUp(
  api: BackendApiClient,
  source: { kind: 'local'; path: string } | { kind: 'export'; subtree: string },
) {
  const { profileId } = await getConnection(api);
  const { suggested } = await api.call('backup.getSetup', { profileId });
  await api.call('backup.setSetup', {
    profileId,
    setup: { ...suggested, ...source, archive: createTemporaryDirectory() },
  });
  await api.call('backup.start', { profileId, follow: false });
  await waitForBackup(api);
}

/** Returns how each znode differs between the evidence and the live subtree. */
async function compare(api: BackendApiClient, connectionId: string, path: string, { file, below, zxid: at }: Evidence) {
  const sides = {
    a: { kind: 'file', file, below, ...(at !== undefined && { at }) },
    b: { kind: 'live', connectionId, path },
  } as const;
  const { jobId } = await api.call('jobs.read', {
    work: { kind: 'compare', ...sides, acl: true, ephemerals: false },
    dryRun: false,
  });
  await ui.retryUntilPasses(async () =>
    expect(await api.call('jobs.list', {})).toContainEqual(expect.objectContaining({ jobId, state: 'done' })),
  );

  const { items } = await api.call('jobs.items', { jobId, actions: null, from: 0, count: 1_000 });
  return Object.fromEntries(items.map((item) => [item.path, item.differences.join() || item.action]));
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'changes since a time', () => {
  const suite = setUpBrowserSuite();
  const readText = async (path: string) => (await suite.other.get(path)).data.toString();

  async function createConfig(root: string): Promise<void> {
    const tree = { 'app.yaml': OLD_YAML, flag: 'on', gone: 'bye', locked: 'x', quiet: 'same', early: 'a' };
    await suite.other.create(root);
    for (const [name, value] of Object.entries(tree)) await suite.other.create(`${root}/${name}`, value);
  }

  async function makeFiveChanges(root: string): Promise<void> {
    const { other } = suite;
    await other.set(`${root}/app.yaml`, 'pool:\n  size: 2\ntimeout: 9\n');
    await other.set(`${root}/flag`, 'off');
    await other.create(`${root}/added`, 'new');
    await other.delete(`${root}/gone`);
    await other.setAcl(`${root}/locked`, [{ ...OPEN, perms: 19 }]);
  }

  async function expectFiveChanges(page: Page, rowCount = 7): Promise<void> {
    const changes = { 'app.yaml': '2 settings', flag: 'Data', added: 'Created', gone: 'Deleted', locked: 'ACL' };
    for (const [name, text] of Object.entries(changes))
      await getDifferenceRow(page, name).getByText(text).first().waitFor();
    expect(await readRows(page, 'Differences')).toHaveLength(rowCount);
  }

  test('the live stats name what they cannot see, and keeping history then shows all five changes', async () => {
    await createConfig('/stats');
    const sinceMs = await markTime();
    await suite.other.set('/stats/early', 'b');
    await suite.other.create('/stats/extra');
    await suite.other.create('/stats/rewritten');
    await suite.other.set('/stats/rewritten', 'b');
    await suite.other.delete('/stats/quiet');
    const { page, app } = await suite.open(undefined, { environment: 'production' });

    await ui.navigateToNode(page, '/stats');
    await ui.selectNodeTab(page, 'History');
    await getTimeStrip(page).getByText('No snapshot, export or backup').waitFor();
    await getSubtreeChanges(page).getByText('Choose a time').waitFor();
    await captureScreenshotVariants(app, page, 'changes-empty');
    await enterTime(page, sinceMs);
    const expected = [
      /stats\s+Children may have been deleted/,
      /early\s+Value changed/,
      /extra\s+Created\s+\d/,
      /rewritten\s+Created · Value changed/,
    ];
    await ui.retryUntilPasses(async () =>
      expect(await readRows(page, 'Changed znodes')).toEqual(expected.map((row) => expect.stringMatching(row))),
    );
    await getSubtreeChanges(page).getByText('deletions, ACL changes and old values cannot be listed').waitFor();
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'changes-stats');

    await page.getByRole('button', { name: 'Keep history…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Keep history of /stats' });
    await dialog.getByText('Each run reads 8 znodes').waitFor();
    const archive = createTemporaryDirectory();
    await dialog.getByRole('textbox', { name: 'Archive folder' }).fill(archive);
    await captureScreenshotVariants(app, page, 'keep-history');
    await dialog.getByRole('button', { name: 'Keep history' }).click();
    const api = await app.api();
    await ui.retryUntilPasses(
      async () => expect((await api.call('backup.describe', { archive }))?.ranges).toHaveLength(1),
      60_000,
    );

    await makeFiveChanges('/stats');
    await page.getByRole('button', { name: 'Keep history…' }).click();
    await page.getByRole('dialog').getByText('already has a backup').waitFor();
    await page.keyboard.press('Escape');
    await choosePoint(page, /^Backup/);
    await getSubtreeChanges(page)
      .getByText(/^Compared with the backup of/)
      .waitFor();
    await expectFiveChanges(page);

    await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Backups' }).click();
    await page.getByText('This archive has only /stats.').waitFor();
    expect(await page.getByRole('button', { name: 'Restore…' }).count()).toBe(0);
    await captureScreenshot(page, 'keep-history-backups');
  });

  test('a snapshot folds earlier values, restores one setting, and labels that as the user’s own', async () => {
    await createConfig('/snap');
    const { page, app } = await suite.open();
    await takeSnapshot(await app.api(), '/');
    await suite.other.set('/snap/early', 'b');
    const sinceMs = await markTime();
    await makeFiveChanges('/snap');

    await openHistory(page, '/snap');
    await enterTime(page, sinceMs);
    await expectFiveChanges(page);
    await getSubtreeChanges(page)
      .getByRole('checkbox', { name: /^Show 1 changed before/ })
      .waitFor();
    expect(await getRestoreButton(page).isDisabled()).toBe(true);

    await toggleReviewRow(page, 'pool.size');
    await getRestoreButton(page).click();
    await ui.retryUntilPasses(async () =>
      expect(await readText('/snap/app.yaml')).toBe('pool:\n  size: 20\ntimeout: 9\n'),
    );
    await getDifferenceRow(page, 'app.yaml').getByText('Partly you').waitFor();
    expect(await readText('/snap/flag')).toBe('off');
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'changes-snapshot');

    await ui.clickTreeRowMenuItem(page, '/snap', 'Compare with…');
    await page.getByRole('dialog').getByRole('combobox').first().click();
    await page.getByRole('option', { name: /^Snapshot/ }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Compare' }).click();
    await getDifferenceRow(page, 'early').waitFor();
  });

  test('transaction logs give the session of each change, and say if the subtree did not exist yet', async () => {
    const beforeMs = await markTime();
    await createConfig('/logs');
    const sinceMs = await markTime();
    await makeFiveChanges('/logs');
    await suite.other.create('/logs/brief');
    await suite.other.delete('/logs/brief');
    const { page, app } = await suite.open();
    await backUp(await app.api(), { kind: 'local', path: suite.server.configFile });

    await ui.navigateToNode(page, '/logs');
    await ui.selectNodeTab(page, 'History');
    await enterTime(page, beforeMs);
    await getSubtreeChanges(page).getByText('This znode does not exist in the backup at that time.').waitFor();
    await enterTime(page, Date.now() + 60_000);
    await page.getByText('That time is in the future').waitFor();
    await enterTime(page, sinceMs);
    await getSubtreeChanges(page).getByText('Children were deleted').click();
    await getSubtreeChanges(page).getByText('The deleted children were created after this time.').waitFor();
    expect(await getSubtreeChanges(page).getByRole('button', { name: 'Add a source…' }).count()).toBe(0);
    await expectFiveChanges(page, 8);
    for (const name of ['gone', 'locked'])
      await getDifferenceRow(page, name).getByText(formatHexId(suite.other.sessionId)).waitFor();
    await captureScreenshotVariants(app, page, 'changes-logs');

    await toggleReviewRow(page, 'gone');
    await getRestoreButton(page).click();
    await ui.retryUntilPasses(async () => expect(await readText('/logs/gone')).toBe('bye'));
    await page.setViewportSize({ width: 820, height: 640 });
    await captureScreenshot(page, 'changes-narrow');

    await runPointAction(page, 'Browse');
    // Only the znode of a data directory has this tab.
    await page.getByRole('tab', { name: 'Znode history' }).waitFor();
    await ui.navigateToNode(page, '/logs/flag');
    await ui.selectNodeTab(page, 'Data');
    await ui.waitForEditorText(page, '/logs/flag', 'on');
  });

  test('added logs name the ephemeral znodes of an ended session, which the chosen snapshot lacks', async () => {
    await suite.other.create('/providers');
    await suite.other.create('/providers/closed', '', { acl: [{ perms: 31, scheme: 'digest', id: 'owner:hash' }] });
    const provider = await startKazoo(suite.server.connectString);
    await provider.create('/providers/p1', '', { ephemeral: true });
    const { page, app } = await suite.open();
    await takeSnapshot(await app.api(), '/providers');
    await provider.close();

    await openHistory(page, '/providers');
    await choosePoint(page, /^Snapshot/);
    const answer = getSubtreeChanges(page);
    await answer.getByText('Not compared: no READ permission').click();
    await answer.getByText('This connection may not read the znode').waitFor();
    await answer.getByText('Children were deleted').click();
    await answer.getByRole('button', { name: 'Add a source…' }).click();
    await page.getByRole('dialog').getByRole('textbox').fill(suite.server.configFile);
    await page.keyboard.press('Enter');

    await getDifferenceRow(page, 'p1').getByText('Deleted').waitFor();
    await getDifferenceRow(page, 'p1').getByText(formatHexId(provider.sessionId)).waitFor();
    await captureScreenshot(page, 'changes-ended-session');
  });

  test('with only an export of / from another machine, one key is reverted in at most eight clicks', async () => {
    await suite.other.create('/eight.yaml', OLD_YAML);
    const otherMachine = createTemporaryDirectory();
    const file = join(otherMachine, 'nightly.jsonl');
    await spawnCli(otherMachine, ['export', suite.server.connectString, '/', '-o', file]).ended;
    await suite.other.set('/eight.yaml', 'pool:\n  size: 2\ntimeout: 9\n');
    const { page, app } = await suite.open(undefined, { environment: 'production' });
    await page.evaluate(() => addEventListener('pointerdown', () => (window.name += '.'), true));

    await ui.getTreeRow(page, '/eight.yaml').click();
    await ui.selectNodeTab(page, 'History');
    await page.getByRole('button', { name: 'Add a source…' }).click();
    const chooser = page.waitForEvent('filechooser');
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Upload/ })
      .click();
    await (await chooser).setFiles(file);
    await toggleReviewRow(page, 'pool.size');
    // The three rows leave the rest of the height to the diff.
    const measure = async (selector: string) => (await getSubtreeChanges(page).locator(selector).boundingBox())!.height;
    expect(await measure('section.diff')).toBeGreaterThan(await measure('.compare-table'));
    await getRestoreButton(page).click();

    await ui.retryUntilPasses(async () =>
      expect(await readText('/eight.yaml')).toBe('pool:\n  size: 20\ntimeout: 9\n'),
    );
    const clicksInFileChooser = 2;
    expect((await page.evaluate(() => window.name.length)) + clicksInFileChooser).toBeLessThanOrEqual(8);
    await captureScreenshotVariants(app, page, 'changes-export');

    await runPointAction(page, 'Forget this source');
    await getSubtreeChanges(page).getByText('See what has changed').waitFor();
    expect(await getTimeStrip(page).getByText('nightly').count()).toBe(0);
  });

  test('Add a source asks once about an unproven file, and sends one of another ensemble to Compare', async () => {
    await using otherEnsemble = await startApacheStandalone({ config: { forceSync: 'no' } });
    await createConfig('/sourced');
    const folder = createTemporaryDirectory();
    const unproven = join(folder, 'tree.txt');
    const foreign = join(folder, 'foreign.jsonl');
    const run = (...args: string[]) => spawnCli(folder, args).ended;
    await run('export', suite.server.connectString, '/sourced', '-o', unproven, '--format', 'zkui');
    await using foreignClient = await startKazoo(otherEnsemble.connectString);
    await foreignClient.create('/sourced/flag', 'foreign', { makepath: true });
    await run('export', otherEnsemble.connectString, '/sourced', '-o', foreign);
    await suite.other.set('/sourced/flag', 'off');
    const { page, app } = await suite.open();
    const dialog = page.getByRole('dialog', { name: 'Add a source' });
    async function add(file: string): Promise<void> {
      await dialog.getByLabel('File on this machine').fill(file);
      await dialog.getByRole('button', { name: 'Add source' }).click();
    }

    await openHistory(page, '/sourced');
    await page.getByRole('button', { name: 'Add a source…' }).click();
    await add(join(folder, 'missing.jsonl'));
    await dialog.getByText('Could not add the source').waitFor();
    await captureScreenshot(page, 'changes-source-failed');
    await add(unproven);
    await dialog.getByText('Nothing in this file proves').waitFor();
    await captureScreenshotVariants(app, page, 'changes-source-unproven');
    await dialog.getByRole('button', { name: 'It is from this ensemble' }).click();
    await getDifferenceRow(page, 'flag').waitFor();
    await getSubtreeChanges(page)
      .getByText(/^Not compared: ACLs.* gets its parent’s ACL/)
      .waitFor();

    await page.getByRole('button', { name: 'Add a source…' }).click();
    await add(foreign);
    await dialog.getByText('This file is from another ensemble').waitFor();
    expect(await getTimeStrip(page).getByText('foreign').count()).toBe(0);
    await dialog.getByRole('button', { name: 'Open in Compare' }).click();
    await getJobTab(page, 'Compare').getByText('6 differences', { exact: true }).waitFor();
  });

  test('History opens without a request, keeps its ticks, and restores a deleted root', async () => {
    await createConfig('/kept');
    const { page, app } = await suite.open();
    const api = await app.api();
    const { connectionId } = await getConnection(api);
    await takeSnapshot(api, '/kept');
    await makeFiveChanges('/kept');

    await ui.navigateToNode(page, '/kept');
    await page.getByRole('tabpanel').getByText('same').waitFor();
    const listRequests = async () =>
      (await api.call('requests.history', { connectionId, afterSeq: 0 })).filter(({ path }) =>
        path?.startsWith('/kept'),
      );
    const requestsBefore = (await listRequests()).length;
    await page.keyboard.press('F1');
    await page.keyboard.insertText('changes since');
    await page.getByRole('option', { name: /^History/ }).click();
    await getTimeField(page).and(page.locator(':focus')).waitFor();
    await getTimeStrip(page)
      .getByRole('button', { name: /^Snapshot/ })
      .waitFor();
    expect((await listRequests()).slice(requestsBefore)).toEqual([]);

    await choosePoint(page, /^Snapshot/);
    await toggleReviewRow(page, 'flag');
    await page.getByRole('radio', { name: 'Versions' }).click();
    await ui.selectNodeTab(page, 'ACL');
    await ui.navigateToNode(page, '/kept/quiet');
    await openHistory(page, '/kept');
    await page.getByRole('radio', { name: 'Subtree changes' }).click();
    await suite.other.create('/kept/late');
    await getSubtreeChanges(page).getByRole('button', { name: 'Refresh' }).click();
    await getDifferenceRow(page, 'late').waitFor();
    await getRestoreButton(page)
      .and(page.getByRole('button', { name: 'Restore 1 znode' }))
      .click();
    await ui.retryUntilPasses(async () => expect(await readText('/kept/flag')).toBe('on'));

    await suite.other.run("zk.delete('/kept', recursive=True)");
    await choosePoint(page, /^Snapshot/);
    await getDifferenceRow(page, 'quiet').getByText('Deleted').waitFor();
    expect((await readRows(page, 'Differences'))[0]).toMatch(/^\/kept\s/);
    await captureScreenshotVariants(app, page, 'changes-deleted-root');
    await page.getByRole('checkbox', { name: 'Select all differences' }).click();
    await getRestoreButton(page).click();
    await ui.retryUntilPasses(async () => expect(await readText('/kept/app.yaml')).toBe(OLD_YAML));
  });

  test('production asks first if the live values have grown to 2 MB', async () => {
    await suite.other.run("for n in range(3): zk.create('/grown/n%d' % n, b'v', makepath=True)");
    const { page, app } = await suite.open(undefined, { environment: 'production' });
    await takeSnapshot(await app.api(), '/grown');
    await suite.other.run("for n in range(3): zk.set('/grown/n%d' % n, b'v' * 700000)");

    await openHistory(page, '/grown');
    await choosePoint(page, /^Snapshot/);
    await getSubtreeChanges(page).getByText('This subtree has 2.1 MB of values').waitFor();
    await captureScreenshot(page, 'changes-cost');
    await getSubtreeChanges(page).getByRole('button', { name: 'Show changes' }).click();
    await getDifferenceRow(page, 'n2').waitFor();
  });

  test('the live stats add rows that cannot be ticked, and Select all leaves out an earlier setting', async () => {
    const { other } = suite;
    await createConfig('/facts');
    await other.create('/facts/db.yaml', 'a: 1\nb: 1\n');
    await other.create('/facts/providers');
    await other.create('/facts/providers/p1', '', { ephemeral: true });
    const { page, app } = await suite.open();
    const api = await app.api();
    await takeSnapshot(api, '/facts');
    await ui.navigateToNode(page, '/facts');
    await openHistory(page, '/facts');
    await enterTime(page, await markTime());
    await getSubtreeChanges(page).getByText('Not compared: ephemeral znodes.').waitFor();
    await captureScreenshotVariants(app, page, 'changes-all-clear');

    await other.set('/facts/flag', 'fixed');
    await other.set('/facts/db.yaml', 'a: 2\nb: 1\n');
    await other.set('/facts/app.yaml', 'pool:\n  size: 2\ntimeout: 5\n');
    await other.create('/facts/young');
    const sinceMs = await markTime();
    await other.set('/facts/app.yaml', 'pool:\n  size: 2\ntimeout: 9\n');
    await takeSnapshot(api, '/facts');
    await other.set('/facts/flag', 'on');
    await other.set('/facts/db.yaml', 'a: 2\nb: 2\n');
    await other.delete('/facts/providers/p1');
    await other.delete('/facts/young');
    await other.setAcl('/facts/locked', [{ perms: 31, scheme: 'digest', id: 'owner:hash' }]);

    await enterTime(page, sinceMs);
    const rows = {
      young: 'Deleted',
      flag: 'Written, earlier value unknown',
      providers: 'Children were deleted',
      locked: 'ACL changed, no longer readable',
      'db.yaml': '1 setting',
      'pool.size': ' – ',
    };
    for (const [name, text] of Object.entries(rows)) await getDifferenceRow(page, name).getByText(text).waitFor();
    await getDifferenceRow(page, 'flag').getByText(rows.flag).click();
    await captureScreenshotVariants(app, page, 'changes-facts');

    await page.getByRole('checkbox', { name: 'Select all differences' }).click();
    await getRestoreButton(page).click();
    await ui.retryUntilPasses(async () => expect(await readText('/facts/db.yaml')).toBe('a: 2\nb: 1\n'));
    expect(await readText('/facts/app.yaml')).toBe(OLD_YAML);

    await getDifferenceRow(page, 'db.yaml').getByText(rows.flag).waitFor();
    await getDifferenceRow(page, 'flag').getByText(rows.flag).click();
    await getSubtreeChanges(page).getByRole('button', { name: 'Show versions' }).click();
    await page.getByRole('list', { name: 'Versions of this znode' }).getByText('fixed').first().waitFor();
  });

  test('without ADMIN, the version of an ACL tells whether its hidden hashes were changed', async () => {
    const toAcl = (hash: string) => [
      { ...OPEN, perms: 3 },
      { perms: 31, scheme: 'digest', id: `app:${hash}` },
    ];
    const owner = { perms: 31, scheme: 'auth', id: '' };
    await suite.other.run("zk.add_auth('digest', 'owner:secret')");
    await suite.other.create('/hidden');
    for (const name of ['rotated', 'both', 'edited', 'quiet'])
      await suite.other.create(`/hidden/${name}`, 'old', { acl: [...toAcl('old'), owner] });
    const { page, app } = await suite.open();
    await takeSnapshot(await app.api(), '/hidden');
    const sinceMs = await markTime();
    for (const name of ['rotated', 'both']) await suite.other.setAcl(`/hidden/${name}`, [...toAcl('new'), owner]);
    for (const name of ['both', 'edited']) await suite.other.set(`/hidden/${name}`, 'new');

    await openHistory(page, '/hidden');
    await enterTime(page, sinceMs);
    const expected = [/^both\s+Data, ACL/, /^edited\s+Data\s/, /^rotated\s+ACL/];
    await ui.retryUntilPasses(async () =>
      expect(await readRows(page, 'Differences')).toEqual(expected.map((row) => expect.stringMatching(row))),
    );
    expect(await getSubtreeChanges(page).getByText('could not be compared').count()).toBe(0);
  });

  test('a long list of live changes draws only the rows in view', async () => {
    await suite.other.run("for n in range(300): zk.create('/long/n%d' % n, makepath=True)");
    const { page } = await suite.open();

    await openHistory(page, '/long');
    await page.getByRole('radio', { name: 'Last hour' }).click();
    await getSubtreeChanges(page).getByRole('option').first().waitFor();
    expect((await readRows(page, 'Changed znodes')).length).toBeLessThan(100);
  });

  test('a viewer gets the live stats after seeing their cost, and nothing else', async () => {
    await createConfig('/viewed');
    const env = { ZOOSCOPE_VIEWER_TOKEN: 'viewer-31b7e9a4c6d2058f', ZOOSCOPE_KEYCHAIN: 'no' };
    const connection = { CONNECTION_A_CONN: suite.server.connectString, CONNECTION_A_NAME: 'a' };
    const args = [
      'serve',
      '--port',
      String(await pickFreePort()),
      '--connections-from-env',
      '--share',
      'a',
      '--connection',
      'a',
    ];
    const cli = spawnCli(createTemporaryDirectory(), args, { ...env, ...connection });
    onTestFinished(async () => void (cli.child.kill() && (await cli.ended)));
    await ui.retryUntilPasses(() => expect(parsePrintedUrl(cli.out())).toBeDefined(), 60_000);
    const opened = await openAppPage(
      `${new URL(parsePrintedUrl(cli.out())!).origin}/?token=${env.ZOOSCOPE_VIEWER_TOKEN}`,
    );
    onTestFinished(() => opened.close());

    await openHistory(opened.page, '/viewed');
    await opened.page.getByRole('radio', { name: 'Last hour' }).click();
    await getSubtreeChanges(opened.page).getByRole('button', { name: 'Show changes' }).click();
    await ui.retryUntilPasses(async () => expect(await readRows(opened.page, 'Changed znodes')).toHaveLength(7));
    const forOwners = getTimeStrip(opened.page)
      .or(opened.page.getByRole('button', { name: /Keep history|Add a source|Take snapshot/ }))
      .or(opened.page.getByRole('radio', { name: 'Versions' }));
    expect([await forOwners.count(), opened.complaints]).toEqual([0, []]);
    await captureScreenshot(opened.page, 'changes-viewer');
  });

  /** Returns the differences that random changes of the root's children have left, and the znodes that were written. */
  async function changeRandomly(root: string, seed: number) {
    const { other } = suite;
    const random = createSeededRandom(seed);
    const before = new Map((await other.children(root)).map((name) => [name, { data: 'v', perms: 31 }]));
    const now = new Map(before);
    const written = new Set<string>();

    for (let step = 0; step < 60; step++) {
      const name = `n${randomIntBelow(random, 30)}`;
      const action = now.has(name) ? ['set', 'acl', 'delete'][randomIntBelow(random, 3)] : 'create';
      const znode = { ...(now.get(name) ?? { data: 'v', perms: 31 }) };
      if (action === 'acl') znode.perms = znode.perms === 31 ? 19 : 31;
      else znode.data = ['v', 'w', 'x'][randomIntBelow(random, 3)]!;
      now.set(name, znode);

      const path = `${root}/${name}`;
      if (action === 'create') await other.create(path, znode.data);
      if (action === 'set') await other.set(path, znode.data);
      if (action === 'acl') await other.setAcl(path, [{ ...OPEN, perms: znode.perms }]);
      if (action === 'delete') await other.delete(path).then(() => now.delete(name));
      if (action !== 'acl') written.add(name);
    }

    const differences: Record<string, string> = {};
    for (const name of new Set([...before.keys(), ...now.keys()])) {
      const a = before.get(name);
      const b = now.get(name);
      const fields = [...(a?.data === b?.data ? [] : ['data']), ...(a?.perms === b?.perms ? [] : ['acl'])];
      if (a === undefined || b === undefined) differences[name] = a ? 'remove' : 'create';
      else if (fields.length > 0) differences[name] = fields.join();
    }
    return { differences, written: [...written].filter((name) => now.has(name)) };
  }

  test('each kind of evidence agrees with random changes below a chroot, and unfit evidence is skipped', async () => {
    const path = '/tree';
    await suite.other.run("for n in range(20): zk.create('/random/tree/n%d' % n, b'v', makepath=True)");
    const app = await startWebApp(`${suite.server.connectString}/random`);
    onTestFinished(() => app.stop());
    const api = await app.api();
    const { connectionId } = await getConnection(api);
    const find = (sinceMs: number) => api.call('history.findEvidence', { connectionId, path, sinceMs });

    await takeSnapshot(api, '/');
    const afterSnapshotMs = await markTime();
    await backUp(api, { kind: 'export', subtree: path });
    const sinceMs = await markTime();
    const { differences, written } = await changeRandomly('/random/tree', 157);
    expect(new Set(Object.values(differences))).toEqual(new Set(['create', 'remove', 'data', 'acl', 'data,acl']));

    const scan = { connectionId, path, scanId: 'a', nodesPerSecondMax: null };
    const { changes } = await api.call('search.listChanges', { ...scan, sinceMs });
    expect(changes.map((each) => each.path).sort()).toEqual([path, ...written.map((name) => `${path}/${name}`)].sort());

    const { evidence: snapshot } = await find(afterSnapshotMs);
    await api.call('connections.openFile', { file: OTHER_ENSEMBLE });
    const { evidence: exported, skipped } = await find(sinceMs);
    expect(skipped.map(({ kind }) => kind)).toEqual(['unproven']);

    await api.call('connections.openFile', { file: suite.server.configFile });
    const { evidence: logs } = await find(sinceMs);
    const chosen = [snapshot!, exported!, logs!];
    expect(chosen.map(({ origin }) => origin.kind)).toEqual(['snapshot', 'backup', 'dataDir']);
    for (const evidence of chosen) expect(await compare(api, connectionId, path, evidence)).toEqual(differences);

    const { logged } = await api.call('history.listAuthors', { connectionId, path, sinceMs });
    const sessions = new Map(logged.map((znode) => [znode.path, znode.latest.at(-1)?.session]));
    expect(new Set(Object.keys(differences).map((name) => sessions.get(name)))).toEqual(
      new Set([suite.other.sessionId]),
    );
  });

  test.each(['snapshot', 'backup'])('a %s that lacks an unreadable znode answers for the others', async (kind) => {
    const root = `/partial-${kind}`;
    await createConfig(root);
    await suite.other.create(`${root}/vault`, 'secret', { acl: [{ ...OPEN, perms: 16 }] });
    const { page, app } = await suite.open();
    const api = await app.api();
    await (kind === 'snapshot' ? takeSnapshot(api, root) : backUp(api, { kind: 'export', subtree: root }));
    const sinceMs = await markTime();
    await suite.other.setAcl(`${root}/vault`, [OPEN]);
    await suite.other.set(`${root}/flag`, 'off');

    await openHistory(page, root);
    await enterTime(page, sinceMs);
    await getDifferenceRow(page, 'vault').getByText('Not compared').waitFor();
    await getSubtreeChanges(page).getByRole('alert').getByText(`: ${root}.`).waitFor();
    await page.getByRole('checkbox', { name: 'Select all differences' }).click();
    const restore = getSubtreeChanges(page).getByRole('button', { name: 'Restore 1 znode', exact: true });
    await restore.waitFor();
    await page.setViewportSize({ width: 820, height: 640 });
    await ui.retryUntilPasses(async () => {
      const [button, view] = await Promise.all([restore.boundingBox(), getSubtreeChanges(page).boundingBox()]);
      expect(button!.y + button!.height).toBeLessThanOrEqual(view!.y + view!.height);
    });
    await restore.click();
    await ui.retryUntilPasses(async () => expect(await readText(`${root}/flag`)).toBe('on'));
    expect(await readText(`${root}/vault`)).toBe('secret');

    await ui.navigateToNode(page, `${root}/vault`);
    await ui.selectNodeTab(page, 'History');
    await enterTime(page, sinceMs);
    await getSubtreeChanges(page).getByText(`Skipped the ${kind}, because it is incomplete.`).waitFor();
  });
});
