/**
 * A connection has at most one saved SSH secret: a password or the passphrase of a key. When the user saves a secret
 * from an SSH prompt, the secret is stored on the first line and its kind on the second.
 */

export type SshSecretKind = 'password' | 'passphrase';

export interface SavedSshSecret {
  readonly text: string;
  /**
   * Null if the kind is unknown. That is the case for a secret that was typed into the connection form, read from an
   * environment variable or stored without a second line.
   */
  readonly kind: SshSecretKind | null;
}

/**
 * Formats a password or passphrase for storage, after ssh has accepted it. The second line says which of the two it is.
 */
export const formatSavedSshSecret = (text: string, kind: SshSecretKind): string => `${text}\n${kind}`;

/** Parses a stored SSH secret, whose kind may be missing. */
export function parseSavedSshSecret(stored: string): SavedSshSecret {
  const kind = (['password', 'passphrase'] as const).find((each) => stored.endsWith(`\n${each}`)) ?? null;
  return { text: kind === null ? stored : stored.slice(0, -kind.length - 1), kind };
}
