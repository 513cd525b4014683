/** Tests where notifications appear, and the check for covered controls and unreadable text that the sheet uses. */

import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { startApacheEnsemble } from '../support/apache.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { findScreenProblems, showLongNotification } from './support/screen-check.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  getStatusLine,
  getToast,
  getTreeWidget,
  navigateToNode,
  pasteIntoEditor,
  retryUntilPasses,
  runPaletteCommand,
  saveNodeValue,
  selectNodeTab,
  waitForEditorText,
  waitUntilConnected,
} from './support/workbench.ts';

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'notifications', () => {
  const suite = setUpBrowserSuite();
  const getUndoButton = (page: Page) => page.locator('.toast').getByRole('button', { name: 'Undo' });

  async function openZnode(path: string) {
    await suite.other.create(path, 'first');
    const opened = await suite.openShared();
    await opened.page.setViewportSize({ width: 1366, height: 768 });
    await navigateToNode(opened.page, path);
    await waitForEditorText(opened.page, path, 'first');
    return opened;
  }

  async function save(page: Page, path: string): Promise<void> {
    await pasteIntoEditor(page, path, 'second');
    await saveNodeValue(page, path);
  }

  test('cover and move no control, and the next one does not appear under the pointer', async () => {
    const { page, app } = await openZnode('/saved');
    await save(page, '/saved');
    await selectNodeTab(page, 'ACL');
    await page.getByRole('checkbox', { name: 'Apply to descendants' }).click();
    await page.getByRole('button', { name: /^Apply to/ }).waitFor();
    await getUndoButton(page).hover();
    expect(await findScreenProblems(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'notification-saved');

    const readPositions = () =>
      page
        .locator('main button:visible, .status-bar button:visible')
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect()).map(({ x, y }) => [x, y]));
    const before = await readPositions();
    {
      await using _notification = await showLongNotification(page);
      expect(await readPositions()).toEqual(before);
      expect(await findScreenProblems(page)).toEqual([]);
    }

    const undo = await getUndoButton(page).boundingBox();
    await getUndoButton(page).click();
    await getToast(page, 'Undid').waitFor();
    const next = await page.locator('.toast').boundingBox();
    expect(next!.x + next!.width).toBeLessThan(undo!.x + undo!.width / 2);
  });

  test('in a narrow window, only the newest of two is shown, and the write lock does not move', async () => {
    const { page } = await suite.openShared(undefined, { readOnly: true }, { width: 1100 });
    const lock = getStatusLine(page).getByRole('button', { name: 'Read-only' });
    await waitUntilConnected(page);
    const before = await lock.boundingBox();

    await getTreeWidget(page).press('ControlOrMeta+z');
    await getToast(page, 'There is no write to undo').waitFor();
    await using _newer = await showLongNotification(page);
    await getToast(page, 'A long notification').waitFor();
    expect(await page.locator('.toast').count()).toBe(1);
    expect(await page.locator('.toast-area .count').innerText()).toBe('+1');
    expect(await lock.boundingBox()).toEqual(before);
  });

  test('at 1,280 px, a notification has room for 60 letters beside the roles of three servers', async () => {
    const ensemble = await startApacheEnsemble({ servers: 3 });
    onTestFinished(() => ensemble.stopAll());
    const { page } = await suite.openShared(ensemble.connectString, { readOnly: true }, { width: 1280 });
    // Until their IDs are known, the servers have longer labels.
    await getStatusLine(page).getByText('Server 3').waitFor({ state: 'attached' });
    const roles = getStatusLine(page).getByText(/^(Leader|Follower)$/);
    await roles.nth(2).waitFor();

    await using _notification = await showLongNotification(page);
    const text = await page.locator('.toast .text').boundingBox();
    expect(text?.width).toBeGreaterThan(330);
    const isInSight = (role: Element): boolean => {
      const { right, y, height } = role.getBoundingClientRect();
      return document.elementFromPoint(right - 2, y + height / 2) === role;
    };
    for (const role of await roles.all()) expect(await role.evaluate(isInSight)).toBe(true);
  });

  test('an error stays beside later confirmations, and F9 reaches it and Undo from a dialog', async () => {
    const { page, app } = await openZnode('/twice');
    await save(page, '/twice');
    // This undo fails, because its record is gone.
    await (await app.api()).call('history.forget', { operationIds: null });
    await page.keyboard.press('F9');
    const list = page.getByRole('dialog', { name: 'Notifications' });
    await list.getByRole('button', { name: 'Undo' }).and(page.locator(':focus')).press('Enter');
    await getToast(page, 'Could not start the undo').waitFor();

    await pasteIntoEditor(page, '/twice', 'third');
    await saveNodeValue(page, '/twice');
    expect(await page.locator('.toast').count()).toBe(2);
    await runPaletteCommand(page, 'New connection');
    const form = page.getByRole('dialog', { name: 'New connection' });
    await form.waitFor();
    await getUndoButton(page).hover();
    expect(await findScreenProblems(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'notification-dialog');
    await page.keyboard.press('F9');
    await list.getByRole('alert').getByRole('button', { name: 'Copy error details' }).waitFor();
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'notification-list');
    await list.getByRole('button', { name: 'Undo' }).press('Enter');
    await retryUntilPasses(async () => expect(String((await suite.other.get('/twice')).data)).toBe('second'));
    await form.waitFor();
    await form.getByRole('button', { name: 'Cancel' }).click();

    await page.getByRole('button', { name: 'Start page' }).click();
    await page.locator('.toast.error').getByRole('button', { name: 'More…' }).click();
    await list.getByRole('button', { name: 'Dismiss all' }).click();
    await page.locator('.toast.error').waitFor({ state: 'detached' });
  });

  test('Ctrl+Z skips a write that another client has changed, and names only the caveats that apply', async () => {
    const { page, app } = await openZnode('/contested');
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    const znode = { path: '/earlier', kind: 'persistent', data: null, acl: null, ttlMs: null } as const;
    await api.call('node.create', { connectionId, ...znode, parents: false });
    await save(page, '/contested');
    await suite.other.set('/contested', 'theirs');
    const dialog = page.getByRole('dialog');
    await getTreeWidget(page).press('ControlOrMeta+z');
    const skip = dialog.getByRole('button', { name: 'Skip to earlier write' }).and(page.locator(':focus'));
    await skip.waitFor();
    await captureScreenshotVariants(app, page, 'undo-blocked');
    await skip.press('Enter');
    await dialog.getByText('Deletes 1 znode.', { exact: true }).waitFor();
    expect(await dialog.getByRole('heading').innerText()).toBe('Undo: Create /earlier');
    expect(await dialog.getByRole('combobox').count()).toBe(0);
    await captureScreenshotVariants(app, page, 'undo-create');
    await page.keyboard.press('Escape');
    await page.locator('[role=tree]:focus').press('ControlOrMeta+z');
    await page.getByRole('dialog', { name: 'Undo: Create /earlier' }).waitFor();
    expect(String((await suite.other.get('/contested')).data)).toBe('theirs');
  });

  test('an action opens its dialog above the open one, and the second click of a double click confirms nothing', async () => {
    const { page, app } = await openZnode('/pair');
    await suite.other.create('/pair/child', 'child');
    await getTreeWidget(page).press('Delete');
    await page.getByRole('dialog').getByRole('button', { name: 'Delete 2 znodes' }).click();
    await getUndoButton(page).waitFor();
    await runPaletteCommand(page, 'New connection');
    const name = page.getByRole('dialog', { name: 'New connection' }).getByLabel('Name', { exact: true });
    await name.fill('typed');
    await getUndoButton(page).click();
    const confirm = page.getByRole('button', { name: 'Undo 2 changes' });
    await confirm.and(page.locator(':focus')).hover();
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await captureScreenshotVariants(app, page, 'notification-dialog-above');
    await page.keyboard.press('Escape');
    await confirm.waitFor({ state: 'detached' });
    expect(await name.inputValue()).toBe('typed');
    expect(await getToast(page, 'Undid').count()).toBe(0);
    await expect(suite.other.get('/pair')).rejects.toThrow();
  });

  test('shortcuts do nothing behind a dialog that a view has opened itself', async () => {
    const { page } = await openZnode('/behind');
    await pasteIntoEditor(page, '/behind', 'second');
    await page.keyboard.press('F9');
    const list = page.getByRole('dialog', { name: 'Notifications' });
    await list.waitFor();
    for (const keys of ['ControlOrMeta+s', 'F1']) await page.keyboard.press(keys);
    await list.locator('[data-cancel]').click();
    await page.locator('[role=dialog]').waitFor({ state: 'detached' });
    expect(String((await suite.other.get('/behind')).data)).toBe('first');
    await saveNodeValue(page, '/behind');
  });

  test('a standalone server is offered neither a rolling restart nor a change of members', async () => {
    const { page } = await suite.openShared();
    await page.getByRole('navigation').getByRole('button', { name: 'Cluster', exact: true }).click();
    const view = page.getByRole('region', { name: 'Cluster', exact: true });
    await view.getByText('Standalone', { exact: true }).first().waitFor();
    await view.getByRole('button', { name: 'No', exact: true }).click();
    await page.getByRole('dialog').getByText('a standalone server has no other server to take over').waitFor();
    await page.keyboard.press('Escape');
    expect(await view.getByRole('button', { name: /Rolling restart|Change members/ }).count()).toBe(0);
  });

  test('the screen check finds each planted defect', async () => {
    const { page } = await openZnode('/planted');
    const element = await page.evaluateHandle(() => {
      const planted = document.createElement('div');
      planted.style.cssText = 'position: fixed; left: 500px; top: 400px; width: 200px; background: white; color: black';
      planted.innerHTML = `<button>Apply</button><p class="cover">Saved</p><p class="same">Invisible</p>
        <p class="faded">Faded</p><p class="cut">${'Cut '.repeat(20)}</p><p class="truncate">${'Fine '.repeat(20)}</p>
        <table><thead><tr><th>Heading</th></tr></thead><tbody><tr><td>Cell</td></tr></tbody></table>`;
      for (const [selector, css] of Object.entries({
        '.cover': 'position: absolute; top: 0; background: white',
        '.same': 'color: white',
        '.faded': 'opacity: 0.2',
        '.cut': 'overflow: hidden; white-space: nowrap',
        table: 'width: 100%',
        th: 'text-align: right',
      }))
        (planted.querySelector(selector) as HTMLElement).style.cssText = css;
      return document.body.appendChild(planted);
    });
    expect(await findScreenProblems(page)).toEqual([
      'covered: button. “Apply” by p.cover “Saved”',
      'low contrast: 1.00 same Invisible',
      expect.stringMatching(/^low contrast: 1\.\d+ faded Faded$/),
      expect.stringMatching(/^clipped: p\.cut /),
      'misaligned: “Heading”',
    ]);
    await element.evaluate((planted) => planted.remove());
  });
});
