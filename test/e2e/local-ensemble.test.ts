/** Tests the life cycle of local ensembles in the UI: create, kill the leader, stop, start and delete. */

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findLowContrastTexts, findAxeViolations } from './support/accessibility.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import { interceptCalls } from './support/backend-calls.ts';
import {
  closeAppPages,
  captureScreenshotVariants,
  openAppPage,
  captureScreenshot,
  captureScreenshotOnFailure,
  type AppPage,
} from './support/browser.ts';
import { getClusterServerRow, openClusterView } from './support/cluster.ts';
import {
  retryUntilPasses,
  navigateToNode,
  waitUntilConnected,
  getZnodeDetailPane,
  pasteIntoEditor,
  getTreeRow,
  clickTreeRowMenuItem,
  saveNodeValue,
  readDisplayedSessionId,
  getToast,
  waitForEditorText,
  getStatusLine,
  runPaletteCommand,
} from './support/workbench.ts';

describeWithPrerequisites(['chromium'], 'a local ensemble', () => {
  let app: WebAppProcess;
  let opened: AppPage;

  captureScreenshotOnFailure(() => opened?.page);
  beforeAll(async () => {
    // Nothing listens on port 1. Passing an address keeps the app from creating a local ensemble on its first run.
    app = await startWebApp('127.0.0.1:1');
    opened = await openAppPage(app.url);
    await opened.page.getByRole('tab', { name: '127.0.0.1:1', selected: true }).waitFor();
    await goToStartPage(opened.page);
  });
  afterAll(async () => {
    await closeAppPages();
    await app?.stop();
  });

  test('names the standard port that is in use, and creates nothing', async ({ skip }) => {
    const { page } = opened;
    const occupant = createServer();
    onTestFinished(() => void occupant.close());
    const isListening = await new Promise<boolean>((resolve) =>
      occupant.once('error', () => resolve(false)).listen(2181, '127.0.0.1', () => resolve(true)),
    );
    skip(!isListening, 'another program uses port 2181');
    await page.getByRole('button', { name: 'Start on ports 2181–2183' }).click();
    const alert = localServersSection(page).getByRole('alert');
    await alert.getByText('Port 2181 is in use by another program').waitFor();
    await alert.getByRole('button', { name: 'Start on free ports' }).waitFor();
    expect(await (await app.api()).call('localEnsemble.list', {})).toEqual([]);
  });

  test('starts three servers, elects a leader and opens a connection with one click', async () => {
    const { page } = opened;
    await localServersSection(page).getByText('No local servers yet.').waitFor();
    await captureScreenshotVariants(app, page, 'lab-empty');
    await page.getByRole('button', { name: 'Start local ensemble' }).click();
    await captureScreenshot(page, 'lab-making');
    await ensembleItem(page).waitFor();
    await captureScreenshot(page, 'lab-starting');
    await waitUntilConnected(page);
    await page.getByRole('tab', { name: 'Local ensemble', selected: true }).waitFor();
    await navigateToNode(page, '/readme');
    await waitForEditorText(page, '/readme', /./);
    await goToStartPage(page);
    for (const id of [1, 2, 3])
      await serverItem(page, id)
        .getByText(/^(leader|follower)$/)
        .waitFor();
    expect(await ensembleItem(page).getByText('leader', { exact: true }).count()).toBe(1);
    await ensembleItem(page).getByText('Running', { exact: true }).waitFor();
    await captureScreenshotVariants(app, page, 'lab-ensemble');
    expect(await findLowContrastTexts(page)).toEqual([]);
    expect(await findAxeViolations(page)).toEqual([]);
  });

  test('stops polling the roles when the start page is hidden', async () => {
    const { page } = opened;
    const devTools = await page.context().newCDPSession(page);
    const watchCalls: string[] = [];
    devTools.on('Network.webSocketFrameSent', ({ response }) => {
      const frame = Buffer.from(response.payloadData, 'base64').toString('latin1');
      // MessagePack encodes false as 0xc2.
      if (frame.includes('localEnsemble.watch')) watchCalls.push(frame.includes('on\xc2') ? 'off' : 'on');
    });
    await devTools.send('Network.enable');
    await page.getByRole('tab', { name: 'Local ensemble' }).click();
    await retryUntilPasses(() => expect(watchCalls).toEqual(['off']));
    await goToStartPage(page);
    await retryUntilPasses(() => expect(watchCalls).toEqual(['off', 'on']));
    await devTools.detach();
  });

  test('keeps the session and accepts a write after its leader is killed from the start page', async () => {
    const { page } = opened;
    await page.getByRole('tab', { name: 'Local ensemble' }).click();
    const session = await readDisplayedSessionId(page);
    await goToStartPage(page);
    const [leader = 0] = await findServersWithRole(page, 'leader');
    await clickServerAction(page, leader, 'Kill (kill -9)');
    await serverItem(page, leader).getByText('killed', { exact: true }).waitFor();
    await captureScreenshot(page, 'lab-killed');
    await retryUntilPasses(async () =>
      expect((await findServersWithRole(page, 'leader')).filter((id) => id !== leader)).toHaveLength(1),
    );
    await page.getByRole('tab', { name: 'Local ensemble' }).click();
    await waitUntilConnected(page);
    await writeReadme(page, 'written after the election');
    expect(await readDisplayedSessionId(page)).toBe(session);
    await goToStartPage(page);
    await clickServerAction(page, leader, 'Start');
    await serverItem(page, leader).getByText('follower', { exact: true }).waitFor();
  });

  test('shows the end of the log of a server that fails to start, while the other servers keep running', async () => {
    const { page } = opened;
    await goToStartPage(page);
    const [id = 0] = await findServersWithRole(page, 'follower');
    await clickServerAction(page, id, 'Stop');
    await serverItem(page, id).getByText('stopped', { exact: true }).waitFor();
    const [name = ''] = readdirSync(join(app.home, 'servers'));
    const file = join(app.home, 'servers', name, `server-${id}`, 'zoo.cfg');
    const before = readFileSync(file, 'utf8');
    writeFileSync(file, `${before}initLimit=none\n`);
    await clickServerAction(page, id, 'Start');
    await serverItem(page, id).getByRole('alert').getByText('initLimit=none').waitFor();
    await captureScreenshotVariants(app, page, 'lab-failed');
    await ensembleItem(page).getByText('Running', { exact: true }).waitFor();
    writeFileSync(file, before);
    await clickServerAction(page, id, 'Start');
    await serverItem(page, id).getByText('follower', { exact: true }).waitFor();
  });

  test('lets the user kill servers from the Cluster view, which shows the new leader and the loss of quorum', async () => {
    const { page } = opened;
    await page.getByRole('tab', { name: 'Local ensemble' }).click();
    const area = await openClusterView(page);
    await area.getByText('3 of 3 servers online').waitFor();
    const ports = await readPortsFromClusterView(page);
    const findLeaderPorts = async (): Promise<number[]> => {
      const texts = await Promise.all(
        ports.map((port) =>
          getClusterServerRow(page, `127.0.0.1:${port}`)
            .and(page.locator(':not(.stale)'))
            .getByRole('cell')
            .nth(1)
            .allTextContents(),
        ),
      );
      return ports.filter((_port, index) => texts[index]?.[0]?.trim() === 'Leader');
    };
    const [oldLeaderPort = 0] = await retryUntilPasses(async () => {
      const now = await findLeaderPorts();
      expect(now).toHaveLength(1);
      return now;
    });
    const session = await readDisplayedSessionId(page);
    await captureScreenshotVariants(app, page, 'lab-cluster-before');
    await getClusterServerRow(page, `127.0.0.1:${oldLeaderPort}`)
      .getByRole('button', { name: /^Actions for server/ })
      .click();
    await captureScreenshot(page, 'lab-cluster-menu');
    await page.getByRole('menuitem', { name: 'Kill (kill -9)' }).click();
    await captureScreenshot(page, 'lab-cluster-during');
    await area.getByText('2 of 3 servers online').waitFor();
    await captureScreenshot(page, 'lab-cluster-during-2');
    await retryUntilPasses(async () => {
      const now = await findLeaderPorts();
      expect(now).toHaveLength(1);
      expect(now).not.toContain(oldLeaderPort);
    });
    await captureScreenshotVariants(app, page, 'lab-cluster-after');
    // "Leader (last known)" widens the table. The epoch shows the election, so other columns are omitted before it.
    const members = area.getByRole('region', { name: 'Members' });
    await members.getByRole('columnheader', { name: 'Epoch' }).waitFor();
    expect(await members.getByRole('columnheader', { name: 'Watches' }).count()).toBe(0);
    await waitUntilConnected(page);
    await writeReadme(page, 'written after the second election');
    const [toastBox, treeBox] = await Promise.all([
      getToast(page, 'Saved /readme').last().boundingBox(),
      page.getByRole('tree').boundingBox(),
    ]);
    if (toastBox === null || treeBox === null) throw new TypeError('the notification or the tree is gone');
    // The notification must not cover the tree.
    expect(toastBox.x).toBeGreaterThan(treeBox.x + treeBox.width);
    await openClusterView(page);
    expect(await readDisplayedSessionId(page)).toBe(session);
    const [newLeaderPort = 0] = await findLeaderPorts();
    await getClusterServerRow(page, `127.0.0.1:${newLeaderPort}`)
      .getByRole('button', { name: /^Actions for server/ })
      .click();
    await page.getByRole('menuitem', { name: 'Kill (kill -9)' }).click();
    await retryUntilPasses(async () => expect(await findLeaderPorts()).toEqual([]));
    const last = ports.find((port) => port !== oldLeaderPort && port !== newLeaderPort) ?? 0;
    await getClusterServerRow(page, `127.0.0.1:${last}`)
      .getByText('The server is running but has not joined the quorum')
      .waitFor();
    await getClusterServerRow(page, `127.0.0.1:${newLeaderPort}`).getByText('You killed this server.').waitFor();
    await area.getByText('No quorum').waitFor();
    await captureScreenshotVariants(app, page, 'lab-cluster-no-quorum');
    await getClusterServerRow(page, `127.0.0.1:${newLeaderPort}`).getByRole('button', { name: 'Start' }).click();
    await area.getByText('2 of 3 servers online').waitFor();
    await getClusterServerRow(page, `127.0.0.1:${newLeaderPort}`).locator('.name:focus').waitFor();
    await waitUntilConnected(page);
    const names = getStatusLine(page).locator('.server .name');
    expect(await names.allTextContents()).toEqual(['Server 1', 'Server 2', 'Server 3']);

    await area
      .getByRole('button', { name: /^Server \d killed/ })
      .first()
      .click();
    const report = area.getByRole('region', { name: /: Server \d killed/ });
    await retryUntilPasses(async () => {
      const { y, height } = (await report.boundingBox())!;
      const view = (await area.boundingBox())!;
      expect(y + Math.min(height, view.height)).toBeLessThan(view.y + view.height + 1);
    });
  });

  test('runs alongside a second one, and keeps its data when it is stopped and started', async () => {
    const { page } = opened;
    await goToStartPage(page);
    // The "Start local ensemble" button is hidden once an ensemble exists, so that the user does not create a second
    // one by accident.
    expect(await page.getByRole('button', { name: 'Start local ensemble' }).count()).toBe(0);
    await page.getByRole('tab', { name: 'Local ensemble' }).click();
    await runPaletteCommand(page, 'Start local server');
    await page.getByRole('dialog').getByRole('button', { name: 'Start', exact: true }).click();
    await page.getByRole('tab', { name: 'Local server', selected: true }).waitFor();
    await waitUntilConnected(page);
    await goToStartPage(page);
    await ensembleItem(page, 'Local server').getByText('standalone', { exact: true }).waitFor();
    await captureScreenshotVariants(app, page, 'lab-two');
    await clickEnsembleAction(page, 'Local server', 'Stop…');
    await page.getByRole('alertdialog', { name: 'Stop “Local server”?' }).getByRole('button', { name: 'Stop' }).click();
    await ensembleItem(page, 'Local server').getByRole('status').getByText('Stopped', { exact: true }).waitFor();
    await clickEnsembleAction(page, 'Local ensemble', 'Stop…');
    await page.getByRole('alertdialog').getByRole('button', { name: 'Stop' }).click();
    await ensembleItem(page).getByRole('status').getByText('Stopped', { exact: true }).waitFor();
    expect(findServerPids(app.home)).toEqual([]);
    await captureScreenshotVariants(app, page, 'lab-stopped');
    // Reconnecting must not restart servers that the user has stopped.
    const api = await app.api();
    const { connectionId = '' } =
      (await api.call('connections.list', {})).find(({ name }) => name === 'Local server') ?? {};
    await api.call('connections.reopen', { connectionId });
    expect(findServerPids(app.home)).toEqual([]);
    await page.getByRole('tab', { name: 'Local ensemble' }).click();
    await page.getByRole('note').getByText('This local ensemble is not running.').waitFor();
    await (await openClusterView(page)).locator('.health').getByText('Stopped', { exact: true }).waitFor();
    await page
      .getByRole('table', { name: /^Servers in/ })
      .getByText('You stopped this server.')
      .first()
      .waitFor();
    await captureScreenshotVariants(app, page, 'lab-stopped-open');
    await page.getByRole('note').getByRole('button', { name: 'Start' }).click();
    await waitUntilConnected(page);
    await page.getByText('The local servers are starting.').waitFor({ state: 'detached' });
    expect(findServerPids(app.home)).toHaveLength(3);
    await navigateToNode(page, '/readme');
    await clickTreeRowMenuItem(page, '/readme', 'Refresh F5');
    await waitForEditorText(page, '/readme', 'written after the second election');
  });

  test('cancels a slow start with one click, without showing an error', async () => {
    const { page } = opened;
    await goToStartPage(page);
    await clickEnsembleAction(page, 'Local ensemble', 'Stop…');
    await page.getByRole('alertdialog').getByRole('button', { name: 'Stop' }).click();
    await ensembleItem(page).getByRole('status').getByText('Stopped', { exact: true }).waitFor();
    // Make the start hang: give each server wrong election ports for its peers, so that no leader is elected.
    const files = readdirSync(join(app.home, 'servers'))
      .flatMap((name) => [1, 2, 3].map((id) => join(app.home, 'servers', name, `server-${id}`, 'zoo.cfg')))
      .filter((file) => existsSync(file) && readFileSync(file, 'utf8').includes('server.3='));
    const texts = files.map((file) => readFileSync(file, 'utf8'));
    for (const [index, file] of files.entries()) {
      const peerElectionPorts = new RegExp(`^(server\\.(?!${index + 1}=)\\d=127\\.0\\.0\\.1:\\d+):\\d+`, 'gm');
      writeFileSync(file, (texts[index] ?? '').replace(peerElectionPorts, '$1:1'));
    }
    await clickEnsembleAction(page, 'Local ensemble', 'Start');
    await ensembleItem(page).getByRole('status').getByText('Waiting for a quorum…').waitFor();
    await captureScreenshotVariants(app, page, 'lab-start-long');
    await ensembleItem(page).getByRole('button', { name: 'Cancel startup of Local ensemble' }).click();
    await ensembleItem(page).getByRole('status').getByText('Stopped', { exact: true }).waitFor();
    for (const container of [localServersSection(page), page.getByRole('list', { name: 'Notifications' })])
      expect(await container.getByRole('alert').count()).toBe(0);
    expect(findServerPids(app.home)).toEqual([]);
    for (const [index, file] of files.entries()) writeFileSync(file, texts[index] ?? '');
  });

  test('is deleted with its files after the user types its name', async () => {
    const { page } = opened;
    await goToStartPage(page);
    await clickEnsembleAction(page, 'Local ensemble', 'Delete…');
    const dialog = page.getByRole('dialog', { name: 'Delete “Local ensemble”?' });
    const confirm = dialog.getByRole('button', { name: 'Delete', exact: true });
    await dialog.getByLabel('Type Local ensemble to confirm').fill('Local ensembl');
    expect(await confirm.isDisabled()).toBe(true);
    await dialog.getByLabel('Type Local ensemble to confirm').fill('Local ensemble');
    await captureScreenshotVariants(app, page, 'lab-delete');
    await confirm.click();
    await getToast(page, 'Deleted “Local ensemble”').waitFor();
    await ensembleItem(page).waitFor({ state: 'detached' });
    await page.getByRole('tab', { name: 'Local ensemble' }).waitFor({ state: 'detached' });
    expect(findServerPids(app.home)).toEqual([]);
    expect(readdirSync(join(app.home, 'servers'))).toHaveLength(1);
  });

  test('shows its controls and errors in Chinese and in the dark theme', async () => {
    const { page } = opened;
    await startAnotherEnsemble(page, 3);
    await waitUntilConnected(page);
    await goToStartPage(page);
    for (const id of [1, 2, 3])
      await serverItem(page, id)
        .getByText(/^(leader|follower)$/)
        .waitFor();
    const api = await app.api();
    await api.call('settings.set', { theme: 'dark', language: 'zh-CN' });
    await page.getByRole('heading', { name: '本地服务器' }).waitFor();
    await page.getByRole('tab', { name: '本地集群' }).waitFor();
    await page.getByRole('button', { name: '新建本地集群…' }).waitFor();
    await captureScreenshot(page, 'lab-zh-dark');
    expect(await findLowContrastTexts(page)).toEqual([]);
    await page.getByRole('button', { name: '“本地集群”的操作' }).click();
    await page.getByRole('menuitem', { name: '删除…' }).waitFor();
    await captureScreenshot(page, 'lab-zh-dark-menu');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: '新建本地集群…' }).click();
    await page.getByRole('dialog').getByRole('radio', { name: '1', exact: true }).first().click();
    await page.getByRole('dialog').getByRole('button', { name: '启动', exact: true }).click();
    await page.getByRole('status').getByText('已连接', { exact: true }).waitFor();
    const created = (await api.call('localEnsemble.list', {})).find(({ name }) => name === '本地服务器 2');
    // Kill the ensemble's only server from outside the app.
    process.kill(created?.servers[0]?.pid ?? 0, 'SIGKILL');
    await page.getByText('本地服务器发生故障').waitFor();
    await page.getByRole('button', { name: '起始页' }).click();
    await page
      .getByRole('listitem', { name: '本地服务器 2', exact: true })
      .getByRole('alert')
      .getByText('服务器 1 被信号 SIGKILL 终止')
      .waitFor();
    await captureScreenshot(page, 'lab-zh-failed');
    await api.call('localEnsemble.remove', { ensembleId: created?.ensembleId ?? '', typedName: '本地服务器 2' });
    await api.call('settings.set', { theme: 'light', language: 'en' });
  });

  test('pauses, resumes and restarts a server, and shows its log and configuration', async () => {
    const { page } = opened;
    await goToStartPage(page);
    const [id = 0] = await findServersWithRole(page, 'follower');
    await clickServerAction(page, id, 'Pause (SIGSTOP)');
    await serverItem(page, id).getByText('paused', { exact: true }).waitFor();
    await captureScreenshotVariants(app, page, 'lab-paused');
    await clickServerAction(page, id, 'Resume (SIGCONT)');
    await serverItem(page, id).getByText('follower', { exact: true }).waitFor();
    await clickServerAction(page, id, 'Show log and configuration');
    const dialog = page.getByRole('dialog', { name: `Server ${id} of “Local ensemble”` });
    await dialog.getByText('serving on').waitFor();
    await captureScreenshotVariants(app, page, 'lab-log');
    await dialog.getByRole('tab', { name: 'Configuration' }).click();
    await dialog.getByText(`server.${id}=127.0.0.1`).waitFor();
    await captureScreenshot(page, 'lab-config');
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    const before = findServerPids(app.home);
    await clickServerAction(page, id, 'Restart');
    await retryUntilPasses(() =>
      expect(findServerPids(app.home).filter((pid) => !before.includes(pid))).toHaveLength(1),
    );
    await serverItem(page, id).getByText('follower', { exact: true }).waitFor();
  });

  test('reports a port in use before creating anything, and shows that it is set to outlive the app', async () => {
    const { page } = opened;
    const [usedPort = 0] = await readPortsFromStartPage(page);
    await page.getByRole('button', { name: 'New local ensemble…' }).click();
    const dialog = page.getByRole('dialog', { name: 'New local ensemble' });
    await captureScreenshotVariants(app, page, 'lab-options');
    await dialog.getByLabel('Name').fill('mine');
    await dialog.getByRole('radiogroup', { name: 'Voting members' }).getByRole('radio', { name: '1' }).click();
    await dialog.getByLabel('Client port of the first server').fill(String(usedPort));
    await dialog.getByRole('radio', { name: 'Keep servers running' }).click();
    await dialog.getByRole('button', { name: 'Start', exact: true }).click();
    await dialog.getByRole('alert').getByText(`Port ${usedPort} is in use`).waitFor();
    await captureScreenshotVariants(app, page, 'lab-options-port');
    expect(await findLowContrastTexts(page)).toEqual([]);
    expect(await findAxeViolations(page)).toEqual([]);
    await dialog.getByLabel('Client port of the first server').fill('');
    await dialog.getByRole('button', { name: 'Start', exact: true }).click();
    await page.getByRole('tab', { name: 'mine', selected: true }).waitFor();
    await waitUntilConnected(page);
    await goToStartPage(page);
    await ensembleItem(page, 'mine').getByText('keeps running after Zooscope exits').waitFor();
    await ensembleItem(page).getByText('stops when Zooscope exits').waitFor();
    await captureScreenshotVariants(app, page, 'lab-stays');
  });

  test('lets the user select the engine, and reports the path at which Apache ZooKeeper was not found', async () => {
    const { page } = opened;
    await clickEnsembleAction(page, 'Local server', 'Change engine…');
    const dialog = page.getByRole('dialog', { name: 'Engine for “Local server”' });
    await dialog.getByRole('radio', { name: 'Apache ZooKeeper' }).click();
    await dialog.getByLabel('Apache ZooKeeper directory').fill('/nowhere');
    await dialog.getByText('Apache ZooKeeper was not found').waitFor();
    await dialog.getByText('/nowhere does not exist').waitFor();
    expect(await dialog.getByRole('button', { name: 'Save' }).isDisabled()).toBe(true);
    await captureScreenshotVariants(app, page, 'lab-engine-missing');
    await dialog.getByLabel('Apache ZooKeeper directory').fill('');
    await dialog.getByText('/nowhere does not exist').waitFor({ state: 'detached' });
    await captureScreenshotVariants(app, page, 'lab-engine');
    await dialog.getByRole('radio', { name: 'Embedded' }).click();
    await dialog.getByRole('button', { name: 'Save' }).click();
    await dialog.waitFor({ state: 'detached' });
  });

  test('keeps running after the app exits if it is set to, and the next app finds it running', async () => {
    expect(findServerPids(app.home)).toHaveLength(4);
    await opened.close();
    expect(await app.end()).toBe(0);
    await retryUntilPasses(() => expect(findServerPids(app.home)).toHaveLength(1));
    const remainingPids = findServerPids(app.home);
    const previousApp = app;
    app = await startWebApp('127.0.0.1:1', {}, previousApp.home);
    opened = await openAppPage(app.url);
    const { page } = opened;
    await page.getByRole('tab', { name: '127.0.0.1:1', selected: true }).waitFor();
    await goToStartPage(page);
    await ensembleItem(page, 'mine').getByRole('status').getByText('Running', { exact: true }).waitFor();
    await ensembleItem(page, 'mine').getByText('standalone').waitFor();
    expect(findServerPids(app.home)).toEqual(remainingPids);
    await captureScreenshotVariants(app, page, 'lab-found');
    await page.getByRole('button', { name: 'Actions for mine', exact: true }).click();
    await page.getByRole('menuitemcheckbox', { name: 'Keep running after exit', checked: true }).click();
    await ensembleItem(page, 'mine').getByText('stops when Zooscope exits').waitFor();
    await ensembleItem(page).getByRole('button', { name: 'Start Local ensemble' }).click();
    await ensembleItem(page).getByRole('status').getByText('Running', { exact: true }).waitFor();
  });

  test('stops with the app unless it is set to keep running', async () => {
    expect(findServerPids(app.home)).toHaveLength(4);
    expect(opened.complaints).toEqual([]);
    expect(await app.end()).toBe(0);
    await retryUntilPasses(() => expect(findServerPids(app.home)).toEqual([]));
  });
});

