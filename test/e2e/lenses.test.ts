/** Tests the lenses in the UI and the CLI on an Apache server, with product failures of the kind that users report. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { startKazoo } from '../support/kazoo.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../support/process-guard.ts';
import {
  createSequentialZnodeFixtures,
  createPersistentZnodeFixture,
  createTreeOnServer,
  loadProductRecording,
  prefixPaths,
  omitSubtrees,
  type TreeFixture,
} from '../support/products/tree-fixture.ts';
import {
  createKafkaBrokerRegistration,
  BROKEN_PRODUCT_TREES,
  CANAL_TREE,
  PRODUCT_LOOKALIKE_TREE,
  createKafkaTopicTree,
  createSolrCollectionTree,
  HEALTHY_PRODUCT_TREES,
} from '../support/products/trees.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  getViewSummary,
  retryUntilPasses,
  navigateToNode,
  waitUntilConnected,
  getTreeRow,
  openApplication,
} from './support/workbench.ts';

const VIEWPORT = { width: 1440, height: 900 };
const EVENTS_TABLE_PATH = '/clickhouse/tables/01/events';
/**
 * Patroni's status znode must be created before the member znodes, because the Patroni lens reports lag only if a
 * member's znode is newer than the status znode.
 */
const PATRONI_STATUS_NODES = { '/service/orders/status': createPersistentZnodeFixture() };
const WIDE_NODES = {
  ...createSequentialZnodeFixtures(`${EVENTS_TABLE_PATH}/log/log-`, 10_001),
  ...createSequentialZnodeFixtures(`${EVENTS_TABLE_PATH}/block_numbers/`, 1_100),
};
const EXPECTED_FINDINGS = {
  ClickHouse: [
    'The metadata of default.drafts is missing',
    'The replication log of default.events has 10,001 entries',
    'has 1,101 partitions',
    'default.visits (ch2) is marked as lost',
  ],
  Dubbo: ['StockService has consumers but no provider', 'will stay registered if it crashes', 'is registered twice'],
  Solr: [
    'Shard reviews/shard1 has no leader',
    'is not in live_nodes',
    'The configset of collection reviews is missing',
  ],
  HDFS: [
    'No failover controller (ZKFC) holds the election lock of nameservice lake',
    'but has not fenced nn1',
    'No failover controller (ZKFC) has joined the election of nameservice new',
  ],
  YARN: ['No ResourceManager holds the election lock', 'uses 950 kB in the state store'],
  HBase: ['you cannot alter tables', 'which is not registered', 'Replication peer dr is disabled'],
  Patroni: ['No member is healthy enough to be promoted', 'which exceeds maximum_lag_on_failover'],
  Helix: ['stock_0 has a replica in the ERROR state'],
  ZooKeeper: ['The soft quota of /app is exceeded', 'A quota is still set on /old'],
};

const view = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const sidebar = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name });

