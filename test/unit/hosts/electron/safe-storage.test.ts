/** Tests the vault on Electron's safeStorage: which keys count as protected, and that no saved password is lost. */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SafeStorage } from 'electron';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { createSafeStorageKeychain, openLegacyDesktopSecrets } from '#hosts/electron/safe-storage.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { openSecretVault } from '#platform/secrets/vault.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';
import { FakeSafeStorage } from './fake-safe-storage.ts';

const PLATFORMS = ['linux', 'darwin', 'win32'];
const NO_ASYNC_FUNCTIONS = {
  isAsyncEncryptionAvailable: undefined,
  encryptStringAsync: undefined,
  decryptStringAsync: undefined,
};

let folder: string;
beforeEach(() => {
  folder = createTemporaryDirectory();
});
afterEach(() => removeTemporaryDirectory(folder));

const createFake = (platform: string, changes: object = {}): FakeSafeStorage =>
  Object.assign(new FakeSafeStorage(platform), changes);
const openLegacyFile = () => createJsonFileStore(join(folder, 'secrets.json'));
const createOptions = (fake: FakeSafeStorage) => ({
  safeStorage: fake as unknown as SafeStorage,
  platform: fake.platform,
  store: openLegacyFile(),
  logger: silentLogger,
});
const openVault = (fake: FakeSafeStorage) =>
  openSecretVault({
    folder: join(folder, 'secrets'),
    platform: fake.platform,
    logger: silentLogger,
    readPassphrase: () => Promise.resolve(null),
    cost: { n: 16, r: 1, p: 1 },
    keychains: [createSafeStorageKeychain(createOptions(fake))],
    former: openLegacyDesktopSecrets(createOptions(fake)),
  });

/** Returns the content of every file, by its path. */
function readFiles(): Map<string, string> {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
  return new Map(files.map((file) => [file, readFileSync(file, 'utf8')]));
}

describe('a new password', () => {
  test.each(PLATFORMS)('is saved under the keychain on %s', async (platform) => {
    await openVault(createFake(platform)).set('a', 'swordfish');
    const reopened = openVault(createFake(platform));
    expect(await reopened.get('a')).toBe('swordfish');
    expect(await reopened.storage.state()).toMatchObject({ kind: 'keychain', location: 'desktopKeychain' });
  });

  test.each([
    ['Linux falls back to its hard-coded key', 'linux', { keychain: null }],
    ['macOS denies access', 'darwin', { keychain: null }],
    ['encryption is unavailable', 'darwin', { available: false }],
    ['Electron lacks the asynchronous functions', 'linux', NO_ASYNC_FUNCTIONS],
  ])('stays in memory if %s', async (_, platform, changes) => {
    const vault = openVault(createFake(platform, changes));
    await vault.set('a', 'x');
    expect(await vault.get('a')).toBe('x');
    expect(await vault.storage.state()).toMatchObject({ kind: 'memory', isConfigured: false });
    expect(readFiles().size).toBe(0);
  });

  test.each(['basic_text', 'unknown'])('asks no keychain if the Linux backend is %s', async (backend) => {
    const fake = createFake('linux', { backend });
    const encrypt = vi.spyOn(fake, 'encryptStringAsync');
    await openVault(fake).set('a', 'x');
    expect(encrypt).not.toHaveBeenCalled();
  });
});

test('a master key is never stored under the hard-coded key of Linux', async () => {
  const keychain = createSafeStorageKeychain(createOptions(createFake('linux', { keychain: null })));
  await expect(keychain.storeKey('key')).rejects.toThrow('no keychain was found');
});

