/**
 * Tests the password vault on real files: encryption, sharing between processes, and protection by a keychain or a
 * passphrase.
 */

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { createSystemKeychain, type Keychain } from '#platform/secrets/keychain.ts';
import {
  openSecretVault,
  type LegacySecretStore,
  type SecretVault,
  type SecretVaultOptions,
} from '#platform/secrets/vault.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';

let folder: string;
beforeEach(() => {
  folder = createTemporaryDirectory();
});
afterEach(() => removeTemporaryDirectory(folder));

const CHEAP_SCRYPT_COST = { n: 16, r: 1, p: 1 };

class FakeKeychain implements Keychain {
  readonly by = 'keychain';
  readonly held = new Map<string, string>();
  missing: string | null = null;
  refuses = false;
  findProblem = (): Promise<string | null> => Promise.resolve(this.missing);
  storeKey = async (key: string): Promise<string> => {
    const id = `key ${this.held.size + 1}`;
    this.held.set(id, key);
    return id;
  };
  loadKey = async (id: string): Promise<string | null> => {
    if (this.refuses) throw new RangeError('denied');
    return this.held.get(id) ?? null;
  };
  deleteKey = async (id: string): Promise<void> => void this.held.delete(id);
}

const open = (options: Partial<SecretVaultOptions> = {}): SecretVault =>
  openSecretVault({
    folder: join(folder, 'secrets'),
    platform: 'linux',
    keychains: [],
    readPassphrase: () => Promise.resolve(null),
    logger: silentLogger,
    cost: CHEAP_SCRYPT_COST,
    ...options,
  });

/**
 * Simulates a user who answers each passphrase prompt with the next entry of `answers`. If the vault repeats a prompt
 * while it is still checking an answer, the repeated prompt is ignored.
 */
function answerPrompts(vault: SecretVault, ...answers: (string | null)[]): { shown: number } {
  const count = { shown: 0 };
  let isUnlocking = false;
  const answer = async (): Promise<void> => {
    const next = answers.shift() ?? null;
    isUnlocking = next !== null;
    await vault.storage.unlock(next).catch(answer);
    isUnlocking = false;
  };
  vault.storage.changed.on((state) => {
    if (!state.isPromptOpen || isUnlocking) return;
    count.shown++;
    void answer();
  });
  return count;
}

const listFiles = (): string[] => readdirSync(join(folder, 'secrets'));
const readAllFiles = (): string =>
  listFiles()
    .map((name) => readFileSync(join(folder, 'secrets', name), 'utf8'))
    .join('\n');

describe('the vault with a keychain', () => {
  test('shares passwords between processes and stores no plaintext', async () => {
    const keychain = new FakeKeychain();
    await open({ keychains: [keychain] }).set('profile/a', 'swordfish 密码');
    const other = open({ keychains: [keychain] });
    expect(await other.get('profile/a')).toBe('swordfish 密码');
    expect(await other.get('profile/b')).toBeNull();
    expect(await other.storage.state()).toMatchObject({
      kind: 'keychain',
      location: 'linuxKeychain',
      isConfigured: true,
      locked: false,
    });
    expect(readAllFiles()).not.toContain('swordfish');
    expect(readAllFiles()).not.toContain(Buffer.from('swordfish').toString('base64').slice(0, 11));
    await other.remove('profile/a');
    expect(await other.get('profile/a')).toBeNull();
    expect(listFiles()).toHaveLength(1);
  });

  test('loses no concurrent write, and leaves one file and one key', { tags: 'slow' }, async () => {
    const keychain = new FakeKeychain();
    const vaults = Array.from({ length: 4 }, () => open({ keychains: [keychain] }));
    await Promise.all(
      vaults.flatMap((vault, index) =>
        Array.from({ length: 5 }, (_, n) => vault.set(`${index}/${n}`, `secret ${index} ${n}`)),
      ),
    );
    const reader = open({ keychains: [keychain] });
    for (let index = 0; index < 4; index++)
      for (let n = 0; n < 5; n++) expect(await reader.get(`${index}/${n}`)).toBe(`secret ${index} ${n}`);
    expect(listFiles()).toHaveLength(1);
    expect(keychain.held.size).toBe(1);
  });

  test('returns null on a read and throws on a write while the keychain denies access', async () => {
    const keychain = new FakeKeychain();
    await open({ keychains: [keychain] }).set('a', 'x');
    keychain.refuses = true;
    const vault = open({ keychains: [keychain] });
    expect(await vault.get('a')).toBeNull();
    await expect(vault.set('b', 'y')).rejects.toMatchObject({
      code: 'KeychainFailed',
      message: expect.stringContaining('denied'),
    });
    keychain.refuses = false;
    expect(await vault.get('a')).toBe('x');
  });

  test('moves the old file aside and accepts new passwords if the keychain has lost the key', async () => {
    const keychain = new FakeKeychain();
    await open({ keychains: [keychain] }).set('a', 'x');
    keychain.held.clear();
    const vault = open({ keychains: [keychain] });
    expect(await vault.get('a')).toBeNull();
    await vault.set('b', 'y');
    expect(await open({ keychains: [keychain] }).get('b')).toBe('y');
    expect(listFiles()).toContain('unopened-1.json');
  });

  test('falls back to memory and names the missing library if it is not installed', async () => {
    const keychain = createSystemKeychain(() =>
      Promise.reject(Object.assign(new RangeError('no'), { code: 'ERR_MODULE_NOT_FOUND' })),
    );
    const vault = open({ keychains: [keychain] });
    await vault.set('a', 'x');
    expect(await vault.get('a')).toBe('x');
    expect(await vault.storage.state()).toMatchObject({
      kind: 'memory',
      isConfigured: false,
      keychainProblem: expect.stringContaining('@napi-rs/keyring'),
    });
  });
});

