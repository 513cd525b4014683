/** Reads from the only survivor of the production rig, and then recovers the ensemble as docs/lost-quorum.md says. */

import { cp, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { connect, CreateMode, type ZooKeeper } from '#hosts/library/client.ts';
import { runCliCommand } from '../interop/transfer/support.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { RIG_USERS, startProductionRig, type ProductionRig } from '../support/production-rig.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  captureScreenshotOnFailure,
  captureScreenshotVariants,
  closeAppPages,
  openAppPage,
} from './support/browser.ts';
import { clickTreeRowMenuItem, getTreeRow, waitUntilConnected } from './support/workbench.ts';

const WAIT = { timeout: 60_000 };
const TIMEOUT_MS = 240_000;

let rig: ProductionRig;
let app: WebAppProcess;
let page: Page;
let application: ZooKeeper;
let home: string;

const run = (...args: string[]) => runCliCommand({ home, auth: null }, ...args);
const click = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
const fill = (label: string, text: string): Promise<void> => page.getByLabel(label, { exact: true }).fill(text);

/** Server 1 misses the last write, and then the other two lose their disks. */
async function loseMajority(): Promise<void> {
  home = createTemporaryDirectory();
  rig = await startProductionRig({ products: false, writer: false, dataZnodes: 100 });
  application = await connect(rig.ensemble.connectString);
  await application.addAuth('digest', Buffer.from(RIG_USERS.superuser));
  await application.create('/kept', Buffer.from('survives'));
  await application.create('/lock', null, { mode: CreateMode.EPHEMERAL });
  app = await startWebApp(rig.address);
  ({ page } = await openAppPage(app.url, { width: 1366, height: 768 }));
  page.setDefaultTimeout(WAIT.timeout);
  await waitUntilConnected(page);
  await getTreeRow(page, '/lock').waitFor();
  await rig.ensemble.server(1).kill();
  await vi.waitFor(() => application.setData('/kept', Buffer.from('lost'), -1), WAIT);
  await rig.faults.enterReadOnlyMode(1);
  for (const id of [2, 3]) await rm(join(rig.ensemble.server(id).dataDir, 'version-2'), { recursive: true });
}

async function browseInNewWindow(): Promise<void> {
  const late = await startWebApp([1, 2, 3].map((id) => rig.getAddress(id)).join());
  const opened = await openAppPage(late.url, { width: 1366, height: 768 });
  onTestFinished(() => opened.close().then(() => late.stop()));
  const browse = opened.page.getByRole('button', { name: 'Browse read-only' });
  await browse.waitFor(WAIT);
  expect(await opened.page.getByText(/TLS/).count()).toBe(0);
  await captureScreenshotVariants(late, opened.page, 'survivor-late');
  await browse.click();
  await getTreeRow(opened.page, '/kept').waitFor(WAIT);
}

async function restoreInWindow(restored: string): Promise<void> {
  await page.getByRole('navigation').getByRole('button', { name: 'Backups' }).click();
  await click('Set up backups…');
  await fill('Data directory', rig.ensemble.server(1).configFile);
  await fill('Archive folder', join(home, 'archive'));
  await click('Save');
  await click('Back up now');
  await page.getByText('No restore has been tested').waitFor();
  await click('Verify now');
  await page.getByText('the test restore succeeded').waitFor();
  await captureScreenshotVariants(app, page, 'survivor-backup');
  await click('Restore ensemble…');
  await fill('New data directory', restored);
  await click('Write data directory');
  await page.getByText('Stop every server').waitFor();
  await captureScreenshotVariants(app, page, 'survivor-restore');
  await page.keyboard.press('Escape');
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper'], 'one survivor of three servers', () => {
  beforeAll(loseMajority, TIMEOUT_MS);
  afterAll(async () => {
    await closeAppPages();
    await Promise.all([app?.stop(), application?.close()]);
    await rig?.stop();
  });
  captureScreenshotOnFailure(() => page);

  test('commands read from it only with --allow-read-only, and warn', { timeout: TIMEOUT_MS }, async () => {
    const all = [1, 2, 3].map((id) => rig.getAddress(id)).join();
    const exportTo = (file: string): string[] => ['export', all, '/kept', '-o', join(home, file)];
    const refusals = [['get', all, '/kept'], exportTo('refused.jsonl')].map((args) => run(...args, '--timeout', '5s'));
    for (const { code, err } of await Promise.all(refusals)) {
      expect(code).not.toBe(0);
      expect(err).toMatch(/is in read-only mode.*--allow-read-only/);
      expect(err).not.toContain('no server responded');
    }
    const { code, out, err } = await run('get', all, '/kept', '--allow-read-only');
    expect([code, out.trim(), err]).toEqual([0, 'survives', expect.stringContaining('may be outdated')]);
    const exported = await run(...exportTo('kept.jsonl'), '--allow-read-only', '--json');
    expect([exported.code, exported.out]).toEqual([0, expect.stringContaining('"readOnlyServer"')]);
    expect((await run('backup', 'run', rig.ensemble.server(1).configFile, '--to', join(home, 'copy'))).code).toBe(3);
  });

  test('the window offers to browse it, and marks an export as outdated', { timeout: TIMEOUT_MS }, async () => {
    await page.getByText('You can browse and export its data').waitFor();
    await captureScreenshotVariants(app, page, 'survivor-offer');
    await page.getByRole('button', { name: 'If a majority is lost for good…' }).first().click();
    await page.getByRole('heading', { name: '2. Keep the lost servers away' }).waitFor();
    await captureScreenshotVariants(app, page, 'survivor-manual');
    await page.keyboard.press('Escape');
    await click('Browse read-only');
    await page.getByText('This server has lost its quorum').waitFor();
    await clickTreeRowMenuItem(page, '/kept', 'Export…');
    await expect.poll(() => page.getByLabel('File on this machine').inputValue(), WAIT).not.toBe('');
    await page.getByRole('dialog').getByRole('button', { name: 'Export', exact: true }).click();
    await page.getByText('The data of /kept may be outdated').waitFor();
    await captureScreenshotVariants(app, page, 'survivor-export');
  });

  test('a window that connects during the outage gets the same offer', { timeout: TIMEOUT_MS }, browseInNewWindow);

  test('its backup restores all servers, and the window returns by itself', { timeout: TIMEOUT_MS }, async () => {
    await restoreInWindow(join(home, 'restored'));
    const survivor = rig.ensemble.server(1);
    await survivor.stop();
    await rename(join(survivor.dataDir, 'version-2'), join(survivor.dataDir, 'version-2.old'));
    for (const { dataDir } of rig.ensemble.servers)
      await cp(join(home, 'restored/version-2'), join(dataDir, 'version-2'), { recursive: true });
    await rig.faults.heal();

    await expect.poll(() => application.state, WAIT).toBe('expired');
    for (const { id, connectString } of rig.ensemble.servers) {
      const client = await connect(connectString);
      await client.addAuth('digest', Buffer.from(RIG_USERS.superuser));
      await client.create(`/after-${id}`, null);
      expect(Buffer.from((await client.getData('/kept')).data ?? []).toString()).toBe('survives');
      await client.close();
    }
    await getTreeRow(page, '/after-3').waitFor();
    expect(await getTreeRow(page, '/lock').count()).toBe(0);
    await expect.poll(() => page.getByText('Not reachable from here').count(), WAIT).toBe(0);
    await captureScreenshotVariants(app, page, 'survivor-recovered');
  });
});
