/** A developer's questions about their own client on a local ensemble. kazoo is that client, and the oracle. */

import type { Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { BackendApiClient } from '#app/shared/view/api/api-client.ts';
import { startEmbeddedStandalone } from '../support/embedded.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  captureScreenshotOnFailure,
  captureScreenshotVariants,
  closeAppPages,
  openAppPage,
  type AppPage,
} from './support/browser.ts';
import { choosePoint, runPointAction } from './support/history.ts';
import {
  createAndOpenConnection,
  navigateToNode,
  retryUntilPasses,
  selectNodeTab,
  waitUntilConnected,
} from './support/workbench.ts';

const MAX_CLICKS = 3;
const RECORD_STATES = 'states = []\nzk.add_listener(lambda state: states.append(str(state).split(".")[-1]))';
const SWALLOW_FAILURES = `
try:
    zk.set('/state', b'secret-value')
except Exception:
    pass
transaction = zk.transaction()
transaction.create('/shop/order')
transaction.check('/shop/config', 7)
transaction.commit()
`;

describeWithPrerequisites(['chromium', 'kazoo'], 'Sessions on a local ensemble', () => {
  let app: WebAppProcess;
  let api: BackendApiClient;
  let opened: AppPage;
  let page: Page;
  let connectString: string;
  let other: KazooClient;

  const getRailButton = (name: string): Locator =>
    page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name });
  const getButton = (name: string | RegExp): Locator => page.getByRole('button', { name, exact: true });
  const getSessionRow = (name: string): Locator => page.getByRole('table').getByRole('row').filter({ hasText: name });
  const getEvents = (): Locator => page.getByRole('listbox', { name: 'Timeline' }).getByRole('option');
  const waitForEvent = (text: RegExp): Promise<void> => getEvents().filter({ hasText: text }).first().waitFor();
  const readStates = (client: KazooClient): Promise<unknown> => client.run('result = states');

  /** Starts on the overview, with the Sessions view closed and nothing selected in it. */
  async function answerWithClicks(...targets: Locator[]): Promise<void> {
    expect(targets.length).toBeLessThanOrEqual(MAX_CLICKS);
    await getRailButton('Overview').click();
    await page.reload();
    await waitUntilConnected(page);
    for (const target of targets) await target.click();
  }

  async function startService(name: string, hosts = connectString, timeoutSeconds = 20): Promise<KazooClient> {
    const client = await startKazoo(hosts, { timeoutSeconds });
    await client.run(RECORD_STATES);
    await client.create(`/shop/members/${name}`, '', { ephemeral: true });
    return client;
  }

  captureScreenshotOnFailure(() => page);
  beforeAll(async () => {
    app = await startWebApp(null);
    api = await app.api();
    ({ connectString } = (await api.call('profiles.list', {}))[0]!);
    other = await startKazoo(connectString);
    await other.create('/shop/members', '', { makepath: true });
    await other.create('/shop/config', 'one');
    opened = await openAppPage(app.url);
    ({ page } = opened);
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await getButton('Hide this note').click();
  });
  afterEach(() => expect(opened.complaints).toEqual([]));
  afterAll(async () => {
    await other?.close();
    await closeAppPages();
    await app?.stop();
  });

  test('why did my watcher not fire: the timeline shows that it fired once, and was not set again', async () => {
    await using cart = await startService('cart');
    await cart.watch('/shop/config', 'data');
    await cart.watch('/shop/members', 'children');
    await cart.watch('/shop/missing', 'exists');
    await other.set('/shop/config', 'two');
    await other.set('/shop/config', 'three');
    await cart.run(SWALLOW_FAILURES);

    await answerWithClicks(getRailButton('Sessions'), getSessionRow('cart'));
    await waitForEvent(/getData\s*\/shop\/config\s*OK\s*data watch/);
    await waitForEvent(/Watch fired\s*\/shop\/config\s*NodeDataChanged/);
    expect(await getEvents().filter({ hasText: 'Watch fired' }).count()).toBe(cart.events.length);
    const failed = getEvents().and(page.locator('[data-style=failed]'));
    expect(await failed.allTextContents()).toEqual([
      expect.stringMatching(/setData\s*\/state\s*NoNode/),
      expect.stringMatching(/multi\s*BadVersion/),
      expect.stringMatching(/check\s*\/shop\/config\s*BadVersion\s*if version is 7/),
    ]);
    await waitForEvent(/create\s*\/shop\/order\s*not applied/);
    await captureScreenshotVariants(app, page, 'session-timeline');

    await getButton('Pause timeline').click();
    await cart.exists('/shop/while-paused');
    await page.getByRole('searchbox', { name: /^Filter, such as/ }).fill('/state');
    await retryUntilPasses(async () => expect(await getEvents().count()).toBe(1));
    await getButton('Copy timeline').click();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
      /^[^\n]*setData +\/state.*NoNode[^\n]*\n$/,
    );
    await page.getByRole('searchbox', { name: /^Filter, such as/ }).fill('while-paused');
    await page.getByText('Nothing matches the filter').waitFor();
    await getButton('Resume timeline').click();
    await waitForEvent(/exists\s*\/shop\/while-paused/);

    await page.getByRole('tab', { name: 'Watches', exact: true }).click();
    const watches = page.getByRole('table', { name: 'Watches' }).getByRole('row').filter({ hasText: '/shop' });
    await retryUntilPasses(async () =>
      expect(await watches.allTextContents()).toEqual([
        expect.stringMatching(/members\s*Children/),
        expect.stringMatching(/missing\s*Existence/),
      ]),
    );
    await captureScreenshotVariants(app, page, 'session-watches');

    await watches.first().click();
    await selectNodeTab(page, 'Watchers');
    await page.getByRole('row', { name: /cart\s*Children/ }).waitFor();
    await captureScreenshotVariants(app, page, 'znode-watchers');
  });

  test('does my code survive an expired session: kazoo loses its session, but keeps it after Disconnect', async () => {
    await using billing = await startService('billing');
    await answerWithClicks(getRailButton('Sessions'), getSessionRow('billing'), getButton('Disconnect'));
    await waitForEvent(/Reconnected|Moved/);
    await retryUntilPasses(async () => expect(await readStates(billing)).toEqual(['SUSPENDED', 'CONNECTED']));
    expect(await other.children('/shop/members')).toContain('billing');

    await answerWithClicks(getRailButton('Sessions'), getSessionRow('billing'), getButton('Expire session'));
    await waitForEvent(/deleted\s*\/shop\/members\/billing/);
    await retryUntilPasses(async () => expect(await readStates(billing)).toContain('LOST'));
    expect(await other.children('/shop/members')).not.toContain('billing');
    await captureScreenshotVariants(app, page, 'session-expired');
  });

  test('why did my ephemeral znode vanish: its session timed out, and the logs still have the znode', async () => {
    await (await startService('mailer', connectString, 4)).kill();
    await answerWithClicks(getRailButton('Sessions'), page.getByRole('radio', { name: /^Ended/ }));
    await page.getByRole('row', { name: /Timed out\s*\/shop\/members\/mailer/ }).waitFor();
    await captureScreenshotVariants(app, page, 'sessions-ended');

    await navigateToNode(page, '/shop/members/mailer');
    await selectNodeTab(page, 'History');
    const versions = page.getByRole('region', { name: 'Znode /shop/members/mailer' });
    for (const version of ['Created', 'Deleted']) await versions.getByText(version, { exact: true }).first().waitFor();
    await captureScreenshotVariants(app, page, 'history-own-logs');
  });

  test('a deleted znode is recovered from the own logs, without a question about their place', async () => {
    await other.create('/shop/prices', 'lost');
    await other.delete('/shop/prices');
    await navigateToNode(page, '/shop/prices');
    await selectNodeTab(page, 'Data');
    await getButton('Show history').click();
    await page.getByRole('list', { name: 'Versions of this znode' }).getByText('Deleted').waitFor();
    await choosePoint(page, /^Logs/);
    await runPointAction(page, 'Browse');
    await page.getByRole('table', { name: 'Znode history' }).getByText('Deleted').waitFor();
    await captureScreenshotVariants(app, page, 'recover-own-logs');
    await page.getByRole('tab', { name: /Local ensemble/ }).click();
  });

  test('a read-only connection asks before it disturbs a session, and Cluster reports what a kill did to it', async () => {
    const [ensemble] = await api.call('localEnsemble.list', {});
    const [connection] = await api.call('connections.list', {});
    const [profile] = await api.call('profiles.list', {});
    await api.call('profiles.save', { ...profile!, auth: [], readOnly: true });
    await using search = await startService('search');
    const target = { connectionId: connection!.connectionId, session: search.sessionId };
    await expect(api.call('sessions.expire', target)).rejects.toMatchObject({
      failure: { code: 'ReadOnlyConnection' },
    });

    await answerWithClicks(getRailButton('Sessions'), getSessionRow('search'), getButton('Disconnect…'));
    await captureScreenshotVariants(app, page, 'session-consent');
    expect(await readStates(search)).toEqual([]);
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /disconnect$/ })
      .click();
    await waitForEvent(/Reconnected|Moved/);

    const { sessions } = (await api.call('sessions.recording', { connectionId: target.connectionId }))!;
    const serverId = sessions.find(({ session }) => session === search.sessionId)!.connection!.server;
    await search.watch('/shop/config', 'data');
    await api.call('localEnsemble.killServer', { ensembleId: ensemble!.ensembleId, serverId });

    await getRailButton('Cluster').click();
    await page.getByRole('row', { name: new RegExp(`Server ${serverId} killed.*reconnected within`) }).click();
    const client = page.getByRole('table', { name: 'Clients' }).getByRole('row', { name: /search\s*Kept/ });
    await client.getByText('/shop/config (data watch)').waitFor();
    await client.scrollIntoViewIfNeeded();
    await captureScreenshotVariants(app, page, 'failover-report');

    await client.click();
    await getEvents().and(page.locator('[aria-selected=true]')).getByText('The server was killed').waitFor();
    await waitForEvent(/getData\s*\/shop\/config\s*OK\s*data watch/);
    await page.getByText('2 of 3 servers listed their clients').waitFor();
    expect(await page.getByText('may still be connected').count()).toBe(0);
    await captureScreenshotVariants(app, page, 'failover-timeline');
  });

  test("Zooscope's own sessions are folded, and the filter finds a decimal ID and a path of an ended session", async () => {
    const client = await startKazoo(connectString);
    await client.exists('/only/read/once');
    const filter = page.getByRole('searchbox', { name: 'Filter by host, session or path' });
    const row = getSessionRow(`0x${client.sessionId.toString(16)}`);
    await answerWithClicks(getRailButton('Sessions'));
    await row.waitFor();
    expect(await getSessionRow('This window').count()).toBe(0);
    await getButton(/^Show \d+ sessions? of Zooscope$/).click();
    await getSessionRow('This window').waitFor();
    await filter.fill(String(client.sessionId));
    await getSessionRow('This window').waitFor({ state: 'detached' });
    await row.waitFor();

    await client.close();
    await page.getByRole('radio', { name: /^Ended/ }).click();
    await filter.fill('/only/read');
    await page.getByRole('radio', { name: 'Ended 1' }).waitFor();
    await row.waitFor();
  });

  test('any other server keeps the side pane, which does not warn about listing a few watches', async () => {
    const servers = await startEmbeddedStandalone();
    onTestFinished(() => servers.stopAll());
    await using client = await startKazoo(servers.connectString);
    await client.create('/members/remote', '', { ephemeral: true, makepath: true });
    await getButton('Start page').click();
    await createAndOpenConnection(page, { name: 'other', connectString: servers.connectString });
    await getRailButton('Sessions').click();
    await getSessionRow('remote').click();

    await page.getByText(/^The servers have \d+ data watch(es)?\.$/).waitFor();
    await getButton('List all watches').waitFor();
    expect(await getButton(/^Expire session/).count()).toBe(0);
    await captureScreenshotVariants(app, page, 'session-unrecorded');
  });
});
