/**
 * Translates the error messages of the MIT Kerberos library into explanations with advice. Unknown messages are passed
 * through.
 */

import type { SaslStep } from '../../core/client/sasl.ts';

export type SaslRefusalDetails = Omit<Extract<SaslStep, { kind: 'refused' }>, 'kind'>;

export const NO_KERBEROS_TICKET_MESSAGE = 'there is no Kerberos ticket: run kinit, or name a keytab';
export const KERBEROS_TICKET_EXPIRED_MESSAGE = 'the Kerberos ticket has expired: run kinit, or name a keytab';
export const KDC_UNREACHABLE_MESSAGE =
  'the KDC does not answer: this computer itself has to reach it (port 88), also where the servers are behind a tunnel';

/**
 * Explains why the Kerberos library could not be loaded and how to install it.
 *
 * @param folder The directory in which the app's npm packages are installed.
 */
export function describeMissingKerberosLibrary(message: string, folder: string): string {
  if (message.includes('Opening library'))
    return 'the system has no Kerberos library: install libgssapi-krb5-2 (Debian, Ubuntu) or krb5-libs (Fedora, Red Hat)';
  if (folder.endsWith('.asar'))
    return 'this desktop package was made without the optional package kerberos: install Zooscope by npm (docs/kerberos.md)';
  const install = folder.includes('node_modules') ? 'npm install --omit=dev' : 'npm ci';
  const command = message.includes("Cannot find package 'kerberos'") ? install : 'npm rebuild kerberos';
  return `the optional package kerberos is missing or not built: run "${command}" in ${folder}, see docs/kerberos.md`;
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
      reason: `the realm ${realm} is not known or not trusted: check its spelling (capitals count) and krb5.conf`,
    };
  if (/Cannot contact any KDC|unable to reach any KDC|Cannot resolve network address/.test(detail))
    return { reason: KDC_UNREACHABLE_MESSAGE, retry: 'later' };
  if (/(Ticket|credentials?( has| have)?) expired/i.test(detail)) return { reason: KERBEROS_TICKET_EXPIRED_MESSAGE };
  if (/Clock skew|not yet valid/i.test(detail))
    return { reason: 'the clocks of this computer and of the KDC are too far apart: set them (NTP)' };
  const unknownServer = /Server (?:(\S+) )?not found in Kerberos database/.exec(detail);
  if (unknownServer !== null) {
    const reason = `the KDC does not know the server ${unknownServer[1] ?? server}: use the host name of its principal, or set the server principal as in its jaas.conf`;
    return { reason, retry: 'elsewhere' };
  }
  if (/Client .*not found in Kerberos database/.test(detail))
    return { reason: `the KDC does not know ${user}: check the principal and its realm` };
  if (/Preauthentication failed|Password incorrect|Decrypt integrity check failed|no suitable keys/.test(detail)) {
    return {
      reason: `the KDC does not take the key of ${user} in the keytab: it was changed since, so get a new keytab`,
    };
  }
  if (detail.includes("Can't find client principal"))
    return { reason: `there is no Kerberos ticket for ${user}: run kinit with that name, or name a keytab` };
  if (/No Kerberos credentials available|No credentials cache found|No credentials are available/.test(detail))
    return { reason: NO_KERBEROS_TICKET_MESSAGE };
  return { reason: `Kerberos failed: ${detail}` };
}
