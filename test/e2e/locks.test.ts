/**
 * Tests the Locks and Services views: who holds a lock, whether that client is alive, who waits, and breaking a lock.
 */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheStandalone } from '../support/apache.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { findAxeViolations, findLowContrastTexts } from './support/accessibility.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  closeAppPages,
  captureScreenshotVariants,
  openAppPage,
  captureScreenshotOnFailure,
  type AppPage,
} from './support/browser.ts';
import {
  getViewSummary,
  createAndOpenConnection,
  retryUntilPasses,
  fillConnectionDialog,
  navigateToNode,
  waitUntilConnected,
  selectNodeTab,
  pasteIntoEditor,
  getSaveButton,
  waitForEditorText,
} from './support/workbench.ts';

const createInstanceJson = (name: string, id: string, port: number): string =>
  JSON.stringify({
    name,
    id,
    address: '10.0.3.17',
    port,
    payload: { '@class': 'X', version: '5.1.0', zone: 'eu-west-1b', 'api-key': 'k-123' },
    serviceType: 'DYNAMIC',
    enabled: true,
  });

/**
 * Creates the test data: two deadlocked clients, some registered services and an election. It also adds clients that
 * wait for a lock whose holder the test will kill.
 */
const SETUP_SCRIPT = `
import threading, time
clients = {}
for name in ['worker-3', 'worker-9', 'worker-4', 'worker-2']:
    clients[name] = KazooClient(hosts=args['hosts'], timeout=10)
    clients[name].start(timeout=20)
def lock(path, name, blocks=True):
    one = clients[name].Lock(path, name)
    threading.Thread(target=one.acquire, daemon=True).start() if blocks else one.acquire()
    # Wait for this contender's znode, so that the contenders queue in the order of the calls.
    while name not in one.contenders():
        time.sleep(0.02)
    return one
kept = [lock('/locks/invoices/4711', 'worker-3', False), lock('/locks/stock/88', 'worker-9', False), lock('/locks/price-import', 'worker-2', False)]
kept += [lock('/locks/stock/88', 'worker-3'), lock('/locks/invoices/4711', 'worker-9'), lock('/locks/nightly-report', 'worker-4'), lock('/locks/nightly-report', 'worker-2')]
for service in args['services']:
    zk.create('/services/' + service['name'] + '/' + service['id'], service['value'].encode(), ephemeral=service['lives'], makepath=True)
zk.create('/services/inventory/gone', b'', makepath=True)
zk.delete('/services/inventory/gone')
threading.Thread(target=zk.Election('/election/scheduler', 'scheduler-a').run, args=(lambda: time.sleep(600),), daemon=True).start()
`;

const SESSION_TIMEOUT_SECONDS = 600;

