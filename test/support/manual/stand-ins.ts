/**
 * Local replacements for the hosts, ports, files and points in time that the manual mentions. All servers are started
 * here, on the loopback interface. zk1 to zk3 map to one embedded server with the example tree. A second server
 * receives the commands that would disturb that tree.
 */

import { once } from 'node:events';
import { copyFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { pemStores } from '../../interop/tls-support.ts';
import { startBastion } from '../bastion.ts';
import { Authority } from '../certificates.ts';
import { startEmbeddedStandalone } from '../embedded.ts';
import { startKubeApi } from '../kube-api.ts';
import { freePorts } from '../ports.ts';
import type { ServerHandle } from '../server-process.ts';
import { plantTree, SESSION_MS } from './tree.ts';

const PASSWORD = 'of the manual';

export interface StandIns {
  readonly server: ServerHandle;
  /** The folder of keys and certificates, which have the file names that the manual uses. */
  readonly keys: string;
  readonly env: Readonly<Record<string, string>>;
  /** The URL paths of the webhook requests received so far. */
  readonly posted: readonly string[];
  /** Replaces the example hosts, ports and paths in a text with those of the fixtures. */
  within(text: string): string;
  stop(): Promise<void>;
}

export async function startStandIns(): Promise<StandIns> {
  const authority = new Authority();
  const [secure, admin, metrics] = await freePorts(3);
  const jaas = authority.file(
    'users.conf',
    `Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="${PASSWORD}"; };`,
  );
  const [first, second, bastion] = await Promise.all([
    startEmbeddedStandalone({
      config: {
        ...writeKeys(authority),
        secureClientPort: `${secure}`,
        maxSessionTimeout: `${SESSION_MS}`,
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
  const kube = await startKubeApi([server.clientPort, second.server(1).clientPort, second.server(1).clientPort]);
  const { clients, before, after } = await plantTree(server);
  const posted: string[] = [];
  const chat = createHttpServer(({ url = '' }, response) => response.end(void posted.push(url)));
  const events = createServer((socket) => socket.resume().on('error', () => undefined));
  const swaps: readonly (readonly [RegExp, string])[] = [
    [/127\.0\.0\.1:2181\b|\bzk9\b/g, second.connectString],
    [/zk1\.internal:2281/g, `127.0.0.1:${secure}`],
    [/\bzk[123](\.internal)?(:2181)?/g, server.connectString],
    [/localhost:8080/g, `127.0.0.1:${admin}`],
    [/https:\/\/chat\.example\.com/g, `http://127.0.0.1:${await listen(chat)}`],
    [/tcp:9000/g, `tcp:${await listen(events)}`],
    [/--listen 9141/g, `--listen ${metrics}`],
    [/--client-port 3181/g, '--client-port 0'],
    [/ops@bastion(\.example\.com)?/g, bastion.host('bastion')],
    [/ssh host /g, 'ssh bastion env "PATH=\'$PATH\'" ZOOSCOPE_KEYCHAIN=no ZOOSCOPE_HOME="$$PWD/remote" '],
    [/(?<!-)\bssh /g, `ssh -F ${bastion.configFile} `],
    [/\/var\/lib\/zookeeper/g, server.dataDir],
    [/\/etc\/zookeeper/g, authority.directory],
    [/\/backup\//g, '$$PWD/'],
    [/--at ('.*?'|\S+)/g, `--at ${before}`],
    [/--at-to \S+/g, `--at-to ${after}`],
  ];
  return {
    server,
    posted,
    keys: authority.directory,
    env: {
      ...kube.env,
      ZOOSCOPE_SSH_CONFIG: bastion.configFile,
      ZOOSCOPE_SASL_PASSWORD: PASSWORD,
      ZOOSCOPE_CERT_PASSWORD: PASSWORD,
    },
    within: (text) => swaps.reduce((swapped, [name, standIn]) => swapped.replace(name, standIn), text),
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
function writeKeys(authority: Authority): Record<string, string> {
  const server = authority.issue({ subject: '/CN=server', names: 'DNS:localhost,IP:127.0.0.1' });
  for (const name of ['authority.pem', 'chain.crt', 'members-trust.pem'])
    authority.file(name, authority.own.certificate);
  for (const name of ['server.pem', 'member.pem']) authority.file(name, server.key + server.certificate);
  authority.file('server.key', server.key);
  authority.file('server.crt', server.certificate);
  copyFileSync(authority.pkcs12(authority.issue({ subject: '/CN=ann' }), PASSWORD, 'key'), authority.file('me.p12'));
  return pemStores(authority, server);
}

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}
