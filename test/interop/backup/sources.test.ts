/** Backs up one Apache 3.9 server through each remote source with the command line, and restores the archives. */

import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { ZooKeeper } from '#core/client/api.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { createNodeTcpTransport } from '#platform/network/node-transport.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startApacheRelease } from '../../support/apache-maven.ts';
import { startBastion, type BastionServer } from '../../support/bastion.ts';
import { TestCertificateAuthority } from '../../support/certificates.ts';
import { startFakeKubeApi } from '../../support/kube-api.ts';
import { MinimalZooKeeperSession } from '../../support/plain-session.ts';
import { pickFreePort } from '../../support/ports.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { isSoakTestRun } from '../../support/soak.ts';

const LONG_WAIT = { timeout: 45_000, interval: 100 };
const LOGIN = 'root:hunter2';
const ROOT_ID = { scheme: 'digest', id: `root:${createHash('sha1').update(LOGIN).digest('base64')}` };

const connect = ({ connectString }: ServerGroupHandle): ZooKeeper =>
  connectZooKeeper({
    connectString,
    auth: [{ scheme: 'digest', auth: Buffer.from(LOGIN) }],
    transport: createNodeTcpTransport({ random: cryptoRandomGenerator }),
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
  });

describeWithPrerequisites(['java', 'maven', 'sshd', 'kubectl', 'openssl'], 'remote backup sources', () => {
  let home: string;
  let group: ServerGroupHandle;
  let client: ZooKeeper;
  let sshd: BastionServer;
  let ca: TestCertificateAuthority;
  let adminPort: number;

  beforeAll(async () => {
    home = createTemporaryDirectory();
    ca = new TestCertificateAuthority();
    const certificate = ca.issue({ subject: '/CN=zk', names: 'IP:127.0.0.1' });
    adminPort = await pickFreePort();
    const config = {
      dataLogDir: join(home, 'the logs'),
      maxSessionTimeout: '60000',
      'admin.enableServer': 'true',
      'admin.serverAddress': '127.0.0.1',
      'admin.serverPort': `${adminPort}`,
      'admin.portUnification': 'true',
      'ssl.quorum.keyStore.location': certificate.pemFile,
      'ssl.quorum.trustStore.location': ca.own.certificateFile,
      'ssl.quorum.trustStore.type': 'PEM',
      'snapshot.compression.method': 'snappy',
    };
    sshd = await startBastion(`ForceCommand echo $$ >${home}/shell.pid; exec $SSH_ORIGINAL_COMMAND`);
    group = await startApacheRelease('3.9.7', { config });
    sshd.addHost('zk1');
    client = connect(group);
    await client.create('/app', Buffer.from('first'));
    await client.create('/secret', Buffer.from('hidden'), { acl: [{ perms: 31, id: ROOT_ID }] });
    await client.setACL(
      '/',
      [
        { perms: 31, id: ROOT_ID },
        { perms: 1, id: { scheme: 'world', id: 'anyone' } },
      ],
      -1,
    );
  }, 120_000);
  afterAll(async () => {
    await client?.close();
    await Promise.all([group?.stopAll(), sshd?.stop()]);
    for (const folder of [home, ca.directory]) removeTemporaryDirectory(folder);
  });

  const start = (args: string[], env: Record<string, string> = {}) =>
    spawnCli(home, args, { ZOOSCOPE_SSH_CONFIG: sshd.configFile, ...env });

  async function run(args: string[], env: Record<string, string> = {}) {
    const cli = start(args, env);
    const code = await cli.ended;
    return { code, text: cli.out() + cli.err() };
  }

  const readLive = async (path: string): Promise<string> =>
    Buffer.from((await client.getData(path)).data ?? []).toString();

  /** Verifies and restores an archive, and returns the data of a znode. A soak run reads it from Apache's server. */
  async function readRestored(archive: string, path: string, verifyCode = 0): Promise<string> {
    const dataDir = `${archive}-restored`;
    const [verified, restored] = await Promise.all([
      run(['backup', 'verify', archive]),
      run(['backup', 'restore', archive, '--to', dataDir, ...(verifyCode === 0 ? [] : ['--accept-incomplete'])]),
    ]);
    expect([verified.code, restored.code], verified.text + restored.text).toEqual([verifyCode, 0]);
    if (!isSoakTestRun) return /"text":"(\w*)"/.exec((await run(['export', dataDir, path, '-o', '-'])).text)?.[1] ?? '';
    await using servers = await startApacheRelease('3.9.7', { dataDir });
    await using session = await MinimalZooKeeperSession.open(servers.server(1));
    return (await session.getData(path)).data.toString();
  }

  test('a follower over SSH reads the remote zoo.cfg, and continues after its shell is killed', async () => {
    const archive = join(home, 'ssh');
    const follower = start(['backup', 'run', `zk1:${group.server(1).configFile}`, '--to', archive, '--follow']);
    async function writeAndWait(data: string): Promise<void> {
      await client.setData('/app', Buffer.from(data), -1);
      const zxid = `"0x${(await client.getData('/app')).stat.mzxid.toString(16)}"`;
      await vi.waitFor(
        () => expect(readFileSync(join(archive, 'manifest.json'), 'utf8'), follower.err()).toContain(zxid),
        LONG_WAIT,
      );
    }
    await vi.waitFor(() => expect(follower.out(), follower.err()).toContain('Latest recovery point'), LONG_WAIT);
    await writeAndWait('second');
    process.kill(Number(readFileSync(join(home, 'shell.pid'), 'utf8')));
    await writeAndWait('third');
    follower.child.kill();
    expect([await follower.ended, sshd.countLogins()]).toEqual([0, 2]);
    expect(readFileSync(join(archive, 'status.json'), 'utf8')).toContain('"sourceState":"serving"');
    expect(await readRestored(archive, '/app')).toBe('third');
  }, 120_000);

  test('the AdminServer needs credentials, gives a restorable snapshot over TLS, and is not asked again', async () => {
    const archive = join(home, 'admin');
    const args = ['backup', 'run', `https://127.0.0.1:${adminPort}`, '--to', archive, '--ca', ca.own.certificateFile];
    const env = { ZOOSCOPE_AUTH: `digest:${LOGIN}` };
    // This server does not ask for client certificates, so it checks the IP address instead.
    expect((await run([...args, '--cert', ca.own.pemFile])).text).toContain('HTTP 403');
    expect(await run(args, env)).toMatchObject({ code: 0 });
    expect((await run(args, env)).text).toMatch(/try again in \d+ seconds/);
    for (const name of ['manifest.json', 'status.json'])
      expect(readFileSync(join(archive, name), 'utf8')).not.toContain('hunter2');
    expect(await readRestored(archive, '/app')).toBe(await readLive('/app'));
  }, 120_000);

  test('an export is labelled as consistent or not, and reports the znodes that it lacks', async () => {
    const archive = join(home, 'export');
    const { code, text } = await run(['backup', 'run', group.connectString, '--to', archive]);
    expect(text).toMatch(/1 unreadable znode and any descendants: \/secret\.[^]*not consistent/);
    expect(code).toBe(3);
    expect((await run(['backup', 'list', archive])).text).toContain('not consistent');
    await run(['backup', 'run', `${group.connectString}/app`, '--to', `${archive}-readable`]);
    expect((await run(['backup', 'list', `${archive}-readable`, '--json'])).text).toMatch(/"consistentZxid": ?"0x/);
    const [verified, restored] = await Promise.all([
      run(['backup', 'verify', archive]),
      run(['backup', 'restore', archive, '--to', `${archive}-warned`, '--accept-incomplete']),
    ]);
    expect([verified.code, restored.code]).toEqual([3, 0]);
    expect(verified.text).toContain('NOT verified');
    expect(restored.text).toContain('not consistent');
    if (isSoakTestRun) expect(await readRestored(archive, '/app', 3)).toBe(await readLive('/app'));
  }, 120_000);

  test('a printed unit has absolute paths and the names of secret files, but no secret', async () => {
    const args = ['backup', 'run', 'http://zk1:8080', '--to', 'a b', '--keep', '7d', '--print-systemd'];
    const file = join(home, 'auth');
    writeFileSync(file, `digest:${LOGIN}\n`);
    const [unit, refused] = await Promise.all([
      run(args, { ZOOSCOPE_AUTH_FILE: file, ZOOSCOPE_SSH_PASSWORD: 'hunter2' }),
      run([...args, '--auth', `digest:${LOGIN}`]),
    ]);
    expect(unit.text).toContain(`run http://zk1:8080/commands --to "${process.cwd()}/a b" --keep 7d `);
    expect(unit.text).toContain(`Environment=ZOOSCOPE_AUTH_FILE=${file}\n`);
    expect([unit.code, refused.code]).toEqual([0, 2]);
    expect(unit.text + refused.text).not.toContain('hunter2');
  }, 120_000);

  test('an AdminServer that requires client certificates authorises by their subject', async () => {
    const port = await pickFreePort();
    const { pemFile } = ca.issue({ subject: '/CN=backup', names: 'IP:127.0.0.1' });
    const stores = ['ssl', 'ssl.quorum'].flatMap((prefix) => [
      `-Dzookeeper.${prefix}.keyStore.location=${pemFile}`,
      `-Dzookeeper.${prefix}.trustStore.location=${ca.own.pemFile}`,
    ]);
    const config = {
      'admin.enableServer': 'true',
      'admin.serverAddress': '127.0.0.1',
      'admin.serverPort': `${port}`,
      'admin.forceHttps': 'true',
      'admin.needClientAuth': 'true',
      'authProvider.x509': 'org.apache.zookeeper.server.auth.X509AuthenticationProvider',
    };
    await using servers = await startApacheRelease('3.9.7', { config, jvm: stores });
    const owner = connect(servers);
    await owner.setACL('/', [{ perms: 31, id: { scheme: 'x509', id: 'CN=backup' } }], -1);
    await owner.close();
    const tls = ['--ca', ca.own.certificateFile, '--cert', pemFile];
    const result = await run(['backup', 'run', `https://127.0.0.1:${port}`, '--to', join(home, 'x509'), ...tls]);
    expect(result.code, result.text).toBe(0);
  }, 120_000);

  test('files in a pod, with a separate dataLogDir, are restored', async () => {
    const kube = await startFakeKubeApi([1]);
    const archive = join(home, 'kubectl');
    await client.setData('/app', Buffer.from('fourth'), -1);
    const args = [`kubectl://orders/zk-0:${group.server(1).dataDir}`, '--log-dir', join(home, 'the logs')];
    const result = await run(['backup', 'run', ...args, '--container', 'zk', '--to', archive], kube.env);
    kube.stop();
    expect(result).toMatchObject({ code: 0 });
    expect(await readRestored(archive, '/app')).toBe('fourth');
  }, 120_000);
});
