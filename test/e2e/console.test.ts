/**
 * Tests the console against an Apache server: `zooscope sh` in pipes and in a terminal, and the panel in the browser.
 */

import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { MAX_CONSOLE_LINES } from '../../src/features/console/contract.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  retryUntilPasses,
  waitUntilConnected,
  getZnodeDetailPane,
  openBottomPanel,
  pasteIntoEditor,
  getSaveButton,
} from './support/workbench.ts';

const PROGRAM = join(import.meta.dirname, '../../out/main/cli.js');
const TERMINAL_DRIVER = join(import.meta.dirname, '../support/at_terminal.py');

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'the console', () => {
  const suite = setUpBrowserSuite();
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
  const readValue = async (path: string): Promise<string> => (await suite.other.get(path)).data.toString();

  test('a script stops at a quote that it would lose, and keeps quoted words and JSON', async () => {
    await sh(['create', '/quotes', 'old']);
    const lost = await sh([], 'set /quotes user="app"\n');
    expect(lost).toMatchObject({ code: 2, err: expect.stringContaining('Line 1 was not run') });
    const joined = await sh([], "ls /\nset /quotes it's\ncreate /quotes/a don't\n");
    expect(joined).toMatchObject({ code: 2, err: expect.stringContaining('Lines 2 to 3 were not run') });
    expect(await readValue('/quotes')).toBe('old');

    const values = [`'user="app"'`, '{"a": "b c"}', `'it'\\''s'`, `"two\nlines"`, `$'a\\tb'`, `'it'"'"'s'`];
    const lines = values.map((value) => `set /quotes ${value}\nget /quotes\n`);
    const rest = `deleteall --name='q*' /quotes\nquoting shell\nset /quotes user="app"\nget /quotes`;
    expect(await sh(['--yes'], lines.join('') + rest)).toMatchObject({
      code: 0,
      out: `user="app"\n{"a": "b c"}\nit's\ntwo\nlines\na\tb\nit's\nuser=app`,
    });
  });

  test('-c says how many lines did not run after an error', async () => {
    expect((await sh(['-c', 'ls /none', '-c', 'ls /\n\nls /'])).err).toContain('did not run 2 later lines');
    expect((await sh(['-c', 'ls /', '-c', 'ls /none'])).err).toBe('Node does not exist: /none\n');
  });

  test.each(['ls', 'lens'])('%s names a missing chroot', async (command) => {
    const result = await run(process.execPath, [PROGRAM, command, `${suite.server.connectString}/east`, '/']);
    expect(result).toMatchObject({ code: 1, err: expect.stringContaining('chroot /east does not exist') });
  });

  test('a watch on an unreadable znode warns that it reports no changes', async () => {
    await sh(['create', '/unreadable', 'x', 'world:anyone:wa']);
    expect((await sh(['addWatch', '/unreadable'])).err).toContain('changes to that znode are not reported');
    expect((await sh(['-c', 'addWatch /; addWatch /none'])).err).toBe('');
  });

  test('the panel keeps its directory and quoting when the link drops, and says that its session has ended', async () => {
    await sh(['-c', 'create /m1; create -p /drop/m1']);
    const { page, app } = await suite.open();
    await waitUntilConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+Y');
    const input = page.getByRole('textbox', { name: 'Command', exact: true });
    const submitCommand = async (text: string): Promise<void> => {
      await input.fill(text);
      await input.press('Enter');
      await page.locator('.prompt[aria-busy=false]').waitFor();
    };
    await submitCommand('cd /drop; quoting zkcli');

    // The page's next message closes its link.
    await page.evaluate(`{
      const { send } = WebSocket.prototype;
      WebSocket.prototype.send = function () {
        WebSocket.prototype.send = send;
        this.close();
      };
    }`);
    await input.press('Tab');
    await page.getByText('the console’s session has ended').waitFor();
    await retryUntilPasses(async () => {
      await submitCommand('set m1 user="app"');
      expect(await readValue('/drop/m1')).toBe('user="app"');
    });
    await captureScreenshotVariants(app, page, 'console-link-lost');

    await submitCommand('delete m1');
    expect((await sh(['-c', 'ls /drop; ls /m1'])).out).toBe('[]\n[]\n');
    expect(await page.getByText('the console’s session has ended').count()).toBe(1);
  });

  test('in a pipe, passes bytes unchanged, separates stdout from stderr, and sets exit codes', async () => {
    const bytes = Buffer.from(Array.from({ length: 300_000 }, (_, index) => index % 256));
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
      err: expect.stringMatching(/will delete 2 znodes[^]*--yes/),
    });
    const { err } = await sh(['deleteall', '/pipe', '--yes']);
    expect(await sh(['-c', `${/"(undo \w+)"/.exec(err)![1]}; ls /pipe`])).toMatchObject({ code: 0, out: '[bin]\n' });
  });

  test('keeps a code cache for the next call', async () => {
    await sh(['pwd']);
    expect(readFileSync(join(home, 'console', 'code-cache')).length).toBeGreaterThan(500_000);
  });

  test('stops a script at its first failure unless -k is given', async () => {
    const script = Buffer.from('\ufeff# set up\r\nset -p /script "两\r\n行"\r\nget /none\r\necho end', 'utf16le');
    expect(await sh([], script)).toMatchObject({
      code: 1,
      out: 'Created /script\n',
      err: expect.stringContaining('line 4 of standard input'),
    });
    expect(await sh(['-k'], script)).toMatchObject({ code: 1, out: 'end\n' });
    expect(await readValue('/script')).toBe('两\n行');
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

  test('in a terminal, supports prompts, the editor and Ctrl+C, and keeps passwords out of the history', async () => {
    const steps = [
      ['/> ', 'addauth digest ann:hunter2'],
      ['only to the console.s session[^>]*/> ', 'create -p /terminal/name old'],
      ['Created[^>]*/> ', 'edit /terminal/name'],
      ['Saved as version 1[^>]*/> ', 'rmr /terminal'],
      ['y/N', 'n'],
      ['Nothing was written[^>]*/> ', 'tail /'],
      ['Watching /', '\u0003'],
      ['Cancelled[^>]*/> ', 'cd /none\rset /terminal/name pasted'],
      ['were not run[^>]*/> ', 'quit'],
    ];
    const { code, out } = await run('python3', [
      TERMINAL_DRIVER,
      JSON.stringify(steps),
      process.execPath,
      PROGRAM,
      'sh',
      suite.server.connectString,
    ]);
    expect([code, await readValue('/terminal/name')], out).toEqual([0, 'new']);
    const historyDirectory = join(home, 'console', 'typed');
    const stored = readdirSync(historyDirectory)
      .map((name) => readFileSync(join(historyDirectory, name), 'utf8'))
      .join('');
    expect([stored.includes('rmr /terminal'), stored.includes('hunter2')]).toEqual([true, false]);
  });

  test('in the UI, completes paths, links to znodes, confirms production writes, undoes, and copies a command', async () => {
    await sh([
      '-c',
      'create -p /config/checkout/features.json {"newCheckout":false,"vouchers":true}; create /config/checkout/db.properties url=jdbc:postgresql://db-01:5432/checkout',
    ]);
    const { page, app } = await suite.open(undefined, { environment: 'production', name: 'orders-prod' });
    await waitUntilConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+Y');
    const input = page.getByRole('textbox', { name: 'Command', exact: true });
    const log = page.getByRole('log', { name: 'Console output' });
    const submitCommand = async (text: string): Promise<void> => {
      await input.fill(text);
      await input.press('Enter');
      await page.locator('.prompt[aria-busy=false]').waitFor();
    };
    await page.locator('.console textarea:focus').waitFor();
    await captureScreenshotVariants(app, page, 'console-empty');
    await input.fill('cd /config/ch');
    await input.press('Tab');
    await retryUntilPasses(async () => expect(await input.inputValue()).toBe('cd /config/checkout'));
    await submitCommand(await input.inputValue());
    await submitCommand('find --value db-01');
    await log.getByRole('link', { name: '/config/checkout/db.properties' }).click();
    await getZnodeDetailPane(page, '/config/checkout/db.properties').waitFor();
    await submitCommand('json_set features.json newCheckout true');
    await page.getByRole('alert').getByText('orders-prod is a production ensemble. Apply this change? [y/N]').waitFor();
    expect(await log.locator('.removed, .added').allTextContents()).toEqual([
      '-   "newCheckout": false,',
      '+   "newCheckout": true,',
    ]);
    await captureScreenshotVariants(app, page, 'console-question');
    expect(await findAxeViolations(page)).toEqual([]);
    await submitCommand('y');
    await page.locator('.prompt .directory').waitFor();
    expect(await readValue('/config/checkout/features.json')).toContain('"newCheckout":true');
    await submitCommand('undo --yes; get -o ../outside features.json');
    await log.getByText('In a browser, the console can access only files in').waitFor();
    expect(await readValue('/config/checkout/features.json')).toContain('"newCheckout":false');
    await input.fill('get db');
    await page.locator('.mirror', { hasText: 'get db.properties' }).waitFor();
    await captureScreenshotVariants(app, page, 'console-failing');

    await submitCommand('loop 5000 0 pwd');
    await page.getByText(/earlier lines are not shown/).waitFor();
    expect(await log.locator('.line').count()).toBeLessThanOrEqual(MAX_CONSOLE_LINES);
    await input.fill('fi');
    await input.press('ArrowUp');
    expect(await input.inputValue()).toBe('find --value db-01');

    await pasteIntoEditor(page, '/config/checkout/db.properties', 'two words');
    await getSaveButton(page, '/config/checkout/db.properties').click();
    await page.getByRole('dialog').getByRole('button', { name: /^Save/ }).click();
    const panel = await openBottomPanel(page, 'Watch events');
    await panel.getByRole('button', { name: 'Show filters' }).click();
    await panel.getByRole('button', { name: 'Include' }).click();
    await page.getByRole('menuitemcheckbox', { name: 'Your writes' }).click();
    // The console's write is listed too, below the newer save.
    await panel.getByRole('button', { name: 'Copy as command' }).first().click();
    await retryUntilPasses(async () =>
      expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
        "set /config/checkout/db.properties 'two words'",
      ),
    );
    await captureScreenshotVariants(app, page, 'console-copy');
  });
});
