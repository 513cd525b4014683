/** A window on a local ensemble with long names, in which screens are checked at several sizes. */

import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect } from 'vitest';
import type { BackendApiClient } from '#app/shared/view/api/api-client.ts';
import { clickButton, openNode, runCommand, waitForVisibleText } from '../../sheet/steps.ts';
import { startEmbeddedStandalone } from '../../support/embedded.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { englishMessages as text } from '../../support/messages.ts';
import * as fixture from '../../support/products/tree-fixture.ts';
import { BROKEN_PRODUCT_TREES, buildDubboUrlPath, createQuotaTree } from '../../support/products/trees.ts';
import { startWebApp, type WebAppProcess } from './app.ts';
import { captureScreenshot, captureScreenshotOnFailure, closeAppPages, openAppPage, type AppPage } from './browser.ts';
import { findTableProblems } from './table-check.ts';
import { retryUntilPasses, waitUntilConnected } from './workbench.ts';

export const SETTINGS_PATH = '/platform/payment-gateway-eu-central';
export const COMPARED_PATH = '/platform/payment-gateway-us-east';
const SERVICES = ['billing.BillingStatementService', 'gateway.GatewayRoutingService', 'inventory.InventoryService'];
const LONG_NAMES: fixture.TreeFixture = {
  ...BROKEN_PRODUCT_TREES.kafka,
  ...Object.fromEntries(
    SERVICES.flatMap((service, at) =>
      ['providers', 'consumers'].map((folder) => [
        buildDubboUrlPath(service, folder, `10.120.${at}.114:20880`, 'application=order-fulfilment&version=1.0.0'),
        fixture.createEphemeralZnodeFixture(),
      ]),
    ),
  ),
  ...createQuotaTree('/platform', 'count=100000,bytes=500000000', 'count=16,bytes=900'),
  '/dns/payments/settlement-database': fixture.createPersistentZnodeFixture('10.120.0.15:5432,10.120.1.15:5432'),
  '/dns/payments/session-cache': fixture.createPersistentZnodeFixture('10.120.0.16:6379'),
  ...Object.fromEntries(
    [1, 2, 3].map((at) => [`/ids/merchant-orders/id-000000000${at}`, fixture.createPersistentZnodeFixture()]),
  ),
  '/platform/routes.json': fixture.createPersistentZnodeFixture(
    SERVICES.map((service, at) => ({
      service,
      host: `gateway-${at}.eu-central-1.example.com`,
      port: 20_880,
      weight: 100,
    })),
  ),
  ...fixture.prefixPaths(SETTINGS_PATH, {
    '/circuit-breaker-thresholds.json': fixture.createPersistentZnodeFixture({ failureRate: 0.5, upstream: 'ledger' }),
    '/datasource.properties': fixture.createPersistentZnodeFixture('password=hunter2-secret\nupstream=ledger-db-1'),
    '/upstream-url': fixture.createPersistentZnodeFixture('https://ledger.eu-central-1.internal.example.com/api/v2'),
  }),
  ...fixture.prefixPaths(COMPARED_PATH, {
    '/circuit-breaker-thresholds.json': fixture.createPersistentZnodeFixture(
      JSON.stringify({ failureRate: 0.2, upstream: 'settlement', windowSeconds: 30 }, null, 2),
    ),
    ...Object.fromEntries(
      Array.from({ length: 8 }, (_, at) => [`/merchant-${at}-rate-limit`, fixture.createPersistentZnodeFixture('250')]),
    ),
  }),
};

const WATCH_SETTINGS = `for name in zk.get_children('${SETTINGS_PATH}'): zk.get('${SETTINGS_PATH}/' + name, watch=id)`;
/** The overview of a data directory lists this deletion. */
const DELETE_SUBTREE = `
for name in range(30): zk.create('/platform/retired-settlement-batches/batch-%d' % name, makepath=True)
zk.delete('/platform/retired-settlement-batches', recursive=True)`;

/** The narrowest window in which a split is checked. */
const MIN_SPLIT_PX = 900;

export type TableStep = (context: { readonly page: Page; readonly window: TableWindow }) => Promise<unknown>;
type Size = readonly [width: number, height: number];

export interface Screen {
  readonly steps: readonly TableStep[];
  /** Whether a click on the first row opens a detail pane. */
  readonly hasDetails?: boolean;
  /** Further sizes, at which the screen is hard to fit. */
  readonly narrowSizes?: readonly Size[];
  /** The steps that undo what would disturb the next screen. */
  readonly after?: readonly TableStep[];
}

export interface WindowVariants {
  readonly sizes: readonly Size[];
  readonly languages: readonly ('en' | 'zh-CN')[];
}

/** One window for all tests of a file. Resizing and splitting it costs much less than opening another. */
export class TableWindow {
  /** The IDs of the tables that have been checked. */
  readonly checkedTables = new Set<string>();
  api!: BackendApiClient;
  kazoo!: KazooClient;
  #app!: WebAppProcess;
  #remote: { stopAll(): Promise<unknown> } | undefined;
  #remoteClient: KazooClient | undefined;
  #isSplit = false;
  #isChecking = false;
  #opened: AppPage | undefined;

