/** Tests that a local ensemble is not reported as deleted while its files remain. */

import { mkdirSync, promises } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createLocalServerManager } from '#features/local-ensemble/node/local-servers.ts';
import { createSystemFault } from '#test/support/fsync-recorder.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';

test('removing a local ensemble fails if its directory cannot be deleted', async () => {
  const directory = createTemporaryDirectory();
  const dir = join(directory, 'abc');
  mkdirSync(dir);
  const manager = createLocalServerManager({
    directory,
    command: process.execPath,
    entry: join(directory, 'unused.cjs'),
    guard: { command: process.execPath, args: ['-e', ''] },
    guardDirectory: directory,
  });
  onTestFinished(async () => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
    await manager.close();
    removeTemporaryDirectory(directory);
  });
  // Real permissions cannot cause this error if the tests run as root.
  const { rm } = promises;
  vi.spyOn(promises, 'rm').mockImplementation(async (path, options) =>
    path === dir ? createSystemFault('EBUSY')() : rm(path, options),
  );
  syncBuiltinESMExports();
  const removing = manager.remove(dir);
  await expect(removing).rejects.toMatchObject({ code: 'LocalServerFailed' });
  await expect(removing).rejects.toThrow('EBUSY');
});
