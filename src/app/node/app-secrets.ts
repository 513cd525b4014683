/** Opens the store of saved secrets that the desktop app, the web host and the CLI share. */

import { join } from 'node:path';
import type { Logger } from '../../core/base/logger.ts';
import { systemKeychain, type Keychain } from '../../platform/secrets/keychain.ts';
import { openVault, type FormerSecrets, type Vault } from '../../platform/secrets/vault.ts';
import { firstLineOf } from './password-file.ts';

export interface AppSecretsOptions {
  readonly dataDirectory: string;
  readonly logger: Logger;
  /** A fallback keychain, used if the system keychain is unavailable. */
  readonly otherKeychain?: Keychain;
  readonly former?: FormerSecrets;
}

/**
 * Opens the secret store. Its passphrase can come from ZOOSCOPE_PASSPHRASE, or from the first line of the file named by
 * ZOOSCOPE_PASSPHRASE_FILE. ZOOSCOPE_KEYCHAIN=no disables the system keychain.
 */
export function openAppSecrets({ dataDirectory, logger, otherKeychain, former }: AppSecretsOptions): Vault {
  const { env, platform } = process;
  const { ZOOSCOPE_PASSPHRASE: passphrase = '', ZOOSCOPE_PASSPHRASE_FILE: file = '' } = env;
  // Child processes must not inherit the passphrase.
  delete env['ZOOSCOPE_PASSPHRASE'];
  const keychains = env['ZOOSCOPE_KEYCHAIN'] === 'no' ? [] : [systemKeychain()];
  let given: string | null = passphrase === '' ? null : passphrase;
  return openVault({
    folder: join(dataDirectory, 'secrets'),
    platform,
    keychains: otherKeychain === undefined ? keychains : [...keychains, otherKeychain],
    given: async () => (given ??= file === '' ? null : firstLineOf(file, 'ZOOSCOPE_PASSPHRASE_FILE')),
    former,
    logger,
  });
}
