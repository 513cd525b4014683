/** Where passwords are kept, and what a person decides about it. */

import * as v from 'valibot';
import { command } from './define.ts';

/** `keychain`: a file whose key the system's keychain holds; `passphrase`: a file whose key is under a passphrase; `memory`: until the app ends. */
export const SECRET_KINDS = ['keychain', 'passphrase', 'memory'] as const;

/** The same in more detail, for words beside a field. `desktopKeychain`: only the desktop app can open them. */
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
  /** False: nobody has said what to do where there is no keychain; passwords stay in memory until then. */
  chosen: v.boolean(),
  /** The passphrase has not been given since the app began. */
  locked: v.boolean(),
  /** Something waits for the passphrase. */
  asked: v.boolean(),
  /** Why the system's keychain cannot be used; null when it can. */
  keychainProblem: v.nullable(v.string()),
});
export type SecretsState = v.InferOutput<typeof SecretsState>;

const Passphrase = v.pipe(v.string(), v.minLength(1), v.maxLength(1_000));

/** How passwords are to be kept from now on; those that are there move along. */
export const SecretsWish = v.object({
  kind: v.picklist(SECRET_KINDS),
  /** The new one; for `passphrase` only. */
  passphrase: v.optional(Passphrase),
  /** The one until now, where there is one. */
  current: v.optional(Passphrase),
  /** The one until now is forgotten: what is under it is given up. */
  anew: v.optional(v.boolean()),
});
export type SecretsWish = v.InferOutput<typeof SecretsWish>;

export const secretCommands = {
  'secrets.state': command('read', v.object({}), SecretsState),
  /** Null: not now. What waits goes on without the stored passwords. */
  'secrets.unlock': command('admin', v.object({ passphrase: v.nullable(Passphrase) }), SecretsState),
  'secrets.keep': command('admin', SecretsWish, SecretsState),
};

export const secretEvents = { 'secrets.changed': SecretsState };
