/** Describes the substitute for a hidden ACL, for a job and for an undo. */

import { maskDigestHashes } from '../../model/acl-comparison.ts';
import { listAuthenticatedIdentities, type SessionIdentities } from '../../model/acl-rights.ts';
import { formatAcl, type Acl } from '../../model/acl.ts';
import { escapeForDisplay } from '../../model/display-escape.ts';
import { findAclRisksForMissingParents } from '../../model/inherited-acl.ts';

export interface SubstituteDescription {
  /** The substitute, without its digest hashes. */
  readonly acl: string;
  /** The users who lose access. It is empty if there are none, or if the hidden ACL is unknown. */
  readonly users: string;
}

export function describeSubstitute(
  hidden: readonly Acl[] | null,
  substitute: readonly Acl[],
  session: SessionIdentities,
): SubstituteDescription {
  const { droppedUsers } = findAclRisksForMissingParents(hidden, substitute, listAuthenticatedIdentities(session));
  return {
    acl: escapeForDisplay(maskDigestHashes(substitute).map(formatAcl).join(',')),
    users: escapeForDisplay(droppedUsers.join(', ')),
  };
}
