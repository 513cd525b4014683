/** Which nodes have edits that are not saved, as it is on screen now: for questions before something closes. */

import { defineStore } from 'pinia';
import { computed } from 'vue';
import { settleEdits } from '../base/pending-edits.ts';
import { useAclStore } from './acl.ts';
import { useConfigurationStore } from '../../../features/configuration/view/store.ts';
import { useConnectionsStore } from './connections.ts';
import { useNodeStore } from './node.ts';
import { useWorkbenchStore } from './workbench.ts';

export const useUnsavedStore = defineStore('unsaved', () => {
  const nodes = useNodeStore();
  const acls = useAclStore();
  const workbench = useWorkbenchStore();
  const connections = useConnectionsStore();
  const configurations = useConfigurationStore();

  function isUnsaved(connectionId: string, path: string): boolean {
    settleEdits();
    if (path === 'configuration') return configurations.of(connectionId).edits.size > 0;
    const dirty = nodes.isNodeDirty(connectionId, path) || acls.isAclDirty(connectionId, path);
    // The tab learns it with the next drawing, and may be asked before.
    workbench.setDirty(connectionId, path, dirty);
    return dirty;
  }

  const of = (connectionId: string): readonly string[] =>
    workbench
      .tabsOf(connectionId)
      .filter(({ path }) => isUnsaved(connectionId, path))
      .flatMap(({ path }) => (path === 'configuration' ? [...configurations.of(connectionId).edits.keys()] : [path]));

  const any = (): boolean => connections.list.some(({ connectionId }) => of(connectionId).length > 0);

  /** How many, as the tabs know it. */
  const count = computed(
    () =>
      connections.list.flatMap(({ connectionId }) => workbench.tabsOf(connectionId)).filter(({ dirty }) => dirty)
        .length,
  );

  return { isUnsaved, of, any, count };
});