async function showApplications(page: Page): Promise<void> {
  await sidebar(page, 'Overview').click();
  await view(page, 'Detected applications').getByRole('button', { name: 'Show all' }).click();
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'lenses', () => {
  const suite = setUpBrowserSuite();
  const server = (): string => `127.0.0.1:${suite.server.clientPort}`;
  beforeAll(() =>
    createTreeOnServer(
      suite.other,
      omitSubtrees(
        Object.assign(
          {},
          PATRONI_STATUS_NODES,
          WIDE_NODES,
          ...Object.values(BROKEN_PRODUCT_TREES),
          CANAL_TREE,
          prefixPaths('/fake', PRODUCT_LOOKALIKE_TREE),
        ) as TreeFixture,
        '/kafka/brokers/ids/3',
      ),
    ),
  );

  test('Kafka: navigates from the Overview to a problem, its repair command and its znode', async () => {
    const { page, app } = await suite.openShared(undefined, {}, VIEWPORT);
    await view(page, 'Detected applications')
      .getByRole('button', { name: /^Kafka.*3 topics/ })
      .filter({ hasNotText: 'Not scanned' })
      .waitFor();
    const thirdBroker = await startKazoo(server(), { timeoutSeconds: 30 });
    await thirdBroker.create('/kafka/brokers/ids/3', JSON.stringify(createKafkaBrokerRegistration(3)), {
      ephemeral: true,
    });
    await openApplication(page, 'Kafka');
    await getViewSummary(page, '1 of 16 partitions has no leader').waitFor();
    await thirdBroker.kill();
    await page.locator('.page > header').getByRole('button', { name: 'Refresh' }).click();
    await page.getByText('with the same ID fails with NodeExists').waitFor();
    expect(await view(page, 'Kafka').innerText()).toMatch(
      /Broker 2 is not registered.*Broker ID 3 is held by a disconnected session.*carts-v1 has been marked.*SCRAM-SHA-512\s+•/s,
    );
    // The report is live, so give the registration to a session that does not expire during the test.
    await suite.other.delete('/kafka/brokers/ids/3');
    await suite.other.create('/kafka/brokers/ids/3', JSON.stringify(createKafkaBrokerRegistration(3)), {
      ephemeral: true,
    });
    await page.getByText('with the same ID fails with NodeExists').waitFor({ state: 'detached' });
    await getViewSummary(page, '1 of 16 partitions has no leader').waitFor();
    await captureScreenshotVariants(app, page, 'lens-kafka');
    await page.getByRole('listitem').filter({ hasText: 'orders-1 is offline' }).getByRole('button').click();
    await button(page, 'Copy command').click();
    expect(await page.evaluate('navigator.clipboard.readText()')).toContain('UNCLEAN --topic orders --partition 1');
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'lens-steps');
    await page.keyboard.press('Escape');
    await page.getByRole('radio', { name: 'Offline 1' }).click();
    await page
      .getByRole('table', { name: 'Partitions' })
      .getByRole('button', { name: /state$/ })
      .click();
    expect(await page.getByRole('note', { name: 'About this znode' }).innerText()).toMatch(
      /leader of -1 means that the partition is offline.*orders-1 is offline/s,
    );
    await page.getByRole('tree').getByRole('img', { name: 'Partition orders-1 is offline' }).waitFor();
    await captureScreenshotVariants(app, page, 'lens-node');
    await page.getByRole('heading').getByRole('link', { name: 'brokers/' }).click();
    await page.getByRole('option', { name: 'ids' }).click();
    await page.getByRole('note', { name: 'About this znode' }).getByText('for each running broker').waitFor();
    await sidebar(page, 'Overview').click();
    await button(page, 'Scan for applications').click();
    // The products are read one after another, so wait for each result instead of only the last.
    for (const product of ['ClickHouse', 'Dubbo', 'Solr', 'HDFS', 'YARN', 'Patroni']) {
      await view(page, 'Findings')
        .getByRole('button', { name: `Open ${product}` })
        .first()
        .waitFor();
    }
    await view(page, 'Findings').getByText('No member is healthy enough').waitFor();
    // Dubbo's instances in /services belong to its one entry.
    const applications = view(page, 'Detected applications');
    expect(await applications.getByRole('button', { name: /^Dubbo/ }).count()).toBe(1);
    expect(await applications.getByRole('button', { name: /^Services.* \/services/ }).count()).toBe(0);
    await captureScreenshotVariants(app, page, 'lens-overview');
    await button(page, 'Open Kafka').first().click();
    await page.getByRole('table', { name: 'Brokers' }).getByRole('button', { name: '1', exact: true }).click();
    await page.getByRole('complementary').getByText('SSL://10.0.4.11:9093').waitFor();
    await captureScreenshotVariants(app, page, 'lens-row');
    await page.reload();
    await page.getByText(/^Brokers? 2.* not registered$/).waitFor();
    await navigateToNode(page, '/kafka/config/users/billing');
    await page.getByText('This znode contains sensitive data.').waitFor();
    await page.locator('.secret-mask').first().waitFor();
    await navigateToNode(page, '/hadoop-ha/lake/ActiveBreadCrumb');
    await page.getByText('nn1.lake.internal').first().waitFor();
    await getTreeRow(page, '/hadoop-ha/lake/ActiveBreadCrumb').click();
    await page.keyboard.press('Delete');
    await page.getByRole('dialog').getByText('two NameNodes could be active').waitFor();
    await captureScreenshotVariants(app, page, 'lens-delete');
  });

  test('the Overview and the report follow a recorded Kafka cluster without a click', async () => {
    const tree = prefixPaths('/live', loadProductRecording('kafka-healthy').scene);
    const broker = (id: number): string => `/live/kafka/brokers/ids/${id}`;
    await createTreeOnServer(suite.other, tree);
    onTestFinished(() => suite.other.delete('/live', { recursive: true }));
    const { page, app } = await suite.openShared(`${server()}/live`, {}, { width: 1366, height: 768 });
    const applications = view(page, 'Detected applications');
    await applications.getByText('3 brokers, 1 topic · No problems').waitFor();
    for (const id of [1, 2, 3]) await suite.other.delete(broker(id));
    await applications.getByText('0 brokers, 1 topic').waitFor();
    await view(page, 'Findings').getByText('Partitions orders-0, orders-1, orders-2 are offline').waitFor();
    await captureScreenshotVariants(app, page, 'lens-live-overview');

    await button(page, 'Open Kafka').first().click();
    await view(page, 'Kafka').getByText('Live', { exact: true }).waitFor();
    expect(await view(page, 'Kafka').innerText()).toMatch(/Leader count.*Which server is the controller\?/s);
    await page.getByRole('table', { name: 'Brokers' }).getByRole('button', { name: '3', exact: true }).click();
    for (const id of [1, 2, 3]) await suite.other.create(broker(id), tree[broker(id)]!.data, { ephemeral: true });
    await getViewSummary(page, 'All 3 partitions have a leader').waitFor();
    // The selected broker stays selected.
    await page
      .getByRole('complementary')
      .getByText('registered', { exact: true })
      .or(page.getByRole('complementary').getByText('controller', { exact: true }))
      .waitFor();
    await captureScreenshotVariants(app, page, 'lens-live-report');
  });

  test('Refresh in the Overview finds a change that no watched znode shows, and a new application', async () => {
    await createTreeOnServer(suite.other, prefixPaths('/again', loadProductRecording('kafka-healthy').scene));
    onTestFinished(() => suite.other.delete('/again', { recursive: true }));
    const { page } = await suite.openShared(`${server()}/again`);
    await page.getByText('3 brokers, 1 topic · No problems').waitFor();
    await suite.other.set('/again/kafka/brokers/topics/orders/partitions/0/state', '{"leader":-1,"isr":[1]}');
    await suite.other.run("zk.ensure_path('/again/hadoop-ha/new')");
    await page.locator('.page > header').getByRole('button', { name: 'Refresh' }).click();
    await view(page, 'Findings').getByText('Partition orders-0 is offline').waitFor();
    await view(page, 'Detected applications').getByRole('button', { name: /^HDFS/ }).waitFor();
  });

  test('every other built-in lens and a custom lens report their problems', async () => {
    const { page, app } = await suite.open(undefined, {}, VIEWPORT);
    mkdirSync(join(app.home, 'lenses'));
    writeFileSync(
      join(app.home, 'lenses', 'canal.json'),
      /```json\n(.*?)```/s.exec(readFileSync('docs/lenses.md', 'utf8'))![1]!,
    );
    writeFileSync(join(app.home, 'lenses', 'half.json'), '{"version": 1}');
    for (const [name, findings] of Object.entries({
      ...EXPECTED_FINDINGS,
      Canal: ['No server is running destination stock'],
    })) {
      await showApplications(page);
      await view(page, 'Detected applications').getByRole('button', { name, exact: true }).click();
      for (const finding of findings) await view(page, name).getByText(finding).waitFor();
      expect(await view(page, name).innerHTML()).not.toContain('not-for-all-eyes');
      await captureScreenshotVariants(app, page, `lens-${name.toLowerCase()}`);
    }
    await showApplications(page);
    await page.getByText('the required field name is missing; the required field recognise is missing').waitFor();
    await captureScreenshotVariants(app, page, 'lens-products');
    await button(page, 'Patroni').click();
    const scenesByFinding = {
      'waiting for leader to bootstrap': loadProductRecording('patroni-wiped').scene,
      'No replica can be promoted if the leader fails': loadProductRecording('patroni-strict').scene,
      'No member is healthy enough': BROKEN_PRODUCT_TREES.patroni,
    };
    for (const [finding, scene] of Object.entries(scenesByFinding)) {
      await suite.other.delete('/service', { recursive: true });
      await createTreeOnServer(suite.other, scene);
      await page.getByText(finding).waitFor();
    }
  });

  test('the CLI reports, explains and checks products, also from an export or a data directory', async () => {
    const home = createTemporaryDirectory('lenses');
    onTestFinished(() => removeTemporaryDirectory(home));
    const cli = async (...args: string[]) => {
      const run = spawnCli(home, args);
      return { code: await run.ended, out: run.out(), err: run.err() };
    };
    const all = await cli('lens', server(), '--json', '--check');
    expect([
      all.code,
      all.out
        .trimEnd()
        .split('\n')
        .map((line) => (JSON.parse(line) as { lens: string }).lens),
    ]).toEqual([3, Object.keys(BROKEN_PRODUCT_TREES)]);
    expect(await cli('lens', server(), '/service')).toMatchObject({
      code: 0,
      err: '',
      out: expect.stringContaining('patronictl failover orders --candidate pg1'),
    });
    expect((await cli('lens', server(), '/hadoop-ha/lake/ActiveBreadCrumb', '--explain')).out).toMatch(
      /^HDFS at \/hadoop-ha: The NameNode that was last active in lake.*hostname: nn1.lake.internal/s,
    );
    expect(await cli('lens', server(), '/fake')).toMatchObject({
      code: 1,
      out: '',
      err: expect.stringContaining('no application detected at /fake'),
    });
    await cli('export', server(), '/kafka', '-o', join(home, 'kafka.jsonl'));
    const fileResult = await cli('lens', '--file', join(home, 'kafka.jsonl'));
    expect(fileResult).toMatchObject({
      code: 1,
      out: expect.stringMatching(/orders-1 is offline.*no ephemeral znodes/s),
    });
    expect(fileResult.out).not.toMatch(/\(offline\)|^\d+ +offline |not registered/m);
    expect(await cli('lens', suite.server.dataDir, '/kafka')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/Brokers? 2.* not registered/),
    });
  });

  test('the Overview offers a large report with its size, and reads it after a click', async () => {
    const states = Array.from({ length: 10 }, (_, at) =>
      Object.entries(createSolrCollectionTree(`c${at}`, 'lost', [[1, 'active']])),
    ).flat();
    const tree = { ...HEALTHY_PRODUCT_TREES.kafka, ...HEALTHY_PRODUCT_TREES.solr, ...Object.fromEntries(states) };
    await createTreeOnServer(suite.other, prefixPaths('/heavy', tree));
    for (const [path, { data }] of states)
      await suite.other.set(`/heavy${path}`, Buffer.from(data).toString().padEnd(549_000));
    const { page, app } = await suite.openShared(`${server()}/heavy`, {}, { width: 1366, height: 768 });
    await page.getByText('The Solr report is too large to read automatically').waitFor();
    await captureScreenshotVariants(app, page, 'overview-offer');
    expect(await findAxeViolations(page)).toEqual([]);
    await page.getByRole('button', { name: /^Read report \(at least 5\.5/ }).click();
    await page.getByText(/^The configsets of collections/).waitFor();
    await openApplication(page, 'Solr');
    await view(page, 'Solr')
      .getByRole('button', { name: /^Read report \(5\.5/ })
      .waitFor();
    await captureScreenshotVariants(app, page, 'lens-offer');
  });

  test('ignores look-alike trees, detects a large product at an unusual path from its znode, and reads it at once on Refresh', async () => {
    const topics = Array.from({ length: 40 }, (_, at) =>
      Object.entries(createKafkaTopicTree(`clicks-${at}`, [[[1], 1, [1]]])),
    ).flat();
    const large = { ...HEALTHY_PRODUCT_TREES.kafka, ...Object.fromEntries(topics) };
    await createTreeOnServer(
      suite.other,
      prefixPaths('/odd', { ...PRODUCT_LOOKALIKE_TREE, ...prefixPaths('/eu', large) }),
    );
    // Large values spend the budget at once. A busy machine would read small ones more slowly than the budget refills.
    for (const [path, { data }] of topics)
      await suite.other.set(`/odd/eu${path}`, Buffer.from(data).toString().padEnd(50_000));
    const { page, app } = await suite.openShared(`${server()}/odd`, {}, VIEWPORT);
    await waitUntilConnected(page);
    await openApplication(page, 'Scan for applications…');
    await view(page, 'Detected applications').getByText('Scanned common paths').waitFor();
    // Only an application with a lens is "Not scanned". The look-alike znodes may count as plain locks or services.
    expect(await view(page, 'Detected applications').getByText('Not scanned').count()).toBe(0);
    await captureScreenshotVariants(app, page, 'lens-none');
    await navigateToNode(page, '/eu/kafka/controller_epoch');
    await openApplication(page, 'Kafka');
    await view(page, 'Kafka').getByText('The Kafka report is being read slowly').waitFor();
    await captureScreenshotVariants(app, page, 'lens-partly');
    await view(page, 'Kafka')
      .getByRole('button', { name: /^Refresh/ })
      .click();
    await getViewSummary(page, 'All 44 partitions have a leader').waitFor();
    await page.getByRole('searchbox', { name: 'Filter tables' }).fill('RETENTION');
    await retryUntilPasses(async () =>
      expect(await view(page, 'Kafka').getByRole('row').allInnerTexts()).toEqual([
        expect.any(String),
        expect.stringContaining('604800000'),
      ]),
    );
    for (const name of ['cluster', 'controller_epoch', 'isr_change_notification'])
      await suite.other.delete(`/odd/eu/kafka/${name}`, { recursive: true });
    await view(page, 'Kafka')
      .getByRole('button', { name: /^Refresh/ })
      .click();
    await page.getByText('was not detected at /eu/kafka').waitFor();
    await captureScreenshotVariants(app, page, 'lens-gone');
  });
});
