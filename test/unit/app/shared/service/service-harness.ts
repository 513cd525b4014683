/**
 * A test harness that runs the backend services with all external dependencies faked. Its helpers call the services as
 * the renderer does.
 */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Emitter } from '#core/base/emitter.ts';
import { createSeededRandom } from '#core/base/random.ts';
import { silentLogger } from '#core/base/logger.ts';
import type { Transport } from '#core/client/transport.ts';
import { PROFILE_DEFAULTS, type ProfileDraft } from '#app/connections/contract/connections.ts';
import type {
  CommandName,
  EventName,
  EventPayload,
  CommandParams,
  CommandResult,
} from '#app/shared/contract/contract.ts';
import type { ApacheInstallationSearchReport } from '#features/local-ensemble/contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { createFilterRunner } from '#app/values/node/filter-runner.ts';
import { createNodeJsConsoleEnvironment } from '#features/console/node/console-machine.ts';
import { nodeJsMessageDigests } from '#platform/runtime/node-digests.ts';
import { createCallDispatcher, type CallDispatcher } from '#app/backend/node/dispatcher.ts';
import type {
  MonitoringCommandSender,
  DnsLookupResult,
  SecretStorageState,
  SecretStore,
  DocumentStore,
  DocumentLoadResult,
} from '#app/shared/service/ports.ts';
import type {
  LocalServerExit,
  LocalServerProcess,
  LocalServerManager,
} from '#features/local-ensemble/service/ports.ts';
import type { AppServices } from '#app/backend/service/services.ts';
import { ConnectionLostError, UsageError } from '#core/model/errors.ts';
import * as v from 'valibot';
import { expect } from 'vitest';
import { createFakeClock, flushAsyncWork, type FakeClock } from './fake-clock.ts';
import { createInMemoryTransferStorage, type InMemoryTransferStorage } from './memory-logs.ts';
import { FakeEnsemble, FakeZooKeeper } from './fake-zookeeper.ts';
import { createTestServices, type TestBackendPorts } from '#test/support/features.ts';

type StoreName =
  | 'profiles'
  | 'settings'
  | 'lab'
  | 'backups'
  | 'snapshots'
  | 'bookmarks'
  | 'seen-favourites'
  | 'drafts'
  | 'custom-formats'
  | 'expected-differences'
  | 'shared-connections';

export interface MemoryDocumentStore extends DocumentStore {
  stored: DocumentLoadResult;
  aside: unknown[];
  saves: number;
  failing: boolean;
}

export function createMemoryDocumentStore(stored: DocumentLoadResult = { kind: 'none' }): MemoryDocumentStore {
  const store: MemoryDocumentStore = {
    stored,
    aside: [],
    saves: 0,
    failing: false,
    load: async () => structuredClone(store.stored),
    async save(value) {
      if (store.failing) throw new RangeError('no space left on the device');
      store.saves++;
      store.stored = { kind: 'document', value: JSON.parse(JSON.stringify(value)) as unknown };
    },
    async setAside() {
      store.aside.push(store.stored);
      store.stored = { kind: 'none' };
      return 'somewhere/document.bad';
    },
  };
  return store;
}

export function createMemorySecretStore(): SecretStore & { readonly map: Map<string, string> } {
  const map = new Map<string, string>();
  const changed = new Emitter<SecretStorageState>();
  const state: SecretStorageState = {
    kind: 'memory',
    location: 'memory',
    isConfigured: true,
    locked: false,
    isPromptOpen: false,
    keychainProblem: null,
  };
  const emitState = async (): Promise<SecretStorageState> => {
    changed.emit(state);
    return state;
  };
  return {
    map,
    storage: { changed, state: async () => state, unlock: emitState, changeStorage: emitState },
    get: async (key) => map.get(key) ?? null,
    set: async (key, secret) => void map.set(key, secret),
    remove: async (key) => void map.delete(key),
  };
}

export interface FakeLocalServer {
  exit: (exit: LocalServerExit) => void;
  readonly id: number;
  readonly clientPort: number;
  /** The role that the server reports, or null if it is not serving requests. */
  role: string | null;
  readonly engine: string;
  stays: boolean;
  paused: boolean;
}

