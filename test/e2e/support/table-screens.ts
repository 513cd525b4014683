/** Opens each view that has a table, on a local ensemble with long names, and checks it at several sizes. */

import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect } from 'vitest';
import { LOG_SCREENS } from '../../sheet/log-screens.ts';
import { logAnalysisMessages } from '#features/log-analysis/view/i18n/en/log-analysis.ts';
import * as step from '../../sheet/steps.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { englishMessages as text } from '../../support/messages.ts';
import * as fixture from '../../support/products/tree-fixture.ts';
import { BROKEN_PRODUCT_TREES, buildDubboUrlPath } from '../../support/products/trees.ts';
import { startWebApp, type WebAppProcess } from './app.ts';
import { captureScreenshot, captureScreenshotOnFailure, closeAppPages, openAppPage, type AppPage } from './browser.ts';
import { findTableProblems } from './table-check.ts';
import { getZnodeDetailPane, retryUntilPasses, waitUntilConnected } from './workbench.ts';

const { runCommand, waitForVisibleText, openNode, clickButton, clickRole } = step;

export const SETTINGS_PATH = '/platform/payment-gateway-eu-central';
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
};

const waitForRow: step.Step = ({ page }) => page.locator('[data-row]:visible').first().waitFor();
const openNodeTab = (path: string, name: string): step.Step[] => [
  openNode(path),
  ({ page }) => getZnodeDetailPane(page, path).getByRole('tab', { name }).click(),
];
const openProduct = (name: string): step.Step[] => [
  runCommand(text.lenses.view.products.show),
  ({ page }) => page.getByRole('table').getByRole('button', { name }).first().click(),
  ({ page }) => page.locator('.product-table').first().waitFor(),
];

interface Screen {
  readonly steps: readonly step.Step[];
  /** Whether a click on the first row opens a detail pane. */
  readonly hasDetails?: boolean;
  /** The steps that undo what would disturb the next screen. */
  readonly after?: readonly step.Step[];
}

const withDetails = (...steps: step.Step[]): Screen => ({ steps: [...steps, waitForRow], hasDetails: true });
const inPanel = (show: string): Screen => ({
  steps: [runCommand(show)],
  after: [runCommand(text.command.togglePanel)],
});

export const TABLE_SCREENS = {
  overview: { steps: [runCommand(text.view.overview.show), waitForVisibleText('held by')] },
  cluster: { steps: [runCommand(text.view.cluster.show), waitForVisibleText('3 of 3 servers online')] },
  watches: { steps: [runCommand(text.view.watches.show), waitForVisibleText(/^\/queue\/job-/)] },
  search: {
    steps: [
      runCommand(text.search.view.search.show),
      step.fill(text.search.field, 'value ledger'),
      step.pressKey('Enter'),
      waitForVisibleText('3 found'),
    ],
  },
  traffic: { steps: [runCommand(text.traffic.command.openTraffic), waitForRow] },
  sessions: withDetails(runCommand(text.sessions.view.sessions.show)),
  locks: withDetails(runCommand(text.coordination.view.locks.show)),
  services: withDetails(runCommand(text.coordination.view.services.show)),
  backups: {
    steps: [({ page }) => page.getByRole('navigation').getByRole('button', { name: 'Backups' }).click(), waitForRow],
  },
  activity: withDetails(runCommand(text.view.activity.show)),
  space: { steps: [runCommand(text.search.view.space.show), waitForRow] },
  applications: { steps: [runCommand(text.lenses.view.products.show), waitForRow] },
  dubbo: withDetails(...openProduct('Dubbo')),
  kafka: withDetails(...openProduct('Kafka')),
  children: { steps: [...openNodeTab(SETTINGS_PATH, 'Children'), waitForVisibleText('https://ledger')] },
  keyValues: {
    ...withDetails(openNode(SETTINGS_PATH), runCommand(text.configuration.command.asConfiguration)),
    after: [step.selectRadio(text.node.children.list)],
  },
  history: {
    steps: [...openNodeTab('/config/app/rate-limit', 'History'), waitForVisibleText(text.timeline.current)],
  },
  jsonTable: { steps: [...openNodeTab('/platform/routes.json', 'Data'), step.selectRadio('Table'), waitForRow] },
  aclPreview: {
    steps: [
      ...openNodeTab(SETTINGS_PATH, 'ACL'),
      clickRole('checkbox', 'Apply to descendants'),
      clickRole('checkbox', 'Delete permission for entry 1'),
      clickButton('Show paths'),
      ({ page }) => page.getByRole('list', { name: 'Paths' }).scrollIntoViewIfNeeded(),
    ],
    after: [clickButton('Cancel')],
  },
  requests: inPanel(text.view.requests.show),
  feed: inPanel(text.view.feed.show),
  console: inPanel(text.console.view.console.show),
  compare: {
    steps: [
      openNode(SETTINGS_PATH),
      ...step.openDialog(text.transfer.command.compareNode),
      step.fill('Path', '/config/app'),
      clickButton('Compare'),
      waitForVisibleText(/^\d+ differences$/),
    ],
  },
  restart: {
    steps: [
      runCommand(text.view.cluster.show),
      clickButton(text.maintenance.restart.open),
      waitForVisibleText(text.maintenance.plan.order),
    ],
  },
  checks: {
    steps: [
      runCommand(text.health.view.health.show),
      clickRole('tab', text.health.checkup.title),
      ({ page }) => page.getByRole('button', { name: /^Run/ }).first().click(),
      waitForVisibleText(/^\d+ checks/),
    ],
  },
} satisfies Record<string, Screen>;

