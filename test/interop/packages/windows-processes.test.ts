/** Tests the backend and its child processes on Node for Windows, under Wine. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { LocalEnsembleStatus } from '#features/local-ensemble/contract.ts';
import { isLoopbackPortOpen } from '#platform/processes/server-process.ts';
import { createBackendApiClient, type BackendApiClient } from '#app/shared/view/api/api-client.ts';
import { createWebSocketLink } from '#app/shared/view/api/websocket-link.ts';
import { parsePrintedUrl } from '../../e2e/cli-process.ts';
import { closeAppPages, openAppPage, captureScreenshot } from '../../e2e/support/browser.ts';
import { getViewSummary } from '../../e2e/support/workbench.ts';
import { createLocalEnsembleOptions } from '../../support/local-ensemble-options.ts';
import { pickFreePort } from '../../support/ports.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { logInToWebHost, createWebSocketLinkOptions } from '../../support/web-page.ts';
import {
  startWine,
  WINDOWS_LAUNCHER_PATH,
  WINDOWS_NODE_PATH,
  WINDOWS_WORK_DIR,
  type WineEnvironment,
} from '../../support/wine.ts';
import { pollUntilValueAvailable } from '../services/app.ts';

const TIMEOUT_MS = 90_000;

describeWithPrerequisites(['wine'], 'child processes on Node for Windows', () => {
  let wine: WineEnvironment;
  beforeAll(async () => {
    wine = await startWine();
  });
  afterAll(() => wine.stop());

  async function serve(): Promise<{ html: string; api: BackendApiClient; kill: () => Promise<void> }> {
    const args = ['serve', '--port', String(await pickFreePort()), '--connect', `127.0.0.1:${await pickFreePort()}`];
    const app = wine.start([WINDOWS_NODE_PATH, WINDOWS_LAUNCHER_PATH, ...args]);
    const url = await pollUntilValueAvailable(
      'the app prints its address',
      () => parsePrintedUrl(app.stdout()),
      TIMEOUT_MS,
    );
    const page = await logInToWebHost(url);
    const api = createBackendApiClient(createWebSocketLink(createWebSocketLinkOptions(url, () => page)));
    const kill = async (): Promise<void> => {
      api.close();
      await app.kill();
    };
    onTestFinished(kill);
    const response = await fetch(new URL('/', url), { headers: { cookie: page.cookie } });
    return { html: await response.text(), api, kill };
  }

  const isListening = (ensemble: LocalEnsembleStatus): Promise<boolean> =>
    isLoopbackPortOpen(ensemble.servers[0]!.clientPort);

  test('serve delivers the UI, and only the server that is set to keep running survives a crash', async () => {
    const first = await serve();
    expect(first.html).toContain('<script');
    const kept = await first.api.call(
      'localEnsemble.create',
      createLocalEnsembleOptions({ name: 'kept', stays: true }),
    );
    const temporary = await first.api.call('localEnsemble.create', createLocalEnsembleOptions({ name: 'temporary' }));
    await first.kill();
    await pollUntilValueAvailable(
      'the guard ends the other server',
      async () => !(await isListening(temporary)),
      TIMEOUT_MS,
    );
    expect(await isListening(kept)).toBe(true);

    // The restarted app must find the running server without PowerShell, because a security policy can block
    // PowerShell. Wine has no PowerShell, so this test covers that case.
    const { api } = await serve();
    const found = (await api.call('localEnsemble.list', {})).find(({ ensembleId }) => ensembleId === kept.ensembleId);
    expect(found).toMatchObject({ state: 'running', servers: [{ pid: kept.servers[0]!.pid }] });
    expect(await api.call('localEnsemble.stop', { ensembleId: kept.ensembleId })).toMatchObject({
      state: 'stopped',
      failure: null,
    });
    expect(await isListening(kept)).toBe(false);
  });

  describeWithPrerequisites(['chromium'], 'in a browser', () => {
    test('the lab runs three servers, and offers Kill but not Pause', async () => {
      const args = [WINDOWS_NODE_PATH, WINDOWS_LAUNCHER_PATH, 'serve', '--port', String(await pickFreePort())];
      const app = wine.start(args, { env: { ZOOSCOPE_HOME: `${WINDOWS_WORK_DIR}\\first start` } });
      onTestFinished(async () => {
        await closeAppPages();
        await app.kill();
      });
      const { page } = await openAppPage(
        await pollUntilValueAvailable('the app prints its address', () => parsePrintedUrl(app.stdout()), TIMEOUT_MS),
      );
      page.setDefaultTimeout(TIMEOUT_MS);
      for (const name of ['Learn how ZooKeeper works', 'Open Lab'])
        await page.getByRole('button', { name, exact: true }).click();
      await getViewSummary(page, '3 of 3 online').waitFor();
      await captureScreenshot(page, 'windows-lab');
      const card = page.getByRole('group', { name: 'Server 1' });
      expect(await card.getByRole('button', { name: 'Pause' }).count()).toBe(0);
      await card.getByRole('button', { name: 'Kill' }).click();
      await getViewSummary(page, '2 of 3 online').waitFor();
    });
  });

  test('a lab script starts a batch file from PATH with its exact arguments, and cannot pause', async () => {
    const tools = `${WINDOWS_WORK_DIR}\\my tools`;
    const write = (file: string, text: string): void => writeFileSync(wine.hostPath(file), text);
    mkdirSync(wine.hostPath(tools));
    write(`${tools}\\record.cmd`, '@node "%~dp0record.cjs" %*\r\n');
    write(`${tools}\\record.cjs`, 'require("fs").writeFileSync("args.json", JSON.stringify(process.argv.slice(2)))');
    const args = ['test', 'a b', '中文', 'a&b|c>d', '(x^y)', '', 'k=v,w', 'say "a"', 'D:\\a b\\'];
    const script = ['servers 2', `exec record ${args.map((arg) => `'${arg}'`).join(' ')}`, 'pause 1'];
    write(`${WINDOWS_WORK_DIR}\\test.lab`, script.join('\r\n'));

    const { code, stdout, stderr } = await wine.zooscope(['lab', 'run', 'test.lab'], {
      env: { WINEPATH: `${tools};C:\\nodejs` },
    });
    expect(stdout + stderr).toContain('cannot pause a process on Windows. Use “cut 1” and “heal 1” instead');
    expect(stdout + stderr).not.toContain('is paused');
    expect(code).toBe(1);
    expect(JSON.parse(readFileSync(wine.hostPath(`${WINDOWS_WORK_DIR}\\args.json`), 'utf8'))).toEqual(args);
  });
});
