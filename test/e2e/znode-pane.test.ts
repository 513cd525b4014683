/** Tests that one pane shows all znodes of a group in turn, without a blank frame and without mixing their state. */

import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  getEditedBadge,
  getTreeRow,
  getValueEditor,
  getZnodeDetailPane,
  navigateToNode,
  readEditorText,
  retryUntilPasses,
  runPaletteCommand,
  saveNodeValue,
  selectNodeTab,
  waitForEditorText,
} from './support/workbench.ts';

const LAPTOP = { width: 1366, height: 768 };
const LEAVES = 12;
const WRITE_AND_ADMIN = 18;
const ALL_PERMISSIONS = 31;

interface Frame {
  readonly path: string;
  /** The first line of the editor, or the text that replaces it. */
  readonly content: string;
  readonly dataLength: string;
  /** The positions of the pane's parts. */
  readonly layout: string;
}

interface Recording {
  readonly frames: Frame[];
  /** The distinct elements that have been the header, the inspector or the editor's container. */
  readonly elements: Set<Element>;
  maxEditors: number;
}

/** Runs in the page, and records what each frame paints. */
function startRecording(): void {
  const recording: Recording = { frames: [], elements: new Set(), maxEditors: 0 };
  Object.assign(window, { recording });
  const find = (selector: string) => document.querySelector<HTMLElement>(`.node-view ${selector}`);
  // The rendered text has dots in place of a masked secret.
  const read = (selector: string) => find(selector)?.innerText.replaceAll('\u00a0', ' ').trim() ?? '';
  const probe = document.body.appendChild(document.createElement('div'));
  probe.style.cssText = 'position: fixed; height: 1px';
  // A resize observer runs after all animation frame callbacks, in which Monaco renders, and before the paint.
  new ResizeObserver(() => {
    const parts = ['.node-header', '.tabs > .bar', '.view-footer', '.inspector', '.sections > :nth-child(2) h3'];
    const isEditorVisible = (find('.monaco-editor')?.clientHeight ?? 0) > 100;
    recording.frames.push({
      path: read('h2'),
      content: read('.waiting') + (isEditorVisible ? read('.view-line') : ''),
      dataLength: read('.stat tr:nth-child(10) .selectable'),
      layout: JSON.stringify(parts.map((part) => find(part)?.getBoundingClientRect())),
    });
    for (const part of ['.node-header', '.inspector', '.monaco-host']) recording.elements.add(find(part) ?? probe);
    recording.maxEditors = Math.max(recording.maxEditors, document.querySelectorAll('.monaco-editor').length);
    requestAnimationFrame(() => (probe.style.width = `${(recording.frames.length % 2) + 1}px`));
  }).observe(probe);
}

const readRecording = (page: Page) =>
  page.evaluate(() => {
    const { frames, elements, maxEditors } = (window as unknown as { recording: Recording }).recording;
    return { frames, elements: elements.size, maxEditors };
  });

const getTab = (page: Page, path: string) => page.locator(`.tab-bar [role=tab][title^="${path}"]`);

