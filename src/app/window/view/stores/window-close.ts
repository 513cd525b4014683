/**
 * Handles a request to close the desktop window. It determines which work would be lost, asks the user, and sends the
 * decision to Electron's main process. In a browser, this request never occurs.
 */

import { defineStore } from 'pinia';
import { shallowRef, watch } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { WindowCloseResponse } from '#app/shared/contract/window.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import type { MessageText } from '#core/base/keyed-message.ts';
import { activateWindow } from '#app/workbench/view/stores/activate-window.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useUnsavedEditsStore } from '#app/explorer/view/stores/unsaved.ts';

export interface WorkLostOnWindowClose {
  /** The znodes with unsaved edits, each prefixed with the name of its connection. */
  readonly edits: readonly string[];
  /** Whether a connection or create-znode dialog is open. */
  readonly dialog: boolean;
  /** The titles of the running tasks. */
  readonly tasks: readonly MessageText[];
  /** The ephemeral znodes that the servers will delete when the sessions close. `first` lists a sample of them. */
  readonly ephemerals: { readonly count: number; readonly first: readonly string[] };
}

/**
 * Tells the desktop app's main process whether the window may close. Errors are ignored, because a main process that
 * has exited no longer waits for the response.
 */
const respond = (response: WindowCloseResponse): Promise<unknown> =>
  getBackend()
    .call('window.respondToClose', { answer: response })
    .catch(() => undefined);

export const useWindowCloseStore = defineStore('leaving', () => {
  const app = useAppStore();
  const connections = useConnectionsStore();
  const dialogs = useDialogsStore();
  const unsaved = useUnsavedEditsStore();
  /** The work that closing the window would lose. It is null unless the confirmation dialog is open. */
  const losses = shallowRef<WorkLostOnWindowClose | null>(null);
  let isChecking = false;

  async function collectEphemerals(): Promise<WorkLostOnWindowClose['ephemerals']> {
    const all = await Promise.all(
      connections.list.map(async ({ connectionId, name }) => {
        const impact = await connections.getCloseImpact(connectionId).catch(() => null);
        return {
          count: impact?.ephemerals.count ?? 0,
          first: (impact?.ephemerals.first ?? []).map((path) => `${escapeForDisplay(name)} ${formatZnodePath(path)}`),
        };
      }),
    );
    return { count: all.reduce((sum, { count }) => sum + count, 0), first: all.flatMap(({ first }) => first) };
  }

  async function handleCloseRequest(): Promise<void> {
    await respond('prompting');
    if (losses.value !== null) activateWindow();
    if (isChecking || losses.value !== null) return;
    isChecking = true;
    const ownedEphemerals = await collectEphemerals();
    const tasks = await getBackend()
      .call('window.tasks', {})
      .catch(() => []);
    isChecking = false;
    const edits = connections.list.flatMap(({ connectionId, name }) =>
      unsaved.of(connectionId).map((path) => `${escapeForDisplay(name)} ${formatZnodePath(path)}`),
    );
    const dialog = dialogs.current?.kind === 'connection' || dialogs.current?.kind === 'createNode';
    if (edits.length > 0 || dialog || tasks.length > 0 || ownedEphemerals.count > 0) {
      losses.value = { edits, dialog, tasks, ephemerals: ownedEphemerals };
      activateWindow();
    } else await respond('leave');
  }

  async function decide(shouldClose: boolean): Promise<void> {
    losses.value = null;
    await respond(shouldClose ? 'leave' : 'stay');
  }

  function start(): void {
    getBackend().on('window.closing', () => void handleCloseRequest());
    watch(
      () => unsaved.count,
      (edits) => {
        if (app.info?.host === 'electron')
          void getBackend()
            .call('window.unsaved', { edits })
            .catch(() => undefined);
      },
    );
  }

  return { losses, start, decide };
});
