/**
 * Runs the app's services and the real client against the embedded server, in one process and in simulated time. It
 * counts every resource that they could leak: timers, connections, open logs, files and heap objects.
 */

import { queryObjects } from 'node:v8';
import { silentLogger } from '../../src/core/base/logger.ts';
import { createSeededRandom } from '../../src/core/base/random.ts';
import { connectZooKeeper } from '../../src/core/client/connect-zookeeper.ts';
import type { Connection, ConnectionEvents, Transport } from '../../src/core/client/transport.ts';
import type { CommandName, CommandParams, CommandResult } from '../../src/app/shared/contract/contract.ts';
import type { SocketHandler } from '../../src/server/clients/listener.ts';
import { parseZooCfg } from '../../src/server/config/zoo-cfg.ts';
import { StandaloneServer } from '../../src/server/standalone-server.ts';
import { createCallDispatcher } from '../../src/app/backend/node/dispatcher.ts';
import { nodeJsMessageDigests } from '../../src/platform/runtime/node-digests.ts';
import { nodeGzip } from '../../src/platform/runtime/node-gzip.ts';
import type { LogFolder } from '../../src/app/shared/service/ports.ts';
import type { AppServices } from '../../src/app/backend/service/services.ts';
import { FakeClock, flushPromises } from '../unit/core/client/fake-clock.ts';
import { createServiceHarness } from '../unit/app/shared/service/service-harness.ts';
import { createInMemoryLogFolder, type InMemoryLogFolder } from '../unit/app/shared/service/memory-logs.ts';
import type { SocketAcceptor } from './sim-client.ts';
import { SimDisk } from './sim-disk.ts';
import { createTestServices, type TestBackendPorts } from '../support/features.ts';

const ZOO_CFG = [
  'tickTime=2000',
  'dataDir=/data',
  'clientPort=2181',
  'preAllocSize=0',
  'snapCount=200',
  'autopurge.purgeInterval=1',
  '4lw.commands.whitelist=*',
];
const TIMEOUT_MS = 120_000;

/** One simulated UI window that calls the app's services. */
export interface SimulatedUiWindow {
  /**
   * Advances the simulated time until the call returns.
   *
   * @throws Error if the call fails.
   */
  call<N extends CommandName>(name: N, params: CommandParams<N>): Promise<CommandResult<N>>;
  close(): void;
}