describe('the vault without a keychain', () => {
  test('keeps passwords in memory until the user chooses a storage, then moves them there', async () => {
    const vault = open();
    await vault.set('a', 'x');
    expect(await vault.storage.state()).toMatchObject({ kind: 'memory', isConfigured: false });
    expect(await open().get('a')).toBeNull();
    await vault.storage.changeStorage({ kind: 'passphrase', passphrase: 'open sesame' });
    expect(await vault.storage.state()).toMatchObject({
      kind: 'passphrase',
      location: 'passphraseFile',
      isConfigured: true,
      locked: false,
    });
    const next = open();
    expect(await next.storage.state()).toMatchObject({ kind: 'passphrase', locked: true });
    const prompts = answerPrompts(next, 'open sesame');
    expect(await Promise.all([next.get('a'), next.get('a')])).toStrictEqual(['x', 'x']);
    await next.set('b', 'y');
    expect(prompts.shown).toBe(1);
    expect(readAllFiles()).not.toContain('sesame');
  });

  test('remembers that the user chose memory storage', async () => {
    await open().storage.changeStorage({ kind: 'memory' });
    const vault = open({ keychains: [new FakeKeychain()] });
    await vault.set('a', 'x');
    expect(await vault.storage.state()).toMatchObject({ kind: 'memory', isConfigured: true });
    expect(await open().get('a')).toBeNull();
  });
});

