/** Tests that the app gets a window on Wayland, where DevTools would see its page even without one. */

import { once } from 'node:events';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { getTreeRow, retryUntilPasses } from '../e2e/support/workbench.ts';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../support/embedded.ts';
import { pickFreePort } from '../support/ports.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../support/requirements.ts';
import { attachToWindow, createDataDirectoryWithProfile, spawnApp } from './support/app.ts';
import { DesktopSession } from './support/session.ts';
import { openSavedConnection } from './support/window.ts';

/** Whether a trace of the Wayland protocol has a surface that became a top-level window and then received pixels. */
function hasPaintedWindow(trace: string): boolean {
  const window = /get_xdg_surface\(new id (xdg_surface[@#]\d+), (wl_surface[@#]\d+)\)[^]*?\1\.get_toplevel/.exec(trace);
  return window !== null && trace.includes(`${window[2]}.attach(wl_buffer`, window.index);
}

describeWithPrerequisites(['electron', 'desktop', 'weston'], 'the app on Wayland', () => {
  let servers: ServerGroupHandle;
  let session: DesktopSession;

  beforeAll(async () => {
    [servers, session] = await Promise.all([startEmbeddedStandalone(), DesktopSession.start()]);
    // Weston runs inside the X server, because its headless backend has no keyboard, without which Electron crashes at exit.
    const args = ['--backend=x11-backend.so', '--use-pixman', '--socket=wayland', '--width=1500', '--height=950'];
    session.spawn(requirePrerequisites('weston').weston.command, args);
    await session.waitForWindow(/Weston/);
    await retryUntilPasses(() => statSync(join(session.home, 'wayland')), 60_000);
  });
  afterAll(() => Promise.all([session?.stop(), servers?.stopAll()]));

  test('paints a window, connects in it, and quits', async () => {
    const port = await pickFreePort();
    const child = spawnApp(session, {
      dataDirectory: createDataDirectoryWithProfile(session, servers.connectString),
      args: [`--remote-debugging-port=${port}`],
      env: { DISPLAY: '', XDG_SESSION_TYPE: 'wayland', WAYLAND_DISPLAY: 'wayland', WAYLAND_DEBUG: 'client' },
    });
    const exited = once(child, 'exit');
    let trace = '';
    child.stderr?.setEncoding('utf8').on('data', (text: string) => (trace += text));
    await retryUntilPasses(() => expect(hasPaintedWindow(trace), trace.slice(-2_000)).toBe(true), 90_000);

    const page = await attachToWindow(port);
    page.setDefaultTimeout(60_000);
    await openSavedConnection(page);
    await getTreeRow(page, '/zookeeper').waitFor();
    await session.screenshot('wayland');
    child.kill('SIGTERM');
    expect(await exited).toEqual([0, null]);
  });
});