/** Ends the session of a dead client, by reconnecting with its ID and password and closing it. */
const END_SESSION_SCRIPT = `
heir = KazooClient(hosts=args['hosts'], client_id=(int(args['session'][0]), bytes.fromhex(args['session'][1])))
heir.start(timeout=20)
heir.stop()
heir.close()
`;

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'the Locks and Services views', () => {
  let server: ServerGroupHandle;
  let app: WebAppProcess;
  let opened: AppPage;
  let kazoo: KazooClient;
  let victimSession: string[];

  captureScreenshotOnFailure(() => opened?.page);
  beforeAll(async () => {
    // The victim's session must outlive its process for as long as the test inspects it. The test then ends the session.
    server = await startApacheStandalone({ config: { maxSessionTimeout: String(SESSION_TIMEOUT_SECONDS * 1_000) } });
    const victim = await startKazoo(server.connectString, { timeoutSeconds: SESSION_TIMEOUT_SECONDS });
    victimSession = (await victim.run(
      "zk.Lock('/locks/nightly-report', 'worker-7').acquire(); result = [str(zk.client_id[0]), zk.client_id[1].hex()]",
    )) as string[];
    kazoo = await startKazoo(server.connectString);
    const services = [
      ['payment', '9f2c41d0', 8443, true],
      ['payment', 'legacy-1', 8080, false],
      ['catalogue', 'b7710ae3', 8443, true],
    ] as const;
    await kazoo.run(SETUP_SCRIPT, {
      hosts: server.connectString,
      services: services.map(([name, id, port, ephemeral]) => ({
        name,
        id,
        lives: ephemeral,
        value: createInstanceJson(name, id, port),
      })),
    });
    app = await startWebApp(server.connectString);
    opened = await openAppPage(app.url, { width: 1440, height: 900 });
    await waitUntilConnected(opened.page);
    await victim.kill();
  });
  afterAll(async () => {
    await kazoo?.kill();
    await closeAppPages();
    await app?.stop();
    await server?.stopAll();
  });

  test('shows holders and problems, marks a disconnected holder, and updates when the lock passes on', async () => {
    const { page } = opened;
    await page.keyboard.press('Control+Shift+P');
    await page.keyboard.type('Show locks');
    await page.keyboard.press('Enter');
    await getViewSummary(page, '4 locks held, 4 clients waiting').waitFor();
    await page.getByText('nightly-report is held by a disconnected client').waitFor();
    await page.getByRole('button', { name: '/locks/nightly-report' }).click();
    const detail = page.getByRole('complementary', { name: 'nightly-report' });
    await detail.getByText('Not connected to any server', { exact: true }).waitFor();
    await captureScreenshotVariants(app, page, 'locks');
    expect(await findLowContrastTexts(page)).toEqual([]);
    expect(await findAxeViolations(page)).toEqual([]);
    // When the holder's session ends, the next waiter acquires the lock without any user action.
    await kazoo.run(END_SESSION_SCRIPT, { hosts: server.connectString, session: victimSession });
    await detail.getByRole('button', { name: /^worker-4 holds the lock/ }).waitFor();
    await page
      .getByText(/^Possible deadlock: worker-\d and worker-\d are waiting for each other\s*Inferred$/)
      .waitFor();
  });

  test('shows a deadlock as a cycle, and breaks a lock through the usual delete preview', async () => {
    const { page } = opened;
    await page
      .getByRole('listitem')
      .filter({ hasText: 'Possible deadlock:' })
      .getByRole('button', { name: 'Show' })
      .click();
    const deadlockDetail = page.getByRole('complementary', { name: 'Possible deadlock' });
    await deadlockDetail.getByRole('button', { name: 'waits for stock/88' }).waitFor();
    await captureScreenshotVariants(app, page, 'locks-deadlock');
    expect(await deadlockDetail.getByRole('button', { name: /^Break/ }).count()).toBe(0);
    await deadlockDetail.getByRole('button', { name: 'Show stock/88' }).click();
    await page.getByRole('button', { name: 'Force release…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: /^Delete/ }).click();
    await dialog.waitFor({ state: 'hidden' });
    await page
      .getByText(/^Possible deadlock/)
      .first()
      .waitFor({ state: 'hidden' });
  });

  test('labels znodes that only resemble a lock, and does not offer to break them', async () => {
    const { page } = opened;
    await kazoo.run("zk.create('/jobs/export-lock/job-', b'exporter', ephemeral=True, sequence=True, makepath=True)");
    await page
      .getByRole('row', { name: /export-lock.*Inferred/ })
      .getByRole('button', { name: '/jobs/export-lock' })
      .click();
    const detail = page.getByRole('complementary', { name: 'export-lock' });
    await detail.getByText('Zooscope inferred the recipe type').waitFor();
    expect(await detail.getByRole('button', { name: 'Force release…' }).count()).toBe(0);
    await captureScreenshotVariants(app, page, 'locks-inferred');
  });

  test('lists services with their instances and problems, and hides secret payload values', async () => {
    const { page } = opened;
    await page.keyboard.press('Control+Shift+P');
    await page.keyboard.type('Show services');
    await page.keyboard.press('Enter');
    await getViewSummary(page, '3 services, 3 instances').waitFor();
    await page.getByText('inventory has no instances').waitFor();
    await page.getByRole('button', { name: /9f2c41d0/ }).click();
    const detail = page.getByRole('complementary', { name: 'payment' });
    await detail.getByText('eu-west-1b').waitFor();
    expect(await detail.getByText('k-123').count()).toBe(0);
    await captureScreenshotVariants(app, page, 'services');
    expect(await findLowContrastTexts(page)).toEqual([]);
    expect(await findAxeViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Register…', exact: true }).click();
    await page.getByRole('dialog').getByLabel('Address').fill('10.0.3.17:8443');
    await page.keyboard.press('Enter');
    await page.getByText('10.0.3.17:8443 is registered 2 times for payment').waitFor();
    await kazoo.run(`
zk.create('/dubbo/com.shop.Cart/consumers/consumer%3A%2F%2F10.0.3.40%2Fcom.shop.Cart', ephemeral=True, makepath=True)
zk.create('/dubbo/mapping/com.shop.Cart', b'catalogue', makepath=True)`);
    await page.getByText('Cannot determine whether com.shop.Cart has a provider').waitFor();
    await page.getByRole('row', { name: /1 instance of catalogue/ }).waitFor();
    await captureScreenshotVariants(app, page, 'services-dubbo');
    await kazoo.delete('/dubbo', { recursive: true });
  });

  test("links an instance's znode to its client, and asks before saving invalid JSON to it", async () => {
    const { page } = opened;
    const path = '/services/catalogue/b7710ae3';
    await kazoo.run(`zk.set('${path}', b'{"port":1}')`);
    await navigateToNode(page, path);
    await waitForEditorText(page, path, /port/);
    await pasteIntoEditor(page, path, '{"port":2,}');
    await getSaveButton(page, path).click();
    expect(await page.getByRole('dialog').locator('.problems').textContent()).toContain('Line 1, column 11');
    await page.getByRole('dialog').getByRole('button', { name: 'Save anyway' }).click();
    await page.getByRole('button', { name: 'Show client' }).click();
    await page.getByRole('complementary').getByText(path).waitFor();
  });

  test('replaces an ACL with the ACL of the parent', async () => {
    const { page } = opened;
    await kazoo.run(`
from kazoo.security import make_acl
zk.create('/repair', acl=[make_acl('ip', '127.0.0.1', all=True)])
zk.create('/repair/open')`);
    await navigateToNode(page, '/repair/open');
    await selectNodeTab(page, 'ACL');
    await page.getByRole('button', { name: 'Templates' }).click();
    await page.getByRole('menuitem', { name: 'Same as parent' }).click();
    await page.getByRole('button', { name: /^Save/ }).click();
    await retryUntilPasses(() => kazoo.run("assert zk.get_acls('/repair/open')[0] == zk.get_acls('/repair')[0]"));
    await fillConnectionDialog(page, { name: 'prod', connectString: server.connectString });
    await captureScreenshotVariants(app, page, 'connection-filled');
    await page.getByRole('button', { name: 'Cancel' }).click();
    await page.getByRole('alertdialog').getByRole('button', { name: 'Discard' }).click();
  });

  test('on production, hints at a wrong password, finds locks at unusual paths, and breaks one while writes are allowed', async () => {
    const { page } = opened;
    await kazoo.run(`
from kazoo.security import make_digest_acl
zk.create('/bank', acl=[make_digest_acl('ops', 'night', all=True)])
kept += [lock('/shop/locks/cart', 'worker-2', False), lock('/shop/eu/billing', 'worker-4', False), lock('/shop/eu/billing', 'worker-9')]`);
    await createAndOpenConnection(page, {
      name: 'prod',
      connectString: server.connectString,
      environment: 'Production',
      user: 'ops',
      password: 'nihgt',
    });
    await page.getByText('No READ permission on /bank').waitFor();
    await page.reload();
    await page.getByText('You are authenticated as ops').waitFor();
    await captureScreenshotVariants(app, page, 'overview-denied');
    await page.keyboard.press('Control+Shift+P');
    await page.keyboard.type('Show locks');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: '/shop/locks/cart' }).waitFor();
    await page.getByRole('button', { name: 'Scan more paths…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Scan' }).click();
    await page.getByRole('button', { name: '/shop/eu/billing' }).click();
    await captureScreenshotVariants(app, page, 'locks-read-only');
    await page.getByRole('button', { name: 'Force release…' }).click();
    await page.getByRole('dialog', { name: 'Force worker-4 to release billing?' }).getByRole('textbox').fill('billing');
    await captureScreenshotVariants(app, page, 'locks-break');
    await page.getByRole('button', { name: /^Allow writes and/ }).click();
    await page.getByRole('row', { name: /billing.*worker-9/ }).waitFor();
    await page.getByRole('button', { name: /^Writable until/ }).click();
    await page.getByRole('button', { name: 'Read-only' }).waitFor();
  });
});
