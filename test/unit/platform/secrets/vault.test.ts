/** The stored passwords on real files: sealed, shared between processes, under a keychain or a passphrase. */

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { silentLogger } from '../../../../src/core/base/logger.ts';
import { systemKeychain, type Keychain } from '../../../../src/platform/secrets/keychain.ts';
import {
  openVault,
  type FormerSecrets,
  type Vault,
  type VaultOptions,
} from '../../../../src/platform/secrets/vault.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../../../support/process-guard.ts';

let folder: string;
beforeEach(() => {
  folder = temporaryDirectory();
});
afterEach(() => removeTemporaryDirectory(folder));

const CHEAP = { n: 16, r: 1, p: 1 };

class FakeKeychain implements Keychain {
  readonly by = 'keychain';
  readonly held = new Map<string, string>();
  missing: string | null = null;
  refuses = false;
  problem = (): Promise<string | null> => Promise.resolve(this.missing);
  hold = async (key: string): Promise<string> => {
    const id = `key ${this.held.size + 1}`;
    this.held.set(id, key);
    return id;
  };
  recall = async (id: string): Promise<string | null> => {
    if (this.refuses) throw new RangeError('denied');
    return this.held.get(id) ?? null;
  };
  forget = async (id: string): Promise<void> => void this.held.delete(id);
}

const open = (options: Partial<VaultOptions> = {}): Vault =>
  openVault({
    folder: join(folder, 'secrets'),
    platform: 'linux',
    keychains: [],
    given: () => Promise.resolve(null),
    logger: silentLogger,
    cost: CHEAP,
    ...options,
  });

/** Somebody who answers each question with the next passphrase. A question may be told twice while its answer is tried. */
function answering(vault: Vault, ...answers: (string | null)[]): { asked: number } {
  const count = { asked: 0 };
  let trying = false;
  const answer = async (): Promise<void> => {
    const next = answers.shift() ?? null;
    trying = next !== null;
    await vault.keeping.unlock(next).catch(answer);
    trying = false;
  };
  vault.keeping.changed.on((state) => {
    if (!state.asked || trying) return;
    count.asked++;
    void answer();
  });
  return count;
}

const files = (): string[] => readdirSync(join(folder, 'secrets'));
const written = (): string =>
  files()
    .map((name) => readFileSync(join(folder, 'secrets', name), 'utf8'))
    .join('\n');

