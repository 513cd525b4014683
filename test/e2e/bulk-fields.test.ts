/** Tests the edits that must leave the other settings of a value alone: a bulk edit, and typing over a mask. */

import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshot, captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  getTreeRow,
  getZnodeDetailPane,
  navigateToNode,
  saveNodeValue,
} from './support/workbench.ts';

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'an edit of one setting', () => {
  const suite = setUpBrowserSuite();
  const readValue = async (path: string): Promise<string> => String((await suite.other.get(path)).data);

  test('Set field changes every syntax, and Replace asks before it breaks YAML', async () => {
    const values = {
      '/a.yml': 'db:\n  pool: 5\nport: 80\n',
      '/b.json': '{"db":{"host":"db-7"}}',
      '/c.properties': 'db.host: first #1\n',
      '/d': 'db.host=db-7 port=5432',
      '/e.yml': 'db:\n  host: 1\n',
    };
    const paths = Object.keys(values);
    for (const [path, text] of Object.entries(values)) await suite.other.create(path, text);
    const { page, app } = await suite.open(undefined, { environment: 'local' });
    const dialog = page.getByRole('dialog');

    await getTreeRow(page, '/a.yml').click();
    for (const path of paths.slice(1)) await getTreeRow(page, path).click({ modifiers: ['ControlOrMeta'] });
    await clickTreeRowMenuItem(page, '/e.yml', 'Change values…');
    await dialog.getByLabel('Find').fill('  pool');
    await dialog.getByLabel('Replace with').fill('\tpool');
    await dialog.getByRole('button', { name: 'Change 1 znode' }).click();
    await page.getByText('See line 2 of /a.yml.').waitFor();
    await captureScreenshot(page, 'bulk-syntax');
    await page.getByRole('button', { name: 'Keep editing' }).click();

    await dialog.getByRole('radio', { name: 'Set field' }).click();
    await dialog.getByLabel('Field, such as').fill('db.host');
    await dialog.getByLabel('New value').fill('012');
    await dialog.getByRole('checkbox', { name: 'Add field if missing' }).click();
    await dialog.getByText('3 of 5 znodes will change').waitFor();
    await dialog.locator('.editor.modified .view-line', { hasText: '012' }).waitFor();
    await captureScreenshotVariants(app, page, 'bulk-field');
    await dialog.getByRole('button', { name: 'Change 3 znodes' }).click();
    await dialog.waitFor({ state: 'detached' });

    const stored: string[] = [];
    for (const path of paths) stored.push(await readValue(path));
    expect(stored).toEqual([
      'db:\n  pool: 5\n  host: "012"\nport: 80\n',
      '{"db":{"host":"012"}}',
      'db.host: 012\n',
      values['/d'],
      values['/e.yml'],
    ]);
  });

  test('typing over a mask keeps the other pairs of its line', async () => {
    await suite.other.create('/dsn', 'password=old user=app host=db1');
    const { page } = await suite.open(undefined, { environment: 'local' });
    await navigateToNode(page, '/dsn');

    await getZnodeDetailPane(page, '/dsn').locator('.secret-mask').first().dblclick();
    await page.keyboard.type('n3w');
    await saveNodeValue(page, '/dsn');
    expect(await readValue('/dsn')).toBe('password=n3w user=app host=db1');
  });
});
