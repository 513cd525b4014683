/** Turns a step into requests. Those of an overwrite are ordered so that new data is never readable under the old ACL. */

import type { SessionIdentities } from '../../model/acl-rights.ts';
import type { Acl } from '../../model/acl.ts';
import type { NodeRecord } from '../record.ts';
import { buildTemporaryAclForOverwrite, aclExposesData, getSessionPermissions } from './acl-rules.ts';
import type { VersionedAclWrite, NodeWriteOperation } from './perform-write.ts';
import type { CreateStep, UpdateStep } from './step.ts';

type NodeCreateOperation = Extract<NodeWriteOperation, { kind: 'create' }>;
export type NodeUpdateOperation = Extract<NodeWriteOperation, { kind: 'change' }>;

export interface NodeUpdatePlan {
  /** The write to send first, before any descendant of the znode is written. */
  readonly first: NodeUpdateOperation | null;
  /** The ACL to set later, after all descendants of the znode have been written. */
  readonly postponed: VersionedAclWrite | null;
}

export function toCreateOperation({ want, newAcl: { acl, temporary, isDefault } }: CreateStep): NodeCreateOperation {
  return { kind: 'create', want: isDefault ? { ...want, acl, defaultAcl: true } : want, acl: temporary ?? acl };
}

export function toUpdateOperation({ differences, want, target }: UpdateStep): NodeUpdateOperation {
  const acl = differences.includes('acl') ? want.acl : null;
  return {
    kind: 'change',
    data: differences.includes('data') ? { value: want.data, version: target.stat?.version ?? 0 } : null,
    acl: acl === null ? null : { value: acl, aversion: target.stat?.aversion ?? 0 },
    previousAcl: target.acl,
  };
}

/** Whether the wanted ACL must wait until the job has created and deleted the znode's children. */
export function blocksWritesToChildren(
  current: readonly Acl[] | null,
  wanted: readonly Acl[],
  session: SessionIdentities,
): boolean {
  const after = getSessionPermissions(wanted, session);
  if (after.create !== true) return true;
  return after.delete !== true && current !== null && getSessionPermissions(current, session).create === true;
}

/**
 * Plans the order of the data and ACL writes for an existing znode.
 *
 * @param postponesAcl True if the new ACL would block the job's writes to the znode's descendants. The ACL must then be
 *   set last.
 */
export function planNodeUpdate(
  update: NodeUpdateOperation,
  current: readonly Acl[] | null,
  postponesAcl: boolean,
  session: SessionIdentities,
): NodeUpdatePlan {
  const { data, acl } = update;
  if (acl === null) return { first: update, postponed: null };
  if (data === null) return postponesAcl ? { first: null, postponed: acl } : { first: update, postponed: null };
  if (current === null || !aclExposesData(current, acl.value)) {
    return postponesAcl ? { first: { ...update, acl: null }, postponed: acl } : { first: update, postponed: null };
  }
  const interim = buildTemporaryAclForOverwrite(current, acl.value);
  const keepsWrite = getSessionPermissions(acl.value, session).write === true;
  // Skip the temporary ACL and set the final ACL first in two cases. Either the final ACL allows all of the job's
  // remaining writes, or the temporary ACL would not allow the data write.
  if ((keepsWrite && !postponesAcl) || getSessionPermissions(interim, session).write === false) {
    return { first: { ...update, aclFirst: true }, postponed: null };
  }
  return {
    first: { ...update, acl: { value: interim, aversion: acl.aversion }, aclFirst: true },
    postponed: { value: acl.value, aversion: acl.aversion + 1 },
  };
}

/**
 * Predicts the znode's state after the first write. The postponed ACL write expects that state. The result omits the
 * data, to save memory.
 */
export function predictRecordAfterUpdate(current: NodeRecord, first: NodeUpdateOperation | null): NodeRecord {
  if (first === null || current.stat === null) return { ...current, data: null };
  const version = current.stat.version + (first.data === null ? 0 : 1);
  const aversion = current.stat.aversion + (first.acl === null ? 0 : 1);
  return { ...current, data: null, stat: { ...current.stat, version, aversion } };
}
