/**
 * Runs several servers as one ensemble, or one standalone server, behind a single handle. It assigns the ports and
 * writes the data directories, zoo.cfg and myid files. A failed start leaves nothing behind, and directories that the
 * caller supplied are never deleted.
 */

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pickFreePorts } from './ports.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from './process-guard.ts';
import { createServerProcess, type ServerLaunchCommandBuilder, type ServerHandle } from './server-process.ts';

/** A running ensemble or standalone server, of either Apache or embedded servers. */
export interface ServerGroupHandle {
  readonly name: string;
  /** The addresses of all servers, separated by commas. */
  readonly connectString: string;
  readonly servers: readonly ServerHandle[];
  /** Returns the server with this id. */
  server(id: number): ServerHandle;
  /**
   * Returns the running server that reports the mode leader or standalone. Waits for one if an election is in progress.
   */
  leader(timeoutMs?: number): Promise<ServerHandle>;
  /** Returns the running servers that report the mode follower. */
  followers(): Promise<ServerHandle[]>;
  /** Kills every server and removes all temporary directories. It is safe to call more than once. */
  stopAll(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

export interface ServerGroupMemberSpec {
  readonly kind: 'apache' | 'embedded';
  readonly launcher: ServerLaunchCommandBuilder;
  /** Whether the server is an observer. The default is a participant. */
  readonly observer?: boolean;
  /** Settings for this server's zoo.cfg that override those of the group. */
  readonly config?: Readonly<Record<string, string>>;
  /** Additional JVM options for this server. They override the options of the group. */
  readonly jvm?: readonly string[];
  /** The host name that the other members use to reach this server. The default is 127.0.0.1. */
  readonly quorumHost?: string;
  /** The loopback address on which the server accepts clients. The default is a free port on 127.0.0.1. */
  readonly clientAddress?: { readonly host: string; readonly port: number };
  /** Called when the server's process has started or exited. */
  readonly onRunningChange?: (running: boolean) => void;
  /** A data directory that the caller owns and that is not deleted afterwards. The default is a temporary directory. */
  readonly dataDir?: string;
}

export interface ServerGroupSpec {
  readonly name: string;
  readonly members: readonly ServerGroupMemberSpec[];
  /** Whether to write `server.N` lines and myid files, even if there is only one member. */
  readonly quorum: boolean;
  readonly config?: Readonly<Record<string, string>>;
  readonly jvm?: readonly string[];
  /**
   * Whether starting waits until the servers serve clients (the default), or only until their processes are running.
   */
  readonly waitServing?: boolean;
  /**
   * Returns the port through which member `from` reaches `port` of member `to`, so that a test can put a proxy between
   * them. By default, members connect directly.
   */
  readonly between?: (from: number, to: number, port: number) => Promise<number>;
  /** Called when the configuration files and data directories exist, before the first start. */
  readonly prepare?: ((servers: readonly ServerHandle[]) => Promise<void>) | undefined;
}

const host = '127.0.0.1';

const DEFAULT_CONFIG: Readonly<Record<string, string>> = {
  tickTime: '500',
  initLimit: '20',
  syncLimit: '10',
  maxClientCnxns: '0',
  'admin.enableServer': 'false',
  '4lw.commands.whitelist': '*',
};

interface MemberWithPorts {
  readonly member: ServerGroupMemberSpec;
  readonly id: number;
  readonly clientPort: number;
  readonly quorumPort: number;
  readonly electionPort: number;
}

/** Starts the servers and waits until all of them serve clients. */
export async function startServers(spec: ServerGroupSpec): Promise<ServerGroupHandle> {
  const directory = createTemporaryDirectory();
  try {
    const membersWithPorts = await withPorts(spec.members);
    const servers = await Promise.all(
      membersWithPorts.map(async (one) =>
        prepareServer(
          spec,
          one,
          spec.quorum ? await buildServerConfigLines(spec, one, membersWithPorts) : [],
          directory,
        ),
      ),
    );
    await spec.prepare?.(servers);
    const group = createGroupHandle(spec.name, servers, directory);
    try {
      await Promise.all(servers.map((server) => server.start({ waitServing: spec.waitServing ?? true })));
    } catch (error) {
      await group.stopAll();
      throw error;
    }
    return group;
  } catch (error) {
    removeTemporaryDirectory(directory);
    throw error;
  }
}

async function withPorts(members: readonly ServerGroupMemberSpec[]): Promise<MemberWithPorts[]> {
  const ports = await pickFreePorts(members.length * 3);
  return members.map((member, index) => {
    const [clientPort, quorumPort, electionPort] = ports.slice(index * 3, index * 3 + 3);
    if (clientPort === undefined || quorumPort === undefined || electionPort === undefined)
      throw new Error('too few free ports');
    return { member, id: index + 1, clientPort: member.clientAddress?.port ?? clientPort, quorumPort, electionPort };
  });
}

/**
 * Returns the `server.N` lines for one member's zoo.cfg.
 *
 * A member sends its own address in its first election message. If the test uses proxies, a peer could connect to that
 * address and bypass the proxy. To prevent this, the member then lists its own address as 0.0.0.0, which peers ignore.
 */
function buildServerConfigLines(
  { between }: ServerGroupSpec,
  from: MemberWithPorts,
  all: readonly MemberWithPorts[],
): Promise<string[]> {
  return Promise.all(
    all.map(async ({ id, member, quorumPort, electionPort }) => {
      const role = member.observer === true ? ':observer' : '';
      if (between === undefined)
        return `server.${id}=${member.quorumHost ?? host}:${quorumPort}:${electionPort}${role}`;
      if (id === from.id) return `server.${id}=0.0.0.0:${quorumPort}:${electionPort}${role}`;
      return `server.${id}=${host}:${await between(from.id, id, quorumPort)}:${await between(from.id, id, electionPort)}${role}`;
    }),
  );
}

function prepareServer(
  spec: ServerGroupSpec,
  assignment: MemberWithPorts,
  buildServerConfigLines: readonly string[],
  directory: string,
): ServerHandle {
  const { member, id, clientPort } = assignment;
  const clientHost = member.clientAddress?.host ?? host;
  const home = join(directory, `server-${id}`);
  const dataDir = member.dataDir ?? join(home, 'data');
  mkdirSync(home, { recursive: true });
  mkdirSync(dataDir, { recursive: true });
  if (buildServerConfigLines.length > 0) writeFileSync(join(dataDir, 'myid'), `${id}\n`);
  const config: Record<string, string> = {
    ...DEFAULT_CONFIG,
    dataDir: toConfigPath(dataDir),
    clientPort: String(clientPort),
    clientPortAddress: clientHost,
    ...(member.observer === true ? { peerType: 'observer' } : {}),
    ...spec.config,
    ...member.config,
  };
  const text = [...Object.entries(config).map(([key, value]) => `${key}=${value}`), ...buildServerConfigLines, ''].join(
    '\n',
  );
  const configFile = join(home, 'zoo.cfg');
  writeFileSync(configFile, text);
  return createServerProcess({
    id,
    kind: member.kind,
    host: clientHost,
    onRunningChange: member.onRunningChange,
    clientPort,
    dataDir,
    configFile,
    logFile: join(home, 'server.log'),
    jvm: [...(spec.jvm ?? []), ...(member.jvm ?? [])],
    launcher: member.launcher,
  });
}

/** Replaces backslashes, because zoo.cfg is a Java properties file, in which a backslash starts an escape sequence. */
function toConfigPath(path: string): string {
  return path.replaceAll('\\', '/');
}

function createGroupHandle(name: string, servers: readonly ServerHandle[], directory: string): ServerGroupHandle {
  const findServersInMode = async (wanted: readonly string[]): Promise<ServerHandle[]> => {
    const modes = await Promise.all(servers.map(async (server) => (server.running ? server.mode() : undefined)));
    return servers.filter((_, index) => wanted.includes(modes[index] ?? ''));
  };
  const stopAll = async (): Promise<void> => {
    await Promise.all(servers.map((server) => server.kill()));
    if (existsSync(directory)) removeTemporaryDirectory(directory);
  };
  return {
    name,
    connectString: servers.map((server) => server.connectString).join(','),
    servers,
    server(id) {
      const server = servers.find((candidate) => candidate.id === id);
      if (server === undefined) throw new Error(`no server ${id} in ${name}`);
      return server;
    },
    async leader(timeoutMs = 20_000) {
      const deadline = Date.now() + timeoutMs;
      while (Date.now() < deadline) {
        const [leader] = await findServersInMode(['leader', 'standalone']);
        if (leader !== undefined) return leader;
        await new Promise((resolve) => setTimeout(resolve, 50));
      }
      throw new Error(`no leader in ${name} within ${timeoutMs} ms`);
    },
    followers: () => findServersInMode(['follower']),
    stopAll,
    [Symbol.asyncDispose]: stopAll,
  };
}
