/** Opens the History tab of a znode. */

import { shallowRef } from 'vue';
import { focusEditor } from '#app/workbench/view/editor-focus.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

/** History shows either the versions of a znode or the changes of its subtree. */
export type HistoryMode = 'versions' | 'changes';

/** The zxids of two versions of a znode's data. */
export interface ComparedVersions {
  readonly from: bigint;
  readonly to: bigint;
}

interface HistoryRequest {
  readonly connectionId: string;
  readonly path: string;
  readonly mode: HistoryMode | undefined;
  readonly compared: ComparedVersions | undefined;
}

/** The znode's editor handles the request, and then resets it to null. */
export const historyRequest = shallowRef<HistoryRequest | null>(null);

/** Without a mode, the tab keeps the one that it has, or chooses one that suits the znode. */
export function openHistory(connectionId: string, path: string, mode?: HistoryMode, compared?: ComparedVersions): void {
  useWorkbenchStore().openNode(connectionId, path);
  historyRequest.value = { connectionId, path, mode, compared };
  focusEditor();
}
