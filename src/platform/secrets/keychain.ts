/**
 * Keepers of the one key under which the secrets are stored.
 * The system's keychain comes by @napi-rs/keyring, which is optional and loaded on first use.
 */

import { randomBytes } from 'node:crypto';
import { errorMessage } from '../../core/base/thrown.ts';
import { UsageError } from '../../core/model/errors.ts';

export interface Keychain {
  readonly by: 'keychain' | 'desktop';
  /** Why it cannot be used; null when it can. */
  problem(): Promise<string | null>;
  /** @returns what finds it again, not secret @throws its error when it refuses */
  hold(key: string): Promise<string>;
  /** @returns null when it is not there any more @throws its error when it refuses */
  recall(held: string): Promise<string | null>;
  forget(held: string): Promise<void>;
}

const SERVICE = 'Zooscope';
const ID_BYTES = 8;

type Library = typeof import('@napi-rs/keyring');
type Entry = InstanceType<Library['AsyncEntry']>;

/** @param load stood in for by tests */
export function systemKeychain(
  load: () => Promise<Pick<Library, 'AsyncEntry'>> = () => import('@napi-rs/keyring'),
): Keychain {
  // Without a secret service the library would fall back to the kernel's keyring, which ends with the machine's run.
  const entry = async (id: string): Promise<Entry> => {
    const { AsyncEntry } = await load().catch((error: unknown) => {
      throw new UsageError('KeychainFailed', reasonOf(error));
    });
    return new AsyncEntry(SERVICE, id, { linux: { store: 'secret-service' } });
  };
  let problem: Promise<string | null> | null = null;
  return {
    by: 'keychain',
    problem: () =>
      (problem ??= entry('probe')
        .then((found) => found.getPassword())
        .then(() => null, reasonOf)),
    async hold(key) {
      const id = `key ${randomBytes(ID_BYTES).toString('hex')}`;
      const made = await entry(id);
      await made.setPassword(key);
      return id;
    },
    recall: async (id) => (await entry(id)).getPassword(),
    forget: async (id) => void (await (await entry(id)).deletePassword()),
  };
}

function reasonOf(error: unknown): string {
  const missing =
    error instanceof Error &&
    'code' in error &&
    ['ERR_MODULE_NOT_FOUND', 'MODULE_NOT_FOUND'].includes(String(error.code));
  if (missing) return 'the optional package @napi-rs/keyring is not installed';
  return errorMessage(error);
}
