/**
 * The secret store that the desktop app and the CLI share on this machine. Secrets are never written in plaintext, and
 * a stored secret stays until it is replaced or removed. If there is no keychain and no passphrase has been set,
 * secrets are kept in memory only.
 */

import { toTextFields } from '../../core/base/keyed-message.ts';
import { secretMessages } from '../../core/messages/secrets.ts';
import { Emitter } from '../../core/base/emitter.ts';
import type { Logger } from '../../core/base/logger.ts';
import { UsageError } from '../../core/model/errors.ts';
import type {
  SecretStorageControl,
  SecretStorageState,
  SecretStore,
  SecretStorageRequest,
} from '../../app/shared/service/ports.ts';
import type { Keychain } from './keychain.ts';
import { KeychainWaits } from './keychain-waits.ts';
import { getMasterKeyId, MasterKeyProvider } from './master-key-provider.ts';
import { DEFAULT_SCRYPT_COST, encryptSecret, decryptSecret, type ScryptCost } from './encryption.ts';
import { openSecretsFile, type MasterKeyLocation, type SecretsDocument, type SecretsFile } from './secrets-file.ts';

/** The store in secrets.json, whose secrets are migrated to the vault. */
export interface LegacySecretStore {
  /** Returns the secrets that can be decrypted. */
  load(): Promise<ReadonlyMap<string, string>>;
  /** Removes the named secrets from the old store. */
  remove(names: readonly string[]): Promise<void>;
}

export interface SecretVaultOptions {
  /** An absolute path. The folder is created when the first secret is saved. */
  readonly folder: string;
  /** The value of `process.platform`, which determines the keychain's display name. */
  readonly platform: string;
  readonly keychains: readonly Keychain[];
  /** Returns the passphrase from the environment or a file, or null if none is configured. */
  readonly readPassphrase: () => Promise<string | null>;
  readonly former?: LegacySecretStore | undefined;
  readonly logger: Logger;
  /** The scrypt parameters. Tests use cheaper ones. */
  readonly cost?: ScryptCost | undefined;
}

export type SecretVault = SecretStore & {
  readonly storage: SecretStorageControl;
  /** Unlike a listener of `storage.changed`, one of this event need not answer the passphrase prompt. */
  readonly keychainWaitStarted: Emitter<void>;
};

/** Creates the vault. No file or keychain is accessed until the first call. */
export function openSecretVault(options: SecretVaultOptions): SecretVault {
  return new EncryptedVault(options);
}

interface CreatedMasterKey {
  readonly location: MasterKeyLocation;
  readonly key: Buffer;
}

