/** Looks up the secrets of a profile's auth entries and access settings, and converts credentials to auth packets. */

import { encodeUtf8 } from '../../../core/base/text.ts';
import type { AuthInfo } from '../../../core/client/api.ts';
import type { ProfileDraft } from '../../contract/connections.ts';
import { ACCESS_SECRETS, type AccessSecretName } from '../../contract/access.ts';
import type { AccessSecrets, SecretStore } from '../ports.ts';

/** The scheme, user and secret that a session sends in one auth packet. */
export interface Credentials {
  readonly scheme: string;
  readonly user: string;
  readonly secret: string;
}

type User = Pick<Credentials, 'scheme' | 'user'>;

export function sameUser(a: User, b: User): boolean {
  return a.scheme === b.scheme && a.user === b.user;
}

/** Returns the SecretStore key for an auth entry of a profile. */
export function secretKey(profileId: string, entryId: string): string {
  return `profile/${profileId}/auth/${entryId}`;
}

/** Returns the SecretStore key for a password in a profile's access settings. */
export function accessSecretKey(profileId: string, name: AccessSecretName): string {
  return `profile/${profileId}/access/${name}`;
}

/**
 * Returns the secret that the user has provided for a profile during this run. Null means that the user chose to
 * connect without it, and undefined means that none was provided.
 */
export type GivenSecret = (profileId: string, needId: string) => string | null | undefined;

/** Returns the id under which a password of the access settings is requested from the user. */
export const accessNeedId = (name: AccessSecretName): string => `access/${name}`;

/**
 * Returns the access passwords for an unsaved profile. A value entered in the dialog takes precedence over a stored or
 * previously provided one.
 */
export async function accessSecretsOfDraft(
  secrets: SecretStore,
  draft: ProfileDraft,
  given: GivenSecret,
): Promise<AccessSecrets> {
  const found: Partial<Record<AccessSecretName, string>> = {};
  for (const name of ACCESS_SECRETS) {
    const typed = draft.accessSecrets?.[name];
    const known = async ({ id }: ProfileDraft): Promise<string | null | undefined> =>
      id === null ? null : ((await secrets.get(accessSecretKey(id, name))) ?? given(id, accessNeedId(name)));
    const secret = typed === undefined ? await known(draft) : typed;
    if (typeof secret === 'string') found[name] = secret;
  }
  return found;
}

/**
 * Converts credentials to an auth packet. Its payload is `user:secret` for the digest scheme or if there is a user, and
 * otherwise only the secret.
 */
export function authInfoOf(credentials: Credentials): AuthInfo {
  const { scheme, user, secret } = credentials;
  const text = scheme === 'digest' || user !== '' ? `${user}:${secret}` : secret;
  return { scheme, auth: encodeUtf8(text) };
}

/**
 * Returns the credentials for an unsaved profile. A secret entered in the dialog takes precedence over a stored or
 * previously provided one.
 *
 * @returns The usable credentials in `found`, and the names of digest users without a password in `unknown`.
 */
export async function credentialsOfDraft(
  secrets: SecretStore,
  draft: ProfileDraft,
  given: GivenSecret,
): Promise<{ readonly found: Credentials[]; readonly unknown: readonly string[] }> {
  const found: Credentials[] = [];
  const unknown: string[] = [];
  for (const { id, scheme, user, secret: typed } of draft.auth) {
    const known = async (): Promise<string | null> =>
      draft.id === null || id === null
        ? null
        : ((await secrets.get(secretKey(draft.id, id))) ?? given(draft.id, id) ?? null);
    const secret = typeof typed === 'string' ? typed : typed === undefined ? await known() : null;
    if (secret === null && scheme === 'digest') unknown.push(`${scheme}:${user}`);
    else found.push({ scheme, user, secret: secret ?? '' });
  }
  return { found, unknown };
}
