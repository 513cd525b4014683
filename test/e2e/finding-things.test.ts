/** Tests that the window leads to what the user looks for, on an Apache server. */

import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshot, captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  getPathField,
  getZnodeDetailPane,
  navigateToNode,
  openApplication,
  selectNodeTab,
  waitUntilConnected,
} from './support/workbench.ts';

const CREATE_TREE_SCRIPT = String.raw`
import json
lines = ['key-%d: %d' % (n, n) for n in range(300)]
lines[199] = 'url: jdbc:mysql://db-9/invoices'
zk.create('/config/orders/application.yml', '\r\n'.join(lines).encode(), makepath=True)
routes = {'route-%d' % n: {'port': 80} for n in range(100)}
zk.create('/config/routes.json', json.dumps(routes, separators=(',', ':')).encode())
zk.set('/config', b'has data too')
zk.create('/config/padded', b'on ')
zk.create('/l/x/_c_0f8fad5b-d9cb-469f-a165-70867728950e-lock-', ephemeral=True, sequence=True, makepath=True)
`;

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'finding things', () => {
  const suite = setUpBrowserSuite();
  beforeAll(async () => void (await suite.other.run(CREATE_TREE_SCRIPT)));

  const getSearch = (page: Page) => page.getByRole('region', { name: 'Search', exact: true });

  async function expectSelectionInView(page: Page, path: string, cursor: string, line: string): Promise<void> {
    const pane = getZnodeDetailPane(page, path);
    await pane.getByText(cursor).waitFor();
    // Monaco renders only the visible lines.
    await pane.locator('.view-line', { hasText: line }).waitFor();
    await pane.locator('.selected-text').first().waitFor();
  }

  test('Go to path leads to a search of the data, whose result opens at the match', async () => {
    const { page, app } = await suite.openShared();
    await waitUntilConnected(page);
    await navigateToNode(page, '/config');
    await selectNodeTab(page, 'ACL');

    await getPathField(page).fill('db-9/invoices');
    await page.keyboard.press('Enter');
    await getSearch(page).getByText('No znodes with a matching name').waitFor();
    await captureScreenshotVariants(app, page, 'finding-no-name');
    await getSearch(page).getByRole('button', { name: 'Search in data' }).click();
    await getSearch(page).getByText('application.yml').click();
    await expectSelectionInView(page, '/config/orders/application.yml', 'Ln 200, Col 23', 'jdbc:mysql');
    await captureScreenshotVariants(app, page, 'finding-match');

    // The znode is already open, and has its cursor elsewhere.
    await page.keyboard.press('ControlOrMeta+Shift+F');
    await getSearch(page).getByRole('combobox', { name: 'Filter' }).fill('value key-20:');
    await page.keyboard.press('Enter');
    await getSearch(page).getByRole('option', { name: 'key-20:' }).click();
    await expectSelectionInView(page, '/config/orders/application.yml', 'Ln 21, Col 8', 'key-20:');
  });

  test('a field that equals earlier ones is found in formatted JSON', async () => {
    const { page } = await suite.openShared();
    await waitUntilConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+F');
    await getSearch(page).getByRole('combobox', { name: 'Filter' }).fill('field $.route-70.port = 80');
    await page.keyboard.press('Enter');
    await getSearch(page).getByText('routes.json').click();
    await expectSelectionInView(page, '/config/routes.json', 'Ln 213,', 'route-70');
    await captureScreenshot(page, 'finding-field');
  });

  test('Apps offers Locks before any lock is detected', async () => {
    const { page } = await suite.openShared();
    await waitUntilConnected(page);
    await openApplication(page, 'Locks');
    await page.getByRole('region', { name: 'Locks', exact: true }).getByText('/l/x').first().waitFor();

    await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Apps' }).click();
    await page.getByRole('menuitem', { name: 'Services' }).waitFor();
    expect(await page.getByRole('menuitem', { name: 'Locks' }).count()).toBe(1);
    await captureScreenshot(page, 'finding-apps');
    await page.keyboard.press('Escape');
  });

  test('Key/value survives a reload, and its copy has the trailing space of a value', async () => {
    const { page } = await suite.open();
    const table = page.getByRole('region', { name: 'Key/value table', exact: true });
    await waitUntilConnected(page);
    await clickTreeRowMenuItem(page, '/config', 'Show as key/value table');
    await table.waitFor();
    await page.reload();

    await table.getByRole('button', { name: 'padded' }).click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Copy shown rows' }).click();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('\npadded\ton \t');

    // Only the switch chooses the mode for other znodes.
    await navigateToNode(page, '/config/orders');
    await page.getByRole('radio', { name: 'Key/value', checked: false }).click();
    await navigateToNode(page, '/config/padded');
    await page.reload();
    await navigateToNode(page, '/l');
    await table.waitFor();
  });
});
