/** Go to path on the rigs: what Enter opens for ordinary words, and what the automatic read of the names costs. */

import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { connect } from '#hosts/library/client.ts';
import { RIG_USERS, startProductionRig, type ProductionRig } from '../support/production-rig.ts';
import { logInAsRigOperator } from '../support/production-rig-login.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { EMPTY_TIGHT_TREE } from '../support/tight-rig-tree.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotOnFailure, captureScreenshotVariants, openAppPage } from './support/browser.ts';
import { getPathField, getZnodeDetailPane, navigateToNode, waitUntilConnected } from './support/workbench.ts';

const START = '/secrets';
/** Each of these has a match, which Enter must open. */
const FOUND = [
  ...[
    'orders',
    'db.properties',
    'application.yml',
    'assignment',
    'log.level',
    'billing',
    'payments',
    'brokers',
    'solr',
  ],
  ...['dubbo', 'providers', 'live_nodes', 'key-4999', 'ord/state', 'orders 1 state', 'config/orders', 'orders/db'],
  ...['kafka/brokers/ids/1', 'shop config', 'token-service', 'apps/vault', 'dev/db.port'],
];
/** These may have only scattered letters, or be the title of a command. */
const OTHERS = ['redis', 'app.yml', 'mysql', 'nginx', 'kafka/brokers/ids/44', 'prod/db', 'leader', 'locks'];

async function connectSuperuser(rig: ProductionRig) {
  const auth = [{ scheme: 'digest', auth: Buffer.from(RIG_USERS.superuser) }];
  const client = await connect(rig.ensemble.connectString, { auth });
  onTestFinished(() => client.close());
  return client;
}

describeWithPrerequisites(['java', 'zookeeper', 'chromium'], 'Go to path on a rig', () => {
  let page: Page;
  captureScreenshotOnFailure(() => page);

  async function openWindow(rig: ProductionRig) {
    const app = await startWebApp(rig.address);
    onTestFinished(() => app.stop());
    await logInAsRigOperator(app.url);
    const opened = await openAppPage(app.url);
    onTestFinished(() => opened.close());
    page = opened.page;
    await waitUntilConnected(page);
    return app;
  }

  /** Types a text and presses Enter at once. Returns the znode that is shown afterwards, or null for a view. */
  async function enter(text: string): Promise<string | null> {
    await navigateToNode(page, START);
    await getPathField(page).fill(text);
    await page.keyboard.press('Enter');
    await getZnodeDetailPane(page, START).waitFor({ state: 'hidden' });

    const [pane] = await page.getByRole('region', { name: /^Znode \// }).all();
    return (await pane?.getAttribute('aria-label'))?.replace('Znode ', '') ?? null;
  }

  test('for 30 ordinary words and paths, Enter never opens a znode that lacks the typed fragments', async () => {
    const rig = await startProductionRig({ dataZnodes: 500 });
    onTestFinished(() => rig.stop());
    const app = await openWindow(rig);

    using traffic = rig.traffic.record();
    await getPathField(page).fill('ord/state');
    await page.getByText('Only the names that the window has already loaded').waitFor();
    expect(traffic.exchanges.filter(({ paths }) => paths.includes('/config/orders/ds.xml'))).toEqual([]);
    await captureScreenshotVariants(app, page, 'go-to-unread');
    await page.getByRole('option', { name: 'Read all names' }).click();
    await page.getByRole('option', { name: /orders.*state$/, selected: true }).waitFor({ timeout: 60_000 });
    await captureScreenshotVariants(app, page, 'go-to-read');

    for (const text of [...FOUND, ...OTHERS]) {
      const path = await enter(text);
      if (path === null) expect.soft(OTHERS).toContain(text);
      else for (const fragment of text.split(/[ /]/)) expect.soft(path.toLowerCase(), text).toContain(fragment);
    }

    await (await connectSuperuser(rig)).create('/kafka/brokers/ids/4', null);
    expect(await enter('kafka/brokers/ids/4')).toBe('/kafka/brokers/ids/4');
  }, 300_000);

  test('on a small and tight ensemble, the automatic read keeps to its budget and harms no server', async () => {
    const tight = { ...EMPTY_TIGHT_TREE, largeValues: 24, longNameParents: 2 };
    const rig = await startProductionRig({ tight, products: false, dataZnodes: 100 });
    onTestFinished(() => rig.stop());
    const other = await connectSuperuser(rig);
    const { children } = await other.getChildren('/wide');
    await Promise.all(children.map((name) => other.delete(`/wide/${name}`, -1)));
    await openWindow(rig);

    using traffic = rig.traffic.record();
    expect(await enter('conf token')).toBe('/config/token-service');
    const { exchanges, bytesToClient, bytesToServer } = traffic;
    expect(bytesToClient + bytesToServer).toBeLessThan(2e6);
    // No list of 1,000 long names and no value is read.
    expect(exchanges.filter(({ replyBytes }) => replyBytes > 100_000).length).toBe(0);

    await getPathField(page).fill('orders');
    await page.getByRole('option', { name: 'Read all names' }).waitFor();
    for (const { id, connectString } of rig.ensemble.servers) {
      const client = await connect(connectString);
      expect((await client.exists('/')).stat, `server ${id}`).not.toBeNull();
      await client.close();
    }
  }, 300_000);
});
