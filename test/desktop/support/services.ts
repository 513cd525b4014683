/**
 * Starts the helper programs of a desktop session: a keychain, a notification daemon, mock D-Bus services and a window
 * to drag files from.
 */

import type { ChildProcess } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { retryUntilPasses } from '../../e2e/support/workbench.ts';
import type { DesktopSession } from './session.ts';

/**
 * Starts a Python script. Its source is passed as an argument, because the session's user may not be able to read the
 * checkout.
 */
function spawnPython(session: DesktopSession, script: string, ...args: readonly string[]): ChildProcess {
  const source = readFileSync(join(import.meta.dirname, script), 'utf8');
  return session.spawn('/usr/bin/python3', ['-c', source, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
}

function collectOutput(child: ChildProcess): () => string {
  let output = '';
  child.stdout?.setEncoding('utf8').on('data', (text: string) => (output += text));
  return () => output;
}

export interface MockDesktopServices {
  /** Returns the arguments of each recorded event with this name, such as `PowerManagement.Inhibit`. */
  eventsOf(name: string): unknown[][];
  announceShutdown(): void;
}

/** Starts the mocks of logind, the power manager and the file manager. */
export async function startMockDesktopServices(session: DesktopSession): Promise<MockDesktopServices> {
  const child = spawnPython(session, 'desktop_services.py');
  const output = collectOutput(child);
  await session.waitForBusName('org.freedesktop.FileManager1');
  return {
    eventsOf: (name) =>
      output()
        .split('\n')
        .slice(0, -1)
        .map((line) => JSON.parse(line) as { event: string; args: unknown[] })
        .filter(({ event }) => event === name)
        .map(({ args }) => args),
    announceShutdown: () => void child.kill('SIGUSR1'),
  };
}

/** Starts gnome-keyring with an unlocked login keyring. */
export async function startKeyring(session: DesktopSession): Promise<void> {
  const flags = ['--foreground', '--unlock', '--components=secrets'];
  session.spawn('gnome-keyring-daemon', flags, { stdio: ['pipe', 'ignore', 'ignore'] }).stdin?.end('login password');
  await session.waitForBusName('org.freedesktop.secrets');
}

export interface NotificationDaemon {
  /** Waits until a notification with this title is on the screen, clicks it, and returns its body. */
  click(title: string): Promise<string>;
}

const DUNST_CONFIG = `[global]
mouse_left_click = do_action, close_current
[never_expire]
summary = "*"
timeout = 0
`;

export async function startNotificationDaemon(session: DesktopSession): Promise<NotificationDaemon> {
  writeFileSync(join(session.home, 'dunstrc'), DUNST_CONFIG);
  const flags = ['-config', 'dunstrc', '-print'];
  const output = collectOutput(session.spawn('dunst', flags, { stdio: ['ignore', 'pipe', 'ignore'] }));
  await session.waitForBusName('org.freedesktop.Notifications');
  return {
    async click(title) {
      const heading = `summary: '${title}'\n\tbody: '`;
      await retryUntilPasses(() => expect(output()).toContain(heading), 90_000);
      const id = await retryUntilPasses(() => session.run('xdotool', ['search', '--onlyvisible', '--class', 'Dunst']));
      await session.screenshot('notification');
      await session.run('xdotool', ['mousemove', '--window', id.trim(), '20', '20', 'click', '1']);
      return output().split(heading).at(-1)?.split("'\n")[0] ?? '';
    },
  };
}

/**
 * Drags a file from another program's window with the real mouse, and drops it at the given screen coordinates.
 *
 * @param isOverTarget Returns whether the target has noticed the drag. A drop before that would be rejected.
 */
export async function dropFile(
  session: DesktopSession,
  file: string,
  { x, y }: { x: number; y: number },
  isOverTarget: () => Promise<boolean>,
): Promise<void> {
  spawnPython(session, 'drag_source.py', file);
  const source = await session.waitForWindow(/^Drag source$/);
  await retryUntilPasses(async () => expect((await session.readWindowState(source)).active).toBe(true));
  await session.run('xdotool', ['mousemove', '--window', source, '40', '20', 'mousedown', '1']);
  let moves = 0;
  await retryUntilPasses(async () => {
    await session.run('xdotool', ['mousemove', String(x + (moves++ % 10)), String(y)]);
    expect(await isOverTarget()).toBe(true);
  });
  await session.run('xdotool', ['mouseup', '1']);
}
