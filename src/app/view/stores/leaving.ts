/** The window of the desktop app is being closed: what is lost with it, and the answer. In a browser nobody asks. */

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
  /** Nodes with edits, each after the name of its connection. */
  readonly edits: readonly string[];
  /** Somebody is filling in a dialog. */
  readonly dialog: boolean;
  readonly jobs: readonly TransferJob[];
  /** Nodes that the servers delete with the sessions. `first`: some of them by name. */
  readonly ephemerals: { readonly count: number; readonly first: readonly string[] };
}

export const useLeavingStore = defineStore('leaving', () => {
  const app = useAppStore();
  const connections = useConnectionsStore();
  const dialogs = useDialogsStore();
  const transfers = useTransfersStore();
  const unsaved = useUnsavedStore();
  /** What a person is asked about now; null: nothing. */
  const losses = shallowRef<Losses | null>(null);
  let looking = false;

  /** A host that is gone does not wait for it. */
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
