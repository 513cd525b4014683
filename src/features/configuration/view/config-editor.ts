/** Lets Save all review and write the edits of a key/value table. */

import type { ValueEditor } from '#app/explorer/view/stores/value-edits.ts';
import type { TabRef } from '#app/workbench/view/editor-groups.ts';
import { offerToRestoreEdit, useSavesStore } from '#app/znodes/view/stores/saves.ts';
import { isSameConfigData, removeConfigEdits, resolveConflictByKeepingUserEdit } from './config-edits.ts';
import { toConfigEditRef, toConfigTableId } from './configuration-state.ts';
import { useConfigurationStore } from './store.ts';

export function createConfigEditor(tab: TabRef): ValueEditor {
  const store = useConfigurationStore();
  const saves = useSavesStore();
  const tableId = toConfigTableId(tab.connectionId, tab.path);
  const getEdits = () => store.of(tableId).edits;
  const list = () => [...getEdits().values()].map((edit) => ({ ...toConfigEditRef(tableId, edit.path), ...edit }));
  const isEdited = (path: string): boolean => getEdits().has(path);

  function settle(): void {
    const unchanged = list()
      .filter((edit) => isSameConfigData(edit.before.data, edit.data))
      .flatMap((edit) => (saves.isSettled(edit) ? edit.path : []));
    if (unchanged.length > 0) store.update(tableId, { edits: removeConfigEdits(getEdits(), unchanged) });
  }

  return {
    list,
    isEdited,
    settle,
    check: () => store.checkConflicts(tableId),
    discard(path) {
      const edit = getEdits().get(path);
      if (edit === undefined) return;
      store.discardEdit(tableId, path);
      const restore = (): void => store.update(tableId, { edits: new Map(getEdits()).set(path, edit) });
      offerToRestoreEdit(toConfigEditRef(tableId, path), () => isEdited(path), restore);
    },
    rebase(path, { data }) {
      const theirs = getEdits().get(path)?.theirs;
      if (!theirs) return;
      saves.dismiss(toConfigEditRef(tableId, path));
      store.update(tableId, { edits: resolveConflictByKeepingUserEdit(getEdits(), path) });
      store.edit(tableId, path, theirs, data);
    },
    async follow(writing) {
      const { subscription } = store.of(tableId);
      const written = await (subscription?.write([...getEdits().keys()], () => writing) ?? writing);
      if (written.size === 0) return;
      const edits = new Map(getEdits());
      for (const [path, edit] of edits) {
        const before = written.get(path);
        if (before !== undefined) edits.set(path, { ...edit, before, theirs: undefined });
      }
      if (edits.size > 0) store.update(tableId, { edits });
      // The edits end only after the table has the new values, so that the old ones do not reappear.
      await store.of(tableId).subscription?.update();
    },
  };
}
