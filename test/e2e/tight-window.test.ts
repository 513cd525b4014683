/** The window must not harm an ensemble that is short of memory, and must keep to its budgets by the link's count. */

import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { listConnectionViews } from '#app/shared/view/base/views.ts';
import '#app/window/view/register.ts';
import { englishMessages } from '../support/messages.ts';
import { logInAsRigOperator } from '../support/production-rig-login.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { TIGHT_PATHS } from '../support/tight-rig-tree.ts';
import { describeExchange, describeTraffic, type TrafficRecording } from '../support/traffic-meter.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import { captureScreenshotOnFailure, openAppPage, type AppPage } from './support/browser.ts';
import {
  expandTreeRow,
  navigateToNode,
  openApplication,
  retryUntilPasses,
  runPaletteCommand,
  waitUntilConnected,
} from './support/workbench.ts';
import { HarmMonitor, TEST_TREE } from './tight/harm-monitor.ts';
import { openViewInWindow } from './support/window-reuse.ts';

const BURST_BYTES = 2e6;
const BYTES_PER_MINUTE = 5e6;
const LARGE_REPLY_BYTES = 500_000;
/** These views exist only for a data directory or a local ensemble. A live connection has Traffic as a tab of Health. */
const UNAVAILABLE_VIEWS = ['changes', 'traffic', 'lab', 'practice'];

const translate = (key: string): string =>
  key.split('.').reduce<unknown>((messages, name) => Reflect.get(messages as object, name), englishMessages) as string;

describeWithPrerequisites(['java', 'jcmd', 'zookeeper', 'chromium'], 'a window on the tight rig', () => {
  const monitor = new HarmMonitor(TEST_TREE);
  let app: WebAppProcess;
  let opened: AppPage;
  let page: Page;
  captureScreenshotOnFailure(() => page);
  afterAll(async () => {
    await opened?.close();
    await app?.stop();
  });

  /** Checks an action in which the user asks for no large read. */
  async function checkBudget(name: string, action: () => Promise<unknown>): Promise<TrafficRecording> {
    return monitor.check(name, async (traffic) => {
      await action();
      await monitor.waitUntilQuiet();
      const { exchanges, bytesToClient } = traffic;
      const minutes = (performance.now() - (exchanges[0]?.sentAt ?? 0)) / 60_000;
      // A burst counts towards its minute.
      const budget = BURST_BYTES + minutes * (BYTES_PER_MINUTE - BURST_BYTES);
      expect.soft(bytesToClient, `${name} exceeds the budget\n${describeTraffic(traffic)}\n`).toBeLessThan(budget);
      const lists = exchanges.filter((each) => each.paths.includes(TIGHT_PATHS.locks) && each.replyBytes > BURST_BYTES);
      expect.soft(lists.map(describeExchange), `${name} lists the very wide parent`).toEqual([]);
    });
  }

  const clickRefresh = (): Promise<void> => page.getByRole('button', { name: 'Refresh', exact: true }).last().click();

  test('connecting, Solr nodes that come and go, Refresh and a busy queue keep to the budget', async () => {
    app = await startWebApp(monitor.rig.address);
    await logInAsRigOperator(app.url);
    onTestFinished(() => monitor.rig.setSolrChurn(false));
    await checkBudget('the Overview', async () => {
      await checkBudget('connecting', async () => {
        opened = await openAppPage(app.url);
        page = opened.page;
        await waitUntilConnected(page);
        await page.getByText('3 brokers').first().waitFor({ timeout: 60_000 });
      });
      monitor.rig.setSolrChurn(true);
      await delay(10_000);
      await clickRefresh();
    });
    await checkBudget('the Solr report', async () => {
      await openApplication(page, 'Solr');
      await monitor.waitUntilQuiet();
      await clickRefresh();
      await delay(3_000);
    });
    await navigateToNode(page, TIGHT_PATHS.queue);
    await expandTreeRow(page, TIGHT_PATHS.queue);
    await page.locator(`[data-key^="${TIGHT_PATHS.queue}/queue-"]`).first().waitFor();
    await checkBudget('the busy queue', () => delay(15_000));
    await navigateToNode(page, '/apps/shop/config.json');
  }, 240_000);

  const views = listConnectionViews(undefined).filter(({ name }) => !UNAVAILABLE_VIEWS.includes(name));
  test.each(views)('opening the view $name keeps to the budget', async ({ name, title, commandTitle }) => {
    await checkBudget(name, async () => {
      await (commandTitle ? runPaletteCommand(page, translate(commandTitle)) : openViewInWindow(page, name));
      // Configuration opens the Key/value table of /config.
      await page
        .getByRole('tab', { name: name === 'configuration' ? /^config\b/ : translate(title), selected: true })
        .first()
        .waitFor();
      const view = page.getByRole('region', { name: translate(title), exact: true });
      await monitor.waitUntilQuiet();
      for (const tab of await view.getByRole('tab').all()) {
        await tab.click();
        await monitor.waitUntilQuiet();
      }
    });
  });

  test.each([TIGHT_PATHS.largeValues, TIGHT_PATHS.locks])('the tabs of %s keep to the budget', async (path) => {
    await checkBudget(path, async () => {
      await navigateToNode(page, path);
      const tabs = page.getByRole('tablist', { name: 'Znode tabs' }).getByRole('tab');
      await tabs.first().waitFor();
      for (const tab of await tabs.all()) {
        await tab.click();
        await monitor.waitUntilQuiet();
      }
    });
  });

  test('the key/value table of large values does no harm', async () => {
    await monitor.check('the key/value table', async () => {
      await navigateToNode(page, TIGHT_PATHS.collections);
      await runPaletteCommand(page, englishMessages.configuration.command.asConfiguration);
      await page
        .getByText(/values below /)
        .filter({ visible: true })
        .waitFor();
      await monitor.waitUntilQuiet();
    });
  });

  test('at 10 Mbit/s, a click during a requested report waits for at most one large reply', async () => {
    const { link } = monitor.rig;
    const api = await app.api();
    const { connectionId } = (await api.call('connections.list', {}))[0]!;
    link.configure({ roundTripMs: 100, bitsPerSecond: 10e6 });
    await monitor.check('the full Solr report', async ({ exchanges }) => {
      const listLarge = () => exchanges.filter(({ replyBytes }) => replyBytes > LARGE_REPLY_BYTES);
      await openApplication(page, 'Solr');
      await page.getByRole('button', { name: /^Read report/ }).click();
      for (const index of [0, 1, 2]) {
        const count = listLarge().length;
        await retryUntilPasses(() => expect(listLarge().length).toBeGreaterThan(count), 60_000);
        // This is the call that a click makes. A real click would hide the report, and so end its reads.
        const path = `/wide/key-400${index}`;
        await api.call('node.read', { connectionId, path });
        const own = exchanges.filter(({ paths }) => paths.includes(path));
        const ahead = listLarge().filter(
          ({ repliedAt = Infinity }) => repliedAt > own[0]!.sentAt && repliedAt <= own.at(-1)!.repliedAt!,
        );
        expect.soft(ahead.length, ahead.map(describeExchange).join('\n')).toBeLessThanOrEqual(1);
      }
      link.configure({ roundTripMs: 10, bitsPerSecond: Infinity });
      await retryUntilPasses(
        () =>
          expect(listLarge().flatMap(({ paths }) => paths).length).toBeGreaterThanOrEqual(TEST_TREE.largeCollections),
        60_000,
      );
    });
  });

  test('all the views together have harmed no server', () => monitor.checkAllServers());
});