export class LongRunSimulation {
  readonly clock = new FakeClock();
  readonly services: AppServices;
  readonly transport: Transport = { connect: ({ port }, events) => this.#connect(port, events) };
  /** The messages that the app has logged at the error level. */
  readonly errors: string[] = [];
  readonly #random = createSeededRandom(1);
  readonly #disk = new SimDisk(this.#random);
  readonly #storage = this.#disk.open();
  readonly #folders = new Map<string, InMemoryLogFolder>();
  readonly #openLogs = new Set<object>();
  /** One function for each open connection, which drops that connection. */
  readonly #connectionClosers = new Set<() => void>();
  #accept: SocketAcceptor | null = null;
  #serial = 0;

  constructor(openClient = connectZooKeeper) {
    const fakes: { -readonly [Name in keyof TestBackendPorts]: TestBackendPorts[Name] } = {
      ...createServiceHarness().ports,
    };
    delete fakes.askServer;
    delete fakes.askAdmin;
    this.services = createTestServices({
      ...fakes,
      clock: this.clock,
      logger: { ...silentLogger, log: (level, text) => void (level === 'error' && this.errors.push(text)) },
      transport: this.transport,
      openClient,
      transfer: {
        ...fakes.transfer,
        jobs: this.#createFolder('jobs'),
        history: this.#createFolder('history'),
      },
      sessionsFolder: this.#createFolder('sessions'),
      monitoring: {
        folder: this.#createFolder('health'),
        messenger: { post: () => Promise.resolve({ status: 200, body: '' }), hmacSha256: () => '', run: flushPromises },
      },
    });
  }

  startServer(): Promise<StandaloneServer> {
    return this.runUntilSettled(
      StandaloneServer.start(
        {
          clock: this.clock,
          random: this.#random,
          logger: silentLogger,
          digests: nodeJsMessageDigests,
          gzip: nodeGzip,
          snapshots: this.#storage,
          logs: this.#storage,
          snapshotDirectory: '/data/version-2',
          logDirectory: '/data/version-2',
          defer: queueMicrotask,
          host: { environment: () => [], openFiles: () => null, formatDate: String },
          listenHttp: () => Promise.reject(new Error('no HTTP here')),
          listen: (_options, accept) => {
            this.#accept = accept;
            return Promise.resolve({ host: '127.0.0.1', port: 2181, close: flushPromises });
          },
        },
        { config: parseZooCfg(ZOO_CFG.join('\n')), onFailure: (error) => void this.errors.push(String(error)) },
      ),
    );
  }

  openWindow(): SimulatedUiWindow {
    const dispatcher = createCallDispatcher(this.services);
    dispatcher.onEvent(() => undefined);
    return {
      call: async <N extends CommandName>(name: N, params: CommandParams<N>) => {
        const outcome = await this.runUntilSettled(dispatcher.call(`call-${++this.#serial}`, name, params));
        if (!outcome.ok) throw new Error(`${name}: ${outcome.failure.message}`);
        return outcome.value as CommandResult<N>;
      },
      close: () => dispatcher.close(),
    };
  }

  /** Advances the simulated time until `work` settles. */
  async runUntilSettled<T>(work: Promise<T>): Promise<T> {
    let ended = false;
    void Promise.allSettled([work]).then(() => (ended = true));
    const untilMs = this.clock.nowMs + TIMEOUT_MS;
    while (!ended && this.clock.nowMs < untilMs) await this.advance(10);
    if (!ended) throw new Error(`no end within ${TIMEOUT_MS} ms`);
    return work;
  }

  async advance(ms: number): Promise<void> {
    for (let remainingMs = ms; remainingMs > 0; remainingMs -= 1_000) {
      await this.clock.advance(Math.min(remainingMs, 1_000));
      while (this.#disk.waiting > 0) {
        this.#disk.step();
        await flushPromises();
      }
    }
  }

  /** Drops every connection, and refuses new ones for `ms` milliseconds. */
  async simulateOutage(ms: number): Promise<void> {
    const accept = this.#accept;
    this.#accept = null;
    for (const cut of this.#connectionClosers) cut();
    await this.advance(ms);
    this.#accept = accept;
  }

  countHandles(): { timers: number; connections: number; openLogs: number } {
    return { timers: this.clock.timers, connections: this.#connectionClosers.size, openLogs: this.#openLogs.size };
  }

  /** Returns the files of the app and of the server, as `folder/name`. */
  async listFiles(): Promise<string[]> {
    const serverFiles = await this.runUntilSettled(this.#storage.list());
    return [
      ...serverFiles.map((name) => `server/${name}`),
      ...[...this.#folders].flatMap(([folder, { files }]) => [...files.keys()].map((name) => `${folder}/${name}`)),
    ];
  }

  /**
   * Measures the heap after a garbage collection. A leaked listener, call or connection retains functions or promises,
   * so those are counted.
   */
  measureHeap(): { functions: number; promises: number; bytes: number } {
    return {
      functions: queryObjects(Function, { format: 'count' }),
      promises: queryObjects(Promise, { format: 'count' }),
      bytes: process.memoryUsage().heapUsed,
    };
  }

  /**
   * Creates an in-memory log folder. As on a real disk, a log counts as open from its first append until it is closed.
   */
  #createFolder(name: string): LogFolder {
    const folder = createInMemoryLogFolder();
    this.#folders.set(name, folder);
    return {
      ...folder,
      log: (file) => {
        const log = folder.log(file);
        return {
          ...log,
          append: (lines) => (this.#openLogs.add(log), log.append(lines)),
          close: async () => void this.#openLogs.delete(log),
        };
      },
    };
  }

  #connect(port: number, events: ConnectionEvents): Connection {
    let server: SocketHandler | null = null;
    let client: ConnectionEvents | null = events;
    const defer = (action: () => void): void =>
      void Promise.resolve().then(() => this.#connectionClosers.has(cut) && action());
    const send = (bytes: Uint8Array, to: Pick<SocketHandler, 'onData'> | null): void => {
      const copy = bytes.slice();
      defer(() => (to === server || to === client ? to?.onData(copy) : undefined));
    };
    const cut = (): void =>
      defer(() => {
        this.#connectionClosers.delete(cut);
        server?.onClose();
        client?.onClose(server === null ? 'connection refused' : null);
      });
    this.#connectionClosers.add(cut);
    defer(() => {
      const address = { remoteAddress: '127.0.0.1', remotePort: 1_024 + (++this.#serial % 60_000), bufferedBytes: 0 };
      if (port === 2181)
        server =
          this.#accept?.({
            ...address,
            write: (bytes) => send(bytes, client),
            pause() {},
            resume() {},
            end: cut,
            destroy: cut,
          }) ?? null;
      if (server === null) cut();
      else client?.onOpen();
    });
    return {
      write: (bytes) => send(bytes, server),
      close() {
        client = null;
        cut();
      },
    };
  }
}
