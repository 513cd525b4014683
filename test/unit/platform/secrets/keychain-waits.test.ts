/** Tests a keychain that does not respond, as one that is waiting for the user to unlock it. */

import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createSystemKeychain, type Keychain } from '#platform/secrets/keychain.ts';
import { openSecretVault } from '#platform/secrets/vault.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../../support/process-guard.ts';

let folder: string;
beforeEach(() => void (folder = createTemporaryDirectory()));
afterEach(() => {
  vi.useRealTimers();
  removeTemporaryDirectory(folder);
});

const createKeychain = (overrides: Partial<Keychain>): Keychain => ({
  by: 'keychain',
  findProblem: () => Promise.resolve(null),
  storeKey: (key) => Promise.resolve(key),
  loadKey: (key) => Promise.resolve(key),
  deleteKey: () => Promise.resolve(),
  ...overrides,
});

test.each(['findProblem', 'storeKey'])(
  'a save that waits in %s is shown, has no deadline, and uses no other storage when it is cancelled',
  async (method) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const hang = vi.fn<() => Promise<never>>(() => new Promise(() => undefined));
    const keychains = [createKeychain({ [method]: hang }), createKeychain({ by: 'desktop' })];
    const logger = { log: () => undefined };
    const vault = openSecretVault({ folder, platform: 'linux', keychains, logger, readPassphrase: async () => null });
    const saving = vault.set('name', 'secret').catch((error: unknown) => error);
    await vi.waitFor(() => expect(hang).toHaveBeenCalled());
    await vi.advanceTimersByTimeAsync(3_600_000);
    expect(await vault.storage.state()).toMatchObject({ isWaitingForKeychain: true, location: 'linuxKeychain' });
    await vault.storage.unlock(null);
    expect(await saving).toMatchObject({ code: 'KeychainFailed', message: expect.stringContaining('was cancelled') });
    expect(await vault.storage.state()).not.toHaveProperty('isWaitingForKeychain');
    expect([readdirSync(folder), await vault.get('name')]).toEqual([[], null]);
  },
);

test.runIf(process.platform === 'linux')(
  'a Secret Service that never replies does not block the process, and its call can be cancelled',
  { timeout: 30_000 },
  async ({ onTestFinished }) => {
    const bus = createServer().listen(join(folder, 'bus'));
    onTestFinished(() => void bus.close());
    vi.stubEnv('DBUS_SESSION_BUS_ADDRESS', `unix:path=${join(folder, 'bus')}`);
    const abort = new AbortController();
    const loading = createSystemKeychain().loadKey('key', abort.signal);
    const [socket] = (await once(bus, 'connection')) as [Socket];
    abort.abort();
    await Promise.all([expect(loading).rejects.toThrow('exited with SIGKILL'), once(socket.resume(), 'close')]);
  },
);
