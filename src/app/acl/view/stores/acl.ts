/**
 * The store for the ACLs that are being viewed or edited. The store makes the API calls. State changes and validation
 * are implemented in separate pure functions.
 */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import type { AclChangeMode } from '#core/model/acl-change.ts';
import { equalAcls, type Acl } from '#core/model/acl.ts';
import type { AclReadResult } from '#app/znodes/contract/nodes.ts';
import {
  applyAclReadResult,
  applyAclReadFailure,
  applyAclWriteOutcome,
  applyAclEdit,
  applyAclMove,
  revertAclEdit,
  INITIAL_ACL_EDITOR_STATE,
  setAclSubtreeMode,
  type AclEditorState,
} from './acl-doc.ts';
import { useLoginQuestionsStore } from './login-questions.ts';
import { isAsciiLogin } from '#core/model/digest-logins.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { callWrite } from '#app/shared/view/stores/write-guards.ts';
import { toEditRef, type EditRef, type SaveResult } from '#app/znodes/core/save-state.ts';
import { offerToRestoreEdit, useSavesStore, type SaveContext } from '#app/znodes/view/stores/saves.ts';
import { EditorStates } from '#app/znodes/view/stores/editor-states.ts';

export { getCurrentAclEntries, isIncrementalAclMode, type AclEditorState } from './acl-doc.ts';
export {
  ACL_SCHEMES,
  findAclEntryProblem,
  hasBlockingAclProblem,
  findPlaintextDigestPassword,
  type AclEntryProblem,
} from './acl-rules.ts';

/**
 * Saves the edited ACL. Normally the write expects the ACL version from which the edit started. After a conflict,
 * `overwrite` makes the write expect the other client's version, so that it replaces that client's change.
 */
function saveAcl(
  docs: EditorStates<AclEditorState, AclReadResult>,
  edit: EditRef,
  overwrite: boolean,
  isShown?: () => boolean,
): Promise<boolean> {
  const { connectionId, path } = edit;
  const found = docs.doc(connectionId, path);
  if (!found?.draft || found.subtreeMode !== null) return Promise.resolve(false);
  const { draft, theirs } = found;
  const saves = useSavesStore();
  const { state, subscription } = docs.ensure(connectionId, path);

  async function write({ saveId, signal }: SaveContext): Promise<SaveResult> {
    const expected = overwrite ? theirs : state.value.base;
    const isBaseCurrent = state.value.theirs === null && !saves.isUnknown(edit);
    if (expected === null || (isBaseCurrent && equalAcls(draft, expected.acl))) return { status: 'withdrawn' };
    const { aversion, czxid, ctime } = expected.stat;
    const params = { connectionId, path, acl: [...draft], aversion, shown: { czxid, ctime }, saveId };
    return subscription.write([path], async () => {
      const outcome = await callWrite('acl.write', params, { znodes: [path] }, { signal });
      state.value = applyAclWriteOutcome(state.value, draft, outcome, saves.hasNextSave(edit));
      return { status: outcome.kind === 'written' ? 'saved' : 'conflict' };
    });
  }

  const isEdited = (): boolean => docs.doc(connectionId, path)?.draft != null;
  const settle = (): void =>
    docs.change(connectionId, path, (doc) => (doc.draft ? applyAclEdit(doc, doc.draft, !saves.isSettled(edit)) : doc));
  return saves.run({ connectionId, edits: [edit], draft, write, settle, isEdited, isShown });
}

/**
 * Reads another znode's ACL in order to copy it.
 *
 * @returns Null if the digests are masked, because a copy would store them as `x`.
 * @throws ApiError if the read fails.
 */
export async function readAclForCopy(connectionId: string, path: string): Promise<readonly Acl[] | null> {
  const { acl, masked } = await getBackend().call('acl.read', { connectionId, path });
  return masked ? null : acl;
}

/**
 * Asks the host to compute the `user:hash` ID of a digest entry.
 *
 * @throws ApiError if the call fails.
 */
async function computeDigestId(user: string, password: string): Promise<string> {
  const questions = useLoginQuestionsStore();
  const { id } = await getBackend().call('acl.digest', { user, password });
  if (!isAsciiLogin(user + password)) questions.markNonAscii(id);
  return id;
}

export const useAclStore = defineStore('acl', () => {
  const aclDocs = new EditorStates({
    create: () => INITIAL_ACL_EDITOR_STATE,
    read: (params, signal) => getBackend().call('acl.read', params, { signal }),
    applyValue: applyAclReadResult,
    applyFailure: applyAclReadFailure,
    applyMove: applyAclMove,
  });
  const { doc, use, refresh, change, moveDraft, restore } = aclDocs;
  const saves = useSavesStore();
  /** A request to show the ACL tab of this znode. The znode's view handles it, and then resets it to null. */
  const tabRequest = shallowRef<{ readonly connectionId: string; readonly path: string } | null>(null);

  const isAclDirty = (connectionId: string, path: string): boolean => doc(connectionId, path)?.draft != null;

  function edit(connectionId: string, path: string, acl: readonly Acl[]): void {
    const keepsDraft = saves.keepsDraft(toEditRef('acl', connectionId, path));
    change(connectionId, path, (before) => applyAclEdit(before, acl, keepsDraft));
  }

  function revert(connectionId: string, path: string): void {
    saves.withdraw(toEditRef('acl', connectionId, path));
    change(connectionId, path, revertAclEdit);
  }

  function takeTheirs(connectionId: string, path: string): void {
    const before = doc(connectionId, path);
    const ref = toEditRef('acl', connectionId, path);
    const isEdited = (): boolean => isAclDirty(connectionId, path);
    revert(connectionId, path);
    if (before !== null) offerToRestoreEdit(ref, isEdited, () => restore(ref, before));
  }

  /** Saves the edit, and returns whether the ACL was written. */
  const save = (connectionId: string, path: string, overwrite = false, isShown?: () => boolean): Promise<boolean> =>
    saveAcl(aclDocs, toEditRef('acl', connectionId, path), overwrite, isShown);

  function setSubtreeMode(connectionId: string, path: string, mode: AclChangeMode | null): void {
    change(connectionId, path, (before) => setAclSubtreeMode(before, mode));
  }

  function setExcludePaths(connectionId: string, path: string, excludePaths: readonly string[]): void {
    change(connectionId, path, (before) => ({ ...before, excludePaths }));
  }

  /** Shows the ACL tab of an open znode with "Apply to descendants" checked. */
  function showSubtreeEditor(connectionId: string, path: string): void {
    setSubtreeMode(connectionId, path, aclDocs.ensure(connectionId, path).state.value.subtreeMode ?? 'replace');
    showTab(connectionId, path);
  }

  function showTab(connectionId: string, path: string): void {
    tabRequest.value = { connectionId, path };
  }

  return {
    doc,
    isAclDirty,
    tabRequest,
    showTab,
    use,
    refresh,
    moveDraft,
    restore,
    edit,
    revert,
    takeTheirs,
    save,
    setSubtreeMode,
    setExcludePaths,
    showSubtreeEditor,
    computeDigestId,
  };
});
