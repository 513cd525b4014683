/** Tests how the app exits in real Electron when it cannot start, and its warning if it starts without the sandbox. */

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { EXIT_DESKTOP_FAILED } from '../../src/app/shared/node/exit-codes.ts';
import { getToast } from '../e2e/support/workbench.ts';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../support/embedded.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import {
  createDataDirectoryWithProfile,
  launchApp,
  spawnApp,
  prepareElectronCommand,
  type DesktopLaunchOptions,
} from './support/app.ts';
import { DesktopSession } from './support/session.ts';
import { pressKeysInMessageBox } from './support/window.ts';

describeWithPrerequisites(['electron', 'desktop'], 'a start that fails', () => {
  let servers: ServerGroupHandle;
  let session: DesktopSession;

  beforeAll(async () => {
    [servers, session] = await Promise.all([startEmbeddedStandalone(), DesktopSession.start()]);
  });
  afterAll(() => Promise.all([session?.stop(), servers?.stopAll()]));

  async function runApp(options: DesktopLaunchOptions): Promise<{ code: unknown; stderr: string }> {
    const child = spawnApp(session, options);
    let stderr = '';
    child.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    const [code] = (await once(child, 'close')) as unknown[];
    return { code, stderr };
  }

  test('shows an error box and exits with code 1 if `zooscope serve` uses the data directory', async () => {
    const [electron = '', appDirectory = ''] = prepareElectronCommand();
    const dataDirectory = createDataDirectoryWithProfile(session, servers.connectString);
    const serve = session.spawn(electron, [join(appDirectory, 'bin/zooscope.js'), 'serve', '--port', '0'], {
      env: { ELECTRON_RUN_AS_NODE: '1', ZOOSCOPE_HOME: dataDirectory },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    await once(serve.stdout!, 'data');
    const exited = runApp({ dataDirectory });
    await pressKeysInMessageBox(session, 'Escape');
    expect(await exited).toEqual({ code: 1, stderr: expect.stringContaining('Zooscope is already running') });
  });

  test('exits with its own code if the page cannot be loaded, so that the launcher can use a browser', async () => {
    const [electron = '', appDirectory = ''] = prepareElectronCommand();
    const damaged = `${appDirectory}-damaged`;
    execFileSync('cp', ['-alT', appDirectory, damaged]);
    const index = join(damaged, 'out/renderer/index.html');
    // The file is a hard link to the file in the real build. Delete it first, because writing to it would damage the
    // real build.
    rmSync(index);
    writeFileSync(index, '', { mode: 0 });
    const dataDirectory = createDataDirectoryWithProfile(session, servers.connectString);
    expect(await runApp({ dataDirectory, command: [electron, damaged] })).toEqual({
      code: EXIT_DESKTOP_FAILED,
      stderr: expect.stringContaining('cannot open the window'),
    });
  });

  test('warns if the sandbox is off, as an AppImage’s launcher can arrange', async () => {
    const dataDirectory = createDataDirectoryWithProfile(session, servers.connectString);
    const app = await launchApp(session, { dataDirectory, args: ['--no-sandbox'] });
    await expect(getToast(app.page, 'without Chromium’s sandbox').waitFor()).resolves.toBeUndefined();
    await session.screenshot('no-sandbox');
    await app.stop();
  });
});
