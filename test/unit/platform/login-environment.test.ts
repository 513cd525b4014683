/** Tests the environment of an app that is started from Finder or a launcher. macOS is emulated, but the login shell is a real bash. */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { createRestartCommandRunner } from '#features/maintenance/node/command-runner.ts';
import { startImportingLoginEnvironment, waitForLoginEnvironment } from '#platform/processes/login-environment.ts';
import type { LoginEnvironmentOptions } from '#platform/processes/login-shell.ts';
import { runUserFilter } from '#platform/processes/user-filter.ts';
import { runKubectlJson } from '#platform/routes/kubernetes/kubectl.ts';
import { createLocalSshEnvironment, createSshTunnelOpener } from '#platform/routes/ssh/ssh-route.ts';
import { loadSystemCaCertificates } from '#platform/routes/tls/ca-certificates.ts';
import type { RouteSettings } from '#app/shared/service/ports.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';

const FINDER_PATH = '/usr/bin:/bin:/usr/sbin:/sbin';
const FALLBACK_PATH = `${FINDER_PATH}:/opt/homebrew/bin:/usr/local/bin`;

describe.skipIf(process.platform === 'win32')('the environment of the login shell', () => {
  let home: string;
  let env: LoginEnvironmentOptions['env'];
  let warnings: string[];

  beforeEach(() => {
    home = createTemporaryDirectory();
    env = { HOME: home, SHELL: '/bin/bash', PATH: FINDER_PATH };
    warnings = [];
  });
  afterEach(() => removeTemporaryDirectory(home));

  function start(profile: string, options: Partial<LoginEnvironmentOptions> = {}): Promise<void> {
    writeFileSync(join(home, '.bash_profile'), profile);
    const logger = { log: (_level: string, message: string) => void warnings.push(message) };
    startImportingLoginEnvironment({ platform: 'darwin', env, logger, timeoutMs: 15_000, ...options });
    return waitForLoginEnvironment();
  }

  /** Installs a program that is only on the login shell's PATH, then imports that PATH as the app does at startup. */
  function startWithProgram(name: string, script: string): void {
    mkdirSync(join(home, 'brew'));
    writeFileSync(join(home, 'brew', name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    for (const [key, value] of Object.entries({ ...env, TERM: undefined })) vi.stubEnv(key, value);
    for (const key of ['ZOOSCOPE_KUBECTL', 'ZOOSCOPE_SSH']) vi.stubEnv(key, undefined);
    void start('PATH=$HOME/brew:$PATH', { env: process.env });
  }

  test('is read in the background, despite output from startup files, and without relative entries', async () => {
    const done = start('printf "Welcome\\nno newline"; [[ $- == *i* ]] && PATH="/opt/my tools:.:/bin"');
    expect(env['PATH']).toBe(FINDER_PATH);
    await done;
    expect(env['PATH']).toBe('/opt/my tools:/bin:/usr/bin:/usr/sbin:/sbin');
    expect(warnings).toEqual([]);
  });

  test.each([
    ['in a terminal on Linux', 'linux', 'xterm'],
    ['on Windows', 'win32', undefined],
    ['in a terminal on macOS', 'darwin', 'xterm'],
  ])('is not read %s', async (_where, platform, terminal) => {
    env['TERM'] = terminal;
    await start('PATH=/opt/brew', { platform });
    expect(env['PATH']).toBe(FINDER_PATH);
  });

  test.each(['darwin', 'linux'])(
    'gives kubectl, ssh and Kerberos their variables on %s, and no others',
    async (platform) => {
      const wanted = { KUBECONFIG: '/a b:/c', AWS_PROFILE: 'a=b', SSH_AUTH_SOCK: '/agent', KRB5CCNAME: 'KCM:' };
      const all = { ...wanted, NODE_OPTIONS: '--inspect', ZOOSCOPE_HOME: '/elsewhere' };
      env['SSH_AUTH_SOCK'] = '/session-agent';
      const profile = Object.entries(all).map(([name, value]) => `export ${name}='${value}'`);
      await start([...profile, 'PATH=/opt/tools:/bin'].join('\n'), { platform });
      const path = platform === 'linux' ? `/opt/tools:${FINDER_PATH}` : '/opt/tools:/bin:/usr/bin:/usr/sbin:/sbin';
      expect(env).toEqual({ ...wanted, HOME: home, SHELL: '/bin/bash', PATH: path });
    },
  );

  test.each([
    ['', '1'],
    ['PYTHONUTF8=0', '0'],
  ])("reaches the user's commands in full, but not the app (%s)", async (setting, python) => {
    vi.stubEnv('PYTHONUTF8', undefined);
    vi.stubEnv('SHOP_OWN', 'app');
    await start(`export SHOP_KEY=secret SHOP_OWN=profile ${setting}`);
    const { signal } = new AbortController();
    const options = { input: new Uint8Array(), env: {}, cwd: home, timeoutMs: 15_000, maxOutputBytes: 100, signal };
    const { stderr } = await runUserFilter('echo $SHOP_KEY $SHOP_OWN $PYTHONUTF8 >&2', options);
    expect([stderr, env['SHOP_KEY'], process.env['SHOP_KEY']]).toEqual([
      `secret app ${python}\n`,
      undefined,
      undefined,
    ]);
  });

  test("reaches a restart command, without Zooscope's own passwords", async () => {
    await start('export SHOP_KEY=key ZOOSCOPE_PASSPHRASE=a ZOOSCOPE_AUTH_TO=b ZOOSCOPE_SSH_PASSWORD=c');
    const runner = createRestartCommandRunner(join(home, 'restart'));
    await runner.start('t', 'echo $SHOP_KEY$ZOOSCOPE_PASSPHRASE$ZOOSCOPE_AUTH_TO$ZOOSCOPE_SSH_PASSWORD');
    await vi.waitFor(async () => expect((await runner.readStatus('t')).state).toBe('exited'), 30_000);
    expect(await runner.readStatus('t')).toMatchObject({ output: expect.stringMatching(/^key\s*$/) });
  });

  test('does not replace a variable that the app was started with', async () => {
    const own = { KUBECONFIG: '/staging', https_proxy: 'http://own.test' };
    Object.assign(env, own);
    await start('export KUBECONFIG=/production HTTPS_PROXY=http://other.test AWS_PROFILE=shop');
    expect(env).toMatchObject({ ...own, AWS_PROFILE: 'shop' });
    expect(env).not.toHaveProperty('HTTPS_PROXY');
  });

  test('keeps a value of several lines whole, and takes no variable from inside one', async () => {
    await start(`export GOOGLE_CREDENTIALS='{\n}' NOTES='a\nKUBECONFIG=/wrong'`);
    expect([env['GOOGLE_CREDENTIALS'], env['KUBECONFIG']]).toEqual(['{\n}', undefined]);
  });

  test('is awaited before the trusted CAs are read, which happens only once', async () => {
    let hasEnded = false;
    void start('sleep 1').then(() => (hasEnded = true));
    await loadSystemCaCertificates();
    expect(hasEnded).toBe(true);
  });

  test('keeps the SSH agent of the session if the profile starts an empty one', async () => {
    env['SSH_AUTH_SOCK'] = '/session-agent';
    await start('sleep 0.1; export SSH_AUTH_SOCK=$HOME/agent; : > $SSH_AUTH_SOCK');
    expect(env['SSH_AUTH_SOCK']).toBe('/session-agent');
  });

  test('falls back to the directories of Homebrew if a startup file hangs', async () => {
    await start('sleep 600', { timeoutMs: 200 });
    expect(env['PATH']).toBe(FALLBACK_PATH);
    expect(warnings).toEqual([expect.stringContaining('/bin/bash: no response within 200 ms')]);
  });

  test.each([
    ['exits early', '/bin/bash', 'exited with code 3'],
    ['is missing', '/no/such/shell', 'ENOENT'],
  ])('falls back to the directories of Homebrew if the shell %s', async (_what, shell, reason) => {
    env['SHELL'] = shell;
    await start('exit 3');
    expect(env['PATH']).toBe(FALLBACK_PATH);
    expect(warnings).toEqual([expect.stringContaining(reason)]);
  });

  test('is used by a kubectl that is started immediately', async () => {
    startWithProgram('kubectl', `echo '"from Homebrew"'`);
    const access = { context: null, namespace: null, kubeconfig: null };
    expect(await runKubectlJson(access, ['version'], new AbortController().signal)).toBe('from Homebrew');
  });

  test('is passed to an ssh that is started immediately', async () => {
    const record = join(home, 'ssh-path');
    startWithProgram('ssh', `echo "$PATH" >> '${record}'; exit 255`);
    const settings = { name: 'test', access: { ssh: { destination: 'localhost', port: 1 } }, secrets: {} };
    const route = createSshTunnelOpener(createLocalSshEnvironment(home))(settings as RouteSettings);
    await new Promise((resolve) => {
      route.dial({ host: 'localhost', port: 1 }, () => undefined).once('error', resolve);
    });
    route.close();
    expect(existsSync(record)).toBe(true);
    expect(readFileSync(record, 'utf8').split(':')[0]).toBe(join(home, 'brew'));
  });
});
