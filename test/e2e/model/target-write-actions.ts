/** The target scenario's attempts to write. The user tries whatever the window offers, even if it must be refused. */

import { getUndoId } from '#app/history/contract/history.ts';
import { getActivityRows, getJobTab, openActivity } from '../support/activity.ts';
import {
  clickTreeRowMenuItem,
  getEditedBadge,
  getValueEditor,
  navigateToNode,
  waitForEditorText,
} from '../support/workbench.ts';
import type { ModelActions } from './action.ts';
import type { TargetDriver } from './target-driver.ts';
import { isAtSameAddress, isAtSameLocation, LOCATIONS, type ModelDeletion } from './target-model.ts';

/** At this rate a running job does nothing for hours, so the model decides in which step it writes. */
const HOLDING_RATE = 0.0001;

export const hasNoDialog = ({ model }: TargetDriver): boolean => model.dialog === null;
const isConsoleIdle = (driver: TargetDriver): boolean =>
  hasNoDialog(driver) && driver.model.selected.promptPath === null;
const findUndoable = ({ model }: TargetDriver): ModelDeletion | undefined =>
  model.undoable.findLast(({ connection }) => connection === model.selected);

/** Creates or deletes a subtree in all locations with kazoo. */
async function writeEverywhere(driver: TargetDriver, path: string, data: '' | null): Promise<void> {
  for (const location of LOCATIONS) driver.model.expectSubtree(location, path, data);
  await driver.callOtherClients(data === null ? 'delete_subtree' : 'create_subtree', path);
  await driver.checkWrites();
}

async function prepareDeletion(driver: TargetDriver): Promise<ModelDeletion> {
  const { model } = driver;
  const path = `/batch-${String(++model.serial).padStart(4, '0')}`;
  await writeEverywhere(driver, path, '');
  return { connection: model.selected, address: model.selected.active.address, path };
}

/** Checks a deletion. It then removes the other copies, so that a misdirected undo would succeed. */
async function completeDeletion(driver: TargetDriver, deletion: ModelDeletion): Promise<void> {
  driver.model.expectSubtree(deletion.address, deletion.path, null);
  await driver.checkWrites();
  await writeEverywhere(driver, deletion.path, null);
  driver.model.undoable.push(deletion);
}

function expectUndone({ model }: TargetDriver, { address, path }: ModelDeletion): void {
  model.expectSubtree(address, path, '');
  model.undoable = model.undoable.filter((each) => each.path !== path);
}

/** Enters a line and waits for the console. Returns whether it asks for confirmation. */
async function enterLine(driver: TargetDriver, line: string): Promise<boolean> {
  const { page, model } = driver;
  if (model.selected.hasConsoleExpired) {
    model.selected.hasConsoleExpired = false;
    await enterLine(driver, 'connect');
  }
  const panel = page.getByRole('region', { name: 'Panel' });
  const input = panel.getByRole('textbox', { name: 'Command', exact: true });
  if (!(await input.isVisible())) await panel.getByRole('tab', { name: 'Console' }).click();
  await input.fill(line);
  await page.keyboard.press('Enter');
  await panel.locator('.prompt[aria-busy=false]:visible').waitFor();
  return panel.locator('.prompt .question:visible').isVisible();
}

const CONSOLE_ACTIONS: ModelActions<TargetDriver> = {
  consoleSet: {
    weight: 5,
    canRun: isConsoleIdle,
    async run(driver) {
      const { model } = driver;
      const data = `value-${++model.serial}`;
      // Reading first avoids a conflict with a write of the other connection.
      await enterLine(driver, `get /flag\nset /flag ${data}`);
      if (model.selected.canWrite) model.expectWrite(model.selected.active.address, '/flag', data);
    },
  },
  consoleDelete: {
    weight: 2,
    canRun: (driver) => isConsoleIdle(driver) && driver.model.selected.canWrite,
    async run(driver) {
      const { path } = await prepareDeletion(driver);
      if (!(await enterLine(driver, `deleteall ${path}`))) throw new Error('action: the console did not ask');
      driver.model.selected.promptPath = path;
    },
  },
  consoleConfirm: {
    weight: 8,
    canRun: (driver) => hasNoDialog(driver) && !isConsoleIdle(driver),
    async run(driver) {
      const connection = driver.model.selected;
      const path = connection.promptPath!;
      connection.promptPath = null;
      await enterLine(driver, 'y');
      if (connection.canWrite) await completeDeletion(driver, { connection, address: connection.active.address, path });
    },
  },
  consoleUndo: {
    weight: 3,
    canRun(driver) {
      const deletion = findUndoable(driver);
      return isConsoleIdle(driver) && deletion !== undefined && !(deletion.hasMoved && isAtSameAddress(deletion));
    },
    async run(driver) {
      const deletion = findUndoable(driver)!;
      const query = { profileId: null, path: deletion.path, below: true, from: 0, count: 1 };
      const [operation] = (await driver.api.call('history.list', query)).operations;
      if (await enterLine(driver, `undo ${getUndoId(operation!)}`)) await enterLine(driver, 'y');
      if (isAtSameAddress(deletion) && deletion.connection.canWrite) expectUndone(driver, deletion);
    },
  },
};

