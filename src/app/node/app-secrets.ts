/** The stored secrets, the same for the desktop, the browser host and the command line. */

import { join } from 'node:path';
import type { Logger } from '../../core/base/logger.ts';
import { systemKeychain, type Keychain } from '../../platform/secrets/keychain.ts';
import { openVault, type FormerSecrets, type Vault } from '../../platform/secrets/vault.ts';
import { firstLineOf } from './password-file.ts';

export interface AppSecretsOptions {
  readonly dataDirectory: string;
  readonly logger: Logger;
  /** Taken where the system's keychain cannot be reached. */
  readonly otherKeychain?: Keychain;
  readonly former?: FormerSecrets;
}

/**
 * The environment decides, too: ZOOSCOPE_PASSPHRASE, or ZOOSCOPE_PASSPHRASE_FILE with its first line; and
 * ZOOSCOPE_KEYCHAIN=no, which leaves the system's keychain alone.
 */
export function openAppSecrets({ dataDirectory, logger, otherKeychain, former }: AppSecretsOptions): Vault {
  const { env, platform } = process;
  const { ZOOSCOPE_PASSPHRASE: passphrase = '', ZOOSCOPE_PASSPHRASE_FILE: file = '' } = env;
  // What is started from here needs no passphrase.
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
