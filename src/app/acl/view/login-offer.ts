/** Finds the new digest user whose login would keep a session from being locked out by an ACL change. */

import { assessAclChange, type AclChangeAssessment } from '#core/model/acl-change.ts';
import { listAuthenticatedIdentities, type SessionIdentities } from '#core/model/acl-rights.ts';
import type { Acl } from '#core/model/acl.ts';
import type { NewPassword } from './stores/new-passwords.ts';

export interface LoginOffer extends NewPassword {
  /** The session's identities after the login. */
  readonly session: SessionIdentities;
  /** What the change does to the session after the login. */
  readonly assessment: AclChangeAssessment;
  /** Whether logging in is the main action. A session that already has a login may be giving the znode away. */
  readonly isRecommended: boolean;
}

const countLosses = ({ adminLoss, readLoss }: AclChangeAssessment): number =>
  [adminLoss, readLoss].filter((loss) => loss !== 'none').length;

/** Returns the login that keeps the most access, or null if none keeps more than the session would have anyway. */
export function findLoginOffer(
  before: readonly Acl[],
  after: readonly Acl[],
  current: SessionIdentities,
  passwords: readonly NewPassword[],
): LoginOffer | null {
  // The server would expand an `auth` entry to the new login too, and so store more than the review shows.
  if (after.some(({ id }) => id.scheme === 'auth')) return null;

  const isRecommended = listAuthenticatedIdentities(current).length === 0;
  const offers = passwords.map((password): LoginOffer => {
    const session = { ...current, own: [...current.own, { scheme: 'digest', id: password.id }] };
    return { ...password, session, assessment: assessAclChange(before, after, session), isRecommended };
  });

  const lossesWithoutLogin = countLosses(assessAclChange(before, after, current));
  const [best] = offers.sort((one, other) => countLosses(one.assessment) - countLosses(other.assessment));
  return best !== undefined && countLosses(best.assessment) < lossesWithoutLogin ? best : null;
}
