import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createTemporaryDirectory } from '../../support/process-guard.ts';

// The script is imported by URL because it has no type declarations.
const SCRIPT = new URL('../../../scripts/lib/find-electron.mjs', import.meta.url).href;
const { getIncompleteElectronWarning } = (await import(SCRIPT)) as {
  getIncompleteElectronWarning: (path: string) => string | undefined;
};

test('packaging warns about an Electron only if it lacks its graphics library', () => {
  const directory = createTemporaryDirectory('zooscope-electron-');
  expect(getIncompleteElectronWarning(directory)).toContain('for tests only');
  writeFileSync(join(directory, 'libGLESv2.so'), '');
  expect(getIncompleteElectronWarning(directory)).toBeUndefined();
});
