/** Somebody opens Health on a server with Apache's default settings, checks it up, sets a rule, and is told when it is broken. */

import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { METRIC_NAMES } from '../../src/features/health/core/metrics.ts';
import { DAY, MINUTE } from '../../src/features/health/core/units.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { describeWith } from '../support/requirements.ts';
import { axeFindings } from './support/accessible.ts';
import { startApp, type WebApp } from './support/app.ts';
import { closePages, gallery, openPage } from './support/browser.ts';
import { eventually, isConnected } from './support/workbench.ts';

/** A window that is not in front, on a desktop that notes what it is told. */
const DESKTOP = `document.hasFocus = () => false; window.notified = [];
  window.Notification = class { static permission = 'granted'; constructor(title, { body }) { notified.push(title + ': ' + body); } }; undefined`;

/** Stores figures around this time yesterday; they are read when a page opens the connection. */
async function storeYesterday(app: WebApp, server: string): Promise<void> {
  const api = await app.api();
  const { id: profileId } = (await api.call('profiles.list', {}))[0]!;
  const thenMs = Date.now() - DAY;
  const lines = Array.from({ length: 15 }, (_, at) => {
    const figures: Record<string, number> = { nodes: 9, requests: 20 + (at % 4) * 5 };
    return `${JSON.stringify([thenMs + (at - 12) * 5 * MINUTE, at > 0, server, 0, { [server]: METRIC_NAMES.map((name) => figures[name]) }])}\n`;
  });
  await mkdir(join(app.home, 'health'), { recursive: true });
  await writeFile(
    join(app.home, `health/c${profileId.replace(/[^a-z0-9]/gi, '-')}.thin.${Math.floor(thenMs / DAY)}.v1.jsonl`),
    lines.join(''),
  );
}

describeWith(['java', 'zookeeper', 'chromium'], 'the view of health', () => {
  test('shows what default servers tell, checks them up, and raises the alarm of a path rule', async () => {
    const group = await startApacheStandalone({ config: { '4lw.commands.whitelist': 'srvr' } });
    onTestFinished(() => group.stopAll());
    const app = await startApp(group.connectString, { name: 'orders' });
    onTestFinished(() => closePages().then(async () => void (await app.stop())));
    await storeYesterday(app, group.connectString);
    const { page, complaints } = await openPage(app.url, { width: 1440, height: 900 });
    const click = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).first().click();
    const saved = async (menu: string, item: string): Promise<Buffer> => {
      await click(menu);
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('menuitem', { name: item }).click(),
      ]);
      return readFile(await download.path());
    };
    await isConnected(page);
    await page.evaluate(DESKTOP);
    await click('Health');
    await page.getByText('4lw.commands.whitelist=srvr,ruok,mntr').waitFor();
    expect(await page.getByRole('slider').getAttribute('aria-valuetext')).toContain('Nodes 5');
    expect(await page.locator('[data-metric=watches]').count()).toBe(0);
    await gallery(app, page, 'health-first');
    await page.getByRole('region', { name: 'Health', exact: true }).getByRole('button', { name: 'Dismiss' }).click();
    await page.getByText('4lw.commands.whitelist=').waitFor({ state: 'detached' });

    await click('Rules…');
    await page.getByLabel('Above: Latency').fill('2 s');
    await gallery(app, page, 'health-rules');
    expect(String(await saved('Import and export', 'Rules for Prometheus'))).toMatch(/readlatency_sum.* > 2000'/);
    await page.getByText('Paths and probe').click();
    await page.getByLabel('Path rules').fill('in /zookeeper at least three');
    await page.getByText('Line 1: expected a number').waitFor();
    await page.getByLabel('Path rules').fill('in /zookeeper at least 3 for 0 s');
    await gallery(app, page, 'health-paths');
    await click('Save');

    await click('Run the check-up');
    await page.getByRole('listitem').filter({ hasText: 'One server holds everything' }).getByRole('button').click();
    await page.getByText('run three servers on three hosts').waitFor();
    await eventually(
      async () =>
        expect(await page.evaluate('notified')).toEqual([
          expect.stringContaining('orders: Alarm: Too few nodes below /zookeeper: 2 of 3'),
        ]),
      30_000,
    );
    await page.getByText('Could not be checked').click();
    await page.getByText('Not known whether disks confirm writes quickly: a server did not report the value').waitFor();
    await page
      .getByText(/^\(first seen \d\d:\d\d\)$/)
      .first()
      .waitFor();
    await click('Silence 1 h');
    await page.getByText('Silent until').waitFor();
    expect(await axeFindings(page)).toEqual([]);
    await gallery(app, page, 'health-alarm');

    expect(String(await saved('Save this span', 'As CSV'))).toMatch(
      /^time,server,serves,leads,epoch,latency_ms.*\r\n"20.*Z","127\.0\.0\.1:\d+",true/,
    );
    expect((await saved('Save this span', 'As a picture')).subarray(1, 4).toString()).toBe('PNG');
    expect(JSON.parse(String(await saved('Save this span', 'As JSON')))).toMatchObject({
      version: 1,
      readings: expect.arrayContaining([
        expect.objectContaining({ server: group.connectString, serves: true, nodes: 5, watches: null }),
      ]),
      events: expect.arrayContaining([
        expect.objectContaining({ finding: expect.objectContaining({ code: 'tooFew' }) }),
      ]),
    });
    await page.getByText('Yesterday', { exact: true }).click();
    await page.getByText('day before: 9').waitFor();
    expect(await page.locator('[data-metric=nodes] .before').getAttribute('d')).toMatch(/^M.*L/);
    await gallery(app, page, 'health-yesterday');
    await page.getByRole('slider').press('+');
    await click('Zoom out');
    await click('Overview');
    await page.getByRole('region', { name: 'Worth a look' }).getByText('Too few nodes below /zookeeper').waitFor();
    expect(complaints).toEqual([]);
  }, 120_000);
});