export interface FakeLocalServers extends LocalServerManager {
  /** The number of servers and observers of each local ensemble, keyed by its directory. */
  readonly dirs: Map<string, { readonly count: number; readonly observers: number }>;
  /** The running servers, keyed by directory and server id, such as `/data/<ensembleId>/1`. */
  readonly running: Map<string, FakeLocalServer>;
  /** The client port of the first server of every local ensemble. */
  port: number;
  failing: Error | null;
  /** Whether a server gets a role as soon as it starts. If false, the server has no role until `elect` is called. */
  electing: boolean;
  /** The ids of the servers that fail to start. */
  readonly broken: Set<number>;
  apache: ApacheInstallationSearchReport;
  /** Makes a running server the leader and all other running servers followers. */
  elect(leader: FakeLocalServer): void;
}

export function createFakeLocalServers(): FakeLocalServers {
  // A directory that is not in `dirs` is treated as an ensemble of one server, as older app versions created.
  const shapeOf = (dir: string): { count: number; observers: number } =>
    servers.dirs.get(dir) ?? { count: 1, observers: 0 };
  const handle = (server: FakeLocalServer): LocalServerProcess => {
    const exitWith = (behaviour: LocalServerExit) => async (): Promise<void> => {
      await flushAsyncWork();
      server.exit(behaviour);
    };
    return {
      pid: 4710 + server.id,
      clientPort: server.clientPort,
      stop: exitWith({ code: 0, signal: null, logTail: 'stopped' }),
      kill: exitWith({ code: null, signal: 'SIGKILL', logTail: '' }),
      pause: async () => void (server.paused = true),
      resume: async () => void (server.paused = false),
      setStays: (stays) => void (server.stays = stays),
    };
  };
  const servers: FakeLocalServers = {
    dirs: new Map(),
    running: new Map(),
    port: 20_001,
    failing: null,
    electing: true,
    broken: new Set(),
    apache: {
      java: null,
      zookeeper: null,
      javaSearchFailures: ['JAVA_HOME is not set'],
      zookeeperSearchFailures: ['ZOOKEEPER_HOME is not set'],
    },
    elect(leader) {
      for (const server of servers.running.values()) server.role = server === leader ? 'leader' : 'follower';
    },
    async create(ensembleId, { servers: voters, observers }) {
      const dir = `/data/${ensembleId}`;
      servers.dirs.set(dir, { count: voters + observers, observers });
      return { dir };
    },
    async read(dir) {
      const { count, observers } = shapeOf(dir);
      return Array.from({ length: count }, (_, index) => ({
        id: index + 1,
        clientPort: servers.port + index,
        observer: index >= count - observers,
      }));
    },
    async start(dir, id, { engine, stays }, onExit) {
      await flushAsyncWork();
      if (servers.failing !== null) throw servers.failing;
      if (servers.broken.has(id)) throw new UsageError('LocalServerFailed', `server ${id} is broken`);
      const key = `${dir}/${id}`;
      const { count, observers } = shapeOf(dir);
      const role = count === 1 ? 'standalone' : id > count - observers ? 'observer' : id === 3 ? 'leader' : 'follower';
      const exit = (behaviour: LocalServerExit): void => {
        if (servers.running.delete(key)) onExit(behaviour);
      };
      const server: FakeLocalServer = {
        exit,
        id,
        clientPort: servers.port + id - 1,
        role: servers.electing ? role : null,
        engine,
        stays,
        paused: false,
      };
      servers.running.set(key, server);
      return handle(server);
    },
    async find(dir, id, stays, onExit) {
      const key = `${dir}/${id}`;
      const server = servers.running.get(key);
      if (server === undefined) return null;
      server.stays = stays;
      server.exit = (behaviour) => {
        if (servers.running.delete(key)) onExit(behaviour);
      };
      return { ...handle(server), paused: server.paused };
    },
    async files(_dir, id) {
      return {
        configFile: `/server-${id}/zoo.cfg`,
        config: 'tickTime=2000\n',
        logFile: `/server-${id}/server.log`,
        log: 'serving',
        cut: false,
      };
    },
    async findApache() {
      return servers.apache;
    },
    async remove(dir) {
      if (servers.failing !== null) throw servers.failing;
      servers.dirs.delete(dir);
    },
    async close() {
      for (const { stays, exit } of [...servers.running.values()])
        if (!stays) exit({ code: 0, signal: null, logTail: '' });
    },
  };
  return servers;
}

/** Returns the `srvr` reply of the running local server on this port, or undefined if there is none. */
function buildSrvrReply(servers: FakeLocalServers, port: number): string | undefined {
  const server = [...servers.running.values()].find(({ clientPort }) => clientPort === port);
  if (server === undefined) return undefined;
  if (server.role === null) return 'This ZooKeeper instance is not currently serving requests\n';
  return `Zookeeper version: 3.8.0-none, built on now\nZxid: 0x100000002\nMode: ${server.role}\nNode count: 5\n`;
}

