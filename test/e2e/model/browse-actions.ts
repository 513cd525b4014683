/** The user's actions in the tree, the tabs and the title bar. */

import { posix } from 'node:path';
import { WATCH_KINDS } from '#app/watches/contract/watches.ts';
import type { ModelActions, RandomPicker } from './action.ts';
import type { WindowDriver } from './driver.ts';
import { toKey } from './model.ts';

const MAX_PINNED_TABS = 5;

const findRow = ({ shown }: WindowDriver, path: string) =>
  shown.rows.find((row) => row.path === path && row.note === null);
const findTab = ({ shown }: WindowDriver, key: string) => shown.tabs.find((tab) => toKey(tab) === key);
const chooseTab = ({ shown }: WindowDriver, pick: RandomPicker): string[] => [pick(shown.tabs.map(toKey))];
const choosePath = ({ model }: WindowDriver, pick: RandomPicker): string[] => [pick(model.listSubtree('/'))];
export const getRowSelector = (driver: WindowDriver, path: string): string =>
  `[role=treeitem][data-key="${driver.toConnectionPath(path)}"]`;
const isFocused = ({ focused }: WindowDriver, key: string): boolean => focused !== undefined && toKey(focused) === key;

/** Whether the user can get to the znode's row. */
export function isReachable(driver: WindowDriver, path: string): boolean {
  const { model } = driver;
  if (model.fault !== null) return findRow(driver, path) !== undefined;
  const parent = posix.dirname(path);
  return path === '/' || (model.server.has(path) && model.canRead(parent) && isReachable(driver, parent));
}

/** Brings a row into view, and expands its ancestors if necessary. */
export async function revealRow(driver: WindowDriver, path: string): Promise<void> {
  if (findRow(driver, path) !== undefined) return;
  if (path !== '/') await setExpanded(driver, posix.dirname(path), true);
  if (findRow(driver, path) !== undefined) return;
  await driver.retry(async () =>
    (await driver.callProbe('scrollToRow', getRowSelector(driver, path))) ? [] : [`rows: ${path} is not listed`],
  );
  await driver.settle();
}

async function setExpanded(driver: WindowDriver, path: string, isExpanded: boolean): Promise<void> {
  await revealRow(driver, path);
  const isDone = (): boolean => findRow(driver, path)?.isExpanded === isExpanded;
  if (isDone()) return;
  await driver.click({ selector: `${getRowSelector(driver, path)} .twisty` });
  await driver.waitUntil(`${path} is ${isExpanded ? 'expanded' : 'collapsed'}`, isDone);
  await driver.settle();
}

export async function selectRow(driver: WindowDriver, path: string): Promise<void> {
  const key = toKey({ connection: driver.shown.connection, path });
  await revealRow(driver, path);
  await driver.click({ selector: `${getRowSelector(driver, path)} .name` });
  await driver.waitUntil(`${key} is open`, () => isFocused(driver, key));
  driver.model.visited.push(path);
}

export async function clickDialogButton(driver: WindowDriver, text: string): Promise<void> {
  await driver.click({ selector: ':is([role=dialog], [role=alertdialog]) button', text });
  await driver.waitUntil('the dialog has closed', () => driver.shown.dialog === '');
}

const canToggle = (driver: WindowDriver, path: string): boolean =>
  isReachable(driver, path) && driver.model.listSubtree(path).length > 1;

