/** Orders the requests that overwrite an existing znode, so that its new data is never readable under its old ACL. */

import type { SessionIdentities } from '../../model/acl-rights.ts';
import type { Acl } from '../../model/acl.ts';
import type { NodeRecord } from '../record.ts';
import { buildInterimAcl, exposesData, sessionRights } from './acl-rules.ts';
import type { AclWrite, Act } from './step.ts';

export type ChangeAct = Extract<Act, { kind: 'change' }>;

export interface ChangePlan {
  /** The write to send when the walk reaches the znode. */
  readonly first: ChangeAct | null;
  /** The ACL to set when the walk has finished the znode's descendants. */
  readonly postponed: AclWrite | null;
}

/** @param postponesAcl Whether the new ACL would block the writes below the znode. */
export function planChange(
  whole: ChangeAct,
  current: readonly Acl[] | null,
  postponesAcl: boolean,
  session: SessionIdentities,
): ChangePlan {
  const { data, acl } = whole;
  if (acl === null) return { first: whole, postponed: null };
  if (data === null) return postponesAcl ? { first: null, postponed: acl } : { first: whole, postponed: null };
  if (current === null || !exposesData(current, acl.value)) {
    return postponesAcl ? { first: { ...whole, acl: null }, postponed: acl } : { first: whole, postponed: null };
  }
  const interim = buildInterimAcl(current, acl.value);
  const keepsWrite = sessionRights(acl.value, session).write === true;
  // An interim ACL is useless if the session may not write under it either.
  if ((keepsWrite && !postponesAcl) || sessionRights(interim, session).write === false) {
    return { first: { ...whole, aclFirst: true }, postponed: null };
  }
  return {
    first: { ...whole, acl: { value: interim, aversion: acl.aversion }, aclFirst: true },
    postponed: { value: acl.value, aversion: acl.aversion + 1 },
  };
}

/** Returns the state in which a postponed write expects to find the znode. The data is dropped to save memory. */
export function predictRecord(now: NodeRecord, first: ChangeAct | null): NodeRecord {
  if (first === null || now.stat === null) return { ...now, data: null };
  const version = now.stat.version + (first.data === null ? 0 : 1);
  const aversion = now.stat.aversion + (first.acl === null ? 0 : 1);
  return { ...now, data: null, stat: { ...now.stat, version, aversion } };
}