describe('with a keychain', () => {
  test('what one process saved, another finds, and nothing is in the clear', async () => {
    const keychain = new FakeKeychain();
    await open({ keychains: [keychain] }).set('profile/a', 'swordfish 密码');
    const other = open({ keychains: [keychain] });
    expect(await other.get('profile/a')).toBe('swordfish 密码');
    expect(await other.get('profile/b')).toBeNull();
    expect(await other.keeping.state()).toMatchObject({
      kind: 'keychain',
      place: 'linuxKeychain',
      chosen: true,
      locked: false,
    });
    expect(written()).not.toContain('swordfish');
    expect(written()).not.toContain(Buffer.from('swordfish').toString('base64').slice(0, 11));
    await other.remove('profile/a');
    expect(await other.get('profile/a')).toBeNull();
    expect(files()).toHaveLength(1);
  });

  test('many at once lose nothing of each other, and leave one file and one key', async () => {
    const keychain = new FakeKeychain();
    const vaults = Array.from({ length: 4 }, () => open({ keychains: [keychain] }));
    await Promise.all(
      vaults.flatMap((vault, at) => Array.from({ length: 5 }, (_, n) => vault.set(`${at}/${n}`, `secret ${at} ${n}`))),
    );
    const reader = open({ keychains: [keychain] });
    for (let at = 0; at < 4; at++)
      for (let n = 0; n < 5; n++) expect(await reader.get(`${at}/${n}`)).toBe(`secret ${at} ${n}`);
    expect(files()).toHaveLength(1);
    expect(keychain.held.size).toBe(1);
  });

  test('one that refuses costs a reader the password, and tells a writer why', async () => {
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

  test('one that has lost the key does not stop new passwords, and the old file is put aside', async () => {
    const keychain = new FakeKeychain();
    await open({ keychains: [keychain] }).set('a', 'x');
    keychain.held.clear();
    const vault = open({ keychains: [keychain] });
    expect(await vault.get('a')).toBeNull();
    await vault.set('b', 'y');
    expect(await open({ keychains: [keychain] }).get('b')).toBe('y');
    expect(files()).toContain('unopened-1.json');
  });

  test('the library that is not installed is named where it is missed', async () => {
    const keychain = systemKeychain(() =>
      Promise.reject(Object.assign(new RangeError('no'), { code: 'ERR_MODULE_NOT_FOUND' })),
    );
    const vault = open({ keychains: [keychain] });
    await vault.set('a', 'x');
    expect(await vault.get('a')).toBe('x');
    expect(await vault.keeping.state()).toMatchObject({
      kind: 'memory',
      chosen: false,
      keychainProblem: expect.stringContaining('@napi-rs/keyring'),
    });
  });
});

describe('without a keychain', () => {
  test('passwords stay in memory until the person decides, and move then', async () => {
    const vault = open();
    await vault.set('a', 'x');
    expect(await vault.keeping.state()).toMatchObject({ kind: 'memory', chosen: false });
    expect(await open().get('a')).toBeNull();
    await vault.keeping.keep({ kind: 'passphrase', passphrase: 'open sesame' });
    expect(await vault.keeping.state()).toMatchObject({
      kind: 'passphrase',
      place: 'passphraseFile',
      chosen: true,
      locked: false,
    });
    const next = open();
    expect(await next.keeping.state()).toMatchObject({ kind: 'passphrase', locked: true });
    const person = answering(next, 'open sesame');
    expect(await Promise.all([next.get('a'), next.get('a')])).toStrictEqual(['x', 'x']);
    await next.set('b', 'y');
    expect(person.asked).toBe(1);
    expect(written()).not.toContain('sesame');
  });

  test('whoever decides for memory is not asked again', async () => {
    await open().keeping.keep({ kind: 'memory' });
    const vault = open({ keychains: [new FakeKeychain()] });
    await vault.set('a', 'x');
    expect(await vault.keeping.state()).toMatchObject({ kind: 'memory', chosen: true });
    expect(await open().get('a')).toBeNull();
  });
});

describe('under a passphrase', () => {
  beforeEach(async () => {
    const vault = open();
    await vault.keeping.keep({ kind: 'passphrase', passphrase: 'first' });
    await vault.set('a', 'x');
  });

  test('a wrong one is refused, and the question stays', async () => {
    const vault = open();
    const seen: boolean[] = [];
    vault.keeping.changed.on(({ asked }) => seen.push(asked));
    const found = vault.get('a');
    await vi.waitFor(() => expect(seen).toContain(true));
    await expect(vault.keeping.unlock('second')).rejects.toMatchObject({ code: 'WrongPassphrase' });
    expect(await vault.keeping.state()).toMatchObject({ asked: true, locked: true });
    await vault.keeping.unlock('first');
    expect(await found).toBe('x');
  });

  test('"not now" is not asked again by reading, but by saving, which says what is missing', async () => {
    const vault = open();
    const person = answering(vault, null, null, 'first');
    expect(await vault.get('a')).toBeNull();
    expect(await vault.get('a')).toBeNull();
    expect(person.asked).toBe(1);
    await expect(vault.set('b', 'y')).rejects.toMatchObject({ code: 'SecretsLocked' });
    await vault.set('b', 'y');
    expect(await vault.get('a')).toBe('x');
    await vault.remove('a');
    expect(await vault.get('a')).toBeNull();
  });

  test('where nobody can be asked, a password can be forgotten and is not found', async () => {
    expect(await open().get('a')).toBeNull();
    await open().remove('a');
    expect(await open({ given: () => Promise.resolve('first') }).get('a')).toBeNull();
  });

  test('the environment opens it; one that does not fit is said, and the person is asked', async () => {
    expect(await open({ given: () => Promise.resolve('first') }).get('a')).toBe('x');
    const log = vi.fn();
    const vault = open({ given: () => Promise.resolve('other'), logger: { log } });
    answering(vault, 'first');
    expect(await vault.get('a')).toBe('x');
    expect(log).toHaveBeenCalledWith('warn', expect.stringContaining('environment'));
  });

  test('the environment alone is a decision for one', async () => {
    const options = { folder: join(folder, 'new'), given: () => Promise.resolve('given') };
    await open(options).set('a', 'x');
    expect(await open(options).get('a')).toBe('x');
    expect(await open(options).keeping.state()).toMatchObject({ kind: 'passphrase' });
  });

  test('it can be changed with the one until now, and other processes are asked for the new one', async () => {
    const running = open();
    const person = answering(running, 'first', 'second');
    expect(await running.get('a')).toBe('x');
    const vault = open();
    await expect(vault.keeping.keep({ kind: 'passphrase', passphrase: 'second' })).rejects.toMatchObject({
      code: 'SecretsLocked',
    });
    await expect(
      vault.keeping.keep({ kind: 'passphrase', passphrase: 'second', current: 'wrong' }),
    ).rejects.toMatchObject({ code: 'WrongPassphrase' });
    await vault.keeping.keep({ kind: 'passphrase', passphrase: 'second', current: 'first' });
    expect(await vault.get('a')).toBe('x');
    await running.set('b', 'y');
    expect(person.asked).toBe(2);
    expect(await vault.get('b')).toBe('y');
    expect(await open({ given: () => Promise.resolve('first') }).get('a')).toBeNull();
  });

  test('one that is forgotten can be given up', async () => {
    const vault = open();
    await vault.keeping.keep({ kind: 'passphrase', passphrase: 'third', anew: true });
    expect(await vault.get('a')).toBeNull();
    await vault.set('a', 'z');
    expect(await open({ given: () => Promise.resolve('third') }).get('a')).toBe('z');
  });
});

test('a file of a newer release, or a damaged one, is refused by name and left as it is', async () => {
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

describe('passwords of an earlier release', () => {
  const former = (map: Map<string, string>): FormerSecrets => ({
    load: async () => new Map(map),
    forget: async (names) => names.forEach((name) => map.delete(name)),
  });

  test('move to a keychain at the first use; what is newer stays', async () => {
    const keychain = new FakeKeychain();
    await open({ keychains: [keychain] }).set('b', 'newer');
    const old = new Map([
      ['a', 'x'],
      ['b', 'y'],
    ]);
    const vault = open({ keychains: [keychain], former: former(old) });
    expect(await vault.get('a')).toBe('x');
    expect(old.size).toBe(0);
    expect(await open({ keychains: [keychain] }).get('a')).toBe('x');
    expect(await vault.get('b')).toBe('newer');
  });

  test('stay readable where they are until there is a place for them', async () => {
    const old = new Map([['a', 'x']]);
    const vault = open({ former: former(old) });
    expect(await vault.get('a')).toBe('x');
    expect(old.size).toBe(1);
    await vault.keeping.keep({ kind: 'passphrase', passphrase: 'p' });
    expect(old.size).toBe(0);
    expect(await vault.get('a')).toBe('x');
    expect(await open({ given: () => Promise.resolve('p') }).get('a')).toBe('x');
  });
});
