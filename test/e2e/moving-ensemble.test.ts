/**
 * An ensemble as containers have it: its servers know each other by names that this machine does not, it gets other
 * servers, and it loses its quorum. What the app says of it, and the ways that it offers.
 */

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Profile } from '../../src/app/contract/connections.ts';
import { prepareReconfigurable, reconfig, type Reconfigurable } from '../support/reconfigurable.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServerHandle } from '../support/server-process.ts';
import { startApp, type WebApp } from './support/app.ts';
import { gallery, openPage, shotWhenFailed, type OpenPage } from './support/browser.ts';
import { eventually, isConnected, panel, toast } from './support/workbench.ts';

/** Never to be found, wherever the test runs (RFC 2606). */
const nameOf = (id: number): string => `zk-${id}.invalid`;

describeWith(['chromium', 'java', 'zookeeper', 'kazoo'], 'an ensemble of containers', () => {
  let group: Reconfigurable;
  let app: WebApp;
  let open: OpenPage;
  /** The server that the app is on, and the other one, after one has left. */
  let left: [here: number, other: number] = [1, 2];

  beforeAll(async () => {
    group = await prepareReconfigurable({
      kinds: ['apache', 'apache', 'apache'],
      members: 3,
      nameOf,
      jvm: ['-Dreadonlymode.enabled=true'],
      config: { localSessionsEnabled: 'true', localSessionsUpgradingEnabled: 'true' },
    });
    await Promise.all(group.servers.map((server) => server.start()));
    app = await startApp(connectString(1, 2, 3), { name: 'orders', canBeReadOnly: true });
    open = await openPage(app.url, { height: 900 });
  }, 120_000);
  afterAll(async () => {
    await open?.close();
    await app?.stop();
    await group?.[Symbol.asyncDispose]();
  });
  shotWhenFailed(() => open.page);

  const server = (id: number): ServerHandle => group.servers[id - 1] as ServerHandle;
  const connectString = (...ids: number[]): string => ids.map((id) => server(id).connectString).join();
  const saved = async (): Promise<Profile> => (await (await app.api()).call('profiles.list', {}))[0] as Profile;
  const news = (page: Page, text: string | RegExp) =>
    page.getByRole('region', { name: 'Panel' }).getByRole('status').filter({ hasText: text });

  test('names that lead nowhere from here are told once, and get addresses in the settings', async () => {
    const { page } = open;
    await isConnected(page);
    const note = toast(page, 'names that this machine does not know');
    await note.waitFor();
    await panel(page, 'Cluster');
    await news(page, 'zk-1.invalid, zk-2.invalid, zk-3.invalid').waitFor();
    await gallery(app, page, 'ensemble-unknown-names');
    await news(page, 'zk-1.invalid').getByRole('button', { name: 'Enter the addresses…' }).click();

    const dialog = page.getByRole('dialog', { name: 'Edit connection' });
    const field = dialog.getByLabel('Addresses of servers');
    await eventually(async () =>
      expect(await field.evaluate((element) => element === document.activeElement)).toBe(true),
    );
    expect(await field.inputValue()).toBe([1, 2, 3].map((id) => `${nameOf(id)} = 127.0.0.1`).join('\n'));
    await gallery(app, page, 'ensemble-addresses');
    await dialog.getByRole('button', { name: 'Save and open' }).click();
    await dialog.waitFor({ state: 'detached' });
    await isConnected(page);
    expect((await saved()).access.addresses).toEqual(
      [1, 2, 3].map((id) => ({ name: nameOf(id), address: '127.0.0.1' })),
    );
    await news(page, 'zk-1.invalid').waitFor({ state: 'detached' });
    await note.waitFor({ state: 'detached' });
  });

  /** The ids of the server that the app is on, and of the others; the leader first among these, if it is not that one. */
  async function places(): Promise<[here: number, other: number, spare: number]> {
    const [state] = await (await app.api()).call('connections.list', {});
    const here = group.servers.find(({ connectString: address }) => address === state?.server)?.id as number;
    const others = group.servers.filter(({ id }) => id !== here);
    const modes = await Promise.all(others.map((one) => one.mode()));
    const [other, spare] = (modes[1] === 'leader' ? others.reverse() : others).map(({ id }) => id) as [number, number];
    return [here, other, spare];
  }

  test('one that left is told, and one click saves the servers as they are', async () => {
    const { page } = open;
    const [here, other, spare] = await places();
    await reconfig(server(here), '', String(spare));
    const told = news(page, `Gone: ${connectString(spare)}`);
    await told.waitFor();
    await gallery(app, page, 'ensemble-other-servers');
    await told.getByRole('button', { name: 'Take over into the connection' }).click();
    await told.waitFor({ state: 'detached' });
    expect((await saved()).connectString).toBe(connectString(...[here, other].sort()));
    await isConnected(page);
    await server(spare).kill();
    left = [here, other];
  });

  test('without a quorum it can be read, and written again as soon as there is one', async () => {
    const { page } = open;
    const [here, other] = left;
    await server(other).kill();
    await eventually(async () => expect(await server(here).mode()).toBe('read-only'));
    // Sessions are a server's own where one without a quorum gives any, and it forgets them when it loses the quorum: the
    // app gets a new one by itself.
    await page.getByRole('alert').filter({ hasText: 'This server has lost its quorum' }).waitFor();
    await page.getByRole('treeitem', { name: 'zookeeper' }).waitFor();
    await gallery(app, page, 'ensemble-read-only');
    await server(other).start();
    await toast(page, 'orders: the ensemble takes writes again.').waitFor({ timeout: 40_000 });
    await isConnected(page);
    await gallery(app, page, 'ensemble-writes-again');
  }, 90_000);
});
