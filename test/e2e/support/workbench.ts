/**
 * Locators and user actions for browser tests: tree rows, tabs, the editor, dialogs and panels. They find elements by
 * ARIA role and name.
 */

import { setTimeout as delay } from 'node:timers/promises';
import type { Locator, Page } from 'playwright-core';
import { expect, vi } from 'vitest';

const MAX_BACKOFF_MS = 250;

/** Retries a check until it passes. Use it for conditions that Playwright's own waiting does not cover. */
export function retryUntilPasses<T>(check: () => T | Promise<T>, timeout = 15_000): Promise<T> {
  const startMs = Date.now();
  const checkOrBackOff = async (): Promise<T> => {
    try {
      return await check();
    } catch (error) {
      // Most checks search the whole page, which takes CPU time from the app that the test is waiting for.
      await delay(Math.min(MAX_BACKOFF_MS, (Date.now() - startMs) / 5));
      throw error;
    }
  };
  return vi.waitFor(checkOrBackOff, { timeout, interval: 40 });
}

export interface ConnectionFormValues {
  readonly name: string;
  readonly connectString: string;
  readonly user?: string;
  readonly password?: string;
  readonly readOnly?: boolean;
  readonly environment?: 'Production' | 'Staging' | 'Development' | 'Local';
  readonly sessionTimeoutMs?: number;
}

/** Opens the connection dialog and fills it in. */
export async function fillConnectionDialog(page: Page, values: ConnectionFormValues): Promise<Locator> {
  await page.getByRole('button', { name: 'New connection' }).first().click();
  const dialog = page.getByRole('dialog', { name: 'New connection' });
  await dialog.getByLabel('Name', { exact: true }).fill(values.name);
  await dialog.getByLabel('Connection string', { exact: true }).fill(values.connectString);
  if (values.environment !== undefined) await dialog.getByRole('radio', { name: values.environment }).click();
  if (values.readOnly === true) await dialog.getByRole('checkbox', { name: 'Read-only' }).click();
  if (values.user !== undefined) {
    await dialog.getByRole('radio', { name: 'Digest' }).click();
    await dialog.getByLabel('User').fill(values.user);
    await dialog.getByLabel('Password').fill(values.password ?? '');
  }
  if (values.sessionTimeoutMs !== undefined) {
    await dialog.getByRole('button', { name: 'Advanced' }).click();
    await dialog.getByLabel('Session timeout (ms)').fill(String(values.sessionTimeoutMs));
  }
  return dialog;
}

/** Creates a connection through the dialog and opens it. */
export async function createAndOpenConnection(page: Page, values: ConnectionFormValues): Promise<void> {
  const dialog = await fillConnectionDialog(page, values);
  await dialog.getByRole('button', { name: 'Save and connect' }).click();
  await dialog.waitFor({ state: 'detached' });
  await page
    .getByRole('tablist', { name: 'Open connections' })
    .getByRole('tab', { name: values.name, selected: true })
    .waitFor();
}

/** Locates the status line at the bottom of the window, which shows the session state. */
export const getStatusLine = (page: Page, includeHidden = false): Locator =>
  page.getByRole('region', { name: 'Connection status', includeHidden });

/** Locates the tab of an open connection, even behind a dialog. */
export const getConnectionTab = (page: Page, name: string): Locator =>
  page
    .getByRole('tablist', { name: 'Open connections', includeHidden: true })
    .getByRole('tab', { name, includeHidden: true });

export async function runPaletteCommand(page: Page, name: string): Promise<void> {
  await page.keyboard.press('F1');
  await page.keyboard.insertText(name);
  await page.getByRole('option', { name }).first().click();
}

export async function waitUntilConnected(page: Page): Promise<void> {
  await getStatusLine(page).getByRole('status').getByText('Connected', { exact: true }).waitFor();
}

/** Returns the session id that the status line shows. */
export async function readDisplayedSessionId(page: Page): Promise<string> {
  return (await getStatusLine(page).getByRole('button', { name: /^0x/ }).textContent()) ?? '';
}

export const getTreeWidget = (page: Page): Locator => page.getByRole('tree');

