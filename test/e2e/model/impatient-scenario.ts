/** A user who types, saves, undoes, pastes, switches and closes without waiting for the server. */

import { setTimeout as delay } from 'node:timers/promises';
import type { ModelAction, ModelActions, ModelScenario } from './action.ts';
import { IMPATIENT_PATHS, type ImpatientDriver } from './impatient-driver.ts';

type Action = ModelAction<ImpatientDriver>;

/** Monaco renders only what is in view, so a value must stay short. */
const MAX_TEXT_LENGTH = 30;
/** Longer than the two round trips of a save. */
const REST_MS = 350;

const hasNoDialog = ({ shown }: ImpatientDriver): boolean => shown.dialog === '';
const canEdit = (driver: ImpatientDriver): boolean => hasNoDialog(driver) && driver.shown.text !== '';
const choosePath: NonNullable<Action['choose']> = (_driver, pick) => [pick(IMPATIENT_PATHS)];

async function enterText(driver: ImpatientDriver, isPasted = false): Promise<void> {
  const { keyboard } = driver.page;
  const { path, text } = driver.shown;
  const typed = `_${++driver.serial}x`;
  if (isPasted) await driver.callProbe('copy', typed);
  await driver.callProbe('focusEditor');
  await keyboard.press(text.length > MAX_TEXT_LENGTH ? 'ControlOrMeta+a' : 'End');
  await (isPasted ? keyboard.press('ControlOrMeta+v') : keyboard.insertText(typed));
  const hasArrived = (): boolean => driver.shown.text.includes(typed);
  await driver.waitFor(() => !hasArrived() && hasNoDialog(driver) && `input: ${path} did not receive "${typed}"`);
  driver.intents.get(path)!.type(hasArrived() ? typed : null);
}

/** The windows share the browser's clipboard. */
let lastPaste: Promise<unknown> = Promise.resolve();
function paste(driver: ImpatientDriver): Promise<void> {
  const pasting = lastPaste.then(() => enterText(driver, true));
  lastPaste = Promise.allSettled([pasting]);
  return pasting;
}

const save = (driver: ImpatientDriver): Promise<void> =>
  driver.recordRequest(async () => {
    await driver.page.keyboard.press('ControlOrMeta+s');
    const { path, text, dialog, isConnected, dirtyPaths } = await driver.callProbe('readAtSave');
    const intent = driver.intents.get(path)!;
    intent.mayFail ||= !isConnected;
    if (dialog === '') intent.save(text, driver.stall, dirtyPaths.includes(path));
  });

async function undo(driver: ImpatientDriver): Promise<void> {
  driver.intents.get(driver.shown.path)!.undo();
  await driver.callProbe('focusEditor');
  await driver.page.keyboard.press('ControlOrMeta+z');
}

async function close(driver: ImpatientDriver): Promise<void> {
  const { path } = driver.shown;
  await driver.page.keyboard.press('Alt+w');
  await driver.waitFor(() => driver.shown.path === path && hasNoDialog(driver) && `action: ${path} did not close`);
  if (await driver.callProbe('clickButton', 'Discard changes')) driver.intents.get(path)!.discard(driver.stall);
}

async function saveAll(driver: ImpatientDriver): Promise<void> {
  const isOpen = (): boolean => driver.shown.dialog.startsWith('Change');
  const waitUntilIdle = () => driver.waitFor(() => isOpen() && driver.shown.isBusy && 'action: Save all stays busy');
  await driver.page.keyboard.press('ControlOrMeta+Shift+s');
  await driver.waitFor(() => hasNoDialog(driver) && driver.shown.canSaveAll && 'action: Save all did not open');
  await waitUntilIdle();
  await driver.recordRequest(async () => {
    for (const path of (await driver.callProbe('clickButton', 'Change'))?.dirtyPaths ?? []) {
      const intent = driver.intents.get(path)!;
      intent.save(intent.shownText, null);
      // One conflict prevents all writes.
      intent.mayFail ||= [...driver.intents.values()].some(({ mayFail }) => mayFail);
    }
  });
  await waitUntilIdle();
}

