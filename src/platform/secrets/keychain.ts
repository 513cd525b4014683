/**
 * Stores the master key that encrypts the saved secrets. The operating system's keychain is accessed through the
 * optional package @napi-rs/keyring, which is loaded on first use.
 */

import { randomBytes } from 'node:crypto';
import { getErrorText, type MessageText } from '../../core/base/keyed-message.ts';
import { secretMessages } from '../../core/messages/secrets.ts';
import { UsageError } from '../../core/model/errors.ts';

export interface Keychain {
  readonly by: 'keychain' | 'desktop';
  /** Returns why the keychain cannot be used, or null if it is available. */
  findProblem(): Promise<MessageText | null>;
  /**
   * Stores a key and returns a reference for loading it. The reference is not secret. Throws the keychain's own error
   * if access is denied.
   */
  storeKey(key: string): Promise<string>;
  /**
   * Returns the key for a reference, or null if it no longer exists. Throws the keychain's own error if access is
   * denied.
   */
  loadKey(reference: string): Promise<string | null>;
  deleteKey(reference: string): Promise<void>;
}

const SERVICE = 'Zooscope';
const ID_BYTES = 8;

type KeyringLibrary = typeof import('@napi-rs/keyring');
type Entry = InstanceType<KeyringLibrary['AsyncEntry']>;

/**
 * Creates the adapter for the operating system's keychain.
 *
 * @param load Loads the keyring library. Tests replace it.
 */
export function createSystemKeychain(
  load: () => Promise<Pick<KeyringLibrary, 'AsyncEntry'>> = () => import('@napi-rs/keyring'),
): Keychain {
  // Require the Secret Service on Linux. Otherwise the library would fall back to the kernel keyring, which is lost on
  // reboot.
  const openEntry = async (id: string): Promise<Entry> => {
    const { AsyncEntry } = await load().catch((error: unknown) => {
      throw new UsageError('KeychainFailed', describeError(error));
    });
    return new AsyncEntry(SERVICE, id, { linux: { store: 'secret-service' } });
  };
  let problem: Promise<MessageText | null> | null = null;
  return {
    by: 'keychain',
    findProblem: () =>
      (problem ??= openEntry('probe')
        .then((probe) => probe.getPassword())
        .then(() => null, describeError)),
    async storeKey(key) {
      const id = `key ${randomBytes(ID_BYTES).toString('hex')}`;
      const newEntry = await openEntry(id);
      await newEntry.setPassword(key);
      return id;
    },
    loadKey: async (id) => (await openEntry(id)).getPassword(),
    deleteKey: async (id) => void (await (await openEntry(id)).deletePassword()),
  };
}

function describeError(error: unknown): MessageText {
  const missing =
    error instanceof Error &&
    'code' in error &&
    ['ERR_MODULE_NOT_FOUND', 'MODULE_NOT_FOUND'].includes(String(error.code));
  if (missing) return secretMessages.keyringMissing();
  return getErrorText(error);
}
