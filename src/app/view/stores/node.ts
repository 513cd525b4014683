/**
 * The store for open znodes. It holds their data and edits, and keeps them in sync with the server. For each znode,
 * only the latest read is applied, and only one write runs at a time.
 */

import { defineStore } from 'pinia';
import { computed, watch } from 'vue';
import type { Stat } from '../../../core/model/stat.ts';
import { getBackend } from './backend.ts';
import { onTabClosed } from './closed-tabs.ts';
import { onConnectionClosed } from './connection-state.ts';
import { useConnectionsStore } from './connections.ts';
import { applyNodeAclVersion, hasUnsavedData } from './node-doc.ts';
import { createOpenZnodeRegistry } from './node-docs.ts';
import { createOpenZnodeLoader } from './node-reading.ts';
import { createNodeEditorWriteActions } from './node-writing.ts';

export {
  getCurrentNodeData,
  hasUnsavedData,
  isSameNodeData,
  type ZnodeValueBytes,
  type NodeEditorState,
} from './node-doc.ts';

export const useNodeStore = defineStore('node', () => {
  const nodes = createOpenZnodeRegistry();
  const reader = createOpenZnodeLoader(nodes);
  const writer = createNodeEditorWriteActions(nodes, reader);
  const connections = useConnectionsStore();
  const { docs, doc } = nodes;

  const dirtyDocs = computed(() => [...docs.value.values()].filter(hasUnsavedData));

  function isNodeDirty(connectionId: string, path: string): boolean {
    const found = doc(connectionId, path);
    return found !== null && hasUnsavedData(found);
  }

  /** Rereads the open znodes that failed with NoAuth. Call this after adding credentials to the session. */
  async function rereadDenied(connectionId: string): Promise<void> {
    const denied = nodes.of(connectionId).filter(({ failure }) => failure?.code === 'NoAuth');
    await Promise.all(denied.map(({ path }) => reader.read(connectionId, path)));
  }

  /** Updates an open znode after its ACL was saved, because an ACL change fires no watch. */
  const updateAclVersion = (connectionId: string, path: string, stat: Stat): void =>
    nodes.change(connectionId, path, (before) => applyNodeAclVersion(before, stat));

  getBackend().on('tree.stale', reader.onStale);
  onConnectionClosed((connectionId) => {
    for (const entry of nodes.of(connectionId)) nodes.forget(connectionId, entry.path);
  });
  // Changes made while disconnected were not reported, so reread the open znodes after connecting.
  watch(
    () => connections.liveSessions,
    (now, before) => {
      for (const [id, session] of now) {
        if (before.get(id) === session) continue;
        // The new session may be connected to a different ensemble. Reread the znodes that have unsaved edits
        // immediately, even if live refresh is off.
        for (const entry of nodes.of(id)) {
          if (hasUnsavedData(entry)) void reader.read(id, entry.path);
          else reader.onStale({ connectionId: id, path: entry.path, what: 'created' });
        }
      }
    },
  );
  // Closing a tab discards its edit. The workbench has already asked the user to confirm.
  onTabClosed((connectionId, path) => {
    if (isNodeDirty(connectionId, path)) writer.revert(connectionId, path);
  });

  return { docs, dirtyDocs, doc, isNodeDirty, rereadDenied, updateAclVersion, ...reader, ...writer };
});
