/** Tests in the browser, on an Apache server: working with single settings inside a value. */

import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import {
  chooseCopyTarget,
  getActivityRows,
  getDifferenceRow,
  getJobTab,
  getReview,
  openActivity,
  toggleReviewRow,
  waitForJobAndOpenDetail,
} from './support/activity.ts';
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

  test('the differences get the room, the diff opens at a setting, and a review keeps what is marked', async () => {
    const toText = (env: string) =>
      Array.from(
        { length: 40 },
        (_, at) => `key${at}=${at === 0 ? 'jdbc:postgresql://a.long.common.start/' : ''}${env}\n`,
      ).join('');
    for (const env of ['test', 'live']) {
      await suite.other.create(`/${env}`, '');
      await suite.other.create(`/${env}/app`, toText(env));
      await suite.other.create(`/${env}/xml`, `<key0>${env}</key0>`);
    }
    const { page, app } = await suite.open(undefined, { environment: 'development' });
    const compare = getJobTab(page, 'Compare');
    await clickTreeRowMenuItem(page, '/test', 'Compare with…');
    await page.getByRole('dialog').getByRole('combobox', { name: 'Path' }).fill('/live');
    await page.getByRole('dialog').getByRole('button', { name: 'Compare', exact: true }).click();
    await compare.locator('.view-line').first().waitFor();

    const countFitting = async (area: string, item: string): Promise<number> => {
      const [outer, inner] = await Promise.all([area, item].map((each) => compare.locator(each).first().boundingBox()));
      return Math.floor((outer?.height ?? 0) / (inner?.height ?? 1));
    };
    for (const [width, height, least] of [
      [1440, 900, 10],
      [1280, 720, 6],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expect.poll(() => countFitting('[role=listbox]', '[role=option]')).toBeGreaterThanOrEqual(least);
      await expect.poll(() => countFitting('.monaco-diff-editor', '.view-line')).toBeGreaterThanOrEqual(least);
      await captureScreenshot(page, `fields-room-${height}`);
    }

    await toggleReviewRow(page, 'key0');
    await compare.getByRole('button', { name: 'Expected to differ' }).click();
    await page.getByRole('menuitem', { name: 'Mark in all znodes' }).click();
    await compare.getByLabel('Filter by path or key').fill('key30');
    await getDifferenceRow(page, 'key30').click();
    await compare.locator('.editor.modified .view-line', { hasText: 'key30=' }).waitFor();

    await clickTreeRowMenuItem(page, '/test', 'Copy to…');
    await page.getByRole('dialog').getByRole('combobox', { name: 'Path' }).fill('/live');
    await page.getByRole('dialog').getByRole('button', { name: 'Preview' }).click();
    const review = getReview(page);
    await review.getByText('key0 in /live/app, key0 in /live/xml').waitFor();
    const apply = review.getByRole('button', { name: 'Copy 1 znode', disabled: false });
    await apply.waitFor();
    await captureScreenshotVariants(app, page, 'fields-marked');
    expect(await findAxeViolations(page)).toEqual([]);
    await apply.click();
    await expect.poll(() => readValue('/live/app'), { timeout: 20_000 }).toBe(toText('test').replace('test', 'live'));
    expect(await readValue('/live/xml')).toBe('<key0>live</key0>');
  });

  test('Compare promotes settings and a whole znode in one transaction, which can be undone', async () => {
    const yaml = (env: string, retries: number) =>
      `# ${env}\ndb:\n  url: jdbc:mysql://${env}-db:3306/billing\n  password: ${env}-s3cret\nretry:\n  max: ${retries}\n`;
    const trees = {
      staging: {
        'billing.yml': `${yaml('staging', 5)}cache:\n  pool: 50\n`,
        'features.json': '{"checkout": true, "env": "staging"}',
        'orders.yml': yaml('staging', 3),
        'timeout-ms': '2500',
      },
      prod: {
        'billing.yml': yaml('prod', 3),
        'features.json': '{"checkout": false, "env": "prod"}',
        'orders.yml': yaml('prod', 3),
        'timeout-ms': '300',
      },
    };
    for (const [env, znodes] of Object.entries(trees)) {
      await suite.other.create(`/${env}`, '');
      for (const [name, text] of Object.entries(znodes)) await suite.other.create(`/${env}/${name}`, text);
    }
    const { page, app } = await suite.open(undefined, { environment: 'production' });
    const compare = getJobTab(page, 'Compare');
    const readProduction = () => Promise.all(Object.keys(trees.prod).map((name) => readValue(`/prod/${name}`)));

    await clickTreeRowMenuItem(page, '/staging', 'Compare with…');
    await page.getByRole('dialog').getByRole('combobox', { name: 'Path' }).fill('/prod');
    await page.getByRole('dialog').getByRole('button', { name: 'Compare', exact: true }).click();
    await getDifferenceRow(page, 'retry.max').waitFor();
    await captureScreenshotVariants(app, page, 'fields-compare');
    expect(await compare.getByRole('listbox').innerHTML()).not.toContain('s3cret');
    expect(await findAxeViolations(page)).toEqual([]);

    for (const key of ['db.url', 'db.password', 'env'])
      await getDifferenceRow(page, key).first().locator('.check').click();
    await compare.getByRole('button', { name: 'Expected to differ' }).click();
    await page.getByRole('menuitem', { name: 'Mark in all znodes' }).click();
    await compare.getByText('4 unexpected differences').waitFor();

    await chooseCopyTarget(page, '/prod');
    await compare.getByRole('checkbox', { name: 'Select all differences' }).click();
    await getDifferenceRow(page, 'cache.pool').click();
    await compare.locator('.view-line', { hasText: 'pool' }).waitFor();
    await captureScreenshotVariants(app, page, 'fields-expected');
    await compare.getByRole('button', { name: 'Copy 3 znodes' }).click();
    await compare.getByText('No unexpected differences').waitFor();
    await captureScreenshotVariants(app, page, 'fields-clean');

    const promoted = [`${yaml('prod', 5)}cache:\n  pool: 50\n`, '{"checkout": true, "env": "prod"}'];
    expect(await readProduction()).toEqual([...promoted, yaml('prod', 3), '2500']);
    const written = ['billing.yml', 'features.json', 'timeout-ms'].map((name) => suite.other.exists(`/prod/${name}`));
    expect(new Set((await Promise.all(written)).map((stat) => stat?.mzxid)).size).toBe(1);

    await openActivity(page);
    await getActivityRows(page, 'Copy').getByRole('button', { name: 'Undo…' }).click();
    await getDifferenceRow(page, 'retry.max').getByText('5', { exact: true }).click();
    await page.getByRole('dialog').locator('.editor.modified .view-line', { hasText: 'max: 3' }).waitFor();
    await captureScreenshotVariants(app, page, 'fields-undo');
    expect(await findAxeViolations(page)).toEqual([]);
    await page.getByRole('dialog').getByRole('button', { name: 'Undo 3 changes' }).click();
    await waitForJobAndOpenDetail(page, 'Undo');
    expect(await readProduction()).toEqual(Object.values(trees.prod));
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