const goToStartPage = (page: Page): Promise<void> => page.getByRole('button', { name: 'Start page' }).click();
async function startAnotherEnsemble(page: Page, servers: number): Promise<void> {
  await page.getByRole('button', { name: 'New local ensemble…' }).click();
  const dialog = page.getByRole('dialog', { name: 'New local ensemble' });
  await dialog
    .getByRole('radiogroup', { name: 'Voting members' })
    .getByRole('radio', { name: String(servers) })
    .click();
  // The dialog closes before the app connects, so that a failure to connect cannot lead to a second ensemble.
  const connect = await interceptCalls(page, 'connections.open', { holds: true });
  await dialog.getByRole('button', { name: 'Start', exact: true }).click();
  await dialog.waitFor({ state: 'detached' });
  await connect.release();
}
const localServersSection = (page: Page): Locator => page.getByRole('region', { name: 'Local servers' });
const ensembleItem = (page: Page, name = 'Local ensemble'): Locator =>
  localServersSection(page).getByRole('listitem', { name, exact: true });
const serverItem = (page: Page, id: number): Locator =>
  ensembleItem(page)
    .getByRole('listitem')
    .filter({ hasText: `Server ${id}` });

async function findServersWithRole(page: Page, role: string): Promise<number[]> {
  const counts = await Promise.all(
    [1, 2, 3].map((id) => serverItem(page, id).getByText(role, { exact: true }).count()),
  );
  return [1, 2, 3].filter((id) => counts[id - 1] === 1);
}

