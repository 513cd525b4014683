/**
 * Provides local replacements for the hosts, ports, files and timestamps in the examples of the user manual. All
 * servers are started by this module, on the loopback interface.
 *
 * The hosts zk1 to zk3 all map to one embedded server, which holds the example tree. Commands that would change that
 * tree in unwanted ways go to a second server.
 */

import { once } from 'node:events';
import { copyFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { createPemStoreConfig } from '../../interop/connections/tls-support.ts';
import { startBastion } from '../bastion.ts';
import { TestCertificateAuthority } from '../certificates.ts';
import { startEmbeddedStandalone } from '../embedded.ts';
import { startFakeKubeApi } from '../kube-api.ts';
import { pickFreePorts } from '../ports.ts';
import type { ServerHandle } from '../server-process.ts';
import { createManualExampleTree, MANUAL_SESSION_TIMEOUT_MS } from './tree.ts';

const PASSWORD = 'of the manual';

export interface UserManualTestFixtures {
  readonly server: ServerHandle;
  /** The folder of keys and certificates, which have the file names that the manual uses. */
  readonly keys: string;
  readonly env: Readonly<Record<string, string>>;
  /** The URL paths of the webhook requests received so far. */
  readonly posted: readonly string[];
  /** Replaces the example hosts, ports and paths in a text with those of the fixtures. */
  substitute(text: string): string;
  stop(): Promise<void>;
}

export async function startUserManualTestFixtures(): Promise<UserManualTestFixtures> {
  const ca = new TestCertificateAuthority();
  const [secure, admin, metrics] = await pickFreePorts(3);
  const jaas = ca.file(
    'users.conf',
    `Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="${PASSWORD}"; };`,
  );
  const [first, second, bastion] = await Promise.all([
    startEmbeddedStandalone({
      config: {
        ...writeKeys(ca),
        secureClientPort: `${secure}`,
        maxSessionTimeout: `${MANUAL_SESSION_TIMEOUT_MS}`,
        preAllocSize: '0',
        'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
      },
      jvm: [`-Djava.security.auth.login.config=${jaas}`],
    }),
    startEmbeddedStandalone({
      config: { 'admin.enableServer': 'true', 'admin.serverAddress': '127.0.0.1', 'admin.serverPort': `${admin}` },
    }),
    startBastion(),
  ]);
  const server = first.server(1);
  const kube = await startFakeKubeApi([server.clientPort, second.server(1).clientPort, second.server(1).clientPort]);
  const { clients, before, after } = await createManualExampleTree(server);
  const posted: string[] = [];
  const chat = createHttpServer(({ url = '' }, response) => response.end(void posted.push(url)));
  const events = createServer((socket) => socket.resume().on('error', () => undefined));
  const replacements: readonly (readonly [RegExp, string])[] = [
    [/127\.0\.0\.1:2181\b|\bzk9(:2181)?\b/g, second.connectString],
    [/zk1\.internal:2281/g, `127.0.0.1:${secure}`],
    [/\bzk[123](\.internal)?(:2181)?/g, server.connectString],
    [/localhost:8080/g, `127.0.0.1:${admin}`],
    [/https:\/\/chat\.example\.com/g, `http://127.0.0.1:${await listen(chat)}`],
    [/tcp:9000/g, `tcp:${await listen(events)}`],
    [/--listen 9141/g, `--listen ${metrics}`],
    [/--client-port 3181/g, '--client-port 0'],
    [/ops@bastion(\.example\.com)?/g, bastion.addHost('bastion')],
    [/ssh host /g, 'ssh bastion env "PATH=\'$PATH\'" ZOOSCOPE_KEYCHAIN=no ZOOSCOPE_HOME="$$PWD/remote" '],
    [/(?<!-)\bssh /g, `ssh -F ${bastion.configFile} `],
    [/\/var\/lib\/zookeeper/g, server.dataDir],
    [/\/etc\/zookeeper\/conf\/zoo\.cfg/g, server.configFile],
    [/\/etc\/zookeeper/g, ca.directory],
    [/\/backup\//g, '$$PWD/'],
    [/--at ('.*?'|\S+)/g, `--at ${before}`],
    [/--at-to \S+/g, `--at-to ${after}`],
  ];
  return {
    server,
    posted,
    keys: ca.directory,
    env: {
      ...kube.env,
      ZOOSCOPE_SSH_CONFIG: bastion.configFile,
      ZOOSCOPE_SASL_PASSWORD: PASSWORD,
      ZOOSCOPE_CERT_PASSWORD: PASSWORD,
    },
    substitute: (text) =>
      replacements.reduce((swapped, [name, replacement]) => swapped.replace(name, replacement), text),
    async stop() {
      await Promise.all(clients.map((client) => client.close()));
      for (const listener of [chat, events]) listener.close();
      kube.stop();
      await Promise.all([first.stopAll(), second.stopAll(), bastion.stop()]);
    },
  };
}

/**
 * Writes the keys and certificates that the manual mentions.
 *
 * @returns The zoo.cfg settings that refer to them.
 */
function writeKeys(ca: TestCertificateAuthority): Record<string, string> {
  const server = ca.issue({ subject: '/CN=server', names: 'DNS:localhost,IP:127.0.0.1' });
  for (const name of ['authority.pem', 'chain.crt', 'members-trust.pem']) ca.file(name, ca.own.certificate);
  for (const name of ['server.pem', 'member.pem']) ca.file(name, server.key + server.certificate);
  ca.file('server.key', server.key);
  ca.file('server.crt', server.certificate);
  copyFileSync(ca.pkcs12(ca.issue({ subject: '/CN=ann' }), PASSWORD, 'key'), ca.file('me.p12'));
  return createPemStoreConfig(ca, server);
}

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}
