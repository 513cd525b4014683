/**
 * The one SSH secret of a connection, which is either a password or the passphrase of a key. When the user saves an
 * answer to a prompt, its kind is stored on a second line. ssh reads only the first line of an answer, so releases
 * that do not know the second line can still use the secret.
 */

export type SshSecretKind = 'password' | 'passphrase';

export interface SavedSshSecret {
  readonly text: string;
  /** The kind is null for a secret from the connection form, the environment or an older release. */
  readonly kind: SshSecretKind | null;
}

/** Formats an accepted answer for the password store. */
export const formatSavedSshSecret = (text: string, kind: SshSecretKind): string => `${text}\n${kind}`;

/** Parses a stored SSH secret, whose kind may be missing. */
export function parseSavedSshSecret(stored: string): SavedSshSecret {
  const kind = (['password', 'passphrase'] as const).find((each) => stored.endsWith(`\n${each}`)) ?? null;
  return { text: kind === null ? stored : stored.slice(0, -kind.length - 1), kind };
}
