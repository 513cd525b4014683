/** The user's actions that copy, move or rename znodes in the tree, and Ctrl+Z. */

import { posix } from 'node:path';
import { Perms } from '#core/model/acl.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { ZNODE_NAMES, type ModelAction, type ModelActions } from './action.ts';
import { getRowSelector, isReachable, revealRow, selectRow } from './browse-actions.ts';
import type { WindowDriver } from './driver.ts';
import { permits, toKey } from './model.ts';

const MAX_ZNODES = 16;

type Mapping = readonly [from: string, to: string];

function expectCopy({ model }: WindowDriver, from: string, to: string): void {
  for (const old of model.listSubtree(from))
    model.expectCreate(to + old.slice(from.length), model.expected.get(old)!.data);
}

/** Updates the model after a finished move. Drafts follow on the connection that made the move. */
async function expectMove(driver: WindowDriver, from: string, to: string): Promise<void> {
  const { model } = driver;
  const { connection } = driver.shown;
  const paths = model.listSubtree(from);
  expectCopy(driver, from, to);
  model.expectDelete(from);
  await driver.retry(async () => {
    await driver.readServer();
    return model.server.has(from) ? [`writes: ${from} was not moved`] : [];
  });
  for (const path of paths) {
    const target = { connection, path: to + path.slice(from.length) };
    const editor = model.editors.get(toKey({ connection, path }));
    if (model.draftOf(target) !== null) model.getEditor(target).canUndo = false;
    else if (editor?.draft != null) {
      const { data, stat } = model.server.get(target.path)!;
      const base = data === editor.base.data ? { data, mzxid: stat.mzxid } : editor.base;
      const history = new Set([...editor.history, ...(model.editors.get(toKey(target))?.history ?? [])]);
      model.editors.delete(toKey(editor));
      model.editors.set(toKey(target), { ...editor, ...target, base, history, canUndo: false });
    }
  }
  await driver.waitUntil('the tabs have followed', () =>
    driver.shown.tabs.every(
      (tab) => tab.connection !== connection || !paths.includes(tab.path) || model.draftOf(tab) !== null,
    ),
  );
}

/** Uses the keyboard, because the buttons move while the preview loads. */
async function closePreview(driver: WindowDriver, verb: string, button: string): Promise<void> {
  const findButton = (text: string) =>
    driver.page.locator(':is([role=dialog] footer, .review-footer) button:enabled', { hasText: text });
  await findButton(verb).waitFor();
  await findButton(button).press('Enter');
  await driver.page.locator('.review').waitFor({ state: 'detached' });
  await driver.waitUntil('the preview has closed', () => driver.shown.dialog === '');
}

async function confirmJob(driver: WindowDriver, verb: string): Promise<void> {
  await closePreview(driver, verb, verb);
  // A slow job opens its own tab.
  const jobTab = driver.page.getByRole('tab', { name: new RegExp(`^${verb}`) });
  if ((await jobTab.count()) > 0) await jobTab.click({ button: 'middle' });
}

const toTarget = (parent: string, path: string): string => posix.join(parent, posix.basename(path));

function canTransfer(driver: WindowDriver, verb: string, path: string, to: string): boolean {
  const { model } = driver;
  const parent = posix.dirname(to);
  const subtree = model.listSubtree(path);
  if (verb === 'Copy' && model.expected.size + subtree.length > MAX_ZNODES) return false;
  // The copy of an emptied parent loses its counter, and so opens the review. `interop/transfer/hazards` tests that.
  const isEmptied = (each: string): boolean => {
    const stat = model.server.get(each)?.stat;
    return stat?.numChildren === 0 && stat.cversion > 0;
  };
  if (verb === 'Copy' && subtree.some(isEmptied)) return false;
  if (isInSubtree(parent, path) || model.server.has(to)) return false;
  const isOpen = (each: string): boolean => model.canRead(each) && permits(model.server.get(each), Perms.ADMIN);
  return isReachable(driver, path) && isReachable(driver, parent) && [parent, ...subtree].every(isOpen);
}

