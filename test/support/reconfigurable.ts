/**
 * Ensembles that can be reconfigured while they run: servers whose lines have all their ports. Members may know each
 * other by names that nobody else does, as in containers.
 * Must hold: no process and no temporary directory outlives the test.
 */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { apacheLauncher } from './apache.ts';
import { embeddedLauncher } from './embedded.ts';
import { startKazoo } from './kazoo.ts';
import { freePorts } from './ports.ts';
import { removeTemporaryDirectory, temporaryDirectory } from './process-guard.ts';
import { createServerProcess, type Engine, type ServerHandle } from './server-process.ts';

export type Kind = Engine['kind'];
export type Role = 'participant' | 'observer';

export interface ReconfigurableSpec {
  readonly kinds: readonly Kind[];
  /** So many know each other from the start; the others join. */
  readonly members: number;
  /** What those are who join. Default participant. */
  readonly newcomer?: Role;
  /** What the members call one of them; only Apache's servers then find it. Default its address. */
  readonly nameOf?: (id: number) => string;
  /** zoo.cfg keys over the defaults. */
  readonly config?: Readonly<Record<string, string>>;
  readonly jvm?: readonly string[];
}

export interface Reconfigurable {
  readonly servers: readonly ServerHandle[];
  /** Of a server, as a configuration has it. */
  line(id: number, role?: Role): string;
  [Symbol.asyncDispose](): Promise<void>;
}

/** Prepares the servers; the caller starts them. */
export async function prepareReconfigurable({
  kinds,
  members,
  newcomer = 'participant',
  nameOf = () => '127.0.0.1',
  config = {},
  jvm = [],
}: ReconfigurableSpec): Promise<Reconfigurable> {
  const ports = await freePorts(kinds.length * 3);
  const directory = temporaryDirectory();
  const ids = kinds.map((_, index) => index + 1);
  const line = (id: number, role: Role = 'participant'): string => {
    const [client, quorum, election] = ports.slice((id - 1) * 3, id * 3);
    return `server.${id}=${nameOf(id)}:${quorum}:${election}:${role};${nameOf(id)}:${client}`;
  };
  const hosts = join(directory, 'hosts');
  writeFileSync(hosts, ids.map((id) => `127.0.0.1 ${nameOf(id)}\n`).join(''));
  const servers = kinds.map((kind, index) => {
    const id = index + 1;
    const home = join(directory, `server-${id}`);
    const dataDir = join(home, 'data');
    mkdirSync(dataDir, { recursive: true });
    writeFileSync(join(dataDir, 'myid'), `${id}\n`);
    const known = ids.filter((one) => one <= members || one === id);
    const keys = {
      tickTime: '500',
      initLimit: '20',
      syncLimit: '10',
      dataDir,
      reconfigEnabled: 'true',
      'admin.enableServer': 'false',
      '4lw.commands.whitelist': '*',
      standaloneEnabled: 'false',
      skipACL: 'yes',
      ...config,
    };
    const dynamic = join(home, 'zoo.cfg.dynamic');
    writeFileSync(dynamic, `${known.map((one) => line(one, one > members ? newcomer : 'participant')).join('\n')}\n`);
    const configFile = join(home, 'zoo.cfg');
    writeFileSync(
      configFile,
      `${Object.entries(keys)
        .map(([key, value]) => `${key}=${value}`)
        .join('\n')}\ndynamicConfigFile=${dynamic}\n`,
    );
    return createServerProcess({
      id,
      kind,
      dataDir,
      configFile,
      clientPort: ports[index * 3] ?? 0,
      logFile: join(home, 'server.log'),
      jvm: [...jvm, ...(kind === 'apache' && nameOf(id) !== '127.0.0.1' ? [`-Djdk.net.hosts.file=${hosts}`] : [])],
      launcher: kind === 'apache' ? apacheLauncher : embeddedLauncher,
    });
  });
  return {
    servers,
    line,
    async [Symbol.asyncDispose]() {
      await Promise.all(servers.map((server) => server.kill()));
      removeTemporaryDirectory(directory);
    },
  };
}

/** Lets servers join (by their lines) and leave (by their ids), both separated by commas. @returns the new configuration */
export async function reconfig(at: ServerHandle, joining: string, leaving: string): Promise<string> {
  const kazoo = await startKazoo(at.connectString);
  try {
    return String(
      await kazoo.run(
        'data, stat = zk.reconfig(args["joining"] or None, args["leaving"] or None, None)\nresult = data.decode()',
        { joining, leaving },
      ),
    );
  } finally {
    await kazoo.close();
  }
}
