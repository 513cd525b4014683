/** Tests the editor's marks on the lines that another client has changed, and the labels of favourites. */

import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test, vi } from 'vitest';
import { pickFreePorts } from '../support/ports.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { parsePrintedUrl, spawnCli } from './cli-process.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshotVariants, openAppPage } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import * as ui from './support/workbench.ts';

const TIME = /\d\d:\d\d/g;
const YAML = 'pool:\n  min: 1\n  max: 20\ndb:\n  user: app\n  password: hunter2\n  timeout: 5s\nretries: 3\n';
const PROPERTIES = 'pool.min=1\npool.max=20\ntimeout=5\nretries=3\nname=orders\n';

const getBar = (page: Page): Locator => page.getByRole('group', { name: 'Unread change' });
const getGutterMarks = (page: Page): Locator => page.locator('.monaco-editor .unread-line');

/** Waits for the line of the change, and for the text of each mark, which screen readers get. Times become `TIME`. */
function expectChange(page: Page, summary: string, lines: readonly string[]): Promise<void> {
  return ui.retryUntilPasses(async () => {
    const texts = await getBar(page).locator('p, li').allTextContents();
    expect(texts.map((text) => text.trim().replace(TIME, 'TIME'))).toEqual([summary, ...lines]);
    expect(await getGutterMarks(page).count()).toBe(lines.length);
  });
}

async function expectNoChange(page: Page): Promise<void> {
  await getBar(page).waitFor({ state: 'detached' });
  await ui.retryUntilPasses(async () => expect(await getGutterMarks(page).count()).toBe(0));
}