/** Checks a write that has been started, and undoes it with one Ctrl+Z if `ending` says so. */
async function finishTransfer(driver: WindowDriver, verb: string, mappings: Mapping[], ending: string): Promise<void> {
  for (const [from, to] of mappings) {
    if (verb === 'Copy') expectCopy(driver, from, to);
    else await expectMove(driver, from, to);
  }
  await driver.waitUntil('the result is open', () => mappings.some(([, to]) => driver.focused?.path === to));
  for (const [, to] of mappings)
    await driver.page.locator(`${getRowSelector(driver, to)}[aria-selected=true]`).waitFor();
  await driver.page.locator('[role=tree]:focus').waitFor();
  if (ending !== 'undo') return;
  await driver.settle();
  await driver.page.keyboard.press('ControlOrMeta+z');
  await confirmJob(driver, 'Undo');
  for (const [from, to] of mappings) {
    if (verb === 'Copy') driver.model.expectDelete(to);
    else await expectMove(driver, to, from);
  }
}

/** Answers the question of a move or a drag with the keyboard. Returns whether the transfer was confirmed. */
async function answerQuestion(driver: WindowDriver, verb: string, ending: string): Promise<boolean> {
  await driver.page.locator('[role=dialog] button:focus', { hasText: verb }).waitFor();
  await driver.page.keyboard.press(ending === 'cancel' ? 'Escape' : 'Enter');
  await driver.waitUntil('the question has closed', () => driver.shown.dialog === '');
  return ending !== 'cancel';
}

type Gesture = (driver: WindowDriver, isCopy: boolean, path: string, parent: string) => Promise<void>;

const ENDINGS = ['cancel', 'confirm', 'undo'];

const createTransferAction = (isDragged: boolean, perform: Gesture): ModelAction => ({
  weight: 4,
  choose: ({ model, focused }, pick) => [
    pick(['Copy', 'Move']),
    pick([focused?.path ?? '', pick(model.listSubtree('/'))]),
    pick(model.listSubtree('/')),
    pick(ENDINGS),
  ],
  canRun: (driver, verb, path, parent) => canTransfer(driver, verb, path, toTarget(parent, path)),
  async run(driver, verb, path, parent, ending) {
    await perform(driver, verb === 'Copy', path, parent);
    if ((isDragged || verb === 'Move') && !(await answerQuestion(driver, verb, ending))) return;
    await finishTransfer(driver, verb, [[path, toTarget(parent, path)]], ending);
  },
});

/** With the ending `taken`, another client creates the typed name first. Enter must then write nothing. */
const createNamingAction = (verb: string, key: string): ModelAction => ({
  weight: 3,
  choose: ({ model }, pick) => [pick(model.listSubtree('/')), pick(ZNODE_NAMES), pick([...ENDINGS, 'taken'])],
  canRun: (driver, path, name) => path !== '/' && canTransfer(driver, verb, path, posix.join(path, '..', name)),
  async run(driver, path, name, ending) {
    const { page } = driver;
    const to = posix.join(path, '..', name);
    await selectRow(driver, path);
    await page.keyboard.press(key);
    await page.locator('.name-field input:focus').waitFor();
    await page.keyboard.insertText(name);
    if (ending === 'taken') await driver.create(to, `release-${driver.model.nextSerial()}`);
    if (ending !== 'cancel') await page.keyboard.press('Enter');
    if (ending === 'taken') await page.locator('.name-field', { hasText: 'already exists' }).waitFor();
    if (ending === 'taken' || ending === 'cancel') await page.keyboard.press('Escape');
    else await finishTransfer(driver, verb, [[path, to]], ending);
    await page.locator('.name-field').waitFor({ state: 'detached' });
  },
});

