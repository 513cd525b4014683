/** Tests the installation of the Apache release that the other tests use. */

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { getApacheHome, installApacheHome } from '../support/apache-home.ts';
import { TOOLS_DIRECTORY } from '../support/maven.ts';

vi.mock('../support/maven.ts', async () => {
  const directory = (await import('../support/process-guard.ts')).createTemporaryDirectory();
  return { TOOLS_DIRECTORY: directory, resolveClasspath: () => Promise.resolve(join(directory, 'zookeeper.jar')) };
});

test('the default release is not installed if its jars differ from the pinned checksums', async () => {
  vi.stubEnv('ZOOKEEPER_VERSION', '');
  vi.stubEnv('ZOOKEEPER_HOME', '');
  writeFileSync(join(TOOLS_DIRECTORY, 'zookeeper.jar'), 'altered');
  await expect(installApacheHome()).rejects.toThrow(/^- \w{64} {2}zookeeper-.*^\+ \w{64} {2}zookeeper\.jar$/ms);
  expect(existsSync(getApacheHome())).toBe(false);
});
