/** The user's actions that change a draft or write to the server. */

import type { ModelActions } from './action.ts';
import { clickDialogButton, isReachable, selectRow } from './browse-actions.ts';
import type { WindowDriver } from './driver.ts';
import { toKey, type EditorModel } from './model.ts';

/** Monaco renders only what is in view, so a value must stay short. */
const MAX_TEXT_LENGTH = 60;
const CONFLICT_BUTTONS: Readonly<Record<string, string>> = {
  keep: 'Keep editing',
  theirs: 'Take theirs',
  overwrite: 'Overwrite',
};

const hasEditor = ({ focused, model }: WindowDriver): boolean =>
  focused !== undefined && focused.text !== null && model.canRead(focused.path);
const hasDraft = (driver: WindowDriver): boolean => hasEditor(driver) && driver.model.draftOf(driver.focused!) !== null;
const hasConflict = ({ focused, model }: WindowDriver): boolean =>
  model.getEditor(focused!).base.mzxid !== model.server.get(focused!.path)?.stat.mzxid;
const canSave = (driver: WindowDriver): boolean => hasDraft(driver) && !hasConflict(driver);

/** Clicks below the text, which puts the cursor at its end. */
const focusEditor = (driver: WindowDriver): Promise<void> =>
  driver.click({ selector: `[data-side=${driver.shown.side}] .data-tab .monaco-editor` });

function expectSaved({ model, focused }: WindowDriver): void {
  const editor = model.getEditor(focused!);
  const data = editor.draft!;
  model.expectSet(editor.path, data);
  Object.assign(editor, { base: { data, mzxid: '' }, draft: null, canUndo: false });
}

export const canType = (driver: WindowDriver): boolean =>
  hasEditor(driver) && driver.focused!.text!.length < MAX_TEXT_LENGTH;

export async function typeText(driver: WindowDriver, editor: EditorModel): Promise<void> {
  const typed = `_${driver.model.nextSerial()}`;
  await focusEditor(driver);
  await driver.page.keyboard.press('End');
  await driver.page.keyboard.insertText(typed);
  editor.draft = (editor.draft ?? editor.base.data) + typed;
  editor.history.add(editor.draft);
  editor.canUndo = true;
}

export async function save(driver: WindowDriver): Promise<void> {
  expectSaved(driver);
  await driver.page.keyboard.press('ControlOrMeta+s');
}

export const EDIT_ACTIONS: ModelActions = {
  edit: {
    weight: 16,
    duringFault: true,
    // During a fault, the model cannot know which version a new draft would start from.
    canRun: (driver) => canType(driver) && (driver.model.fault === null || hasDraft(driver)),
    run: (driver) => typeText(driver, driver.model.getEditor(driver.focused!)),
  },
  undo: {
    weight: 7,
    canRun: hasEditor,
    async run(driver) {
      const view = driver.focused!;
      const editor = driver.model.getEditor(view);
      await focusEditor(driver);
      await driver.page.keyboard.press('ControlOrMeta+z');
      // An undo may rightly do nothing, so there is no change to wait for. Monaco draws its result in the next frame.
      await driver.page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
      await driver.retry(async () => {
        await driver.readWindow();
        const text = driver.focused?.text ?? '';
        const isClean = text === editor.base.data || text === driver.model.server.get(view.path)?.data;
        editor.draft = isClean ? null : text;
        if (editor.canUndo && text === view.text) return [`undo: the undo stack of ${toKey(view)} is lost`];
        return isClean || editor.history.has(text) ? [] : [`undo: ${toKey(view)} went back to the replaced "${text}"`];
      });
      editor.canUndo = false;
    },
  },
  save: { weight: 14, canRun: canSave, run: save },
  saveAndClose: {
    weight: 4,
    canRun: canSave,
    async run(driver) {
      const key = toKey(driver.focused!);
      expectSaved(driver);
      await driver.page.keyboard.press('Alt+w');
      await clickDialogButton(driver, 'Save');
      await driver.waitUntil(`${key} is closed`, () => !driver.shown.tabs.some((tab) => toKey(tab) === key));
      driver.model.editors.delete(key);
      driver.model.tabs.delete(key);
    },
  },
  /** Saves a value that an application immediately resets or deletes, as ElasticJob does with a trigger. */
  saveAndReact: {
    weight: 7,
    choose: (_driver, pick) => [pick(['reset', 'reset', 'delete'])],
    canRun: (driver) => canSave(driver) && driver.focused?.path !== '/',
    async run(driver, reaction) {
      const { path } = driver.focused!;
      const data = reaction === 'reset' ? `idle-${driver.model.nextSerial()}` : '';
      await driver.callOtherClient('react', path, data);
      await save(driver);
      if (reaction === 'reset') driver.model.expectSet(path, data);
      else driver.model.expectDelete(path);
      await driver.waitUntil('the save is confirmed', () => driver.focused?.isEdited === false);
      await driver.callOtherClient('await_reaction');
    },
  },
  saveConflict: {
    weight: 8,
    choose: (_driver, pick) => [pick(Object.keys(CONFLICT_BUTTONS))],
    canRun: (driver) => hasDraft(driver) && hasConflict(driver),
    async run(driver, choice) {
      const editor = driver.model.getEditor(driver.focused!);
      await driver.page.keyboard.press('ControlOrMeta+s');
      await driver.waitUntil('the conflict is shown', () => driver.shown.dialog.startsWith('Another client changed'));
      await clickDialogButton(driver, CONFLICT_BUTTONS[choice]!);
      if (choice === 'overwrite') expectSaved(driver);
      else if (choice === 'theirs') driver.model.editors.delete(toKey(editor));
      else editor.dismissedMzxid = driver.model.server.get(editor.path)!.stat.mzxid;
    },
  },
  /** Presses Down and Delete without waiting for the znode to load. */
  arrowDelete: {
    weight: 2,
    choose: ({ model }, pick) => [pick(model.listSubtree('/'))],
    canRun: (driver, path) => isReachable(driver, path) && driver.model.canRead(path),
    async run(driver, path) {
      const { model, page } = driver;
      await selectRow(driver, path);
      await driver.settle();
      const { rows } = driver.shown;
      const at = rows.findIndex((row) => row.path === path && row.note === null);
      const { path: next = null, note } = (at < 0 ? undefined : rows[at + 1]) ?? {};
      if (next === null || note !== null || !model.listSubtree(next).every((each) => model.canSaveForUndo(each)))
        return;
      await page.keyboard.press('ArrowDown');
      await page.keyboard.press('Delete');
      await page.locator('[role=dialog] footer button:enabled', { hasText: 'Delete' }).press('Enter');
      model.expectDelete(next);
      await driver.waitUntil('the dialog has closed', () => driver.shown.dialog === '');
    },
  },
};
