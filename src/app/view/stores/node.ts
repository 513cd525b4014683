/**
 * Open nodes: their data, the edits on it, and how both keep up with the server. The rules are in node-doc.ts, the
 * calls in node-reading.ts and node-writing.ts. Must hold: for a node, only the newest read counts and one write
 * runs at a time.
 */

import { defineStore } from 'pinia';
import { computed, watch } from 'vue';
import { backend } from './backend.ts';
import { onTabClosed } from './closed-tabs.ts';
import { onConnectionClosed } from './connection-state.ts';
import { useConnectionsStore } from './connections.ts';
import { isDirty } from './node-doc.ts';
import { createNodeDocs } from './node-docs.ts';
import { createNodeReading } from './node-reading.ts';
import { createNodeWriting } from './node-writing.ts';

export { dataOf, isDirty, sameData, type NodeData, type NodeDoc } from './node-doc.ts';

export const useNodeStore = defineStore('node', () => {
  const nodes = createNodeDocs();
  const reading = createNodeReading(nodes);
  const writing = createNodeWriting(nodes, reading);
  const connections = useConnectionsStore();
  const { docs, doc } = nodes;

  const dirtyDocs = computed(() => [...docs.value.values()].filter(isDirty));

  function isNodeDirty(connectionId: string, path: string): boolean {
    const found = doc(connectionId, path);
    return found !== null && isDirty(found);
  }

  /** Reads what this session was not let at, after it got other credentials. */
  async function readDenied(connectionId: string): Promise<void> {
    const denied = nodes.of(connectionId).filter(({ failure }) => failure?.code === 'NoAuth');
    await Promise.all(denied.map(({ path }) => reading.read(connectionId, path)));
  }

  backend().on('tree.stale', reading.onStale);
  onConnectionClosed((connectionId) => {
    for (const entry of nodes.of(connectionId)) nodes.forget(connectionId, entry.path);
  });
  // What changed while there was no connection told nobody: read again what is open.
  watch(
    () => connections.standing,
    (now, before) => {
      for (const [id, session] of now) {
        if (before.get(id) === session) continue;
        // An edit is compared at once, whatever is refreshed by itself: a new session may be one to another ensemble.
        for (const entry of nodes.of(id)) {
          if (isDirty(entry)) void reading.read(id, entry.path);
          else reading.onStale({ connectionId: id, path: entry.path, what: 'created' });
        }
      }
    },
  );
  // A tab closed by the person takes its edit with it; the workbench has asked.
  onTabClosed((connectionId, path) => {
    if (isNodeDirty(connectionId, path)) writing.revert(connectionId, path);
  });

  return { docs, dirtyDocs, doc, isNodeDirty, readDenied, ...reading, ...writing };
});
