/**
 * The app in the real Electron, from the folder that `npm run package` leaves in dist/ on its way to a package. No suite
 * of `.ci/run` has this, since Electron's program cannot be fetched everywhere: the release workflow runs it on three
 * systems. `npx vitest run --project desktop` does it here.
 */

import { execFileSync, spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { freePort } from '../support/ports.ts';
import { guardProcess, removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';

const REPOSITORY = fileURLToPath(new URL('../..', import.meta.url));
const { version } = JSON.parse(readFileSync(join(REPOSITORY, 'package.json'), 'utf8')) as { version: string };
const { arch, env, platform } = process;

/** Where electron-builder puts the app, and in it the program and the resources. */
function placeOf(): { readonly program: string; readonly command: string } {
  const suffix = arch === 'x64' ? '' : `-${arch}`;
  if (platform === 'darwin') {
    const contents = join(REPOSITORY, `dist/mac${suffix}/Zooscope.app/Contents`);
    return { program: join(contents, 'MacOS/Zooscope'), command: join(contents, 'Resources/bin/zooscope') };
  }
  const folder = join(REPOSITORY, 'dist', `${platform === 'win32' ? 'win' : 'linux'}${suffix}-unpacked`);
  return platform === 'win32'
    ? { program: join(folder, 'Zooscope.exe'), command: join(folder, 'resources/bin/zooscope.cmd') }
    : { program: join(folder, 'zooscope-desktop'), command: join(folder, 'resources/bin/zooscope') };
}

const { program, command } = placeOf();
let home: string;
beforeAll(() => {
  expect(existsSync(program), `${program} is not there: npm run package`).toBe(true);
  home = temporaryDirectory();
});
afterAll(() => removeTemporaryDirectory(home));

const zooscope = (...args: readonly string[]): string =>
  execFileSync(platform === 'win32' ? `"${command}"` : command, args, {
    encoding: 'utf8',
    env: { ...env, ZOOSCOPE_HOME: home },
    shell: platform === 'win32',
  });

test('the command runs from the archive', () => {
  expect(zooscope('--version').trim()).toBe(version);
});

test('so does a server, which takes a write before it is said to be there', () => {
  expect(zooscope('ensemble', '--servers', '1', '--exec', 'echo it ran')).toContain('it ran');
});

test('the window shows the app, and the app ends with it', async () => {
  const port = await freePort();
  const child = spawn(program, [`--remote-debugging-port=${port}`], {
    env: { ...env, ZOOSCOPE_HOME: home },
    stdio: 'inherit',
  });
  guardProcess(child);
  const ended = new Promise((resolve) => {
    child.once('close', resolve);
  });
  const address = `http://127.0.0.1:${port}`;
  await expect
    .poll(
      () =>
        fetch(`${address}/json/version`).then(
          ({ status }) => status,
          () => 0,
        ),
      { timeout: 60_000 },
    )
    .toBe(200);
  const browser = await chromium.connectOverCDP(address);
  const page = await vi.waitFor(
    () => {
      const [found] = browser.contexts().flatMap((context) => context.pages());
      expect(found).toBeDefined();
      return found!;
    },
    { timeout: 30_000 },
  );
  // The first start opens a sample tree, which takes the preload's bridge, the main process and servers.
  await page.getByRole('treeitem').first().waitFor({ timeout: 60_000 });
  await page.close();
  expect(await ended).toBe(0);
});
