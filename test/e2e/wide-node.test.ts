/** Tests that a znode with 100,000 children is fully browsable, with few requests to the server. */

import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import type { BackendApiClient } from '../../src/app/shared/view/api/api-client.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { isSoakTestRun } from '../support/soak.ts';
import { captureScreenshot } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  retryUntilPasses,
  navigateToNode,
  getChildrenPlaceholderRow,
  getTreeRow,
  getTreeWidget,
  waitForEditorText,
} from './support/workbench.ts';

const CHILD_COUNT = 100_000;
/** This path sorts last among the root's children, so its last child is the last row of the tree. */
const WIDE_PATH = '/zz';
const childPath = (n: number): string => `${WIDE_PATH}/child-${String(n).padStart(8, '0')}`;

const CREATE_CHILDREN_SCRIPT = `
for start in range(0, args["count"], 1000):
    batch = zk.transaction()
    for n in range(start, start + 1000):
        batch.create("%s/child-%08d" % (args["parent"], n))
    batch.commit()
`;

/** Returns the path and ARIA position of the tree's active row. */
async function readActiveRow(page: Page): Promise<{ key: string; position: string; size: string }> {
  return getTreeWidget(page).evaluate((element) => {
    const active = document.getElementById(element.getAttribute('aria-activedescendant') ?? '');
    return {
      key: active?.dataset['key'] ?? '',
      position: active?.getAttribute('aria-posinset') ?? '',
      size: active?.getAttribute('aria-setsize') ?? '',
    };
  });
}

