/**
 * Provides the master key that encrypts the saved secrets. The key comes from a keychain, or is decrypted with a
 * passphrase.
 *
 * The user is asked for the passphrase at most once per run, and concurrent callers wait for the same prompt. If the
 * user declines, later reads of a secret do not prompt again.
 */

import { Buffer } from 'node:buffer';
import { getErrorText, type MessageText } from '../../core/base/keyed-message.ts';
import { secretMessages } from '../../core/messages/secrets.ts';
import type { Logger } from '../../core/base/logger.ts';
import { UsageError } from '../../core/model/errors.ts';
import type { Keychain } from './keychain.ts';
import type { KeychainWaits } from './keychain-waits.ts';
import {
  encryptKeyWithPassphrase,
  generateMasterKey,
  decryptKeyWithPassphrase,
  type PassphraseEncryptedKey,
  type ScryptCost,
} from './encryption.ts';
import type { MasterKeyLocation } from './secrets-file.ts';

export interface MasterKeyProviderOptions {
  /** The available keychains, in order of preference. */
  readonly keychains: readonly Keychain[];
  /** Returns the passphrase from the environment or a file, or null if none is configured. */
  readonly readPassphrase: () => Promise<string | null>;
  readonly waits: KeychainWaits;
  readonly cost: ScryptCost;
  readonly logger: Logger;
  /** Returns whether a user can be prompted. */
  readonly canPrompt: () => boolean;
  /** Called when a passphrase prompt has been opened. */
  readonly onPromptOpened: () => void;
}

interface PendingPrompt {
  readonly answer: Promise<Buffer | null>;
  readonly settle: (key: Buffer | null) => void;
}

export class MasterKeyProvider {
  readonly #options: MasterKeyProviderOptions;
  /** The most recently loaded master key. `at` is its id, as returned by `getMasterKeyId`. */
  #cached: { readonly at: string; readonly key: Buffer } | null = null;
  #prompt: PendingPrompt | null = null;
  #declined = false;
  /**
   * Identifies the encrypted master key that the configured passphrase could not decrypt. It is stored so that the
   * warning about the wrong passphrase is logged only once.
   */
  #mismatchedLock: string | null = null;

  constructor(options: MasterKeyProviderOptions) {
    this.#options = options;
  }

  get isPromptOpen(): boolean {
    return this.#prompt !== null;
  }

  isCached(location: MasterKeyLocation): boolean {
    return this.#cached?.at === getMasterKeyId(location);
  }

  /**
   * Returns the master key, or null if it is missing or no passphrase was provided.
   *
   * @param forcePrompt Prompt even if the user declined before.
   * @throws UsageError with code KeychainFailed if the keychain denies access.
   */
  async getKey(location: MasterKeyLocation, forcePrompt: boolean, mayPrompt = true): Promise<Buffer | null> {
    if (this.#cached !== null && this.isCached(location)) return this.#cached.key;
    if (location.by === 'memory') return null;
    const key =
      location.by === 'passphrase'
        ? await this.#loadWithPassphrase(location.lock, forcePrompt, mayPrompt)
        : await this.#loadFromKeychain(location.by, location.held);
    if (key !== null) this.cacheKey(location, key);
    return key;
  }

  /**
   * Decrypts the master key with a passphrase. If a passphrase prompt is open, the prompt is closed and its callers
   * receive the key. A null passphrase means that the user has declined the prompt.
   *
   * @throws UsageError with code WrongPassphrase. The prompt then stays open.
   */
  async unlock(location: MasterKeyLocation | null, passphrase: string | null): Promise<void> {
    let key: Buffer | null = null;
    if (passphrase !== null && location?.by === 'passphrase') {
      key = await decryptKeyWithPassphrase(location.lock, passphrase);
      if (key === null) throw new UsageError('WrongPassphrase', secretMessages.wrongPassphrase());
      this.cacheKey(location, key);
    }
    this.#declined = key === null;
    const prompt = this.#prompt;
    this.#prompt = null;
    prompt?.settle(key);
  }

  /** Generates a master key and stores it in the first usable keychain. Returns null if no keychain is usable. */
  async createInKeychain(): Promise<{ readonly location: MasterKeyLocation; readonly key: Buffer } | null> {
    const { keychain } = await this.findUsableKeychain();
    if (keychain === null) return null;
    const key = generateMasterKey();
    const held = await this.#options.waits.run((signal) =>
      withKeychainErrors(keychain, () => keychain.storeKey(key.toString('base64'), signal)),
    );
    return { location: { by: keychain.by, held }, key };
  }

