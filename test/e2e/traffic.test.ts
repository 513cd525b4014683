/** Tests the Traffic tab with the counters and logs of an Apache server, and with an uploaded capture. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startApacheStandalone } from '../support/apache.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { writeCapture } from '../support/traffic/capture-writer.ts';
import { frame, reply, stat, TestConnection } from '../support/traffic/test-connection.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotVariants, closeAppPages, openAppPage } from './support/browser.ts';
import { clickButton, getTrafficRows, openTrafficTab, POLLED_PATH, startTrafficLoad } from './support/traffic.ts';
import { getZnodeDetailPane, selectDropdownOption } from './support/workbench.ts';

const GET_DATA = 4;

function createPollingCapture(): Buffer {
  const connection = new TestConnection();
  for (let xid = 1; xid <= 600; xid++) {
    connection.exchange(frame(xid, GET_DATA, POLLED_PATH, false), reply(xid, 0, 'secret-value', stat(0)));
    connection.timeMs += 48;
  }
  const probe = new TestConnection(1, [[10, 0, 0, 9], 1234]).open().exchange(Buffer.from('ruok'), Buffer.from('imok'));
  return writeCapture([...probe.segments, ...connection.segments]);
}

describeWithPrerequisites(['java', 'zookeeper', 'chromium'], 'the Traffic tab', () => {
  test('names the busiest client and path from the counters, the logs and an uploaded capture', async () => {
    const group = await startApacheStandalone();
    onTestFinished(() => group.stopAll());
    const [stopLoad, app] = await Promise.all([
      startTrafficLoad(group.connectString),
      startWebApp(group.connectString, { name: 'orders', readOnly: true }),
    ]);
    onTestFinished(() => closeAppPages().then(app.stop).then(stopLoad));
    const { page, complaints } = await openAppPage(app.url, { width: 1440, height: 900 });
    const clients = getTrafficRows(page, 'Top clients');
    const paths = getTrafficRows(page, 'Top path patterns');
    const upload = async (name: string, buffer: Buffer): Promise<void> => {
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), clickButton(page, 'Upload…')]);
      await chooser.setFiles({ name, mimeType: 'application/octet-stream', buffer });
    };

    await openTrafficTab(page);
    await clients.first().getByText('pricing-worker').waitFor();
    await paths.first().getByText('/config').waitFor();
    await clients
      .last()
      .getByText(/^\d other clients$/)
      .waitFor();
    await page.getByText('Source: mntr and cons on 1 server.').waitFor();
    await captureScreenshotVariants(app, page, 'traffic-counters');

    await selectDropdownOption(page, 'Source', 'Transaction logs');
    await page.getByLabel('Data directory, transaction log or backup archive').fill(group.servers[0]!.dataDir);
    await captureScreenshotVariants(app, page, 'traffic-logs-form');
    await clickButton(page, 'Analyse');
    await paths.getByText('/jobs/job-').waitFor();
    await page.getByRole('button', { name: 'Limits of this source' }).click();
    await page.getByText('Transaction logs contain no reads').waitFor();
    await captureScreenshotVariants(app, page, 'traffic-logs');

    await selectDropdownOption(page, 'Source', 'Capture file');
    await page.getByText(`'tcp port ${group.servers[0]!.clientPort}'`).waitFor();
    await upload('notes.txt', Buffer.from('These are not the packets that tcpdump writes.\n'));
    await page.getByRole('alert').getByText('notes.txt contains text, not packets').waitFor();
    await captureScreenshotVariants(app, page, 'traffic-file-failed');
    await upload('polling.pcap', createPollingCapture());
    await page.getByRole('list', { name: 'Findings' }).getByText('Polling without a watch').waitFor();
    expect(readdirSync(join(app.home, 'exports'))).toEqual([]);
    await clients.first().click();
    await page.getByRole('region', { name: 'Details of the selected row' }).getByText(POLLED_PATH).waitFor();
    const attempts = page.getByRole('region', { name: /^New connections/ });
    await attempts.scrollIntoViewIfNeeded();
    expect(await attempts.innerText()).toMatch(/10\.0\.0\.9\s+0\s+0\s+1/);
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'traffic-file');

    await clickButton(page.locator('.traffic-tools'), 'Export');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('menuitem', { name: 'Report as JSON' }).click(),
    ]);
    const json = readFileSync(await download.path(), 'utf8');
    expect(JSON.parse(json)).toMatchObject({ paths: [{ path: POLLED_PATH, requests: 600 }] });
    expect(json).not.toContain('secret-value');
    await clickButton(page, 'Open znode');
    await getZnodeDetailPane(page, POLLED_PATH).waitFor();
    expect(complaints).toEqual([]);
  });
});
