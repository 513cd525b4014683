/**
 * The store for the ACLs that are being viewed or edited. The store makes the API calls. State changes and validation
 * are implemented in separate pure functions.
 */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import type { AclChangeMode } from '../../../core/model/acl-change.ts';
import type { Acl } from '../../../core/model/acl.ts';
import { onAclsChanged } from './acl-changes.ts';
import {
  applyAclReadResult,
  applyAclReadFailure,
  applyAclWriteOutcome,
  applyAclEdit,
  revertAclEdit,
  getCurrentAclEntries,
  INITIAL_ACL_EDITOR_STATE,
  setAclSubtreeMode,
  type AclEditorState,
} from './acl-doc.ts';
import { getBackend, toUiFailure } from './backend.ts';
import { onTabClosed } from './closed-tabs.ts';
import { onConnectionClosed } from './connection-state.ts';
import { deleteFromMapRef, setInMapRef } from './map-ref.ts';
import { useNodeStore } from './node.ts';

export { getCurrentAclEntries, type AclEditorState } from './acl-doc.ts';
export {
  ACL_SCHEMES,
  findAclEntryProblem,
  hasBlockingAclProblem,
  findPlaintextDigestPassword,
  type AclEntryProblem,
} from './acl-rules.ts';

const keyOf = (connectionId: string, path: string): string => `${connectionId}\n${path}`;

/** Creates the map of ACL editor states, keyed by connection and path. */
function createAclEditorStates() {
  const docs = shallowRef<ReadonlyMap<string, AclEditorState>>(new Map());

  const doc = (connectionId: string, path: string): AclEditorState | null =>
    docs.value.get(keyOf(connectionId, path)) ?? null;

  function put(connectionId: string, path: string, next: AclEditorState | null): void {
    if (next === null) deleteFromMapRef(docs, keyOf(connectionId, path));
    else setInMapRef(docs, keyOf(connectionId, path), next);
  }

  function change(connectionId: string, path: string, step: (doc: AclEditorState) => AclEditorState): void {
    const before = doc(connectionId, path);
    if (before !== null) put(connectionId, path, step(before));
  }

  /** Lists the connection and path of every ACL in the store. */
  function list(): { readonly connectionId: string; readonly path: string }[] {
    return [...docs.value.keys()].map((key) => {
      const separator = key.indexOf('\n');
      return { connectionId: key.slice(0, separator), path: key.slice(separator + 1) };
    });
  }

  return { docs, doc, put, change, list };
}

type AclEditorStates = ReturnType<typeof createAclEditorStates>;

/** Reads the ACL from the server without discarding an unsaved edit. */
async function readAcl({ doc, put, change }: AclEditorStates, connectionId: string, path: string): Promise<void> {
  if (doc(connectionId, path) === null) put(connectionId, path, INITIAL_ACL_EDITOR_STATE);
  change(connectionId, path, (before) => (before.busy === 'idle' ? { ...before, busy: 'reading' } : before));
  try {
    const value = await getBackend().call('acl.read', { connectionId, path });
    change(connectionId, path, (before) => applyAclReadResult(before, value));
  } catch (error) {
    change(connectionId, path, (before) => applyAclReadFailure(before, toUiFailure(error)));
  }
}

/**
 * Saves the edited ACL. Normally the write expects the ACL version from which the edit started. After a conflict,
 * `overwrite` makes the write expect the other client's version, so that it replaces that client's change.
 */
async function saveAcl(
  { doc, put, change }: AclEditorStates,
  connectionId: string,
  path: string,
  overwrite: boolean,
): Promise<boolean> {
  const found = doc(connectionId, path);
  const expected = overwrite ? found?.theirs : found?.base;
  if (found === null || !expected || found.busy === 'saving' || found.subtreeMode !== null) return false;
  const sent = getCurrentAclEntries(found);
  put(connectionId, path, { ...found, busy: 'saving', saveFailure: null });
  try {
    const { aversion, czxid, ctime } = expected.stat;
    const params = { connectionId, path, acl: [...sent], aversion, shown: { czxid, ctime } };
    const outcome = await getBackend().call('acl.write', params);
    change(connectionId, path, (before) => applyAclWriteOutcome(before, sent, outcome));
    if (outcome.kind === 'written') useNodeStore().updateAclVersion(connectionId, path, outcome.value.stat);
    return outcome.kind === 'written';
  } catch (error) {
    change(connectionId, path, (before) => ({ ...before, busy: 'idle', saveFailure: toUiFailure(error) }));
    return false;
  }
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
  return (await getBackend().call('acl.digest', { user, password })).id;
}

/**
 * Keeps the loaded ACLs up to date. An ACL is discarded when its tab or connection closes, and is read again when it
 * may have changed.
 */
function keepAclsCurrent(aclDocs: AclEditorStates): void {
  const { doc, put, list } = aclDocs;
  onConnectionClosed((closedId) => {
    for (const { connectionId, path } of list()) if (connectionId === closedId) put(connectionId, path, null);
  });
  onTabClosed((connectionId, path) => put(connectionId, path, null));
  onAclsChanged((mayAffect) => {
    for (const { connectionId, path } of list()) {
      if (mayAffect(path) && doc(connectionId, path)?.busy !== 'saving') void readAcl(aclDocs, connectionId, path);
    }
  });
}

export const useAclStore = defineStore('acl', () => {
  const aclDocs = createAclEditorStates();
  const { docs, doc, put, change } = aclDocs;
  /**
   * A request to show the ACL tab of this znode. The znode's view switches to that tab, and then resets this value to
   * null.
   */
  const tabRequest = shallowRef<{ readonly connectionId: string; readonly path: string } | null>(null);

  const isAclDirty = (connectionId: string, path: string): boolean => doc(connectionId, path)?.draft != null;

  const read = (connectionId: string, path: string): Promise<void> => readAcl(aclDocs, connectionId, path);

  /** Drops an ACL from the store when its view is unmounted, unless it has an unsaved edit. */
  function release(connectionId: string, path: string): void {
    if (!isAclDirty(connectionId, path)) put(connectionId, path, null);
  }

  function edit(connectionId: string, path: string, acl: readonly Acl[]): void {
    change(connectionId, path, (before) => applyAclEdit(before, acl));
  }

  function revert(connectionId: string, path: string): void {
    change(connectionId, path, revertAclEdit);
  }

  /** Saves the edit, and returns whether the ACL was written. */
  const save = (connectionId: string, path: string, overwrite = false): Promise<boolean> =>
    saveAcl(aclDocs, connectionId, path, overwrite);

  function setSubtreeMode(connectionId: string, path: string, mode: AclChangeMode | null): void {
    change(connectionId, path, (before) => setAclSubtreeMode(before, mode));
  }

  function setExcludePaths(connectionId: string, path: string, excludePaths: readonly string[]): void {
    change(connectionId, path, (before) => ({ ...before, excludePaths }));
  }

  /** Shows the ACL tab of an open znode with "Apply to descendants" checked. */
  function showSubtreeEditor(connectionId: string, path: string): void {
    const current = doc(connectionId, path) ?? INITIAL_ACL_EDITOR_STATE;
    put(connectionId, path, setAclSubtreeMode(current, current.subtreeMode ?? 'replace'));
    tabRequest.value = { connectionId, path };
  }

  keepAclsCurrent(aclDocs);

  const queries = { docs, doc, isAclDirty, tabRequest };
  return {
    ...queries,
    read,
    release,
    edit,
    revert,
    save,
    setSubtreeMode,
    setExcludePaths,
    showSubtreeEditor,
    computeDigestId,
  };
});
