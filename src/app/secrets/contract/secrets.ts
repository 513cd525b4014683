/** Defines the calls that show and change where passwords are stored. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import { KeyedMessageSchema } from '../../shared/contract/shapes.ts';

/**
 * The ways to store passwords.
 * - `keychain`: in a file whose encryption key is in the system keychain.
 * - `passphrase`: in a file whose encryption key is protected by a passphrase.
 * - `memory`: in memory, until the app exits.
 */
export const SECRET_STORAGE_KINDS = ['keychain', 'passphrase', 'memory'] as const;

/**
 * The places where passwords can be stored, in more detail than `SECRET_STORAGE_KINDS`. The hint next to a password
 * field names the place. `desktopKeychain` means that only the desktop app can decrypt the passwords.
 */
export const SECRET_STORAGE_LOCATIONS = [
  'macKeychain',
  'windowsKeychain',
  'linuxKeychain',
  'desktopKeychain',
  'passphraseFile',
  'memory',
] as const;

export const SecretStorageState = v.object({
  kind: v.picklist(SECRET_STORAGE_KINDS),
  location: v.picklist(SECRET_STORAGE_LOCATIONS),
  /**
   * Whether it has been decided where passwords are stored. It is false if there is no keychain and the user has not
   * chosen an alternative yet. Until then, passwords are held in memory.
   */
  isConfigured: v.boolean(),
  /** Whether the store is still waiting to be unlocked with its passphrase. */
  locked: v.boolean(),
  /** Whether an operation is waiting for the passphrase. */
  isPromptOpen: v.boolean(),
  /** Whether an operation is waiting for the system keychain, which may be asking the user to unlock it. */
  isWaitingForKeychain: v.optional(v.boolean()),
  /** Why the system keychain is unavailable, or null if it is available. */
  keychainProblem: v.nullable(v.string()),
  keychainProblemKeyed: v.optional(KeyedMessageSchema),
});
export type SecretStorageState = v.InferOutput<typeof SecretStorageState>;

const PassphraseSchema = v.pipe(v.string(), v.minLength(1), v.maxLength(1_000));

/** A request to change how passwords are stored. Existing passwords are moved to the new storage. */
export const SecretStorageRequest = v.object({
  kind: v.picklist(SECRET_STORAGE_KINDS),
  /** The new passphrase, if `kind` is `passphrase`. */
  passphrase: v.optional(PassphraseSchema),
  /** The current passphrase, if one is set. */
  current: v.optional(PassphraseSchema),
  /**
   * If true, the passwords that are encrypted with the current passphrase are deleted. This option is for a user who
   * has forgotten the passphrase.
   */
  discardExisting: v.optional(v.boolean()),
});
export type SecretStorageRequest = v.InferOutput<typeof SecretStorageRequest>;

export const secretCommands = {
  'secrets.state': defineCommand('read', v.object({}), SecretStorageState),
  /**
   * Unlocks the stored passwords. If the passphrase is null, the passwords stay locked, and the operations that were
   * waiting for them continue without passwords. That also cancels a wait for the keychain.
   */
  'secrets.unlock': defineCommand('admin', v.object({ passphrase: v.nullable(PassphraseSchema) }), SecretStorageState),
  'secrets.changeStorage': defineCommand('admin', SecretStorageRequest, SecretStorageState),
};

export const secretEvents = { 'secrets.changed': SecretStorageState };
