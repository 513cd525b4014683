/** Tests the keyboard focus and the clipboard for a user who never waits, at a round trip of 150 ms. */

import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  getConnectionTab,
  getPathField,
  getToast,
  getTreeRow,
  getValueEditor,
  retryUntilPasses,
  runPaletteCommand,
  waitForEditorText,
} from './support/workbench.ts';

/** Types a text, and presses the keys in braces. */
async function type(page: Page, input: string): Promise<void> {
  for (const [at, part] of input.split(/[{}]/).entries()) {
    if (at % 2 === 0) await page.keyboard.type(part, { delay: 30 });
    else await page.keyboard.press(part.replace('Mod', 'ControlOrMeta'));
  }
}

const getSearchField = (page: Page): Locator => page.locator('.search-field input');

/** Holds back the script of Search. Returns a function that lets it load, and returns the filter's field. */
async function holdSearchView(page: Page): Promise<() => Promise<Locator>> {
  let load = (): void => undefined;
  const loaded = new Promise<void>((resolve) => (load = resolve));
  await page.route(/SearchView.*\.js/, (route) => loaded.then(() => route.continue()), { times: 1 });
  onTestFinished(load);
  return async () => {
    load();
    await getSearchField(page).waitFor();
    return getSearchField(page);
  };
}

