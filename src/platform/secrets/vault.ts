/**
 * The secrets of every host on this machine: what the desktop app saved, the command line finds.
 * Must hold: nothing is written in the clear; a secret that was stored stays until it is replaced or removed; without a
 * keychain and without a decision of the person, secrets stay in memory.
 */

import { Emitter } from '../../core/base/emitter.ts';
import type { Logger } from '../../core/base/logger.ts';
import { UsageError } from '../../core/model/errors.ts';
import type { SecretKeeping, SecretsState, SecretStore, SecretsWish } from '../../app/service/ports.ts';
import type { Keychain } from './keychain.ts';
import { addressOf, Keys } from './keys.ts';
import { SCRYPT_COST, seal, unseal, type ScryptCost } from './sealing.ts';
import { secretsFile, type KeyPlace, type SecretsDocument, type SecretsFile } from './secrets-file.ts';

/** Secrets of an earlier release, which move over. */
export interface FormerSecrets {
  /** Those that open. */
  load(): Promise<ReadonlyMap<string, string>>;
  /** Forgets those that have moved. */
  forget(names: readonly string[]): Promise<void>;
}

export interface VaultOptions {
  /** Absolute; made with the first secret. */
  readonly folder: string;
  /** process.platform, for the name of the keychain. */
  readonly platform: string;
  readonly keychains: readonly Keychain[];
  /** The passphrase of the environment or a file; null: there is none. */
  readonly given: () => Promise<string | null>;
  readonly former?: FormerSecrets | undefined;
  readonly logger: Logger;
  /** Cheaper in tests. */
  readonly cost?: ScryptCost | undefined;
}

export type Vault = SecretStore & { readonly keeping: SecretKeeping };

/** Nothing is opened before the first call. */
export function openVault(options: VaultOptions): Vault {
  return new SealedVault(options);
}

interface Made {
  readonly place: KeyPlace;
  readonly key: Buffer;
}

class SealedVault implements Vault, SecretKeeping {
  readonly keeping = this;
  readonly changed = new Emitter<SecretsState>();
  readonly #options: VaultOptions;
  readonly #file: SecretsFile;
  readonly #keys: Keys;
  #memory = new Map<string, string>();
  #former: FormerSecrets | null;
  /** The place for the very first secret, made once however often writing it is tried. */
  #first: Promise<Made | null> | null = null;

