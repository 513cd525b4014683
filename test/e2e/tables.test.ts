/** Tests the tables that are hardest to fit, and what users do with columns. `table-matrix.test.ts` has every view. */

import type { Locator } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshot, captureScreenshotVariants } from './support/browser.ts';
import { TABLE_SCREENS } from './support/table-screens.ts';
import { SETTINGS_PATH, TableWindow } from './support/table-window.ts';
import { getTreeRow, navigateToNode, retryUntilPasses, waitUntilConnected } from './support/workbench.ts';

const readWidth = async (locator: Locator): Promise<number> => Math.round((await locator.boundingBox())?.width ?? 0);
/** A divider's own pixel may be rounded into a pane. */
const expectWidth = (locator: Locator, px: number): Promise<void> =>
  retryUntilPasses(async () => expect(Math.abs((await readWidth(locator)) - px)).toBeLessThanOrEqual(1));

describeWithPrerequisites(['chromium', 'kazoo'], 'tables', () => {
  const window = new TableWindow();
  const getHeading = (name: string): Locator => window.page.getByRole('columnheader', { name }).first();
  const readClipboard = (): Promise<string> => window.page.evaluate(() => navigator.clipboard.readText());

  async function check(name: keyof typeof TABLE_SCREENS, width: number, height: number): Promise<void> {
    await window.page.setViewportSize({ width, height });
    await window.check(`quick-${name}`, TABLE_SCREENS[name], { sizes: [[width, height]], languages: ['en'] });
  }

  async function chooseOption(name: string): Promise<void> {
    await window.page.getByRole('button', { name: 'Table columns' }).first().press('Enter');
    await window.page.getByRole('menu').getByText(name, { exact: true }).click();
    await window.page.getByRole('menu').waitFor({ state: 'detached' });
  }

  test.each(['dubbo', 'sessions', 'locks'] as const)('%s fits, also beside its details', (name) =>
    check(name, 1280, 720),
  );
  test('the buttons of a narrow panel fit beside its tabs', () => check('feed', 900, 600));
  test('Requests opens with room for its rows', () => check('requests', 1280, 720));
  test('Compare shows both its rows and the diff', () => check('compare', 1280, 720));

  test('a column is resized by dragging, by a double click and with the keyboard', async () => {
    const { page } = window;
    await window.run(TABLE_SCREENS.locks.steps);
    const heading = getHeading('Path');
    const edge = heading.locator('.column-edge');
    const box = (await edge.boundingBox())!;
    const before = await readWidth(heading);
    await page.mouse.move(box.x + 3, box.y + 5);
    await page.mouse.down();
    await page.mouse.move(box.x + 3 - 100, box.y + 5, { steps: 3 });
    await page.mouse.up();
    await expectWidth(heading, before - 100);

    await edge.dblclick();
    const fitted = await readWidth(heading);
    const overflows = await page
      .locator('[data-row] .truncate')
      .evaluateAll((all) => all.map((each) => each.scrollWidth - each.clientWidth));
    expect([fitted === before - 100, Math.max(...overflows)]).toEqual([false, 0]);

    await chooseOption('Resize with arrow keys');
    await page.locator('.column-edge:focus').waitFor();
    await page.keyboard.press('ArrowRight');
    await expectWidth(heading, fitted + 16);
    expect(await findAxeViolations(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await page.locator('.table-menu:focus').waitFor();
  });

  test('a hidden column and a width are remembered until the columns are reset', async () => {
    const { page } = window;
    await window.run(TABLE_SCREENS.locks.steps);
    const width = await readWidth(getHeading('Path'));
    await getHeading('Waiters').click({ button: 'right' });
    await captureScreenshot(page, 'tables-menu');
    await page.getByRole('menuitemcheckbox', { name: 'Waiters', checked: true }).click();
    await getHeading('Waiters').waitFor({ state: 'hidden' });

    await page.reload();
    await waitUntilConnected(page);
    await window.run(TABLE_SCREENS.locks.steps);
    await expectWidth(getHeading('Path'), width);
    expect(await getHeading('Waiters').count()).toBe(0);
    await chooseOption('Reset columns');
    await getHeading('Waiters').waitFor();
  });

  test('copied rows and the tooltip of a cut text keep a secret masked', async () => {
    const { page } = window;
    await window.run(TABLE_SCREENS.children.steps);
    await page.setViewportSize({ width: 900, height: 600 });
    const row = page.getByRole('option', { name: /^datasource/ });
    await retryUntilPasses(async () => {
      await page.mouse.move(0, 0);
      await row.locator('.value-cell').hover({ position: { x: 4, y: 4 } });
      expect(await row.locator('[title*="upstream"]').getAttribute('title', { timeout: 500 })).toMatch(
        /^password=•+.*db-1$/,
      );
    });

    await row.click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Copy row' }).click();
    await retryUntilPasses(async () =>
      expect(await readClipboard()).toMatch(/^datasource\.properties\tpassword=•+.*db-1\t44 B\t/),
    );

    await page.setViewportSize({ width: 1280, height: 720 });
    await window.run(TABLE_SCREENS.keyValues.steps);
    await page.getByRole('button', { name: 'upstream-url' }).press('ControlOrMeta+c');
    await retryUntilPasses(async () => expect(await readClipboard()).toMatch(/^upstream-url\thttps:\S+\/v2\t/));
    await window.run(TABLE_SCREENS.keyValues.after);
  });

  test('selected children are copied with their values, also those that were never in view', async () => {
    const { page } = window;
    await window.kazoo.run(
      "for at in range(502): zk.create('/many/child-%d' % at, b'password=hunter2\\nslot=%d' % at, makepath=True)",
    );
    await navigateToNode(page, '/many');
    await page.getByRole('listbox').getByText('slot=0').waitFor();
    await page.getByRole('checkbox', { name: 'Select all' }).click();
    await page.getByRole('option', { name: /^child-0/ }).click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Copy selected rows' }).click();

    await retryUntilPasses(async () => expect(await readClipboard()).toMatch(/^Name\tData\tSize\t/));
    const lines = (await readClipboard()).split('\n').slice(1);
    expect(lines[499]).toMatch(/^child-499\tpassword=•+.*slot=499\t25 B\t\S/);
    expect(lines.slice(500)).toEqual([500, 501].map((at) => `child-${at}\tunknown\tunknown\tunknown`));
    expect(lines.join()).not.toContain('hunter2');
  });

  test('a live table stops measuring rows like the earlier ones, but makes room for a longer text', async () => {
    const { page } = window;
    await window.kazoo.run("zk.create('/live/c-0', b'1', makepath=True)");
    await navigateToNode(page, '/live');
    async function addChild(name: string): Promise<Locator> {
      await window.kazoo.run(`zk.create('/live/${name}', b'1')`);
      const row = page.getByRole('option', { name: new RegExp(`^${name}`) });
      await row.getByText('1 B').waitFor();
      return row;
    }
    for (const name of ['c-1', 'c-2', 'c-3', 'c-4']) await addChild(name);

    const measurements = await page.locator('[data-table=children]').evaluateHandle((table) => {
      const seen = { count: 0 };
      new MutationObserver(() => seen.count++).observe(table, { attributeFilter: ['data-measuring'] });
      return seen;
    });
    for (const name of ['c-5', 'c-6', 'c-7']) await addChild(name);
    const settledCount = await measurements.evaluate(({ count }) => count);
    expect(settledCount).toBeLessThan(2);

    await addChild('a-name-that-is-much-longer-than-the-others');
    await expect
      .poll(() => measurements.evaluate(({ count }) => count), { timeout: 3_000 })
      .toBeGreaterThan(settledCount);
  });

  test("the znode's menu has the everyday commands at the top, and groups the others", async () => {
    const { page } = window;
    await getTreeRow(page, SETTINGS_PATH).click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Find in subtree…' }).waitFor();
    await captureScreenshot(page, 'tables-znode-menu');
    expect(await page.getByRole('menuitem').count()).toBeLessThanOrEqual(15);
    expect(await page.locator('[role=menuitem][aria-haspopup]').allInnerTexts()).toEqual(['More']);
    await page.keyboard.press('Escape');
  });

  describe('in a split', () => {
    beforeAll(() => window.split());

    const focusGroup = (at: number): Promise<void> =>
      window.page.locator('.editor-group').nth(at).getByRole('tab', { selected: true }).first().click();

    test('search fits into the wider group, which is too narrow for all its columns', async () => {
      await focusGroup(0);
      await check('search', 1440, 900);
    });

    test('backups fits into the narrower group', async () => {
      await focusGroup(1);
      await check('backups', 1280, 720);
    });

    test('a table shows that it has more columns, until it is scrolled to its end', async () => {
      const { page } = window;
      const more = page.getByRole('button', { name: 'Scroll to more columns' }).first();
      await focusGroup(1);
      await window.run(TABLE_SCREENS.cluster.steps);
      await more.waitFor();
      await captureScreenshotVariants({ api: async () => window.api }, page, 'tables-more');

      await retryUntilPasses(async () => {
        if (await more.isVisible()) await more.click({ timeout: 1_000 });
        expect(await more.count()).toBe(0);
      });
      await captureScreenshot(page, 'tables-more-end');
    });

    test('the tree yields to the split until the user has set its width', async () => {
      const { page } = window;
      const tree = page.locator('[data-panel]', { has: page.getByRole('tree') });
      await expectWidth(tree, 220);
      await page.setViewportSize({ width: 1920, height: 1080 });
      await expectWidth(tree, 300);

      await tree.locator('+ [role=separator]').press('ArrowRight');
      await expectWidth(tree, 316);
      await page.setViewportSize({ width: 1280, height: 720 });
      await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
      await expectWidth(tree, 316);
    });
  });
});
