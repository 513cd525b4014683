/**
 * The one SSH secret of a connection, which is either a password or the passphrase of a key. When the user saves an
 * answer to a prompt, its kind is stored on a second line. ssh reads only the first line of an answer, so releases
 * that do not know the second line can still use the secret.
 */

export type SecretKind = 'password' | 'passphrase';

export interface SavedSecret {
  readonly text: string;
  /** Null for a secret from the connection form, the environment or an older release. */
  readonly kind: SecretKind | null;
}

/** Formats an accepted answer for the password store. */
export const formatSavedSecret = (text: string, kind: SecretKind): string => `${text}\n${kind}`;

/** Reads a secret with or without its kind. */
export function parseSavedSecret(stored: string): SavedSecret {
  const kind = (['password', 'passphrase'] as const).find((each) => stored.endsWith(`\n${each}`)) ?? null;
  return { text: kind === null ? stored : stored.slice(0, -kind.length - 1), kind };
}