/** These screens can be reached only once in a window. */
export const listOneTimeScreens = (getDataDir: () => string): Record<string, Screen> => ({
  logs: {
    steps: [
      ...LOG_SCREENS['empty']!,
      ...LOG_SCREENS['incident']!,
      ({ page }) => page.getByRole('table', { name: logAnalysisMessages.lines.title }).scrollIntoViewIfNeeded(),
    ],
  },
  transactions: withDetails(
    ...step.openDialog(text.command.openFile),
    (context) => step.fill(text.jobs.form.file, getDataDir())(context),
    clickButton('Open'),
    waitForVisibleText(text.dataDir.health.starts),
    runCommand(text.dataDir.view.changes.show),
  ),
  nodeHistory: { steps: [...openNodeTab('/config/app/rate-limit', text.dataDir.nodeHistory.tab), waitForRow] },
});

export interface WindowVariants {
  readonly sizes: readonly (readonly [width: number, height: number])[];
  readonly languages: readonly ('en' | 'zh-CN')[];
}

/** One window for all tests of a file. Resizing and splitting it costs much less than opening another. */
export class TableWindow {
  #app!: WebAppProcess;
  #api!: Awaited<ReturnType<WebAppProcess['api']>>;
  #kazoo: KazooClient | undefined;
  #opened: AppPage | undefined;

  /** Registers the hooks that open and close the window. */
  constructor() {
    beforeAll(() => this.#open());
    afterAll(async () => {
      await this.#kazoo?.close();
      await closeAppPages();
      await this.#app?.stop();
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

  async #open(): Promise<void> {
    this.#app = await startWebApp(null);
    this.#api = await this.#app.api();
    this.#kazoo = await startKazoo((await this.#api.call('profiles.list', {}))[0]!.connectString);
    await fixture.createTreeOnServer(this.#kazoo, LONG_NAMES);
    this.#opened = await openAppPage(this.#app.url, { width: 1280, height: 720 });
    await waitUntilConnected(this.page);
    await this.run([
      runCommand(text.view.watches.show),
      clickButton(text.watches.add.open),
      clickButton(text.watches.add.title),
      openNode(SETTINGS_PATH),
      runCommand(text.snapshots.command.snapshotNode),
      waitForVisibleText(/Saved a snapshot/),
    ]);
  }

  async run(steps: readonly step.Step[]): Promise<void> {
    for (const each of steps) await each({ page: this.page });
  }

  split(): Promise<void> {
    return this.run([openNode('/readme'), runCommand(text.command.splitEditor)]);
  }

  async #setLanguage(language: 'en' | 'zh-CN'): Promise<void> {
    await this.#api.call('settings.set', { language, theme: language === 'en' ? 'light' : 'dark' });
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
    expect.soft(problems.join('\n'), name).toBe('');
  }

  async check(name: string, { steps, hasDetails, after = [] }: Screen, variants: WindowVariants): Promise<void> {
    const { page } = this;
    const firstRow = page.locator('[data-row]:visible').first();
    // A recorded session opens in an inspector below the list.
    const details = page.locator('aside.detail, .inspector [role=tab][aria-selected=true]');
    await this.run(steps);

    for (const language of variants.languages) {
      await this.#setLanguage(language);
      for (const [width, height] of variants.sizes) {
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

    await this.#setLanguage('en');
    await page.setViewportSize({ width: 1280, height: 720 });
    await this.run(after);
  }
}
