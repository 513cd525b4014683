/** Tests which keychains the app's secret store uses. */

import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openAppSecrets } from '#app/secrets/node/app-secrets.ts';
import { silentLogger } from '#core/base/logger.ts';
import type { Keychain } from '#platform/secrets/keychain.ts';
import { openSecretVault } from '#platform/secrets/vault.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';

test('with ZOOSCOPE_KEYCHAIN=no, the desktop keychain is not probed, but still opens a key that it has', async () => {
  vi.stubEnv('ZOOSCOPE_KEYCHAIN', 'no');
  const dataDirectory = createTemporaryDirectory();
  onTestFinished(() => removeTemporaryDirectory(dataDirectory));
  const findProblem = vi.fn(async () => null);
  const echo = async (key: string) => key;
  const otherKeychain: Keychain = {
    by: 'desktop',
    findProblem,
    storeKey: echo,
    loadKey: echo,
    deleteKey: async () => undefined,
  };
  const open = () => openAppSecrets({ dataDirectory, logger: silentLogger, otherKeychain });
  await open().set('a', 'in memory');
  expect(findProblem).not.toHaveBeenCalled();

  const folder = join(dataDirectory, 'secrets');
  await openSecretVault({
    folder,
    platform: 'linux',
    keychains: [otherKeychain],
    readPassphrase: async () => null,
    logger: silentLogger,
  }).set('a', 'stored');
  expect(await open().get('a')).toBe('stored');
});
