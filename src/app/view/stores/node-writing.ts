/** Applies, saves, compares and discards the edits of open znodes. */

import type { Stat } from '../../../core/model/stat.ts';
import { settleEdits } from '../base/pending-edits.ts';
import type { LayeredEdit } from '../editor/value/layered-value.ts';
import { backend, failureOf } from './backend.ts';
import type { NewNodeAcls } from './create-plan.ts';
import {
  afterWrite,
  dataOf,
  edited,
  isDirty,
  reverted,
  unwritableOf,
  type NodeData,
  type NodeDoc,
} from './node-doc.ts';
import type { NodeDocs } from './node-docs.ts';
import type { CreatedNode } from './node-jobs.ts';
import type { NodeReading } from './node-reading.ts';

export interface NodeWriting {
  readonly edit: (connectionId: string, path: string, data: NodeData, within?: LayeredEdit) => void;
  /** Saves the edit, conditional on the version that it started from. Returns whether the data was written. */
  readonly save: (connectionId: string, path: string) => Promise<boolean>;
  /**
   * Saves the edit over the conflicting value that the user compared it with, but never over a newer one. Returns
   * whether the data was written.
   */
  readonly overwrite: (connectionId: string, path: string) => Promise<boolean>;
  /** Discards the edit, and shows the server's newer value if there is one, otherwise the value as it was read. */
  readonly revert: (connectionId: string, path: string) => void;
  /** Records that the user has seen the server's newer value and wants to keep editing. */
  readonly keepEditing: (connectionId: string, path: string) => void;
  /** Opens the dialog that compares the edit with the server's value. */
  readonly compare: (connectionId: string, path: string) => void;
  /**
   * Recreates a deleted znode as a persistent one, with the data in the editor and the ACL that the user confirmed.
   *
   * @returns Null on failure, in which case the editor state holds the error.
   */
  readonly createAgain: (connectionId: string, path: string, acls: NewNodeAcls) => Promise<CreatedNode | null>;
  readonly dismissFailure: (connectionId: string, path: string) => void;
}

export function createNodeWriting(nodes: NodeDocs, reading: Pick<NodeReading, 'read'>): NodeWriting {
  /** Returns the editor state after flushing any pending edits into it. */
  const settled = (connectionId: string, path: string): NodeDoc | null => {
    settleEdits();
    return nodes.doc(connectionId, path);
  };
  return {
    edit: (connectionId, path, data, within) =>
      nodes.change(connectionId, path, (before) => edited(before, data, within)),
    save(connectionId, path) {
      const doc = settled(connectionId, path);
      return doc?.base && isDirty(doc) ? write(nodes, doc, doc.base.stat) : Promise.resolve(false);
    },
    overwrite(connectionId, path) {
      const doc = settled(connectionId, path);
      const over = doc?.conflict ?? doc?.theirs ?? null;
      return doc !== null && over !== null ? write(nodes, doc, over.stat) : Promise.resolve(false);
    },
    revert(connectionId, path) {
      // Flush first, because a delayed change event would otherwise restore the edit.
      settleEdits();
      nodes.change(connectionId, path, reverted);
      dropIfUnused(nodes, connectionId, path);
    },
    keepEditing: (connectionId, path) =>
      nodes.change(connectionId, path, (before) => ({ ...before, theirsSeen: true, conflict: null })),
    compare: (connectionId, path) =>
      nodes.change(connectionId, path, (before) => ({ ...before, conflict: before.theirs })),
    async createAgain(connectionId, path, acls) {
      const doc = settled(connectionId, path);
      if (doc === null || doc.busy === 'saving') return null;
      const outcome: { created?: CreatedNode } = {};
      await saving(nodes, doc, async (data) => {
        const params = { connectionId, path, kind: 'persistent', data, ttlMs: null, parents: true, ...acls } as const;
        outcome.created = await backend().call('node.create', params);
        return { kind: 'written', stat: outcome.created.stat, read: outcome.created.read };
      });
      if (outcome.created !== undefined) void reading.read(connectionId, path);
      return outcome.created ?? null;
    },
    dismissFailure: (connectionId, path) =>
      nodes.change(connectionId, path, (before) => ({ ...before, failure: null })),
  };
}

async function write(nodes: NodeDocs, doc: NodeDoc, { version, czxid, ctime }: Stat): Promise<boolean> {
  if (doc.busy === 'saving') return false;
  const { connectionId, path } = doc;
  return saving(nodes, doc, (data) =>
    backend().call('node.write', { connectionId, path, data, version, shown: { czxid, ctime } }),
  );
}

type Outcome = Parameters<typeof afterWrite>[2];

/** Writes the editor's current data with `send`, and returns whether it was written. */
async function saving(nodes: NodeDocs, doc: NodeDoc, send: (data: NodeData) => Promise<Outcome>): Promise<boolean> {
  const { connectionId, path } = doc;
  if (unwritableOf(doc) !== null) return false;
  const sent = dataOf(doc);
  nodes.put({ ...doc, busy: 'saving', failure: null });
  try {
    const outcome = await send(sent);
    // Invalidate reads that started before the write, so that they cannot restore the old value.
    const own = nodes.upkeep(connectionId, path);
    if (own !== undefined) own.readTicket++;
    nodes.change(connectionId, path, (before) => afterWrite(before, sent, outcome));
    if (outcome.kind === 'written') dropIfUnused(nodes, connectionId, path);
    return outcome.kind === 'written';
  } catch (thrown) {
    nodes.change(connectionId, path, (before) => ({ ...before, busy: 'idle', failure: failureOf(thrown) }));
    return false;
  }
}

/** Drops a znode from the store if no view has it open and it has no unsaved edits. */
function dropIfUnused(nodes: NodeDocs, connectionId: string, path: string): void {
  const own = nodes.upkeep(connectionId, path);
  const doc = nodes.doc(connectionId, path);
  if (own !== undefined && own.users <= 0 && doc !== null && !isDirty(doc)) nodes.forget(connectionId, path);
}
