import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { createTemporaryDirectory } from '../../support/process-guard.ts';

// The script is imported by URL because it has no type declarations.
const SCRIPT = new URL('../../../scripts/lib/find-electron.mjs', import.meta.url).href;
const { getIncompleteElectronWarning } = (await import(SCRIPT)) as {
  getIncompleteElectronWarning: (path: string) => string | undefined;
};

test('packaging warns about the fallback Electron, but not about a release without libGLESv2.so', () => {
  const directory = createTemporaryDirectory('zooscope-electron-');
  vi.stubEnv('XDG_CACHE_HOME', directory);
  expect(getIncompleteElectronWarning(join(directory, 'zooscope-tools/electron'))).toContain('for tests only');
  expect(getIncompleteElectronWarning(directory)).toBeUndefined();
});
