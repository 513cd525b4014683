/** The backend and its child processes on Node for Windows, under Wine. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { Lab } from '../../src/features/local-ensemble/contract.ts';
import { accepts } from '../../src/platform/processes/node-processes.ts';
import { createApi, type Api } from '../../src/app/view/api/api-client.ts';
import { webSocketLink } from '../../src/app/view/api/websocket-link.ts';
import { addressIn } from '../e2e/hosts-support.ts';
import { closePages, openPage, shot } from '../e2e/support/browser.ts';
import { labOptions } from '../support/lab-options.ts';
import { freePort } from '../support/ports.ts';
import { describeWith } from '../support/requirements.ts';
import { enterWeb, linkOptions } from '../support/web-page.ts';
import { startWine, WINDOWS_LAUNCHER, WINDOWS_NODE, WINDOWS_WORK, type Wine } from '../support/wine.ts';
import { until } from './services-app.ts';

const WITHIN_MS = 90_000;

describeWith(['wine'], 'child processes on Node for Windows', () => {
  let wine: Wine;
  beforeAll(async () => {
    wine = await startWine();
  });
  afterAll(() => wine.stop());

  async function serve(): Promise<{ html: string; api: Api; kill: () => Promise<void> }> {
    const args = ['serve', '--port', String(await freePort()), '--connect', `127.0.0.1:${await freePort()}`];
    const app = wine.start([WINDOWS_NODE, WINDOWS_LAUNCHER, ...args]);
    const url = await until('the app prints its address', () => addressIn(app.stdout()), WITHIN_MS);
    const page = await enterWeb(url);
    const api = createApi(webSocketLink(linkOptions(url, () => page)));
    const kill = async (): Promise<void> => {
      api.close();
      await app.kill();
    };
    onTestFinished(kill);
    const response = await fetch(new URL('/', url), { headers: { cookie: page.cookie } });
    return { html: await response.text(), api, kill };
  }

  const isListening = (lab: Lab): Promise<boolean> => accepts(lab.servers[0]!.clientPort);

  test('serve delivers the UI, and only the server that is set to keep running survives a crash', async () => {
    const first = await serve();
    expect(first.html).toContain('<script');
    const kept = await first.api.call('localEnsemble.create', labOptions({ name: 'kept', stays: true }));
    const temporary = await first.api.call('localEnsemble.create', labOptions({ name: 'temporary' }));
    await first.kill();
    await until('the guard ends the other server', async () => !(await isListening(temporary)), WITHIN_MS);
    expect(await isListening(kept)).toBe(true);

    // Wine has no PowerShell, so this also covers a computer whose policy blocks it.
    const { api } = await serve();
    const found = (await api.call('localEnsemble.list', {})).find(({ labId }) => labId === kept.labId);
    expect(found).toMatchObject({ state: 'running', servers: [{ pid: kept.servers[0]!.pid }] });
    expect(await api.call('localEnsemble.stop', { labId: kept.labId })).toMatchObject({ state: 'stopped', failure: null });
    expect(await isListening(kept)).toBe(false);
  });

  describeWith(['chromium'], 'in a browser', () => {
    test('the lab runs three servers, and offers Kill but not Pause', async () => {
      const args = [WINDOWS_NODE, WINDOWS_LAUNCHER, 'serve', '--port', String(await freePort())];
      const app = wine.start(args, { env: { ZOOSCOPE_HOME: `${WINDOWS_WORK}\\first start` } });
      onTestFinished(async () => {
        await closePages();
        await app.kill();
      });
      const { page } = await openPage(
        await until('the app prints its address', () => addressIn(app.stdout()), WITHIN_MS),
      );
      page.setDefaultTimeout(WITHIN_MS);
      for (const name of ['Learn how it works', 'Open the lab'])
        await page.getByRole('button', { name, exact: true }).click();
      await page.getByRole('heading', { name: '3 of 3 servers serve' }).waitFor();
      await shot(page, 'windows-lab');
      const card = page.getByRole('group', { name: 'Server 1' });
      expect(await card.getByRole('button', { name: 'Pause' }).count()).toBe(0);
      await card.getByRole('button', { name: 'Kill' }).click();
      await page.getByRole('heading', { name: '2 of 3 servers serve' }).waitFor();
    });
  });

  test('a lab script starts a batch file from PATH with its exact arguments, and cannot pause', async () => {
    const tools = `${WINDOWS_WORK}\\my tools`;
    const write = (file: string, text: string): void => writeFileSync(wine.hostPath(file), text);
    mkdirSync(wine.hostPath(tools));
    write(`${tools}\\record.cmd`, '@node "%~dp0record.cjs" %*\r\n');
    write(`${tools}\\record.cjs`, 'require("fs").writeFileSync("args.json", JSON.stringify(process.argv.slice(2)))');
    const args = ['test', 'a b', '中文', 'a&b|c>d', '(x^y)', '', 'k=v,w', 'say "a"', 'D:\\a b\\'];
    const script = ['servers 2', `exec record ${args.map((arg) => `'${arg}'`).join(' ')}`, 'pause 1'];
    write(`${WINDOWS_WORK}\\test.lab`, script.join('\r\n'));

    const { code, stdout, stderr } = await wine.zooscope(['lab', 'run', 'test.lab'], {
      env: { WINEPATH: `${tools};C:\\nodejs` },
    });
    expect(stdout + stderr).toContain('Windows cannot pause a process: use cut 1 and heal 1');
    expect(stdout + stderr).not.toContain('is paused');
    expect(code).toBe(1);
    expect(JSON.parse(readFileSync(wine.hostPath(`${WINDOWS_WORK}\\args.json`), 'utf8'))).toEqual(args);
  });
});
