/** Applies, saves, compares and discards the edits of open znodes. */

import type { Stat } from '#core/model/stat.ts';
import type { NodeReadResult } from '../../contract/nodes.ts';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import type { LayeredValueEdit } from '#app/values/view/layered-value.ts';
import { getBackend, toUiFailure } from '#app/shared/view/stores/backend.ts';
import type { ZnodeCreateAclParams } from './create-plan.ts';
import {
  applyNodeWriteOutcome,
  getCurrentNodeData,
  applyNodeEdit,
  hasUnsavedData,
  revertNodeEdit,
  getDraftEncodingError,
  type ZnodeValueBytes,
  type NodeEditorState,
} from './node-doc.ts';
import type { EditorStates } from './editor-states.ts';
import type { CreateZnodeCallResult } from '#app/jobs/view/stores/node-jobs.ts';

type OpenZnodeRegistry = EditorStates<NodeEditorState, NodeReadResult>;

export interface NodeEditorWriteActions {
  readonly edit: (connectionId: string, path: string, data: ZnodeValueBytes, within?: LayeredValueEdit) => void;
  /** Saves the edit, conditional on the version that it started from. Returns whether the data was written. */
  readonly save: (connectionId: string, path: string) => Promise<boolean>;
  /**
   * Saves the edit after a conflict, and replaces the server value that the user has reviewed. If the znode has changed
   * again since, nothing is written. Returns whether the data was written.
   */
  readonly overwrite: (connectionId: string, path: string) => Promise<boolean>;
  /**
   * Discards the edit. If the server has a newer value, the editor shows that value. Otherwise it shows the value that
   * was originally read.
   */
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
  readonly recreate: (
    connectionId: string,
    path: string,
    acls: ZnodeCreateAclParams,
  ) => Promise<CreateZnodeCallResult | null>;
  readonly dismissFailure: (connectionId: string, path: string) => void;
}

export function createNodeEditorWriteActions(nodes: OpenZnodeRegistry): NodeEditorWriteActions {
  /** Returns the editor state after flushing any pending edits into it. */
  const getFlushedState = (connectionId: string, path: string): NodeEditorState | null => {
    flushPendingEdits();
    return nodes.doc(connectionId, path);
  };
  return {
    edit: (connectionId, path, data, within) =>
      nodes.change(connectionId, path, (before) => applyNodeEdit(before, data, within)),
    save(connectionId, path) {
      const doc = getFlushedState(connectionId, path);
      if (!doc?.base || !hasUnsavedData(doc)) return Promise.resolve(false);
      return doc.isCached ? confirmAndWrite(nodes, doc) : write(nodes, doc, doc.base.stat);
    },
    overwrite(connectionId, path) {
      const doc = getFlushedState(connectionId, path);
      const serverValue = doc?.conflict ?? doc?.theirs ?? null;
      return doc !== null && serverValue !== null ? write(nodes, doc, serverValue.stat) : Promise.resolve(false);
    },
    revert(connectionId, path) {
      // Apply any pending editor changes first. Otherwise a delayed change event would bring back the discarded edit.
      flushPendingEdits();
      nodes.change(connectionId, path, revertNodeEdit);
    },
    keepEditing: (connectionId, path) =>
      nodes.change(connectionId, path, (before) => ({ ...before, theirsSeen: true, conflict: null })),
    compare: (connectionId, path) =>
      nodes.change(connectionId, path, (before) => ({ ...before, conflict: before.theirs })),
    async recreate(connectionId, path, acls) {
      const doc = getFlushedState(connectionId, path);
      if (doc === null || doc.busy === 'saving') return null;
      const outcome: { created?: CreateZnodeCallResult } = {};
      await runWrite(nodes, doc, async (data) => {
        const params = { connectionId, path, kind: 'persistent', data, ttlMs: null, parents: true, ...acls } as const;
        outcome.created = await getBackend().call('node.create', params);
        return { kind: 'written', stat: outcome.created.stat, read: outcome.created.read };
      });
      return outcome.created ?? null;
    },
    dismissFailure: (connectionId, path) =>
      nodes.change(connectionId, path, (before) => ({ ...before, saveFailure: null })),
  };
}

/** Saves an edit of a cached value, if a read shows that the value is current. Otherwise it reports the conflict. */
async function confirmAndWrite(
  nodes: OpenZnodeRegistry,
  { connectionId, path, busy, draft }: NodeEditorState,
): Promise<boolean> {
  if (busy === 'saving') return false;
  nodes.change(connectionId, path, (before) => ({ ...before, busy: 'saving', saveFailure: null }));
  await nodes.subscriptionOf(connectionId, path)?.update();
  nodes.change(connectionId, path, (before) => ({ ...before, busy: 'idle' }));
  const doc = nodes.doc(connectionId, path);
  if (!doc?.base || !hasUnsavedData(doc)) return false;
  // Text that was typed during the read has not been saved or reviewed by the user, so it stays a draft.
  if (!doc.isCached) return write(nodes, { ...doc, draft }, doc.base.stat);
  nodes.change(connectionId, path, (before) =>
    before.theirs === null
      ? { ...before, saveFailure: before.failure }
      : { ...before, theirsSeen: true, conflict: before.theirs },
  );
  return false;
}

async function write(
  nodes: OpenZnodeRegistry,
  doc: NodeEditorState,
  { version, czxid, ctime }: Stat,
): Promise<boolean> {
  if (doc.busy === 'saving') return false;
  const { connectionId, path } = doc;
  return runWrite(nodes, doc, (data) =>
    getBackend().call('node.write', { connectionId, path, data, version, shown: { czxid, ctime } }),
  );
}

type Outcome = Parameters<typeof applyNodeWriteOutcome>[2];

/** Writes the editor's current data with `send`, and returns whether it was written. */
async function runWrite(
  nodes: OpenZnodeRegistry,
  doc: NodeEditorState,
  send: (data: ZnodeValueBytes) => Promise<Outcome>,
): Promise<boolean> {
  const { connectionId, path } = doc;
  const subscription = nodes.subscriptionOf(connectionId, path);
  if (subscription === undefined || getDraftEncodingError(doc) !== null) return false;
  const sent = getCurrentNodeData(doc);
  nodes.change(connectionId, path, (before) => ({ ...before, busy: 'saving', saveFailure: null }));
  return subscription.write([path], async () => {
    try {
      const outcome = await send(sent);
      flushPendingEdits();
      nodes.change(connectionId, path, (before) => applyNodeWriteOutcome(before, sent, outcome));
      return outcome.kind === 'written';
    } catch (error) {
      nodes.change(connectionId, path, (before) => ({ ...before, busy: 'idle', saveFailure: toUiFailure(error) }));
      return false;
    }
  });
}
