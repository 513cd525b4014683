/** ACLs under view and edit. The rules are in acl-doc.ts and acl-rules.ts; here are the calls. */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import type { AclChangeMode } from '../../../core/model/acl-change.ts';
import type { Acl } from '../../../core/model/acl.ts';
import { onAclsChanged } from './acl-changes.ts';
import {
  aclAfterRead,
  aclAfterReadFailure,
  aclAfterWrite,
  aclEdited,
  aclReverted,
  entriesOf,
  NEW_ACL_DOC,
  withSubtreeMode,
  type AclDoc,
} from './acl-doc.ts';
import { backend, failureOf } from './backend.ts';
import { onTabClosed } from './closed-tabs.ts';
import { onConnectionClosed } from './connection-state.ts';
import { deleteEntry, setEntry } from './map-ref.ts';

export { entriesOf, type AclDoc } from './acl-doc.ts';
export { SCHEMES, entryProblem, isBlocked, passwordIn, type EntryProblem } from './acl-rules.ts';

const keyOf = (connectionId: string, path: string): string => `${connectionId}\n${path}`;

/** The ACLs at hand, each under its connection and path. */
function createAclDocs() {
  const docs = shallowRef<ReadonlyMap<string, AclDoc>>(new Map());

  const doc = (connectionId: string, path: string): AclDoc | null => docs.value.get(keyOf(connectionId, path)) ?? null;

  function put(connectionId: string, path: string, next: AclDoc | null): void {
    if (next === null) deleteEntry(docs, keyOf(connectionId, path));
    else setEntry(docs, keyOf(connectionId, path), next);
  }

  function change(connectionId: string, path: string, step: (doc: AclDoc) => AclDoc): void {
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

/** Saves the edit, conditional on the version that it started from or, with `overwrite`, on the conflicting one. */
async function saveAcl(
  { doc, put, change }: ReturnType<typeof createAclDocs>,
  connectionId: string,
  path: string,
  overwrite: boolean,
): Promise<boolean> {
  const found = doc(connectionId, path);
  const onto = overwrite ? found?.theirs : found?.base;
  if (found === null || !onto || found.busy === 'saving' || found.subtreeMode !== null) return false;
  const sent = entriesOf(found);
  put(connectionId, path, { ...found, busy: 'saving', saveFailure: null });
  try {
    const { aversion, czxid, ctime } = onto.stat;
    const params = { connectionId, path, acl: [...sent], aversion, shown: { czxid, ctime } };
    const outcome = await backend().call('acl.write', params);
    change(connectionId, path, (before) => aclAfterWrite(before, sent, outcome));
    return outcome.kind === 'written';
  } catch (thrown) {
    change(connectionId, path, (before) => ({ ...before, busy: 'idle', saveFailure: failureOf(thrown) }));
    return false;
  }
}

/** The ACL of another node, to be taken over; null where its digests are hidden, and would be stored as `x`. @throws ApiError */
export async function aclToCopy(connectionId: string, path: string): Promise<readonly Acl[] | null> {
  const { acl, masked } = await backend().call('acl.read', { connectionId, path });
  return masked ? null : acl;
}

export const useAclStore = defineStore('acl', () => {
  const aclDocs = createAclDocs();
  const { docs, doc, put, change, list } = aclDocs;
  /** The znode whose view should switch to its ACL tab. That view resets it. */
  const tabRequest = shallowRef<{ readonly connectionId: string; readonly path: string } | null>(null);

  const isAclDirty = (connectionId: string, path: string): boolean => doc(connectionId, path)?.draft != null;

  /** Reads the ACL; an edit stays as it is. */
  async function read(connectionId: string, path: string): Promise<void> {
    if (doc(connectionId, path) === null) put(connectionId, path, NEW_ACL_DOC);
    change(connectionId, path, (before) => (before.busy === 'idle' ? { ...before, busy: 'reading' } : before));
    try {
      const value = await backend().call('acl.read', { connectionId, path });
      change(connectionId, path, (before) => aclAfterRead(before, value));
    } catch (thrown) {
      change(connectionId, path, (before) => aclAfterReadFailure(before, failureOf(thrown)));
    }
  }

  /** The view is gone: an ACL that is not edited is forgotten. */
  function release(connectionId: string, path: string): void {
    if (!isAclDirty(connectionId, path)) put(connectionId, path, null);
  }

  function edit(connectionId: string, path: string, acl: readonly Acl[]): void {
    change(connectionId, path, (before) => aclEdited(before, acl));
  }

  function revert(connectionId: string, path: string): void {
    change(connectionId, path, aclReverted);
  }

  /** @returns whether the ACL was written */
  const save = (connectionId: string, path: string, overwrite = false): Promise<boolean> =>
    saveAcl(aclDocs, connectionId, path, overwrite);

  function setSubtreeMode(connectionId: string, path: string, mode: AclChangeMode | null): void {
    change(connectionId, path, (before) => withSubtreeMode(before, mode));
  }

  function setExcludePaths(connectionId: string, path: string, excludePaths: readonly string[]): void {
    change(connectionId, path, (before) => ({ ...before, excludePaths }));
  }

  /** Shows the ACL tab of an open znode with "Apply to descendants" checked. */
  function showSubtreeEditor(connectionId: string, path: string): void {
    const current = doc(connectionId, path) ?? NEW_ACL_DOC;
    put(connectionId, path, withSubtreeMode(current, current.subtreeMode ?? 'replace'));
    tabRequest.value = { connectionId, path };
  }

  /** The id of a digest entry, made by the app. @throws ApiError */
  async function digest(user: string, password: string): Promise<string> {
    return (await backend().call('acl.digest', { user, password })).id;
  }

  onConnectionClosed((closedId) => {
    for (const { connectionId, path } of list()) if (connectionId === closedId) put(connectionId, path, null);
  });
  onTabClosed((connectionId, path) => put(connectionId, path, null));
  onAclsChanged((mayAffect) => {
    for (const { connectionId, path } of list()) {
      if (mayAffect(path) && doc(connectionId, path)?.busy !== 'saving') void read(connectionId, path);
    }
  });

  const queries = { docs, doc, isAclDirty, tabRequest };
  return { ...queries, read, release, edit, revert, save, setSubtreeMode, setExcludePaths, showSubtreeEditor, digest };
});
