/** Opens the store of saved secrets that the desktop app, the web host and the CLI share. */

import { join } from 'node:path';
import type { Logger } from '#core/base/logger.ts';
import { createSystemKeychain, type Keychain } from '#platform/secrets/keychain.ts';
import { openSecretVault, type LegacySecretStore, type SecretVault } from '#platform/secrets/vault.ts';
import { readPasswordFile } from './password-file.ts';
import { secretMessages } from '#core/messages/secrets.ts';

export interface AppSecretsOptions {
  readonly dataDirectory: string;
  readonly logger: Logger;
  /** A fallback keychain, used if the system keychain is unavailable. */
  readonly otherKeychain?: Keychain;
  readonly former?: LegacySecretStore;
}

/**
 * Opens the secret store. Its passphrase can come from ZOOSCOPE_PASSPHRASE, or from the first line of the file named by
 * ZOOSCOPE_PASSPHRASE_FILE. ZOOSCOPE_KEYCHAIN=no disables the system keychain.
 */
export function openAppSecrets({ dataDirectory, logger, otherKeychain, former }: AppSecretsOptions): SecretVault {
  const { env, platform } = process;
  const { ZOOSCOPE_PASSPHRASE: passphrase = '', ZOOSCOPE_PASSPHRASE_FILE: file = '' } = env;
  // Child processes must not inherit the passphrase.
  delete env['ZOOSCOPE_PASSPHRASE'];
  const isDisabled = env['ZOOSCOPE_KEYCHAIN'] === 'no';
  const fallbacks = otherKeychain === undefined ? [] : [otherKeychain];
  // Even a probe can prompt. A disabled fallback only opens a key that is already stored in it.
  const findProblem = () => Promise.resolve(secretMessages.noKeychain());
  const keychains = isDisabled
    ? fallbacks.map((each) => ({ ...each, findProblem }))
    : [createSystemKeychain(), ...fallbacks];
  let knownPassphrase: string | null = passphrase === '' ? null : passphrase;
  return openSecretVault({
    folder: join(dataDirectory, 'secrets'),
    platform,
    keychains,
    readPassphrase: async () =>
      (knownPassphrase ??= file === '' ? null : readPasswordFile(file, 'ZOOSCOPE_PASSPHRASE_FILE')),
    former,
    logger,
  });
}