/** Creates a transport on which each listed server accepts connections, refuses them or never responds. */
export function createFakeTransport(
  behaviour: Map<string, 'open' | 'refuse' | 'silent'>,
): Transport & { open: number } {
  const transport = {
    open: 0,
    connect: ((address, events) => {
      const mode = behaviour.get(`${address.host}:${address.port}`) ?? 'open';
      let closed = false;
      queueMicrotask(() => {
        if (closed) return;
        if (mode === 'open') events.onOpen();
        if (mode === 'refuse') events.onClose('connection refused (nothing listens there)');
      });
      transport.open++;
      return {
        write: () => undefined,
        close: () => {
          if (!closed) transport.open--;
          closed = true;
        },
      };
    }) satisfies Transport['connect'],
  };
  return transport;
}

export interface ServiceHarness {
  readonly transfer: InMemoryTransferStorage;
  readonly ports: TestBackendPorts;
  readonly services: AppServices;
  readonly dispatcher: CallDispatcher;
  readonly clock: FakeClock;
  readonly ensemble: FakeEnsemble;
  readonly clients: FakeZooKeeper[];
  readonly client: FakeZooKeeper;
  readonly stores: Record<StoreName, MemoryDocumentStore>;
  readonly secrets: ReturnType<typeof createMemorySecretStore>;
  readonly localServers: FakeLocalServers;
  /** The connect strings that currently have sample clients running. */
  readonly sampleClients: Set<string>;
  readonly sockets: Map<string, 'open' | 'refuse' | 'silent'>;
  readonly transport: ReturnType<typeof createFakeTransport>;
  readonly names: Map<string, DnsLookupResult>;
  /** The replies to four-letter commands, keyed by "host:port command". */
  readonly commandReplies: Map<string, string | (() => Promise<string>)>;
  readonly sentCommands: string[];
  readonly events: { name: EventName; payload: unknown }[];
  emitted<N extends EventName>(name: N): EventPayload<N>[];
  /** Makes a call that must succeed, and validates its result against the contract. */
  call<N extends CommandName>(name: N, params: CommandParams<N>): Promise<CommandResult<N>>;
  /** Makes a call that must fail, and returns the failure. */
  fail<N extends CommandName>(name: N, params: CommandParams<N>): Promise<Failure>;
  /**
   * Saves a profile, opens it and waits until it is connected.
   *
   * @returns The connection id.
   */
  open(draft?: Partial<ProfileDraft>): Promise<string>;
}

export interface ServiceHarnessOptions {
  readonly host?: 'electron' | 'web';
  readonly stores?: Partial<Record<StoreName, MemoryDocumentStore>>;
  /**
   * Whether clients connect automatically. If false, they stay in the connecting state until the test connects them.
   */
  readonly autoConnect?: boolean;
  /** The local servers from an earlier run of the app, including any that it left running. */
  readonly localServers?: FakeLocalServers;
  /** The transfer files and logs from an earlier run of the app. */
  readonly transfer?: InMemoryTransferStorage;
  /** Whether local servers may keep running after the app exits. */
  readonly serversMayStay?: boolean;
  /** The dependencies of the Health feature. If they are omitted, connections are not monitored. */
  readonly monitoring?: TestBackendPorts['monitoring'];
  readonly backup?: TestBackendPorts['backup'];
  readonly runFilter?: TestBackendPorts['runFilter'];
}

export function createProfileDraft(draft: Partial<ProfileDraft> = {}): ProfileDraft {
  return { ...PROFILE_DEFAULTS, auth: [], id: null, name: 'test', connectString: 'zk1:2181,zk2:2181', ...draft };
}

