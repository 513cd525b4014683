/**
 * When a connection test may begin by itself. Pure. Must hold: it asks nobody anything, shows nobody a password, and goes
 * to no server but those that a person has typed to their end.
 */

import type { ProfileDraft } from '../../../contract/connections.ts';

/** No login that may be refused once too often, no SSH that asks for a passphrase, no certificate of one's own. */
export const isHarmless = ({ access, auth }: Pick<ProfileDraft, 'access' | 'auth'>): boolean =>
  (access.ssh ?? access.kubernetes ?? access.sasl ?? access.kerberos ?? access.tls?.certificateFile ?? null) === null &&
  auth.length === 0;

/**
 * Whether each server has a port of four digits or more: `10.0.0.1` may become `10.0.0.12`, and `zk:21` is on its way to
 * `zk:2181`.
 */
export function isTypedWhole(connectString: string): boolean {
  const [servers = ''] = connectString.split('/');
  return servers
    .trim()
    .split(/[,;\s]+/)
    .every((server) => /[^:]:\d{4,5}$/.test(server));
}

/** What of a draft a test goes by, as text: another name is no other test. */
export const testedPart = ({ connectString, connectTimeoutMs, access, accessSecrets, auth }: ProfileDraft): string =>
  JSON.stringify([connectString, connectTimeoutMs, access, accessSecrets, auth]);