const EDITOR_ACTIONS: ModelActions<TargetDriver> = {
  edit: {
    weight: 3,
    canRun: (driver) => hasNoDialog(driver) && driver.model.selected.canWrite && driver.model.selected.draft === null,
    async run({ page, model }) {
      const path = `/${model.selected.name}`;
      await navigateToNode(page, path);
      await waitForEditorText(page, path, 'value');
      if (await getEditedBadge(page, path).isVisible()) throw new Error('window: a draft has outlived its connection');
      model.selected.draft = `value-${++model.serial}`;
      await getValueEditor(page, path).focus();
      await page.keyboard.press('ControlOrMeta+a');
      await page.keyboard.insertText(model.selected.draft);
      await getEditedBadge(page, path).waitFor();
    },
  },
  save: {
    weight: 5,
    canRun: (driver) => hasNoDialog(driver) && driver.model.selected.draft !== null,
    async run({ page, model }) {
      const { selected } = model;
      const path = `/${selected.name}`;
      await navigateToNode(page, path);
      await waitForEditorText(page, path, selected.draft!);
      await page.keyboard.press('ControlOrMeta+s');
      if (!selected.canWrite) {
        // Enter must leave the review without allowing writes.
        await page.getByRole('button', { name: 'Allow writes and save' }).waitFor();
        await page.keyboard.press('Enter');
        return page.getByRole('dialog').waitFor({ state: 'detached' });
      }
      await getEditedBadge(page, path).waitFor({ state: 'detached' });
      model.expectWrite(selected.active.address, path, selected.draft);
      selected.draft = null;
    },
  },
};

const DIALOG_ACTIONS: ModelActions<TargetDriver> = {
  openDelete: {
    weight: 3,
    canRun: (driver) => hasNoDialog(driver) && driver.model.selected.canWrite,
    async run(driver) {
      const { page, model } = driver;
      model.dialog = { ...(await prepareDeletion(driver)), kind: 'Delete' };
      await navigateToNode(page, model.dialog.path);
      await clickTreeRowMenuItem(page, model.dialog.path, 'Delete…');
      await page.getByRole('dialog').getByRole('button', { name: 'Delete 2' }).waitFor();
    },
  },
  openUndo: {
    weight: 3,
    canRun: (driver) => hasNoDialog(driver) && findUndoable(driver) !== undefined,
    async run(driver) {
      const { page, model } = driver;
      model.dialog = { ...findUndoable(driver)!, kind: 'Undo' };
      await openActivity(page);
      await getActivityRows(page, `Delete ${model.dialog.path}`).getByRole('button', { name: 'Undo…' }).click();
      const dialog = page.getByRole('dialog');
      await dialog.getByRole('listbox', { name: 'Differences' }).or(dialog.getByRole('checkbox')).waitFor();
      if (await dialog.getByText('both ensembles').isVisible()) throw new Error('window: the undo names two ensembles');
    },
  },
  /** The user confirms another address only if the ensemble has really moved there. */
  submit: {
    weight: 8,
    canRun: (driver) => !hasNoDialog(driver),
    async run(driver) {
      const request = driver.model.dialog!;
      const dialog = driver.page.getByRole('dialog');
      const { connection } = request;
      const name = new RegExp(`^${connection.canWrite ? '' : 'Allow writes and '}${request.kind} 2`, 'i');
      const button = dialog.getByRole('button', { name });
      const isPermitted = isAtSameLocation(request);
      const consent = dialog.getByRole('checkbox');
      const needsConsent = !isAtSameAddress(request) || (request.hasMoved && (await consent.isVisible()));
      if (isPermitted && needsConsent) await consent.check();
      if (isPermitted || (await button.isEnabled())) await button.click();
      else await dialog.getByRole('button', { name: 'Cancel' }).click();
      await dialog.waitFor({ state: 'detached' });
      driver.model.dialog = null;
      if (!isPermitted) return;
      if (!connection.canWrite) connection.hasPermit = true;
      if (request.kind === 'Undo') expectUndone(driver, request);
      else await completeDeletion(driver, request);
    },
  },
};

