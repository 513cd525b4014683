/** Applies, saves, compares and discards the edits of open znodes. */

import type { NodeReadResult } from '../../contract/nodes.ts';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import type { LayeredValueEdit } from '#app/values/view/layered-value.ts';
import { callWrite } from '#app/shared/view/stores/write-guards.ts';
import type { ZnodeCreateAclParams } from './create-plan.ts';
import {
  applyNodeWriteOutcome,
  getCurrentNodeData,
  applyNodeEdit,
  dropUnchangedDraft,
  holdsData,
  rebaseNodeEdit,
  revertNodeEdit,
  getDraftEncodingError,
  type ZnodeValueBytes,
  type NodeEditorState,
} from './node-doc.ts';
import type { EditorStates } from './editor-states.ts';
import type { OpenEditors } from './encode-draft.ts';
import type { CreateZnodeCallResult } from '#app/jobs/view/stores/node-jobs.ts';
import type { TabRef } from '#app/workbench/view/editor-groups.ts';
import { toEditRef, type SaveResult } from '../../core/save-state.ts';
import { offerToRestoreEdit, useSavesStore, type SaveContext, type SaveRequest } from './saves.ts';

type OpenZnodeRegistry = EditorStates<NodeEditorState, NodeReadResult>;

type Draft = NonNullable<NodeEditorState['draft']>;

export interface SaveOptions extends Pick<SaveRequest, 'isShown'> {
  /** The draft at the time of the user's request. The default is the current one. */
  readonly draft?: Draft | undefined;
}

export interface NodeEditorWriteActions {
  readonly edit: (connectionId: string, path: string, data: ZnodeValueBytes, within?: LayeredValueEdit) => void;
  /** Saves the edit, conditional on the version that it started from. Returns whether the data was written. */
  readonly save: (connectionId: string, path: string, options?: SaveOptions) => Promise<boolean>;
  /**
   * Saves the edit after a conflict, and replaces the server value that the user has reviewed. If the znode has changed
   * again since, nothing is written. Returns whether the data was written.
   */
  readonly overwrite: (connectionId: string, path: string, options?: SaveOptions) => Promise<boolean>;
  /**
   * Discards the edit. If the server has a newer value, the editor shows that value. Otherwise it shows the value that
   * was originally read.
   */
  readonly revert: (connectionId: string, path: string) => void;
  /** Discards the edit, and offers to undo that. */
  readonly takeTheirs: (connectionId: string, path: string) => void;
  /** Resolves a conflict with a draft that will replace the other client's value. It writes nothing. */
  readonly rebase: (connectionId: string, path: string, draft: Draft) => void;
  /** Records that the user has seen the server's newer value and wants to keep editing. */
  readonly keepEditing: (connectionId: string, path: string) => void;
  /** Opens the dialog that compares the edit with the server's value. */
  readonly compare: (connectionId: string, path: string) => void;
  /**
   * Recreates a deleted znode as a persistent one, with the data in the editor and the ACL that the user confirmed.
   *
   * @param signal Cancels the encoding of a custom format, but not a write.
   * @returns Null if the editor has no data that can be written, or the user has cancelled.
   * @throws ApiError
   */
  readonly recreate: (
    connectionId: string,
    path: string,
    acls: ZnodeCreateAclParams,
    signal?: AbortSignal,
  ) => Promise<CreateZnodeCallResult | null>;
}

