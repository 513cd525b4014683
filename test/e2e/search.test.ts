/**
 * Tests search, bulk edit, space usage and quotas in the browser, on an Apache server. `ZOOSCOPE_SEARCH_NODES=50000`
 * makes the tree larger.
 */

import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { ORDINARY_VALUES } from '../support/ordinary-values.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  expandTreeRow,
  getPathField,
  getToast,
  getTreeRow,
  getViewSummary,
  getZnodeDetailPane,
  navigateToNode,
  retryUntilPasses,
  revealDeleteMatches,
  waitUntilConnected,
} from './support/workbench.ts';

const CREATE_TREE_SCRIPT = `
from kazoo.security import make_digest_acl
for path in ['/config', '/jobs', '/blobs']:
    zk.create(path)
for app in range(30):
    zk.create('/config/app-%02d/db.properties' % app, b'# main\\r\\ndb.host = db-7\\r\\ndb.password = hunter2\\r\\n', makepath=True)
for group in range(args // 500):
    t = zk.transaction()
    t.create('/jobs/day-%d' % group)
    for n in range(499):
        t.create('/jobs/day-%d/job-%d' % (group, n), b'done ' * 60)
    t.commit()
zk.create('/blobs/catalogue', b'x' * 900000)
zk.create('/blobs/a.json', b'{"port": 1}')
zk.create('/blobs/b.json', b'{"port":1}')
zk.create('/closed', b'x', acl=[make_digest_acl('a', 'b', all=True)])
`;
const ORIGINAL_VALUE = '# main\r\ndb.host = db-7\r\ndb.password = hunter2\r\n';
const PATHS = Array.from({ length: 30 }, (_, app) => `/config/app-${String(app).padStart(2, '0')}/db.properties`);

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'search and space', () => {
  const suite = setUpBrowserSuite();
  beforeAll(
    async () => void (await suite.other.run(CREATE_TREE_SCRIPT, Number(process.env['ZOOSCOPE_SEARCH_NODES'] ?? 1_500))),
  );

  const view = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });
  const readValues = (paths: readonly string[]): Promise<string[]> =>
    Promise.all(paths.map(async (path) => (await suite.other.get(path)).data.toString()));

  test("a bulk edit of 30 znodes preserves another client's concurrent change, and is undone as one operation", async () => {
    const { page, app } = await suite.openShared(undefined, { environment: 'production' });
    await waitUntilConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+F');
    const search = view(page, 'Search');
    const field = search.getByRole('combobox', { name: 'Filter' });
    await search.getByText(/znodes under \/ .* at 2,000 znodes per second/).waitFor();
    await field.fill('size > lots');
    await field.press('Enter');
    await search.getByRole('alert').getByText('Expected a size').waitFor();
    await captureScreenshotVariants(app, page, 'search-mistake');
    await field.fill('v');
    await captureScreenshotVariants(app, page, 'search-start');
    await field.press('Tab');
    await page.keyboard.type('db-7\n');
    await search.getByText(/^Scanned .* znodes/).waitFor({ timeout: 60_000 });
    await getViewSummary(search, '30 found').waitFor();
    await search.getByText('1 znode could not be read').waitFor();
    await search.getByRole('button', { name: 'Export' }).click();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('menuitem', { name: 'Paths, one per line' }).click(),
    ]);
    expect(readFileSync(await download.path(), 'utf8')).toBe(`${PATHS.join('\n')}\n`);
    await search.getByRole('checkbox', { name: 'Select all' }).click();
    await captureScreenshotVariants(app, page, 'search-results');
    expect(await findAxeViolations(page)).toEqual([]);

    const dialog = page.getByRole('dialog');
    await suite.other.set(PATHS[2]!, ORIGINAL_VALUE);
    await search.getByRole('listbox', { name: 'Search results' }).press('Delete');
    await dialog
      .getByText(`is skipped because it changed after the search. Run the search again to review it: ${PATHS[2]}`)
      .waitFor();
    await dialog.getByText('app-00/db.properties').waitFor();
    await captureScreenshotVariants(app, page, 'search-delete');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await search.getByRole('button', { name: 'Change values…' }).click();
    await dialog.getByRole('radio', { name: 'Set field' }).click();
    await dialog.getByLabel('Field, such as').fill('db.host');
    await dialog.getByLabel('New value').fill('db-8');
    const confirmButton = dialog.getByRole('button', { name: 'Change 30 znodes' });
    await confirmButton.click({ trial: true });
    // Enter in a field of the edit must not write, or the conflict below would not occur.
    await dialog.getByLabel('New value').press('Enter');
    const before = PATHS.map((_, index) => (index === 11 ? `${ORIGINAL_VALUE}pool = 9\r\n` : ORIGINAL_VALUE));
    await suite.other.set(PATHS[11]!, before[11]!);
    await confirmButton.click();
    await dialog.getByText('1 znode changed after the preview').waitFor();
    expect(await readValues(PATHS)).toEqual(before);
    await captureScreenshotVariants(app, page, 'search-change');
    await confirmButton.click();
    await getToast(page, 'Changed 30 znodes').waitFor();
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).click();
    expect(await readValues(PATHS)).toEqual(before.map((value) => value.replace('db-7', 'db-8')));
    expect(await suite.other.run('result = len({zk.exists(path).mzxid for path in args})', PATHS)).toBe(1);
    await dialog.getByRole('button', { name: /^Undo [\d,]+ change/ }).click();
    await retryUntilPasses(async () => expect(await readValues(PATHS)).toEqual(before));
  });

  test('finds a field in every syntax, masks its secrets, and reports a value that cannot be parsed', async () => {
    const values = {
      broken: 'password: [a',
      'app.json': ORDINARY_VALUES['/config/orders/app.json'],
      'db.properties': ORIGINAL_VALUE,
      'shop.yml': 'db:\n  password:\n    hunter2\n',
    };
    await suite.other.create('/fields');
    for (const [name, value] of Object.entries(values)) await suite.other.create(`/fields/${name}`, value);
    const { page, app } = await suite.openShared(undefined, { environment: 'development' });
    await waitUntilConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+F');
    const search = view(page, 'Search');
    const field = search.getByRole('combobox', { name: 'Filter' });

    await field.fill('below /fields value $.db.password = hunter2');
    await field.press('Enter');
    await search.getByText('Use “field $…” to search YAML and properties too').waitFor();
    await captureScreenshotVariants(app, page, 'search-json-only');

    await field.fill('below /fields field $.db.password');
    await field.press('Enter');
    await getViewSummary(search, '3 found').waitFor();
    await search.getByText('1 znode was skipped because its data may have the field').waitFor();
    expect(await search.getByRole('listbox', { name: 'Search results' }).textContent()).not.toContain('hunter2');
    await captureScreenshotVariants(app, page, 'search-field');
  });

  test('finds escaped text, excludes it with a negation, and offers to delete all matches', async () => {
    await suite.other.create('/escaped');
    for (const name of ['app.json', 'stored.properties'] as const)
      await suite.other.create(`/escaped/${name}`, ORDINARY_VALUES[`/config/orders/${name}`]);
    const { page, app } = await suite.openShared(undefined, { environment: 'development' });
    await waitUntilConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+F');
    const search = view(page, 'Search');
    const field = search.getByRole('combobox', { name: 'Filter' });
    await field.fill('below /escaped value 订单');
    await field.press('Enter');
    await getViewSummary(search, '2 found').waitFor();
    expect(await search.getByRole('option', { name: /app\.json/ }).textContent()).toMatch(/订单.*"password":"?•+"?\}/);
    expect(await (await revealDeleteMatches(page)).isDisabled()).toBe(false);
    await page.keyboard.press('Escape');
    await captureScreenshotVariants(app, page, 'search-unescaped');

    await field.fill('below /escaped not value db7:3306');
    await field.press('Enter');
    await search.getByRole('option', { name: /stored\.properties/ }).waitFor({ state: 'detached' });
    await getViewSummary(search, '2 found').waitFor();
  });

  test('bulk edits a tree selection, finds a znode by fuzzy name, measures space and sets a quota', async () => {
    const { page, app } = await suite.openShared(undefined, { environment: 'development' });
    const dialog = page.getByRole('dialog');
    await expandTreeRow(page, '/blobs');
    await getTreeRow(page, '/blobs/a.json').click();
    await getPathField(page).fill('>toggle favourite');
    await page.getByRole('option', { name: 'Toggle favourite' }).click();
    await getTreeRow(page, '/blobs/b.json').click({ modifiers: ['ControlOrMeta'] });
    await clickTreeRowMenuItem(page, '/blobs/b.json', 'Change values…');
    await dialog.getByRole('radio', { name: 'Set field' }).click();
    await dialog.getByLabel('Field, such as').fill('port');
    await dialog.getByLabel('New value').fill('2');
    await dialog.getByRole('button', { name: 'Change 2 znodes' }).click();
    await dialog.waitFor({ state: 'detached' });
    expect(await readValues(['/blobs/a.json', '/blobs/b.json'])).toEqual(['{"port": 2}', '{"port":2}']);
    await page
      .getByRole('toolbar', { name: /selected rows/ })
      .getByRole('button', { name: 'More actions' })
      .click();
    await page.getByRole('menuitem', { name: 'Set ACL…' }).click();
    await dialog.getByRole('checkbox', { name: /write/i }).click();
    await captureScreenshotVariants(app, page, 'many-acl');
    await dialog.getByRole('button', { name: 'Change 2 znodes' }).click();
    await dialog.waitFor({ state: 'detached' });
    expect((await suite.other.getAcl('/blobs/b.json')).acl).toMatchObject([{ perms: 29 }]);
    await clickTreeRowMenuItem(page, '/blobs/b.json', 'Change values…');
    await dialog.getByLabel('Find').fill('port');
    await dialog.getByRole('button', { name: 'Change 2 znodes' }).click();
    await dialog.getByText('The server rejected the change to 1 znode').waitFor();
    await dialog.getByRole('button', { name: 'Change 1 znode' }).waitFor();
    await captureScreenshotVariants(app, page, 'many-refused');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await dialog.waitFor({ state: 'detached' });

    await page.keyboard.press('ControlOrMeta+p');
    await page.getByRole('option', { name: '/blobs/a.json Favourite' }).waitFor();
    await getPathField(page).fill('bjsn');
    await page.getByText('Newer znodes may be missing').waitFor();
    await captureScreenshotVariants(app, page, 'go-to-name');
    await page.getByRole('option', { name: '/blobs/b.json', selected: false }).click();
    await getZnodeDetailPane(page, '/blobs/b.json').waitFor();
    await page.keyboard.press('ControlOrMeta+p');
    await getPathField(page).and(page.locator(':focus')).fill('db-7');
    await page.keyboard.press('Enter');
    await view(page, 'Search')
      .getByText('No matches in the znodes that could be searched')
      .waitFor({ timeout: 60_000 });
    await view(page, 'Search').getByText('Only znode names were searched, not znode data.', { exact: true }).waitFor();
    await captureScreenshotVariants(app, page, 'search-none');
    await page.getByRole('button', { name: 'Search in data' }).click();
    await view(page, 'Search')
      .getByRole('option', { name: /db\.properties/ })
      .first()
      .click();
    await getZnodeDetailPane(page, PATHS[0]!).waitFor();

    await navigateToNode(page, '/');
    await page.keyboard.press('ControlOrMeta+Shift+P');
    await page.keyboard.insertText('Size analysis');
    await page.keyboard.press('Enter');
    const space = view(page, 'Size analysis');
    await space.getByText('The data of /blobs/catalogue is 900 kB, which is 86% of jute.maxbuffer').waitFor();
    await space.getByRole('button', { name: '/blobs', exact: true }).click();
    await captureScreenshotVariants(app, page, 'space');
    await space.getByRole('button', { name: 'Set quota for /blobs…' }).click();
    await dialog.getByLabel('Hard limit (bytes)').fill('1 MB');
    await captureScreenshotVariants(app, page, 'quota');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await space.getByText('900 kB of 1 MB (hard limit)').waitFor();
    await space
      .getByRole('row', { name: /^\/blobs/ })
      .getByRole('button', { name: 'Drill down' })
      .click();
    await getViewSummary(space, '900 kB in 4 znodes').waitFor();
    await captureScreenshotVariants(app, page, 'space-within');
    expect(await findAxeViolations(page)).toEqual([]);
  });

  test('reports hidden hashes, keeps the searched names, and stops a slow pattern', async () => {
    await suite.other.run(`
from kazoo.security import make_acl, make_digest_acl
zk.create('/guarded', b'x', acl=[make_digest_acl('ann', 'pw', all=True), make_acl('world', 'anyone', read=True)])
`);
    const { page, app } = await suite.openShared(undefined, { environment: 'development' });
    await waitUntilConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+F');
    const search = view(page, 'Search');
    const field = search.getByRole('combobox', { name: 'Filter' });
    await field.fill('acl digest:ann:aGFzaA==');
    await field.press('Enter');
    await search.getByText('No matches in the znodes that could be searched').waitFor({ timeout: 60_000 });
    await search.getByText('1 znode was skipped because the digest hashes in its ACL are hidden').waitFor();
    await captureScreenshotVariants(app, page, 'search-hidden-hash');

    await page.keyboard.press('ControlOrMeta+p');
    await getPathField(page).fill('day-2 job-417');
    await page.getByText('Newer znodes may be missing').waitFor();
    await captureScreenshotVariants(app, page, 'go-to-searched-name');
    await page.keyboard.press('Enter');
    await getZnodeDetailPane(page, '/jobs/day-2/job-417').waitFor();

    // Matching this pattern on /blobs/catalogue would take minutes.
    await page.keyboard.press('ControlOrMeta+Shift+F');
    await field.fill(String.raw`below /blobs value ~ "\S{1000,}$"`);
    await field.press('Enter');
    await captureScreenshotVariants(app, page, 'search-slow-pattern');
    await search.getByRole('button', { name: 'Stop' }).click();
    await field.fill('below /blobs name catalogue');
    await field.press('Enter');
    await getViewSummary(search, '1 found').waitFor();
  });
});
