/** Saves a plan in the window and applies it with the command, and the other way round. */

import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { connect } from '#hosts/library/client.ts';
import { CLI } from '../interop/transfer/support.ts';
import { startEmbeddedStandalone } from '../support/embedded.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { createTempWorkspace } from '../tooling/workspace.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotVariants, openAppPage } from './support/browser.ts';
import { clickTreeRowMenuItem, retryUntilPasses } from './support/workbench.ts';

const yaml = (pool: number, ttl: number, password: string): string =>
  `db:\n  pool: ${pool}\n  ttl: ${ttl}\n  password: ${password}\n`;

async function choosePlanItem(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Plan', exact: true }).click();
  await page.getByRole('menuitem', { name }).click();
}

async function openPlan(page: Page, file: string): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), choosePlanItem(page, 'Open plan…')]);
  await chooser.setFiles(file);
}

describeWithPrerequisites(['chromium'], 'saved plans', () => {
  test('a plan from the window works in the command, and one from the command in the window', async () => {
    const servers = await startEmbeddedStandalone();
    onTestFinished(() => servers.stopAll());
    const other = await connect(servers.connectString);
    onTestFinished(() => other.close());
    const existing = { '/shop': '', '/shop/app.yml': yaml(10, 1, 'real-s3cr3t'), '/shop/old': 'x', '/shop/same': 'x' };
    for (const [path, value] of Object.entries(existing)) await other.create(path, Buffer.from(value));
    const readValue = async () => Buffer.from((await other.getData('/shop/app.yml')).data ?? []).toString();

    const files = { 'config/app.yml': yaml(20, 2, 'CHANGE-ME'), 'config/new': 'y', 'config/same': 'x' };
    const folder = createTempWorkspace(files);
    const runImport = (...flags: string[]) =>
      promisify(execFile)(process.execPath, [CLI, 'import', 'config', servers.connectString, '/shop', ...flags], {
        cwd: folder,
        env: { ...process.env, ZOOSCOPE_HOME: join(folder, 'home') },
      });
    const app = await startWebApp(servers.connectString);
    onTestFinished(() => app.stop());
    const opened = await openAppPage(app.url);
    onTestFinished(() => opened.close());
    const { page } = opened;

    await clickTreeRowMenuItem(page, '/shop', 'Import here…');
    await page.getByRole('dialog').getByLabel('File on this machine').fill(join(folder, 'config'));
    await page.getByRole('dialog').getByRole('button', { name: 'Preview' }).click();
    // The placeholder would replace the password, so no setting of that znode is preselected.
    await page.getByRole('option').filter({ hasText: 'db.pool' }).click();
    await page.keyboard.press('Space');
    await page.locator('.apply:enabled').waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), choosePlanItem(page, 'Save plan…')]);
    await download.saveAs(join(folder, 'window.plan'));
    expect(readFileSync(join(folder, 'window.plan'), 'utf8')).not.toMatch(/s3cr3t|db\.ttl/);
    await runImport('--plan', 'window.plan');
    expect(await readValue()).toBe(yaml(20, 1, 'real-s3cr3t'));

    const mirror = ['--policy', 'overwrite', '--remove-extra', '--ignore-field', 'db.password'];
    await runImport(...mirror, '--save-plan', 'stale.plan');
    await other.setData('/shop/old', Buffer.from('later'), -1);
    await runImport(...mirror, '--save-plan', 'command.plan');
    await other.create('/shop/unlisted', null);
    await openPlan(page, join(folder, 'stale.plan'));
    await page.getByText('it has changed since the plan was saved').first().waitFor();
    expect(await page.locator('.apply').isDisabled()).toBe(true);
    await captureScreenshotVariants(app, page, 'plan-stale');

    await openPlan(page, join(folder, 'command.plan'));
    await page.locator('.apply:enabled').waitFor();
    await page.getByRole('option').filter({ hasText: 'db.ttl' }).click();
    await captureScreenshotVariants(app, page, 'plan-open');
    await page.locator('.apply').click();
    await retryUntilPasses(async () => expect(await readValue()).toBe(yaml(20, 2, 'real-s3cr3t')));
    expect((await other.getChildren('/shop')).children.toSorted()).toEqual(['app.yml', 'new', 'same', 'unlisted']);
  });
});
