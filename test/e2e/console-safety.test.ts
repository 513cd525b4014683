/** Tests that `zooscope sh` and the console panel never alter data silently, and that exit codes are accurate. */

import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { waitUntilConnected } from './support/workbench.ts';

const PROGRAM = join(import.meta.dirname, '../../out/main/cli.js');
const PATTERN = String.raw`^\d+\.\d+$`;

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'safe writes in the console', () => {
  const suite = setUpBrowserSuite();
  const home = mkdtempSync(join(tmpdir(), 'zooscope-sh-'));
  afterAll(() => rmSync(home, { recursive: true }));
  const readValue = async (path: string): Promise<string> => (await suite.other.get(path)).data.toString();

  /** Runs a Bash script in an empty directory. In the script, `zk` runs `zooscope sh HOSTS`. */
  function runBash(script: string, input = '') {
    const cwd = mkdtempSync(join(home, 'work-'));
    const env = { ...process.env, ZOOSCOPE_HOME: home, NODE: process.execPath, PROGRAM };
    const prelude = `zk() { "$NODE" "$PROGRAM" sh ${suite.server.connectString} "$@"; }`;
    return new Promise<{ code: unknown; out: string; err: string; cwd: string }>((resolve) => {
      const child = execFile('bash', ['-c', `${prelude}\n${script}`], { env, cwd }, (error, out, err) =>
        resolve({ code: error?.code ?? 0, out, err, cwd }),
      );
      child.stdin?.on('error', () => undefined).end(input);
    });
  }

  const zkCliScript = (root: string): string =>
    `create ${root} ${PATTERN}\ncreate ${root}/a it's\ncreate ${root}/b x\ncreate ${root}/c don't\n`;

  test('by default, a zkCli script warns about a backslash, and stops where a quote would join lines', async () => {
    const { code, out, err } = await runBash('zk', zkCliScript('/d').replace(PATTERN, String.raw`C:\\dir`));
    expect([code, out]).toEqual([2, 'Created /d\n']);
    expect(err).toMatch(/^Warning: line 1: .*--zkcli.*\nLines 2 to 4 were not run.*--zkcli/);
    expect(await readValue('/d')).toBe(String.raw`C:\dir`);
  });

  test('with --zkcli, the script stores what zkCli stores', async () => {
    const result = await runBash('zk --zkcli && zk --zkcli set /z/b @home', zkCliScript('/z'));
    expect(result).toMatchObject({ code: 0, err: '' });
    const values = await Promise.all(['/z', '/z/a', '/z/b', '/z/c'].map(readValue));
    expect(values).toEqual([PATTERN, "it's", '@home', "don't"]);
  });

  test('when a file cannot grow, get -o fails and the old file survives', async () => {
    await runBash('zk', 'create /large\nfill /large x 500000');
    const script = 'echo old > a; echo old > b; ln b c; ulimit -f 100; zk -k -c "get -o a /large" -c "get -o b /large"';
    const { code, err, cwd } = await runBash(script);
    expect([code, err.match(/EFBIG/g)?.length]).toEqual([1, 2]);
    expect(readdirSync(cwd).map((name) => readFileSync(join(cwd, name), 'utf8'))).toEqual(['old\n', 'old\n', 'old\n']);
  });

  test('get -o /dev/stdout appends to a redirected file', async () => {
    const { out } = await runBash(
      'echo old > a; zk -c "set -p /small x" >&2; zk get -o /dev/stdout /small >> a; cat a',
    );
    expect(out).toBe('old\nx');
  });

  test.runIf(process.platform === 'linux')('an argument that is not UTF-8 is refused', async () => {
    const refused = await runBash(String.raw`zk create /gbk $'\xb6\xa9\xb5\xa5'`);
    expect(refused).toMatchObject({ code: 2, out: '', err: expect.stringContaining('not valid UTF-8') });
    expect(await runBash('zk create /replacement \ufffd')).toMatchObject({ code: 0, err: '' });
  });

  test('credentials that the server rejects are not reported as a possible write', async () => {
    const { code, err } = await runBash('zk --auth sasl:bob:pw ls /');
    expect(code).not.toBe(0);
    expect(err).not.toContain('write');
  });

  test('the panel rejects a zkCli line that would lose a backslash, and "quoting zkcli" stores it unchanged', async () => {
    const { page, app } = await suite.open();
    await waitUntilConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+Y');
    const input = page.getByRole('textbox', { name: 'Command', exact: true });
    await input.fill(`create /panel ${PATTERN}`);
    await input.press('Enter');
    await page.getByText('escapes nothing and would be lost').waitFor();
    await page.locator('.prompt .directory').waitFor();
    await input.fill(`quoting zkcli\ncreate /panel ${PATTERN}\ncreate /panel/a it's`);
    await input.press('Enter');
    await page.getByRole('link', { name: '/panel/a' }).waitFor();
    expect([await readValue('/panel'), await readValue('/panel/a')]).toEqual([PATTERN, "it's"]);
    await captureScreenshotVariants(app, page, 'console-zkcli');
  });

  test('the shortcut moves the focus from a value to the console, even if the console is already open', async () => {
    const { page } = await suite.open();
    await waitUntilConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+Y');
    const input = page.getByRole('textbox', { name: 'Command', exact: true });
    await input.fill('create /shortcut value');
    await input.press('Enter');
    await page.getByRole('link', { name: '/shortcut' }).click();
    await page.locator('.node-view .monaco-editor').getByText('value').click();
    await page.keyboard.press('ControlOrMeta+Shift+Y');
    await page.keyboard.type('pwd');
    expect(await input.inputValue()).toBe('pwd');
  });
});
