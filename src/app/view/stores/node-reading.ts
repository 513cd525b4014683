/** Reads open znodes, and rereads them when a watch reports a change. */

import { getParentPath } from '../../../core/model/znode-path.ts';
import type { EventPayload } from '../../contract/contract.ts';
import type { NodeReadResult } from '../../contract/nodes.ts';
import { flushPendingEdits } from '../base/pending-edits.ts';
import { useAppStore } from './app.ts';
import { getBackend, toUiFailure, isCallCancelledError } from './backend.ts';
import {
  markNodeDeleted,
  applyZnodeReadResult,
  applyNodeReadFailure,
  applyNodeStat,
  hasUnsavedData,
  createNodeEditorState,
  type NodeEditorState,
} from './node-doc.ts';
import type { OpenZnodeRegistry } from './node-docs.ts';

/** The minimum time between two reads of a znode, even if its watch fires more often. */
const REREAD_INTERVAL_MS = 250;

export interface OpenZnodeLoader {
  /**
   * Opens a znode for a view, and reads it unless it is already loaded. Each call must be paired with one `release`.
   */
  readonly open: (connectionId: string, path: string) => void;
  /** Reports that a view has become visible or hidden. A view starts as visible. */
  readonly setActive: (connectionId: string, path: string, active: boolean) => void;
  /**
   * Reports that a view was closed. A znode with unsaved edits stays in the store until they are saved or discarded.
   */
  readonly release: (connectionId: string, path: string) => void;
  /** Reads a znode and sets a watch. The result never replaces an unsaved edit. */
  readonly read: (connectionId: string, path: string) => Promise<void>;
  /**
   * Like `read`, but first waits for the server to catch up with the leader. Adds the znode to the store if it is not
   * open.
   *
   * @returns Null if the read failed.
   */
  readonly readNewest: (connectionId: string, path: string) => Promise<NodeReadResult | null>;
  readonly onStale: (event: EventPayload<'tree.stale'>) => void;
}

export function createOpenZnodeLoader(nodes: OpenZnodeRegistry): OpenZnodeLoader {
  const read = async (connectionId: string, path: string): Promise<void> =>
    void (await readNode(nodes, connectionId, path));
  const rereadSoon = (doc: NodeEditorState): void => scheduleReread(nodes, doc, read);

  return {
    read,
    readNewest(connectionId, path) {
      nodes.ensureTracking(connectionId, path);
      if (nodes.doc(connectionId, path) === null) nodes.put(createNodeEditorState(connectionId, path));
      return readNode(nodes, connectionId, path, true);
    },
    open(connectionId, path) {
      const tracking = nodes.ensureTracking(connectionId, path);
      tracking.viewCount++;
      tracking.active++;
      if (nodes.doc(connectionId, path) === null) nodes.put(createNodeEditorState(connectionId, path));
      const doc = nodes.doc(connectionId, path);
      if (tracking.needsReread || (doc?.base === null && doc.busy !== 'reading')) void read(connectionId, path);
    },
    setActive(connectionId, path, active) {
      const tracking = nodes.getTracking(connectionId, path);
      if (tracking === undefined) return;
      tracking.active = Math.min(tracking.viewCount, Math.max(0, tracking.active + (active ? 1 : -1)));
      if (active && tracking.needsReread) void read(connectionId, path);
    },
    release(connectionId, path) {
      const tracking = nodes.getTracking(connectionId, path);
      if (tracking === undefined) return;
      tracking.viewCount--;
      tracking.active = Math.min(tracking.active, Math.max(0, tracking.viewCount));
      const doc = nodes.doc(connectionId, path);
      if (tracking.viewCount <= 0 && (doc === null || !hasUnsavedData(doc))) nodes.forget(connectionId, path);
    },
    onStale({ connectionId, path, what }) {
      const doc = nodes.doc(connectionId, path);
      if (what === 'children') {
        // Reread the open children that were deleted, because they may have been created again. A child's own watch
        // cannot report that, because the one-time watch already fired for the deletion.
        for (const entry of nodes.of(connectionId))
          if (entry.gone && getParentPath(entry.path) === path) rereadSoon(entry);
      }
      if (doc === null) return;
      if (what === 'deleted') nodes.put(markNodeDeleted(doc));
      else if (what === 'children') void readStat(nodes, connectionId, path);
      else if (useAppStore().settings.liveRefresh || doc.base === null) rereadSoon(doc);
      else nodes.put({ ...doc, stale: true });
    },
  };
}

async function readNode(
  nodes: OpenZnodeRegistry,
  connectionId: string,
  path: string,
  newest = false,
): Promise<NodeReadResult | null> {
  const tracking = nodes.getTracking(connectionId, path);
  if (tracking === undefined) return null;
  const readId = ++tracking.latestReadId;
  tracking.readAtMs = Date.now();
  tracking.needsReread = false;
  nodes.change(connectionId, path, (before) => (before.busy === 'idle' ? { ...before, busy: 'reading' } : before));
  try {
    const value = await getBackend().call('node.read', {
      connectionId,
      path,
      watch: true,
      ...(newest ? { newest } : {}),
    });
    if (readId !== tracking.latestReadId) return value;
    // First copy any text that was just typed from the editor to the store. The store then knows about the unsaved
    // edit, and does not overwrite it with the data that was read.
    flushPendingEdits();
    nodes.change(connectionId, path, (before) => applyZnodeReadResult(before, value));
    return value;
  } catch (error) {
    if (readId === tracking.latestReadId)
      nodes.change(connectionId, path, (before) => applyNodeReadFailure(before, toUiFailure(error)));
    return null;
  }
}

function scheduleReread(
  nodes: OpenZnodeRegistry,
  { connectionId, path }: NodeEditorState,
  read: OpenZnodeLoader['read'],
): void {
  const tracking = nodes.getTracking(connectionId, path);
  if (tracking === undefined || tracking.rereadTimer !== null) return;
  tracking.needsReread = tracking.active === 0;
  if (tracking.needsReread) return;
  const waitMs = Math.max(0, tracking.readAtMs + REREAD_INTERVAL_MS - Date.now());
  tracking.rereadTimer = setTimeout(() => {
    tracking.rereadTimer = null;
    void read(connectionId, path);
  }, waitMs);
}

async function readStat(nodes: OpenZnodeRegistry, connectionId: string, path: string): Promise<void> {
  try {
    const found = await getBackend().call('node.stat', { connectionId, path });
    nodes.change(connectionId, path, (before) =>
      found === null ? markNodeDeleted(before) : applyNodeStat(before, found.stat, found.read),
    );
  } catch (error) {
    // Show the error only if it is an internal bug. After any other error, the previous stat stays visible with the
    // time at which it was read. The connection status already tells the user about the problem.
    const failure = toUiFailure(error);
    if (!isCallCancelledError(error) && failure.kind === 'bug')
      nodes.change(connectionId, path, (before) => ({ ...before, failure }));
  }
}