/** A menu runs its action a few milliseconds after the click, and no user types within that time. */
async function openSearchFromMenu(page: Page): Promise<void> {
  await clickTreeRowMenuItem(page, '/zookeeper', 'Find in subtree…');
  await page.getByRole('tab', { name: 'Search' }).waitFor();
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'the focus and the clipboard', () => {
  const suite = setUpBrowserSuite();

  async function open(root: string, environment: 'development' | 'production' = 'development', readOnly = false) {
    await suite.other.run(
      "for name in 'ab': zk.ensure_path(args + '/' + name); zk.set(args + '/' + name, name.encode())",
      root,
    );
    const link = await startFaultProxy({ port: suite.server.clientPort });
    onTestFinished(() => link.close());
    const { page, app } = await suite.openShared(link.connectString + root, { environment, readOnly });
    await getTreeRow(page, '/a').dblclick();
    await waitForEditorText(page, '/a', 'a');
    link.setLatency(75);
    const script = "result = {name: zk.get(args + '/' + name)[0].decode() for name in zk.get_children(args)}";
    const expectValues = (values: Record<string, string>, parent = '') =>
      retryUntilPasses(async () => expect(await suite.other.run(script, root + parent)).toEqual(values));
    return { page, app, link, expectValues };
  }

  test('keys after a rename or a duplicate go to the new znode, and the cursor survives a rename', async () => {
    const { page, link, expectValues } = await open('/rename');
    await type(page, '{F2}c\n{Mod+1}{End}0123456789abcdef{Mod+s}');
    await expectValues({ b: 'b', c: 'a0123456789abcdef' });

    await getTreeRow(page, '/b').click();
    link.blackhole();
    await type(page, '{Mod+d}d\n{Mod+1}{Mod+a}Onex{Backspace}\n');
    await page.keyboard.insertText('订单');
    await type(page, '{Mod+s}{Mod+PageUp}!{Mod+s}');
    await link.heal();
    await expectValues({ b: 'b', c: 'a0123456789abcdef!', d: 'One\n订单' });

    await getTreeRow(page, '/b').click();
    await waitForEditorText(page, '/b', 'b');
    link.setLatency(75);
    await type(page, '{F2}e\n');
    await page.locator('.node-view .monaco-editor').click();
    await type(page, '0123456789'.repeat(3));
    await waitForEditorText(page, '/e', `b${'0123456789'.repeat(3)}`);
  });

  test.for([
    ['its shortcut', '', (page: Page) => type(page, '{Mod+Shift+F}')],
    ['the menu', 'below /zookeeper ', openSearchFromMenu],
  ] as const)('keys that are typed while Search loads from %s go to its filter', async ([, prefix, openSearch]) => {
    const { page, app } = await suite.open();
    const load = await holdSearchView(page);
    await getTreeRow(page, '/zookeeper').click();
    await openSearch(page);
    await type(page, 'namexX{Shift+Backspace}{Backspace}{Shift+Enter}quota\n');
    await page.getByText('What you type is entered when the tab has opened.').waitFor();
    await captureScreenshotVariants(app, page, 'focus-search-loading');
    const field = await load();
    await type(page, 'value');
    expect(await field.inputValue()).toBe(`${prefix}name quota value`);

    await page.getByRole('tree').focus();
    await type(page, '{Mod+Shift+F} x');
    expect(await field.inputValue()).toBe(`${prefix}name quota value x`);
  });

  test('a word that an input method is composing when the tab has loaded arrives whole', async () => {
    const { page } = await suite.open();
    const load = await holdSearchView(page);
    await getTreeRow(page, '/zookeeper').click();
    await type(page, '{Mod+Shift+F}');
    await page.locator('.type-ahead :focus').waitFor({ state: 'attached' });
    const ime = await page.context().newCDPSession(page);
    const compose = (text: string) =>
      ime.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
    await compose('ding');
    const field = await load();
    await compose('dingdan');
    await ime.send('Input.insertText', { text: '订单' });
    await retryUntilPasses(async () => expect(await field.inputValue()).toBe('订单'));
  });

  test('a view that loads late leaves the focus in the command box', async () => {
    const { page } = await suite.open();
    await getTreeRow(page, '/zookeeper').waitFor();
    const loadSearch = await holdSearchView(page);
    await type(page, '{Mod+Shift+f}{F1}the');
    await loadSearch();
    await type(page, 'me');
    expect(await getPathField(page).inputValue()).toBe('>theme');
  });

  test('after the write period ends in a review, Enter does not allow writes, and typing continues', async () => {
    const { page, app, expectValues } = await open('/expiry', 'production', true);
    const api = await app.api();
    const { connectionId } = (await api.call('connections.list', {})).at(-1)!;
    await api.call('connections.allowWrites', { connectionId, allowed: true });
    await page.getByText('Writable until').waitFor();
    await type(page, '{Mod+1}{End}1{Mod+s}');
    await page.getByRole('dialog').locator('.primary:focus').waitFor();
    await api.call('connections.allowWrites', { connectionId, allowed: false });
    const unlock = page.getByRole('button', { name: 'Allow writes and save' });
    await unlock.waitFor();
    await type(page, '{Enter}{Escape}');
    await page.locator('[role=textbox]:focus').waitFor({ state: 'attached' });
    await type(page, '2{Mod+s}');
    await unlock.waitFor();
    await type(page, '{Enter}');
    await unlock.waitFor({ state: 'detached' });
    expect((await api.call('connections.list', {})).at(-1)?.readOnly).toBe(true);
    await expectValues({ a: 'a', b: 'b' });
    await type(page, '{Mod+s}');
    await unlock.click();
    await expectValues({ a: 'a12', b: 'b' });
  });

  test('a loading Search takes no text if it cannot replay every key', async () => {
    const { page } = await suite.open();
    const load = await holdSearchView(page);
    await getTreeRow(page, '/zookeeper').click();
    await type(page, '{Mod+Shift+F}name x{Alt+PageUp}for the znode');
    const field = await load();
    await type(page, ' too\n{Escape}');
    await getToast(page, 'was not entered').waitFor();
    expect(await field.inputValue()).toBe('');
  });

  test('the text for a loading Search can be replaced', async () => {
    const { page } = await suite.open();
    const load = await holdSearchView(page);
    await getTreeRow(page, '/zookeeper').click();
    await type(page, '{Mod+Shift+F}{Backspace}name a{Mod+a}{Shift+Backspace}name');
    const field = await load();
    await type(page, ' b');
    expect(await field.inputValue()).toBe('name b');
  });

  const addChildren = (path: string, count = 150) =>
    suite.other.run(`for reply in [zk.create_async(args + '/n%d' % i) for i in range(${count})]: reply.get()`, path);

  test.for([
    ['Search', '{Mod+Shift+F}'],
    ['editor', '{Mod+1}'],
    ['path', '{Mod+k}'],
  ])('a rename that needs confirmation does not take the keys for another field: %s', async ([name, shortcut]) => {
    const { page, app, link, expectValues } = await open(`/late-${name}`);
    await addChildren(`/late-${name}/a`);
    link.blackhole();
    await type(page, `{F2}c\n${shortcut}name`);
    await link.heal();
    await getToast(page, 'Nothing has been renamed yet').waitFor();
    expect(await page.getByRole('dialog').count()).toBe(0);
    if (name === 'Search') await captureScreenshotVariants(app, page, 'focus-rename-waiting');
    await page.getByRole('button', { name: 'Review…' }).click();
    await page.getByRole('dialog').getByText('151').waitFor();
    if (name === 'Search') await captureScreenshotVariants(app, page, 'focus-rename-confirmation');
    await type(page, 'stray\n');
    await expectValues({ b: 'b', c: 'a' });
  });

  test('the review of a duplicate does not replace Search, and later checks the name again', async () => {
    const { page, link, expectValues } = await open('/late-review');
    await addChildren('/late-review/a');
    link.blackhole();
    await type(page, '{Mod+d}c\n{Mod+Shift+F}name');
    await link.heal();
    await getToast(page, 'Nothing has been copied yet').waitFor();
    await type(page, ' x');
    expect(await getSearchField(page).inputValue()).toBe('name x');
    await expectValues({ a: 'a', b: 'b' });
    await suite.other.run("zk.create('/late-review/c')");
    await page.getByRole('button', { name: 'Review…' }).click();
    await getToast(page, '/c already exists').waitFor();
  });

  test('a review waits while the user types in the field that already had the focus', async () => {
    const { page, link } = await open('/late-typing');
    await addChildren('/late-typing/a');
    link.blackhole();
    await type(page, '{Mod+d}c\nmore');
    await link.heal();
    await getToast(page, 'Confirm the copy of /a.').waitFor();
    await page.getByRole('button', { name: 'Review…' }).click();
    await page.getByRole('button', { name: 'Copy 151 znodes' }).waitFor();
  });

  test('a postponed rename that needs a job refuses a name that was taken meanwhile', async () => {
    const { page, app, link } = await open('/late-job');
    await addChildren('/late-job/a', 501);
    link.blackhole();
    await type(page, '{F2}c\n{Mod+Shift+F}name');
    await link.heal();
    await page.getByRole('button', { name: 'Review…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('cannot be renamed in one transaction').waitFor();
    await suite.other.run("zk.create('/late-job/c')");
    await type(page, '\n');
    await dialog.getByText('/c already exists').waitFor();
    await captureScreenshotVariants(app, page, 'focus-rename-taken');
  });

  test('a large rename in production needs a free name, and can be cancelled while that is checked', async () => {
    const { page, link } = await open('/large-rename', 'production');
    await addChildren('/large-rename/a', 501);
    const dialog = page.getByRole('dialog');
    const review = page.getByRole('button', { name: 'Move 502 znodes' });
    async function openRename(): Promise<void> {
      await clickTreeRowMenuItem(page, '/a', 'Rename…');
      await dialog.getByText('cannot be renamed in one transaction').waitFor();
    }
    await openRename();
    await type(page, 'b\n');
    await dialog.getByText('/b already exists').waitFor();
    link.blackhole();
    await type(page, '2\n3');
    expect(await dialog.getByLabel('Name').inputValue()).toBe('b2');
    await type(page, '{Escape}');
    await link.heal();
    await openRename();
    expect(await page.locator('.node-view').isVisible()).toBe(true);
    await type(page, 'c\n');
    await review.waitFor();
    await page.getByRole('button', { name: 'Back', exact: true }).click();
    await dialog.getByText('cannot be renamed in one transaction').waitFor();
    await type(page, 'b\n');
    await dialog.getByText('/b already exists').waitFor();

    await type(page, '{Escape}');
    await getTreeRow(page, '/a').click();
    await page.keyboard.press('F2');
    await page.keyboard.type('xyz');
    expect(await dialog.getByLabel('Name').inputValue()).toBe('xyz');
  });

  test('a postponed move counts its znodes, and returns the focus to the tree', async () => {
    await suite.other.run("zk.create('/late-move/c', b'c', makepath=True)");
    const { page, app, link, expectValues } = await open('/late-move');
    await getTreeRow(page, '/b').click({ modifiers: ['ControlOrMeta'] });
    await type(page, '{Mod+x}');
    await getTreeRow(page, '/c').click();
    await waitForEditorText(page, '/c', 'c');
    link.blackhole();
    await type(page, '{Mod+v}{Mod+Shift+F}name');
    await link.heal();
    await getToast(page, 'Confirm the move of 2 selected znodes.').waitFor();
    await captureScreenshotVariants(app, page, 'focus-move-waiting');
    await page.getByRole('button', { name: 'Review…' }).click();
    await page.getByRole('button', { name: 'Move 2 znodes' }).click();
    await expectValues({ a: 'a', b: 'b' }, '/c');
    await page.locator('[role=tree]:focus').waitFor();
  });

  test('the confirmation for closing a connection waits for a user who types, and keeps an open dialog', async () => {
    const { page, app, link } = await open('/late-close');
    const confirmation = page.getByRole('alertdialog');
    await type(page, '{Mod+1}{End}1');
    link.blackhole();
    await runPaletteCommand(page, 'Close connection');
    await getValueEditor(page, '/a').press('2');
    await link.heal();
    await getToast(page, 'needs your confirmation').waitFor();
    await type(page, ' 3');
    await waitForEditorText(page, '/a', 'a12 3');
    await captureScreenshotVariants(app, page, 'focus-close-waiting');

    link.blackhole();
    await page.getByRole('button', { name: 'Try again' }).click();
    await getConnectionTab(page, 'orders').click({ button: 'middle' });
    await page.getByRole('button', { name: 'New connection…' }).click();
    await link.heal();
    await confirmation.getByText('1 unsaved edit will be lost').waitFor();
    await confirmation.getByRole('button', { name: 'Cancel' }).click();
    await page.getByRole('dialog', { name: 'New connection' }).waitFor();
  });

  test('the confirmation for reopening a connection waits for a user who types', async () => {
    const { page, app, link } = await open('/late-reopen');
    await type(page, '{Mod+1}{End}1');
    await runPaletteCommand(page, 'Edit connection');
    const dialog = page.getByRole('dialog', { name: 'Edit connection' });
    await dialog.getByLabel('Connection string', { exact: true }).fill(`${link.connectString}/late-reopen/b`);
    link.blackhole();
    await dialog.getByRole('button', { name: 'Save and connect' }).click();
    await dialog.waitFor({ state: 'detached' });
    await getValueEditor(page, '/a').pressSequentially('23456', { delay: 100 });
    await link.heal();
    await getToast(page, 'was not reconnected').waitFor();
    await waitForEditorText(page, '/a', 'a123456');
    await captureScreenshotVariants(app, page, 'focus-reopen-waiting');
    await page.getByRole('button', { name: 'Try again' }).click();
    await page.getByRole('alertdialog').getByText('1 unsaved edit will be lost').waitFor();
  });

  test('a path that the server must resolve does not replace Search', async () => {
    const { page, link } = await open('/late-goto');
    await suite.other.run("zk.create('/late-goto/b/child')");
    link.blackhole();
    await type(page, '{Mod+k}/late-goto/b/child\n{Mod+Shift+F}name');
    await link.heal();
    await getTreeRow(page, '/b/child').waitFor();
    await type(page, ' x');
    expect(await getSearchField(page).inputValue()).toBe('name x');
  });

  test('Search leaves the focus in the other editor group when it has loaded', async () => {
    await suite.other.run("zk.create('/split', b'v')");
    const { page } = await suite.open();
    const load = await holdSearchView(page);
    await getTreeRow(page, '/split').dblclick();
    await getValueEditor(page, '/split').press('ControlOrMeta+\\');
    await type(page, '{F6}{Mod+Shift+F}');
    await page.locator('.view-lines:visible').click();
    await type(page, 'one');
    await load();
    await type(page, 'two');
    await waitForEditorText(page, '/split', 'vonetwo');
  });

  test.for(['shortcut', 'click'])('after a %s, Search keeps its keys when a duplicate finishes', async (way) => {
    const { page, link } = await open(`/searching-${way}`);
    await type(page, '{Mod+Shift+F}');
    await getSearchField(page).waitFor();
    await type(page, '{Mod+Shift+E}');
    link.blackhole();
    await type(page, '{Mod+d}d\n');
    await (way === 'click' ? getSearchField(page).click() : type(page, '{Mod+Shift+F}'));
    await type(page, 'name');
    await link.heal();
    await getToast(page, 'Copied').waitFor();
    await type(page, ' x');
    expect(await getSearchField(page).inputValue()).toBe('name x');
  });

  test('the focus follows the commands that switch tabs, and leaves a hidden tree', async () => {
    const { page, app, expectValues } = await open('/switch');
    await getPathField(page).click();
    await type(page, '/b\n');
    await page.locator('[role=tree]:focus').waitFor();
    await type(page, '{Mod+b}1{Mod+PageUp}2{Alt+ArrowLeft}3{Alt+3}');
    await page.getByRole('tabpanel', { name: 'ACL' }).and(page.locator(':focus')).waitFor();
    expect(await page.getByRole('tree').count()).toBe(0);
    await captureScreenshotVariants(app, page, 'focus-hidden-tree');
    await type(page, '{Alt+1}4{Shift+F6}5{Mod+s}{F6}6{Mod+s}');
    await expectValues({ a: '26a', b: '1345b' });
    await type(page, '{Mod+k}/\n');
    await page.locator('.node-view [role=listbox]:focus').waitFor();
    await page.reload();
    await page.locator('.node-view').first().waitFor();
    expect(await page.getByRole('tree').count()).toBe(0);
    await page.locator('.rail [title$="B"]').click();
    await page.locator('[role=tree]:focus').waitFor();
    await type(page, '{Mod+b}{Mod+Shift+e}');
    await page.locator('[role=tree]:focus').waitFor();
  });

  test('a double click before the stat keeps only a leaf, and discarding an edit focuses the next editor', async () => {
    await suite.other.run("for name in ['leaf', 'parent/child']: zk.create(args + name, makepath=True)", '/early/b/');
    const { page, link, expectValues } = await open('/early');
    await getTreeRow(page, '/b').click();
    link.setLatency(400);
    await getTreeRow(page, '/b/leaf').dblclick();
    await getTreeRow(page, '/b/parent').dblclick();
    await getTreeRow(page, '/b/parent/child').waitFor();
    link.setLatency(0);
    await retryUntilPasses(async () => expect(await page.locator('.tab.preview').allInnerTexts()).toEqual(['parent']));
    await getTreeRow(page, '/b').click();
    await waitForEditorText(page, '/b', 'b');
    const tabs = page.locator('.editor-group .strip [role=tab]');
    expect(await tabs.allInnerTexts()).toEqual(['Overview', 'a', 'leaf', 'b']);

    await type(page, '{Mod+1}x');
    await tabs.last().click({ button: 'middle' });
    await page.getByRole('button', { name: 'Discard changes' }).click();
    await type(page, 'kept{Mod+s}');
    await expectValues({ leaf: 'kept', parent: '' }, '/b');
  });

  test('keys for a copy that fails are returned, and do not reach the original', async () => {
    const { page, app, link, expectValues } = await open('/failed');
    await suite.other.setAcl('/failed', [{ perms: 1, scheme: 'world', id: 'anyone' }]);
    link.blackhole();
    await type(page, '{Mod+d}c\n{Mod+1}mine{Mod+s}');
    await page.getByText('is entered when the tab has opened').waitFor();
    await captureScreenshotVariants(app, page, 'focus-waiting');
    await link.heal();
    await getToast(page, 'Nothing was copied').waitFor();
    await type(page, ' and more{Mod+s}');
    await page.getByText('what you type is not entered').waitFor();
    await captureScreenshotVariants(app, page, 'focus-failed');
    await type(page, '{F9}');
    await page.getByRole('dialog').getByRole('button', { name: 'Copy typed text' }).click();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('mine and more');
    await type(page, '{Escape}');
    await page.locator('.editor-group:focus').waitFor();
    await waitForEditorText(page, '/a', /^a$/);
    await expectValues({ a: 'a', b: 'b' });
  });

  test('Escape withdraws a rename on a stalled link, or says that it is too late', async () => {
    const { page, link, expectValues } = await open('/escape');
    link.blackhole();
    await type(page, '{F2}c\n{Escape}');
    await getToast(page, 'Nothing was written').waitFor();
    await link.heal();
    await type(page, '{Mod+d}\n');
    await expectValues({ a: 'a', 'a-copy': 'a', b: 'b' });

    await waitForEditorText(page, '/a-copy', 'a');
    await suite.other.set('/escape/b', 'only in the write');
    await getTreeRow(page, '/b').click();
    link.blackholeRepliesAfter('only in the write');
    await type(page, '{F2}c\n');
    await expectValues({ a: 'a', 'a-copy': 'a', c: 'only in the write' });
    await type(page, '{Escape}');
    await getToast(page, 'Too late to cancel').waitFor();
    await link.heal();
  });

  test('a newer copy replaces copied znodes, and a clipboard that cannot be read asks', async () => {
    const { page, expectValues } = await open('/clipboard');
    const pressOn = async (path: string, keys: string): Promise<void> => {
      await getTreeRow(page, path).click();
      await type(page, keys);
    };
    await type(page, '{Mod+x}');
    await page.locator('[data-cut]').waitFor();
    await getValueEditor(page, '/a').press('ControlOrMeta+c');
    await page.locator('[data-cut]').waitFor({ state: 'detached' });

    await pressOn('/a', '{Mod+c}');
    await page.evaluate(() => navigator.clipboard.writeText('from another application'));
    await pressOn('/b', '{Mod+v}');
    await getToast(page, 'no longer holds znodes').waitFor();

    await pressOn('/a', '{Mod+c}');
    await page.evaluate(() => {
      navigator.clipboard.readText = () => {
        Reflect.deleteProperty(navigator.clipboard, 'readText');
        return Promise.reject(new Error('denied'));
      };
    });
    await pressOn('/b', '{Mod+v}');
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
    await expectValues({}, '/b');
    await pressOn('/b', '{Mod+v}{Mod+1}new {Mod+s}');
    await expectValues({ a: 'new a' }, '/b');
  });
});
