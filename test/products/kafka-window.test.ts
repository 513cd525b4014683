/**
 * Kills a real Kafka broker on the production rig, and sees the open report and the Overview show it without a click.
 * It prints how long after the end of the broker's session they did.
 */

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { startWebApp } from '../e2e/support/app.ts';
import { captureScreenshot, openAppPage } from '../e2e/support/browser.ts';
import { getViewSummary, openApplication } from '../e2e/support/workbench.ts';
import { startProductionRig, type ProductionRig } from '../support/production-rig.ts';
import { KAFKA_VERSION, KafkaCluster } from './kafka/cluster.ts';
import { ProductZnodeRecorder } from './support/recorder.ts';

const SESSION_TIMEOUT = { 'zookeeper.session.timeout.ms': 18_000 };
const PATIENT = { timeout: 90_000 };

let rig: ProductionRig;
let recorder: ProductZnodeRecorder;
let kafka: KafkaCluster;

beforeAll(async () => {
  rig = await startProductionRig({ products: false });
  const { connectString } = rig.ensemble;
  recorder = await ProductZnodeRecorder.open({ connectString, product: `Kafka ${KAFKA_VERSION}`, name: 'kafka' });
  kafka = await KafkaCluster.create(`${connectString}/kafka`);
  for (const id of [1, 2]) await kafka.start(id);
});

afterAll(async () => {
  await kafka.jvm.process.stop('SIGKILL');
  await recorder.close();
  await rig.stop();
});

async function openWindow(url: string): Promise<Page> {
  const opened = await openAppPage(url, { width: 1366, height: 768 });
  onTestFinished(() => opened.close());
  await opened.page.getByText('3 brokers, 2 topics · No problems').waitFor(PATIENT);
  return opened.page;
}

/** Resolves with the time at which the page first has the text, in Unix ms. */
const waitForTextTime = (page: Page, text: string): Promise<number> =>
  page.evaluate(
    (wanted) =>
      new Promise<number>((resolve) => {
        const check = (): void => void (document.body.textContent.includes(wanted) && resolve(Date.now()));
        new MutationObserver(check).observe(document.body, { subtree: true, childList: true, characterData: true });
      }),
    text,
  );

test.each([0, 100])('the report and the Overview show a killed broker over a link of %i ms', async (roundTripMs) => {
  rig.link.configure({ roundTripMs });
  const jvm = kafka.startJvm('kafka-killed');
  onTestFinished(() => jvm.process.stop('SIGKILL'));
  await kafka.start(3, SESSION_TIMEOUT, jvm);
  if ((await recorder.client.exists('/kafka/brokers/topics/orders')).stat === null) {
    await kafka.createTopic('orders', '1:2:3,2:3:1,3:1:2', 2);
    await kafka.createTopic('ledger', '3');
  }
  await expect
    .poll(async () => Object.values(await kafka.describePartitions()).flatMap(({ isr }) => isr), PATIENT)
    .toHaveLength(10);
  const app = await startWebApp(rig.address);
  onTestFinished(() => app.stop());
  const overview = await openWindow(app.url);
  const report = await openWindow(app.url);
  await openApplication(report, 'Kafka');
  await getViewSummary(report, 'All 4 partitions have a leader').waitFor();

  let endedAtMs = 0;
  await recorder.client.exists('/kafka/brokers/ids/3', { watch: () => void (endedAtMs = Date.now()) });
  const shown = Promise.all([
    waitForTextTime(report, 'Broker 3 is not registered'),
    waitForTextTime(overview, '2 brokers, 2 topics'),
    waitForTextTime(overview, 'Broker 3 is not registered'),
  ]);
  await jvm.process.stop('SIGKILL');
  await expect.poll(() => endedAtMs, PATIENT).not.toBe(0);

  // The partitions that the broker led are offline too, until the controller has elected their new leaders.
  await getViewSummary(report, '1 of 4 partitions has no leader').waitFor();
  await overview.getByText('Partition ledger-0 is offline').waitFor();
  await overview.getByText('Broker 3 is not registered').waitFor();
  await overview.getByText('2 brokers, 2 topics').waitFor();
  const delaysMs = (await shown).map((atMs) => atMs - endedAtMs).join(', ');
  console.log(`At ${roundTripMs} ms, the report, the Overview's summary and its finding took ${delaysMs} ms.`);
  await captureScreenshot(overview, 'kafka-killed-overview');
  await captureScreenshot(report, 'kafka-killed-report');
});
