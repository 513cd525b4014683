/**
 * Lets consecutive tests use the same app and page. Loading the UI and its editor takes longer than most tests do.
 */

import type { Page } from 'playwright-core';
import type { BackendApiClient } from '#app/shared/view/api/api-client.ts';
import { retryUntilPasses } from './workbench.ts';

/** An expression for the page's Pinia stores, by name. */
const STORES = "document.querySelector('[data-v-app]').__vue_app__.config.globalProperties.$pinia._s";

export async function closeAllConnections(api: BackendApiClient): Promise<void> {
  for (const { connectionId } of await api.call('connections.list', {}))
    await api.call('connections.close', { connectionId });
}

/** Cancels and forgets all jobs, and deletes the undo history. */
export async function clearActivity(api: BackendApiClient): Promise<void> {
  // A job cannot be forgotten until its cancellation has taken effect.
  await retryUntilPasses(async () => {
    for (const { jobId } of await api.call('jobs.list', {}))
      for (const action of ['cancel', 'forget'] as const) await api.call('jobs.control', { jobId, action });
  });
  await api.call('history.forget', { operationIds: null });
}

/**
 * Removes all connections, saved connections, jobs, history, dialogs and notifications. Settings and preferences stay.
 *
 * @returns False if a dialog or menu is still open, so that the page must be loaded again.
 */
export async function clearWindow(page: Page, api: BackendApiClient): Promise<boolean> {
  await closeAllConnections(api);
  for (const { id } of await api.call('profiles.list', {})) await api.call('profiles.remove', { id });
  await clearActivity(api);
  await page.locator('[data-connection-tab]').first().waitFor({ state: 'detached' });
  await page.mouse.move(-1, -1);
  await page.evaluate(`{
    const stores = ${STORES};
    stores.get('dialogs').requests = [];
    Object.assign(stores.get('toasts'), { toasts: [], recent: [] });
    document.activeElement.blur();
  }`);
  return (await page.locator('[role=dialog], [role=alertdialog], [role=menu]').count()) === 0;
}

/** Opens a saved connection and shows it, as `--connect` does on the first load. */
export async function openProfileInWindow(page: Page, profileId: string): Promise<void> {
  await page.evaluate(`${STORES}.get('workbench').openProfile(${JSON.stringify(profileId)}, true)`);
}

/** Shows a view, given its name, or a znode, given its path. This is faster than the command palette. */
export async function openTabInWindow(page: Page, connectionId: string, tab: string): Promise<void> {
  const action = tab.startsWith('/') ? 'openNode' : 'openView';
  await page.evaluate(`${STORES}.get('workbench').${action}(...${JSON.stringify([connectionId, tab])})`);
}

/** Shows a view of the focused connection. The command of some views would first choose a znode for them. */
export async function openViewInWindow(page: Page, name: string): Promise<void> {
  await page.evaluate(`{
    const workbench = ${STORES}.get('workbench');
    workbench.openView(workbench.shownId, ${JSON.stringify(name)});
  }`);
}

/** Returns the IDs of the commands that the title bar's field can run now. */
export const listAvailableCommands = (page: Page): Promise<string[]> =>
  page.evaluate(`[...${STORES}.get('commands').available]`);