  constructor(options: VaultOptions) {
    const { folder, keychains, given, logger, former, cost = SCRYPT_COST } = options;
    this.#options = options;
    this.#file = secretsFile(folder);
    this.#former = former ?? null;
    this.#keys = new Keys({
      keychains,
      given,
      cost,
      logger,
      canAsk: () => this.changed.size > 0,
      onQuestion: () => void this.#tell(),
    });
  }

  async get(name: string): Promise<string | null> {
    const kept = this.#memory.get(name);
    if (kept !== undefined) return kept;
    const former = await this.#moveFormer();
    const document = await this.#file.load();
    const sealed = document?.secrets[name];
    if (document === null || sealed === undefined) return former.get(name) ?? null;
    const key = await this.#keys.find(document.key, false).catch((error: unknown) => this.#warn(error));
    const secret = key === null ? null : unseal(key, name, sealed);
    if (key !== null && secret === null)
      this.#options.logger.log('warn', 'a stored password is damaged: it is asked for again');
    return secret?.toString('utf8') ?? null;
  }

  async set(name: string, secret: string): Promise<void> {
    await this.#moveFormer();
    const now = await this.#put([[name, secret]], true);
    if (now) this.#memory.delete(name);
    else this.#memory.set(name, secret);
    await this.#tell();
  }

  async remove(name: string): Promise<void> {
    this.#memory.delete(name);
    await this.#former?.forget([name]);
    await this.#file.change(async (now) => {
      if (now?.secrets[name] === undefined) return null;
      const { [name]: _gone, ...secrets } = now.secrets;
      return { ...now, secrets };
    });
  }

  async state(): Promise<SecretsState> {
    const document = await this.#file.load();
    const { keychain, problem } = await this.#keys.usable();
    const by = document?.key.by ?? (await this.#byItself(keychain));
    const place =
      by === 'passphrase'
        ? 'passphraseFile'
        : by === 'keychain'
          ? keychainName(this.#options.platform)
          : by === 'desktop'
            ? 'desktopKeychain'
            : 'memory';
    return {
      kind: by === 'desktop' ? 'keychain' : by,
      place,
      chosen: document !== null || by !== 'memory',
      locked: document?.key.by === 'passphrase' && !this.#keys.isKnown(document.key),
      asked: this.#keys.asked,
      keychainProblem: keychain === null ? problem : null,
    };
  }

  async unlock(passphrase: string | null): Promise<SecretsState> {
    await this.#keys.unlock(passphrase === null ? null : ((await this.#file.load())?.key ?? null), passphrase);
    await this.#tell();
    return this.state();
  }

  async keep(wish: SecretsWish): Promise<SecretsState> {
    const made = await this.#make(wish);
    try {
      await this.#moveAll(wish, made);
    } catch (error) {
      if (made !== null) await this.#keys.forget(made.place);
      throw error;
    }
    await this.#tell();
    return this.state();
  }

  /** @param made where everything goes; null: into memory */
  async #moveAll({ anew = false, current }: SecretsWish, made: Made | null): Promise<void> {
    const former = (await this.#former?.load()) ?? new Map<string, string>();
    let before: KeyPlace = { by: 'memory' };
    let all = new Map<string, string>();
    await this.#file.change(async (now) => {
      before = now?.key ?? before;
      all = new Map([...former, ...(now === null || anew ? [] : await this.#open(now, current)), ...this.#memory]);
      return made === null
        ? { key: { by: 'memory' }, secrets: {} }
        : { key: made.place, secrets: sealAll(made.key, all) };
    });
    this.#memory = made === null ? all : new Map();
    if (made !== null) this.#keys.remember(made.place, made.key);
    await this.#former?.forget([...former.keys()]);
    await this.#keys.forget(before);
  }

  /** What a document holds, opened with the passphrase until now, which a change of it needs. */
  async #open(document: SecretsDocument, current: string | undefined): Promise<[string, string][]> {
    if (document.key.by === 'passphrase') {
      if (current === undefined) throw new UsageError('SecretsLocked', 'the passphrase until now is needed as well');
      await this.#keys.unlock(document.key, current);
    }
    const names = Object.entries(document.secrets);
    if (names.length === 0) return [];
    const key = await this.#keys.find(document.key, true);
    if (key === null) await this.#setAside();
    return names.flatMap(([name, text]) => {
      const secret = key === null ? null : unseal(key, name, text);
      return secret === null ? [] : [[name, secret.toString('utf8')]];
    });
  }

  async #make({ kind, passphrase }: SecretsWish): Promise<Made | null> {
    if (kind === 'memory') return null;
    if (kind === 'passphrase') {
      if (passphrase === undefined) throw new UsageError('SecretsLocked', 'a passphrase is needed');
      return this.#keys.underNew(passphrase);
    }
    const made = await this.#keys.intoKeychain();
    if (made === null)
      throw new UsageError(
        'KeychainFailed',
        `there is no keychain that can be used: ${(await this.#keys.usable()).problem ?? ''}`,
      );
    return made;
  }

  /**
   * Stores secrets. @param insist ask for a passphrase that was declined
   * @returns false when that cannot be: nothing is to be stored, or it is locked and nobody insists
   */
  async #put(entries: readonly (readonly [string, string])[], insist: boolean): Promise<boolean> {
    let stored = false;
    const edit = async (document: SecretsDocument | null): Promise<SecretsDocument | null> => {
      const place = document?.key ?? (await (this.#first ??= this.#makeFirst()))?.place ?? { by: 'memory' };
      const key = await this.#keys.find(place, insist);
      stored = key !== null;
      if (key !== null) return { key: place, secrets: { ...document?.secrets, ...sealAll(key, entries) } };
      if (place.by === 'passphrase' && insist)
        throw new UsageError(
          'SecretsLocked',
          'the saved passwords are locked: without their passphrase no password can be saved',
        );
      if (place.by === 'passphrase' || place.by === 'memory') return null;
      // The keychain has lost the key, so that nothing opens any more: what is there is put aside, and a new key begins.
      await this.#setAside();
      const made = await this.#keys.intoKeychain();
      stored = made !== null;
      if (made === null) return null;
      this.#keys.remember(made.place, made.key);
      return { key: made.place, secrets: sealAll(made.key, entries) };
    };
    try {
      const now = await this.#file.change(edit);
      const first = await this.#first;
      // Another process made the first one at the same moment.
      if (first !== null && now !== null && addressOf(first.place) !== addressOf(now.key))
        await this.#keys.forget(first.place);
    } finally {
      this.#first = null;
    }
    return stored;
  }

  async #makeFirst(): Promise<Made | null> {
    const given = await this.#options.given();
    const made = given === null ? await this.#keys.intoKeychain() : await this.#keys.underNew(given);
    if (made !== null) this.#keys.remember(made.place, made.key);
    return made;
  }

  async #byItself(keychain: Keychain | null): Promise<KeyPlace['by']> {
    return (await this.#options.given()) === null ? (keychain?.by ?? 'memory') : 'passphrase';
  }

  /** Moves what an earlier release stored, as soon as it can. @returns what has not moved */
  async #moveFormer(): Promise<ReadonlyMap<string, string>> {
    const former = this.#former;
    if (former === null) return new Map();
    const all = await former.load();
    const present = (await this.#file.load())?.secrets ?? {};
    const missing = [...all].filter(([name]) => present[name] === undefined);
    try {
      if (missing.length > 0 && !(await this.#put(missing, false))) return all;
      await former.forget([...all.keys()]);
    } catch (error) {
      this.#warn(error);
      return all;
    }
    this.#former = null;
    return new Map();
  }

  async #setAside(): Promise<void> {
    this.#options.logger.log(
      'error',
      `the stored passwords cannot be opened any more; they are kept as ${await this.#file.keepCopy()}`,
    );
  }

  #warn(error: unknown): null {
    if (!(error instanceof UsageError)) throw error;
    this.#options.logger.log('warn', error.message);
    return null;
  }

  async #tell(): Promise<void> {
    const state = await this.state().catch((error: unknown) => this.#warn(error));
    // A question may have been put or answered while the rest was read.
    if (state !== null) this.changed.emit({ ...state, asked: this.#keys.asked });
  }
}

const sealAll = (key: Buffer, entries: Iterable<readonly [string, string]>): Record<string, string> =>
  Object.fromEntries([...entries].map(([name, secret]) => [name, seal(key, name, secret)]));

function keychainName(platform: string): SecretsState['place'] {
  return platform === 'darwin' ? 'macKeychain' : platform === 'win32' ? 'windowsKeychain' : 'linuxKeychain';
}
