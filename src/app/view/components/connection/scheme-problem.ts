/** Why a scheme that somebody has typed cannot be that of credentials. */

import { takesNoCredentials } from '../../../../core/model/acl.ts';
import type { MessageKey } from '../../i18n/i18n.ts';

/** @returns null where a server may take it */
export function schemeProblem(typed: string): MessageKey | null {
  const scheme = typed.trim().toLowerCase();
  if (!takesNoCredentials(scheme)) return null;
  return scheme === 'sasl' ? 'connection.problem.schemeSasl' : 'connection.problem.schemeOfAcls';
}
