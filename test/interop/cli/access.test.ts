/**
 * Tests the CLI against a production-like setup: an Apache server that requires TLS with a client certificate and SASL
 * authentication, behind an SSH bastion. The credentials come from options, from a saved connection or from terminal
 * prompts.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import { PROFILE_DEFAULTS, type ProfileDraft } from '#app/connections/contract/connections.ts';
import { openAppSecrets } from '#app/secrets/node/app-secrets.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { createProfilesService } from '#app/connections/service/profiles/profiles-service.ts';
import { CLI_LAUNCHER_PATH, spawnCli } from '../../e2e/cli-process.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { BASTION_KEY_PASSPHRASE, startBastion, type BastionServer } from '../../support/bastion.ts';
import { TestCertificateAuthority, type TestCertificate } from '../../support/certificates.ts';
import { pickFreePort } from '../../support/ports.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { NETTY_FACTORY_CONFIG, createPemStoreConfig, waitForOpenPort } from '../connections/tls-support.ts';

const TERMINAL_SCRIPT = fileURLToPath(new URL('../../support/at_terminal.py', import.meta.url));
const KEY_PASSWORD = 'open sesame';
const SASL_PASSWORD = 'of the orders';
const VAULT_PASSPHRASE = 'for the file';

describeWithPrerequisites(['java', 'zookeeper', 'openssl', 'sshd', 'kazoo'], 'CLI access to a secured ensemble', () => {
  let home: string;
  let ca: TestCertificateAuthority;
  let alice: TestCertificate;
  let group: ServerGroupHandle;
  let bastion: BastionServer;
  let secureAddress = '';
  let options: string[] = [];
  let passwords: Record<string, string> = {};

  beforeAll(async () => {
    home = createTemporaryDirectory();
    ca = new TestCertificateAuthority();
    alice = ca.issue({ subject: '/CN=alice', password: KEY_PASSWORD });
    const server = ca.issue({ subject: '/CN=server', names: 'DNS:localhost,IP:127.0.0.1' });
    const jaas = ca.file(
      'jaas.conf',
      `Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="${SASL_PASSWORD}"; };`,
    );
    const port = await pickFreePort();
    const config = {
      ...NETTY_FACTORY_CONFIG,
      ...createPemStoreConfig(ca, server),
      secureClientPort: String(port),
      'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
    };
    [group, bastion] = await Promise.all([
      startApacheStandalone({
        config,
        jvm: [`-Djava.security.auth.login.config=${jaas}`, '-Dzookeeper.sessionRequireClientSASLAuth=true'],
      }),
      startBastion(),
    ]);
    await waitForOpenPort('127.0.0.1', port);
    secureAddress = `127.0.0.1:${port}`;
    bastion.addHost('bastion', { key: 'locked' });
    options = ['--ca', ca.own.certificateFile, '--cert', alice.pemFile, '--sasl', 'ann', '--ssh', 'bastion'];
    // The password file has a byte order mark and CRLF, like a file saved by Notepad.
    writeFileSync(join(home, 'sasl'), `\ufeff${SASL_PASSWORD}\r\n`);
    passwords = {
      ZOOSCOPE_CERT_PASSWORD: KEY_PASSWORD,
      ZOOSCOPE_SASL_PASSWORD_FILE: join(home, 'sasl'),
      ZOOSCOPE_SSH_PASSWORD: BASTION_KEY_PASSPHRASE,
    };
    await saveConnection({ name: 'orders', readOnly: true });
    await saveConnection({ name: 'payments', group: 'shop' });
  }, 60_000);
  afterAll(async () => {
    await group?.stopAll();
    await bastion?.stop();
    removeTemporaryDirectory(home);
  });

  /** Saves a connection with all its passwords, as the app does. */
  async function saveConnection(draft: Partial<ProfileDraft>): Promise<void> {
    const vault = openAppSecrets({ dataDirectory: home, logger: silentLogger });
    if (!existsSync(join(home, 'secrets')))
      await vault.storage.changeStorage({ kind: 'passphrase', passphrase: VAULT_PASSPHRASE });
    else await vault.storage.unlock(VAULT_PASSPHRASE);
    const profiles = createProfilesService(
      createJsonFileStore(join(home, 'profiles.json')),
      vault,
      cryptoRandomGenerator,
      { add: () => undefined, list: () => [] },
      () => undefined,
    );
    await profiles.save({
      ...PROFILE_DEFAULTS,
      auth: [],
      id: null,
      connectString: secureAddress,
      ...draft,
      access: {
        ...createPlainTcpAccessSettings(),
        ssh: { destination: 'bastion', port: null },
        sasl: { mechanism: 'DIGEST-MD5', user: 'ann' },
        tls: { trustFile: ca.own.certificateFile, certificateFile: alice.pemFile, keyFile: null, accepted: [] },
      },
      accessSecrets: { certificateFile: KEY_PASSWORD, sasl: SASL_PASSWORD, ssh: BASTION_KEY_PASSPHRASE },
    });
  }

  const run = async (
    argv: readonly string[],
    env: Record<string, string> = {},
  ): Promise<{ code: number | string; out: string; err: string }> => {
    const command = spawnCli(home, argv, {
      ZOOSCOPE_KEYCHAIN: 'no',
      ZOOSCOPE_SSH_CONFIG: bastion.configFile,
      ...env,
    });
    const code = await command.ended;
    return { code, out: command.out(), err: command.err() };
  };
  /** Runs a command that is expected to fail, and returns its exit code and error output. */
  const runExpectingFailure = async (argv: readonly string[], env: Record<string, string> = {}): Promise<string> => {
    const { code, err } = await run(argv, env);
    // A slow command also prints progress lines. Remove them, because they depend on the machine's speed.
    return `${code} ${err.replace(/^zooscope: (\d+ znodes, .*|waiting: .*(no response|not connected) yet)\n/gm, '')}`;
  };

  test('connects with options, and reads passwords from the environment and from a file', async () => {
    const file = join(home, 'options.jsonl');
    const done = await run(['export', secureAddress, '/zookeeper', '-o', file, '--quiet', ...options], passwords);
    expect(done).toMatchObject({ code: 0, err: '' });
    expect(readFileSync(file, 'utf8')).toContain('config');
  });

  test("connects with Kafka's ZooKeeper TLS properties and a JAAS section", async () => {
    const file = ca.file(
      'zk-tls.properties',
      [
        'zookeeper.ssl.client.enable=true',
        'zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty',
        `zookeeper.ssl.truststore.location=${ca.own.certificateFile}`,
        `zookeeper.ssl.keystore.location=${alice.pemFile}`,
        `zookeeper.ssl.keystore.password=${KEY_PASSWORD}`,
        `Client { a.DigestLoginModule required username="ann" password="${SASL_PASSWORD}"; };`,
      ].join('\r\n'),
    );
    expect(await run(['sh', secureAddress, '--client-config', file, 'ls', '/'])).toMatchObject({
      code: 0,
      out: expect.stringContaining('zookeeper'),
    });
  });

  test('--client-config can turn off the host name check, and says so', async () => {
    const unlistedAddress = secureAddress.replace('127.0.0.1', '[::ffff:127.0.0.1]');
    const list = (value: string) => {
      const file = ca.file(
        'host-check.properties',
        `zookeeper.ssl.hostnameVerification=${value}\nzookeeper.client.secure=true`,
      );
      const access = ['--ca', ca.own.certificateFile, '--cert', alice.pemFile, '--sasl', 'ann'];
      return run(['sh', unlistedAddress, ...access, '--client-config', file, 'ls', '/'], passwords);
    };

    expect((await list('true')).err).toContain('only the app can accept a certificate');
    expect(await list('false')).toMatchObject({
      code: 0,
      err: expect.stringContaining('turns off the check of host names'),
    });
  });

  test('top reads the traffic counters without the login that the server requires', async () => {
    const { code, out, err } = await run(['top', group.connectString, '--duration', '1s', '--json']);
    expect(code, err).toBe(0);
    expect(JSON.parse(out)).toMatchObject({ sourceKind: 'counters', source: 'mntr and cons on 1 server' });
  });

  test('reports a missing or wrong SASL login as a login failure, not as an empty result or a network error', async () => {
    const { connectString } = group;
    expect(await run(['check', connectString])).toMatchObject({
      code: 3,
      out: expect.stringMatching(/^Errors\n +login +The servers require authentication/),
    });
    for (const verb of ['locks', 'find'])
      expect(await run([verb, connectString])).toMatchObject({
        code: 1,
        out: '',
        err: expect.stringContaining('require authentication. Use --sasl'),
      });
    const wrong = { ZOOSCOPE_SASL_PASSWORD: 'another' };
    expect(await runExpectingFailure(['du', connectString, '--sasl', 'ann'], wrong)).toContain(
      'zooscope: authentication failed: ',
    );
    expect(await runExpectingFailure(['sh', '--sasl', 'ann', connectString, 'ls', '/'], wrong)).toContain(
      'Authentication failed: ',
    );
  });

  test('lists saved connections as a table, and exports them without their passwords', async () => {
    const [head = '', ...rows] = (await run(['connections', 'list'])).out.trimEnd().split('\n');
    expect(rows.map((row) => row.indexOf(secureAddress))).toEqual([head.indexOf('SERVERS'), head.indexOf('SERVERS')]);
    const { out } = await run(['connections', 'export']);
    expect(
      ['payments', KEY_PASSWORD, SASL_PASSWORD, BASTION_KEY_PASSPHRASE].filter((text) => out.includes(text)),
    ).toEqual(['payments']);
    writeFileSync(join(home, 'team.json'), 'mine');
    const { err } = await run(['connections', 'export', '-o', join(home, 'team.json'), '--overwrite-file']);
    expect(readFileSync(join(/in the trash: (.*)/.exec(err)?.[1] ?? '', 'team.json'), 'utf8')).toBe('mine');
  });

  describe('a saved connection replaces the connect string, the options and the passwords', () => {
    const file = (): string => join(home, 'saved.jsonl');
    const targetOptions = (): string[] => options.map((arg) => arg.replace(/^--\w+$/, '$&-to'));

    // Each command works on the result of the previous one.
    test.each<[string, () => string[]]>([
      ['export', () => ['export', '/zookeeper', '-o', file(), '--connection', 'Orders']],
      ['import', () => ['import', file(), '/copy', '--connection', 'payments']],
      ['diff with a file', () => ['diff', file(), '/copy', '--connection', 'payments']],
      ['copy', () => ['copy', '/copy', '/second', '--connection', 'shop/payments']],
      ['move', () => ['move', '/second', secureAddress, '/third', '--connection-from', 'payments', ...targetOptions()]],
      ['diff of two subtrees', () => ['diff', '/copy', '/third', '--connection', 'payments']],
      ['delete', () => ['delete', '/third', '--recursive', '--yes', '--connection', 'payments']],
    ])(
      'in %s',
      async (_command, argv) => {
        const env = { ZOOSCOPE_PASSPHRASE: VAULT_PASSPHRASE, ...passwords };
        expect(await run([...argv(), '--quiet'], env)).toMatchObject({ code: 0, err: '' });
      },
      60_000,
    );
  });

  test('reports each TLS, SASL and SSH problem immediately, with the next step', async () => {
    const argv = ['export', secureAddress, '/zookeeper', '-o', join(home, 'none.jsonl')];
    const [ca = '', trust = ''] = options;
    expect(await runExpectingFailure(argv)).toMatch(/^3 .*accepts only TLS.*use --tls/);
    expect(await runExpectingFailure([...argv, '--tls'])).toMatch(/^3 .*not a trusted CA.*--ca FILE/);
    expect(await runExpectingFailure([...argv, ca, new TestCertificateAuthority().own.certificateFile])).toMatch(
      /^3 .*not a trusted CA.*--ca FILE/,
    );
    expect(await runExpectingFailure([...argv, ca, trust])).toMatch(/^3 .*requires a client certificate.*--cert FILE/);
    expect(await runExpectingFailure([...argv, ...options], { ...passwords, ZOOSCOPE_CERT_PASSWORD: '' })).toMatch(
      /^2 .*password for .*\.pem is required\. Set ZOOSCOPE_CERT_PASSWORD/,
    );
    expect(await runExpectingFailure([...argv, ...options], { ...passwords, ZOOSCOPE_CERT_PASSWORD: 'other' })).toMatch(
      /^2 .*the password is incorrect.*ZOOSCOPE_CERT_PASSWORD/,
    );
    expect(await runExpectingFailure([...argv, ...options], { ...passwords, ZOOSCOPE_SASL_PASSWORD: 'other' })).toMatch(
      /^3 .*ann.*password/,
    );
    expect(await runExpectingFailure([...argv, ...options], { ...passwords, ZOOSCOPE_SSH_PASSWORD: 'other' })).toMatch(
      /^3 .*SSH to bastion: the passphrase for the key .* is incorrect/,
    );
    expect(await runExpectingFailure([...argv, ...options], { ...passwords, ZOOSCOPE_SSH_PASSWORD: '' })).toMatch(
      /^3 .*requires a passphrase.*Set ZOOSCOPE_SSH_PASSWORD/,
    );
  }, 90_000);

  test('names an unreachable SSH host once while waiting for it', async () => {
    bastion.addHost('down', { port: await pickFreePort() });
    const command = spawnCli(
      home,
      ['export', secureAddress, '/zookeeper', '-o', join(home, 'none.jsonl'), '--tls', '--ssh', 'down'],
      { ZOOSCOPE_SSH_CONFIG: bastion.configFile },
    );
    // If ssh starts slowly, a progress line is printed first, so the pattern may match any line.
    await vi.waitFor(
      () => expect(command.err()).toMatch(/^zooscope: waiting: SSH to down: .*refused the connection/m),
      {
        timeout: 20_000,
        interval: 100,
      },
    );
    command.child.kill('SIGINT');
    expect(await command.ended).toBe(130);
    expect(command.err().match(/SSH to down/g)).toHaveLength(1);
  }, 40_000);

  test('explains the failure when a saved connection is unknown, read-only or has locked passwords', async () => {
    const file = join(home, 'options.jsonl');
    expect(await runExpectingFailure(['export', '/x', '-o', file, '--connection', 'ordres'])).toMatch(
      /^2 .*Did you mean 'orders'/,
    );
    expect(await runExpectingFailure(['export', secureAddress, '/x', '-o', file, '--connection', 'orders'])).toMatch(
      /^2 .*Remove one of the two/,
    );
    expect(await runExpectingFailure(['serve', '--connection', 'paymnets'])).toMatch(
      /^1 .*Did you mean 'shop\/payments'/,
    );
    expect(
      await runExpectingFailure(['import', file, '/copy', '--connection', 'orders'], {
        ZOOSCOPE_PASSPHRASE: VAULT_PASSPHRASE,
      }),
    ).toMatch(/^2 .*'orders' is read-only/);
    expect(await runExpectingFailure(['export', '/x', '-o', file, '--connection', 'orders'])).toMatch(
      /^2 .*ZOOSCOPE_PASSPHRASE_FILE/,
    );
  });

  test('prompts at a terminal once for both sides of a diff, and does not echo passwords', async () => {
    const { python } = requirePrerequisites('kazoo').kazoo;
    const runAtTerminal = (questions: readonly (readonly [string, string])[], argv: readonly string[]): string => {
      const env = {
        ...process.env,
        ZOOSCOPE_HOME: home,
        ZOOSCOPE_KEYCHAIN: 'no',
        ZOOSCOPE_SSH_CONFIG: bastion.configFile,
      };
      const command = [TERMINAL_SCRIPT, JSON.stringify(questions), process.execPath, CLI_LAUNCHER_PATH, ...argv];
      const { status, stdout } = spawnSync(python, command, { env, encoding: 'utf8' });
      return `${status} ${stdout}`;
    };
    const typed = runAtTerminal(
      [
        ['SASL user ann', SASL_PASSWORD],
        ['password for .*pem', KEY_PASSWORD],
        ['Enter passphrase for key', 'wrong'],
        ['Try again', BASTION_KEY_PASSPHRASE],
      ],
      ['diff', secureAddress, '/zookeeper', secureAddress, '/zookeeper', ...options],
    );
    const saved = runAtTerminal(
      [
        ['Passphrase for the saved', 'wrong'],
        ['Passphrase for the saved', VAULT_PASSPHRASE],
      ],
      ['diff', '/zookeeper', '/zookeeper', '--connection', 'payments'],
    );
    for (const output of [typed, saved]) {
      expect(output).toMatch(/^0 /);
      for (const secret of [SASL_PASSWORD, KEY_PASSWORD, BASTION_KEY_PASSPHRASE, VAULT_PASSPHRASE])
        expect(output).not.toContain(secret);
    }
  }, 60_000);
});
