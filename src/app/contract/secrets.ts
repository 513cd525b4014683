/** Defines the calls that show and change where passwords are stored. */

import * as v from 'valibot';
import { command } from './define.ts';

/**
 * The ways to store passwords.
 * - `keychain`: in a file whose encryption key is in the system keychain.
 * - `passphrase`: in a file whose encryption key is protected by a passphrase.
 * - `memory`: in memory, until the app exits.
 */
export const SECRET_KINDS = ['keychain', 'passphrase', 'memory'] as const;

/**
 * The exact storage locations, for the hint beside a password field. `desktopKeychain` means that only the desktop app
 * can decrypt the passwords.
 */
export const SECRET_PLACES = [
  'macKeychain',
  'windowsKeychain',
  'linuxKeychain',
  'desktopKeychain',
  'passphraseFile',
  'memory',
] as const;

export const SecretsState = v.object({
  kind: v.picklist(SECRET_KINDS),
  place: v.picklist(SECRET_PLACES),
  /**
   * False if there is no keychain and the user has not chosen an alternative yet. Until then, passwords are held in
   * memory.
   */
  chosen: v.boolean(),
  /** Whether the passphrase has not been entered since the app started. */
  locked: v.boolean(),
  /** Whether an operation is waiting for the passphrase. */
  asked: v.boolean(),
  /** Why the system keychain is unavailable, or null if it is available. */
  keychainProblem: v.nullable(v.string()),
});
export type SecretsState = v.InferOutput<typeof SecretsState>;

const Passphrase = v.pipe(v.string(), v.minLength(1), v.maxLength(1_000));

/** A request to change how passwords are stored. Existing passwords are moved to the new storage. */
export const SecretsWish = v.object({
  kind: v.picklist(SECRET_KINDS),
  /** The new passphrase, if `kind` is `passphrase`. */
  passphrase: v.optional(Passphrase),
  /** The current passphrase, if one is set. */
  current: v.optional(Passphrase),
  /** Discards the passwords under the current passphrase, for a user who has forgotten it. */
  anew: v.optional(v.boolean()),
});
export type SecretsWish = v.InferOutput<typeof SecretsWish>;

export const secretCommands = {
  'secrets.state': command('read', v.object({}), SecretsState),
  /** Unlocks the stored passwords. With a null passphrase, waiting operations continue without them. */
  'secrets.unlock': command('admin', v.object({ passphrase: v.nullable(Passphrase) }), SecretsState),
  'secrets.keep': command('admin', SecretsWish, SecretsState),
};

export const secretEvents = { 'secrets.changed': SecretsState };