async function typeAtEnd(page: Page, path: string, text: string): Promise<void> {
  await getValueEditor(page, path).focus();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.insertText(text);
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'the znode pane', () => {
  const suite = setUpBrowserSuite();
  const read = async (path: string) => String((await suite.other.get(path)).data);
  const leaves = Array.from({ length: LEAVES }, (_, n) => `/leaves/leaf-${n}`);
  // Every second value is too large to be read ahead. No two have the same length.
  const values = new Map(leaves.map((path, n) => [path, `value of ${path}\n${'x'.repeat(n + (n % 2) * 1_100)}`]));
  beforeAll(async () => {
    await suite.other.create('/leaves');
    for (const [path, value] of values) await suite.other.create(path, value);
    await suite.other.create('/lines', Array.from({ length: 300 }, (_, n) => `line ${n + 1}`).join('\n'));
    await suite.other.create('/large', 'a line of a large value\n'.repeat(10_000));
    for (const name of ['first', 'second']) await suite.other.create(`/${name}`, name);
    for (const name of ['a', 'b']) await suite.other.create(`/secret-${name}`, `password=hunter-${name}`);
  });

  test('every frame shows the value of its own path or says that it is loading, and nothing moves', async () => {
    const proxy = await startFaultProxy({ port: suite.server.clientPort });
    onTestFinished(() => proxy.close());
    const { app, page } = await suite.open(`127.0.0.1:${proxy.port}`, {}, LAPTOP);
    const show = async (path: string): Promise<void> => {
      await getTreeRow(page, path).click();
      await waitForEditorText(page, path, `value of ${path}\n`);
    };
    await navigateToNode(page, '/leaves/leaf-0');
    await show('/leaves/leaf-0');
    await page.evaluate(startRecording);
    proxy.setLatency(100);
    for (const path of [...leaves.slice(1, 5), ...leaves.slice(0, 3)]) await show(path);
    // Repeating `down` holds the key. Separate presses open each row on the way.
    for (let n = 0; n < 4; n++) await page.keyboard.down('ArrowDown');
    await page.keyboard.up('ArrowDown');
    for (let n = 0; n < 4; n++) await page.keyboard.press('ArrowDown');
    await waitForEditorText(page, '/leaves/leaf-10', 'value of /leaves/leaf-10');

    const { frames, elements, maxEditors } = await readRecording(page);
    const isLoading = ({ content, dataLength }: Frame): boolean => content === 'Loading…' && dataLength === '';
    const isCorrect = ({ path, content, dataLength }: Frame): boolean =>
      content === `value of ${path}` && dataLength === values.get(path)?.length.toLocaleString('en');
    expect(frames.filter((frame) => !isLoading(frame) && !isCorrect(frame))).toEqual([]);
    expect(frames.some(isLoading)).toBe(true);
    expect(new Set(frames.filter(isCorrect).map(({ path }) => path)).size).toBeGreaterThanOrEqual(5);
    expect([...new Set(frames.map(({ layout }) => layout))]).toHaveLength(1);
    expect({ elements, maxEditors }).toEqual({ elements: 3, maxEditors: 1 });

    proxy.blackhole('toClient');
    await getTreeRow(page, '/large').click();
    await getZnodeDetailPane(page, '/large').locator('.waiting').waitFor();
    await captureScreenshotVariants(app, page, 'znode-loading');
  });

  test('notices, explanations and tools that differ between znodes do not move the text, at any width', async () => {
    await suite.other.create('/empty', '');
    await suite.other.create('/gzip', gzipSync('compressed text'));
    await suite.other.create('/ephemeral', '{"port":8080}', { ephemeral: true });
    const longPath = `/${'a-long-name-'.repeat(20)}end`;
    await suite.other.create(longPath, 'text');
    const { page } = await suite.openShared(undefined, {}, LAPTOP);
    const extras = {
      '/first': '.view-line',
      [longPath]: '.view-line',
      '/empty': '.note-bar',
      '/secret-a': '.view-footer .secrets',
      '/gzip': '.layer-bar',
      '/ephemeral': '.status-line .link',
      '/zookeeper/config': '[role=note]',
    };
    const sizes = [LAPTOP, { width: 1100, height: 1200 }, { width: 840, height: 768 }];
    const layouts = new Map<string, string[]>();
    for (const [path, extra] of Object.entries(extras)) {
      await navigateToNode(page, path);
      const pane = getZnodeDetailPane(page, path);
      await pane.locator(extra).waitFor();
      const layout: string[] = [];
      for (const size of sizes) {
        await page.setViewportSize(size);
        for (const part of ['.tabs > .bar', '.monaco-host', '.view-footer', '.inspector'])
          layout.push(`${size.width} ${part} ${(await pane.locator(part).boundingBox())?.y}`);
      }
      layouts.set(path, layout);
      await page.setViewportSize(LAPTOP);
    }
    for (const [path, layout] of layouts) expect(layout, path).toEqual(layouts.get('/first'));
  });

  test('a conflict or a deletion does not move the text that the user is editing', async () => {
    await suite.other.create('/contested', 'mine');
    const { app, page } = await suite.openShared(undefined, {}, LAPTOP);
    await navigateToNode(page, '/contested');
    await waitForEditorText(page, '/contested', 'mine');
    await typeAtEnd(page, '/contested', ' edited');
    const pane = getZnodeDetailPane(page, '/contested');
    const readTop = async () => (await pane.locator('.monaco-host').boundingBox())?.y;
    const top = await readTop();
    await suite.other.set('/contested', 'theirs');
    await pane.locator('.note-bar.warning').waitFor();
    expect(await readTop()).toBe(top);
    await captureScreenshotVariants(app, page, 'znode-conflict');
    await suite.other.delete('/contested');
    await pane.locator('.note-bar.error').waitFor();
    expect(await readTop()).toBe(top);
  });

  test('a narrow group folds the inspector to a line, and has the header’s actions in its menu', async () => {
    const { app, page } = await suite.openShared(undefined, {}, LAPTOP);
    await navigateToNode(page, '/first');
    await getTab(page, '/first').dblclick();
    await navigateToNode(page, '/lines');
    const pane = getZnodeDetailPane(page, '/lines');
    const toolbar = pane.getByRole('group', { name: 'Znode toolbar' });
    const readButtons = async () => (await toolbar.getByRole('button').allInnerTexts()).filter((text) => text !== '');
    expect(await readButtons()).toEqual(['Watch', 'Snapshot', 'Save']);
    await runPaletteCommand(page, 'Split');
    const fold = pane.getByRole('button', { name: /^Stat and ACL mZxid 0x\w+ · world:anyone cdrwa$/ });
    await fold.waitFor();
    expect((await pane.locator('.inspector').boundingBox())?.height).toBeLessThan(30);
    expect(await readButtons()).toEqual(['Save']);
    await captureScreenshotVariants(app, page, 'znode-split');

    await fold.click();
    await pane.getByRole('rowheader', { name: 'cZxid' }).waitFor();
    await toolbar.getByRole('button', { name: 'More znode actions' }).click();
    const items = await page.getByRole('menuitem').allInnerTexts();
    expect([items[0], items.at(-1)]).toEqual(['New child…', 'More']);
    expect(items).toEqual(expect.arrayContaining(['Watch', 'Take snapshot']));
    await captureScreenshotVariants(app, page, 'znode-split-unfolded');
  });

  test('the arrow keys move between the sub-tabs, and Enter selects one', async () => {
    const { page } = await suite.openShared(undefined, {}, LAPTOP);
    await navigateToNode(page, '/first');
    const pane = getZnodeDetailPane(page, '/first');
    await pane.getByRole('tab', { name: 'Data' }).focus();
    for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowRight', 'ArrowRight']) await page.keyboard.press(key);
    expect(await pane.getByRole('tab', { selected: true }).innerText()).toBe('Data');
    await page.keyboard.press('Enter');
    await pane.getByRole('tabpanel', { name: 'ACL' }).waitFor();
  });

  test('the draft, undo stack, cursor and scroll position stay with their znode, also in the other group', async () => {
    const { page } = await suite.openShared(undefined, {}, LAPTOP);
    await navigateToNode(page, '/lines');
    await waitForEditorText(page, '/lines', 'line 1\n');
    await typeAtEnd(page, '/lines', ' edited');
    await navigateToNode(page, '/first');
    await waitForEditorText(page, '/first', /^first$/);
    await getValueEditor(page, '/first').focus();
    await page.keyboard.press('ControlOrMeta+z');
    expect(await readEditorText(page, '/first')).toBe('first');
    await selectNodeTab(page, 'ACL');

    await getTab(page, '/lines').click();
    await waitForEditorText(page, '/lines', /line 300 edited$/);
    await getValueEditor(page, '/lines').focus();
    await page.keyboard.insertText('!');
    await waitForEditorText(page, '/lines', /line 300 edited!$/);
    await runPaletteCommand(page, 'Split');
    await page.locator('[data-side=right] .monaco-editor').waitFor();
    await getZnodeDetailPane(page, '/first').getByRole('tab', { name: 'ACL', selected: true }).waitFor();
    await retryUntilPasses(async () => {
      await getValueEditor(page, '/lines').press('ControlOrMeta+z');
      expect(await readEditorText(page, '/lines')).toMatch(/line 300$/);
    });
    await getEditedBadge(page, '/lines').waitFor({ state: 'detached' });
  });

  test('an edit that is still pending stays with its znode, and keys typed after a click on a tab go to that tab', async () => {
    const { page } = await suite.openShared(undefined, {}, LAPTOP);
    await navigateToNode(page, '/second');
    await getTab(page, '/second').dblclick();
    await navigateToNode(page, '/large');
    await waitForEditorText(page, '/large', 'a line of a large value');
    await getTab(page, '/large').dblclick();
    await getValueEditor(page, '/large').focus();
    // The edit and the switch happen in one task, so the edit of the large text has not been reported yet.
    await page.evaluate(() => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', 'pending ');
      document.activeElement?.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
      document.querySelector<HTMLElement>('.tab-bar [title="/second"]')?.click();
    });
    await waitForEditorText(page, '/second', /^second$/);
    await page.keyboard.type('typed');
    await waitForEditorText(page, '/second', /^typedsecond$/);

    await getTab(page, '/large').click();
    await saveNodeValue(page, '/large');
    expect((await read('/large')).slice(0, 14)).toBe('pending a line');
    expect(await read('/second')).toBe('second');
  });

  test('undo does not bring back the value from before a znode was unreadable', async () => {
    const setPermissions = (perms: number) => suite.other.setAcl('/hidden', [{ perms, scheme: 'world', id: 'anyone' }]);
    await suite.other.create('/hidden', 'old');
    const { page } = await suite.openShared(undefined, {}, LAPTOP);
    await navigateToNode(page, '/hidden');
    await waitForEditorText(page, '/hidden', 'old');
    await setPermissions(WRITE_AND_ADMIN);
    await page.getByText('No permission to read the data').waitFor();
    await suite.other.set('/hidden', 'new');
    await setPermissions(ALL_PERMISSIONS);
    await waitForEditorText(page, '/hidden', 'new');
    await getValueEditor(page, '/hidden').press('ControlOrMeta+z');
    await page.keyboard.type('!');
    await waitForEditorText(page, '/hidden', '!');
    expect(await readEditorText(page, '/hidden')).toContain('new');
  });

  test('Ctrl+K in the editor goes to a path, and does not edit the value', async () => {
    const { page } = await suite.openShared(undefined, {}, LAPTOP);
    await navigateToNode(page, '/first');
    await getValueEditor(page, '/first').press('ControlOrMeta+k');
    await page.keyboard.type('/second\n');
    await waitForEditorText(page, '/second', /^second$/);
    expect(await getTab(page, '/first').count()).toBe(0);
  });

  test('revealed secrets and an open menu do not carry over to the next znode', async () => {
    const { page } = await suite.openShared(undefined, {}, LAPTOP);
    await navigateToNode(page, '/secret-b');
    await getTab(page, '/secret-b').dblclick();
    await navigateToNode(page, '/secret-a');
    await page.getByRole('button', { name: 'Show secrets' }).click();
    await waitForEditorText(page, '/secret-a', 'hunter-a');
    await getZnodeDetailPane(page, '/secret-a').locator('.node-header [aria-haspopup]:visible').last().click();
    await page.getByRole('menu').waitFor();
    for (const path of ['/secret-b', '/secret-a']) {
      await getTab(page, path).dispatchEvent('click');
      await getZnodeDetailPane(page, path).getByRole('button', { name: 'Show secrets' }).waitFor();
      expect(await page.getByRole('menu').count()).toBe(0);
      await retryUntilPasses(async () => expect(await readEditorText(page, path)).toContain('••'));
    }
  });

  test('a secret of a product at an unusual path is masked from its first frame', async () => {
    const names = ['', '/brokers', '/brokers/ids', '/brokers/topics', '/admin', '/config', '/config/users'];
    for (const name of names) await suite.other.create(`/events${name}`, '');
    await suite.other.create('/events/controller_epoch', '1');
    const path = '/events/config/users/ann';
    await suite.other.create(path, 'hunter');
    const proxy = await startFaultProxy({ port: suite.server.clientPort });
    onTestFinished(() => proxy.close());
    const { page } = await suite.open(`127.0.0.1:${proxy.port}`, {}, LAPTOP);
    await navigateToNode(page, '/first');
    await waitForEditorText(page, '/first', 'first');
    await page.evaluate(startRecording);
    proxy.setLatency(100);
    await navigateToNode(page, path);
    await getZnodeDetailPane(page, path).getByText('SCRAM credentials of user ann').waitFor();
    expect(await readEditorText(page, path)).toContain('••');
    expect((await readRecording(page)).frames.filter(({ content }) => content.includes('hunter'))).toEqual([]);
  });
});