/** The only step that waits for the server. It compares the result with the user's intent. */
async function rest(driver: ImpatientDriver): Promise<void> {
  await driver.heal();
  await delay(REST_MS);
  await driver.waitFor(() => {
    const { isConnected, isBusy, dirtyPaths } = driver.shown;
    if (!isConnected || isBusy) return 'rest: the window stays busy';
    return [...driver.intents].flatMap(([path, intent]) => {
      const problem = intent.check(dirtyPaths.includes(path));
      return problem === null ? [] : `intent: ${path} ${problem}`;
    })[0];
  });
  const { path, text, isCurrent, dirtyPaths } = driver.shown;
  const intent = driver.intents.get(path);
  if (isCurrent && intent?.serverText === text && !dirtyPaths.includes(path)) intent.catchUp();
}

/** A habit is several inputs in a row, which single random steps would rarely produce within a round trip. */
const defineHabit = (weight: number, ...inputs: ((driver: ImpatientDriver) => Promise<void>)[]): Action => ({
  weight,
  canRun: canEdit,
  async run(driver) {
    for (const [at, input] of inputs.entries()) {
      if (at > 0) await driver.settle();
      if (canEdit(driver)) await input(driver);
    }
  },
});

const ACTIONS: ModelActions<ImpatientDriver> = {
  type: defineHabit(12, enterText),
  paste: defineHabit(4, paste),
  save: defineHabit(12, save),
  undo: defineHabit(6, undo),
  close: defineHabit(5, close),
  typeAndSave: defineHabit(8, enterText, save),
  saveAndRegret: defineHabit(3, enterText, save, undo, save),
  saveAndDiscard: defineHabit(2, enterText, save, close),
  saveAll: {
    weight: 3,
    canRun: (driver) => hasNoDialog(driver) && driver.shown.canSaveAll && driver.stall === null,
    run: saveAll,
  },
  open: {
    weight: 12,
    choose: choosePath,
    canRun: hasNoDialog,
    run: async (driver, path) => void (await driver.callProbe('clickRow', path)),
  },
  answer: {
    weight: 60,
    choose: (_driver, pick) => [pick(['Keep', 'Take', 'Take'])],
    canRun: (driver) => !hasNoDialog(driver),
    async run(driver, button) {
      const isSaveAll = driver.shown.dialog.startsWith('Change');
      if (await driver.callProbe('clickButton', isSaveAll ? 'Keep editing' : 'Cancel')) return;
      const before = await driver.callProbe('clickButton', button);
      if (before !== null && button === 'Take') driver.intents.get(before.path)!.discard(driver.stall);
    },
  },
  otherWrites: {
    weight: 2,
    choose: choosePath,
    canRun: () => true,
    run: (driver, path) => driver.writeAsOtherClient(path),
  },
  stall: {
    weight: 7,
    choose: (_driver, pick) => [pick(['both', 'toClient', 'toServer'])],
    canRun: ({ stall }) => stall === null,
    async run(driver, direction) {
      driver.proxy.blackhole(direction as 'both' | 'toClient' | 'toServer');
      await driver.proxy.halfOpen();
      driver.stall = ++driver.serial;
    },
  },
  heal: { weight: 8, canRun: ({ stall }) => stall !== null, run: (driver) => driver.heal() },
  cut: {
    weight: 0.7,
    canRun: ({ shown }) => shown.isConnected,
    async run(driver) {
      for (const intent of driver.intents.values()) intent.mayFail = true;
      driver.proxy.cut();
      await driver.heal();
    },
  },
  rest: { weight: 6, canRun: () => true, run: rest },
};

export const IMPATIENT_SCENARIO: ModelScenario<ImpatientDriver> = {
  name: 'impatient-user',
  actions: ACTIONS,
  evenSeedStep: 'stall both',
  finalSteps: ['rest', 'rest'],
};
