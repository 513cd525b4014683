/** Tests file names, pipes and SSH prompts on Node for Windows, under Wine. */

import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'vite';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../../support/embedded.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  startWine,
  WINDOWS_LAUNCHER_PATH,
  WINDOWS_NODE_PATH,
  WINDOWS_WORK_DIR,
  type WineEnvironment,
  type WineRunResult,
} from '../../support/wine.ts';

const { raw } = String;
const SUPPORT = join(import.meta.dirname, '../../support');

/** A script that connects a program to pipes, as PowerShell does, and forwards its output. */
const PIPE_SCRIPT = `
const input = process.env.PIPED_INPUT;
const { status, stdout, stderr } = require('child_process').spawnSync(process.execPath, process.argv.slice(1), { input });
process.stdout.write(stdout);
process.stderr.write(stderr);
process.exitCode = status;`;

describeWithPrerequisites(['wine'], 'shells on Windows', () => {
  let wine: WineEnvironment;
  let servers: ServerGroupHandle;
  beforeAll(async () => {
    [wine, servers] = await Promise.all([startWine(), startEmbeddedStandalone()]);
  });
  afterAll(() => Promise.all([wine.stop(), servers.stopAll()]));

  const workFile = (name: string): string => wine.hostPath(`${WINDOWS_WORK_DIR}\\${name}`);
  const runScript = (...lines: string[]): Promise<WineRunResult> =>
    wine.zooscope(['sh', servers.connectString, '--yes'], { input: lines.join('\r\n') });
  const runInPowerShell = (args: readonly string[], input = ''): Promise<WineRunResult> =>
    wine.node(['-e', PIPE_SCRIPT, WINDOWS_LAUNCHER_PATH, ...args], {
      env: { PIPED_INPUT: input, PSModulePath: raw`C:\Users\me\Documents\WindowsPowerShell\Modules` },
    });

  test('the console keeps backslashes in file names, and still reads them as escapes in values', async () => {
    fs.mkdirSync(wine.hostPath(raw`C:\out`));
    fs.writeFileSync(wine.hostPath(raw`C:\out\_16.txt`), '\ufeffx', 'utf16le');
    const result = await runScript(
      raw`create /a D:\\_v`,
      raw`get -o C:\out\_v.txt /a`,
      raw`get -o=\\?\C:\out\.unc /a`,
      raw`create /b @C:\out\_v.txt`,
      raw`cp /b file://C:\out\(1).txt`,
      raw`cp -r /b json://C:\out\#b.jsonl`,
      raw`create /c @C:\out\_16.txt`,
    );
    expect(result).toMatchObject({
      code: 0,
      stderr: expect.stringContaining(raw`@C:\out\_16.txt is encoded as UTF-16`),
    });
    const files = fs.readdirSync(wine.hostPath(raw`C:\out`)).sort();
    expect(files).toEqual(['#b.jsonl', '(1).txt', '.unc', '_16.txt', '_v.txt']);
    expect(fs.readFileSync(wine.hostPath(raw`C:\out\(1).txt`), 'utf8')).toBe(raw`D:\_v`);
  });

  test('the server explains single backslashes in dataDir, and creates no directory', async () => {
    fs.writeFileSync(workFile('zoo.cfg'), 'dataDir=C:\\zk\\data\r\nclientPort=0\r\n');
    const { code, stderr } = await wine.zooscope(['server', 'zoo.cfg']);
    expect([code, stderr]).toEqual([2, expect.stringMatching(/is read as "C:zkdata".*dataDir=C:\/zk\/data/)]);
    expect(fs.existsSync(workFile('zkdata'))).toBe(false);
  });

  test('an export and JSON survive a PowerShell pipe, and a raw value causes a warning', async () => {
    const hosts = servers.connectString;
    await runScript('create -p /应用/配置 数据库😀');
    const exported = await runInPowerShell(['export', hosts, '/应用', '-o', '-']);
    expect(exported.stdout).toMatch(/^[\0-\x7f]+$/);
    expect(exported.stderr).not.toContain('warning');
    const piped = exported.stdout.replaceAll('\n', '\r\n');
    const imported = await runInPowerShell(['import', '-', hosts, '/copy'], piped);
    expect([exported.code, imported.code], exported.stderr + imported.stderr).toEqual([0, 0]);
    const { stdout, stderr } = await runInPowerShell(['sh', hosts, '-c', 'ls --json /copy; get /copy/配置']);
    expect(stdout).toContain(raw`["\u914d\u7f6e"]`);
    expect(stdout.split('\n')[1]).toBe('数据库😀');
    expect(stderr).toContain('PowerShell may corrupt it');
  });

  test('a script whose characters PowerShell 5.1 has replaced is not run', async () => {
    const result = await runInPowerShell(['sh', servers.connectString], 'ls /\r\ncreate /lost ??\r\n');
    expect(result).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining('replaces non-ASCII characters') });
  });

  test('SSH prompts arrive unchanged, and the saved password goes only to the destination', async () => {
    await build({
      configFile: false,
      logLevel: 'error',
      ssr: { noExternal: true },
      build: {
        ssr: join(SUPPORT, 'win32-ssh-client.ts'),
        outDir: workFile('ssh'),
        rollupOptions: { output: { entryFileNames: 'client.mjs' } },
      },
    });
    fs.copyFileSync(join(SUPPORT, 'win32-ssh-mock.cjs'), workFile('mock.cjs'));
    // Imitate a desktop app that is installed in a user folder with a Chinese name. The executable's path has non-ASCII
    // characters, and the executable is not on PATH.
    const app = `${WINDOWS_WORK_DIR}\\程序\\Zooscope.exe`;
    fs.mkdirSync(dirname(wine.hostPath(app)));
    fs.symlinkSync(wine.hostPath(WINDOWS_NODE_PATH), wine.hostPath(app));
    const hostKey =
      "The authenticity of host 'jump (127.0.0.1)' can't be established.\nED25519 key fingerprint is SHA256:abc+/1.\n" +
      'Are you sure you want to continue connecting (yes/no/[fingerprint])?';
    const code = '(ops@target) 验证码 "a" & echo x > written.txt & "%OS%" ^ | !b! --version:';
    const passphrase = raw`Enter passphrase for key 'C:\Users\me/.ssh/id':`;
    const password = "ops@target's password:";
    const hops = { jump: [hostKey, password, passphrase], target: [passphrase, code] };
    const logIn = async (node: string, prompts: typeof hops, log: string) => {
      const env = { MOCK_SSH: JSON.stringify({ ...prompts, log }) };
      const { stdout, stderr } = await wine.node([raw`ssh\client.mjs`, 'mock.cjs', node], { env });
      expect(stderr).toBe('');
      const answers = fs.readFileSync(workFile(log), 'utf8').trim().split('\n');
      return { questions: JSON.parse(stdout) as unknown, answers: answers.map((line) => JSON.parse(line) as unknown) };
    };

    const first = await logIn(WINDOWS_NODE_PATH, hops, 'first.log');
    expect(first.questions).toMatchObject([
      { kind: 'hostKey', text: hostKey, fingerprint: { keyType: 'ED25519', value: 'SHA256:abc+/1' } },
      { kind: 'password', canKeep: false },
      { kind: 'code', text: code },
    ]);
    expect(first.answers).toEqual([
      ['jump', '回答 1'],
      ['jump', '回答 2'],
      ['jump', 'saved'],
      ['target', 'saved'],
      ['target', '回答 3'],
    ]);
    expect(fs.existsSync(workFile('written.txt'))).toBe(false);

    // After a wrong password, the same ssh process prompts again. The app can detect the rejected password only because
    // the second prompt comes from the same pid.
    const second = await logIn(app, { jump: [password, password], target: [password] }, 'second.log');
    expect(second.questions).toMatchObject([{ refused: false }, { refused: true }]);
    expect(second.answers).toEqual([
      ['jump', '回答 1'],
      ['jump', '回答 2'],
      ['target', 'saved'],
    ]);
  });
});