describe('the vault with a passphrase', () => {
  beforeEach(async () => {
    const vault = open();
    await vault.storage.changeStorage({ kind: 'passphrase', passphrase: 'first' });
    await vault.set('a', 'x');
  });

  test('rejects a wrong passphrase and keeps the prompt open', async () => {
    const vault = open();
    const seen: boolean[] = [];
    vault.storage.changed.on(({ isPromptOpen }) => seen.push(isPromptOpen));
    const found = vault.get('a');
    await vi.waitFor(() => expect(seen).toContain(true));
    await expect(vault.storage.unlock('second')).rejects.toMatchObject({ code: 'WrongPassphrase' });
    expect(await vault.storage.state()).toMatchObject({ isPromptOpen: true, locked: true });
    await vault.storage.unlock('first');
    expect(await found).toBe('x');
  });

  test('prompts again after "not now" only for a write, which fails with SecretsLocked if declined', async () => {
    const vault = open();
    const prompts = answerPrompts(vault, null, null, 'first');
    expect(await vault.get('a')).toBeNull();
    expect(await vault.get('a')).toBeNull();
    expect(prompts.shown).toBe(1);
    await expect(vault.set('b', 'y')).rejects.toMatchObject({ code: 'SecretsLocked' });
    await vault.set('b', 'y');
    expect(await vault.get('a')).toBe('x');
    await vault.remove('a');
    expect(await vault.get('a')).toBeNull();
  });

  test('returns null for a password, and can still remove it, when no user can be prompted', async () => {
    expect(await open().get('a')).toBeNull();
    await open().remove('a');
    expect(await open({ readPassphrase: () => Promise.resolve('first') }).get('a')).toBeNull();
  });

  test('unlocks with the passphrase from the environment, and warns and prompts if that one is wrong', async () => {
    expect(await open({ readPassphrase: () => Promise.resolve('first') }).get('a')).toBe('x');
    const log = vi.fn();
    const vault = open({ readPassphrase: () => Promise.resolve('other'), logger: { log } });
    answerPrompts(vault, 'first');
    expect(await vault.get('a')).toBe('x');
    expect(log).toHaveBeenCalledWith('warn', expect.stringContaining('ZOOSCOPE_PASSPHRASE'));
  });

  test('chooses passphrase storage for a new vault if the environment provides a passphrase', async () => {
    const options = { folder: join(folder, 'new'), readPassphrase: () => Promise.resolve('given') };
    await open(options).set('a', 'x');
    expect(await open(options).get('a')).toBe('x');
    expect(await open(options).storage.state()).toMatchObject({ kind: 'passphrase' });
  });

  test('requires the current passphrase to change it, and prompts other processes for the new one', async () => {
    const running = open();
    const prompts = answerPrompts(running, 'first', 'second');
    expect(await running.get('a')).toBe('x');
    const vault = open();
    await expect(vault.storage.changeStorage({ kind: 'passphrase', passphrase: 'second' })).rejects.toMatchObject({
      code: 'SecretsLocked',
    });
    await expect(
      vault.storage.changeStorage({ kind: 'passphrase', passphrase: 'second', current: 'wrong' }),
    ).rejects.toMatchObject({ code: 'WrongPassphrase' });
    await vault.storage.changeStorage({ kind: 'passphrase', passphrase: 'second', current: 'first' });
    expect(await vault.get('a')).toBe('x');
    await running.set('b', 'y');
    expect(prompts.shown).toBe(2);
    expect(await vault.get('b')).toBe('y');
    expect(await open({ readPassphrase: () => Promise.resolve('first') }).get('a')).toBeNull();
  });

  test('can replace a forgotten passphrase by discarding the stored passwords', async () => {
    const vault = open();
    await vault.storage.changeStorage({ kind: 'passphrase', passphrase: 'third', discardExisting: true });
    expect(await vault.get('a')).toBeNull();
    await vault.set('a', 'z');
    expect(await open({ readPassphrase: () => Promise.resolve('third') }).get('a')).toBe('z');
  });
});

test('the error for a newer vault file asks for an update, and not to give up the passwords', async () => {
  mkdirSync(join(folder, 'secrets'));
  writeFileSync(join(folder, 'secrets', '7.json'), '{"schema":2}');
  await expect(open().get('a')).rejects.toThrow(/7\.json was written by a newer release.*Update Zooscope$/);
});

test('a vault file that is damaged or from a newer release is named in the error and left unchanged', async () => {
  mkdirSync(join(folder, 'secrets'));
  const file = join(folder, 'secrets', '7.json');
  for (const text of [
    '{"schema":2,"key":{"by":"memory"},"secrets":{},"changes":[]}',
    '{"schema":1',
    'null',
    '{"schema":1,"changes":[],"key":{"by":"passphrase"},"secrets":{}}',
  ]) {
    writeFileSync(file, text);
    await expect(open().set('a', 'x')).rejects.toMatchObject({
      code: 'StoreFailed',
      message: expect.stringContaining('7.json'),
    });
    expect(readFileSync(file, 'utf8')).toBe(text);
  }
});

describe('passwords from an earlier release', () => {
  const formerSecretsIn = (map: Map<string, string>): LegacySecretStore => ({
    load: async () => new Map(map),
    remove: async (names) => names.forEach((name) => map.delete(name)),
  });

  test('move to the keychain on first use, without overwriting newer ones', async () => {
    const keychain = new FakeKeychain();
    await open({ keychains: [keychain] }).set('b', 'newer');
    const old = new Map([
      ['a', 'x'],
      ['b', 'y'],
    ]);
    const vault = open({ keychains: [keychain], former: formerSecretsIn(old) });
    expect(await vault.get('a')).toBe('x');
    expect(old.size).toBe(0);
    expect(await open({ keychains: [keychain] }).get('a')).toBe('x');
    expect(await vault.get('b')).toBe('newer');
  });

  test('stay readable in their old location until a storage is chosen', async () => {
    const old = new Map([['a', 'x']]);
    const vault = open({ former: formerSecretsIn(old) });
    expect(await vault.get('a')).toBe('x');
    expect(old.size).toBe(1);
    await vault.storage.changeStorage({ kind: 'passphrase', passphrase: 'p' });
    expect(old.size).toBe(0);
    expect(await vault.get('a')).toBe('x');
    expect(await open({ readPassphrase: () => Promise.resolve('p') }).get('a')).toBe('x');
  });
});
