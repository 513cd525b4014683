/** Tests the Health view on an Apache server with default settings: metrics, the checks, a rule and its alert. */

import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { MS_PER_DAY, MS_PER_MINUTE } from '../../src/core/base/units.ts';
import { HEALTH_METRIC_NAMES } from '../../src/features/health/core/metrics.ts';
import { connect } from '../../src/hosts/library/client.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import { closeAppPages, captureScreenshotVariants, openAppPage } from './support/browser.ts';
import { retryUntilPasses, waitUntilConnected } from './support/workbench.ts';

/** Makes the page behave as an unfocused window, and records its desktop notifications in `window.notified`. */
const FAKE_DESKTOP_SCRIPT = `document.hasFocus = () => false; window.notified = [];
  window.Notification = class { static permission = 'granted'; constructor(title, { body }) { notified.push(title + ': ' + body); } }; undefined`;

/** Writes metric samples for this time yesterday. The app reads them when a page opens the connection. */
async function writeYesterdaysMetrics(app: WebAppProcess, server: string): Promise<void> {
  const api = await app.api();
  const { id: profileId } = (await api.call('profiles.list', {}))[0]!;
  const yesterdayMs = Date.now() - MS_PER_DAY;
  const lines = Array.from({ length: 15 }, (_, index) => {
    const metrics: Record<string, number> = { nodes: 9, requests: 20 + (index % 4) * 5 };
    return `${JSON.stringify([yesterdayMs + (index - 12) * 5 * MS_PER_MINUTE, index > 0, server, 0, { [server]: HEALTH_METRIC_NAMES.map((name) => metrics[name]) }])}\n`;
  });
  await mkdir(join(app.home, 'health'), { recursive: true });
  await writeFile(
    join(
      app.home,
      `health/c${profileId.replace(/[^a-z0-9]/gi, '-')}.thin.${Math.floor(yesterdayMs / MS_PER_DAY)}.v1.jsonl`,
    ),
    lines.join(''),
  );
}

