/** Tests that edits are never lost or corrupted: conflicts, deleted znodes, oversized values, binary data and null. */

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import { createRandomTextValue } from '../support/text-values.ts';
import { captureScreenshot, captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  getEditedBadge,
  getValueEditor,
  retryUntilPasses,
  navigateToNode,
  getZnodeDetailPane,
  selectNodeTab,
  pasteIntoEditor,
  getTreeRow,
  saveNodeValue,
  getSaveButton,
  waitForEditorText,
} from './support/workbench.ts';

/** Eight values cover each encoding once. The unit tests do that too, without the editor. */
const SEEDS_PER_TEST = pickValueForRegularOrSoakRun({ regular: 4, soak: 8 });
/** The number of random values to test. Set ZOOSCOPE_SEEDS for a longer run. */
const SEEDS = Number(process.env['ZOOSCOPE_SEEDS'] ?? SEEDS_PER_TEST);
const FIRST_SEEDS = Array.from({ length: Math.ceil(SEEDS / SEEDS_PER_TEST) }, (_, index) => index * SEEDS_PER_TEST);

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'edge cases of editing a value', () => {
  const suite = setUpBrowserSuite();
  const readValue = async (path: string): Promise<string> => (await suite.other.get(path)).data.toString('utf8');

  /** Starts an edit, and then lets another client change the same znode. */
  async function createEditConflict(path: string): Promise<Page> {
    await suite.other.create(path, '{"who": "nobody"}');
    const { page } = await suite.openShared();
    await navigateToNode(page, path);
    await waitForEditorText(page, path, 'nobody');
    await pasteIntoEditor(page, path, '{"who": "me"}');
    await getEditedBadge(page, path).waitFor();
    await suite.other.set(path, '{"who": "them"}');
    await getZnodeDetailPane(page, path)
      .getByText(/^Changed on the server: version 1/)
      .waitFor();
    await waitForEditorText(page, path, '"me"');
    return page;
  }

  test("a conflict shows both values, and the user can overwrite the server's value", async () => {
    const page = await createEditConflict('/conflict-mine');
    await captureScreenshot(page, 'trouble-changed-while-editing');
    await getSaveButton(page, '/conflict-mine').click();
    const dialog = page.getByRole('dialog', { name: 'Another client changed conflict-mine' });
    await dialog.waitFor();
    await retryUntilPasses(async () => {
      const diffText = (await dialog.locator('.view-lines').allTextContents()).join('\n').replaceAll('\u00a0', ' ');
      expect(diffText).toContain('"them"');
      expect(diffText).toContain('"me"');
    });
    expect(await readValue('/conflict-mine')).toBe('{"who": "them"}');
    await captureScreenshot(page, 'trouble-conflict');
    await dialog.getByRole('button', { name: 'Overwrite version 1' }).click();
    await dialog.waitFor({ state: 'detached' });
    expect(await readValue('/conflict-mine')).toBe('{"who": "me"}');
    await getEditedBadge(page, '/conflict-mine').waitFor({ state: 'detached' });
  });

  test('broken YAML is marked, and Enter never writes it from the editor, New znode or Key/value', async () => {
    const path = '/syntax/app';
    const stored = 'host: db\nport: 8080';
    const broken = `${stored}: [x`;
    await suite.other.create('/syntax', '');
    await suite.other.create(path, stored);
    const { page, app } = await suite.openShared();
    async function keepEditing(role: 'dialog' | 'alertdialog', screenshot: string): Promise<void> {
      const dialog = page.getByRole(role).filter({ hasText: 'Line 2, column 7' });
      await dialog.getByRole('button', { name: 'Keep editing' }).and(page.locator(':focus')).waitFor();
      await captureScreenshotVariants(app, page, screenshot);
      await page.keyboard.press('Enter');
      await dialog.waitFor({ state: 'detached' });
    }
    await navigateToNode(page, path);
    await waitForEditorText(page, path, '8080');
    await pasteIntoEditor(page, path, broken);
    await page.keyboard.press('ControlOrMeta+s');
    await keepEditing('dialog', 'syntax-save');
    await page.locator('.squiggly-warning').waitFor();
    // The hint for the keyboard would leave no room for the error.
    await page.locator('.monaco-host :focus').waitFor({ state: 'attached' });
    expect(await page.locator('.view-footer', { hasText: 'Line 2' }).innerText()).not.toContain('To leave');
    expect(await readValue(path)).toBe(stored);
    await pasteIntoEditor(page, path, 'host: db\nport: \t8081');
    await page.locator('.view-footer', { hasText: 'remove this tab' }).waitFor();
    await page.keyboard.press('ControlOrMeta+s');
    await keepEditing('dialog', 'syntax-tab');
    await pasteIntoEditor(page, path, `port: \${PORT:80}\n---\nversion: @project.version@`);
    await saveNodeValue(page, path);

    await page.evaluate((text) => navigator.clipboard.writeText(text), broken);
    await clickTreeRowMenuItem(page, '/syntax', 'New child');
    const creation = page.getByRole('dialog', { name: 'New znode' });
    await creation.getByLabel('Path').fill('/syntax/new');
    await creation.getByRole('textbox', { name: 'Data' }).press('ControlOrMeta+v');
    await creation.getByRole('button', { name: 'Create' }).click();
    await keepEditing('alertdialog', 'syntax-create');
    await creation.locator('.squiggly-warning').waitFor();
    await captureScreenshot(page, 'syntax-create-form');
    await creation.getByRole('button', { name: 'Create' }).click();
    await page.getByRole('button', { name: 'Create anyway' }).click();
    await retryUntilPasses(async () => expect(await readValue('/syntax/new')).toBe(broken));

    await clickTreeRowMenuItem(page, '/syntax', 'Show as key/value table');
    await page
      .getByRole('region', { name: 'Key/value table' })
      .getByRole('button', { name: 'app', exact: true })
      .click();
    await page.getByRole('textbox', { name: `Value of ${path}` }).press('ControlOrMeta+a');
    await page.keyboard.press('ControlOrMeta+v');
    await page.getByRole('status').getByText('Line 2, column 7').waitFor();
    await page.keyboard.press('ControlOrMeta+s');
    await page.getByRole('dialog').locator('.after.changed').getByText('port: 8080: [x', { exact: true }).waitFor();
    await keepEditing('dialog', 'syntax-key-value');
    expect((await suite.other.get(path)).stat.version).toBe(1);
  });

  test("a conflict lets the user continue editing or take the server's value", async () => {
    const path = '/conflict-theirs';
    const page = await createEditConflict(path);
    await getSaveButton(page, path).click();
    const dialog = page.getByRole('dialog', { name: /^Another client changed/ });
    await dialog.getByRole('button', { name: 'Keep editing' }).click();
    await waitForEditorText(page, path, '"me"');
    await getSaveButton(page, path).click();
    await dialog.getByRole('button', { name: 'Take theirs' }).click();
    await waitForEditorText(page, path, '"them"');
    expect((await suite.other.get(path)).stat.version).toBe(1);
  });

  test('a znode that is deleted while open keeps the edit, and can be recreated', async () => {
    const path = '/going';
    await suite.other.create(path, 'as it was');
    const { page } = await suite.openShared();
    await navigateToNode(page, path);
    await waitForEditorText(page, path, 'as it was');
    await pasteIntoEditor(page, path, 'hours of typing');
    await getEditedBadge(page, path).waitFor();
    await suite.other.delete(path);
    await getZnodeDetailPane(page, path).getByText('The znode was deleted. Your unsaved changes are kept.').waitFor();
    await waitForEditorText(page, path, 'hours of typing');
    expect(await getSaveButton(page, path).isDisabled()).toBe(true);
    await captureScreenshot(page, 'trouble-deleted-while-editing');
    await page.getByTitle('Close /going').click();
    const confirmDialog = page.getByRole('alertdialog', { name: 'Save before closing?' });
    await captureScreenshot(page, 'close-without-saving');
    await confirmDialog.getByRole('button', { name: 'Cancel' }).click();
    await getZnodeDetailPane(page, path).getByRole('button', { name: 'Recreate with this data' }).click();
    const recreate = page.getByRole('dialog', { name: 'Recreate /going' });
    await recreate.getByRole('button', { name: 'Create', exact: true }).click();
    await getEditedBadge(page, path).waitFor({ state: 'detached' });
    await retryUntilPasses(async () => expect(await readValue(path)).toBe('hours of typing'));
    await getTreeRow(page, path).waitFor();
  });

  test('a paste of 2 MB is rejected with the size limit, and stays in the editor', async () => {
    const path = '/large';
    await suite.other.create(path, 'small');
    const { page } = await suite.openShared();
    await navigateToNode(page, path);
    await waitForEditorText(page, path, 'small');
    const lines = `${'x'.repeat(79)}\n`.repeat(25_000);
    await pasteIntoEditor(page, path, lines);
    const tooLargeAlert = getZnodeDetailPane(page, path)
      .getByRole('alert')
      .filter({ hasText: 'Too large to save: 2,000,000 bytes' });
    await tooLargeAlert.waitFor({ timeout: 30_000 });
    expect(await tooLargeAlert.textContent()).toContain('(currently 1048575)');
    expect(await getSaveButton(page, path).isDisabled()).toBe(true);
    await captureScreenshot(page, 'trouble-too-large');
    expect(await page.locator('.node-view .view-footer').evaluate((bar) => bar.scrollWidth - bar.clientWidth)).toBe(0);
    expect(await readValue(path)).toBe('small');
    // The editor still holds the whole text.
    await getValueEditor(page, path).focus();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.press('ControlOrMeta+c');
    expect(await page.evaluate(() => navigator.clipboard.readText().then((all) => all.length))).toBe(lines.length);
    await page.keyboard.type('fits');
    await tooLargeAlert.waitFor({ state: 'detached' });
    await saveNodeValue(page, path);
    expect(await readValue(path)).toBe('fits');
  });

  test('binary data is shown as hex, and an edit changes only the edited byte', async () => {
    const path = '/binary';
    const bytes = Buffer.from([0, 1, 2, 0x80, 0xff, 0xfe, 0x0d, 0x0a, 0x0d, 0xc3, 0x28, 0, 0x41]);
    await suite.other.create(path, bytes);
    await suite.other.create('/beside', 'text');
    const { page } = await suite.openShared();
    await navigateToNode(page, path);
    const hex = getValueEditor(page, path);
    await getZnodeDetailPane(page, path).getByText('Binary data.').waitFor();
    await captureScreenshot(page, 'value-binary');
    await navigateToNode(page, '/beside');
    await waitForEditorText(page, '/beside', 'text');
    await pasteIntoEditor(page, '/beside', 'other');
    await saveNodeValue(page, '/beside');
    await navigateToNode(page, path);
    expect((await suite.other.get(path)).data).toEqual(bytes);
    await hex.focus();
    await page.keyboard.press('ControlOrMeta+Home');
    for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowRight');
    await page.keyboard.type('7f');
    await saveNodeValue(page, path);
    const expected = Buffer.from(bytes);
    expected[3] = 0x7f;
    expect((await suite.other.get(path)).data).toEqual(expected);
  });

  test('line endings, a byte order mark and a missing last line break survive an edit', async () => {
    const path = '/windows';
    await suite.other.create(path, '\ufeffone = 1\r\ntwo = 2');
    const { page } = await suite.openShared();
    await navigateToNode(page, path);
    await waitForEditorText(page, path, 'two = 2');
    await getValueEditor(page, path).focus();
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.type('2');
    await saveNodeValue(page, path);
    expect(await readValue(path)).toBe('\ufeffone = 1\r\ntwo = 22');
  });

  test('the toolbar and the ACL ids stay visible at the minimum window size', async () => {
    const path = '/narrow';
    await suite.other.create(path, '{"a":1}');
    const { page } = await suite.openShared();
    await page.setViewportSize({ width: 720, height: 480 });
    await navigateToNode(page, path);
    await waitForEditorText(page, path, '"a"');
    await pasteIntoEditor(page, path, '{"a":2}');
    await getEditedBadge(page, path).waitFor();
    const rightEdge = (): Promise<number> =>
      page
        .getByRole('button', { name: 'More znode actions' })
        .evaluate((button) => button.getBoundingClientRect().right);
    expect(await rightEdge()).toBeLessThanOrEqual(720);
    await selectNodeTab(page, 'ACL');
    expect((await page.getByRole('textbox', { name: 'ID of entry 1' }).boundingBox())?.width).toBeGreaterThan(140);
    expect(await rightEdge()).toBeLessThanOrEqual(720);
  });

  test('null and empty data are distinguished, and both can be edited', async () => {
    const path = '/nothing';
    await suite.other.create(path, '');
    const { page } = await suite.openShared();
    await navigateToNode(page, path);
    await getZnodeDetailPane(page, path)
      .getByText('The data is empty (0 bytes), which is different from null.')
      .waitFor();
    await captureScreenshot(page, 'value-empty');
    await getZnodeDetailPane(page, path).getByRole('button', { name: 'Set to null' }).click();
    await saveNodeValue(page, path);
    await getZnodeDetailPane(page, path).getByText('The data is null, which is different from empty.').waitFor();
    await getValueEditor(page, path).focus();
    await page.keyboard.type('now some');
    await saveNodeValue(page, path);
    expect(await readValue(path)).toBe('now some');
  });

  test.each(FIRST_SEEDS)(
    'an edit preserves the encoding, byte order mark, line endings and layers (from seed %i)',
    async (first) => {
      const { page } = await suite.openShared();
      for (let seed = first; seed < first + SEEDS_PER_TEST; seed++) {
        const value = createRandomTextValue(seed);
        const path = `/value-${seed}`;
        await suite.other.create(path, value.stored);
        await navigateToNode(page, path);
        await waitForEditorText(page, path, /port=2181/);
        await getValueEditor(page, path).focus();
        await page.keyboard.press('ControlOrMeta+End');
        if (value.endsWithLineEnding) await page.keyboard.press('ArrowLeft');
        await page.keyboard.press('Backspace');
        await page.keyboard.press('2');
        if (value.hasUniformLineEndings) {
          await saveNodeValue(page, path);
          expect(value.decompress((await suite.other.get(path)).data), value.title).toEqual(value.expected);
        } else {
          expect(await getSaveButton(page, path).isDisabled(), value.title).toBe(true);
        }
      }
    },
  );

  test('a warning about the undo history takes the focus from Save', async () => {
    await suite.other.create('/full-history', 'old');
    const { page } = await suite.open(undefined, { environment: 'production', readOnly: false });
    await navigateToNode(page, '/full-history');
    await waitForEditorText(page, '/full-history', 'old');
    await pasteIntoEditor(page, '/full-history', 'new');
    const waitForFocus = (name: string) =>
      page.getByRole('dialog').getByRole('button', { name, exact: true }).and(page.locator(':focus')).waitFor();
    await page.keyboard.press('ControlOrMeta+s');
    await waitForFocus('Save');
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    // A real warning needs 200 MiB of history, so replace the store's forecast.
    await page.evaluate(`document.querySelector('[data-v-app]').__vue_app__.config.globalProperties.$pinia._s
      .get('history').forecast = async () => [{ key: 'full', params: {}, text: 'The history is full' }]; null`);
    await getSaveButton(page, '/full-history').click();
    await waitForFocus('Keep editing');
  });
});
