/**
 * Tests real proxies (microsocks, Tinyproxy and `ssh -D`) in front of three Apache servers. The servers and their names
 * exist only in a network namespace, and every lookup and connection of Zooscope's processes is recorded.
 */

import { spawn, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { createPemStoreConfig, NETTY_FACTORY_CONFIG } from '../interop/connections/tls-support.ts';
import { TestCertificateAuthority } from '../support/certificates.ts';
import { apacheLauncher } from '../support/apache.ts';
import { startBastion, type BastionServer } from '../support/bastion.ts';
import { startFaultProxy, type FaultProxy } from '../support/fault-proxy.ts';
import { pickFreePort } from '../support/ports.ts';
import { PRIVATE_NETWORK_USER, startPrivateNetwork, type PrivateNetwork } from '../support/private-network.ts';
import { killChildOnExit } from '../support/process-guard.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../support/requirements.ts';
import { startServers, type ServerGroupHandle } from '../support/server-group.ts';
import { CLI_LAUNCHER_PATH, spawnCli } from './cli-process.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  captureScreenshotOnFailure,
  captureScreenshotVariants,
  closeAppPages,
  openAppPage,
} from './support/browser.ts';
import { getTreeRow, navigateToNode, waitForEditorText, waitUntilConnected } from './support/workbench.ts';

const IDS = [1, 2, 3];
const getHost = (id: number): string => `zk${id}.private.test`;
const ADDRESS = `${getHost(1)}:2181`;
/** Tinyproxy's configuration allows no special characters in a password. */
const PASSWORDS = { socks: 'p@ss:wörd/1', http: 'plain-password', ssh: '' };
const KINDS = ['socks', 'http', 'ssh'] as const;
type Kind = (typeof KINDS)[number];