  /** Generates a master key and encrypts it with a passphrase. */
  async createWithPassphrase(
    passphrase: string,
  ): Promise<{ readonly location: MasterKeyLocation; readonly key: Buffer }> {
    const key = generateMasterKey();
    return {
      location: { by: 'passphrase', lock: await encryptKeyWithPassphrase(key, passphrase, this.#options.cost) },
      key,
    };
  }

  /**
   * Returns the first usable keychain, or null if there is none. `problem` says why the first unusable keychain could
   * not be used.
   *
   * @throws UsageError with code KeychainFailed if the user cancels the wait. No other storage is tried then.
   */
  async findUsableKeychain(): Promise<{ readonly keychain: Keychain | null; readonly problem: MessageText | null }> {
    let problem: MessageText | null = null;
    for (const keychain of this.#options.keychains) {
      const keychainProblem = await this.#options.waits.run((signal) => keychain.findProblem(signal));
      if (keychainProblem === null) return { keychain, problem };
      problem ??= keychainProblem;
    }
    return { keychain: null, problem: problem ?? secretMessages.noKeychain() };
  }

  cacheKey(location: MasterKeyLocation, key: Buffer): void {
    this.#cached = { at: getMasterKeyId(location), key };
  }

  /** Deletes a master key from its keychain. Call this when no secret is encrypted with the key any more. */
  async deleteFromKeychain(location: MasterKeyLocation): Promise<void> {
    const keychain = this.#options.keychains.find(({ by }) => by === location.by);
    if (keychain === undefined || !('held' in location)) return;
    await this.#options.waits
      .run((signal) => keychain.deleteKey(location.held, signal))
      .catch((error: unknown) =>
        this.#options.logger.log('warn', `failed to delete an unused key from the keychain: ${String(error)}`),
      );
  }

  async #loadFromKeychain(by: Keychain['by'], held: string): Promise<Buffer | null> {
    const keychain = this.#options.keychains.find((each) => each.by === by);
    if (keychain === undefined) throw new UsageError('KeychainFailed', secretMessages.desktopOnly());
    const text = await this.#options.waits.run((signal) =>
      withKeychainErrors(keychain, () => keychain.loadKey(held, signal)),
    );
    return text === null ? null : Buffer.from(text, 'base64');
  }

  async #loadWithPassphrase(
    lock: PassphraseEncryptedKey,
    forcePrompt: boolean,
    mayPrompt: boolean,
  ): Promise<Buffer | null> {
    const { readPassphrase, logger, canPrompt, onPromptOpened } = this.#options;
    const configuredPassphrase = await readPassphrase();
    if (configuredPassphrase !== null && this.#mismatchedLock !== lock.sealed) {
      const key = await decryptKeyWithPassphrase(lock, configuredPassphrase);
      if (key !== null) return key;
      this.#mismatchedLock = lock.sealed;
      logger.log(
        'warn',
        'the passphrase in ZOOSCOPE_PASSPHRASE or ZOOSCOPE_PASSPHRASE_FILE does not unlock the saved passwords',
      );
    }
    if (!mayPrompt) return null;
    if (this.#prompt !== null) return this.#prompt.answer;
    if (!canPrompt() || (this.#declined && !forcePrompt)) return null;
    let settle: (key: Buffer | null) => void = () => undefined;
    const answer = new Promise<Buffer | null>((resolve) => {
      settle = resolve;
    });
    this.#prompt = { answer, settle };
    onPromptOpened();
    return answer;
  }
}

/** Returns a string that identifies a master key. The string is not secret. */
export const getMasterKeyId = (location: MasterKeyLocation): string =>
  location.by === 'memory'
    ? ''
    : location.by === 'passphrase'
      ? location.lock.sealed
      : `${location.by} ${location.held}`;

async function withKeychainErrors<T>({ by }: Keychain, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const describe = by === 'desktop' ? secretMessages.desktopKeychainFailed : secretMessages.systemKeychainFailed;
    throw new UsageError('KeychainFailed', describe({ cause: getErrorText(error) }));
  }
}
