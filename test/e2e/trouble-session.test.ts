/** A network that fails and a session that ends: the state is shown, edits stay, and the way back is at hand. */

import type { Page } from 'playwright-core';
import { afterEach, expect, test } from 'vitest';
import { startFaultProxy, type FaultProxy } from '../support/fault-proxy.ts';
import { describeWith } from '../support/requirements.ts';
import type { WebApp } from './support/app.ts';
import { shot } from './support/browser.ts';
import { useSuite } from './support/suite.ts';
import {
  edited,
  eventually,
  expand,
  goTo,
  isConnected,
  node,
  panel,
  paste,
  row,
  save,
  saveButton,
  sessionShown,
  statusLine,
  tree,
  waitForText,
} from './support/workbench.ts';

describeWith(['chromium', 'java', 'zookeeper', 'kazoo'], 'a failing network and an ended session', () => {
  const suite = useSuite();
  let proxy: FaultProxy | undefined;

  afterEach(async () => {
    await proxy?.close();
    proxy = undefined;
  });

  /** The app on the server through a proxy, with a node open that has an edit. */
  async function editing(
    path: string,
    sessionTimeoutMs = 30_000,
  ): Promise<{ page: Page; app: WebApp; network: FaultProxy }> {
    const network = await startFaultProxy({ port: suite.server.clientPort });
    proxy = network;
    await suite.other.create(path, 'as it was');
    const { page, app } = await suite.open(network.connectString, { sessionTimeoutMs });
    await goTo(page, path);
    await waitForText(page, path, 'as it was');
    await paste(page, path, 'hours of typing');
    await edited(page, path).waitFor();
    return { page, app, network };
  }

  test('a dropped network is shown, keeps the edit, and comes back with the same session', async () => {
    const path = '/network';
    const { page, network } = await editing(path);
    const session = await sessionShown(page);
    await network.refuse();
    network.cut();
    await statusLine(page)
      .getByText(/^Disconnected since .*, retrying$/)
      .waitFor();
    await node(page, path)
      .getByText(/^Not connected: as it was read/)
      .waitFor();
    const banner = page.getByRole('alert').filter({ hasText: /Not connected .*edits are kept/ });
    await banner.getByText('connection refused').waitFor();
    await waitForText(page, path, 'hours of typing');
    expect(await saveButton(page, path).isDisabled()).toBe(true);
    // What is asked for meanwhile waits, in sight.
    await row(page, '/zookeeper').click();
    await tree(page).press('ArrowRight');
    await eventually(async () => expect(await row(page, '/zookeeper').getAttribute('aria-busy')).toBe('true'));
    await row(page, path).click();
    await shot(page, 'trouble-disconnected');
    await suite.other.create('/meanwhile', '');
    await network.heal();
    await isConnected(page);
    await banner.waitFor({ state: 'detached' });
    expect(await sessionShown(page)).toBe(session);
    await row(page, '/zookeeper/config').waitFor();
    await row(page, '/meanwhile').waitFor();
    await waitForText(page, path, 'hours of typing');
    await save(page, path);
    expect((await suite.other.get(path)).data.toString('utf8')).toBe('hours of typing');
    await panel(page, 'Feed');
    await page.getByText('Events may have been missed here').waitFor();
    await shot(page, 'feed-gap');
  });

  test('a session that expired says what went with it, or has a new one by itself; the edit is kept', async () => {
    const path = '/expiring';
    const { page, app, network } = await editing(path, 2_000);
    const expire = async (): Promise<string> => {
      const session = await sessionShown(page);
      expect(await suite.server.fourLetterWord('dump')).toContain(session);
      await network.refuse();
      network.cut();
      await eventually(async () => expect(await suite.server.fourLetterWord('dump')).not.toContain(session));
      await network.heal();
      return session;
    };
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    await api.call('node.create', {
      connectionId,
      path: '/lock',
      kind: 'ephemeral',
      data: null,
      acl: null,
      ttlMs: null,
      parents: false,
    });
    const session = await expire();
    const banner = page.getByRole('alert').filter({ hasText: 'The session expired' });
    await banner.getByText('Its ephemeral node is gone: /lock').waitFor();
    await waitForText(page, path, 'hours of typing');
    await shot(page, 'trouble-expired');
    await banner.getByRole('button', { name: 'Reopen' }).click();
    await isConnected(page);
    await banner.waitFor({ state: 'detached' });
    expect(await sessionShown(page)).not.toBe(session);
    await waitForText(page, path, 'hours of typing');
    // Now it owns nothing.
    const second = await expire();
    await eventually(async () => expect(await sessionShown(page)).not.toBe(second));
    await isConnected(page);
    await waitForText(page, path, 'hours of typing');
    await save(page, path);
    expect((await suite.other.get(path)).data.toString('utf8')).toBe('hours of typing');
    // The new session sees what others do, like the old one.
    await suite.other.set(path, 'seen again');
    await waitForText(page, path, 'seen again');
    await suite.other.create(`${path}/child`, '');
    await expand(page, path);
    await row(page, `${path}/child`).waitFor();
  });

  test('a server that hangs is noticed, and what was asked does not hang with it', async () => {
    const path = '/hanging';
    const { page, network } = await editing(path, 3_000);
    network.blackhole();
    await network.halfOpen();
    await statusLine(page)
      .getByText(/^Disconnected since .*, retrying$/)
      .waitFor();
    await waitForText(page, path, 'hours of typing');
    await network.heal();
    await statusLine(page)
      .getByText(/^(Connected$|Session expired)/)
      .first()
      .waitFor();
    await waitForText(page, path, 'hours of typing');
  });

  test('a server that is not there at all: the workbench says so and waits', async () => {
    const network = await startFaultProxy({ port: suite.server.clientPort });
    proxy = network;
    await network.refuse();
    const { page } = await suite.open(network.connectString);
    await statusLine(page)
      .getByText(/^Connecting since/)
      .waitFor();
    const middle = page.getByRole('region', { name: 'Not connected yet' });
    await middle.getByText(/connection refused .* has tried since/).waitFor();
    // Which layer it is, without being asked.
    await middle.getByText('It fails here: Connect.').waitFor();
    await middle.getByRole('button', { name: 'Test again' }).waitFor();
    await shot(page, 'trouble-connecting');
    await middle.getByRole('button', { name: 'Edit the connection…' }).click();
    await page.getByRole('dialog', { name: 'Edit connection' }).getByRole('button', { name: 'Cancel' }).click();
    const tryNow = middle.getByRole('button', { name: 'Try now' });
    await tryNow.click({ trial: true });
    await network.heal();
    // An automatic retry may connect first and remove the button, so the click must not wait for it.
    await tryNow.evaluateAll((buttons) => buttons.forEach((button) => (button as HTMLElement).click()));
    await isConnected(page);
    await row(page, '/zookeeper').waitFor();
  });

  test('a page that loses the app says so, and keeps what is on screen', async () => {
    const path = '/host';
    await suite.other.create(path, 'as it was');
    const { page, app } = await suite.open();
    await goTo(page, path);
    await waitForText(page, path, 'as it was');
    await paste(page, path, 'hours of typing');
    await edited(page, path).waitFor();
    await app.end();
    await page.getByRole('alert').filter({ hasText: 'Zooscope’s own connection was lost' }).waitFor();
    await waitForText(page, path, 'hours of typing');
    expect(await saveButton(page, path).isDisabled()).toBe(true);
    await shot(page, 'trouble-app-ended');
  });
});
