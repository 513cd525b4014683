/** Reads open znodes, and rereads them when a watch reports a change. */

import { parentPath } from '../../../core/model/zpath.ts';
import type { EventPayload } from '../../contract/contract.ts';
import type { NodeValue } from '../../contract/nodes.ts';
import { settleEdits } from '../base/pending-edits.ts';
import { useAppStore } from './app.ts';
import { backend, failureOf, isCancelled } from './backend.ts';
import { afterGone, afterRead, afterReadFailure, afterStat, isDirty, newDoc, type NodeDoc } from './node-doc.ts';
import type { NodeDocs } from './node-docs.ts';

/** A znode whose watch fires constantly is reread at most this often. */
const REREAD_INTERVAL_MS = 250;

export interface NodeReading {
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
  readonly readNewest: (connectionId: string, path: string) => Promise<NodeValue | null>;
  readonly onStale: (event: EventPayload<'tree.stale'>) => void;
}

export function createNodeReading(nodes: NodeDocs): NodeReading {
  const read = async (connectionId: string, path: string): Promise<void> =>
    void (await readNode(nodes, connectionId, path));
  const rereadSoon = (doc: NodeDoc): void => scheduleReread(nodes, doc, read);

  return {
    read,
    readNewest(connectionId, path) {
      nodes.keep(connectionId, path);
      if (nodes.doc(connectionId, path) === null) nodes.put(newDoc(connectionId, path));
      return readNode(nodes, connectionId, path, true);
    },
    open(connectionId, path) {
      const own = nodes.keep(connectionId, path);
      own.users++;
      own.active++;
      if (nodes.doc(connectionId, path) === null) nodes.put(newDoc(connectionId, path));
      const doc = nodes.doc(connectionId, path);
      if (doc?.base === null && doc.busy !== 'reading') void read(connectionId, path);
    },
    setActive(connectionId, path, active) {
      const own = nodes.upkeep(connectionId, path);
      if (own === undefined) return;
      own.active = Math.min(own.users, Math.max(0, own.active + (active ? 1 : -1)));
      if (active && own.behind) void read(connectionId, path);
    },
    release(connectionId, path) {
      const own = nodes.upkeep(connectionId, path);
      if (own === undefined) return;
      own.users--;
      own.active = Math.min(own.active, Math.max(0, own.users));
      const doc = nodes.doc(connectionId, path);
      if (own.users <= 0 && (doc === null || !isDirty(doc))) nodes.forget(connectionId, path);
    },
    onStale({ connectionId, path, what }) {
      const doc = nodes.doc(connectionId, path);
      if (what === 'children') {
        // A deleted child may have been recreated. Its own watch cannot report that, because the deletion consumed it.
        for (const entry of nodes.of(connectionId))
          if (entry.gone && parentPath(entry.path) === path) rereadSoon(entry);
      }
      if (doc === null) return;
      if (what === 'deleted') nodes.put(afterGone(doc));
      else if (what === 'children') void readStat(nodes, connectionId, path);
      else if (useAppStore().settings.liveRefresh || doc.base === null) rereadSoon(doc);
      else nodes.put({ ...doc, stale: true });
    },
  };
}

async function readNode(
  nodes: NodeDocs,
  connectionId: string,
  path: string,
  newest = false,
): Promise<NodeValue | null> {
  const own = nodes.upkeep(connectionId, path);
  if (own === undefined) return null;
  const ticket = ++own.readTicket;
  own.readAtMs = Date.now();
  own.behind = false;
  nodes.change(connectionId, path, (before) => (before.busy === 'idle' ? { ...before, busy: 'reading' } : before));
  try {
    const value = await backend().call('node.read', { connectionId, path, watch: true, ...(newest ? { newest } : {}) });
    if (ticket !== own.readTicket) return value;
    // Flush text that was just typed, so that it counts as an edit and is not overwritten by the read.
    settleEdits();
    nodes.change(connectionId, path, (before) => afterRead(before, value));
    return value;
  } catch (thrown) {
    if (ticket === own.readTicket)
      nodes.change(connectionId, path, (before) => afterReadFailure(before, failureOf(thrown)));
    return null;
  }
}

function scheduleReread(nodes: NodeDocs, { connectionId, path }: NodeDoc, read: NodeReading['read']): void {
  const own = nodes.upkeep(connectionId, path);
  if (own === undefined || own.rereadTimer !== null) return;
  own.behind = own.active === 0;
  if (own.behind) return;
  const waitMs = Math.max(0, own.readAtMs + REREAD_INTERVAL_MS - Date.now());
  own.rereadTimer = setTimeout(() => {
    own.rereadTimer = null;
    void read(connectionId, path);
  }, waitMs);
}

async function readStat(nodes: NodeDocs, connectionId: string, path: string): Promise<void> {
  try {
    const found = await backend().call('node.stat', { connectionId, path });
    nodes.change(connectionId, path, (before) =>
      found === null ? afterGone(before) : afterStat(before, found.stat, found.read),
    );
  } catch (thrown) {
    // Report only bugs. Otherwise the old stat stays visible with its read time, and the connection status shows the
    // problem.
    const failure = failureOf(thrown);
    if (!isCancelled(thrown) && failure.kind === 'bug')
      nodes.change(connectionId, path, (before) => ({ ...before, failure }));
  }
}