export function createServiceHarness(options: ServiceHarnessOptions = {}): ServiceHarness {
  const clock = createFakeClock();
  const ensemble = new FakeEnsemble();
  const clients: FakeZooKeeper[] = [];
  const stores = {
    profiles: createMemoryDocumentStore(),
    settings: createMemoryDocumentStore(),
    lab: createMemoryDocumentStore(),
    backups: createMemoryDocumentStore(),
    snapshots: createMemoryDocumentStore(),
    bookmarks: createMemoryDocumentStore(),
    'seen-favourites': createMemoryDocumentStore(),
    drafts: createMemoryDocumentStore(),
    'custom-formats': createMemoryDocumentStore(),
    'expected-differences': createMemoryDocumentStore(),
    'shared-connections': createMemoryDocumentStore(),
    ...options.stores,
  };
  const secrets = createMemorySecretStore();
  const localServers = options.localServers ?? createFakeLocalServers();
  const sampleClients = new Set<string>();
  const sockets = new Map<string, 'open' | 'refuse' | 'silent'>();
  const transport = createFakeTransport(sockets);
  const names = new Map<string, DnsLookupResult>();
  const commandReplies: ServiceHarness['commandReplies'] = new Map();
  const sentCommands: string[] = [];
  const askServer: MonitoringCommandSender = async ({ host, port }, command) => {
    sentCommands.push(`${host}:${port} ${command}`);
    const reply =
      commandReplies.get(`${host}:${port} ${command}`) ??
      (command === 'srvr' ? buildSrvrReply(localServers, port) : undefined);
    if (reply === undefined) throw new ConnectionLostError(`${host}:${port}: connection refused`, false);
    return typeof reply === 'string' ? reply : reply();
  };
  const transfer = options.transfer ?? createInMemoryTransferStorage();
  const ports: TestBackendPorts = {
    app: {
      version: '0.0.0',
      host: options.host ?? 'web',
      platform: 'test',
      serversMayStay: options.serversMayStay ?? true,
    },
    openStore: (name) => stores[name as StoreName],
    secrets,
    localServers,
    startSampleClients(connectString) {
      sampleClients.add(connectString);
      return { stop: async () => void sampleClients.delete(connectString) };
    },
    transport,
    consoleMachine: {
      ...createNodeJsConsoleEnvironment({ dataDirectory: '.', folder: '.' }),
      histories: createInMemoryTransferStorage().history,
    },
    resolver: { lookup: async (host) => names.get(host) ?? { ok: true, addresses: ['10.0.0.1'] } },
    digests: nodeJsMessageDigests,
    hash: { sha1: (bytes) => new Uint8Array(createHash('sha1').update(bytes).digest()) },
    clock,
    random: createSeededRandom(1),
    logger: silentLogger,
    transfer,
    sessionsFolder: transfer.sessions,
    runFilter: options.runFilter ?? createFilterRunner('resources'),
    prepareSeed: () => Promise.reject(new Error('this test has no seeds')),
    readResource: async (name) => readFileSync(new URL(`../../../../../resources/${name}`, import.meta.url), 'utf8'),
    askServer,
    // AdminServer replies come from the same map as four-letter commands, keyed by address and command.
    askAdmin: askServer,
    ...(options.monitoring && { monitoring: options.monitoring }),
    ...(options.backup && { backup: options.backup }),
    openClient(clientOptions) {
      const client = new FakeZooKeeper(ensemble, clientOptions);
      client.querySrvr = (server) => askServer(server, 'srvr', { timeoutMs: 2_000 });
      clients.push(client);
      if (options.autoConnect !== false) queueMicrotask(() => client.connect());
      return client;
    },
  };
  const services = createTestServices(ports);
  const dispatcher = createCallDispatcher(services);
  const events: ServiceHarness['events'] = [];
  dispatcher.onEvent((name, payload) => events.push({ name: name as EventName, payload }));
  let calls = 0;

  const harness: ServiceHarness = {
    transfer,
    ports,
    services,
    dispatcher,
    clock,
    ensemble,
    clients,
    stores,
    secrets,
    localServers,
    sampleClients,
    sockets,
    transport,
    names,
    commandReplies,
    sentCommands,
    events,
    get client() {
      return clients.at(-1) as FakeZooKeeper;
    },
    emitted: <N extends EventName>(name: N) =>
      events.filter((event) => event.name === name).map((event) => event.payload as EventPayload<N>),
    async call<N extends CommandName>(name: N, params: CommandParams<N>) {
      const outcome = await dispatcher.call(`call-${++calls}`, name, params);
      if (!outcome.ok) throw new TypeError(`${name} failed: ${outcome.failure.code}: ${outcome.failure.message}`);
      return v.parse(services.commands[name].result as never, outcome.value) as CommandResult<N>;
    },
    async fail(name, params) {
      const outcome = await dispatcher.call(`call-${++calls}`, name, params);
      expect(outcome.ok).toBe(false);
      return (outcome as Extract<typeof outcome, { ok: false }>).failure;
    },
    async open(draft = {}) {
      const { id } = await harness.call('profiles.save', createProfileDraft(draft));
      const { connectionId } = await harness.call('connections.open', { profileId: id });
      await flushAsyncWork();
      // Reset the request counts, so that tests do not count the initial read of the ensemble configuration.
      harness.client.counts.clear();
      return connectionId;
    },
  };
  return harness;
}

export const toUtf8Bytes = (value: string): Uint8Array<ArrayBuffer> => new TextEncoder().encode(value);