  /** Registers the hooks that open and close the window. */
  constructor() {
    beforeAll(() => this.#open());
    afterAll(async () => {
      await this.kazoo?.close();
      await this.#remoteClient?.close();
      await closeAppPages();
      await this.#app?.stop();
      await this.#remote?.stopAll();
      expect(this.#opened?.complaints ?? []).toEqual([]);
    });
    captureScreenshotOnFailure(() => this.#opened?.page);
  }

  get page(): Page {
    return this.#opened!.page;
  }

  /** Returns the data directory of one of the servers. */
  findDataDir(): string {
    const files = readdirSync(this.#app.home, { recursive: true, encoding: 'utf8' });
    return dirname(join(this.#app.home, files.find((file) => file.endsWith('version-2')) ?? ''));
  }

  /** Starts a server that the app does not record, with a client that watches a setting. Returns its address. */
  async startRemoteServer(): Promise<string> {
    const server = await startEmbeddedStandalone();
    this.#remote = server;
    this.#remoteClient = await startKazoo(server.connectString);
    await fixture.createTreeOnServer(this.#remoteClient, LONG_NAMES);
    await this.#remoteClient.run(WATCH_SETTINGS);
    return server.connectString;
  }

  async #open(): Promise<void> {
    this.#app = await startWebApp(null);
    this.api = await this.#app.api();
    this.kazoo = await startKazoo((await this.api.call('profiles.list', {}))[0]!.connectString);
    await fixture.createTreeOnServer(this.kazoo, LONG_NAMES);
    await this.kazoo.run(WATCH_SETTINGS);
    await this.kazoo.run(DELETE_SUBTREE);
    this.#opened = await openAppPage(this.#app.url, { width: 1280, height: 720 });
    await waitUntilConnected(this.page);
    await this.run([
      clickButton('Hide this note'),
      runCommand(text.view.watches.show),
      clickButton(text.watches.add.open),
      clickButton(text.watches.add.title),
      openNode(SETTINGS_PATH),
      runCommand(text.snapshots.command.snapshotNode),
      waitForVisibleText(/Saved a snapshot/),
    ]);
  }

  async run(steps: readonly TableStep[]): Promise<void> {
    for (const each of steps) await each({ page: this.page, window: this });
  }

  split(): Promise<void> {
    this.#isSplit = true;
    return this.run([openNode('/readme'), runCommand(text.command.splitEditor)]);
  }

  async #setLanguage(language: 'en' | 'zh-CN'): Promise<void> {
    await this.api.call('settings.set', { language, theme: language === 'en' ? 'light' : 'dark' });
    await this.page.locator(`html[lang=${language}]`).waitFor();
  }

  /** A table follows a change within a few frames, so only a problem that stays counts. */
  async #expectFit(name: string): Promise<void> {
    let problems: string[] = [];
    await retryUntilPasses(async () => {
      await this.page.evaluate(async () => {
        for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
      });
      problems = await findTableProblems(this.page);
      expect(problems).toEqual([]);
    }, 3_000).catch(() => undefined);
    await captureScreenshot(this.page, `tables-${name}`);
    const tables = this.page.locator('[data-table]:visible');
    for (const id of await tables.evaluateAll((all) => all.map((each) => each.getAttribute('data-table') ?? '')))
      this.checkedTables.add(id);
    expect.soft(problems.join('\n'), name).toBe('');
  }

  async check(name: string, screen: Screen, variants: WindowVariants): Promise<void> {
    const { page } = this;
    const { steps, hasDetails, narrowSizes = [], after = [] } = screen;
    const firstRow = page.locator('[data-row]:visible').first();
    const sizes = [...variants.sizes, ...narrowSizes.filter(([width]) => !this.#isSplit || width >= MIN_SPLIT_PX)];
    // A recorded session opens in an inspector below the list.
    const details = page.locator('aside.detail, .inspector [role=tab][aria-selected=true]');
    // A screen whose steps have failed must not leave a dialog in the way of the next ones.
    if (this.#isChecking) {
      await page.keyboard.press('Escape');
      await this.#restoreDefaults();
    }
    this.#isChecking = true;
    await this.run(steps);

    for (const language of variants.languages) {
      await this.#setLanguage(language);
      for (const [width, height] of sizes) {
        await page.setViewportSize({ width, height });
        await this.#expectFit(`${name}-${language}-${width}`);
        if (!hasDetails) continue;
        await firstRow.press('Enter');
        await details.waitFor();
        await this.#expectFit(`${name}-${language}-${width}-details`);
        await details.press('Escape');
        await details.waitFor({ state: 'hidden' });
      }
    }

    await this.#restoreDefaults();
    await this.run(after);
    this.#isChecking = false;
  }

  async #restoreDefaults(): Promise<void> {
    await this.#setLanguage('en');
    await this.page.setViewportSize({ width: 1280, height: 720 });
  }
}
