/**
 * Tests the small platform adapters: the data directory and its lock, the DNS resolver, hashing and in-memory secrets.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { networkMessages } from '#core/messages/network.ts';
import { resolveAppDataDirectory } from '#platform/files/data-directory.ts';
import { askLockHolderToStop, acquireInstanceLock } from '#platform/files/instance-lock.ts';
import { nodeSha1Hasher } from '#platform/runtime/node-hash.ts';
import { createSystemDnsResolver } from '#platform/network/node-resolver.ts';
import { createMemorySecretStore } from '#platform/secrets/memory-secrets.ts';
import { killChildOnExit, removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { IS_WINDOWS, posixTest, skipWithoutSymlinks } from '../../support/platform.ts';

describe('the data directory', () => {
  const directoryOn = (platform: string, env: Record<string, string> = {}): string =>
    resolveAppDataDirectory({ platform, env, home: '/home/u' });

  test.each([
    ['linux', {}, '/home/u/.local/share/zooscope'],
    ['linux', { XDG_DATA_HOME: '/data' }, '/data/zooscope'],
    ['linux', { XDG_DATA_HOME: 'relative' }, '/home/u/.local/share/zooscope'],
    ['linux', { ZOOSCOPE_HOME: '/own', XDG_DATA_HOME: '/data' }, '/own'],
    ['linux', { ZOOSCOPE_HOME: '' }, '/home/u/.local/share/zooscope'],
    ['darwin', {}, '/home/u/Library/Application Support/Zooscope'],
    ['win32', { APPDATA: '/appdata' }, '/appdata/Zooscope'],
    ['win32', {}, '/home/u/AppData/Roaming/Zooscope'],
  ])('has the expected path on %s with %j', (platform, env, expected) => {
    expect(resolve(directoryOn(platform, env))).toBe(resolve(expected));
  });

  test('is absolute even if ZOOSCOPE_HOME is relative', () => {
    expect(directoryOn('linux', { ZOOSCOPE_HOME: 'here' })).toBe(resolve('here'));
  });
});

describe('the lock on a data directory', () => {
  let folder: string;
  beforeEach(() => {
    folder = createTemporaryDirectory();
  });
  afterEach(() => removeTemporaryDirectory(folder));

  test.each([
    ['a short path', 'data'],
    ['a path too long for a socket', 'x'.repeat(120)],
    ['a path too long for a socket in bytes alone', '数'.repeat(35)],
  ])('has only one holder at a time: %s', async (_what, name) => {
    // A long socket path is reached through a symbolic link. Windows uses a named pipe instead.
    if (name !== 'data' && !IS_WINDOWS) skipWithoutSymlinks();
    const directory = join(folder, name);
    const lock = await acquireInstanceLock(directory);
    expect(lock).not.toBeNull();
    expect(await acquireInstanceLock(directory)).toBeNull();
    const other = await acquireInstanceLock(join(folder, name, 'other'));
    expect(other).not.toBeNull();
    expect((await readdir(folder)).filter((found) => found !== name)).toStrictEqual([]);
    await Promise.all([lock?.release(), other?.release()]);
    const secondLock = await acquireInstanceLock(directory);
    expect(secondLock).not.toBeNull();
    await secondLock?.release();
  });

  test('can ask its holder to stop, and reports whether the holder released it', async () => {
    expect(await askLockHolderToStop(folder)).toBe('free');
    let stopRequests = 0;
    const lock = await acquireInstanceLock(folder, () => {
      stopRequests++;
      setTimeout(() => void lock?.release(), 50);
    });
    expect(await askLockHolderToStop(folder)).toBe('stopped');
    expect(stopRequests).toBe(1);
    const unresponsiveLock = await acquireInstanceLock(folder);
    expect(await askLockHolderToStop(folder)).toBe('deaf');
    await unresponsiveLock?.release();
  });

  posixTest('is released when its process is killed', async () => {
    const script = `require('node:net').createServer().listen(process.argv[1], () => console.log('held'))`;
    const holder = spawn(process.execPath, ['-e', script, join(folder, 'instance.sock')], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    killChildOnExit(holder);
    await once(holder.stdout, 'data');
    expect(await acquireInstanceLock(folder)).toBeNull();
    holder.kill('SIGKILL');
    await once(holder, 'exit');
    const lock = await acquireInstanceLock(folder);
    expect(lock).not.toBeNull();
    await lock?.release();
  });
});

describe('the resolver', () => {
  test('returns IP addresses unchanged and resolves host names', async () => {
    expect(await createSystemDnsResolver().lookup('127.0.0.1')).toStrictEqual({ ok: true, addresses: ['127.0.0.1'] });
    expect(await createSystemDnsResolver().lookup('::1')).toStrictEqual({ ok: true, addresses: ['::1'] });
    expect(await createSystemDnsResolver().lookup('localhost')).toMatchObject({ ok: true });
  });

  test('reports the error code and a reason when a lookup fails', async () => {
    const resolve = (): Promise<never> =>
      Promise.reject(Object.assign(new TypeError('getaddrinfo'), { code: 'ENOTFOUND' }));
    expect(await createSystemDnsResolver({ resolve }).lookup('x')).toStrictEqual({
      ok: false,
      code: 'ENOTFOUND',
      reason: networkMessages.hostNotFound(),
    });
  });

  test('times out if a lookup never finishes', async () => {
    const resolve = (): Promise<never> => new Promise(() => undefined);
    expect(await createSystemDnsResolver({ resolve, giveUpMs: 5 }).lookup('x')).toMatchObject({
      ok: false,
      code: 'ETIMEOUT',
    });
  });

  test('removes duplicate addresses', async () => {
    const resolve = (): Promise<{ address: string }[]> =>
      Promise.resolve([{ address: 'a' }, { address: 'b' }, { address: 'a' }]);
    expect(await createSystemDnsResolver({ resolve }).lookup('x')).toStrictEqual({ ok: true, addresses: ['a', 'b'] });
  });
});

test('sha1 returns the 20-byte digest as a plain Uint8Array', async () => {
  const digest = await nodeSha1Hasher.sha1(new TextEncoder().encode('abc'));
  expect(digest.toHex()).toBe('a9993e364706816aba3e25717850c26c9cd0d89d');
  expect(Object.getPrototypeOf(digest)).toBe(Uint8Array.prototype);
});

test('in-memory secrets are kept until they are removed', async () => {
  const secrets = createMemorySecretStore();
  expect(await secrets.get('a')).toBeNull();
  await secrets.set('a', 'x');
  expect(await secrets.get('a')).toBe('x');
  await secrets.remove('a');
  await secrets.remove('a');
  expect(await secrets.get('a')).toBeNull();
});
