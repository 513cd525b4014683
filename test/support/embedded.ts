/**
 * Starts embedded servers as child processes. Tests control them through the same interface as Apache's servers. This
 * module also lists the server setups against which the shared client tests run. The app must be built first.
 *
 * Command line: node out/main/server.js [-Dname=value ...] <zoo.cfg>
 */

import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import {
  apacheLauncher,
  toServerGroupSettings,
  createEnsembleMemberSpecs,
  startApacheEnsemble,
  startApacheStandalone,
  type TestEnsembleOptions,
  type TestStandaloneOptions,
} from './apache.ts';
import type { PrerequisiteName } from './requirements.ts';
import { startServers, type ServerGroupHandle } from './server-group.ts';
import type { ServerEngine, ServerLaunchCommandBuilder } from './server-process.ts';

export type { ServerGroupHandle } from './server-group.ts';
export type { ServerHandle } from './server-process.ts';

/** Returns the path of the built server's entry point. The environment variable ZOOSCOPE_SERVER overrides it. */
export function getEmbeddedServerScriptPath(): string {
  return process.env['ZOOSCOPE_SERVER'] ?? fileURLToPath(new URL('../../out/main/server.js', import.meta.url));
}

/** Builds the command line of the embedded server. Only the JVM options of the form `-Dname=value` are passed on. */
export const embeddedServerLauncher: ServerLaunchCommandBuilder = (configFile, jvm) => {
  const entry = getEmbeddedServerScriptPath();
  if (!existsSync(entry)) throw new Error(`${entry} is not there: build the app first (npm run build)`);
  return {
    command: process.execPath,
    args: [entry, ...jvm.filter((option) => option.startsWith('-D')), configFile],
  };
};

/** Starts a standalone embedded server. */
export function startEmbeddedStandalone(options: TestStandaloneOptions = {}): Promise<ServerGroupHandle> {
  return startServers({
    ...toServerGroupSettings(options),
    name: 'embedded standalone',
    quorum: false,
    members: [
      {
        kind: 'embedded',
        launcher: embeddedServerLauncher,
        ...(options.dataDir === undefined ? {} : { dataDir: options.dataDir }),
      },
    ],
  });
}

/** Starts an ensemble of embedded servers and waits until every server serves clients. */
export function startEmbeddedEnsemble(options: TestEnsembleOptions): Promise<ServerGroupHandle> {
  return startServers({
    ...toServerGroupSettings(options),
    name: `embedded, ${options.servers} servers`,
    quorum: true,
    members: createEnsembleMemberSpecs({ kind: 'embedded', launcher: embeddedServerLauncher }, options),
  });
}

/** The Apache and embedded server implementations, for tests that switch a server between them. */
export const SERVER_IMPLEMENTATIONS: Readonly<Record<ServerEngine['kind'], ServerEngine>> = {
  apache: { kind: 'apache', launcher: apacheLauncher },
  embedded: { kind: 'embedded', launcher: embeddedServerLauncher },
};

/** Starts an ensemble that mixes Apache and embedded servers. `kinds` lists them in server id order. */
export function startMixedEnsemble(
  kinds: readonly ServerEngine['kind'][],
  options: Omit<TestEnsembleOptions, 'servers' | 'observers'> = {},
): Promise<ServerGroupHandle> {
  return startServers({
    ...toServerGroupSettings({ ...options, servers: kinds.length }),
    name: `mixed: ${kinds.join(', ')}`,
    quorum: true,
    members: kinds.map((kind, index) => {
      const dataDir = options.dataDirs?.[index];
      return { ...SERVER_IMPLEMENTATIONS[kind], ...(dataDir === undefined ? {} : { dataDir }) };
    }),
  });
}

/** Starts an ensemble of the given voters, in server id order, and one observer with the highest id. */
export function startEnsembleWithObserver(
  voters: readonly ServerEngine['kind'][],
  observer: ServerEngine['kind'],
  options: Pick<TestEnsembleOptions, 'config' | 'jvm'> = {},
): Promise<ServerGroupHandle> {
  return startServers({
    ...toServerGroupSettings({ ...options, servers: voters.length }),
    name: `${voters.join(', ')}, observed by ${observer}`,
    quorum: true,
    members: [
      ...voters.map((kind) => SERVER_IMPLEMENTATIONS[kind]),
      { ...SERVER_IMPLEMENTATIONS[observer], observer: true },
    ],
  });
}

export interface ServerTopologyOptions {
  readonly config?: Readonly<Record<string, string>>;
  readonly jvm?: readonly string[];
}

export interface ServerTopology {
  readonly name: string;
  /** The test prerequisites of this topology, to be passed to `describeWithPrerequisites`. */
  readonly prerequisites: readonly PrerequisiteName[];
  readonly kind: 'apache' | 'embedded';
  readonly serverCount: number;
  start(options?: ServerTopologyOptions): Promise<ServerGroupHandle>;
}

/** The server setups that the shared client tests run against. */
export const SERVER_TOPOLOGIES: readonly ServerTopology[] = [
  {
    name: 'Apache standalone',
    prerequisites: ['java', 'zookeeper'],
    kind: 'apache',
    serverCount: 1,
    start: (options) => startApacheStandalone(options),
  },
  {
    name: 'Apache 3 nodes',
    prerequisites: ['java', 'zookeeper'],
    kind: 'apache',
    serverCount: 3,
    start: (options) => startApacheEnsemble({ ...options, servers: 3 }),
  },
  {
    name: 'embedded standalone',
    prerequisites: [],
    kind: 'embedded',
    serverCount: 1,
    start: (options) => startEmbeddedStandalone(options),
  },
];
