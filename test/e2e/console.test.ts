/** The console as people meet it: `zooscope sh` in pipes and at a terminal, and the panel in the browser. On an Apache server. */

import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { CONSOLE_LINES_MAX } from '../../src/features/console/contract.ts';
import { describeWith } from '../support/requirements.ts';
import { axeFindings } from './support/accessible.ts';
import { gallery } from './support/browser.ts';
import { useSuite } from './support/suite.ts';
import { eventually, isConnected, node, panel, paste, saveButton } from './support/workbench.ts';

const PROGRAM = join(import.meta.dirname, '../../out/main/sh-start.cjs');
const AT_TERMINAL = join(import.meta.dirname, '../support/at_terminal.py');

describeWith(['java', 'zookeeper', 'kazoo', 'chromium'], 'the console', () => {
  const suite = useSuite();
  const home = mkdtempSync(join(tmpdir(), 'zooscope-sh-'));
  afterAll(() => rmSync(home, { recursive: true }));

  const run = (command: string, args: readonly string[], input: string | Buffer = '') =>
    new Promise<{ code: unknown; bytes: Buffer; out: string; err: string }>((resolve) => {
      const env = { ...process.env, ZOOSCOPE_HOME: home, TERM: 'xterm', VISUAL: 'sed -i.old s/old/new/' };
      execFile(command, args, { env, encoding: 'buffer' }, (error, bytes, err) =>
        resolve({ code: error?.code ?? 0, bytes, out: bytes.toString(), err: err.toString() }),
      )
        .stdin!.on('error', () => undefined)
        .end(input);
    });
  const sh = (args: readonly string[], input?: string | Buffer) =>
    run(process.execPath, [PROGRAM, 'sh', suite.server.connectString, ...args], input);
  const valueOf = async (path: string): Promise<string> => (await suite.other.get(path)).data.toString();

  test('in a pipe: bytes as they are, results apart from messages, exit codes', async () => {
    const bytes = Buffer.from(Array.from({ length: 300_000 }, (_, at) => at % 256));
    expect(await sh(['create', '-p', '/pipe/bin', '@-'], bytes)).toMatchObject({
      code: 0,
      out: 'Created /pipe/bin\n',
      err: '',
    });
    expect((await sh(['-c', 'get /pipe/bin'])).bytes.equals(bytes)).toBe(true);
    expect(await sh(['-c', 'set /pipe a; get /pipe; get /pipe'])).toMatchObject({ out: 'a\na', err: '' });
    const json = await sh(['--json', '-c', 'get /pipe; get /none']);
    expect([json.code, JSON.parse(json.out), JSON.parse(json.err)]).toMatchObject([
      1,
      { path: '/pipe', data: 'a', stat: { version: 1, mzxid: expect.stringMatching(/^0x/) } },
      { error: 'NoNode' },
    ]);
    expect(await sh(['--read-only', 'set', '/pipe', 'b'])).toMatchObject({ code: 1, out: '' });
    expect(await sh(['-c', 'close; ls /'])).toMatchObject({ code: 3 });
    expect(await sh(['deleteall', '/pipe'])).toMatchObject({
      code: 2,
      out: '',
      err: expect.stringMatching(/Deletes 2 nodes[^]*--yes/),
    });
    const { err } = await sh(['deleteall', '/pipe', '--yes']);
    expect(await sh(['-c', `${/"(undo \w+)"/.exec(err)![1]}; ls /pipe`])).toMatchObject({ code: 0, out: '[bin]\n' });
  });

  test('a damaged cache of compiled code is made anew', async () => {
    const file = join(home, 'console', 'code-cache');
    await sh(['pwd']);
    const damaged = readFileSync(file).fill(7, 1_000, 50_000);
    writeFileSync(file, damaged);
    expect(await sh(['pwd'])).toMatchObject({ code: 0, out: '/\n', err: '' });
    expect(readFileSync(file).equals(damaged)).toBe(false);
  });

  test('a script ends at its first failure, unless it is to go on', async () => {
    const script = Buffer.from('\ufeff# set up\r\nset -p /script "两\r\n行"\r\nget /none\r\necho end', 'utf16le');
    expect(await sh([], script)).toMatchObject({
      code: 1,
      out: 'Created /script\n',
      err: expect.stringContaining('line 4 of standard input'),
    });
    expect(await sh(['-k'], script)).toMatchObject({ code: 1, out: 'end\n' });
    expect(await valueOf('/script')).toBe('两\n行');
    expect(
      (
        await run('bash', [
          '-o',
          'pipefail',
          '-c',
          '"$@" | head -1',
          '-',
          process.execPath,
          PROGRAM,
          'sh',
          suite.server.connectString,
          'loop',
          '0',
          '0',
          'pwd',
        ])
      ).code,
    ).toBe(141);
  });

  test('at a terminal: a question, the editor, Ctrl+C, and a history without passwords', async () => {
    const steps = [
      ['/> ', 'addauth digest ann:hunter2'],
      ['session only[^>]*/> ', 'create -p /terminal/name old'],
      ['Created[^>]*/> ', 'edit /terminal/name'],
      ['Version 1[^>]*/> ', 'rmr /terminal'],
      ['y/N', 'n'],
      ['Nothing was written[^>]*/> ', 'tail /'],
      ['Following', '\u0003'],
      ['Cancelled[^>]*/> ', 'cd /none\rset /terminal/name pasted'],
      ['Not run[^>]*/> ', 'quit'],
    ];
    const { code, out } = await run('python3', [
      AT_TERMINAL,
      JSON.stringify(steps),
      process.execPath,
      PROGRAM,
      'sh',
      suite.server.connectString,
    ]);
    expect([code, await valueOf('/terminal/name')], out).toEqual([0, 'new']);
    const typed = join(home, 'console', 'typed');
    const stored = readdirSync(typed)
      .map((name) => readFileSync(join(typed, name), 'utf8'))
      .join('');
    expect([stored.includes('rmr /terminal'), stored.includes('hunter2')]).toEqual([true, false]);
  });

  test('in the window: complete, follow a name, review on production, undo, copy as command', async () => {
    await sh([
      '-c',
      'create -p /config/checkout/features.json {"newCheckout":false,"vouchers":true}; create /config/checkout/db.properties url=jdbc:postgresql://db-01:5432/checkout',
    ]);
    const { page, app } = await suite.open(undefined, { environment: 'production', name: 'orders-prod' });
    await isConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+Y');
    const input = page.getByRole('textbox', { name: 'Command', exact: true });
    const log = page.getByRole('log', { name: 'Output of the console' });
    const enter = async (text: string): Promise<void> => {
      await input.fill(text);
      await input.press('Enter');
      await page.locator('.prompt[aria-busy=false]').waitFor();
    };
    await page.locator('.console textarea:focus').waitFor();
    await gallery(app, page, 'console-empty');
    await input.fill('cd /config/ch');
    await input.press('Tab');
    await eventually(async () => expect(await input.inputValue()).toBe('cd /config/checkout'));
    await enter(await input.inputValue());
    await enter('find --value db-01');
    await log.getByRole('link', { name: '/config/checkout/db.properties' }).click();
    await node(page, '/config/checkout/db.properties').waitFor();
    await enter('json_set features.json newCheckout true');
    await page.getByRole('alert').getByText('orders-prod is production. Write? [y/N]').waitFor();
    expect(await log.locator('.removed, .added').allTextContents()).toEqual([
      '-   "newCheckout": false,',
      '+   "newCheckout": true,',
    ]);
    await gallery(app, page, 'console-question');
    expect(await axeFindings(page)).toEqual([]);
    await enter('y');
    await page.locator('.prompt .directory').waitFor();
    expect(await valueOf('/config/checkout/features.json')).toContain('"newCheckout":true');
    await enter('undo --yes; get -o ../outside features.json');
    await log.getByText('in a browser the console reaches only the files in').waitFor();
    expect(await valueOf('/config/checkout/features.json')).toContain('"newCheckout":false');
    await input.fill('get db');
    await page.locator('.mirror', { hasText: 'get db.properties' }).waitFor();
    await gallery(app, page, 'console-failing');

    await enter('loop 5000 0 pwd');
    await page.getByText(/earlier lines are not shown/).waitFor();
    expect(await log.locator('.line').count()).toBeLessThanOrEqual(CONSOLE_LINES_MAX);
    await input.fill('fi');
    await input.press('ArrowUp');
    expect(await input.inputValue()).toBe('find --value db-01');

    await paste(page, '/config/checkout/db.properties', 'two words');
    await saveButton(page, '/config/checkout/db.properties').click();
    await page.getByRole('dialog').getByRole('button', { name: /^Save/ }).click();
    await (await panel(page, 'Feed')).getByRole('button', { name: 'Copy as command' }).click();
    await eventually(async () =>
      expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
        "set /config/checkout/db.properties 'two words'",
      ),
    );
    await gallery(app, page, 'console-copy');
  });
});
