/** Looks up the secrets of a profile's auth entries and access settings, and converts credentials to auth packets. */

import { encodeUtf8 } from '#core/base/utf8.ts';
import type { AuthInfo } from '#core/client/api.ts';
import type { ProfileDraft } from '../../contract/connections.ts';
import { CONNECTION_PASSWORD_NAMES, type ConnectionPasswordName } from '../../contract/access.ts';
import type { ConnectionAccessSecrets, SecretStore } from '#app/shared/service/ports.ts';

/** The scheme, user and secret that a session sends in one auth packet. */
export interface AuthCredentials {
  readonly scheme: string;
  readonly user: string;
  readonly secret: string;
}

/** Digest credentials from the command line. Without a password, the window asks for it. */
export interface DigestLogin {
  readonly user: string;
  readonly password?: string;
}

type User = Pick<AuthCredentials, 'scheme' | 'user'>;

export function isSameAuthUser(a: User, b: User): boolean {
  return a.scheme === b.scheme && a.user === b.user;
}

/** Returns the SecretStore key for an auth entry of a profile. */
export function toAuthEntrySecretStoreKey(profileId: string, entryId: string): string {
  return `profile/${profileId}/auth/${entryId}`;
}

/** Returns the SecretStore key for a password in a profile's access settings. */
export function toAccessPasswordStoreKey(profileId: string, name: ConnectionPasswordName): string {
  return `profile/${profileId}/access/${name}`;
}

export const isSecretKeyOfProfile = (key: string, profileId: string): boolean =>
  key.startsWith(`profile/${profileId}/`);

/**
 * Returns the secret that the user has provided for a profile during this run. Null means that the user chose to
 * connect without it, and undefined means that none was provided.
 */
export type UserEnteredSecretLookup = (profileId: string, secretId: string) => string | null | undefined;

/**
 * Returns the id that identifies a connection password, such as a TLS key password, when the app asks the user for it.
 */
export const toAccessPasswordRequestId = (name: ConnectionPasswordName): string => `access/${name}`;

/** Returns the new value that a draft gives an access password. Null deletes the password, and undefined keeps it. */
export async function getDraftAccessSecret(
  secrets: SecretStore,
  { id, accessSecrets, saslPasswordFrom }: ProfileDraft,
  name: ConnectionPasswordName,
): Promise<string | null | undefined> {
  if (name !== 'sasl' || id === null || saslPasswordFrom === undefined) return accessSecrets?.[name];
  return secrets.get(toAuthEntrySecretStoreKey(id, saslPasswordFrom));
}

/**
 * Returns the passwords for the access settings (such as TLS and SASL) of an unsaved connection profile. A password
 * from the dialog takes precedence over one that is stored or was entered earlier.
 */
export async function resolveDraftAccessSecrets(
  secrets: SecretStore,
  draft: ProfileDraft,
  getProvided: UserEnteredSecretLookup,
): Promise<ConnectionAccessSecrets> {
  const found: Partial<Record<ConnectionPasswordName, string>> = {};
  for (const name of CONNECTION_PASSWORD_NAMES) {
    const entered = await getDraftAccessSecret(secrets, draft, name);
    const loadKnown = async ({ id }: ProfileDraft): Promise<string | null | undefined> =>
      id === null
        ? null
        : ((await secrets.get(toAccessPasswordStoreKey(id, name))) ?? getProvided(id, toAccessPasswordRequestId(name)));
    const secret = entered === undefined ? await loadKnown(draft) : entered;
    if (typeof secret === 'string') found[name] = secret;
  }
  return found;
}

/**
 * Converts credentials to an auth packet. If the scheme is `digest` or a user is set, the payload is `user:secret`.
 * Otherwise, the payload is only the secret.
 */
export function toAuthInfo(credentials: AuthCredentials): AuthInfo {
  const { scheme, user, secret } = credentials;
  const text = scheme === 'digest' || user !== '' ? `${user}:${secret}` : secret;
  return { scheme, auth: encodeUtf8(text) };
}

/**
 * Returns the credentials for an unsaved connection profile. A secret from the dialog takes precedence over one that is
 * stored or was entered earlier.
 *
 * @returns `found` holds the usable credentials. `unknown` holds the names of the digest users that have no password.
 */
export async function resolveDraftCredentials(
  secrets: SecretStore,
  draft: ProfileDraft,
  getProvided: UserEnteredSecretLookup,
): Promise<{ readonly found: AuthCredentials[]; readonly unknown: readonly string[] }> {
  const found: AuthCredentials[] = [];
  const unknown: string[] = [];
  for (const { id, scheme, user, secret: entered } of draft.auth) {
    const loadKnown = async (): Promise<string | null> =>
      draft.id === null || id === null
        ? null
        : ((await secrets.get(toAuthEntrySecretStoreKey(draft.id, id))) ?? getProvided(draft.id, id) ?? null);
    const secret = typeof entered === 'string' ? entered : entered === undefined ? await loadKnown() : null;
    if (secret === null && scheme === 'digest') unknown.push(`${scheme}:${user}`);
    else found.push({ scheme, user, secret: secret ?? '' });
  }
  return { found, unknown };
}
