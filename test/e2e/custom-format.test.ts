/** Tests a custom format with real commands in the browser. test/component/custom-formats.test.ts tests the guards. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { connect } from '#hosts/library/client.ts';
import { startEmbeddedStandalone } from '../support/embedded.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { getJobTab } from './support/activity.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotVariants, openAppPage } from './support/browser.ts';
import {
  clickTreeRowMenuItem,
  getValueEditor,
  navigateToNode,
  readEditorText,
  retryUntilPasses,
  saveNodeValue,
  selectNodeTab,
  waitForEditorText,
} from './support/workbench.ts';

const FORMAT = {
  id: 'rot13',
  profileId: null,
  name: 'ROT13',
  decoder: 'tr a-z n-za-m',
  encoder: 'tr a-z n-za-m',
  paths: ['/vault'],
};
const BROKEN_FORMAT = { ...FORMAT, id: 'broken', name: 'Broken', decoder: 'seq 200 >&2; exit 1', paths: ['/broken'] };

describeWithPrerequisites(['chromium'], 'a custom format', () => {
  test('is edited and compared as text, stored encoded, and never searched or left in the raw editor', async () => {
    const servers = await startEmbeddedStandalone();
    onTestFinished(() => servers.stopAll());
    const other = await connect(servers.connectString);
    onTestFinished(() => other.close());
    await other.create('/vault', Buffer.from('ubfg=bar'));
    await other.create('/broken', Buffer.from('x'));
    await other.create('/plain', Buffer.from('host=one'));
    const home = createTemporaryDirectory();
    onTestFinished(() => removeTemporaryDirectory(home));
    writeFileSync(join(home, 'custom-formats.json'), JSON.stringify({ schema: 1, formats: [FORMAT, BROKEN_FORMAT] }));
    const app = await startWebApp(servers.connectString, {}, home);
    onTestFinished(() => app.stop());
    const opened = await openAppPage(app.url);
    onTestFinished(() => opened.close());
    const { page } = opened;

    await navigateToNode(page, '/vault');
    await waitForEditorText(page, '/vault', 'host=one');
    await getValueEditor(page, '/vault').press('End');
    await page.keyboard.insertText('two');
    await saveNodeValue(page, '/vault');
    expect(Buffer.from((await other.getData('/vault')).data ?? []).toString()).toBe('ubfg=bargjb');
    await captureScreenshotVariants(app, page, 'custom-format');

    await selectNodeTab(page, 'History');
    await page.getByRole('list', { name: 'Versions of this znode' }).getByRole('listitem').first().click();
    await page.locator('.changed .text', { hasText: 'host=onetwo' }).waitFor();
    await captureScreenshotVariants(app, page, 'custom-format-history');

    await selectNodeTab(page, 'Data');
    // The old value would have to be decoded, so the lines of another client's change get no marks.
    await other.setData('/vault', Buffer.from('ubfg=bargjb\ncbeg=1'), -1);
    await waitForEditorText(page, '/vault', 'port=1');
    await page.getByRole('group', { name: 'Unread change' }).getByText('The data changed at').waitFor();
    expect(await page.locator('.unread-line').count()).toBe(0);

    await page.getByRole('button', { name: 'Read as…' }).click();
    await page.getByRole('menu').getByText('Show without custom format').click();
    await waitForEditorText(page, '/vault', 'ubfg=bargjb');
    await getValueEditor(page, '/vault').press('ControlOrMeta+z');
    expect(await readEditorText(page, '/vault')).toBe('ubfg=bargjb\ncbeg=1');
    expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('host=');

    await navigateToNode(page, '/broken');
    const failure = page.getByRole('alert').filter({ hasText: 'Could not decode with Broken' });
    const note = await failure.boundingBox();
    const button = await failure.getByRole('button', { name: 'Try again' }).boundingBox();
    expect(note?.height, 'a long error leaves room for the value').toBeLessThan(250);
    expect(button!.y + button!.height, 'a long error does not hide its buttons').toBeLessThan(note!.y + note!.height);

    await clickTreeRowMenuItem(page, '/vault', 'Compare with…');
    const compareDialog = page.getByRole('dialog', { name: 'Compare vault' });
    await compareDialog.getByRole('combobox', { name: 'Path' }).fill('/plain');
    await compareDialog.getByRole('button', { name: 'Compare', exact: true }).click();
    await getJobTab(page, 'Compare').getByText('raw bytes', { exact: true }).waitFor();
    const diffEditor = getJobTab(page, 'Compare').locator('.monaco-diff-editor');
    await retryUntilPasses(async () =>
      expect((await diffEditor.boundingBox())?.height, 'the diff has room').toBeGreaterThan(100),
    );
    await captureScreenshotVariants(app, page, 'custom-format-compare');

    await page.keyboard.press('ControlOrMeta+Shift+F');
    await page.getByRole('combobox', { name: 'Filter' }).fill('value host');
    await page.keyboard.press('Enter');
    await page.getByText('The search used the raw bytes').waitFor();
    await captureScreenshotVariants(app, page, 'custom-format-search');
    expect(opened.complaints).toEqual([]);
  });
});