describeWithPrerequisites(['java', 'zookeeper', 'chromium'], 'the Health view', () => {
  test('shows the metrics of a default server, runs the checks, and raises the alert of a path rule', async () => {
    const server = await startApacheStandalone({ config: { '4lw.commands.whitelist': 'srvr' } });
    onTestFinished(() => server.stopAll());
    const app = await startWebApp(server.connectString, { name: 'orders' });
    onTestFinished(() => closeAppPages().then(async () => void (await app.stop())));
    await writeYesterdaysMetrics(app, server.connectString);
    const { page, complaints } = await openAppPage(app.url, { width: 1440, height: 900 });
    const click = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).first().click();
    const showSection = (name: string): Promise<void> =>
      page.getByRole('tablist', { name: 'Health sections' }).getByRole('tab', { name }).click();
    const downloadFromMenu = async (menu: string, item: string): Promise<Buffer> => {
      await click(menu);
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('menuitem', { name: item }).click(),
      ]);
      return readFile(await download.path());
    };
    await waitUntilConnected(page);
    await page.evaluate(FAKE_DESKTOP_SCRIPT);
    await click('Cluster');
    await page.getByText('mntr is disabled on').waitFor();
    await page.getByRole('complementary').getByText('Loading').waitFor({ state: 'detached' });
    expect(await page.getByText('4lw.commands.whitelist').count()).toBe(1);
    await click('Health');
    await page.getByRole('tab', { name: 'Traffic' }).click();
    await page.getByText('mntr, cons are disabled on').waitFor();
    expect(await page.locator('body').innerText()).not.toMatch(/--admin-port|4lw/);
    await page.getByRole('tab', { name: 'Metrics' }).click();
    await page.locator('summary', { hasText: 'Some four-letter commands' }).click();
    await page.getByText('4lw.commands.whitelist=srvr,ruok,mntr').waitFor();
    expect(await page.getByRole('slider').getAttribute('aria-valuetext')).toContain('Znodes 5');
    expect(await page.locator('[data-metric=nodes] .value-tick').allTextContents()).toEqual(['0', '5', '10']);
    expect(await page.locator('[data-metric=latency] .value-tick').last().textContent()).toMatch(/ m?s$/);
    expect(await page.locator('[data-metric=watches]').count()).toBe(0);
    await captureScreenshotVariants(app, page, 'health-first');
    await page.getByRole('region', { name: 'Health', exact: true }).getByRole('button', { name: 'Dismiss' }).click();
    await page.getByText('4lw.commands.whitelist=').waitFor({ state: 'detached' });

    await click('Alert rules…');
    await page.getByLabel('Threshold: Latency').fill('2 s');
    await captureScreenshotVariants(app, page, 'health-rules');
    expect(String(await downloadFromMenu('Import and export', 'Export Prometheus rules'))).toMatch(
      /readlatency_sum.* > 2000'/,
    );
    await click('Import and export');
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      page.getByRole('menuitem', { name: 'Import rules…' }).click(),
    ]);
    await chooser.setFiles({
      name: 'a.rules',
      mimeType: 'text/plain',
      buffer: Buffer.from('in /café at least 1', 'latin1'),
    });
    await page.getByText('a.rules: line 1: the text is not valid UTF-8').waitFor();
    await captureScreenshotVariants(app, page, 'health-rules-encoding');
    await page.getByText('Path rules and test writes').click();
    await page.getByLabel('Path rules').fill('in /zookeeper at least three');
    await page.getByText('Line 1: expected a number').waitFor();
    await page.getByLabel('Path rules').fill('in /zookeeper at least 3 for 0 s');
    await captureScreenshotVariants(app, page, 'health-paths');
    await click('Save');

    await showSection('Checks');
    await click('Run checks');
    await page
      .getByRole('listitem')
      .filter({ hasText: 'A single server provides no fault tolerance' })
      .getByRole('button')
      .click();
    await page.getByText('run three servers on three separate hosts').waitFor();
    await retryUntilPasses(
      async () =>
        expect(await page.evaluate('notified')).toEqual([
          expect.stringContaining('orders: Alert: Too few znodes under /zookeeper: found 2, expected at least 3'),
        ]),
      30_000,
    );
    await page.getByText(/^Not checked: \d+$/).click();
    await page
      .getByText('Cannot verify that the average fsync time is below the threshold: a server does not allow mntr')
      .waitFor();
    await captureScreenshotVariants(app, page, 'health-checks');
    await showSection('Alerts');
    await page
      .getByText(/^\(first seen \d\d:\d\d\)$/)
      .first()
      .waitFor();
    await click('Silence for 1 hour');
    await page.getByText('Unsilence (silenced until').waitFor();
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'health-alert');

    await showSection('Metrics');
    await page.getByRole('slider').waitFor();
    expect(String(await downloadFromMenu('Export', 'CSV'))).toMatch(
      /^time,server,serves,leads,epoch,latency_ms.*\r\n"20.*Z","127\.0\.0\.1:\d+",true/,
    );
    expect((await downloadFromMenu('Export', 'PNG image')).subarray(1, 4).toString()).toBe('PNG');
    expect(JSON.parse(String(await downloadFromMenu('Export', 'JSON')))).toMatchObject({
      version: 1,
      readings: expect.arrayContaining([
        expect.objectContaining({ server: server.connectString, serves: true, nodes: 5, watches: null }),
      ]),
      events: expect.arrayContaining([
        expect.objectContaining({ finding: expect.objectContaining({ code: 'tooFew' }) }),
      ]),
    });
    await page.getByText('Compare with yesterday').click();
    await page.getByText('yesterday: 9').waitFor();
    expect(await page.locator('[data-metric=nodes] .before').getAttribute('d')).toMatch(/^M.*L/);
    await page.locator('.legend').getByText('Yesterday').waitFor();
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'health-yesterday');
    await page.getByRole('slider').press('+');
    await click('Zoom out');
    await click('Overview');
    await page.getByRole('region', { name: 'Findings' }).getByText('Too few znodes under /zookeeper').waitFor();

    const client = await connect(server.connectString);
    await client.create('/settings', new Uint8Array(960_000)).finally(() => client.close());
    const api = await app.api();
    const { id: profileId } = (await api.call('profiles.list', {}))[0]!;
    const { suggested } = await api.call('backup.getSetup', { profileId });
    const archive = join(app.home, 'archive');
    await api.call('backup.setSetup', { profileId, setup: { ...suggested, kind: 'external', archive } });
    await page.getByRole('tab', { name: 'Health' }).click();
    await click('Alert rules…');
    await page.getByLabel('Duration: Backup failed').fill('0 s');
    await captureScreenshotVariants(app, page, 'health-backup-rules');
    await click('Save');
    await showSection('Checks');
    await click('Run checks');
    await page.getByRole('table', { name: 'Forecasts' }).getByText('960,000 B of 1,048,575 B').scrollIntoViewIfNeeded();
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'health-forecasts');
    await showSection('Alerts');
    await page.getByRole('button', { name: 'Open Backups view' }).waitFor();
    await captureScreenshotVariants(app, page, 'health-backup');
    expect(await page.evaluate('notified')).toContainEqual(expect.stringContaining('The backup archive is missing'));
    expect(complaints).toEqual([]);
  }, 120_000);
});
