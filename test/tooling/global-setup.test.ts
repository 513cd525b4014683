/** Runs Vitest with the project's plugins and module cache on a global setup that handles a socket error. */
// @module-tag slow

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createTemporaryDirectory } from '../support/process-guard.ts';

const ROOT = join(import.meta.dirname, '../..');

const FILES = {
  'vitest.config.mjs': `
    import project from ${JSON.stringify(join(ROOT, 'vitest.config.ts'))};
    const experimental = { ...project.test.experimental, fsModuleCachePath: 'cache' };
    export default { plugins: project.plugins, test: { experimental, globals: true, globalSetup: 'setup.ts' } };`,
  'setup.ts': `
    import { Socket } from 'node:net';
    export const setup = () => new Promise((resolve) => new Socket().on('error', () => resolve()).destroy(new Error()));`,
  'one.test.ts': `test('runs', () => {});`,
};

test('a handled socket error in a global setup does not end the run, with an empty or a filled cache', () => {
  const cwd = createTemporaryDirectory();
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(cwd, name), text);
  for (const cache of ['empty', 'filled']) {
    const vitest = spawnSync(process.execPath, [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run'], { cwd });
    expect(vitest.status, `${cache} cache: ${vitest.stderr.toString()}`).toBe(0);
  }
});