/**
 * Locates a znode's row in the tree by its full path. An open dialog hides all rows from the accessibility tree, so
 * this locator also matches hidden rows. As a result, Playwright's state `detached` means that the row was really
 * removed.
 */
export function getTreeRow(page: Page, path: string): Locator {
  return page.getByRole('treeitem', { includeHidden: true }).and(page.locator(`[data-key="${path}"]`));
}

/** Locates the row that replaces a znode's children when there are none, too many, or they cannot be read. */
export function getChildrenPlaceholderRow(page: Page, path: string): Locator {
  return page.getByRole('treeitem').and(page.locator(`[data-key="${path}//note"]`));
}

export async function expandTreeRow(page: Page, path: string): Promise<void> {
  const row = getTreeRow(page, path).and(page.locator('[aria-expanded]'));
  // A click on the open znode would collapse it.
  if ((await row.getAttribute('aria-expanded')) === 'true' && (await row.getAttribute('aria-selected')) === 'true')
    return getTreeWidget(page).focus();
  await row.click();
  await page.locator(`[data-key="${path}"][aria-expanded="true"]`).waitFor();
}

/** Opens an entry of the rail's Apps menu. */
export async function openApplication(page: Page, name: string): Promise<void> {
  await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Apps' }).click();
  await page.getByRole('menuitem', { name }).click();
}

/** Opens the context menu of a znode's row and clicks a command. */
export async function clickTreeRowMenuItem(page: Page, path: string, command: string): Promise<void> {
  await getTreeRow(page, path).click({ button: 'right' });
  await (await revealMenuItem(page, command)).click();
}

/** Locates an item of the open menu. If the item is in a submenu, that submenu is opened. */
export async function revealMenuItem(page: Page, name: string): Promise<Locator> {
  const menu = page.getByRole('menu').first();
  const item = page.getByRole('menuitem', { name });
  await menu.getByRole('menuitem').first().waitFor();
  for (const trigger of await menu.locator('[aria-haspopup="menu"]').all()) {
    if ((await item.count()) > 0) break;
    await trigger.press('ArrowRight');
    await page.getByRole('menu', { name: (await trigger.textContent())?.trim() ?? '', exact: true }).waitFor();
  }
  return item;
}

/** Opens the Search view's menu, and locates its item that deletes all matches. */
export async function revealDeleteMatches(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: 'Actions for all matches' }).click();
  return page.getByRole('menuitem', { name: 'Delete matches…' });
}

/** Locates the title bar's field for paths and commands. */
export const getPathField = (page: Page): Locator =>
  page.getByRole('navigation', { name: 'Path' }).getByRole('combobox');

/** Opens a znode by typing its path into the title bar's field. */
export async function navigateToNode(page: Page, path: string): Promise<void> {
  // The field exists before a connection is shown, but then has another name and accepts only commands.
  const bar = getPathField(page).and(page.getByRole('combobox', { name: 'Go to path' }));
  await bar.fill(path);
  await bar.press('Enter');
  await getZnodeDetailPane(page, path).waitFor();
}

/** Locates the pane that shows the details of an open znode. */
export const getZnodeDetailPane = (page: Page, path: string): Locator =>
  page.getByRole('region', { name: `Znode ${path}`, exact: true });

/** Selects a tab of the open znode, such as Data, Children or ACL. */
export async function selectNodeTab(page: Page, name: string): Promise<void> {
  await page.getByRole('tablist', { name: 'Znode tabs' }).getByRole('tab', { name }).click();
}

export const getValueEditor = (page: Page, path: string): Locator =>
  page.getByRole('textbox', { name: `Data of ${path}`, exact: true });

/**
 * Returns the text in a znode's editor. It works only for small values, because Monaco renders only the visible lines.
 */
