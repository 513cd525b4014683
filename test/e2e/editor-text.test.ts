/** Tests that the editor saves what the user means: with hidden secrets, after another client's write, and in a split. */

import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  doubleClickEditorText,
  getEditedBadge,
  getToast,
  getTreeRow,
  getValueEditor,
  getZnodeDetailPane,
  navigateToNode,
  retryUntilPasses,
  runPaletteCommand,
  waitForEditorText,
} from './support/workbench.ts';

const LAPTOP = { width: 1366, height: 768 };
const DATABASE = 'host=db\npassword=hunter2 too\nmax=20';

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const expectClipboard = (page: Page, text: string) =>
  retryUntilPasses(async () => expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(text));

async function press(page: Page, keys: string): Promise<void> {
  for (const key of keys.split(' ')) await page.keyboard.press(key.replace('Mod', 'ControlOrMeta'));
}

async function edit(page: Page, path: string): Promise<void> {
  await navigateToNode(page, path);
  await getValueEditor(page, path).focus();
}

/** Returns a function that says whether a secret has been readable since this call, even for one frame. */
async function watchForSecret(page: Page): Promise<() => Promise<boolean>> {
  const state = await page.evaluateHandle(() => {
    const seen = { secret: false };
    const isReadable = (): boolean => {
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      while (walker.nextNode()) {
        const { textContent, parentElement: element } = walker.currentNode;
        // The edit context is only for screen readers.
        if (!textContent?.includes('hunter') || element!.closest('.native-edit-context')) continue;
        if (getComputedStyle(element!).getPropertyValue('-webkit-text-security') !== 'disc') return true;
      }
      return false;
    };
    requestAnimationFrame(function check() {
      // The timer fires after the frame has been painted.
      setTimeout(() => (seen.secret ||= isReadable()));
      requestAnimationFrame(check);
    });
    return seen;
  });
  return () => state.evaluate(({ secret }) => secret);
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'the text in the editor', () => {
  const suite = setUpBrowserSuite();
  const expectStored = (path: string, text: string) =>
    retryUntilPasses(async () => expect(String((await suite.other.get(path)).data)).toBe(text));

  test('a secret stays hidden and intact through edits, undo, the review and a conflict', async () => {
    await suite.other.create('/db', DATABASE);
    const { app, page } = await suite.openShared(undefined, {}, LAPTOP);
    const wasShown = await watchForSecret(page);
    await edit(page, '/db');
    await press(page, 'Mod+End 0 ArrowUp End Shift+Home Backspace');
    await waitForEditorText(page, '/db', 'db\n\nmax=200');
    await press(page, 'Mod+z Alt+ArrowUp Home Delete');
    await waitForEditorText(page, '/db', /^assword=••••••\nhost/);
    await click(page, 'Show diff');
    await page.getByRole('dialog').locator('.secret-mask').nth(1).waitFor();
    await captureScreenshotVariants(app, page, 'mask-review');
    await press(page, 'Escape');
    await getValueEditor(page, '/db').focus();
    await press(page, 'p Mod+s');
    await expectStored('/db', 'password=hunter2 too\nhost=db\nmax=200');
    await getEditedBadge(page, '/db').waitFor({ state: 'detached' });

    await press(page, 'Mod+End 1');
    await suite.other.set('/db', 'password=hunter2 too\nhost=db\nmax=5');
    await press(page, 'Mod+s');
    await page.getByRole('dialog').locator('.secret-mask').nth(1).waitFor();
    await page.getByRole('dialog').locator('.editor.modified').getByRole('textbox').focus();
    await press(page, 'Mod+End 2');
    await captureScreenshotVariants(app, page, 'mask-conflict');
    await page.getByRole('button', { name: /^Overwrite/ }).click();
    await expectStored('/db', 'password=hunter2 too\nhost=db\nmax=20012');
    expect(await wasShown()).toBe(false);
  });

  test('a copy has the secrets unless the user hides them, and a pasted mask is saved only after a question', async () => {
    await suite.other.create('/from', DATABASE);
    await suite.other.create('/to', 'old');
    const masked = DATABASE.replace('hunter2 too', '••••••');
    const { app, page } = await suite.openShared(undefined, {}, LAPTOP);
    const wasShown = await watchForSecret(page);
    await edit(page, '/from');
    await press(page, 'Shift+End Mod+c');
    await expectClipboard(page, 'host=db');
    expect(await getToast(page, 'hidden secret').count()).toBe(0);
    await press(page, 'Mod+a Mod+c');
    await expectClipboard(page, DATABASE);
    await getToast(page, 'Copied, including a hidden secret').waitFor();
    await page.locator('.secret-mask').first().click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Copy with secrets hidden' }).hover();
    await press(page, 'Enter');
    await expectClipboard(page, masked);
    await edit(page, '/to');
    await press(page, 'Mod+a Mod+v Mod+s');
    await page.getByRole('alertdialog', { name: 'Save •••••• as text?' }).waitFor();
    await captureScreenshotVariants(app, page, 'mask-save');
    await press(page, 'Enter');
    await page.getByRole('alertdialog').waitFor({ state: 'detached' });
    await expectStored('/to', 'old');
    await press(page, 'Mod+s');
    await click(page, 'Save anyway');
    await expectStored('/to', masked);

    await edit(page, '/from');
    await press(page, 'Mod+a Mod+x');
    await expectClipboard(page, DATABASE);
    await press(page, 'Mod+z');
    await getEditedBadge(page, '/from').waitFor({ state: 'detached' });
    await edit(page, '/to');
    await press(page, 'Mod+a Mod+v Mod+z Mod+Shift+z Mod+s');
    await expectStored('/to', DATABASE);
    expect(await wasShown()).toBe(false);
  });

  test('Save all, a conflict, a recreated znode and a new znode ask about a mask too', async () => {
    await suite.other.create('/asks', 'password=hunter2');
    const { app, page } = await suite.openShared(undefined, {}, LAPTOP);
    const dialog = page.getByRole('dialog');
    async function submit(answer: string): Promise<void> {
      await dialog.locator('[type=submit]').click();
      await page.getByRole('alertdialog', { name: 'Save ••••••' }).getByRole('button', { name: answer }).click();
      if (answer === 'Keep editing') await dialog.locator('[data-cancel]').click();
      await page.locator('[role=dialog]').waitFor({ state: 'detached' });
    }
    await edit(page, '/asks');
    await press(page, 'Mod+a');
    await page.keyboard.insertText('password=••••••');
    await runPaletteCommand(page, 'Save all');
    // The review lists the changed secret, although both lines look the same.
    await dialog.getByText('password=••••••').nth(1).waitFor();
    await captureScreenshotVariants(app, page, 'mask-save-all');
    await dialog.getByText('Applications would read these dots').waitFor();
    await dialog.locator('[data-cancel]:focus').click();
    await expectStored('/asks', 'password=hunter2');
    await suite.other.set('/asks', 'theirs');
    await click(page, 'Save');
    await click(page, 'Save anyway');
    await submit('Keep editing');
    await expectStored('/asks', 'theirs');
    await suite.other.delete('/asks');
    await page.getByRole('button', { name: /^(Recreate|Create again)/ }).click();
    await submit('Save anyway');
    await clickTreeRowMenuItem(page, '/asks', 'New child');
    await dialog.getByLabel('Path').fill('/asks/new');
    await dialog.getByRole('textbox', { name: 'Data' }).focus();
    await page.keyboard.insertText('••••••');
    await submit('Save anyway');
    await expectStored('/asks/new', '••••••');
  });

  test('formatted JSON keeps one hidden secret while another is replaced', async () => {
    await suite.other.create('/json', '{"host":"db.internal","password":"hunter2","token":"hunter3"}');
    const { app, page } = await suite.openShared(undefined, {}, LAPTOP);
    await navigateToNode(page, '/json');
    await waitForEditorText(page, '/json', '"token": "••••••"\n');
    await page.getByRole('textbox', { name: 'Data of /json' }).focus();
    await doubleClickEditorText(getZnodeDetailPane(page, '/json'), 'hunter3');
    await press(page, 'x');
    await click(page, 'Show diff');
    await page.getByRole('dialog').locator('.secret-mask').nth(3).waitFor();
    await captureScreenshotVariants(app, page, 'mask-json');
    await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
    await expectStored('/json', '{"host":"db.internal","password":"hunter2","token":"x"}');
  });

  test('typing over a mask replaces the secret, and Undo does not reveal one after it was shown', async () => {
    await suite.other.create('/api-token', 'hunter2');
    const { page } = await suite.openShared(undefined, {}, LAPTOP);
    await edit(page, '/api-token');
    await press(page, 'Mod+a n e w Mod+s');
    await expectStored('/api-token', 'new');
    await click(page, 'Show secrets');
    await waitForEditorText(page, '/api-token', /^new$/);
    await click(page, 'Hide secrets');
    await waitForEditorText(page, '/api-token', /^••••••$/);
    const wasShown = await watchForSecret(page);
    await getValueEditor(page, '/api-token').focus();
    await press(page, 'Mod+z Mod+z Mod+s');
    await expectStored('/api-token', 'hunter2');
    expect(await wasShown()).toBe(false);
  });

  test('a value is hidden if only the chroot has a secret name', async () => {
    await suite.other.create('/secrets', '');
    await suite.other.create('/secrets/shop', 'hunter2');
    const { page } = await suite.openShared(`${suite.server.connectString}/secrets`, {}, LAPTOP);
    const wasShown = await watchForSecret(page);

    await navigateToNode(page, '/shop');
    await waitForEditorText(page, '/shop', /^••••••$/);
    expect(await wasShown()).toBe(false);
  });

  test('a typed secret is hidden when its line is left or saved', async () => {
    const stored = 'password: |\n  one\n  two\nmax: 20';
    await suite.other.create('/typed', stored);
    const { page } = await suite.openShared(undefined, {}, LAPTOP);
    const pane = getZnodeDetailPane(page, '/typed');
    await edit(page, '/typed');
    await waitForEditorText(page, '/typed', 'password: |\n  ••••••\n••••••\nmax');
    await press(page, 'Mod+End');
    await pane.getByText('Ln 4, Col 8').waitFor();
    await page.keyboard.type('\ntoken: ab');
    await waitForEditorText(page, '/typed', /token: ab$/);
    await press(page, 'ArrowUp');
    await waitForEditorText(page, '/typed', /token: ••••••$/);
    await press(page, 'Mod+End c');
    await waitForEditorText(page, '/typed', /token: abc$/);
    await press(page, 'Mod+s');
    await waitForEditorText(page, '/typed', /token: ••••••$/);
    await expectStored('/typed', `${stored}\ntoken: abc`);
  });

  test('one-line JSON keeps its spacing after an edit in the formatted view, until the user formats the data', async () => {
    await suite.other.create('/spaced', '{"limit": 10, "on": true}');
    const { page } = await suite.openShared(undefined, {}, LAPTOP);
    await navigateToNode(page, '/spaced');
    await page.getByRole('radio', { name: 'Formatted' }).click();
    await page.getByRole('textbox', { name: 'Data of /spaced, formatted' }).focus();
    expect(await getEditedBadge(page, '/spaced').count()).toBe(0);
    await press(page, 'Mod+Home ArrowDown End Enter');
    await page.keyboard.type('"new": 1,');
    await page.getByRole('radio', { name: 'Raw' }).click();
    await waitForEditorText(page, '/spaced', '{"limit": 10, "new": 1, "on": true}');
    await click(page, 'More data actions');
    await page.getByRole('menuitem', { name: 'Format data' }).click();
    await click(page, 'Save');
    await expectStored('/spaced', JSON.stringify({ limit: 10, new: 1, on: true }, null, 2));
  });

  test('a selection moves with its text when a live or a cached value is replaced', async () => {
    for (const path of ['/live', '/cached']) await suite.other.create(path, 'min=10\nmax=20');
    const proxy = await startFaultProxy({ port: suite.server.clientPort });
    onTestFinished(() => proxy.close());
    const { page } = await suite.openShared(`127.0.0.1:${proxy.port}`, {}, LAPTOP);
    proxy.setLatency(50);
    await edit(page, '/cached');
    for (const path of ['/live', '/cached']) {
      if (path === '/cached') proxy.blackhole();
      await getTreeRow(page, path).click();
      await getValueEditor(page, path).focus();
      await waitForEditorText(page, path, /^min=10/);
      await press(page, 'Mod+End Shift+ArrowLeft Shift+ArrowLeft');
      await suite.other.set(path, 'ttl=30\nmin=10\nmax=20');
      if (path === '/cached') await proxy.heal();
      await waitForEditorText(page, path, 'ttl=30');
      await press(page, '9 9 Mod+s');
      await expectStored(path, 'ttl=30\nmin=10\nmax=99');
      await getEditedBadge(page, path).waitFor({ state: 'detached' });
    }
  });

  test('the first edit in a split does not move the text', async () => {
    await suite.other.create('/left', 'left');
    await suite.other.create('/right', '[{"a":1},{"a":2}]');
    const { app, page } = await suite.openShared(undefined, {}, LAPTOP);
    await edit(page, '/left');
    await page.getByRole('tab', { name: /left/ }).dblclick();
    await edit(page, '/right');
    await runPaletteCommand(page, 'Split');
    const host = getZnodeDetailPane(page, '/right').locator('.monaco-host');
    async function measureTops(): Promise<(number | undefined)[]> {
      const tops = [];
      for (const width of [1024, 1150, 1280, 1500, 1920, 2100, 1366]) {
        await page.setViewportSize({ ...LAPTOP, width });
        await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
        tops.push((await host.boundingBox())?.y);
      }
      return tops;
    }
    const before = await measureTops();
    await getValueEditor(page, '/right').press('Space');
    await getEditedBadge(page, '/right').waitFor();
    expect(await measureTops()).toEqual(before);
    const status = getZnodeDetailPane(page, '/right').locator('.status-line');
    await page.setViewportSize({ ...LAPTOP, width: 1024 });
    await retryUntilPasses(async () =>
      expect(await status.evaluate((line) => line.scrollHeight - line.clientHeight)).toBe(0),
    );
    await page.setViewportSize(LAPTOP);
    await captureScreenshotVariants(app, page, 'mask-split');
    await getZnodeDetailPane(page, '/right').locator('.tools [aria-haspopup=menu]').click();
    await page.getByRole('menuitem', { name: 'Revert' }).click();
    await getEditedBadge(page, '/right').waitFor({ state: 'detached' });
  });
});
