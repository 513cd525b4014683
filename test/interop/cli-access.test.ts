/**
 * The command line on the way to a production ensemble: Apache's server demands TLS with a client certificate and a login
 * by SASL, and only a bastion reaches it. By options, by a saved connection, and with questions at a terminal.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { silentLogger } from '../../src/core/base/logger.ts';
import { direct } from '../../src/app/contract/access.ts';
import { PROFILE_DEFAULTS, type ProfileDraft } from '../../src/app/contract/connections.ts';
import { openAppSecrets } from '../../src/app/node/app-secrets.ts';
import { nodeRandom } from '../../src/platform/runtime/node-random.ts';
import { nodeStore } from '../../src/platform/files/node-store.ts';
import { createProfiles } from '../../src/app/service/profiles/profiles-service.ts';
import { CLI, zooscope } from '../e2e/hosts-support.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { PASSPHRASE, startBastion, type BastionServer } from '../support/bastion.ts';
import { Authority, type Certificate } from '../support/certificates.ts';
import { freePort } from '../support/ports.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith, requireParts } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { NETTY, pemStores, portOpens } from './tls-support.ts';

const AT_TERMINAL = fileURLToPath(new URL('../support/at_terminal.py', import.meta.url));
const KEY = 'open sesame';
const ANN = 'of the orders';
const VAULT = 'for the file';

describeWith(['java', 'zookeeper', 'openssl', 'sshd', 'kazoo'], 'commands on a production ensemble', () => {
  let home: string;
  let authority: Authority;
  let alice: Certificate;
  let group: ServersHandle;
  let bastion: BastionServer;
  let secure = '';
  let options: string[] = [];
  let passwords: Record<string, string> = {};

  beforeAll(async () => {
    home = temporaryDirectory();
    authority = new Authority();
    alice = authority.issue({ subject: '/CN=alice', password: KEY });
    const server = authority.issue({ subject: '/CN=server', names: 'DNS:localhost,IP:127.0.0.1' });
    const jaas = authority.file(
      'jaas.conf',
      `Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="${ANN}"; };`,
    );
    const port = await freePort();
    const config = {
      ...NETTY,
      ...pemStores(authority, server),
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
    await portOpens('127.0.0.1', port);
    secure = `127.0.0.1:${port}`;
    bastion.host('bastion', { key: 'locked' });
    options = ['--ca', authority.own.certificateFile, '--cert', alice.pemFile, '--sasl', 'ann', '--ssh', 'bastion'];
    // As Notepad saves it.
    writeFileSync(join(home, 'sasl'), `\ufeff${ANN}\r\n`);
    passwords = {
      ZOOSCOPE_CERT_PASSWORD: KEY,
      ZOOSCOPE_SASL_PASSWORD_FILE: join(home, 'sasl'),
      ZOOSCOPE_SSH_PASSWORD: PASSPHRASE,
    };
    await save({ name: 'orders', readOnly: true });
    await save({ name: 'payments', group: 'shop' });
  }, 60_000);
  afterAll(async () => {
    await group?.stopAll();
    await bastion?.stop();
    removeTemporaryDirectory(home);
  });

  /** Saves a connection with all its passwords, as the app does. */
  async function save(draft: Partial<ProfileDraft>): Promise<void> {
    const vault = openAppSecrets({ dataDirectory: home, logger: silentLogger });
    if (!existsSync(join(home, 'secrets'))) await vault.keeping.keep({ kind: 'passphrase', passphrase: VAULT });
    else await vault.keeping.unlock(VAULT);
    const profiles = createProfiles(
      nodeStore(join(home, 'profiles.json')),
      vault,
      nodeRandom,
      { add: () => undefined, list: () => [] },
      () => undefined,
    );
    await profiles.save({
      ...PROFILE_DEFAULTS,
      auth: [],
      id: null,
      connectString: secure,
      ...draft,
      access: {
        ...direct(),
        ssh: { destination: 'bastion', port: null },
        sasl: { mechanism: 'DIGEST-MD5', user: 'ann' },
        tls: { trustFile: authority.own.certificateFile, certificateFile: alice.pemFile, keyFile: null, accepted: [] },
      },
      accessSecrets: { certificateFile: KEY, sasl: ANN, ssh: PASSPHRASE },
    });
  }

  const run = async (
    argv: readonly string[],
    env: Record<string, string> = {},
  ): Promise<{ code: number | string; out: string; err: string }> => {
    const command = zooscope(home, argv, { ZOOSCOPE_KEYCHAIN: 'no', ZOOSCOPE_SSH_CONFIG: bastion.configFile, ...env });
    const code = await command.ended;
    return { code, out: command.out(), err: command.err() };
  };
  /** The exit code and the words of one that does not begin. */
  const refused = async (argv: readonly string[], env: Record<string, string> = {}): Promise<string> => {
    const { code, err } = await run(argv, env);
    // A command that takes more than a moment also prints progress lines, which depend on the machine's speed.
    return `${code} ${err.replace(/^zooscope: \d+ nodes, .*\n/gm, '')}`;
  };

  test('options lead there, with passwords of the environment and of a file', async () => {
    const file = join(home, 'options.jsonl');
    const done = await run(['export', secure, '/zookeeper', '-o', file, '--quiet', ...options], passwords);
    expect(done).toMatchObject({ code: 0, err: '' });
    expect(readFileSync(file, 'utf8')).toContain('config');
  });

  test('without the login that servers demand, nothing looks fine or empty; a wrong one is no trouble of the network', async () => {
    const { connectString } = group;
    expect(await run(['check', connectString])).toMatchObject({
      code: 3,
      out: expect.stringMatching(/^Wrong\n +login +The servers demand a login/),
    });
    for (const verb of ['locks', 'find'])
      expect(await run([verb, connectString])).toMatchObject({
        code: 1,
        out: '',
        err: expect.stringContaining('demand a login: say --sasl'),
      });
    const wrong = { ZOOSCOPE_SASL_PASSWORD: 'another' };
    expect(await refused(['du', connectString, '--sasl', 'ann'], wrong)).toContain('zooscope: the login failed: ');
    expect(await refused(['sh', '--sasl', 'ann', connectString, 'ls', '/'], wrong)).toContain('The login failed: ');
  });

  test('saved connections are listed as a table, and exported without their passwords', async () => {
    const [head = '', ...rows] = (await run(['connections', 'list'])).out.trimEnd().split('\n');
    expect(rows.map((row) => row.indexOf(secure))).toEqual([head.indexOf('SERVERS'), head.indexOf('SERVERS')]);
    const { out } = await run(['connections', 'export']);
    expect(['payments', KEY, ANN, PASSPHRASE].filter((text) => out.includes(text))).toEqual(['payments']);
  });

  describe('a saved connection replaces the connect string, the options and the passwords', () => {
    const file = (): string => join(home, 'saved.jsonl');
    const targetOptions = (): string[] => options.map((word) => word.replace(/^--\w+$/, '$&-to'));

    // Each command works on the result of the previous one.
    test.each<[string, () => string[]]>([
      ['export', () => ['export', '/zookeeper', '-o', file(), '--connection', 'Orders']],
      ['import', () => ['import', file(), '/copy', '--connection', 'payments']],
      ['diff with a file', () => ['diff', file(), '/copy', '--connection', 'payments']],
      ['copy', () => ['copy', '/copy', '/second', '--connection', 'shop/payments']],
      ['move', () => ['move', '/second', secure, '/third', '--connection-from', 'payments', ...targetOptions()]],
      ['diff of two subtrees', () => ['diff', '/copy', '/third', '--connection', 'payments']],
      ['delete', () => ['delete', '/third', '--recursive', '--yes', '--connection', 'payments']],
    ])(
      'in %s',
      async (_command, argv) => {
        const env = { ZOOSCOPE_PASSPHRASE: VAULT, ...passwords };
        expect(await run([...argv(), '--quiet'], env)).toMatchObject({ code: 0, err: '' });
      },
      60_000,
    );
  });

  test('what is wrong is said at once, with what to do', async () => {
    const argv = ['export', secure, '/zookeeper', '-o', join(home, 'none.jsonl')];
    const [ca = '', trust = ''] = options;
    expect(await refused(argv)).toMatch(/^3 .*takes TLS alone.*say --tls/);
    expect(await refused([...argv, '--tls'])).toMatch(/^3 .*not trusted.*--ca FILE/);
    expect(await refused([...argv, ca, new Authority().own.certificateFile])).toMatch(/^3 .*not trusted.*--ca FILE/);
    expect(await refused([...argv, ca, trust])).toMatch(/^3 .*asks for a client certificate.*--cert FILE/);
    expect(await refused([...argv, ...options], { ...passwords, ZOOSCOPE_CERT_PASSWORD: '' })).toMatch(
      /^2 .*password of .*\.pem is needed: set ZOOSCOPE_CERT_PASSWORD/,
    );
    expect(await refused([...argv, ...options], { ...passwords, ZOOSCOPE_CERT_PASSWORD: 'other' })).toMatch(
      /^2 .*the password is wrong.*ZOOSCOPE_CERT_PASSWORD/,
    );
    expect(await refused([...argv, ...options], { ...passwords, ZOOSCOPE_SASL_PASSWORD: 'other' })).toMatch(
      /^3 .*ann.*password/,
    );
    expect(await refused([...argv, ...options], { ...passwords, ZOOSCOPE_SSH_PASSWORD: 'other' })).toMatch(
      /^3 .*SSH to bastion: the passphrase that was given is not that of the key/,
    );
    expect(await refused([...argv, ...options], { ...passwords, ZOOSCOPE_SSH_PASSWORD: '' })).toMatch(
      /^3 .*has a passphrase.*set ZOOSCOPE_SSH_PASSWORD/,
    );
  }, 90_000);

  test('an SSH host that is down is waited for by its name', async () => {
    bastion.host('down', { port: await freePort() });
    const command = zooscope(
      home,
      ['export', secure, '/zookeeper', '-o', join(home, 'none.jsonl'), '--tls', '--ssh', 'down'],
      { ZOOSCOPE_SSH_CONFIG: bastion.configFile },
    );
    await vi.waitFor(() => expect(command.err()).toMatch(/^zooscope: waiting: SSH to down: .*refused the connection/), {
      timeout: 20_000,
      interval: 100,
    });
    command.child.kill('SIGINT');
    expect(await command.ended).toBe(130);
    expect(command.err().match(/SSH to down/g)).toHaveLength(1);
  }, 40_000);

  test('saved connections: one that is not there, one that may only be read, passwords that are locked', async () => {
    const file = join(home, 'options.jsonl');
    expect(await refused(['export', '/x', '-o', file, '--connection', 'ordres'])).toMatch(/^2 .*did you mean 'orders'/);
    expect(await refused(['export', secure, '/x', '-o', file, '--connection', 'orders'])).toMatch(
      /^2 .*leave one of them out/,
    );
    expect(await refused(['serve', '--connection', 'paymnets'])).toMatch(/^1 .*did you mean 'shop\/payments'/);
    expect(await refused(['import', file, '/copy', '--connection', 'orders'], { ZOOSCOPE_PASSPHRASE: VAULT })).toMatch(
      /^2 .*'orders' is read-only/,
    );
    expect(await refused(['export', '/x', '-o', file, '--connection', 'orders'])).toMatch(
      /^2 .*ZOOSCOPE_PASSPHRASE_FILE/,
    );
  });

  test('whoever is at the terminal is asked, once for both sides, and does not show what is typed', async () => {
    const { python } = requireParts('kazoo').kazoo;
    const atTerminal = (questions: readonly (readonly [string, string])[], argv: readonly string[]): string => {
      const env = {
        ...process.env,
        ZOOSCOPE_HOME: home,
        ZOOSCOPE_KEYCHAIN: 'no',
        ZOOSCOPE_SSH_CONFIG: bastion.configFile,
      };
      const command = [AT_TERMINAL, JSON.stringify(questions), process.execPath, CLI, ...argv];
      const { status, stdout } = spawnSync(python, command, { env, encoding: 'utf8' });
      return `${status} ${stdout}`;
    };
    const typed = atTerminal(
      [
        ['SASL user ann', ANN],
        ['password of .*pem', KEY],
        ['Enter passphrase for key', 'wrong'],
        ['not accepted', PASSPHRASE],
      ],
      ['diff', secure, '/zookeeper', secure, '/zookeeper', ...options],
    );
    const saved = atTerminal(
      [
        ['The passphrase of the saved', 'wrong'],
        ['The passphrase of the saved', VAULT],
      ],
      ['diff', '/zookeeper', '/zookeeper', '--connection', 'payments'],
    );
    for (const shown of [typed, saved]) {
      expect(shown).toMatch(/^0 /);
      for (const secret of [ANN, KEY, PASSPHRASE, VAULT]) expect(shown).not.toContain(secret);
    }
  }, 60_000);
});