async function paste(driver: WindowDriver, isCopy: boolean, path: string, parent: string): Promise<void> {
  await selectRow(driver, path);
  await driver.page.keyboard.press(isCopy ? 'ControlOrMeta+c' : 'ControlOrMeta+x');
  await driver.settle();
  await selectRow(driver, parent);
  await driver.page.keyboard.press('ControlOrMeta+v');
}

/** Moves the pointer until it is on a row that matches `state`, because rows can shift below it. */
function pointAt(driver: WindowDriver, path: string, state: string): Promise<void> {
  const selector = getRowSelector(driver, path);
  return driver.retry(async () => {
    await driver.callProbe('scrollToRow', selector);
    const point = await driver.callProbe('locate', { selector });
    if (point !== null) await driver.page.mouse.move(point.x, point.y);
    return (await driver.page.locator(selector + state).count()) > 0 ? [] : [`action: cannot point at ${path}`];
  });
}

export const TRANSFER_ACTIONS: ModelActions = {
  duplicate: createNamingAction('Copy', 'ControlOrMeta+d'),
  rename: createNamingAction('Move', 'F2'),
  /** Cuts two znodes, which may have different parents, and pastes them as one operation. */
  pasteTwo: {
    weight: 6,
    choose: ({ model }, pick) => [pick(ENDINGS), ...[0, 1, 1].map((skip) => pick(model.listSubtree('/').slice(skip)))],
    canRun: (driver, _ending, parent, first, second) =>
      posix.basename(first) !== posix.basename(second) &&
      !isInSubtree(first, second) &&
      !isInSubtree(second, first) &&
      [first, second].every((path) => canTransfer(driver, 'Move', path, toTarget(parent, path))),
    async run(driver, ending, parent, first, second) {
      await selectRow(driver, first);
      await driver.settle();
      await revealRow(driver, second);
      // Expanding an ancestor has moved the cursor, and the selection starts at the cursor.
      await selectRow(driver, first);
      await driver.settle();
      await driver.page.keyboard.down('ControlOrMeta');
      await driver.click({ selector: `${getRowSelector(driver, second)} .name` });
      await driver.page.keyboard.press('x');
      await driver.page.keyboard.up('ControlOrMeta');
      await selectRow(driver, parent);
      await driver.page.keyboard.press('ControlOrMeta+v');
      const mappings = [first, second].map((path): Mapping => [path, toTarget(parent, path)]);
      if (await answerQuestion(driver, 'Move', ending)) await finishTransfer(driver, 'Move', mappings, ending);
    },
  },
  /** Pastes a znode whose target another client has just created. That must open the review, and write nothing. */
  pasteConflict: {
    weight: 1.5,
    choose: ({ model }, pick) => [pick(model.listSubtree('/')), pick(model.listSubtree('/'))],
    canRun: (driver, path, parent) => canTransfer(driver, 'Copy', path, toTarget(parent, path)),
    async run(driver, path, parent) {
      await driver.create(toTarget(parent, path), `release-${driver.model.nextSerial()}`);
      await driver.settle();
      await paste(driver, true, path, parent);
      await closePreview(driver, 'Copy', 'Cancel');
    },
  },
  paste: createTransferAction(false, paste),
  drag: createTransferAction(true, async (driver, isCopy, path, parent) => {
    const { mouse, keyboard } = driver.page;
    // An earlier paste may have left several rows selected, and all of them would be dragged.
    if ((await driver.page.getByText(/^\d+ selected$/).count()) > 0) {
      await selectRow(driver, path);
      await driver.settle();
    }
    await revealRow(driver, parent);
    await revealRow(driver, path);
    await pointAt(driver, path, ':hover');
    await mouse.down();
    if (isCopy) await keyboard.down('Control');
    await pointAt(driver, parent, '[data-drop-target]');
    await mouse.up();
    if (isCopy) await keyboard.up('Control');
  }),
};
