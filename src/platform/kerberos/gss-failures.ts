/** What went wrong with a Kerberos login, and what to do. In: the words of MIT's library. Those that are not known stay. */

import type { SaslStep } from '../../core/client/sasl.ts';

export type Refusal = Omit<Extract<SaslStep, { kind: 'refused' }>, 'kind'>;

export const NO_TICKET = 'there is no Kerberos ticket: run kinit, or name a keytab';
export const TICKET_EXPIRED = 'the Kerberos ticket has expired: run kinit, or name a keytab';
export const KDC_SILENT =
  'the KDC does not answer: this computer itself has to reach it (port 88), also where the servers are behind a tunnel';

/** @param folder where the app's packages are */
export function missingLibrary(message: string, folder: string): string {
  if (message.includes('Opening library'))
    return 'the system has no Kerberos library: install libgssapi-krb5-2 (Debian, Ubuntu) or krb5-libs (Fedora, Red Hat)';
  if (folder.endsWith('.asar'))
    return 'this desktop package was made without the optional package kerberos: install Zooscope by npm (docs/kerberos.md)';
  const install = folder.includes('node_modules') ? 'npm install --omit=dev' : 'npm ci';
  const command = message.includes("Cannot find package 'kerberos'") ? install : 'npm rebuild kerberos';
  return `the optional package kerberos is missing or not built: run "${command}" in ${folder}, see docs/kerberos.md`;
}

/** @param user who logs in, where that is known @param server its principal, as far as that is known */
export function gssRefusal(message: string, user: string, server: string): Refusal {
  const said = message.replace(/^Unspecified GSS failure\.\s+Minor code may provide more information: /, '');
  const realm = /(?:find KDC for realm "|Server krbtgt\/)([^"@]+)/.exec(said)?.[1];
  if (realm !== undefined)
    return {
      reason: `the realm ${realm} is not known or not trusted: check its spelling (capitals count) and krb5.conf`,
    };
  if (/Cannot contact any KDC|unable to reach any KDC|Cannot resolve network address/.test(said))
    return { reason: KDC_SILENT, retry: 'later' };
  if (/(Ticket|credentials?( has| have)?) expired/i.test(said)) return { reason: TICKET_EXPIRED };
  if (/Clock skew|not yet valid/i.test(said))
    return { reason: 'the clocks of this computer and of the KDC are too far apart: set them (NTP)' };
  const unknown = /Server (?:(\S+) )?not found in Kerberos database/.exec(said);
  if (unknown !== null) {
    const reason = `the KDC does not know the server ${unknown[1] ?? server}: use the host name of its principal, or set the server principal as in its jaas.conf`;
    return { reason, retry: 'elsewhere' };
  }
  if (/Client .*not found in Kerberos database/.test(said))
    return { reason: `the KDC does not know ${user}: check the principal and its realm` };
  if (/Preauthentication failed|Password incorrect|Decrypt integrity check failed|no suitable keys/.test(said)) {
    return {
      reason: `the KDC does not take the key of ${user} in the keytab: it was changed since, so get a new keytab`,
    };
  }
  if (said.includes("Can't find client principal"))
    return { reason: `there is no Kerberos ticket for ${user}: run kinit with that name, or name a keytab` };
  if (/No Kerberos credentials available|No credentials cache found|No credentials are available/.test(said))
    return { reason: NO_TICKET };
  return { reason: `Kerberos failed: ${said}` };
}
