/** Finds the harm of an ACL that the job chooses for a new znode, because neither the source nor an option states one. */

import { listAuthenticatedIdentities, type SessionIdentities } from '../../model/acl-rights.ts';
import type { Acl } from '../../model/acl.ts';
import { findAclRisksForMissingParents } from '../../model/inherited-acl.ts';
import { addsReader } from './acl-rules.ts';
import { addReportWarnings } from './node-reports.ts';
import type { PrivateValueIndex } from './private-values.ts';
import type { NodeWriteStrategy } from './strategy.ts';

const EXPOSED = "the znode has the value of a private znode, but would inherit its parent's more permissive ACL";
const HIDDEN = "the digest hashes in the znode's ACL are hidden without ADMIN permission, and a substitute ACL";

function describeSubstituteHarm(
  original: readonly Acl[] | null,
  substitute: readonly Acl[],
  session: SessionIdentities,
): string | null {
  if (original === null) return "the znode's ACL is unknown, and a substitute ACL may lock its users out";
  const { droppedUsers } = findAclRisksForMissingParents(original, substitute, listAuthenticatedIdentities(session));
  if (droppedUsers.length > 0) return `${HIDDEN} would lock out ${droppedUsers.join(', ')}`;
  return addsReader(original, substitute) ? `${HIDDEN} would let this session's user read it` : null;
}

/** @param skips Whether to skip such a znode. Otherwise it only gets a warning. */
export function guardUnstatedAcls(
  strategy: NodeWriteStrategy,
  privateValues: PrivateValueIndex | null,
  session: SessionIdentities,
  skips: boolean,
): NodeWriteStrategy {
  return {
    ...strategy,
    reviewCreate(path, planned, want, acl, source) {
      const isSubstitute = planned.reason === 'aclMasked';
      const value = !isSubstitute && want.defaultAcl === true && want.data?.length ? want.data : null;
      const isExposed = value !== null && privateValues?.isExposedBy(path, value, acl) === true;
      const message = isSubstitute ? describeSubstituteHarm(source.acl, acl, session) : isExposed ? EXPOSED : null;
      if (skips && message !== null) return { ...planned, action: 'leave', reason: 'aclNotStated', message };
      const mayBeExposed = value !== null && privateValues?.isWiderThanExtra(acl) === true;
      const report = addReportWarnings(planned, isExposed ? ['exposesValue'] : mayBeExposed ? ['replacesPrivate'] : []);
      return strategy.reviewCreate?.(path, report, want, acl, source) ?? report;
    },
  };
}
