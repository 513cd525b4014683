/** Closes tabs and groups without losing unsaved edits. */

import type { EditorSide, TabRef } from '../../workbench/view/editor-groups.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { useUnsavedEditsStore } from '../../explorer/view/stores/unsaved.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';

export function useTabClosing() {
  const connections = useConnectionsStore();
  const dialogs = useDialogsStore();
  const unsaved = useUnsavedEditsStore();
  const workbench = useWorkbenchStore();

  /** Marks the tabs that were edited a moment ago as dirty before it runs `close`, which keeps dirty tabs open. */
  function keepingEdits(close: () => void): void {
    for (const { connectionId } of connections.list) unsaved.of(connectionId);
    close();
  }

  return {
    close({ connectionId, path }: TabRef): void {
      if (unsaved.isUnsaved(connectionId, path)) dialogs.open({ kind: 'closeTab', connectionId, path });
      else workbench.closeTab(connectionId, path);
    },
    closeOthers: ({ connectionId, path }: TabRef) => keepingEdits(() => workbench.closeOthers(connectionId, path)),
    closeAll: (side: EditorSide) => keepingEdits(() => workbench.closeAll(side)),
    closeGroup: (side: EditorSide) => keepingEdits(() => workbench.closeGroup(side)),
  };
}
