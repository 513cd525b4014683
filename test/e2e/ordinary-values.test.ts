/** Tests that real configuration values are edited exactly, and that every diff shows their changes. */

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { ORDINARY_VALUES } from '../support/ordinary-values.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshot, captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  doubleClickEditorText,
  getEditedBadge,
  getTreeRow,
  getZnodeDetailPane,
  navigateToNode,
  pasteIntoEditor,
  retryUntilPasses,
  selectNodeTab,
  waitForEditorText,
} from './support/workbench.ts';

const PROPERTIES = ORDINARY_VALUES['/config/orders/db.properties'];
const ONE_LINE_JSON = ORDINARY_VALUES['/config/orders/app.json'];
const click = (within: Page | Locator, name: string | RegExp) =>
  within.getByRole('button', { name, exact: true }).click();

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'ordinary values', () => {
  const suite = setUpBrowserSuite();

  async function open(path: string, text: string) {
    await suite.other.run('zk.create(args[0], args[1].encode(), makepath=True)', [path, text]);
    const { page, app } = await suite.openShared(undefined, {}, { width: 1366, height: 768 });
    await navigateToNode(page, path);
    await selectNodeTab(page, 'Data');
    const pane = getZnodeDetailPane(page, path);
    await pane.locator('.view-line').first().waitFor();
    const expectStored = (expected: string) =>
      retryUntilPasses(async () => expect(String((await suite.other.get(path)).data)).toBe(expected));
    return { page, app, pane, dialog: page.getByRole('dialog'), expectStored };
  }

  test.each<[keyof typeof ORDINARY_VALUES, string[], string[]]>([
    ['/config/orders/db.properties', ['20'], ['k3Yp']],
    ['/config/orders/db-crlf.properties', ['20'], ['a&b c#d']],
    ['/config/orders/stored.properties', ['3306'], []],
    ['/config/token-service/application.yml', ['8080'], ['#7f: q', 'r3d1s']],
    ['/config/orders/app.json', ['3600'], ['p\\"w']],
    ['/config/orders/ds.xml', ['30'], ['x&amp;y']],
    ['/config/orders/hosts', ['app17'], []],
    ['/config/orders/assignment', ['3'], []],
    ['/secrets/orders/db', [], ['Vq7-wint3r!']],
    ['/config/dev/db.port', ['5432'], []],
  ])('%s keeps every other byte, and each diff marks only the change', async (path, settings, secrets) => {
    const { page, pane, dialog, expectStored } = await open(path, ORDINARY_VALUES[path]);
    await click(pane, 'Watch');
    await getTreeRow(page, path).getByLabel('Watched').waitFor();
    let expected = ORDINARY_VALUES[path];
    for (const word of [...settings, ...secrets]) {
      const replacement = secrets.includes(word) ? 'n3wPw' : '77';
      await doubleClickEditorText(pane, word);
      await page.keyboard.type(replacement);
      expected = expected.replace(word, replacement);
    }
    async function expectDiff(name: string, within: Locator, isEditor = false): Promise<void> {
      await within
        .locator(isEditor ? '.char-insert' : 'ins')
        .first()
        .waitFor();
      expect(await within.getByText('A hidden secret has changed.').count()).toBe(Math.min(1, secrets.length));
      if (!isEditor) {
        const marked = (await within.locator('ins').allInnerTexts()).sort();
        expect(marked).toEqual([...settings.map(() => '77'), ...secrets.map(() => '••••••')]);
        await within.locator('ins').last().scrollIntoViewIfNeeded();
      }
      await captureScreenshot(page, `diff ${name} ${path.split('/').at(-1)}`);
    }
    await click(pane, 'Show diff');
    await expectDiff('save', dialog, true);
    await click(dialog, 'Keep editing');
    await click(page, '1 unsaved');
    await expectDiff('all', dialog);
    await page.keyboard.press('Escape');
    await suite.other.set(path, `${ORDINARY_VALUES[path]}\n`.replace(/\r\n\n$/, '\r\n\r\n'));
    await click(pane, 'Compare');
    await expectDiff('conflict', dialog, true);
    await click(dialog, /^Overwrite/);
    await expectStored(expected);
    const events = page.getByRole('list', { name: 'Watch events' });
    await click(events.getByRole('listitem').filter({ hasText: '1 to 2' }), 'Show values');
    await expectDiff('watch', events);
    await page.keyboard.press('ControlOrMeta+j');
    await selectNodeTab(page, 'History');
    await expectDiff('history', pane);
  });

  test('a click reveals one secret until the cursor leaves its line or the editor', async () => {
    const { page, app, pane } = await open('/reveal', PROPERTIES);
    for (const leave of [() => page.keyboard.press('ArrowDown'), () => page.getByRole('tree').focus()]) {
      await pane.locator('.secret-mask').last().click();
      await waitForEditorText(page, '/reveal', /••••••.*db\.password=a&b c#d/s);
      await leave();
      await waitForEditorText(page, '/reveal', 'db.password=••••••');
    }
    await page.evaluate(() => navigator.clipboard.writeText('new'));
    await pane.getByRole('textbox').press('End');
    await page.keyboard.press('ControlOrMeta+v');
    await waitForEditorText(page, '/reveal', 'db.password=a&b c#dnew');
    await captureScreenshotVariants(app, page, 'mask-revealed');
    await click(pane, 'Show secrets');
    await pane.getByRole('textbox').press('ControlOrMeta+z');
    await getEditedBadge(page, '/reveal').waitFor({ state: 'detached' });
  });

  test('a click in a configuration below a secret path reveals only its line', async () => {
    const { page, pane, expectStored } = await open('/secrets/all', PROPERTIES);
    await doubleClickEditorText(pane, '20');
    await page.keyboard.type('5');
    await waitForEditorText(page, '/secrets/all', /^[•\n]+pool\.max=5\n$/);
    await click(pane, 'Save');
    await expectStored(PROPERTIES.replace('20', '5'));
  });

  test('Find takes an ordinary word from the editor, but never a secret', async () => {
    const { page, pane } = await open('/seed', 'host=db1\npassword=hunter2');
    const field = pane.getByRole('textbox', { name: 'Find' });
    for (const key of ['f', 'h', 'd', 'F2', 'F3']) {
      await doubleClickEditorText(pane, 'db1');
      await page.keyboard.press('Control+f');
      expect(await field.inputValue()).toBe('db1');
      await pane.getByRole('textbox', { name: 'Data of' }).press('Control+End');
      await page.keyboard.press(`Control+${key}`);
      expect(await field.inputValue(), key).not.toContain('hunter');
    }
    await field.clear();
    await field.pressSequentially('hunt');
    expect(await field.inputValue()).toBe('hunt');
  });

  test('Replace All and a moved line work on the real text, and the menu opens after a diff', async () => {
    const { page, pane, dialog, expectStored } = await open('/replace', PROPERTIES);
    await doubleClickEditorText(pane, 'db.password');
    for (const key of ['Home', 'Control+x', 'Control+End', 'Control+v', 'Control+h']) await page.keyboard.press(key);
    await pane.getByRole('textbox', { name: 'Find' }).fill('sso1');
    await pane.getByRole('textbox', { name: 'Replace', exact: true }).fill('sso2');
    await click(pane, /^Replace All/);
    await click(pane, 'Show diff');
    await dialog.locator('.char-insert').first().waitFor();
    await dialog.getByText('Possible secrets are hidden.').waitFor();
    await click(dialog, 'Save');
    await expectStored(PROPERTIES.replaceAll('sso1', 'sso2').replace(/(db\.password.*\n)([^]*)/, '$2$1'));
    await pane.locator('.view-line').nth(3).click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Paste' }).waitFor();
    await page.keyboard.press('Escape');
  });

  test('a laptop shows 18 lines beside the feed and a conflict, and the three reviews have one layout', async () => {
    const path = '/room/db.properties';
    const text = `${ORDINARY_VALUES['/config/orders/db.properties']}${'# a comment\n'.repeat(30)}retries=3\n`;
    const { page, app, pane, dialog } = await open(path, text);
    await click(pane, 'Watch');
    await page.getByRole('tab', { name: 'Watch events', selected: true }).waitFor();
    await doubleClickEditorText(pane, '20');
    await page.keyboard.type('50');
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.insertText('timeout=5');
    const layouts: unknown[] = [];
    async function measureReview(name: string, changes: number): Promise<void> {
      await dialog.getByText(`${changes} changes`).waitFor();
      await click(dialog, 'Previous change');
      await dialog.getByText(`Change ${changes} of ${changes}`).waitFor();
      await dialog.locator('.current-change, [aria-current]').waitFor();
      await dialog.getByText('timeout=5', { exact: true }).waitFor();
      await captureScreenshotVariants(app, page, `review-${name}`);
      const frame = (await dialog.boundingBox())!;
      const main = (await dialog.locator('footer button').last().boundingBox())!;
      const next = (await dialog.getByRole('button', { name: 'Next change' }).boundingBox())!;
      const buttons = await dialog.locator('footer button').allInnerTexts();
      layouts.push([main.x + main.width, frame.y + frame.height - main.y, next.x, buttons.at(-2)]);
      await click(dialog, 'Keep editing');
    }
    await click(pane, 'Show diff');
    await measureReview('save', 2);
    await click(page, '1 unsaved');
    await measureReview('all', 2);
    await suite.other.set(path, text.replace('# orders database', '# orders'));
    await pane.getByRole('button', { name: 'Merge changes' }).waitFor();
    await captureScreenshotVariants(app, page, 'room');
    const { height } = (await pane.locator('.monaco-host').boundingBox())!;
    await click(pane, 'Compare');
    await measureReview('conflict', 3);
    expect(layouts.slice(1)).toEqual([layouts[0], layouts[0]]);
    // The editor has a padding of 6 px, and lines of 20 px.
    expect((height - 6) / 20).toBeGreaterThanOrEqual(18);
  });

  test('one-line JSON has a read-only decoded view, and stays on one line after an edit in a conflict', async () => {
    const { page, app, pane, dialog, expectStored } = await open('/json', ONE_LINE_JSON);
    await pane.getByRole('radio', { name: 'Decoded' }).click();
    await waitForEditorText(page, '/json', /"订单".*"••••••".*"weight": 1\.0/s);
    await captureScreenshotVariants(app, page, 'json-decoded');
    await pane.getByRole('textbox').press('x');
    await pane.getByRole('radio', { name: 'Formatted' }).click();
    await doubleClickEditorText(pane, '3600');
    await page.keyboard.type('60');
    await suite.other.set('/json', ONE_LINE_JSON.replace('db1', 'db2'));
    await pane.getByRole('button', { name: 'Merge changes' }).waitFor();
    await captureScreenshotVariants(app, page, 'merge-bar');
    await click(pane, 'Compare');
    await dialog.locator('.char-insert').first().waitFor();
    await retryUntilPasses(async () => expect(await dialog.locator('.editor.modified .by-theirs').count()).toBe(1));
    await doubleClickEditorText(dialog.locator('.editor.modified'), '60');
    await page.keyboard.type('[1, 2]');
    await click(dialog, /^Overwrite/);
    await expectStored(ONE_LINE_JSON.replace('3600', '[1,2]'));
  });

  test('a double-click replaces one password in a hidden object, and a renamed item that moved is no merge', async () => {
    const hosts = ['web1', 'web2', 'web3'].map((host) => ({ host, w: 1 }));
    const render = (upstreams: object[], password: string, timeout = 5) =>
      JSON.stringify({ timeout, upstreams, credentials: { user: 'app', password } });
    const { page, pane, expectStored } = await open('/upstreams', render(hosts, 'old1'));
    await doubleClickEditorText(pane, 'old1');
    await page.keyboard.type('new2');
    await doubleClickEditorText(pane, 'web3');
    await page.keyboard.type('web4');
    await suite.other.set('/upstreams', render(hosts, 'old1', 6));
    await click(pane, 'Merge changes');
    await click(pane, 'Save');
    const merged = hosts.with(2, { host: 'web4', w: 1 });
    await expectStored(render(merged, 'new2', 6));
    await getEditedBadge(page, '/upstreams').waitFor({ state: 'detached' });
    await doubleClickEditorText(pane, 'web1');
    await page.keyboard.type('web0');
    await suite.other.set('/upstreams', render(merged, 'new2', 7));
    const offer = pane.getByRole('button', { name: 'Merge changes' });
    await offer.waitFor();
    await suite.other.set('/upstreams', render(merged.toReversed(), 'new2', 7));
    await offer.waitFor({ state: 'detached' });
  });

  test('a conflict says why it cannot be merged and who changed each line, and merges once that is resolved', async () => {
    const toRoute = (id: string, port: number) => `  - id: ${id}\n    uri: http://${id}:${port}\n`;
    const render = (cart: number, shop: number, max: number) =>
      `routes:\n${toRoute('cart', cart)}${toRoute('shop', shop)}max: ${max}\n`;
    const { page, app, pane, dialog, expectStored } = await open('/routes', render(8001, 8002, 20));
    const countLabels = () =>
      Promise.all(['.by-mine', '.by-theirs'].map((label) => dialog.locator(`.editor.modified ${label}`).count()));
    await doubleClickEditorText(pane, '8001');
    await page.keyboard.type('9001');
    await doubleClickEditorText(pane, '20');
    await page.keyboard.type('30');
    await suite.other.set('/routes', render(8001, 9002, 40));

    const buttonPositions = await page.evaluateHandle(() => {
      const seen = new Set<number>();
      new MutationObserver(() => {
        const button = document.querySelector('[role=dialog] [data-cancel]');
        if (button !== null) seen.add(Math.round(button.getBoundingClientRect().y));
      }).observe(document.body, { childList: true, subtree: true });
      return seen;
    });
    await click(pane, 'Compare');
    await dialog.getByText('both sides changed the same setting. See “max”, at line 6 of the original.').waitFor();
    await retryUntilPasses(async () => expect(await countLabels()).toEqual([2, 1]));
    await captureScreenshotVariants(app, page, 'conflict-authors');

    await doubleClickEditorText(dialog.locator('.editor.modified'), '30');
    await page.keyboard.type('40');
    await retryUntilPasses(async () => expect(await countLabels()).toEqual([1, 1]));
    await dialog.getByRole('button', { name: 'Merge changes' }).waitFor();
    // The merge's results arrive late, and must not move the buttons under the pointer.
    expect(await buttonPositions.evaluate((seen) => [...seen])).toHaveLength(1);
    await click(dialog, 'Merge changes');
    await waitForEditorText(page, '/routes', 'shop:9002');
    await click(pane, 'Save');
    await expectStored(render(9001, 9002, 40));
  });

  test('YAML is merged after its syntax check, and the feed shows the changed part of a URL', async () => {
    const url = 'jdbc:postgresql://db1.example/orders?ssl=true';
    const stored = `url: ${url}\nsecrets:\n  db: hunter2\n  api: hunter3\nmax: 20\n`;
    const { page, app, pane, expectStored } = await open('/nested', stored);
    await waitForEditorText(page, '/nested', 'db: ••••••\n  api: ••••••\nmax: 20');
    await click(pane, 'Watch');
    await getTreeRow(page, '/nested').getByLabel('Watched').waitFor();
    await doubleClickEditorText(pane, '20');
    await page.keyboard.type('30');
    await suite.other.set('/nested', stored.replace('db1', 'db2'));
    await page.getByRole('list', { name: 'Watch events' }).getByText('…l://db2.example').waitFor();
    await click(pane, 'Merge changes');
    await waitForEditorText(page, '/nested', 'db2.example');
    await click(pane, 'Save');
    await expectStored(stored.replace('db1', 'db2').replace('20', '30'));
    await selectNodeTab(page, 'History');
    await pane.getByText('…l://db2.example').waitFor();
    await captureScreenshotVariants(app, page, 'change-summary');
  });

  test.each([
    ['/rates.tsv', 'eur\t1.0\nusd\t1.1', '\t'],
    ['/indented.yml', 'a:\n  b: 1\t# note\n  c: 1', '  '],
  ])('Tab in %s types what separates its fields', async (path, stored, typed) => {
    const { page, pane, expectStored } = await open(path, stored);
    await pane.getByRole('textbox').focus();
    for (const key of ['Control+End', 'Tab', 'x', 'Control+s']) await page.keyboard.press(key);
    await expectStored(`${stored}${typed}x`);
  });

  test('Find announces a line with its masks', async () => {
    const { page, pane } = await open('/announced', PROPERTIES);
    await pane.getByRole('textbox').press('Control+f');
    await pane.getByRole('textbox', { name: 'Find' }).pressSequentially('db.pass');
    const regions = page.locator('.monaco-aria-container');
    await retryUntilPasses(async () => expect(await regions.textContent()).toContain("found for 'db.pass', at 3:1"));
    expect(await regions.textContent()).toMatch(/^db\.password=••••••, 1 of 1/);
  });

  test('a diff follows a change of the language, and says when it has timed out', async () => {
    const lines = Array.from({ length: 20_000 }, (_, at) => `k${at}=1`);
    const { page, app, pane, dialog } = await open('/slow', lines.join('\n'));
    await pane.getByRole('textbox').press('x');
    const api = await app.api();
    await api.call('settings.set', { language: 'zh-CN' });
    await click(page, '查看差异');
    await dialog.getByText('个隐藏的行').first().waitFor();
    await page.keyboard.press('Escape');
    await api.call('settings.set', { language: 'en' });
    await click(page, 'Show diff');
    await dialog.getByText('hidden lines').first().waitFor();
    expect(await dialog.getByText('took too long').count()).toBe(0);
    await page.keyboard.press('Escape');
    await pasteIntoEditor(page, '/slow', lines.toReversed().join('\n'));
    await click(page, 'Show diff');
    await dialog.getByText('so the changes are not marked').waitFor();
    const mark = dialog.locator('.line-insert').first();
    expect(await mark.evaluate((line) => getComputedStyle(line).backgroundColor)).toBe('rgba(0, 0, 0, 0)');
    await captureScreenshotVariants(app, page, 'diff-timeout');
  });

  test('long lines wrap until the user turns that off, and a line of 800 kB opens and is compared', async () => {
    const hosts = ORDINARY_VALUES['/config/orders/hosts'];
    const { page, pane, dialog } = await open('/wrapped', hosts);
    const expectWrapping = (isOn: boolean) =>
      retryUntilPasses(async () => expect((await page.locator('.view-line').count()) > 1).toBe(isOn));
    await expectWrapping(true);
    await click(pane, 'Wrap long lines');
    await suite.other.create('/next', hosts);
    await page.reload();
    await navigateToNode(page, '/next');
    await waitForEditorText(page, '/next', 'app1.');
    await expectWrapping(false);
    await click(page, 'Wrap long lines');
    const huge = `token-less,${hosts.repeat(350)}`;
    await suite.other.set('/next', huge);
    await waitForEditorText(page, '/next', 'token-less');
    await expectWrapping(false);
    await pasteIntoEditor(page, '/next', `${huge},last`);
    await click(page, 'Show diff');
    expect(await dialog.locator('ins').innerText()).toBe(',last');
    await click(dialog, 'Save');
    await getEditedBadge(page, '/next').waitFor({ state: 'detached' });
  });
});
