/**
 * Handles a request to close the desktop window. It determines which work would be lost, asks the user, and sends the
 * decision to Electron's main process. In a browser, this request never occurs.
 */

import { defineStore } from 'pinia';
import { shallowRef, watch, type ShallowRef } from 'vue';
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
import type { useStoredDraftsStore } from '#app/explorer/view/stores/stored-drafts.ts';

export interface WorkLostOnWindowClose {
  /** The znodes whose unsaved edits could not be stored, each prefixed with the name of its connection. */
  readonly edits: readonly string[];
  /** The znodes whose unsaved edits the next start restores. */
  readonly storedEdits: readonly string[];
  /** Whether a stored ACL lacks a password that the user entered. */
  readonly omitsPasswords: boolean;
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

type StoredDrafts = ReturnType<typeof useStoredDraftsStore>;

/** In the desktop app, starts storing drafts, and tells the main process what a crash would lose. */
function trackUnsavedEdits(drafts: ShallowRef<StoredDrafts | null>): void {
  const app = useAppStore();
  const connections = useConnectionsStore();
  const unsaved = useUnsavedEditsStore();
  watch(
    () => app.info?.host === 'electron' && connections.liveSessions.size > 0,
    async (isNeeded) => {
      // Without the module, every edit is reported as lost.
      const loaded = isNeeded ? await import('#app/explorer/view/stores/stored-drafts.ts').catch(() => null) : null;
      drafts.value ??= loaded?.useStoredDraftsStore() ?? null;
    },
  );
  watch([() => unsaved.count, () => drafts.value?.unstoredCount ?? unsaved.count], ([edits, unstored]) => {
    if (app.info?.host === 'electron')
      void getBackend()
        .call('window.unsaved', { edits, unstored })
        .catch(() => undefined);
  });
}

export const useWindowCloseStore = defineStore('leaving', () => {
  const connections = useConnectionsStore();
  const dialogs = useDialogsStore();
  const unsaved = useUnsavedEditsStore();
  /** The work that closing the window would lose. It is null unless the confirmation dialog is open. */
  const losses = shallowRef<WorkLostOnWindowClose | null>(null);
  const drafts = shallowRef<StoredDrafts | null>(null);
  let isChecking = false;

  function listEdits(areStored: boolean): string[] {
    return connections.list.flatMap(({ connectionId, name }) =>
      unsaved
        .of(connectionId, (tab) => (drafts.value?.isTabStored(tab) ?? false) === areStored)
        .map((path) => `${escapeForDisplay(name)} ${formatZnodePath(path)}`),
    );
  }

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
    await drafts.value?.flush();
    isChecking = false;

    const edits = listEdits(false);
    const storedEdits = listEdits(true);
    const dialog = dialogs.requests.some(({ kind }) => kind === 'connection' || kind === 'createNode');
    if (edits.length + storedEdits.length > 0 || dialog || tasks.length > 0 || ownedEphemerals.count > 0) {
      const omitsPasswords = drafts.value?.omitsPasswords === true;
      losses.value = { edits, storedEdits, omitsPasswords, dialog, tasks, ephemerals: ownedEphemerals };
      activateWindow();
    } else await respond('leave');
  }

  async function decide(shouldClose: boolean): Promise<void> {
    losses.value = null;
    await respond(shouldClose ? 'leave' : 'stay');
  }

  function start(): void {
    getBackend().on('window.closing', () => void handleCloseRequest());
    trackUnsavedEdits(drafts);
  }

  return { losses, start, decide };
});
