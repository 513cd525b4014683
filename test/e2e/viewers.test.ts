/** Owners and viewers work at once behind nginx, on the tight rig. The set-up has only variables, as in a container. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { connect } from '#hosts/library/client.ts';
import { MANUAL_CODE_BLOCKS } from '../support/manual/pages.ts';
import { pickFreePorts } from '../support/ports.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import { RIG_USERS } from '../support/production-rig.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { TIGHT_PATHS } from '../support/tight-rig-tree.ts';
import { connectToWebHost } from '../support/web-host-client.ts';
import { parsePrintedUrl, spawnCli, type CliProcess } from './cli-process.ts';
import { captureScreenshot, captureScreenshotOnFailure, launchBrowser } from './support/browser.ts';
import { PROXY_CREDENTIALS, startNginx } from './support/nginx.ts';
import * as ui from './support/workbench.ts';
import { HarmMonitor, TEST_TREE } from './tight/harm-monitor.ts';

const ENV = {
  ZOOSCOPE_TOKEN: 'owner-8f2c61d09ab34e75',
  ZOOSCOPE_VIEWER_TOKEN: 'viewer-31b7e9a4c6d2058f',
  ZOOSCOPE_KEYCHAIN: 'no',
};
const CONFIG = '/apps/shop/config.json';
const OWNER_CONTROLS =
  /^(Save|New |Edit|Delete|Rename|Import|Export.|Snapshot|Allow writes|Read report|Console|Health|Activity|Sessions|Custom format|Open file|Replace|Add credentials|List |Restore|Undo|Resume large)/;
const variables: Record<string, string> = {};
/** The pages' errors, and the calls that the backend has denied. */
const denials: string[] = [];
let cli: CliProcess | undefined;
let browser: Browser;
let publicUrl = '';
let port = 0;
let page: Page;

/** Replaces the process and its data folder. */
async function serve(...args: string[]): Promise<string> {
  cli?.child.kill();
  await cli?.ended;
  const started = (cli = spawnCli(
    createTemporaryDirectory(),
    ['serve', '--port', String(port), '--connections-from-env', '--share', 'prod', ...args],
    { ...ENV, ...variables },
  ));
  await vi.waitFor(() => expect(started.out(), started.err()).toContain('Zooscope: '), 120_000);
  return parsePrintedUrl(started.out()) ?? '';
}

const signIn = (token: string): Promise<Page> => openInNewProfile(`${publicUrl}/?token=${token}`);

async function openInNewProfile(url: string): Promise<Page> {
  const permissions = ['clipboard-read', 'clipboard-write'];
  const context = await browser.newContext({
    ignoreHTTPSErrors: true,
    httpCredentials: PROXY_CREDENTIALS,
    locale: 'en',
    permissions,
  });
  page = await context.newPage();
  page.on('pageerror', (error) => denials.push(String(error.stack)));
  page.on('websocket', (socket) => {
    const calls: string[] = [];
    socket.on('framesent', ({ payload }) => calls.push(String(payload)));
    socket.on('framereceived', ({ payload }) => {
      if (!String(payload).includes('ViewOnly')) return;
      const id = /[\w-]{21}/.exec(String(payload))?.[0] ?? '';
      denials.push(calls.find((call) => call.includes(id)) ?? String(payload));
    });
  });
  await page.goto(url);
  return page;
}

async function expectOnlyViewerControls(name: string): Promise<void> {
  await captureScreenshot(page, `viewer-${name}`);
  for (const role of ['button', 'menuitem', 'tab', 'option'] as const)
    expect.soft(await page.getByRole(role, { name: OWNER_CONTROLS }).allInnerTexts(), name).toEqual([]);
  expect.soft(denials.splice(0), name).toEqual([]);
}

const readClipboard = (from: Page) => from.evaluate(() => navigator.clipboard.readText());

