/** Tests browsing the tree on a laptop screen, with names as long as those of Dubbo and ClickHouse. */

import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  createAndOpenConnection,
  getStatusLine,
  getTreeRow,
  getTreeWidget,
  getZnodeDetailPane,
  navigateToNode,
  retryUntilPasses,
  revealMenuItem,
} from './support/workbench.ts';

/** What remains of 1366x768 without the taskbar and the window's frame. */
const LAPTOP = { width: 1366, height: 690 };
const REPLICA = '/clickhouse/tables/01/events/replicas/chi-analytics-production-0-0';
const SERVICES = ['Command', 'Query', 'Refund'].map(
  (kind) => `/dubbo/com.example.commerce.order.fulfilment.api.Order${kind}Service`,
);
const getPart = (index: number): string => `${REPLICA}/parts/20261228_${104_200 + index}_${104_200 + index}_0`;
const countTabs = (page: Page): Promise<number> => page.locator('.editor-group .strip [role=tab]').count();

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'the explorer', () => {
  const suite = setUpBrowserSuite();
  const open = () => suite.openShared(undefined, {}, LAPTOP);
  beforeAll(async () => {
    const parts = Array.from({ length: 80 }, (_, index) => getPart(index));
    const paths = [...parts, `${REPLICA}/is_lost`, ...SERVICES.map((service) => `${service}/providers`)];
    await suite.other.run('for path in args: zk.ensure_path(path)', paths);
  });

  test('a click expands a chain of single children, and descending leaves one tab', async () => {
    const { page, app } = await open();
    await getTreeRow(page, '/clickhouse').click();
    await getTreeRow(page, `${REPLICA}/is_lost`).waitFor();
    await getTreeRow(page, '/dubbo').dblclick();
    await getTreeRow(page, SERVICES[1]!).dblclick();
    await getTreeRow(page, `${SERVICES[1]}/providers`).click();
    expect(await countTabs(page)).toBe(2);
    expect(await getTreeWidget(page).getByText('No children').count()).toBe(0);
    expect((await getTreeWidget(page).boundingBox())!.height / 22).toBeGreaterThanOrEqual(25);
    const distinct = getTreeRow(page, SERVICES[0]!).getByText('OrderCommandService', { exact: true });
    expect(await distinct.evaluate((element) => element.scrollWidth <= element.clientWidth)).toBe(true);
    await getStatusLine(page)
      .getByRole('button', { name: /Standalone/ })
      .waitFor();
    await getStatusLine(page)
      .getByText(/zxid\s*0x[\da-f]+/)
      .waitFor();
    await captureScreenshotVariants(app, page, 'explorer');

    await getTreeRow(page, '/dubbo').click();
    expect(await getTreeRow(page, '/dubbo').getAttribute('aria-expanded')).toBe('true');
    await getTreeRow(page, '/dubbo').click();
    await getTreeRow(page, SERVICES[0]!).waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Collapse all' }).click();
    await retryUntilPasses(async () => expect(await page.getByRole('treeitem').count()).toBe(4));
  });

  test('arrow keys show the znode that Delete targets, and a held key shows only the last one', async () => {
    const { page } = await open();
    await navigateToNode(page, getPart(0));
    await getTreeRow(page, getPart(0)).click();
    for (let presses = 0; presses < 40; presses++) await page.keyboard.down('ArrowDown');
    expect(await getZnodeDetailPane(page, getPart(1)).count()).toBe(1);
    expect(await getTreeRow(page, getPart(40)).getAttribute('aria-selected')).toBe('true');
    await page.keyboard.up('ArrowDown');
    await getZnodeDetailPane(page, getPart(40)).waitFor();
    await page.keyboard.press('Delete');
    await page.getByRole('dialog').getByText(getPart(40)).first().waitFor();
  });

  test('ancestors stay visible while scrolling, and never cover the cursor', async () => {
    const { page, app } = await open();
    await navigateToNode(page, getPart(70));
    await getTreeRow(page, getPart(70)).waitFor();
    await getTreeWidget(page).press('PageUp');
    await getTreeWidget(page).press('PageUp');
    const sticky = page.locator('.sticky-rows');
    expect(await sticky.locator('.node-name').allTextContents()).toEqual(`${REPLICA}/parts`.split('/').slice(1));
    await retryUntilPasses(async () => {
      const { y, height } = (await sticky.boundingBox())!;
      expect((await page.getByRole('treeitem', { selected: true }).boundingBox())!.y).toBeGreaterThan(y + height - 2);
    });
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'explorer-scrolled');
    await sticky.getByText('parts').click({ button: 'right' });
    await (await revealMenuItem(page, 'Open in new tab')).click();
    await getZnodeDetailPane(page, `${REPLICA}/parts`).waitFor();
  });

  test('typing replaces the suggested address, and four connection tabs keep their names', async () => {
    const { page, app } = await open();
    const connectString = `127.0.0.1:${suite.server.clientPort}`;
    for (const name of ['orders-prod-eu-west-1', 'orders-prod-us-east-1', 'billing-prod-eu-west-1'])
      await createAndOpenConnection(page, { name, connectString, environment: 'Production' });
    const names = page.getByRole('tablist', { name: 'Open connections' }).locator('.name');
    expect(await names.evaluateAll((all) => all.map((name) => name.scrollWidth - name.clientWidth))).toEqual([
      0, 0, 0, 0,
    ]);
    const strip = page.getByRole('tablist', { name: 'Open connections' });
    expect(await strip.evaluate((tabs) => tabs.scrollWidth - tabs.clientWidth)).toBe(0);
    await captureScreenshotVariants(app, page, 'explorer-connections');
    await page.getByRole('button', { name: 'New connection' }).first().click();
    const field = page.getByLabel('Connection string', { exact: true });
    await field.click();
    await page.keyboard.type(connectString);
    expect(await field.inputValue()).toBe(connectString);
  });

  test('a tooltip opens on hover and on keyboard focus, one at a time, and does not block the button below it', async () => {
    const { page } = await open();
    await navigateToNode(page, '/zookeeper');
    const button = page.getByRole('button', { name: 'Collapse all' });
    const tooltip = page.locator('.tooltip', { hasText: 'Collapse all' });
    await button.hover();
    await tooltip.hover({ force: true });
    await tooltip.waitFor({ state: 'detached' });

    await button.press('Shift+Tab');
    await page.keyboard.press('Tab');
    await tooltip.waitFor();
    const description = page.locator(`[id="${await button.getAttribute('aria-describedby')}"]`);
    expect(await description.textContent()).toBe('Collapse all');
    await page.keyboard.press('Escape');
    await tooltip.waitFor({ state: 'detached' });

    await button.press('Shift+Tab');
    await page.locator('.tooltip').waitFor();
    await button.hover();
    await tooltip.waitFor();
    expect(await page.locator('.tooltip').count()).toBe(1);
  });
});