describe('saved passwords', () => {
  test.each([
    ['Electron lacks the asynchronous functions', 'linux', NO_ASYNC_FUNCTIONS],
    ['the key is temporarily unavailable', 'linux', { keychain: null, isFailureTemporary: true }],
    ['only encryption works', 'darwin', { keychain: { tag: 'v20', key: 'other' }, isFailureTemporary: true }],
    ['a locked keyring is reported as a permanent failure', 'linux', { keychain: null }],
    ['macOS denies access', 'darwin', { keychain: null }],
    ['only another source of keys works', 'linux', { keychain: { tag: 'v12', key: 'portal' } }],
  ])('are unchanged while %s (%s), and open afterwards', async (_, platform, changes) => {
    await openVault(createFake(platform)).set('a', 'x');
    const before = readFiles();

    const vault = openVault(createFake(platform, changes));
    expect(await vault.get('a')).toBeNull();
    await expect(vault.set('b', 'y')).rejects.toMatchObject({ code: 'KeychainFailed' });
    const move = vault.storage.changeStorage({ kind: 'passphrase', passphrase: 'p' });
    await expect(move).rejects.toMatchObject({ code: 'KeychainFailed' });

    expect(readFiles()).toStrictEqual(before);
    expect(await openVault(createFake(platform)).get('a')).toBe('x');
  });

  test.each(PLATFORMS)('are backed up and started again if the keychain of %s has a new key', async (platform) => {
    await openVault(createFake(platform)).set('a', 'x');
    const [before] = readFiles().values();

    const fake = createFake(platform);
    fake.keychain!.key = 'new';
    await openVault(fake).set('b', 'y');

    expect([await openVault(fake).get('a'), await openVault(fake).get('b')]).toStrictEqual([null, 'y']);
    expect([...readFiles().values()]).toContain(before);
  });

  test('that were copied from Linux do not stop macOS from saving new ones', async () => {
    await openVault(createFake('linux')).set('a', 'x');
    await openVault(createFake('darwin')).set('b', 'y');
    expect(await openVault(createFake('darwin')).get('b')).toBe('y');
  });
});

describe('the passwords of 0.1.0', () => {
  const encrypt = async (fake: FakeSafeStorage, text: string) =>
    (await fake.encryptStringAsync(text)).toString('base64');
  const save = (secrets: Record<string, string>) => openLegacyFile().save({ schema: 1, secrets });
  const expectRemaining = async (secrets: Record<string, string>) =>
    expect(await openLegacyFile().load()).toStrictEqual({ kind: 'document', value: { schema: 1, secrets } });

  test.each(PLATFORMS)('are read and migrated without loss on %s', async (platform) => {
    const fake = createFake(platform);
    await save({ a: await encrypt(fake, 'swordfish'), b: await encrypt(fake, '密码') });
    expect(await openVault(fake).get('a')).toBe('swordfish');
    await expectRemaining({});

    const reopened = openVault(fake);
    expect(await reopened.get('b')).toBe('密码');
    expect(await reopened.storage.state()).toMatchObject({ kind: 'keychain', location: 'desktopKeychain' });
    expect(fake.plain).toBe(false);
  });

  test.each(['basic_text', 'unknown', 'gnome_libsecret'])(
    'that Linux only obfuscated are read without a keyring (%s), and migrated once secure storage is chosen',
    async (backend) => {
      const fake = createFake('linux', { backend, keychain: null });
      const a = await encrypt(fake, 'x');
      await save({ a });
      const vault = openVault(fake);
      expect(fake.plain).toBe(backend !== 'gnome_libsecret');
      expect(await vault.get('a')).toBe('x');
      expect(await vault.storage.state()).toMatchObject({ kind: 'memory', isConfigured: false });
      await vault.set('b', 'y');
      await expectRemaining({ a });

      await vault.storage.changeStorage({ kind: 'passphrase', passphrase: 'p' });
      await expectRemaining({});
      expect([await vault.get('a'), await vault.get('b')]).toStrictEqual(['x', 'y']);
    },
  );

  test('that the keychain can no longer decrypt stay in the old file while the others migrate', async () => {
    const fake = createFake('win32');
    const undecryptable = Buffer.from('other').toString('base64');
    await save({ a: undecryptable, b: await encrypt(fake, 'y') });
    const vault = openVault(fake);
    expect([await vault.get('a'), await vault.get('b')]).toStrictEqual([null, 'y']);
    await expectRemaining({ a: undecryptable });
  });

  test.each([
    ['Electron lacks the asynchronous functions', NO_ASYNC_FUNCTIONS],
    ['the key is temporarily unavailable', { keychain: null, isFailureTemporary: true }],
  ])('are skipped and kept while %s, and open afterwards', async (_, changes) => {
    const a = await encrypt(createFake('linux'), 'x');
    await save({ a });
    const vault = openVault(createFake('linux', changes));
    expect(await vault.get('a')).toBeNull();
    await vault.set('b', 'y');
    await vault.storage.changeStorage({ kind: 'memory' });
    await expectRemaining({ a });

    expect(await openVault(createFake('linux')).get('a')).toBe('x');
  });

  test('in an unreadable file are moved to a backup', async () => {
    writeFileSync(join(folder, 'secrets.json'), '{"schema":2}');
    const log = vi.fn();
    const former = openLegacyDesktopSecrets({ ...createOptions(createFake('darwin')), logger: { log } });
    expect((await former.load()).size).toBe(0);
    expect(log).toHaveBeenCalledWith('error', expect.stringContaining('secrets.json-1.bad'));
  });
});