export async function readEditorText(page: Page, path: string): Promise<string> {
  const lines = getZnodeDetailPane(page, path).locator('.view-lines .view-line');
  const positionedLines = await lines.evaluateAll((all) =>
    // Skip the hidden editor that holds the same value in another layout.
    all
      .filter((line) => (line as HTMLElement).offsetParent !== null)
      .map((line) => ({
        top: parseFloat((line as HTMLElement).style.top),
        text: Array.from(line.querySelectorAll(':scope > span > span'), (part) =>
          part.matches('.secret-mask') ? '••••••' : part.textContent,
        )
          .join('')
          .replace(/•{7,}/g, '••••••'),
      })),
  );
  return positionedLines
    .sort((a, b) => a.top - b.top)
    .map(({ text }) => text.replaceAll('\u00a0', ' '))
    .join('\n');
}

export async function waitForEditorText(
  page: Page,
  path: string,
  text: string | RegExp,
  timeout?: number,
): Promise<void> {
  const field = getZnodeDetailPane(page, path).getByRole('textbox', { name: `Data of ${path}` });
  await field.waitFor({ state: 'attached' });
  await retryUntilPasses(async () => {
    const visibleText = await readEditorText(page, path);
    if (typeof text === 'string') expect(visibleText).toContain(text);
    else expect(visibleText).toMatch(text);
  }, timeout);
}

/** Double-clicks the first occurrence of a text in the editor, which selects the word there. */
export async function doubleClickEditorText(within: Locator, text: string): Promise<void> {
  const line = within.locator('.view-line', { hasText: text }).first();
  await line.waitFor();
  // Monaco replaces the element when it colours a line, so it is found and measured in one step.
  const position = await within.evaluate((container, wanted) => {
    const findOffset = ({ textContent }: Element): number => textContent.replaceAll('\u00a0', ' ').indexOf(wanted);
    const element = [...container.querySelectorAll('.view-line')].find((each) => findOffset(each) >= 0)!;
    let offset = findOffset(element);
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    while (offset >= (walker.nextNode() as Text).length) offset -= (walker.currentNode as Text).length;
    const range = new Range();
    range.setStart(walker.currentNode, offset);
    range.setEnd(walker.currentNode, offset + 1);
    return { x: range.getBoundingClientRect().right - element.getBoundingClientRect().left - 1, y: 8 };
  }, text);
  await line.dblclick({ position });
}

/** Replaces the text in a znode's editor by pasting, because the editor may alter text that is typed. */
export async function pasteIntoEditor(page: Page, path: string, text: string): Promise<void> {
  await page.evaluate((what) => navigator.clipboard.writeText(what), text);
  await getValueEditor(page, path).focus();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('ControlOrMeta+v');
}

export const getSaveButton = (page: Page, path: string): Locator =>
  getZnodeDetailPane(page, path).getByRole('button', { name: 'Save', exact: true });

/** Clicks Save, and waits until the save is confirmed. */
export async function saveNodeValue(page: Page, path: string): Promise<void> {
  await getSaveButton(page, path).click();
  await getEditedBadge(page, path).waitFor({ state: 'detached' });
  await getToast(page, `Saved ${path}`).last().waitFor();
}

/** Locates the "Unsaved changes" label in the status line of a znode. */
export const getEditedBadge = (page: Page, path: string): Locator =>
  getZnodeDetailPane(page, path).getByText('Unsaved changes', { exact: true });

export const getToast = (page: Page, text: string | RegExp): Locator =>
  page.getByRole('list', { name: 'Notifications' }).getByText(text);

/** Opens one of the panels at the bottom of the window, and returns its locator. */
export async function openBottomPanel(page: Page, name: 'Console' | 'Watch events' | 'Requests'): Promise<Locator> {
  const panelRegion = page.getByRole('region', { name: 'Panel' });
  await panelRegion.getByRole('tab', { name }).click();
  return panelRegion;
}

/** Selects an option of the Select component with the given label. */
export async function selectDropdownOption(within: Page | Locator, label: string, value: string): Promise<void> {
  const trigger = within.getByRole('combobox', { name: label });
  await trigger.click();
  const page = 'page' in within ? within.page() : within;
  await page.getByRole('option', { name: value, exact: true }).click();
}

/** Locates the bold start of a view's status line, such as "2 locks held". */
export const getViewSummary = (within: Page | Locator, text: string | RegExp): Locator =>
  within.locator('.view-summary').filter({ hasText: text });
