/** Logins by Kerberos from the command line: MIT's KDC, Apache's servers, and each thing that goes wrong with them. */

import { once } from 'node:events';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { connectZooKeeper } from '../../src/core/client/connect-zookeeper.ts';
import { keytabPrincipals } from '../../src/platform/kerberos/keytab.ts';
import { nodeKerberos } from '../../src/platform/kerberos/node-kerberos.ts';
import { nodeClock } from '../../src/platform/runtime/node-clock.ts';
import { nodeRandom } from '../../src/platform/runtime/node-random.ts';
import { nodeTransport } from '../../src/platform/network/node-transport.ts';
import { zooscope } from '../e2e/hosts-support.ts';
import { startBastion } from '../support/bastion.ts';
import { Authority } from '../support/certificates.ts';
import { freePort } from '../support/ports.ts';
import { krb5Conf, REALM, shiftedClock, startKerberosServer, startRealm, type Realm } from '../support/realm.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { NETTY, pemStores, portOpens } from './tls-support.ts';

const ROOT = join(import.meta.dirname, '../..');

describeWith(['java', 'zookeeper', 'kerberos', 'openssl', 'sshd'], 'Kerberos on the command line', () => {
  let realm: Realm;
  let authority: Authority;
  let server: ServersHandle;
  let ahead: ServersHandle;
  let securePort = 0;
  const named = ({ connectString }: ServersHandle): string => connectString.replace('127.0.0.1', 'localhost');

  beforeAll(async () => {
    realm = await startRealm();
    realm.kinit();
    realm.kinit('short', '2s');
    authority = new Authority();
    securePort = await freePort();
    const stores = pemStores(authority, authority.issue({ subject: '/CN=server', names: 'DNS:localhost' }));
    [server, ahead] = await Promise.all([
      startKerberosServer(realm, {
        ...NETTY,
        ...stores,
        secureClientPort: String(securePort),
        'ssl.clientAuth': 'none',
      }),
      startKerberosServer(realm, {}, shiftedClock('+20m')),
    ]);
    await portOpens('127.0.0.1', securePort);
  }, 120_000);
  afterAll(() => Promise.all([server?.stopAll(), ahead?.stopAll(), realm?.stop()]));

  /** @returns `read`, or what the command complains of */
  async function read(
    options: readonly string[],
    env: Record<string, string> = {},
    connect = named(server),
    program?: string,
  ): Promise<string> {
    const run = zooscope(
      realm.file('home'),
      ['find', connect, '/zookeeper', '--name', 'quota', '--timeout', '40', ...options],
      { ...realm.env, ...env },
      program,
    );
    return (await run.ended) === 0 && run.out().includes('/zookeeper/quota') ? 'read' : run.err();
  }

  test('with the ticket of kinit', async () => {
    expect(await read(['--kerberos'])).toBe('read');
  });

  test('with a keytab and a krb5.conf of its own, which leave no ticket behind', async () => {
    writeFileSync(realm.file('closed.conf'), krb5Conf(await freePort()));
    const env = { KRB5CCNAME: realm.file('untouched'), KRB5_CONFIG: realm.file('closed.conf') };
    expect(await read(['--keytab', realm.file('anna.keytab'), '--krb5-conf', realm.env.KRB5_CONFIG], env)).toBe('read');
    expect(existsSync(env.KRB5CCNAME)).toBe(false);
    expect(await read(['--keytab', realm.file('anna.keytab')], env)).toContain('the KDC does not answer');
  });

  test('through SSH and TLS', async ({ onTestFinished }) => {
    const bastion = await startBastion();
    onTestFinished(() => bastion.stop());
    const options = ['--kerberos', '--ssh', bastion.host('bastion'), '--ca', authority.own.certificateFile];
    expect(await read(options, { ZOOSCOPE_SSH_CONFIG: bastion.configFile }, `localhost:${securePort}`)).toBe('read');
  });

  test('a server that is called otherwise than its principal needs that said', async () => {
    expect(await read(['--kerberos'], {}, server.connectString)).toContain(
      `the KDC does not know the server zookeeper/127.0.0.1@${REALM}`,
    );
    expect(await read(['--server-principal', `zookeeper/localhost@${REALM}`], {}, server.connectString)).toBe('read');
  });

  test('a wrong realm', async () => {
    expect(await read(['--server-principal', 'zookeeper/_HOST@WRONG.TEST'])).toContain(
      'the realm WRONG.TEST is not known or not trusted',
    );
    expect(await read(['--keytab', realm.file('anna.keytab'), '--principal', 'anna@WRONG.TEST'])).toContain(
      `no key for anna@WRONG.TEST, only for anna@${REALM}`,
    );
  });

  test('no ticket, that of somebody else, and one that has expired', async () => {
    expect(await read(['--kerberos'], { KRB5CCNAME: realm.file('empty') })).toContain(
      'there is no Kerberos ticket: run kinit',
    );
    expect(await read(['--principal', 'bob'])).toContain('there is no Kerberos ticket for bob');
    await expect
      .poll(() => read(['--kerberos'], { KRB5CCNAME: realm.file('short') }), { timeout: 20_000 })
      .toContain('the Kerberos ticket has expired: run kinit');
  });

  test('a keytab that cannot be read, is none, or is out of date: the ticket does not stand in for it', async () => {
    expect(await read(['--keytab', realm.file('gone')])).toContain('gone cannot be read: there is no such file');
    expect(await read(['--keytab', realm.env.KRB5_CONFIG])).toContain('is no keytab, or is damaged');
    for (const query of ['addprinc -randkey old', `ktadd -k ${realm.file('old.keytab')} old`, 'cpw -randkey old'])
      realm.admin(query);
    expect(await read(['--keytab', realm.file('old.keytab')])).toContain(
      `the KDC does not take the key of old@${REALM}`,
    );
  });

  test('a keytab that is cut off anywhere names nobody else', () => {
    const bytes = readFileSync(realm.file('server.keytab'));
    const names = [...bytes.keys()].flatMap((end) => keytabPrincipals(bytes.subarray(0, end + 1)) ?? []);
    expect(new Set(names)).toEqual(new Set([`zookeeper/localhost@${REALM}`]));
  });

  test('a server whose clock is off is named, and passed over where there is another', async ({ onTestFinished }) => {
    expect(await read(['--kerberos'], {}, named(ahead))).toContain(`the clock of ${named(ahead)} is 20 minutes ahead`);
    // A session of the one is not known to the other, which a new client does not mind.
    const sasl = nodeKerberos(ROOT).login(
      { principal: null, keytab: realm.file('anna.keytab'), serverPrincipal: null, configFile: realm.env.KRB5_CONFIG },
      false,
    );
    const client = connectZooKeeper({
      connectString: `${named(ahead)},${named(server)}`,
      keepServerOrder: true,
      sasl,
      transport: nodeTransport({ random: nodeRandom }),
      clock: nodeClock,
      random: nodeRandom,
    });
    onTestFinished(() => client.close());
    expect(await client.whoAmI()).toContainEqual({ authScheme: 'sasl', user: `anna@${REALM}` });
  });

  test('a KDC that keeps silent is given up', async ({ onTestFinished }) => {
    const silent = createServer((socket) => socket.on('error', () => undefined).resume());
    onTestFinished(() => void silent.close());
    await once(silent.listen(0, '127.0.0.1'), 'listening');
    writeFileSync(realm.file('silent.conf'), krb5Conf((silent.address() as AddressInfo).port));
    expect(await read(['--keytab', realm.file('anna.keytab'), '--krb5-conf', realm.file('silent.conf')])).toContain(
      'the KDC does not answer',
    );
  });

  test('without the optional package, that is named with its command', async () => {
    const bare = realm.file('node_modules/zooscope');
    for (const part of ['package.json', 'bin', 'out/main'])
      cpSync(join(ROOT, part), join(bare, part), { recursive: true, filter: (file) => !file.endsWith('.map') });
    const said = await read(['--kerberos'], { NODE_PATH: '' }, named(server), join(bare, 'bin/zooscope.js'));
    expect(said).toContain(
      `the optional package kerberos is missing or not built: run "npm install --omit=dev" in ${bare}`,
    );
  });
});