async function hoverOverLineNumber(page: Page, line: number): Promise<Locator> {
  await page.locator('.monaco-editor .line-numbers').getByText(String(line), { exact: true }).hover();
  const hover = page.locator('.monaco-hover').filter({ visible: true });
  await hover.waitFor();
  return hover;
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'unread changes in the editor', () => {
  const suite = setUpBrowserSuite();

  async function openValue(path: string, value: string, shownText: string) {
    await suite.other.create(path, value);
    const opened = await suite.openShared();
    await ui.navigateToNode(opened.page, path);
    await ui.waitForEditorText(opened.page, path, shownText);
    return opened;
  }

  test('changes of YAML add up, mask the old secret, and open in History', async () => {
    const { page, app } = await openValue('/app.yml', YAML, 'max: 20');
    await suite.other.set('/app.yml', YAML.replace('20', '50'));
    await expectChange(page, '1 setting changed at TIME', ['Line 3: was 20, TIME']);
    expect(await (await hoverOverLineNumber(page, 3)).innerText()).toMatch(/^was 20, \d\d:\d\d/);

    const changed = YAML.replace('20', '80').replace('hunter2', 'swordfish').replace('  timeout: 5s\n', '');
    await suite.other.set('/app.yml', `${changed}region: eu\n`);
    await expectChange(page, '4 settings changed in 2 writes, the last at TIME', [
      'Line 3: was 20, by TIME',
      'Line 6: was ••••••, by TIME',
      'Line 7: db.timeout removed, was 5s, by TIME',
      'Line 8: added, by TIME',
    ]);
    await page.mouse.move(0, 0);
    await page.locator('.view-line', { hasText: 'password' }).getByText('password').hover();
    await page.locator('.monaco-hover').getByText('was ••••••').waitFor();
    expect(await page.content()).not.toContain('hunter2');
    await captureScreenshotVariants(app, page, 'unread-lines');

    await page.mouse.move(0, 0);
    expect(await findAxeViolations(page)).toEqual([]);
    expect(await getBar(page).evaluate((bar) => bar.closest('[role=status], [role=alert], [aria-live]'))).toBeNull();

    await getBar(page).getByRole('button', { name: 'Show in History' }).click();
    const detail = page.locator('.timeline .detail');
    await ui.retryUntilPasses(async () => expect(await detail.innerText()).toMatch(/max:\s20[^]*max:\s80/));
    await captureScreenshotVariants(app, page, 'unread-lines-history');

    await ui.selectNodeTab(page, 'Data');
    await getBar(page).getByRole('button', { name: 'Dismiss' }).click();
    await expectNoChange(page);
    await suite.other.set('/app.yml', `${changed}region: us\n`);
    await expectChange(page, '1 setting changed at TIME', ['Line 8: was eu, TIME']);
  });

  test('minified JSON is marked in its formatted layout, also after a change in the background', async () => {
    const value = '{"service":"orders","pool":{"min":1,"max":20},"enabled":true}';
    const { page } = await openValue('/service.json', value, '"max": 20');
    await ui.navigateToNode(page, '/zookeeper');
    await suite.other.set('/service.json', value.replace('20', '80'));
    await ui.navigateToNode(page, '/service.json');
    await expectChange(page, '1 setting changed at TIME', ['Line 5: was 20, TIME']);
  });

  test('plain text is compared by line, and its old line is shown as it was', async () => {
    const old = '**Read** <b>this</b> [first](http://localhost/) &amp; `then` www.example.com';
    const { page } = await openValue('/notes', `Notes\n${old}\nThe end\n`, 'Notes');
    // The editor shows both writes before it learns that the first one is unread.
    await suite.other.set('/notes', 'Notes\nNot yet\nThe end\n');
    await suite.other.set('/notes', 'Notes\nNothing to read\nThe end\n');
    await expectChange(page, '1 line changed in 2 writes, the last at TIME', [`Line 2: was ${old}, by TIME`]);

    const hover = await hoverOverLineNumber(page, 2);
    expect(await hover.innerText()).toContain(old);
    expect(await hover.locator('a, b, strong, code').count()).toBe(0);
  });

  test('the marks of properties follow a draft and a merge, leave the cursor alone, and end with a save', async () => {
    const path = '/db.properties';
    const { page } = await openValue(path, PROPERTIES, 'pool.max=20');
    await ui.getValueEditor(page, path).focus();
    await page.keyboard.press('ControlOrMeta+Home');
    const theirs = PROPERTIES.replace('20', '80');
    await suite.other.set(path, theirs);
    await expectChange(page, '1 setting changed at TIME', ['Line 2: was 20, TIME']);

    await page.keyboard.type('mine=1\n');
    await expectChange(page, '1 setting changed at TIME', ['Line 3: was 20, TIME']);
    await suite.other.set(path, theirs.replace('retries=3', 'retries=4'));
    await page.getByRole('button', { name: /^Merge/ }).click();
    await expectChange(page, '2 settings changed in 2 writes, the last at TIME', [
      'Line 3: was 20, by TIME',
      'Line 5: was 3, by TIME',
    ]);

    await ui.saveNodeValue(page, path);
    await expectNoChange(page);
    expect((await suite.other.get(path)).data.toString()).toBe(`mine=1\n${theirs.replace('retries=3', 'retries=4')}`);
  });

  test('a button goes to each marked line of a long value in turn', async () => {
    const value = Array.from({ length: 300 }, (_, at) => `key${at + 1}=old\n`).join('');
    const { page, app } = await openValue('/long.properties', value, 'key1=old');
    await suite.other.set('/long.properties', value.replace(/(?<=key(150|290)=)old/g, 'new'));
    for (const line of [150, 290, 150]) {
      await getBar(page)
        .getByRole('button', { name: `Go to line ${line}` })
        .click();
      await ui.waitForEditorText(page, '/long.properties', `key${line}=new`);
    }
    await captureScreenshotVariants(app, page, 'unread-lines-long');
  });

  test('a heartbeat gets a note instead of marks', async () => {
    const { page } = await openValue('/heartbeat', 'beat=0', 'beat=0');
    for (let beat = 1; beat <= 12; beat++) await suite.other.set('/heartbeat', `beat=${beat}`);
    await expectChange(page, 'This znode changes often, so its changes are not marked', []);
    expect(await getBar(page).getByRole('button').count()).toBe(0);
  });

  test('after a denied read, the znode is marked but not its lines', async () => {
    const { page } = await openValue('/guarded', PROPERTIES, 'pool.max=20');
    await suite.other.setAcl('/guarded', [{ perms: 31, scheme: 'auth', id: '' }]);
    await page.getByText('No permission to read the data').waitFor();
    await suite.other.set('/guarded', PROPERTIES.replace('20', '80'));
    await suite.other.setAcl('/guarded', [{ perms: 31, scheme: 'world', id: 'anyone' }]);
    await page.keyboard.press('F5');
    await expectChange(page, 'The data changed at TIME', []);
  });

  test('a large value is marked, and the setting removes the marks', async () => {
    const value = Array.from({ length: 30_000 }, (_, at) => `some.setting.number${at}=20\n`).join('');
    const { page, app } = await openValue('/large.properties', value, 'number0=20');
    await suite.other.set('/large.properties', value.replace('number1=20', 'number1=80'));
    await expectChange(page, '1 setting changed at TIME', ['Line 2: was 20, TIME']);

    const api = await app.api();
    await api.call('settings.set', { markUnreadChanges: false });
    await expectNoChange(page);
    await api.call('settings.set', { markUnreadChanges: true });
  });

  test('a viewer gets the marks without the link to History', async () => {
    await suite.other.create('/shared.properties', PROPERTIES);
    const [port] = await pickFreePorts(1);
    const token = 'viewer-token-of-the-unread-lines-test';
    const cli = spawnCli(
      createTemporaryDirectory(),
      ['serve', '--port', String(port), '--connections-from-env', '--share', 'prod'],
      {
        ZOOSCOPE_VIEWER_TOKEN: token,
        CONNECTION_PROD_NAME: 'prod',
        CONNECTION_PROD_CONN: suite.server.connectString,
        ZOOSCOPE_KEYCHAIN: 'no',
      },
    );
    onTestFinished(async () => {
      cli.child.kill();
      await cli.ended;
    });
    await vi.waitFor(() => expect(parsePrintedUrl(cli.out()), cli.err()).toBeDefined(), 60_000);
    const viewer = await openAppPage(`http://127.0.0.1:${port}/?token=${token}`);
    onTestFinished(() => viewer.close());

    await ui.navigateToNode(viewer.page, '/shared.properties');
    await ui.waitForEditorText(viewer.page, '/shared.properties', 'pool.max=20');
    await suite.other.set('/shared.properties', PROPERTIES.replace('20', '80'));
    await expectChange(viewer.page, '1 setting changed at TIME', ['Line 2: was 20, TIME']);
    expect(await getBar(viewer.page).getByRole('button').allInnerTexts()).toEqual(['Go to line 2', 'Dismiss']);
  });

  test('Go to path finds a favourite by its label, until the label is removed', async () => {
    const { page, app } = await openValue('/cfg-7', 'a=1', 'a=1');
    const dialog = page.getByRole('dialog', { name: 'Label /cfg-7' });
    await ui.runPaletteCommand(page, 'Label favourite…');
    await dialog.getByRole('textbox', { name: 'Label' }).fill('x'.repeat(81));
    await dialog.getByText('at most 80 characters').waitFor();
    expect(await dialog.getByRole('button', { name: 'Save' }).isDisabled()).toBe(true);
    await dialog.getByRole('textbox', { name: 'Label' }).fill('Billing <b>database</b>');
    await page.keyboard.press('Enter');
    await dialog.waitFor({ state: 'detached' });

    await ui.navigateToNode(page, '/zookeeper');
    await page.keyboard.press('ControlOrMeta+k');
    await page.keyboard.type('bill data');
    await page.getByRole('option', { name: '/cfg-7 Favourite Billing <b>database</b>', selected: true }).waitFor();
    await captureScreenshotVariants(app, page, 'favourite-label-found');
    await page.keyboard.press('Enter');
    await ui.getZnodeDetailPane(page, '/cfg-7').waitFor();

    await ui.clickTreeRowMenuItem(page, '/cfg-7', 'Label favourite…');
    await dialog.waitFor();
    await captureScreenshotVariants(app, page, 'favourite-label');
    await dialog.getByRole('button', { name: 'Remove label' }).click();
    await dialog.waitFor({ state: 'detached' });
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('option', { name: '/cfg-7 Favourite', exact: true }).waitFor();
  });
});
