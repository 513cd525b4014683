/**
 * Uses Electron's safeStorage for two purposes. It decrypts the secrets that earlier Zooscope releases stored. It also
 * protects the key of the secret store if there is no other way to access the system keychain.
 */

import type { SafeStorage } from 'electron';
import * as v from 'valibot';
import type { Logger } from '../../core/base/logger.ts';
import type { Keychain } from '../../platform/secrets/keychain.ts';
import type { LegacySecretStore } from '../../platform/secrets/vault.ts';
import type { DocumentStore } from '../../app/shared/service/ports.ts';

const VERSION = 1;
const LegacySecretsSchema = v.object({ schema: v.literal(VERSION), secrets: v.record(v.string(), v.string()) });

export interface SafeStorageOptions {
  readonly safeStorage: SafeStorage;
  /** The value of `process.platform`. */
  readonly platform: string;
}

/**
 * Whether safeStorage can only obfuscate data with a publicly known key, which is the case on Linux without a keychain.
 */
function usesObfuscationOnly({ safeStorage, platform }: SafeStorageOptions): boolean {
  return platform === 'linux' && ['basic_text', 'unknown'].includes(safeStorage.getSelectedStorageBackend());
}

/**
 * Creates a keychain that is backed by safeStorage. Call this after the app is ready, because the Linux backend is not
 * selected before then.
 */
export function createSafeStorageKeychain(options: SafeStorageOptions): Keychain {
  const { safeStorage } = options;
  return {
    by: 'desktop',
    findProblem: () =>
      Promise.resolve(
        usesObfuscationOnly(options) || !safeStorage.isEncryptionAvailable() ? 'Electron found no keychain' : null,
      ),
    storeKey: (key) => Promise.resolve(safeStorage.encryptString(key).toString('base64')),
    loadKey: (ciphertext) => Promise.resolve(tryDecrypt(safeStorage, ciphertext)),
    deleteKey: () => Promise.resolve(),
  };
}

export interface LegacySecretsOptions extends SafeStorageOptions {
  /** The store for secrets.json. */
  readonly store: DocumentStore;
  readonly logger: Logger;
}

/** Gives access to the secrets that desktop releases up to 0.1.0 stored. Call this after the app is ready. */
export function openLegacyDesktopSecrets(options: LegacySecretsOptions): LegacySecretStore {
  const { safeStorage, store, logger } = options;
  if (usesObfuscationOnly(options)) safeStorage.setUsePlainTextEncryption(true);
  const read = async (): Promise<[string, string][]> => {
    const stored = await store.load();
    if (stored.kind === 'none') return [];
    const document = stored.kind === 'document' ? v.safeParse(LegacySecretsSchema, stored.value) : null;
    if (document?.success) return Object.entries(document.output.secrets);
    logger.log('error', `cannot read the saved passwords. The file was moved to ${await store.setAside()}`);
    return [];
  };
  return {
    async load() {
      const all = await read();
      return new Map(
        all.flatMap(([name, encrypted]) => {
          const secret = tryDecrypt(safeStorage, encrypted);
          // Decryption fails if the keychain's key has changed, for example on a new machine or for a new user.
          if (secret === null)
            logger.log('warn', 'cannot decrypt a saved password. The password remains in secrets.json');
          return secret === null ? [] : [[name, secret]];
        }),
      );
    },
    async remove(names) {
      const all = await read();
      const remaining = all.filter(([name]) => !names.includes(name));
      if (remaining.length < all.length) await store.save({ schema: VERSION, secrets: Object.fromEntries(remaining) });
    },
  };
}

function tryDecrypt(safeStorage: SafeStorage, encrypted: string): string | null {
  try {
    return safeStorage.decryptString(Buffer.from(encrypted, 'base64'));
  } catch {
    return null;
  }
}
