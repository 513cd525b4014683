/** The scenario that compares the window with the server. To add an action, put it in one of these tables. */

import type { ModelActions, ModelScenario } from './action.ts';
import { BROWSE_ACTIONS } from './browse-actions.ts';
import { CACHE_ACTIONS } from './cache-actions.ts';
import type { WindowDriver } from './driver.ts';
import { EDIT_ACTIONS } from './edit-actions.ts';
import { FAULT_ACTIONS, OTHER_CLIENT_ACTIONS } from './outside-actions.ts';
import { TRANSFER_ACTIONS } from './transfer-actions.ts';
import { checkWatches } from './watch-check.ts';

const ACTIONS: ModelActions = {
  ...BROWSE_ACTIONS,
  ...EDIT_ACTIONS,
  ...CACHE_ACTIONS,
  ...TRANSFER_ACTIONS,
  ...OTHER_CLIENT_ACTIONS,
  ...FAULT_ACTIONS,
  // Watches are removed after a delay, which is too long to wait for after every step.
  checkWatches: { weight: 2, canRun: () => true, run: (driver) => driver.retry(() => checkWatches(driver)) },
};

export const LIVE_SCENARIO: ModelScenario<WindowDriver> = {
  name: 'window-model',
  actions: ACTIONS,
  evenSeedStep: 'connection chroot',
  finalSteps: ['recover', 'checkWatches'],
  hasFault: ({ model }) => model.fault !== null,
};
