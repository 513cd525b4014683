/** Tests that local servers, the window's position and saved passwords survive a restart of the app. */

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  createAndOpenConnection,
  retryUntilPasses,
  navigateToNode,
  waitUntilConnected,
  getTreeRow,
  waitForEditorText,
} from '../e2e/support/workbench.ts';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../support/embedded.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { createDataDirectoryWithProfile, launchApp, type DesktopApp } from './support/app.ts';
import { callBackend } from './support/bridge.ts';
import { startKeyring } from './support/services.ts';
import { DesktopSession } from './support/session.ts';
import { findAppWindow, quitApp } from './support/window.ts';

const PASSWORD = 'open sesame 密码';

function isRunning(pid: number): boolean {
  const file = `/proc/${pid}/stat`;
  return existsSync(file) && !/\) Z /.test(readFileSync(file, 'utf8'));
}

describeWithPrerequisites(['electron', 'desktop'], 'a restart', () => {
  let servers: ServerGroupHandle;
  let session: DesktopSession;
  let dataDirectory: string;
  let app: DesktopApp;

  beforeAll(async () => {
    servers = await startEmbeddedStandalone();
  });
  afterAll(() => servers?.stopAll());

  async function restart(): Promise<void> {
    await quitApp(session, app);
    app = await launchApp(session, { dataDirectory });
  }

  async function saveConnectionWithPassword(): Promise<void> {
    await createAndOpenConnection(app.page, {
      name: 'vault',
      connectString: servers.connectString,
      user: 'ann',
      password: PASSWORD,
    });
    await waitUntilConnected(app.page);
  }

  const listFilesWithPassword = (): string =>
    spawnSync('grep', ['-rlF', PASSWORD, session.home], { encoding: 'utf8' }).stdout;

  async function readGeometry(): Promise<string | undefined> {
    const description = await session.run('xwininfo', ['-id', await findAppWindow(session)]);
    return description.match(/(?<=(Absolute upper-left [XY]|Width|Height): +)\d+/g)?.join(' ');
  }

  const listServerPids = async (): Promise<(number | null)[]> =>
    (await callBackend(app.page, 'localEnsemble.list', {})).flatMap((ensemble) =>
      ensemble.servers.map(({ pid }) => pid),
    );

  describe('with a keychain', () => {
    let geometry: string | undefined;
    let serverPids: (number | null)[];

    beforeAll(async () => {
      session = await DesktopSession.start();
      await startKeyring(session);
      dataDirectory = createDataDirectoryWithProfile(session, servers.connectString);
      app = await launchApp(session, { dataDirectory });
      const { page } = app;

      await saveConnectionWithPassword();
      const { connectionId } = (await callBackend(page, 'connections.list', {}))[0]!;
      const znode = {
        path: '/vault',
        kind: 'persistent',
        data: new TextEncoder().encode('gold'),
        ttlMs: null,
      } as const;
      const acl = [{ perms: 31, id: { scheme: 'auth', id: '' } }];
      await callBackend(page, 'node.create', { connectionId, ...znode, acl, parents: false });

      await page.getByRole('button', { name: 'Start page' }).click();
      await page.getByRole('button', { name: 'Start with options…' }).click();
      const dialog = page.getByRole('dialog', { name: 'New local ensemble' });
      await dialog.getByLabel('Name').fill('mine');
      await dialog.getByRole('radiogroup', { name: 'Voting members' }).getByRole('radio', { name: '1' }).click();
      await dialog.getByRole('radio', { name: 'Keep servers running' }).click();
      await dialog.getByRole('button', { name: 'Start', exact: true }).click();
      await page.getByRole('tab', { name: 'mine', selected: true }).waitFor({ timeout: 60_000 });
      await waitUntilConnected(page);
      serverPids = await listServerPids();

      await session.run('wmctrl', ['-i', '-r', await findAppWindow(session), '-e', '0,130,70,1100,750']);
      await retryUntilPasses(async () => expect(await readGeometry()).toMatch(/ 1100 750$/));
      geometry = await readGeometry();
      await restart();
    });
    afterAll(() => session?.stop());

    test('restores the position and size of the window', async () => {
      await retryUntilPasses(async () => expect(await readGeometry()).toBe(geometry));
    });

    test('finds a local server that was left running, and reopens its tree', async () => {
      expect(serverPids).toEqual([expect.any(Number)]);
      await retryUntilPasses(async () => expect(await listServerPids()).toEqual(serverPids));
      await app.page.getByRole('tab', { name: 'mine', selected: true }).waitFor();
      await getTreeRow(app.page, '/zookeeper').waitFor();
    });

    test('logs in with the saved password, which is in no file as plaintext', async () => {
      await app.page.getByRole('button', { name: 'Start page' }).click();
      await app.page.getByText('Saved passwords are protected by the system keychain.').waitFor();
      await app.page.getByRole('tab', { name: 'vault' }).click();
      await navigateToNode(app.page, '/vault');
      await waitForEditorText(app.page, '/vault', 'gold');
      expect(listFilesWithPassword()).toBe('');
    });

    test('leaves no server behind once the test session has stopped', async () => {
      await app.stop();
      expect(isRunning(serverPids[0]!)).toBe(true);
      await session.stop();
      await retryUntilPasses(() => expect(isRunning(serverPids[0]!)).toBe(false));
    });
  });

  describe('without a keychain', () => {
    beforeAll(async () => {
      session = await DesktopSession.start();
      dataDirectory = createDataDirectoryWithProfile(session, servers.connectString);
      app = await launchApp(session, { dataDirectory });
      await saveConnectionWithPassword();
      const id = await findAppWindow(session);
      await session.run('wmctrl', ['-i', '-r', id, '-b', 'add,maximized_vert,maximized_horz']);
      await app.page.waitForFunction(() => innerWidth === screen.availWidth);
      await restart();
    });
    afterAll(() => session?.stop());

    test('maximizes a window that was maximized', async () => {
      const id = await findAppWindow(session);
      await retryUntilPasses(async () => expect(await session.readWindowState(id)).toMatchObject({ maximized: true }));
    });

    test('says that passwords are not stored, and asks for the password again', async () => {
      await app.page.getByText('Passwords are remembered only until Zooscope exits.').waitFor();
      await app.page.getByRole('button', { name: 'Connect to vault' }).first().click();
      await app.page.getByRole('dialog', { name: 'Log in to “vault”' }).getByLabel('Password for ann').waitFor();
      expect(listFilesWithPassword()).toBe('');
    });
  });
});