/** Returns the operations that the app sent for exactly this path, excluding those for its children. */
async function listOperationsOn(api: BackendApiClient, path: string): Promise<string[]> {
  const [connection] = await api.call('connections.list', {});
  const log = await api.call('requests.history', { connectionId: connection?.connectionId ?? '', afterSeq: 0 });
  return log.filter((entry) => entry.path === path).map(({ operation }) => operation);
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'a znode with 100,000 children', () => {
  const suite = setUpBrowserSuite();

  beforeAll(async () => {
    await suite.other.create(WIDE_PATH, '');
    await suite.other.run(CREATE_CHILDREN_SCRIPT, { parent: WIDE_PATH, count: CHILD_COUNT });
  });

  test('asks before listing, lists with one request, and renders only the visible rows', async () => {
    const { page, app } = await suite.openShared();
    const api = await app.api();
    await getTreeRow(page, WIDE_PATH).getByTitle('100,000 children').waitFor();
    await getTreeRow(page, WIDE_PATH).click();
    await getTreeWidget(page).press('ArrowRight');
    const note = getChildrenPlaceholderRow(page, WIDE_PATH);
    await note.getByText('100,000 children').waitFor();
    await captureScreenshot(page, 'wide-asks-first');
    expect((await listOperationsOn(api, WIDE_PATH)).filter((operation) => /children/i.test(operation))).toEqual([]);

    // The click also opens the znode in a tab, which sends getData and then getACL. Wait for both requests, so that they are
    // not counted as part of the listing.
    await expect
      .poll(async () => (await listOperationsOn(api, WIDE_PATH)).join(), { timeout: 15_000 })
      .toMatch(/getData.*getACL/);
    const before = (await listOperationsOn(api, WIDE_PATH)).length;
    const countServerPackets = async (): Promise<number> =>
      Number(/Received: (\d+)/.exec(await suite.server.fourLetterWord('srvr'))?.[1]);
    await note.getByRole('button', { name: 'List (~' }).click();
    await getTreeRow(page, childPath(0)).waitFor();
    const sent = (await listOperationsOn(api, WIDE_PATH)).slice(before);
    expect(sent.filter((operation) => /children/i.test(operation))).toEqual(['getChildren']);
    expect(sent.filter((operation) => !/children/i.test(operation) && operation !== 'exists')).toEqual([]);
    expect(sent.length).toBeLessThanOrEqual(2);
    // Only the visible rows are read, so there are far fewer requests than children.
    const after = await countServerPackets();
    expect(after).toBeLessThan(CHILD_COUNT / 100 + 1_000);

    expect(await getTreeRow(page, childPath(0)).getAttribute('aria-setsize')).toBe(String(CHILD_COUNT));
    expect(await getTreeRow(page, childPath(0)).getAttribute('aria-posinset')).toBe('1');
    expect(await getTreeRow(page, childPath(0)).getAttribute('aria-level')).toBe('3');
    expect(await page.getByRole('treeitem').count()).toBeLessThan(120);
    await captureScreenshot(page, 'wide-listed');

    await getTreeWidget(page).focus();
    await page.keyboard.press('End');
    await getTreeRow(page, childPath(CHILD_COUNT - 1)).waitFor();
    expect(await readActiveRow(page)).toEqual({
      key: childPath(CHILD_COUNT - 1),
      position: String(CHILD_COUNT),
      size: String(CHILD_COUNT),
    });
    expect(await page.getByRole('treeitem').count()).toBeLessThan(120);
    await captureScreenshot(page, 'wide-end');

    // Unlike a user, keyboard.type waits until the page has handled each key, which can exceed the type-ahead pause.
    const devTools = await page.context().newCDPSession(page);
    const timestamp = Date.now() / 1_000;
    for (const key of 'child-00050000')
      await devTools.send('Input.dispatchKeyEvent', { type: 'keyDown', key, timestamp });
    await devTools.detach();
    await getTreeRow(page, childPath(50_000)).waitFor();
    await retryUntilPasses(async () =>
      expect(await readActiveRow(page)).toEqual({
        key: childPath(50_000),
        position: '50001',
        size: String(CHILD_COUNT),
      }),
    );
    await page.keyboard.press('PageDown');
    expect(Number((await readActiveRow(page)).position)).toBeGreaterThan(50_010);
    await page.keyboard.press('Home');
    expect((await readActiveRow(page)).key).toBe('/');
  });

  // ui-tree.test.ts tests the filter with fewer children.
  if (isSoakTestRun)
    test('can be filtered by name, and a child far down the list opens', async () => {
      const { page } = await suite.openShared();
      await getTreeRow(page, WIDE_PATH).click();
      await getTreeWidget(page).press('ArrowRight');
      await getChildrenPlaceholderRow(page, WIDE_PATH).getByRole('button', { name: 'List (~' }).click();
      await getTreeRow(page, childPath(0)).waitFor();
      await page.getByRole('textbox', { name: 'Filter loaded znodes by name' }).fill('0004242');
      await getTreeRow(page, childPath(42_420)).waitFor();
      const visibleKeys = await page
        .getByRole('treeitem')
        .evaluateAll((rows) => rows.map((one) => (one as HTMLElement).dataset['key'] ?? ''));
      expect(visibleKeys.filter((key) => key.startsWith(`${WIDE_PATH}/`))).toEqual([
        childPath(4_242),
        ...Array.from({ length: 10 }, (_, n) => childPath(42_420 + n)),
      ]);
      await captureScreenshot(page, 'wide-filtered');
      await suite.other.set(childPath(42_424), 'deep down');
      await getTreeRow(page, childPath(42_424)).click();
      await waitForEditorText(page, childPath(42_424), 'deep down');
      await page.getByRole('button', { name: 'Clear filter' }).click();
      await getTreeRow(page, childPath(42_424)).waitFor();
      await navigateToNode(page, childPath(99_998));
      await getTreeRow(page, childPath(99_998)).waitFor();
    });

  test('can be sorted in reverse in the tree, and listed, sorted, filtered and selected in its table', async () => {
    const { page } = await suite.openShared();
    await getTreeRow(page, WIDE_PATH).click();
    await getTreeWidget(page).press('ArrowRight');
    await getChildrenPlaceholderRow(page, WIDE_PATH).getByRole('button', { name: 'List (~' }).click();
    await getTreeRow(page, childPath(0)).waitFor();
    for (const first of [CHILD_COUNT - 1, 0]) {
      await page.getByRole('button', { name: 'Tree options' }).click();
      await page.getByText('Descending').click();
      await getTreeRow(page, childPath(first)).waitFor();
    }

    await page.getByRole('tab', { name: /^Children/ }).click();
    await page.getByRole('button', { name: 'List children' }).click();
    const table = page.getByRole('listbox', { name: `Children of ${WIDE_PATH}` });
    const expectFirstRow = (n: number): Promise<void> =>
      retryUntilPasses(async () =>
        expect(`${WIDE_PATH}/${await table.locator('.name').first().getAttribute('title')}`).toBe(childPath(n)),
      );
    await expectFirstRow(0);
    await page.getByRole('button', { name: 'Name', exact: true }).click();
    await expectFirstRow(CHILD_COUNT - 1);
    await page.getByLabel('Filter by name').fill('0004242');
    await page.getByText('11 found').waitFor();
    await expectFirstRow(42_429);
    await table.press('Control+a');
    await retryUntilPasses(async () => expect(await table.getByRole('option', { selected: true }).count()).toBe(11));
  });

  test('has all its rows selected by Ctrl+A in the tree, and the selection follows the filter', async () => {
    const { page } = await suite.openShared();
    await getTreeRow(page, WIDE_PATH).click();
    await getTreeWidget(page).press('ArrowRight');
    await getChildrenPlaceholderRow(page, WIDE_PATH).getByRole('button', { name: 'List (~' }).click();
    await getTreeRow(page, childPath(0)).click();
    await waitForEditorText(page, childPath(0), '');
    await page.keyboard.press('Control+a');
    await page.getByText('100,000 selected').waitFor();
    await page.getByLabel('Filter loaded znodes by name').fill('7');
    await page.getByText('40,951 selected').waitFor();
  });

  test('is not listed again automatically when a child is added', async () => {
    const { page, app } = await suite.openShared();
    const api = await app.api();
    await getTreeRow(page, WIDE_PATH).click();
    await getTreeWidget(page).press('ArrowRight');
    await getChildrenPlaceholderRow(page, WIDE_PATH).getByRole('button', { name: 'List (~' }).click();
    await getTreeRow(page, childPath(0)).waitFor();
    await suite.other.create(`${WIDE_PATH}/a-newcomer`, '');
    const note = getChildrenPlaceholderRow(page, WIDE_PATH).getByText('List has changed');
    await note.waitFor();
    await captureScreenshot(page, 'wide-changed');
    expect((await listOperationsOn(api, WIDE_PATH)).filter((operation) => /children/i.test(operation))).toHaveLength(1);
    await getChildrenPlaceholderRow(page, WIDE_PATH).getByRole('button', { name: 'List (~' }).click();
    await getTreeRow(page, `${WIDE_PATH}/a-newcomer`).waitFor();
    await note.waitFor({ state: 'detached' });
  });
});