class EncryptedVault implements SecretVault, SecretStorageControl {
  readonly storage = this;
  readonly changed = new Emitter<SecretStorageState>();
  readonly keychainWaitStarted = new Emitter<void>();
  readonly #options: SecretVaultOptions;
  readonly #file: SecretsFile;
  readonly #keys: MasterKeyProvider;
  readonly #waits: KeychainWaits = new KeychainWaits(() => {
    if (this.#waits.isWaiting) this.keychainWaitStarted.emit();
    void this.#emitState();
  });
  /** The keychain that the state reports. It is assumed to be the preferred one until a probe has ended. */
  #probed: Awaited<ReturnType<MasterKeyProvider['findUsableKeychain']>>;
  /** After the user has cancelled a wait, only an operation that needs the keychain waits for it again. */
  #hasCancelledWait = false;
  #memory = new Map<string, string>();
  #legacy: LegacySecretStore | null;
  /**
   * The master key that is being created because the vault has none yet. It is kept here so that a retry of the file
   * write does not create a second key.
   */
  #firstKey: Promise<CreatedMasterKey | null> | null = null;

  constructor(options: SecretVaultOptions) {
    const { folder, keychains, readPassphrase, logger, former: legacy, cost = DEFAULT_SCRYPT_COST } = options;
    this.#options = options;
    this.#file = openSecretsFile(folder);
    this.#legacy = legacy ?? null;
    this.#probed = { keychain: keychains[0] ?? null, problem: null };
    this.#keys = new MasterKeyProvider({
      keychains,
      readPassphrase,
      waits: this.#waits,
      cost,
      logger,
      canPrompt: () => this.changed.size > 0,
      onPromptOpened: () => void this.#emitState(),
    });
  }

  async get(name: string, mayPrompt = true): Promise<string | null> {
    const inMemory = this.#memory.get(name);
    if (inMemory !== undefined) return inMemory;
    const legacy = await this.#migrateLegacy();
    const document = await this.#file.load();
    const sealed = document?.secrets[name];
    if (document === null || sealed === undefined) return legacy.get(name) ?? null;
    const key = await this.#keys.getKey(document.key, false, mayPrompt).catch((error: unknown) => this.#warn(error));
    const secret = key === null ? null : decryptSecret(key, name, sealed);
    if (key !== null && secret === null)
      this.#options.logger.log('warn', 'a saved password is corrupt and must be entered again');
    return secret?.toString('utf8') ?? null;
  }

  async set(name: string, secret: string): Promise<void> {
    await this.#migrateLegacy();
    const now = await this.#store([[name, secret]], true);
    if (now) this.#memory.delete(name);
    else this.#memory.set(name, secret);
    await this.#emitState();
  }

  async remove(name: string): Promise<void> {
    this.#memory.delete(name);
    await this.#legacy?.remove([name]);
    await this.#file.change(async (now) => {
      if (now?.secrets[name] === undefined) return null;
      const { [name]: _gone, ...secrets } = now.secrets;
      return { ...now, secrets };
    });
  }

  async state(): Promise<SecretStorageState> {
    const document = await this.#file.load();
    if (!this.#waits.isWaiting && !this.#hasCancelledWait)
      this.#probed =
        (await this.#keys.findUsableKeychain().catch((error: unknown) => this.#warn(error))) ?? this.#probed;
    const { keychain, problem } = this.#probed;
    const by = document?.key.by ?? (await this.#getDefaultLocation(keychain));
    const location =
      by === 'passphrase'
        ? 'passphraseFile'
        : by === 'keychain'
          ? getKeychainName(this.#options.platform)
          : by === 'desktop'
            ? 'desktopKeychain'
            : 'memory';
    return {
      kind: by === 'desktop' ? 'keychain' : by,
      location,
      isConfigured: document !== null || by !== 'memory',
      locked: document?.key.by === 'passphrase' && !this.#keys.isCached(document.key),
      isPromptOpen: this.#keys.isPromptOpen,
      ...(this.#waits.isWaiting && { isWaitingForKeychain: true }),
      ...toTextFields('keychainProblem', keychain === null ? problem : null),
    };
  }

  async unlock(passphrase: string | null): Promise<SecretStorageState> {
    if (passphrase === null && this.#waits.isWaiting && !this.#keys.isPromptOpen) {
      this.#hasCancelledWait = true;
      this.#waits.cancelAll();
      return this.state();
    }
    await this.#keys.unlock(passphrase === null ? null : ((await this.#file.load())?.key ?? null), passphrase);
    await this.#emitState();
    return this.state();
  }

  async changeStorage(request: SecretStorageRequest): Promise<SecretStorageState> {
    const created = await this.#createMasterKey(request);
    try {
      await this.#moveAll(request, created);
    } catch (error) {
      if (created !== null) await this.#keys.deleteFromKeychain(created.location);
      throw error;
    }
    await this.#emitState();
    return this.state();
  }

  /**
   * Re-encrypts all secrets under a new master key.
   *
   * @param created The new key, or null to keep the secrets in memory only.
   */
  async #moveAll(
    { discardExisting = false, current }: SecretStorageRequest,
    created: CreatedMasterKey | null,
  ): Promise<void> {
    const legacy = (await this.#legacy?.load()) ?? new Map<string, string>();
    let before: MasterKeyLocation = { by: 'memory' };
    let secretsByName = new Map<string, string>();
    await this.#file.change(async (now) => {
      before = now?.key ?? before;
      secretsByName = new Map([
        ...legacy,
        ...(now === null || discardExisting ? [] : await this.#decryptAll(now, current)),
        ...this.#memory,
      ]);
      return created === null
        ? { key: { by: 'memory' }, secrets: {} }
        : { key: created.location, secrets: encryptAll(created.key, secretsByName) };
    });
    this.#memory = created === null ? secretsByName : new Map();
    if (created !== null) this.#keys.cacheKey(created.location, created.key);
    await this.#legacy?.remove([...legacy.keys()]);
    await this.#keys.deleteFromKeychain(before);
  }

  /**
   * Decrypts all secrets in the content of the secrets file. If the master key is protected by a passphrase, `current`
   * must be that passphrase.
   */
  async #decryptAll(document: SecretsDocument, current: string | undefined): Promise<[string, string][]> {
    if (document.key.by === 'passphrase') {
      if (current === undefined) throw new UsageError('SecretsLocked', secretMessages.currentPassphraseRequired());
      await this.#keys.unlock(document.key, current);
    }
    const names = Object.entries(document.secrets);
    if (names.length === 0) return [];
    const key = await this.#keys.getKey(document.key, true);
    if (key === null) await this.#backUpUnreadableFile();
    return names.flatMap(([name, text]) => {
      const secret = key === null ? null : decryptSecret(key, name, text);
      return secret === null ? [] : [[name, secret.toString('utf8')]];
    });
  }

  async #createMasterKey({ kind, passphrase }: SecretStorageRequest): Promise<CreatedMasterKey | null> {
    if (kind === 'memory') return null;
    if (kind === 'passphrase') {
      if (passphrase === undefined) throw new UsageError('SecretsLocked', secretMessages.passphraseRequired());
      return this.#keys.createWithPassphrase(passphrase);
    }
    const created = await this.#keys.createInKeychain();
    if (created === null)
      throw new UsageError(
        'KeychainFailed',
        secretMessages.keychainUnavailable({ cause: (await this.#keys.findUsableKeychain()).problem ?? '' }),
      );
    return created;
  }

  /**
   * Encrypts and stores secrets.
   *
   * @param forcePrompt Prompt for the passphrase even if the user declined before.
   * @returns False if nothing was stored, because the vault is memory-only, or is locked and `forcePrompt` is false.
   */
  async #store(entries: readonly (readonly [string, string])[], forcePrompt: boolean): Promise<boolean> {
    let stored = false;
    const edit = async (document: SecretsDocument | null): Promise<SecretsDocument | null> => {
      const location = document?.key ??
        (await (this.#firstKey ??= this.#createFirstKey()))?.location ?? { by: 'memory' };
      const key = await this.#keys.getKey(location, forcePrompt);
      stored = key !== null;
      if (key !== null) return { key: location, secrets: { ...document?.secrets, ...encryptAll(key, entries) } };

      if (location.by === 'passphrase' && forcePrompt) throw new UsageError('SecretsLocked', secretMessages.locked());
      if (location.by === 'passphrase' || location.by === 'memory') return null;

      // The keychain has lost the master key, so the stored secrets cannot be decrypted. Back up the file and start
      // with a new key.
      await this.#backUpUnreadableFile();
      const created = await this.#keys.createInKeychain();
      stored = created !== null;
      if (created === null) return null;

      this.#keys.cacheKey(created.location, created.key);
      return { key: created.location, secrets: encryptAll(created.key, entries) };
    };
    try {
      const now = await this.#file.change(edit);
      const first = await this.#firstKey;
      // If another process stored its own first master key at the same time, the key created here is unused. Delete
      // that key from the keychain.
      if (first !== null && now !== null && getMasterKeyId(first.location) !== getMasterKeyId(now.key))
        await this.#keys.deleteFromKeychain(first.location);
    } finally {
      this.#firstKey = null;
    }
    return stored;
  }

  async #createFirstKey(): Promise<CreatedMasterKey | null> {
    const readPassphrase = await this.#options.readPassphrase();
    const created =
      readPassphrase === null
        ? await this.#keys.createInKeychain()
        : await this.#keys.createWithPassphrase(readPassphrase);
    if (created !== null) this.#keys.cacheKey(created.location, created.key);
    return created;
  }

  async #getDefaultLocation(keychain: Keychain | null): Promise<MasterKeyLocation['by']> {
    return (await this.#options.readPassphrase()) === null ? (keychain?.by ?? 'memory') : 'passphrase';
  }

  /**
   * Migrates the secrets in secrets.json if that is possible now.
   *
   * @returns The secrets that have not been migrated yet.
   */
  async #migrateLegacy(): Promise<ReadonlyMap<string, string>> {
    const legacy = this.#legacy;
    if (legacy === null) return new Map();
    const secretsByName = await legacy.load();
    const present = (await this.#file.load())?.secrets ?? {};
    const missing = [...secretsByName].filter(([name]) => present[name] === undefined);
    try {
      if (missing.length > 0 && !(await this.#store(missing, false))) return secretsByName;
      await legacy.remove([...secretsByName.keys()]);
    } catch (error) {
      this.#warn(error);
      return secretsByName;
    }
    this.#legacy = null;
    return new Map();
  }

  async #backUpUnreadableFile(): Promise<void> {
    this.#options.logger.log(
      'error',
      `cannot decrypt the saved passwords because their key is missing. The file was backed up to ${await this.#file.createBackup()}`,
    );
  }

  #warn(error: unknown): null {
    if (!(error instanceof UsageError)) throw error;
    this.#options.logger.log('warn', error.message);
    return null;
  }

  async #emitState(): Promise<void> {
    const state = await this.state().catch((error: unknown) => this.#warn(error));
    // Read `isPromptOpen` again, because the passphrase prompt may have opened or closed while the state was loading.
    if (state !== null) this.changed.emit({ ...state, isPromptOpen: this.#keys.isPromptOpen });
  }
}

const encryptAll = (key: Buffer, entries: Iterable<readonly [string, string]>): Record<string, string> =>
  Object.fromEntries([...entries].map(([name, secret]) => [name, encryptSecret(key, name, secret)]));

function getKeychainName(platform: string): SecretStorageState['location'] {
  return platform === 'darwin' ? 'macKeychain' : platform === 'win32' ? 'windowsKeychain' : 'linuxKeychain';
}
