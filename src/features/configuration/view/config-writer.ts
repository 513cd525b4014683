/** Records edits of settings, and checks them for conflicts. */

import type { ConfigEntriesReport } from '../contract.ts';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { getBackend, toUiFailure } from '#app/shared/view/stores/backend.ts';
import {
  getTableConnectionId,
  toConfigEditRef,
  toConfigTableId,
  type ConfigViewStateRegistry,
} from './configuration-state.ts';
import {
  markConfigConflicts,
  reconcileConfigEdits,
  addConfigEdit,
  removeConfigEdits,
  type ConfigZnodeBytes,
  type ConfigZnodeDataAndStat,
} from './config-edits.ts';
import { rebasePath, isInSubtree } from '#core/model/znode-path.ts';
import { mapWithConcurrency } from '#core/tasks/pool.ts';
import type { TabRef } from '#app/workbench/view/editor-groups.ts';
import type { ZnodeMove } from '#app/explorer/view/stores/moved-tabs.ts';
import { isSameNodeData } from '#app/znodes/view/stores/node-doc.ts';
import { useSavesStore } from '#app/znodes/view/stores/saves.ts';

/** Each read is a call of the backend, which rejects a window that has more than 1,000 pending. */
const MAX_PENDING_CALLS = 250;

export interface ConfigWriter {
  /** Gives the edits of a moved subtree to the table in the tab `to`. */
  readonly moveEdits: (from: TabRef, to: TabRef, move: ZnodeMove) => Promise<void>;
  /** Records an edit. A new edit is based on `shown`, the znode state that the user saw. */
  readonly edit: (tableId: string, path: string, shown: ConfigZnodeDataAndStat, data: ConfigZnodeBytes) => void;
  readonly markConflicts: (tableId: string, report: Pick<ConfigEntriesReport, 'settings' | 'incomplete'>) => void;
  readonly discardEdit: (tableId: string, path: string) => void;
  /**
   * Reads the edited znodes again, so that the user reviews the values that will really be overwritten.
   *
   * @throws ApiError
   */
  readonly checkConflicts: (tableId: string) => Promise<void>;
}

export function createConfigWriter(state: ConfigViewStateRegistry): ConfigWriter {
  const { of, update } = state;

  async function checkConflicts(tableId: string): Promise<void> {
    flushPendingEdits();
    const paths = [...of(tableId).edits.keys()];
    const currentNodes = new Map(
      await mapWithConcurrency(
        paths,
        MAX_PENDING_CALLS,
        undefined,
        async (path) => [path, await readCurrentValue(tableId, path)] as const,
      ),
    );
    update(tableId, { edits: reconcileConfigEdits(of(tableId).edits, currentNodes) });
  }

  return {
    checkConflicts,
    moveEdits: (from, to, move) => moveEdits(state, from, to, move),
    discardEdit(tableId, path) {
      useSavesStore().withdraw(toConfigEditRef(tableId, path));
      update(tableId, { edits: removeConfigEdits(of(tableId).edits, [path]) });
    },
    edit(tableId, path, shown, data) {
      const keepsDraft = useSavesStore().keepsDraft(toConfigEditRef(tableId, path));
      update(tableId, { edits: addConfigEdit(of(tableId).edits, path, shown, data, keepsDraft) });
    },
    markConflicts(tableId, report) {
      flushPendingEdits();
      const { edits } = of(tableId);
      if (edits.size > 0) update(tableId, { edits: markConfigConflicts(edits, report) });
    },
  };
}

async function moveEdits(
  { of, update }: ConfigViewStateRegistry,
  from: TabRef,
  to: TabRef,
  move: ZnodeMove,
): Promise<void> {
  const tableId = toConfigTableId(to.connectionId, to.path);
  const next = new Map(of(tableId).edits);
  const moved: string[] = [];
  for (const edit of of(toConfigTableId(from.connectionId, from.path)).edits.values()) {
    if (!isInSubtree(edit.path, move.from.path)) continue;
    const path = rebasePath(edit.path, move.from.path, move.to.path);
    // One edit must not replace another.
    if (next.has(path)) continue;
    next.delete(edit.path);
    next.set(path, { ...edit, path });
    moved.push(path);
  }
  if (moved.length > 0) update(tableId, { edits: next });
  for (const path of moved) {
    const current = await readCurrentValue(tableId, path).catch(() => null);
    const { edits } = of(tableId);
    const edit = edits.get(path);
    // A moved znode has a new stat, so only its data shows whether another client has changed it.
    if (current !== null && edit !== undefined && isSameNodeData(edit.before.data, current.data))
      update(tableId, { edits: addConfigEdit(removeConfigEdits(edits, [path]), path, current, edit.data) });
  }
}

/** Reads a znode. Returns null if it no longer exists. */
async function readCurrentValue(tableId: string, path: string): Promise<ConfigZnodeDataAndStat | null> {
  try {
    return await getBackend().call('node.read', { connectionId: getTableConnectionId(tableId), path });
  } catch (thrown) {
    if (toUiFailure(thrown).code === 'NoNode') return null;
    throw thrown;
  }
}
