/**
 * Stores the master key that encrypts the saved secrets. The operating system's keychain is accessed through the
 * optional package @napi-rs/keyring, which is loaded on first use.
 */

import { randomBytes } from 'node:crypto';
import { getErrorText, type MessageText } from '../../core/base/keyed-message.ts';
import type { CancelSignal } from '../../core/base/signal.ts';
import { secretMessages } from '../../core/messages/secrets.ts';
import { UsageError } from '../../core/model/errors.ts';
import { callKeyringInChildProcess, type KeyringCall } from './keyring-process.ts';

export interface Keychain {
  readonly by: 'keychain' | 'desktop';
  /** Returns why the keychain cannot be used, or null if it is available. */
  findProblem(signal?: CancelSignal): Promise<MessageText | null>;
  /**
   * Stores a key and returns a reference for loading it. The reference is not secret. Throws the keychain's own error
   * if access is denied.
   */
  storeKey(key: string, signal?: CancelSignal): Promise<string>;
  /**
   * Returns the key for a reference, or null if it no longer exists. Throws the keychain's own error if access is
   * denied.
   */
  loadKey(reference: string, signal?: CancelSignal): Promise<string | null>;
  deleteKey(reference: string, signal?: CancelSignal): Promise<void>;
}

const SERVICE = 'Zooscope';
const ID_BYTES = 8;

type KeyringLibrary = typeof import('@napi-rs/keyring');
type KeyringLoader = () => Promise<Pick<KeyringLibrary, 'AsyncEntry'>>;

async function callKeyring(load: KeyringLoader, { entry, method, password = '' }: KeyringCall): Promise<unknown> {
  const opened = new (await load()).AsyncEntry(...entry);
  return method === 'setPassword' ? opened.setPassword(password) : opened[method]();
}

/**
 * Creates the adapter for the operating system's keychain.
 *
 * @param load Loads the keyring library into this process. Tests replace it.
 */
export function createSystemKeychain(
  load: KeyringLoader | null = process.platform === 'linux' ? null : () => import('@napi-rs/keyring'),
): Keychain {
  const call = (id: string, request: Omit<KeyringCall, 'entry'>, signal?: CancelSignal): Promise<unknown> => {
    // Require the Secret Service on Linux. Otherwise the library would fall back to the kernel keyring, which is lost
    // on reboot.
    const full: KeyringCall = { ...request, entry: [SERVICE, id, { linux: { store: 'secret-service' } }] };
    return (load === null ? callKeyringInChildProcess(full, signal) : callKeyring(load, full)).catch(
      (error: unknown) => {
        throw new UsageError('KeychainFailed', describeError(error));
      },
    );
  };
  let probe: { readonly problem: Promise<MessageText | null>; readonly signal: CancelSignal | undefined } | null = null;
  return {
    by: 'keychain',
    findProblem(signal) {
      // A cancelled probe says nothing about the keychain.
      if (probe === null || probe.signal?.aborted === true)
        probe = { signal, problem: call('probe', { method: 'getPassword' }, signal).then(() => null, describeError) };
      return probe.problem;
    },
    async storeKey(password, signal) {
      const id = `key ${randomBytes(ID_BYTES).toString('hex')}`;
      await call(id, { method: 'setPassword', password }, signal);
      return id;
    },
    loadKey: async (id, signal) => ((await call(id, { method: 'getPassword' }, signal)) ?? null) as string | null,
    deleteKey: async (id, signal) => void (await call(id, { method: 'deletePassword' }, signal)),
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