export function createNodeEditorWriteActions(nodes: OpenZnodeRegistry): NodeEditorWriteActions {
  /** Returns the editor state after flushing any pending edits into it. */
  const getFlushedState = (connectionId: string, path: string): NodeEditorState | null => {
    flushPendingEdits();
    return nodes.doc(connectionId, path);
  };
  const saves = useSavesStore();
  function revert(connectionId: string, path: string): void {
    // Apply any pending editor changes first. Otherwise a delayed change event would bring back the discarded edit.
    flushPendingEdits();
    saves.withdraw(toEditRef('data', connectionId, path));
    nodes.change(connectionId, path, revertNodeEdit);
  }
  return {
    edit(connectionId, path, data, within) {
      const keepsDraft = saves.keepsDraft(toEditRef('data', connectionId, path));
      nodes.change(connectionId, path, (before) => applyNodeEdit(before, data, within, keepsDraft));
    },
    save: (connectionId, path, options) => save(nodes, getFlushedState(connectionId, path), null, options),
    overwrite(connectionId, path, options) {
      const doc = getFlushedState(connectionId, path);
      const serverValue = doc?.conflict ?? doc?.theirs ?? null;
      return serverValue === null ? Promise.resolve(false) : save(nodes, doc, serverValue, options);
    },
    revert,
    takeTheirs(connectionId, path) {
      const doc = getFlushedState(connectionId, path);
      revert(connectionId, path);
      if (!doc?.draft) return;
      offerToRestoreEdit(
        toEditRef('data', connectionId, path),
        () => getFlushedState(connectionId, path)?.draft != null,
        () => nodes.restore(doc, { ...doc, conflict: null, theirsSeen: false }),
      );
    },
    rebase(connectionId, path, draft) {
      saves.dismiss(toEditRef('data', connectionId, path));
      nodes.change(connectionId, path, (doc) => {
        const theirs = doc.conflict ?? doc.theirs;
        return theirs === null ? doc : rebaseNodeEdit(doc, theirs, draft);
      });
    },
    keepEditing: (connectionId, path) =>
      nodes.change(connectionId, path, (before) => ({ ...before, theirsSeen: true, conflict: null })),
    compare: (connectionId, path) =>
      nodes.change(connectionId, path, (before) => ({ ...before, conflict: before.theirs })),
    async recreate(connectionId, path, acls, signal) {
      const doc = getFlushedState(connectionId, path);
      const subscription = nodes.subscriptionOf(connectionId, path);
      if (doc === null || subscription === undefined || getDraftEncodingError(doc) !== null) return null;
      const encoded =
        doc.draft === null ? { data: getCurrentNodeData(doc) } : await toStoredData(nodes, doc, doc.draft, signal);
      if (encoded === null) return null;
      const { data } = encoded;
      return subscription.write([path], async () => {
        const params = { connectionId, path, kind: 'persistent', data, ttlMs: null, parents: true, ...acls } as const;
        const created = await callWrite('node.create', params, { znodes: [path] });
        flushPendingEdits();
        nodes.change(connectionId, path, (now) => applyNodeWriteOutcome(now, data, { ...created, kind: 'written' }));
        return created;
      });
    },
  };
}

/**
 * Returns the bytes to write for a draft, or null if the user has cancelled the save.
 *
 * @throws ApiError if the draft's custom format fails.
 */
export async function toStoredData(
  nodes: OpenEditors,
  tab: TabRef,
  draft: Draft,
  signal?: AbortSignal,
): Promise<{ readonly data: ZnodeValueBytes } | null> {
  return draft.formatId === undefined
    ? draft
    : (await import('./encode-draft.ts')).encodeDraft(nodes, tab, draft, signal);
}

/** @param replaced The other client's value that the user has agreed to overwrite. */
function save(
  nodes: OpenZnodeRegistry,
  requested: NodeEditorState | null,
  replaced: NodeReadResult | null,
  { draft = requested?.draft ?? undefined, isShown }: SaveOptions = {},
): Promise<boolean> {
  if (!requested?.draft || draft === undefined || draft.within?.unwritable) return Promise.resolve(false);
  const { connectionId, path } = requested;
  const savedDraft = draft;
  const saves = useSavesStore();
  const edit = toEditRef('data', connectionId, path);
  // If the tab is closed and opened again, it has another state, which this save must not change.
  const { state, subscription } = nodes.ensure(connectionId, path);

  async function write({ saveId, signal }: SaveContext): Promise<SaveResult> {
    // A cached value must first be compared with the server.
    if (state.value.isCached && replaced === null) await subscription.update();
    const doc = state.value;
    if (signal.aborted || doc.base === null || doc.draft === null) return { status: 'withdrawn' };
    if (replaced === null && (doc.isCached || doc.conflict !== null)) {
      if (doc.theirs === null) return { status: 'failed', ...(doc.failure && { failure: doc.failure }) };
      state.value = { ...doc, theirsSeen: true, conflict: doc.theirs };
      return { status: 'conflict' };
    }
    if (doc.theirs === null && holdsData(doc, doc.base.data, savedDraft.data) && !saves.isUnknown(edit))
      return { status: 'withdrawn' };
    const encoded = await toStoredData(nodes, doc, savedDraft, signal);
    if (encoded === null) return { status: 'withdrawn' };
    const { data } = encoded;
    const { version, czxid, ctime } = (replaced ?? doc.base).stat;
    const params = { connectionId, path, data, version, shown: { czxid, ctime }, saveId };
    return subscription.write([path], async () => {
      const outcome = await callWrite('node.write', params, { znodes: [path] }, { signal });
      flushPendingEdits();
      state.value = applyNodeWriteOutcome(state.value, data, outcome, saves.hasNextSave(edit));
      return { status: outcome.kind === 'written' ? 'saved' : 'conflict' };
    });
  }

  const isEdited = (): boolean => nodes.doc(connectionId, path)?.draft != null;
  function settle(): void {
    flushPendingEdits();
    if (saves.isSettled(edit)) nodes.change(connectionId, path, dropUnchangedDraft);
  }
  return saves.run({ connectionId, edits: [edit], draft, write, settle, isEdited, isShown });
}
