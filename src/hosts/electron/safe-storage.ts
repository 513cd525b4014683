/**
 * Uses Electron's safeStorage for two purposes. It decrypts the secrets that earlier Zooscope releases stored. It also
 * protects the key of the secret store if there is no other way to access the system keychain.
 */

import type { SafeStorage } from 'electron';
import * as v from 'valibot';
import type { Logger } from '../../core/base/logger.ts';
import { secretMessages } from '../../core/messages/secrets.ts';
import { UsageError } from '../../core/model/errors.ts';
import type { Keychain } from '../../platform/secrets/keychain.ts';
import type { LegacySecretStore } from '../../platform/secrets/vault.ts';
import type { DocumentStore } from '../../app/shared/service/ports.ts';

const VERSION = 1;
const LegacySecretsSchema = v.object({ schema: v.literal(VERSION), secrets: v.record(v.string(), v.string()) });

/**
 * A ciphertext begins with the tag of its key. On Linux, this tag means the publicly known key in Chromium's
 * components/os_crypt/async/browser/posix_key_provider.cc. On macOS and Windows, it means the user's own key.
 */
const HARD_CODED_KEY_TAG = 'v10';
/** Electron reports a temporary failure only in the message. See its electron_api_safe_storage.cc. */
const TEMPORARY_FAILURE = 'temporarily unavailable';
/** An empty text would give an empty ciphertext, without a tag. */
const PROBE = 'probe';

export interface SafeStorageOptions {
  readonly safeStorage: SafeStorage;
  /** The value of `process.platform`. */
  readonly platform: string;
}

/** Whether Electron knows of no keychain for this Linux desktop. Asking for the backend never prompts the user. */
function hasNoBackend({ safeStorage, platform }: SafeStorageOptions): boolean {
  return platform === 'linux' && ['basic_text', 'unknown'].includes(safeStorage.getSelectedStorageBackend());
}

const getKeyTag = (ciphertext: Buffer): string => ciphertext.toString('latin1', 0, HARD_CODED_KEY_TAG.length);

/**
 * Encrypts a text with a key from the keychain. On Linux, `isAsyncEncryptionAvailable` is true even if the keyring is
 * missing or stays locked, so only the ciphertext shows whether the text is protected.
 *
 * @throws UsageError KeychainFailed if there is no keychain, or Electron's own error.
 */
async function encryptWithKeychain(options: SafeStorageOptions, text: string): Promise<Buffer> {
  const { safeStorage, platform } = options;
  const noKeychain = new UsageError('KeychainFailed', secretMessages.noKeychain());
  if (hasNoBackend(options) || !(await safeStorage.isAsyncEncryptionAvailable())) throw noKeychain;

  const ciphertext = await safeStorage.encryptStringAsync(text);
  if (platform === 'linux' && getKeyTag(ciphertext) === HARD_CODED_KEY_TAG) throw noKeychain;
  return ciphertext;
}

/**
 * Decrypts the master key. Null makes the vault start again without its passwords, so it is returned only if the
 * keychain that encrypted the key works and still cannot decrypt it.
 *
 * @throws UsageError KeychainFailed if that keychain is unavailable, or Electron's own error.
 */
async function decryptMasterKey(options: SafeStorageOptions, ciphertext: Buffer): Promise<string | null> {
  try {
    return (await options.safeStorage.decryptStringAsync(ciphertext)).result;
  } catch (error) {
    if (String(error).includes(TEMPORARY_FAILURE)) throw error;

    // Chromium may report a locked keyring as a permanent failure. Linux also has several sources of keys.
    const probe = await encryptWithKeychain(options, PROBE);
    if (options.platform === 'linux' && getKeyTag(probe) !== getKeyTag(ciphertext)) throw error;
    return null;
  }
}

/**
 * Creates a keychain that is backed by safeStorage. Call this after the app is ready, because the Linux backend is not
 * selected before then. An Electron without the asynchronous functions has no keychain, because calling them throws.
 */
export function createSafeStorageKeychain(options: SafeStorageOptions): Keychain {
  return {
    by: 'desktop',
    findProblem: () =>
      encryptWithKeychain(options, PROBE).then(
        () => null,
        () => secretMessages.noKeychain(),
      ),
    storeKey: async (key) => (await encryptWithKeychain(options, key)).toString('base64'),
    loadKey: (reference) => decryptMasterKey(options, Buffer.from(reference, 'base64')),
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
  // Those releases used the hard-coded key if there was no keychain.
  if (hasNoBackend(options)) safeStorage.setUsePlainTextEncryption(true);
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
      const secrets = new Map<string, string>();
      for (const [name, encrypted] of await read()) {
        try {
          secrets.set(name, (await safeStorage.decryptStringAsync(Buffer.from(encrypted, 'base64'))).result);
        } catch {
          // The keychain is unavailable, or its key has changed, for example on a new machine or for a new user.
          logger.log('warn', 'cannot decrypt a saved password. The password remains in secrets.json');
        }
      }
      return secrets;
    },
    async remove(names) {
      const all = await read();
      const remaining = all.filter(([name]) => !names.includes(name));
      if (remaining.length < all.length) await store.save({ schema: VERSION, secrets: Object.fromEntries(remaining) });
    },
  };
}