export const BROWSE_ACTIONS: ModelActions = {
  select: { weight: 8, duringFault: true, choose: choosePath, canRun: isReachable, run: selectRow },
  revisit: {
    weight: 5,
    choose: ({ model }, pick) => [pick(model.visited.slice(-3, -1))],
    canRun: isReachable,
    run: selectRow,
  },
  arrow: {
    weight: 5,
    choose: (driver, pick) => [...choosePath(driver, pick), pick(['Up', 'Down'])],
    canRun: isReachable,
    async run(driver, path, direction) {
      await selectRow(driver, path);
      await driver.settle();
      // The click shows the children that were listed earlier, until the server has refused to list them again.
      if (!driver.model.canRead(path))
        await driver.waitUntil(
          `${path} lists no children`,
          () => !driver.shown.rows.some((row) => row.path?.startsWith(`${path}/`)),
        );
      const { rows, connection } = driver.shown;
      const at = rows.findIndex((row) => row.path === path && row.note === null);
      const next = at < 0 ? null : (rows[at + (direction === 'Up' ? -1 : 1)]?.path ?? null);
      // Without a chroot, the adjacent row can be outside the subtree that the model knows.
      if (next === null) return;
      await driver.page.keyboard.press(`Arrow${direction}`);
      await driver.waitUntil(`${next} is open`, () => isFocused(driver, toKey({ connection, path: next })));
    },
  },
  /** Presses an arrow key after another client has deleted the selected znode or its parent. */
  arrowAfterDeletion: {
    weight: 3,
    choose: (driver, pick) => [...choosePath(driver, pick), pick(['self', 'parent']), pick(['Up', 'Down'])],
    canRun: (driver, path, victim) =>
      (victim === 'self' ? path : posix.dirname(path)) !== '/' &&
      isReachable(driver, path) &&
      driver.model.canRead(path),
    async run(driver, path, victim, direction) {
      const root = victim === 'self' ? path : posix.dirname(path);
      await selectRow(driver, path);
      await driver.settle();
      const { rows, connection } = driver.shown;
      const isDeleted = rows.map((row) => `${row.path}/`.startsWith(`${root}/`));
      const next = rows[direction === 'Up' ? isDeleted.indexOf(true) - 1 : isDeleted.lastIndexOf(true) + 1]?.path;
      if (next == null || !isDeleted.includes(true)) return;
      driver.model.expectDelete(root);
      await driver.callOtherClient('delete', root);
      await driver.settle();
      await driver.page.keyboard.press(`Arrow${direction}`);
      await driver.waitUntil(`${next} is open`, () => isFocused(driver, toKey({ connection, path: next })));
    },
  },
  /** Finds a znode with the tree's search, opens it and clears the filter. */
  search: {
    weight: 2,
    choose: choosePath,
    canRun: (driver, path) => path !== '/' && driver.model.canRead(path) && isReachable(driver, path),
    async run(driver, path) {
      const filter = driver.page.locator('.pane .filter input[type=text]');
      await filter.fill(posix.basename(path));
      await filter.press('ControlOrMeta+Enter');
      await driver.page.locator('.tree-search [aria-busy=false]').waitFor();
      const row = getRowSelector(driver, path);
      await driver.retry(async () =>
        (await driver.callProbe('scrollToRow', row)) ? [] : [`rows: ${path} was not found`],
      );
      // Further matches may still move the row.
      await driver.page.locator(`${row} .name`).dispatchEvent('click');
      await filter.press('Escape');
      await driver.page.getByRole('tree').focus();
      const key = toKey({ connection: driver.shown.connection, path });
      await driver.waitUntil(
        `${key} is open and listed`,
        () => isFocused(driver, key) && findRow(driver, path) !== undefined,
      );
    },
  },
  expand: {
    weight: 16,
    choose: choosePath,
    canRun: (driver, path) => canToggle(driver, path) && findRow(driver, path)?.isExpanded !== true,
    run: (driver, path) => setExpanded(driver, path, true),
  },
  collapse: {
    weight: 8,
    choose: choosePath,
    canRun: (driver, path) => canToggle(driver, path) && findRow(driver, path)?.isExpanded === true,
    run: (driver, path) => setExpanded(driver, path, false),
  },
  show: {
    weight: 14,
    duringFault: true,
    choose: (_driver, pick) => [pick(['Data', 'Data', 'Data', 'List', 'Key/value', 'ACL'])],
    canRun: ({ focused }, subTab) => focused !== undefined && focused.subTab !== subTab,
    async run(driver, subTab) {
      const view = `[data-side=${driver.shown.side}] .node-view`;
      const modes = subTab === 'Data' || subTab === 'ACL' ? [subTab] : ['List', 'Key/value'];
      await driver.click({ selector: `${view} [role=tab]`, text: modes.length > 1 ? 'Children' : subTab });
      await driver.waitUntil(`${subTab} is shown`, () => modes.includes(driver.focused?.subTab ?? ''));
      // A znode that could not be read has no switch between the modes.
      const { model, focused } = driver;
      if (focused?.subTab === subTab || model.fault !== null || !model.canRead(focused!.path)) return;
      await driver.click({ selector: `${view} [role=radio]`, text: subTab });
      await driver.waitUntil(`${subTab} is shown`, () => driver.focused?.subTab === subTab);
    },
  },
  pin: {
    weight: 6,
    choose: chooseTab,
    canRun: (driver, key) => findTab(driver, key)?.isPreview === true && driver.shown.tabs.length <= MAX_PINNED_TABS,
    async run(driver, key) {
      await driver.click({ selector: `${findTab(driver, key)!.selector} > :first-child` }, { clickCount: 2 });
      await driver.waitUntil(`${key} is pinned`, () => findTab(driver, key)?.isPreview === false);
    },
  },
  tab: {
    weight: 9,
    duringFault: true,
    choose: chooseTab,
    canRun: (driver, key) => findTab(driver, key) !== undefined && !isFocused(driver, key),
    async run(driver, key) {
      await driver.click({ selector: `${findTab(driver, key)!.selector} > :first-child` });
      await driver.waitUntil(`${key} is shown`, () => isFocused(driver, key));
    },
  },
  close: {
    weight: 5,
    duringFault: true,
    choose: chooseTab,
    canRun: (driver, key) => findTab(driver, key) !== undefined,
    async run(driver, key) {
      const tab = findTab(driver, key)!;
      await driver.click({ selector: `${tab.selector} > :first-child` }, { button: 'middle' });
      if (tab.isDirty) await clickDialogButton(driver, 'Discard');
      await driver.waitUntil(`${key} is closed`, () => findTab(driver, key) === undefined);
      driver.model.editors.delete(key);
      driver.model.tabs.delete(key);
    },
  },
  split: {
    weight: 1.5,
    canRun: ({ focused }) => focused !== undefined,
    async run(driver) {
      const view = driver.focused!;
      await driver.page.keyboard.press('ControlOrMeta+\\');
      await driver.waitUntil(
        'the tab has moved',
        () => driver.shown.side !== view.side && isFocused(driver, toKey(view)),
      );
    },
  },
  connection: {
    weight: 2,
    duringFault: true,
    choose: ({ shown }) => [shown.connection === 'plain' ? 'chroot' : 'plain'],
    canRun: ({ shown }, name) => shown.connection !== name,
    run: (driver, name) => driver.showConnection(name),
  },
  restart: {
    weight: 0.7,
    // Quitting asks before it discards a draft.
    canRun: ({ model }) => [...model.editors.values()].every(({ draft }) => draft === null),
    async run(driver) {
      const { connection, tabs } = driver.shown;
      const keptTabs = tabs.filter((tab) => tab.connection === connection);
      await driver.restart();
      driver.model.editors.clear();
      driver.model.userWatches.clear();
      await driver.showConnection(connection);
      await driver.waitUntil('the tabs are back', () =>
        keptTabs.every((tab) => findTab(driver, toKey(tab))?.isPreview === tab.isPreview),
      );
    },
  },
  watch: {
    weight: 1,
    choose: (driver, pick) => [...choosePath(driver, pick), pick(WATCH_KINDS)],
    canRun: ({ model, shown: { connection } }, path) =>
      model.canRead(path) && model.userWatches.size < 2 && !model.userWatches.has(toKey({ connection, path })),
    async run(driver, path, kind) {
      const ref = { connection: driver.shown.connection, path };
      const target = { connectionId: driver.connectionIds[ref.connection], path: driver.toConnectionPath(path) };
      const { watchId } = await driver.withApi((api) =>
        api.call('watches.add', { ...target, kind: kind as (typeof WATCH_KINDS)[number] }),
      );
      driver.model.userWatches.set(toKey(ref), { ...ref, watchId });
    },
  },
  unwatch: {
    weight: 0.7,
    choose: ({ model }, pick) => [pick([...model.userWatches.keys()])],
    canRun: ({ model }, key) => model.userWatches.has(key),
    async run(driver, key) {
      const { connection, watchId } = driver.model.userWatches.get(key)!;
      await driver.withApi((api) =>
        api.call('watches.remove', { connectionId: driver.connectionIds[connection], watchId }),
      );
      driver.model.userWatches.delete(key);
    },
  },
};
