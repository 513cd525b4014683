/**
 * Handles a request to close the desktop window: works out what would be lost, and sends the user's decision to the
 * host. Browsers never send this request.
 */

import { defineStore } from 'pinia';
import { shallowRef, watch } from 'vue';
import type { LeaveAnswer } from '../../contract/window.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { activateWindow } from './activate-window.ts';
import { useAppStore } from './app.ts';
import { backend } from './backend.ts';
import { useConnectionsStore } from './connections.ts';
import { useDialogsStore } from './dialogs.ts';
import { isRunning, useTransfersStore, type TransferJob } from './jobs.ts';
import { useUnsavedStore } from './unsaved.ts';

export interface Losses {
  /** The znodes with unsaved edits, each prefixed with the name of its connection. */
  readonly edits: readonly string[];
  /** Whether a connection or create-znode dialog is open. */
  readonly dialog: boolean;
  readonly jobs: readonly TransferJob[];
  /** The ephemeral znodes that the servers will delete when the sessions close. `first` lists a sample of them. */
  readonly ephemerals: { readonly count: number; readonly first: readonly string[] };
}

export const useLeavingStore = defineStore('leaving', () => {
  const app = useAppStore();
  const connections = useConnectionsStore();
  const dialogs = useDialogsStore();
  const transfers = useTransfersStore();
  const unsaved = useUnsavedStore();
  /** The losses that the user is being asked to confirm, or null if no confirmation is open. */
  const losses = shallowRef<Losses | null>(null);
  let looking = false;

  /** Sends the response to the host. Errors are ignored, because a host that has exited is no longer waiting for it. */
  const answer = (said: LeaveAnswer): Promise<unknown> =>
    backend()
      .call('window.leave', { answer: said })
      .catch(() => undefined);

  async function ephemerals(): Promise<Losses['ephemerals']> {
    const all = await Promise.all(
      connections.list.map(async ({ connectionId, name }) => {
        const ending = await connections.ending(connectionId).catch(() => null);
        return {
          count: ending?.ephemerals.count ?? 0,
          first: (ending?.ephemerals.first ?? []).map((path) => `${visible(name)} ${visible(path)}`),
        };
      }),
    );
    return { count: all.reduce((sum, { count }) => sum + count, 0), first: all.flatMap(({ first }) => first) };
  }

  async function ask(): Promise<void> {
    await answer('asking');
    if (losses.value !== null) activateWindow();
    if (looking || losses.value !== null) return;
    looking = true;
    const gone = await ephemerals();
    looking = false;
    const edits = connections.list.flatMap(({ connectionId, name }) =>
      unsaved.of(connectionId).map((path) => `${visible(name)} ${visible(path)}`),
    );
    const dialog = dialogs.current?.kind === 'connection' || dialogs.current?.kind === 'createNode';
    const jobs = transfers.list.filter(isRunning);
    if (edits.length > 0 || dialog || jobs.length > 0 || gone.count > 0) {
      losses.value = { edits, dialog, jobs, ephemerals: gone };
      activateWindow();
    } else await answer('leave');
  }

  async function decide(leaves: boolean): Promise<void> {
    losses.value = null;
    await answer(leaves ? 'leave' : 'stay');
  }

  function start(): void {
    backend().on('window.closing', () => void ask());
    watch(
      () => unsaved.count,
      (edits) => {
        if (app.info?.host === 'electron')
          void backend()
            .call('window.unsaved', { edits })
            .catch(() => undefined);
      },
    );
  }

  return { losses, start, decide };
});
