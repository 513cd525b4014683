/**
 * Tests in the browser, on an Apache server: comparing a subtree with a file, and exporting during concurrent writes.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshot } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  selectDropdownOption,
  retryUntilPasses,
  waitForJobAndOpenDetail,
  getTreeRow,
  clickTreeRowMenuItem,
  getToast,
} from './support/workbench.ts';

const CHILD_COUNT = 700;
const ANYONE = { perms: 31, scheme: 'world', id: 'anyone' };

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'a subtree and a file', () => {
  const suite = setUpBrowserSuite();
  const readValue = async (path: string): Promise<string> => (await suite.other.get(path)).data.toString('utf8');
  const detail = (page: Page, kind: string): Locator => page.getByRole('region', { name: kind, exact: true });

  async function createTree(top: string, childCount: number): Promise<void> {
    await suite.other.create(top, 'top');
    for (const name of ['database', 'limits']) {
      await suite.other.create(`${top}/${name}`, name);
      await Promise.all(
        Array.from({ length: childCount }, (_, i) => suite.other.create(`${top}/${name}/n-${i}`, `value ${i}`)),
      );
    }
  }

  async function startExport(page: Page, path: string, file: string, rate = ''): Promise<void> {
    await getTreeRow(page, path).waitFor();
    await clickTreeRowMenuItem(page, path, 'Export…');
    const exportDialog = page.getByRole('dialog', { name: /^Export / });
    // Wait for the suggested file name first. Otherwise the typed name would be appended to it.
    await retryUntilPasses(async () =>
      expect(await exportDialog.getByLabel('File on this machine').inputValue()).not.toBe(''),
    );
    await exportDialog.getByLabel('File on this machine').fill(file);
    await exportDialog.getByLabel('Nodes per second at most').fill(rate);
    await exportDialog.getByRole('button', { name: 'Export', exact: true }).click();
  }

  test('restores changed znodes from a comparison with their export, without modifying the file', async () => {
    const { page, app } = await suite.open();
    const { other } = suite;
    await createTree('/kept', 3);
    const file = join(app.home, 'kept.jsonl.gz');
    await startExport(page, '/kept', file);
    await waitForJobAndOpenDetail(page, 'Export');
    const before = readFileSync(file);
    await other.set('/kept/database/n-1', 'changed');
    await other.delete('/kept/database/n-2');
    await other.setAcl('/kept/limits', [{ perms: 19, scheme: 'world', id: 'anyone' }]);

    await page.locator('header .tab').first().click();
    await clickTreeRowMenuItem(page, '/kept', 'Compare with…');
    const compareDialog = page.getByRole('dialog', { name: 'Compare kept' });
    await selectDropdownOption(compareDialog, 'Compare with', 'a file');
    await compareDialog.getByLabel('File on this machine').fill(join(app.home, 'nowhere.jsonl'));
    await compareDialog.getByText('This file cannot be imported').waitFor();
    expect(await compareDialog.getByRole('button', { name: 'Compare', exact: true }).isDisabled()).toBe(true);
    await compareDialog.getByLabel('File on this machine').fill(file);
    await compareDialog.getByText(/^Zooscope export, /).waitFor();
    await compareDialog.getByRole('button', { name: 'Compare', exact: true }).click();
    await detail(page, 'Compare').getByText('done', { exact: true }).waitFor();
    const differences = page.getByRole('tree', { name: 'Differences' });
    await differences.getByRole('treeitem', { name: 'limits, ACL' }).waitFor();
    await differences.getByRole('treeitem', { name: 'n-2, only in B' }).waitFor();
    await differences.getByRole('treeitem', { name: 'n-1, data' }).click();
    await retryUntilPasses(async () => {
      const diffText = (await detail(page, 'Compare').locator('.view-lines').allTextContents())
        .join('\n')
        .replaceAll('\u00a0', ' ');
      expect(diffText).toContain('value 1');
      expect(diffText).toContain('changed');
    });
    expect(await page.getByRole('button', { name: 'Make B like A' }).isDisabled()).toBe(true);
    await captureScreenshot(page, 'transfer-compare-file');
    await page.getByRole('button', { name: 'Make A like B' }).click();
    await getToast(page, 'The node is written; the comparison shows how it was').waitFor();
    expect(await readValue('/kept/database/n-1')).toBe('value 1');
    expect(await other.exists('/kept/database/n-2')).toBeNull();

    await differences.getByRole('checkbox', { name: 'Choose limits' }).click();
    await differences.getByRole('checkbox', { name: 'Choose database/n-2' }).click();
    expect(await page.getByRole('button', { name: 'Make A like B' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Apply 2 differences to A…' }).click();
    const applyDialog = page.getByRole('dialog', { name: 'Apply' });
    await applyDialog.getByRole('button', { name: 'Apply 2 changes' }).click();
    await waitForJobAndOpenDetail(page, 'Import');
    expect(await readValue('/kept/database/n-2')).toBe('value 2');
    expect((await other.getAcl('/kept/limits')).acl).toEqual([ANYONE]);
    expect(readFileSync(file).equals(before)).toBe(true);
  });

  test('counts the znodes that change during an export, and marks them in the file', async () => {
    const { page, app } = await suite.open();
    // The tree has more znodes than a job reads ahead. Some znodes are therefore always read after the test has changed
    // them.
    await createTree('/moving', CHILD_COUNT);
    const file = join(app.home, 'moving.jsonl.gz');
    await startExport(page, '/moving', file, '5');
    const job = detail(page, 'Export');
    await job.getByText('running', { exact: true }).waitFor();
    for (const name of ['database', 'limits']) {
      await Promise.all(
        Array.from({ length: CHILD_COUNT }, (_, i) => suite.other.set(`/moving/${name}/n-${i}`, 'moved on')),
      );
    }
    await job.getByLabel('Nodes/s at most').fill('');
    await job.getByLabel('Nodes/s at most').press('Enter');
    await job.getByText('done', { exact: true }).waitFor();
    const changedMessage = await job.getByText(/^\d+ nodes? changed while (it was|they were) read\.$/).textContent();
    await job.getByText(/They are marked in the file/).waitFor();
    await captureScreenshot(page, 'transfer-changed');
    const marked = gunzipSync(readFileSync(file))
      .toString('utf8')
      .split('\n')
      .filter((line) => line.includes('"changed":true'));
    expect(marked.length).toBeGreaterThan(0);
    expect(changedMessage).toMatch(new RegExp(`^${marked.length} nodes? `));
  });
});