async function readPortsFromStartPage(page: Page): Promise<number[]> {
  const texts = await ensembleItem(page)
    .getByText(/^:\d{5}$/)
    .allTextContents();
  return texts.map((text) => Number(text.slice(1)));
}

async function readPortsFromClusterView(page: Page): Promise<number[]> {
  const headers = await page
    .getByRole('table', { name: /^Servers in/ })
    .getByRole('rowheader')
    .allTextContents();
  return headers.map((text) => Number(/127\.0\.0\.1:(\d{5})/.exec(text)?.[1]));
}

async function clickServerAction(page: Page, id: number, action: string): Promise<void> {
  await page.getByRole('button', { name: `Actions for server ${id} of Local ensemble` }).click();
  await page.getByRole('menuitem', { name: action, exact: true }).click();
}

async function clickEnsembleAction(page: Page, name: string, action: string): Promise<void> {
  await page.getByRole('button', { name: `Actions for ${name}`, exact: true }).click();
  await page.getByRole('menuitem', { name: action, exact: true }).click();
}

async function writeReadme(page: Page, text: string): Promise<void> {
  await getTreeRow(page, '/readme').click();
  await getZnodeDetailPane(page, '/readme').waitFor();
  await waitForEditorText(page, '/readme', /./);
  await pasteIntoEditor(page, '/readme', text);
  await saveNodeValue(page, '/readme');
}

/** Returns the PIDs of the servers whose data is in the given app directory. */
function findServerPids(home: string): number[] {
  return readdirSync('/proc').flatMap((name) => {
    if (!/^\d+$/.test(name)) return [];
    try {
      const line = readFileSync(join('/proc', name, 'cmdline'), 'utf8');
      return line.includes(join(home, 'servers')) ? [Number(name)] : [];
    } catch {
      // The process has exited in the meantime.
      return [];
    }
  });
}
