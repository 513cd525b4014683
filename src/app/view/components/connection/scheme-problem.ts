/** Checks whether credentials can use the scheme that the user typed. */

import { takesNoCredentials } from '../../../../core/model/acl.ts';
import type { MessageKey } from '../../i18n/i18n.ts';

/** @returns The message key of the error, or null if a server may accept the scheme. */
export function schemeProblem(typed: string): MessageKey | null {
  const scheme = typed.trim().toLowerCase();
  if (!takesNoCredentials(scheme)) return null;
  return scheme === 'sasl' ? 'connection.problem.schemeSasl' : 'connection.problem.schemeOfAcls';
}