describeWithPrerequisites(
  ['chromium', 'java', 'zookeeper', 'openssl', 'sshd', 'proxies'],
  'servers behind a proxy',
  () => {
    let network: PrivateNetwork;
    let servers: ServerGroupHandle;
    let ca: TestCertificateAuthority;
    let bastion: BastionServer;
    let ssh: ReturnType<typeof spawn>;
    /** The link between the user and microsocks. */
    let link: FaultProxy;
    let app: WebAppProcess | undefined;
    let page: Page;
    let ports: Record<Kind, number>;
    const file = (name: string): string => join(network.folder, name);
    const getUrl = (kind: Kind): string =>
      `${{ socks: 'socks5h://ann%40corp@', http: 'http://ann@', ssh: 'socks5://' }[kind]}127.0.0.1:${ports[kind]}`;

    async function run(kind: Kind, args: readonly string[], password = PASSWORDS[kind]) {
      const cli = spawnCli(file('home'), [...args, '--proxy', getUrl(kind)], { ZOOSCOPE_PROXY_PASSWORD: password });
      return { code: await cli.ended, out: cli.out(), err: cli.err() };
    }

    async function startProxies(): Promise<void> {
      const tinyproxy = ['Port 3128', 'Listen 127.0.0.1', `BasicAuth ann ${PASSWORDS.http}`, 'LogLevel Critical'];
      writeFileSync(file('tinyproxy.conf'), [...tinyproxy, 'ConnectPort 2181', 'ConnectPort 2182', ''].join('\n'));
      network.spawn('tinyproxy', '-d', '-c', file('tinyproxy.conf'));
      const microsocks = ['microsocks', '-i', '127.0.0.1', '-p', '1080', '-u', 'ann@corp', '-P', PASSWORDS.socks];
      network.spawn('sh', '-c', 'exec "$@" 2>"$0"', file('microsocks.log'), ...microsocks);
      link = await startFaultProxy({ port: await network.publish(1080) });
      ports = { socks: link.port, http: await network.publish(3128), ssh: await pickFreePort() };
      bastion = await startBastion();
      const sshd = `${requirePrerequisites('sshd').sshd.command} -i -f ${bastion.folder}/sshd_config`;
      const more = [`User ${PRIVATE_NETWORK_USER}`, `ProxyCommand nsenter ${network.nsenterArgs.join(' ')} ${sshd}`];
      const args = ['-F', bastion.configFile, '-N', '-D', `127.0.0.1:${ports.ssh}`, bastion.addHost('inner', { more })];
      killChildOnExit((ssh = spawn('ssh', args, { stdio: 'ignore' })));
    }

    beforeAll(async () => {
      network = await startPrivateNetwork(Object.fromEntries(IDS.map((id) => [getHost(id), `127.0.0.1${id}`])));
      ca = new TestCertificateAuthority();
      const firstServerConfig = {
        ...NETTY_FACTORY_CONFIG,
        ...createPemStoreConfig(ca, ca.issue({ subject: '/CN=server', names: `DNS:${getHost(1)}` })),
        secureClientPort: '2281',
        'ssl.clientAuth': 'none',
        'admin.enableServer': 'true',
      };
      servers = await startServers({
        name: 'private servers',
        quorum: true,
        waitServing: false,
        config: { tickTime: '2000', '4lw.commands.whitelist': 'srvr' },
        members: IDS.map((id) => ({
          kind: 'apache',
          launcher(configFile, jvm) {
            const { command, args } = apacheLauncher(configFile, jvm);
            return { command: 'nsenter', args: [...network.nsenterArgs, command, ...args] };
          },
          config: id === 1 ? firstServerConfig : {},
          quorumHost: getHost(id),
          clientAddress: { host: getHost(id), port: 2181 },
        })),
      });
      await startProxies();
      // The first command also builds the app, which must not be recorded.
      const create = await run('socks', ['create', ADDRESS, '/orders', 'behind the proxy', '--timeout', '100s']);
      expect(create.code, create.err).toBe(0);
      writeFileSync(file('network.log'), '');
      vi.stubEnv('ZOOSCOPE_TEST_NETWORK_LOG', file('network.log'));
      vi.stubEnv('NODE_OPTIONS', `--require ${join(import.meta.dirname, '../support/record-network.cjs')}`);
    }, 240_000);
    afterAll(async () => {
      vi.unstubAllEnvs();
      await closeAppPages();
      await app?.stop();
      ssh?.kill();
      await Promise.all([servers?.stopAll(), bastion?.stop(), link?.close()]);
      await network?.stop();
    });
    afterEach(() => {
      const recorded = new Set(readFileSync(file('network.log'), 'utf8').trim().split('\n'));
      expect([...recorded].filter((line) => line.startsWith('connect 127.0.0.1:'))).not.toEqual([]);
      for (const port of Object.values(ports)) recorded.delete(`connect 127.0.0.1:${port}`);
      expect([...recorded]).toEqual([]);
    });
    captureScreenshotOnFailure(() => page);

    test.each(KINDS)(
      '%s: exports, finds every role from one address, and explains a closed port',
      async (kind) => {
        const exported = await run(kind, ['export', ADDRESS, '/orders', '-o', file(`${kind}.jsonl`)]);
        expect(exported.code, exported.err).toBe(0);
        expect(readFileSync(file(`${kind}.jsonl`), 'utf8')).toContain('behind the proxy');
        await vi.waitFor(async () => {
          const { out } = await run(kind, ['cluster', 'status', ADDRESS]);
          const roles = IDS.map((id) => new RegExp(`${getHost(id)}:2181 .*?(leader|follower)`).exec(out)?.[1]);
          expect(roles.sort(), out).toEqual(['follower', 'follower', 'leader']);
        }, 60_000);
        const { err } = await run(kind, ['ls', `${getHost(1)}:2182`, '/', '--timeout', '1s']);
        expect(err).toContain(
          {
            socks: `${getHost(1)}:2182: the server refused the connection from the proxy`,
            http: 'could not connect to the server (HTTP 500)',
            ssh: 'could not connect to the server (it closed the connection)',
          }[kind],
        );
      },
      120_000,
    );

    test('TLS and the AdminServer use the proxy', async () => {
      const { out, err } = await run('socks', ['get', `${getHost(1)}:2281`, '/orders', '--ca', ca.own.certificateFile]);
      expect(out, err).toContain('behind the proxy');
      await run('socks', ['check', ADDRESS]);
      expect(readFileSync(file('microsocks.log'), 'utf8')).toContain(`connected to ${getHost(1)}:8080`);
    }, 60_000);

    test('a wrong password or a forbidden port ends a command without retries', async () => {
      for (const kind of ['socks', 'http'] as const) {
        const { code, err } = await run(kind, ['ls', ADDRESS, '/', '--timeout', '10m'], 'not-the-password');
        expect({ code, err }).toEqual({ code: 3, err: expect.stringContaining('rejected the user name or password') });
        expect(err).not.toContain('not-the-password');
      }
      const { err } = await run('http', ['ls', `${getHost(1)}:2281`, '/', '--timeout', '10m']);
      expect(err).toContain('Ask its administrator to allow port 2281');
    }, 60_000);

    test('the console keeps the proxy when it connects to another address', async () => {
      const { out, err } = await run('socks', ['sh', ADDRESS, '-c', `connect ${getHost(2)}:2181`, '-c', 'get /orders']);
      expect(out, err).toContain('behind the proxy');
    }, 60_000);

    test('a failed direct connection suggests ALL_PROXY, without its password', () => {
      // In the namespace, this proxy works and this port is closed.
      const command = [process.execPath, CLI_LAUNCHER_PATH, 'ls', `${getHost(1)}:2182`, '/', '--timeout', '1s'];
      const proxy = `http://ann:${PASSWORDS.http}@127.0.0.1:3128`;
      const env = { ...process.env, NODE_OPTIONS: '', ZOOSCOPE_HOME: file('home'), all_proxy: '', ALL_PROXY: proxy };
      const { stderr } = spawnSync('nsenter', [...network.nsenterArgs, ...command], { env, encoding: 'utf8' });
      expect(stderr).toContain(`${getHost(1)}:2182: connection refused (ALL_PROXY is set`);
      expect(stderr).toContain('add --proxy http://ann@127.0.0.1:3128 and set ZOOSCOPE_PROXY_PASSWORD');
      expect(stderr).not.toContain(PASSWORDS.http);
    }, 60_000);

    test('the dialog names the hop that fails, and the window recovers from a dead proxy and a lost link', async () => {
      const dialog = (): Locator => page.getByRole('dialog');
      const field = (label: string): Locator => dialog().getByLabel(label, { exact: true });
      const clickButton = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).last().click();
      async function expectTestResult(...texts: string[]): Promise<void> {
        await clickButton(/^Test/);
        const region = dialog().getByRole('region', { name: 'Test' });
        for (const text of texts) await expect.poll(() => region.innerText(), { timeout: 30_000 }).toContain(text);
      }
      // This first connection stays unused. Without one, the app would start a local ensemble.
      app = await startWebApp(`127.0.0.1:${ports.http}`);
      ({ page } = await openAppPage(app.url));
      // The first connection replaces the start page when it opens.
      await page.getByRole('tab', { name: `127.0.0.1:${ports.http}` }).waitFor();
      await clickButton('Start page');
      await clickButton('New connection');
      await dialog().getByRole('radio', { name: 'Proxy' }).click();
      await field('Connection string').fill(ADDRESS);
      await field('Proxy URL').fill(`http://ann:wrong@127.0.0.1:${ports.http}`);
      await expectTestResult('rejected the user name or password', '“Proxy”');
      expect(await field('Proxy URL').inputValue()).toBe(`http://127.0.0.1:${ports.http}`);
      await captureScreenshotVariants(app, page, 'proxy-rejected');
      await field('Proxy URL').fill(
        `socks5://ann%40corp:${encodeURIComponent(PASSWORDS.socks)}@127.0.0.1:${ports.socks}`,
      );
      await field('Connection string').fill(`${getHost(1)}:2182`);
      await expectTestResult('the server refused the connection from the proxy', '“Connect”');
      await field('Connection string').fill(ADDRESS);
      await expectTestResult('Connection successful.');
      expect(await findAxeViolations(page)).toEqual([]);
      await captureScreenshotVariants(app, page, 'proxy-tested');
      await dialog().getByText('Advanced').click();
      await field('Session timeout (ms)').fill('9000');
      await clickButton('Save and connect');
      await waitUntilConnected(page);
      await getTreeRow(page, '/orders').waitFor();

      const api = await app.api();
      const { connectionId } = (await api.call('connections.list', {})).find(({ servers }) => servers[0] === ADDRESS)!;
      const listRoles = async () =>
        (await api.call('cluster.status', { connectionId })).servers.map(({ role }) => role).sort();
      await expect.poll(listRoles, { timeout: 30_000 }).toEqual(['follower', 'follower', 'leader']);

      link.cut();
      await link.refuse();
      await page.getByText(`nothing is listening at socks5://127.0.0.1:${ports.socks}`).first().waitFor();
      await captureScreenshotVariants(app, page, 'proxy-dead');
      await link.heal();
      await waitUntilConnected(page);
      link.blackhole();
      await link.halfOpen();
      await page.getByText('accepted the connection but did not respond').first().waitFor({ timeout: 60_000 });
      await captureScreenshotVariants(app, page, 'proxy-silent');
      await link.heal();
      await waitUntilConnected(page);
      await navigateToNode(page, '/orders');
      await waitForEditorText(page, '/orders', 'behind the proxy');
      expect(app.getOutput() + readFileSync(join(app.home, 'profiles.json'), 'utf8')).not.toContain('wörd');
    }, 180_000);
  },
);
