/** Finds the consequences of writing an ACL that a user should know about before an import or copy. */

import { expandAuthSchemeAclEntries } from '../../model/acl-change.ts';
import { widensAccess } from '../../model/acl-comparison.ts';
import type { SessionIdentities } from '../../model/acl-rights.ts';
import type { Acl } from '../../model/acl.ts';
import type { HazardKind } from '../../model/hazards.ts';
import { getSessionPermissions } from './acl-rules.ts';

/**
 * Returns the warnings for writing the ACL `after` to a znode.
 *
 * @param before The current ACL, or null for a new znode.
 */
export function findAclWarnings(
  before: readonly Acl[] | null,
  after: readonly Acl[],
  session: SessionIdentities,
): HazardKind[] {
  const warnings: HazardKind[] = [];
  const { admin, read, write } = getSessionPermissions(after, session);
  // The new ACL locks the session out only if it denies ADMIN, and also denies READ or WRITE. A session with ADMIN can
  // grant itself the missing permissions.
  if (admin === false && (read === false || write === false)) warnings.push('lockout');
  else if (admin !== true && (read !== true || write !== true)) warnings.push('possibleLockout');
  if (before !== null && widensAccess(before, expandAuthSchemeAclEntries(after, session)))
    warnings.push('widensAccess');
  return warnings;
}
