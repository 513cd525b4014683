/** Tests in the browser, on an Apache server: working with single settings inside a value. */

import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { getJobTab } from './support/activity.ts';
import { captureScreenshot, captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  getEditedBadge,
  getSaveButton,
  getTreeRow,
  getValueEditor,
  getZnodeDetailPane,
  navigateToNode,
  openBottomPanel,
  pasteIntoEditor,
  saveNodeValue,
  selectNodeTab,
} from './support/workbench.ts';

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'the settings inside a value', () => {
  const suite = setUpBrowserSuite();
  const readValue = async (path: string): Promise<string> => String((await suite.other.get(path)).data);

  async function open(path: string, text: string) {
    await suite.other.create(path, text);
    const { page, app } = await suite.open(undefined, { environment: 'local' });
    await navigateToNode(page, path);
    const pane = getZnodeDetailPane(page, path);
    await pane.locator('.view-line').first().waitFor();
    return { page, app, pane };
  }

  test('Compare takes one of two neighbouring changes into a draft of the current target', async () => {
    await suite.other.create('/dev', 'host: a\npool: 5\npassword: s3cret\n');
    const { page, app } = await open('/test', 'host: b\npassword: 0ther\n');
    await clickTreeRowMenuItem(page, '/dev', 'Compare with…');
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('combobox', { name: 'Path' }).fill('/test');
    await dialog.getByRole('button', { name: 'Compare', exact: true }).press('Enter');
    await getJobTab(page, 'Compare').getByRole('button', { name: 'Take single changes into /test…' }).click();

    await dialog.getByRole('checkbox', { name: 'Line 2: pool: 5' }).click();
    await suite.other.set('/test', '# new\nhost: b\npassword: 0ther\n');
    await dialog.getByRole('checkbox', { name: 'Line 3: pool: 5', checked: false }).click();
    expect(await dialog.innerHTML()).not.toMatch(/s3cret|0ther/);
    await captureScreenshotVariants(app, page, 'fields-take');
    expect(await findAxeViolations(page)).toEqual([]);

    await dialog.getByRole('button', { name: 'Open draft with 1 change' }).click();
    await getEditedBadge(page, '/test').waitFor();
    await captureScreenshot(page, 'fields-draft');
    expect(await readValue('/test')).not.toContain('pool');
    await saveNodeValue(page, '/test');
    expect(await readValue('/test')).toBe('# new\nhost: b\npool: 5\npassword: 0ther\n');
  });

  test('a pasted duplicate key is marked, and Save asks first', async () => {
    const stored = 'shop:\n  host: a\n';
    const { page, app, pane } = await open('/shop', stored);
    await pasteIntoEditor(page, '/shop', `${stored}shop:\n  pool: 5\n`);
    await pane.getByText('This key is already on line 1').waitFor();
    await getSaveButton(page, '/shop').click();
    await page.getByRole('dialog').getByText('This key is already on line 1').waitFor();
    await captureScreenshotVariants(app, page, 'fields-duplicate');
    expect(await readValue('/shop')).toBe(stored);

    await page.getByRole('button', { name: 'Save anyway' }).click();
    await getEditedBadge(page, '/shop').waitFor({ state: 'detached' });
    expect(await readValue('/shop')).toContain('pool: 5');
  });

  test('the date of a time on the last visible line opens upwards', async () => {
    const { page, pane } = await open('/long', `${'line\n'.repeat(80)}at 1798000000`);
    await getValueEditor(page, '/long').focus();
    await page.keyboard.press('ControlOrMeta+End');
    const line = pane.locator('.view-line', { hasText: '1798000000' });
    for (const x of [50, 55]) await line.hover({ position: { x, y: 8 } });
    await page.locator('.monaco-hover:visible').getByText('2026-12-23T04:26:40Z').click({ trial: true });
    await captureScreenshot(page, 'fields-time-bottom');
  });

  test('a Unix time shows its date unless it is masked, and summaries count the other changed lines', async () => {
    const { page, pane } = await open('/job', 'started: 1798000000000\nhost: a\nport: 1\npassword: 1797000000\n');
    const hover = page.locator('.monaco-hover:visible');
    const hoverOver = async (digits: string): Promise<void> => {
      await page.mouse.move(0, 0);
      await hover.waitFor({ state: 'hidden' });
      await pane.locator('.view-line span span', { hasText: digits }).hover();
    };
    await hoverOver('1798000000000');
    await hover.getByText('2026-12-23T04:26:40Z').waitFor();
    // A click would time out if the pane clipped the hover.
    await hover.getByText('Unix time in milliseconds').click({ trial: true });
    await captureScreenshot(page, 'fields-time');

    // Monaco shows a hover after 300 ms.
    await hoverOver('1797000000');
    await page.waitForTimeout(1_500);
    expect(await hover.count()).toBe(0);
    await pane.getByRole('button', { name: 'Show secrets' }).click();
    await hoverOver('1797000000');
    await hover.getByText('Unix time in seconds').waitFor();

    await pane.getByRole('button', { name: 'Watch', exact: true }).click();
    await getTreeRow(page, '/job').getByLabel('Watched').waitFor();
    const feed = await openBottomPanel(page, 'Watch events');
    await suite.other.set('/job', 'started: 1\nhost: b\nport: 2\npassword: 1797000000\n');
    await feed.getByText('+2 more lines').waitFor();
    await selectNodeTab(page, 'History');
    await pane.getByText('+2 more lines').waitFor();
    await captureScreenshot(page, 'fields-more-lines');
  });
});
