/** Secrets of a profile's auth entries: where they are kept, and what goes over the wire. */

import { encodeUtf8 } from '../../../core/base/text.ts';
import type { AuthInfo } from '../../../core/client/api.ts';
import type { ProfileDraft } from '../../contract/connections.ts';
import { ACCESS_SECRETS, type AccessSecretName } from '../../contract/access.ts';
import type { AccessSecrets, SecretStore } from '../ports.ts';

/** One set of credentials with its secret, as a session sends it. */
export interface Credentials {
  readonly scheme: string;
  readonly user: string;
  readonly secret: string;
}

type User = Pick<Credentials, 'scheme' | 'user'>;

export function sameUser(a: User, b: User): boolean {
  return a.scheme === b.scheme && a.user === b.user;
}

/** The key of a profile's auth entry in the SecretStore. */
export function secretKey(profileId: string, entryId: string): string {
  return `profile/${profileId}/auth/${entryId}`;
}

/** The key of a password of a profile's access settings in the SecretStore. */
export function accessSecretKey(profileId: string, name: AccessSecretName): string {
  return `profile/${profileId}/access/${name}`;
}

/** What was given for a need of a profile since the app began; null: to be left out. */
export type GivenSecret = (profileId: string, needId: string) => string | null | undefined;

/** The id of the need for a password of the access settings. */
export const accessNeedId = (name: AccessSecretName): string => `access/${name}`;

/** The access passwords of a draft: what the dialog holds, and what is stored, or was given, where it holds nothing. */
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
 * The bytes of an auth packet: `user:secret` where there is a user (digest), else the secret alone.
 */
export function authInfoOf(credentials: Credentials): AuthInfo {
  const { scheme, user, secret } = credentials;
  const text = scheme === 'digest' || user !== '' ? `${user}:${secret}` : secret;
  return { scheme, auth: encodeUtf8(text) };
}

/**
 * The credentials of a draft: what the dialog holds, and what is stored, or was given, where it holds nothing.
 *
 * @returns `unknown`: the names of those without the secret that they need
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