describeWithPrerequisites(['chromium', 'java', 'jcmd', 'zookeeper', 'nginx', 'openssl'], 'a team behind nginx', () => {
  const monitor = new HarmMonitor(TEST_TREE);
  let stopNginx: () => Promise<void>;
  let owner: Page;
  let viewer: Page;
  let proxyPort = 0;
  let bookmark = '';
  const [location = '', tokenHeader = ''] = MANUAL_CODE_BLOCKS.filter(({ language }) => language === 'nginx').map(
    ({ text }) => text,
  );
  captureScreenshotOnFailure(() => page);
  beforeAll(async () => {
    const passwordFile = join(createTemporaryDirectory(), 'password');
    writeFileSync(passwordFile, `${RIG_USERS.operator}\n`);
    const settings = { CONN: monitor.rig.address, NAME: 'prod', AUTH_1_SCHEME: 'digest', AUTH_1_ID_FILE: passwordFile };
    for (const [name, value] of Object.entries(settings)) variables[`CONNECTION_PROD_${name}`] = value;
    [proxyPort = 0, port = 0] = await pickFreePorts(2);
    publicUrl = `https://localhost:${proxyPort}/zooscope`;
    stopNginx = await startNginx(proxyPort, location.replace(':7181', `:${port}`));
    await serve('--public-url', publicUrl, '--connection', 'prod');
    browser = await launchBrowser();
    owner = await signIn(ENV.ZOOSCOPE_TOKEN);
    viewer = await signIn(ENV.ZOOSCOPE_VIEWER_TOKEN);
  }, 300_000);
  afterAll(async () => {
    await browser?.close();
    cli?.child.kill();
    await Promise.all([cli?.ended, stopNginx?.()]);
  });

  test('a viewer gets the tree, reports, search and watches, and no other control', async () => {
    await viewer.getByText('3 brokers').first().waitFor();
    await expectOnlyViewerControls('overview');
    for (const name of ['Cluster', 'Watches', 'Search']) {
      await viewer.getByRole('navigation', { name: 'Views' }).getByRole('button', { name }).click();
      await monitor.waitUntilQuiet();
      await expectOnlyViewerControls(name);
    }
    await viewer.keyboard.type('below /apps name config.json\n');
    await viewer.getByText('1 found by name').waitFor();
    await expectOnlyViewerControls('hits');
    await ui.openApplication(viewer, 'Solr');
    await viewer.getByText('shows only a part').filter({ visible: true }).waitFor();
    await expectOnlyViewerControls('report');
    for (const [path, tab] of [
      [TIGHT_PATHS.locks, 'Children'],
      ['/apps', 'Children'],
      [CONFIG, 'ACL'],
      [CONFIG, 'Data'],
    ] as const) {
      await ui.navigateToNode(viewer, path);
      await ui.selectNodeTab(viewer, tab);
      await monitor.waitUntilQuiet();
      await expectOnlyViewerControls(tab + path.replaceAll('/', '-'));
    }
    await ui.getTreeRow(viewer, CONFIG).click({ button: 'right' });
    await expectOnlyViewerControls('menu');
    await viewer.getByRole('menuitem', { name: /^Watch/ }).click();
    await ui.getTreeRow(viewer, CONFIG).getByLabel('Watched').waitFor();
    const other = await connect(monitor.rig.ensemble.connectString);
    await other.addAuth('digest', Buffer.from(RIG_USERS.operator));
    await other.setData(CONFIG, Buffer.from('changed'), -1).finally(() => other.close());
    await ui.waitForEditorText(viewer, CONFIG, 'changed');
    await viewer.getByRole('tab', { name: 'Changed since you last saw it' }).waitFor();
    await viewer.getByText('Data changed').first().click();
    await expectOnlyViewerControls('watch');
    await ui.getTreeRow(viewer, '/apps/shop').click({ modifiers: ['ControlOrMeta'] });
    await ui.getTreeRow(viewer, CONFIG).click({ button: 'right' });
    await viewer.getByRole('menuitem', { name: /^Copy path/ }).waitFor();
    await expectOnlyViewerControls('selection');
    await viewer.keyboard.press('Escape');
  });

  test("a second viewer follows a link, shares the first one's session, and has their own language", async () => {
    await ui.navigateToNode(owner, CONFIG);
    await ui.runPaletteCommand(owner, 'Copy link');
    await expect.poll(() => readClipboard(owner)).toBe(`${publicUrl}/#connection=prod&path=${CONFIG}`);
    bookmark = await readClipboard(owner);
    const second = await openInNewProfile(bookmark);
    await second.getByText('Authorisation required').waitFor();
    await captureScreenshot(second, 'viewer-sign-in');
    await second.goto(`${publicUrl}/?token=${ENV.ZOOSCOPE_VIEWER_TOKEN}`);
    await ui.waitForEditorText(second, CONFIG, 'changed');
    const [cookie] = await second.context().cookies();
    expect((cookie!.expires - Date.now() / 1_000) / 86_400).toBeCloseTo(30, 1);
    await second.context().clearCookies();
    await second.reload();
    await second.evaluate((token) => void (window.location.hash += `?token=${token}`), ENV.ZOOSCOPE_VIEWER_TOKEN);
    await ui.waitForEditorText(second, CONFIG, 'changed');
    expect(second.url()).toBe(bookmark);
    const [own, ...shared] = await Promise.all([owner, viewer, second].map(ui.readDisplayedSessionId));
    expect([shared[0] === shared[1], shared[0] === own]).toEqual([true, false]);
    await ui.runPaletteCommand(second, 'dark');
    await ui.runPaletteCommand(second, '中文');
    await second.reload();
    await second.getByText('只读链接', { exact: true }).waitFor();
    await expectOnlyViewerControls('chinese');
    await second.getByRole('navigation').getByRole('combobox').fill('/apps/vault/keys/signing');
    await second.keyboard.press('Enter');
    await second.getByText('此只读链接所用的账号没有该节点的 READ 权限').waitFor();
    await expectOnlyViewerControls('chinese-denied');
    await second.context().close();
  });

  test("another owner's theme, and closing the connection, leave an unsaved edit alone", async () => {
    await ui.pasteIntoEditor(owner, CONFIG, 'my unsaved text');
    const colleague = await signIn(ENV.ZOOSCOPE_TOKEN);
    await ui.waitUntilConnected(colleague);
    await ui.runPaletteCommand(colleague, 'dark');
    await ui.runPaletteCommand(colleague, 'Close connection');
    await ui.getConnectionTab(colleague, 'prod').waitFor({ state: 'detached' });
    expect(await ui.readEditorText(owner, CONFIG)).toBe('my unsaved text');
    expect(await owner.locator('html').getAttribute('data-theme')).toBeNull();

    const choose = async (name: string) => {
      await colleague.getByRole('row', { name: /prod/ }).first().click({ button: 'right' });
      await colleague.getByRole('menuitem', { name }).click();
    };
    await choose('Stop sharing');
    await viewer.getByText('No connection is shared').waitFor();
    await captureScreenshot(viewer, 'viewer-unshared');
    await choose('Share with viewers');
    await colleague.getByText('Masks are not access control').waitFor();
    await captureScreenshot(colleague, 'viewer-sharing');
    await colleague.getByRole('button', { name: 'Share', exact: true }).click();
    await viewer.getByRole('button', { name: 'prod', exact: true }).waitFor();
    await colleague.context().close();
  });

  test('after a restart, everyone is still signed in, a viewer keeps the znode, and the unsaved text can be copied', async () => {
    await viewer.goto(bookmark);
    await ui.waitForEditorText(viewer, CONFIG, 'changed');
    page = owner;
    await serve('--public-url', publicUrl);
    const copy = owner.getByRole('button', { name: 'Copy my text' });
    await copy.waitFor();
    await captureScreenshot(owner, 'viewer-restart');
    await copy.click();
    await expect.poll(() => readClipboard(owner)).toBe('my unsaved text');
    page = viewer;
    await ui.waitUntilConnected(viewer);
    await ui.waitForEditorText(viewer, CONFIG, 'changed');
    expect(viewer.url()).toBe(bookmark);
  });

  test("with the proxy's header, an old bookmark opens in a new browser profile, and the owner stays an owner", async () => {
    await viewer.context().close();
    await stopNginx();
    const header = tokenHeader.replace('VIEW_ONLY_TOKEN', ENV.ZOOSCOPE_VIEWER_TOKEN);
    stopNginx = await startNginx(proxyPort, location.replace(':7181;', `:${port}; ${header}`));
    await owner.reload();
    await owner.getByRole('button', { name: 'New connection' }).first().waitFor();
    denials.length = 0;
    viewer = await openInNewProfile(bookmark);
    await ui.waitForEditorText(viewer, CONFIG, 'changed');
    await viewer.getByText('View only').waitFor();
    await expectOnlyViewerControls('bookmark');
  });

  test('a 65th tab names the limit, and opens its link once another tab has closed', async () => {
    await viewer.evaluate(async () => {
      const protocols = ['zooscope', `zooscope.key.${localStorage.getItem('zooscope.key/zooscope')}`];
      for (let tab = 1; tab < 64; tab++) {
        const socket = new WebSocket(`wss://${window.location.host}/zooscope/socket`, protocols);
        await new Promise((resolve) => socket.addEventListener('open', resolve));
        socket.addEventListener('message', () => undefined);
      }
    });
    page = await viewer.context().newPage();
    await page.goto(bookmark);
    await page.getByText('already open in 64 browser tabs, which is the limit for').waitFor();
    await captureScreenshot(page, 'viewer-tab-limit');
    await viewer.close();
    await ui.retryUntilPasses(async () =>
      expect((await page.request.get(`${publicUrl}/window-limit`)).status()).toBe(200),
    );
    await page.getByRole('link', { name: 'Try again' }).click();
    await ui.waitForEditorText(page, CONFIG, 'changed');
    await browser.close();
  });

  test('ten viewers who ask for everything at once harm no server', async () => {
    const url = `${await serve()}?token=${ENV.ZOOSCOPE_VIEWER_TOKEN}`;
    const view = async (_: unknown, n: number): Promise<void> => {
      const api = await connectToWebHost(url);
      const { connectionId } = await api.call('connections.open', {
        profileId: (await api.call('profiles.list', {}))[0]!.id,
      });
      const options = { signal: AbortSignal.timeout(20_000) };
      const paths = Array.from(
        { length: TEST_TREE.largeValues },
        (_each, at) => `/blobs/model-${String(at).padStart(4, '0')}`,
      );
      await Promise.allSettled([
        ...paths.map((path) => api.call('node.read', { connectionId, path }, options)),
        api.call('tree.children', { connectionId, path: TIGHT_PATHS.locks, wideAbove: null }, options),
        api.call('lenses.read', { connectionId, lens: 'solr', root: '/solr', all: true }, options),
        api.call('watches.add', { connectionId, path: '/', kind: 'recursive' }, options),
        api.call(
          'search.run',
          { connectionId, scanId: `${n}`, filter: 'value absent', zoneMinutes: 0, nodesPerSecondMax: null },
          options,
        ),
      ]);
      api.close();
    };
    const { bytesToClient } = await monitor.check('ten viewers', () => Promise.all(Array.from({ length: 10 }, view)));
    expect(bytesToClient).toSatisfy((bytes) => bytes > 20e6 && bytes < 55e6);
    await monitor.checkAllServers();
  });
});
