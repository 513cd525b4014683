/** A run as root hides permission errors. This file repeats a desktop test with the files and rights of a contributor. */

import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../support/requirements.ts';
import { APP_FILES, linkOrCopy } from './support/app.ts';

const REPOSITORY = join(import.meta.dirname, '../..');
const NOBODY = { uid: 65_534, gid: 65_534 };

/** Creates a checkout and an Electron that belong to the user, as scripts/install-electron.sh leaves them. */
function createCheckout(home: string): void {
  const run = (program: string, ...args: string[]) => execFileSync(program, args, { cwd: REPOSITORY });
  run('cp', '-a', '--parents', ...APP_FILES, 'src', 'scripts', 'test', 'tsconfig.json', 'tsconfig.shared.json', home);
  run('cp', '-aT', requirePrerequisites('electron').electron.directory, join(home, 'electron'));
  run('chown', '-R', `${NOBODY.uid}:${NOBODY.gid}`, home);
  run('chown', 'root:root', join(home, 'electron/chrome-sandbox'));
  run('chmod', '4755', join(home, 'electron/chrome-sandbox'));
  // This comes last, because chown would also change the owner of the linked originals.
  linkOrCopy(join(REPOSITORY, 'node_modules'), join(home, 'node_modules'));
}

describeWithPrerequisites(['electron', 'desktop'], 'a user other than root', () => {
  test.runIf(process.getuid?.() === 0)('passes a desktop test, with the sandbox on', { timeout: 600_000 }, async () => {
    const home = createTemporaryDirectory('zooscope-contributor-');
    onTestFinished(() => removeTemporaryDirectory(home));
    createCheckout(home);
    // A version manager installs Node in root's home directory.
    const node =
      spawnSync(process.execPath, ['--version'], NOBODY).status === 0 ? process.execPath : join(home, 'node');
    if (node !== process.execPath) linkOrCopy(process.execPath, node);
    // The copy has no vitest.config.ts, whose setup would download Apache ZooKeeper again for this user.
    const vitest = [
      'node_modules/vitest/vitest.mjs',
      'run',
      '--no-cache',
      '--testTimeout=180000',
      '--hookTimeout=180000',
    ];
    const tests = ['test/desktop/first-start.test.ts', '-t', 'starts local servers|runs the renderer without root'];
    const env = { PATH: process.env['PATH'], HOME: home, CI: 'true', NO_COLOR: '1' };
    const { stdout } = await promisify(execFile)(node, [...vitest, ...tests], {
      ...NOBODY,
      cwd: home,
      env: { ...env, ELECTRON_OVERRIDE_DIST_PATH: join(home, 'electron') },
    });
    expect(stdout).toMatch(/Tests +2 passed/);
  });
});
