/** The scenario that edits connections and write permissions while drafts, consoles, dialogs and jobs exist. */

import { sendFourLetterCommand } from '../../support/raw-client.ts';
import { getConnectionTab, getStatusLine, runPaletteCommand } from '../support/workbench.ts';
import type { ModelActions, ModelScenario, RandomPicker } from './action.ts';
import { CONNECT_TIMEOUT_MS } from './driver.ts';
import type { TargetDriver } from './target-driver.ts';
import { ADDRESSES } from './target-model.ts';
import { hasNoDialog, TARGET_WRITE_ACTIONS } from './target-write-actions.ts';

/** Prefers the current address and that of the job, so that edits are often taken back. */
function chooseSettings({ model: { selected, job } }: TargetDriver, pick: RandomPicker): string[] {
  const { address } = selected.active;
  return [pick([...ADDRESSES, address, job?.address ?? address]), pick(['readOnly', 'writable', 'writable'])];
}

async function confirmReconnect({ page, model: { selected } }: TargetDriver): Promise<void> {
  if (selected.isRetargeted && selected.draft !== null)
    await page
      .getByRole('alertdialog')
      .filter({ hasText: `/${selected.name}` })
      .getByRole('button', { name: 'Reconnect' })
      .click();
  selected.reopen();
}

/** Waits until the window has replaced the selected connection, which an unchanged status line would not reveal. */
async function replaceConnection(driver: TargetDriver, trigger: () => Promise<unknown>): Promise<void> {
  const tab = getConnectionTab(driver.page, driver.model.selected.name);
  const old = await tab.elementHandle();
  await trigger();
  await old!.waitForElementState('hidden');
  await tab.waitFor();
}

/** The actions named `…Elsewhere` come from a second window, so they can also happen while a dialog is open. */
const CONNECTION_ACTIONS: ModelActions<TargetDriver> = {
  connection: {
    weight: 2,
    choose: ({ model }, pick) => [pick(model.connections.map(({ name }) => name))],
    canRun: (driver, name) => hasNoDialog(driver) && driver.model.selected.name !== name,
    run: (driver, name) => driver.select(driver.model.connections.find((each) => each.name === name)!),
  },
  configure: {
    weight: 5,
    choose: (driver, pick) => [...chooseSettings(driver, pick), pick(['save', 'connect', 'connect'])],
    canRun: hasNoDialog,
    async run(driver, address, mode, button) {
      const { page, model } = driver;
      await runPaletteCommand(page, 'Edit connection');
      const dialog = page.getByRole('dialog', { name: 'Edit connection' });
      await dialog.getByLabel('Connection string', { exact: true }).fill(driver.toConnectString(address));
      await dialog.getByRole('checkbox', { name: 'Read-only' }).setChecked(mode === 'readOnly');
      model.selected.save({ address, readOnly: mode === 'readOnly' });
      const submit = () =>
        dialog.getByRole('button', { name: button === 'save' ? 'Save' : 'Save and connect', exact: true }).click();
      if (button === 'save' || !model.selected.isRetargeted) await submit();
      else await replaceConnection(driver, () => submit().then(() => confirmReconnect(driver)));
    },
  },
  configureElsewhere: {
    weight: 5,
    choose: chooseSettings,
    canRun: () => true,
    async run(driver, address, mode) {
      driver.model.selected.save({ address, readOnly: mode === 'readOnly' });
      await driver.saveProfile(driver.model.selected);
    },
  },
  reopen: {
    weight: 4,
    canRun: (driver) => hasNoDialog(driver) && driver.model.selected.isRetargeted,
    run: (driver) =>
      replaceConnection(driver, async () => {
        await driver.page.getByRole('button', { name: /^Reconnect/ }).click();
        await confirmReconnect(driver);
      }),
  },
  reopenElsewhere: {
    weight: 2,
    canRun: ({ model }) => model.selected.isRetargeted,
    async run(driver) {
      const { model, api } = driver;
      const connectionId = await driver.getSelectedId();
      await replaceConnection(driver, () => api.call('connections.reopen', { connectionId }));
      model.selected.reopen();
      model.dialog = null;
      await driver.select(model.selected);
    },
  },
  restart: {
    weight: 2,
    choose: (_driver, pick) => [pick(['production', 'production', 'other'])],
    canRun: (driver) => hasNoDialog(driver) && driver.model.job === null,
    run: (driver, environment) => driver.restart(environment === 'production'),
  },
  togglePermit: {
    weight: 5,
    canRun: (driver) => hasNoDialog(driver) && driver.model.selected.needsPermit,
    async run({ page, model: { selected } }) {
      await getStatusLine(page)
        .getByRole('button', { name: /Read-only|Writable until/ })
        .click();
      selected.hasPermit = !selected.hasPermit;
      if (selected.hasPermit) await page.getByRole('alertdialog').getByRole('button', { name: 'Allow writes' }).click();
    },
  },
  togglePermitElsewhere: {
    weight: 3,
    canRun: ({ model }) => model.selected.needsPermit,
    async run(driver) {
      const { selected } = driver.model;
      selected.hasPermit = !selected.hasPermit;
      const connectionId = await driver.getSelectedId();
      await driver.api.call('connections.allowWrites', { connectionId, allowed: selected.hasPermit });
    },
  },
  /** Expiry takes many seconds, so it is saved for the states in which a new session could go astray. */
  expire: {
    weight: 1.5,
    canRun: (driver) =>
      hasNoDialog(driver) &&
      driver.model.selected.isRetargeted &&
      driver.model.connections.every(({ promptPath }) => promptPath === null),
    async run(driver) {
      const listConnections = () => driver.api.call('connections.list', {});
      const ids = (await listConnections()).map(({ sessionId }) => sessionId);
      for (const proxy of driver.proxies.values()) await proxy.reset();
      for (const proxy of driver.proxies.values()) proxy.cut();
      for (const { leaderPort } of driver.servers.values()) {
        const haveExpired = async (): Promise<boolean> => {
          const dump = await sendFourLetterCommand('127.0.0.1', leaderPort, 'dump', 30_000);
          return ids.every((id) => !dump.includes(`0x${id.toString(16)}`));
        };
        await driver.waitUntil('the sessions have expired', haveExpired, CONNECT_TIMEOUT_MS);
      }
      for (const proxy of driver.proxies.values()) await proxy.heal();
      for (const connection of driver.model.connections) connection.hasConsoleExpired = true;
      const areRenewed = async (): Promise<boolean> =>
        (await listConnections()).every(({ state, sessionId }) => state === 'connected' && !ids.includes(sessionId));
      await driver.waitUntil('both connections have a new session', areRenewed, CONNECT_TIMEOUT_MS);
    },
  },
};

export const TARGET_SCENARIO: ModelScenario<TargetDriver> = {
  name: 'target-model',
  actions: { ...CONNECTION_ACTIONS, ...TARGET_WRITE_ACTIONS },
  evenSeedStep: 'connection billing',
  finalSteps: ['releaseJob'],
};