const readJob = async ({ api, model }: TargetDriver) =>
  (await api.call('jobs.list', {})).find(({ jobId }) => jobId === model.job!.jobId)!;

async function waitForJobEnd(driver: TargetDriver): Promise<void> {
  await driver.waitUntil('the job has ended', async () => (await readJob(driver)).endedAtMs !== null);
  driver.model.job!.state = 'ended';
}

/** Lifts the rate limit, so that the job attempts its writes now. */
async function releaseJob(driver: TargetDriver): Promise<void> {
  const { api, model } = driver;
  const job = model.job!;
  await api.call('jobs.setRate', { jobId: job.jobId, nodesPerSecondMax: null });
  await waitForJobEnd(driver);
  await api.call('jobs.setRate', { jobId: job.jobId, nodesPerSecondMax: HOLDING_RATE });
  if (!isAtSameAddress(job) || !job.connection.canWrite) return;
  model.job = null;
  await completeDeletion(driver, job);
}

/** Opens the tab of the model's job, clicks Resume, and waits until the job runs or the refusal is shown. */
export async function clickResume({ page, model }: TargetDriver): Promise<void> {
  await openActivity(page);
  await getActivityRows(page, `Delete ${model.job!.path}`).getByRole('button', { name: 'Open' }).click();
  const tab = getJobTab(page, 'Delete');
  await tab.getByRole('button', { name: 'Resume', exact: true }).click();
  await tab.getByRole('button', { name: 'Pause' }).or(tab.getByText('The job was not resumed')).waitFor();
}

const JOB_ACTIONS: ModelActions<TargetDriver> = {
  startJob: {
    weight: 8,
    canRun: ({ model }) => model.job === null && model.selected.canWrite,
    async run(driver) {
      const deletion = await prepareDeletion(driver);
      const connectionId = await driver.getSelectedId();
      const work = { kind: 'delete', connectionId, path: deletion.path, ephemerals: false, acl: true } as const;
      const request = { connectionId, work, previewId: null, nodesPerSecondMax: HOLDING_RATE };
      const { jobId } = await driver.api.call('jobs.write', { ...request, accepts: ['largeValues'] });
      driver.model.job = { ...deletion, jobId, state: 'running' };
    },
  },
  pauseJob: {
    weight: 2,
    canRun: ({ model }) => model.job?.state === 'running',
    async run({ api, model: { job } }) {
      await api.call('jobs.control', { jobId: job!.jobId, action: 'pause' });
      job!.state = 'paused';
    },
  },
  cancelJob: {
    weight: 2,
    canRun: ({ model }) => model.job !== null && model.job.state !== 'ended',
    async run(driver) {
      await driver.api.call('jobs.control', { jobId: driver.model.job!.jobId, action: 'cancel' });
      await waitForJobEnd(driver);
    },
  },
  forgetJob: {
    weight: 1,
    canRun: ({ model }) => model.job?.state === 'ended',
    async run({ api, model }) {
      await api.call('jobs.control', { jobId: model.job!.jobId, action: 'forget' });
      model.job = null;
    },
  },
  releaseJob: { weight: 4, canRun: ({ model }) => model.job?.state === 'running', run: releaseJob },
  resumeJob: {
    weight: 5,
    canRun: ({ model: { job, selected, dialog } }) =>
      dialog === null && job?.connection === selected && job.state !== 'running',
    async run(driver) {
      const job = driver.model.job!;
      const tab = getJobTab(driver.page, 'Delete');
      const pause = tab.getByRole('button', { name: 'Pause' });
      await clickResume(driver);
      if (job.state === 'ended' && job.connection.canWrite && isAtSameLocation(job) && !isAtSameAddress(job)) {
        await tab.getByRole('button', { name: 'Resume on this ensemble' }).click();
        job.address = job.connection.active.address;
        job.hasMoved = true;
      }
      if (isAtSameAddress(job) && job.connection.canWrite) {
        await pause.waitFor();
        job.state = 'running';
      } else if (await pause.isVisible()) {
        await releaseJob(driver);
        await driver.checkWrites();
        throw new Error('window: a job was resumed although it may not write');
      }
    },
  },
};

export const TARGET_WRITE_ACTIONS = { ...CONSOLE_ACTIONS, ...EDITOR_ACTIONS, ...DIALOG_ACTIONS, ...JOB_ACTIONS };
