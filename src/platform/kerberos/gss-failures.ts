/**
 * Translates the error messages of the MIT Kerberos library into explanations with advice. Unknown messages are passed
 * through.
 */

import type { MessageText } from '../../core/base/keyed-message.ts';
import { kerberosMessages } from '../../core/messages/kerberos.ts';
import type { SaslStep } from '../../core/client/sasl.ts';

export type SaslRefusalDetails = Omit<Extract<SaslStep, { kind: 'refused' }>, 'kind'>;

/**
 * Explains why the Kerberos library could not be loaded and how to install it.
 *
 * @param folder The directory in which the app's npm packages are installed.
 */
export function describeMissingKerberosLibrary(message: string, folder: string): MessageText {
  if (message.includes('Opening library')) return kerberosMessages.libraryMissing();
  if (folder.endsWith('.asar')) return kerberosMessages.packageNotBundled();
  const install = folder.includes('node_modules') ? 'npm install --omit=dev' : 'npm ci';
  const command = /Cannot find (module|package) 'kerberos'/.test(message) ? install : 'npm rebuild kerberos';
  return kerberosMessages.packageMissing({ command, folder });
}

/**
 * Explains a GSSAPI error and decides whether the login should be retried.
 *
 * @param user The client principal, if it is known.
 * @param server The server principal, which may lack the realm.
 */
export function explainGssError(message: string, user: string, server: string): SaslRefusalDetails {
  const detail = message.replace(/^Unspecified GSS failure\.\s+Minor code may provide more information: /, '');

  const realm = /(?:find KDC for realm "|Server krbtgt\/)([^"@]+)/.exec(detail)?.[1];
  if (realm !== undefined)
    return {
      reason: kerberosMessages.unknownRealm({ realm }),
    };
  if (/Cannot contact any KDC|unable to reach any KDC|Cannot resolve network address/.test(detail))
    return { reason: kerberosMessages.kdcUnreachable(), retry: 'later' };
  if (/(Ticket|credentials?( has| have)?) expired/i.test(detail)) return { reason: kerberosMessages.ticketExpired() };
  if (/Clock skew|not yet valid/i.test(detail)) return { reason: kerberosMessages.kdcClockSkew() };

  const unknownServer = /Server (?:(\S+) )?not found in Kerberos database/.exec(detail);
  if (unknownServer !== null) {
    const reason = kerberosMessages.unknownServer({ server: unknownServer[1] ?? server });
    return { reason, retry: 'elsewhere' };
  }

  if (/Client .*not found in Kerberos database/.test(detail))
    return { reason: kerberosMessages.unknownClient({ user }) };
  if (/Preauthentication failed|Password incorrect|Decrypt integrity check failed|no suitable keys/.test(detail)) {
    return {
      reason: kerberosMessages.outdatedKeytab({ user }),
    };
  }
  if (detail.includes("Can't find client principal")) return { reason: kerberosMessages.noTicketForUser({ user }) };
  if (/No Kerberos credentials available|No credentials cache found|No credentials are available/.test(detail))
    return { reason: kerberosMessages.noTicket() };
  return { reason: kerberosMessages.failed({ detail }) };
}
