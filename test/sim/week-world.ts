/**
 * Runs the app's services and the real client against the embedded server, in one process and in simulated time. It
 * counts every resource that they could leak: timers, connections, open logs, files and heap objects.
 */

import { queryObjects } from 'node:v8';
import { silentLogger } from '../../src/core/base/logger.ts';
import { seededRandom } from '../../src/core/base/random.ts';
import type { Connection, ConnectionEvents } from '../../src/core/client/transport.ts';
import type { CommandName, Params, Result } from '../../src/app/contract/contract.ts';
import type { SocketHandler } from '../../src/server/clients/listener.ts';
import { parseZooCfg } from '../../src/server/config/zoo-cfg.ts';
import { StandaloneServer } from '../../src/server/server.ts';
import { createDispatcher } from '../../src/app/node/dispatcher.ts';
import { nodeDigests } from '../../src/platform/runtime/node-digests.ts';
import { nodeGzip } from '../../src/platform/runtime/node-gzip.ts';
import type { LogFolder } from '../../src/app/service/ports.ts';
import type { Services } from '../../src/app/service/services.ts';
import { FakeClock, settle } from '../unit/client/fake-clock.ts';
import { createHarness } from '../unit/services/harness.ts';
import { memoryLogs, type MemoryLogs } from '../unit/services/memory-logs.ts';
import type { Accept } from './sim-client.ts';
import { SimDisk } from './sim-disk.ts';
import { createTestServices, type TestPorts } from '../support/features.ts';

const ZOO_CFG = [
  'tickTime=2000',
  'dataDir=/data',
  'clientPort=2181',
  'preAllocSize=0',
  'snapCount=200',
  'autopurge.purgeInterval=1',
  '4lw.commands.whitelist=*',
];
const PATIENCE_MS = 120_000;

/** One simulated UI window that calls the app's services. */
export interface AppWindow {
  /**
   * Advances the simulated time until the call returns.
   *
   * @throws Error if the call fails.
   */
  call<N extends CommandName>(name: N, params: Params<N>): Promise<Result<N>>;
  close(): void;
}

export class WeekWorld {
  readonly clock = new FakeClock();
  readonly services: Services;
  /** The messages that the app has logged at the error level. */
  readonly errors: string[] = [];
  readonly #random = seededRandom(1);
  readonly #disk = new SimDisk(this.#random);
  readonly #storage = this.#disk.open();
  readonly #folders = new Map<string, MemoryLogs>();
  readonly #openLogs = new Set<object>();
  /** One function for each open connection, which drops that connection. */
  readonly #cables = new Set<() => void>();
  #accept: Accept | null = null;
  #serial = 0;

  constructor() {
    const fakes: { -readonly [Name in keyof TestPorts]: TestPorts[Name] } = { ...createHarness().ports };
    delete fakes.openClient;
    delete fakes.askServer;
    delete fakes.askAdmin;
    this.services = createTestServices({
      ...fakes,
      clock: this.clock,
      logger: { ...silentLogger, log: (level, text) => void (level === 'error' && this.errors.push(text)) },
      transport: { connect: ({ port }, events) => this.#connect(port, events) },
      transfer: {
        ...fakes.transfer,
        jobs: this.#folder('jobs'),
        history: this.#folder('history'),
      },
      sessionsFolder: this.#folder('sessions'),
      monitoring: {
        folder: this.#folder('health'),
        messenger: { post: () => Promise.resolve({ status: 200, body: '' }), hmacSha256: () => '', run: settle },
      },
    });
  }

  startServer(): Promise<StandaloneServer> {
    return this.finish(
      StandaloneServer.start(
        {
          clock: this.clock,
          random: this.#random,
          logger: silentLogger,
          digests: nodeDigests,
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
            return Promise.resolve({ host: '127.0.0.1', port: 2181, close: settle });
          },
        },
        { config: parseZooCfg(ZOO_CFG.join('\n')), onFailure: (error) => void this.errors.push(String(error)) },
      ),
    );
  }

  openWindow(): AppWindow {
    const door = createDispatcher(this.services);
    door.onEvent(() => undefined);
    return {
      call: async <N extends CommandName>(name: N, params: Params<N>) => {
        const outcome = await this.finish(door.call(`call-${++this.#serial}`, name, params));
        if (!outcome.ok) throw new Error(`${name}: ${outcome.failure.message}`);
        return outcome.value as Result<N>;
      },
      close: () => door.close(),
    };
  }

  /** Advances the simulated time until `work` settles. */
  async finish<T>(work: Promise<T>): Promise<T> {
    let ended = false;
    void Promise.allSettled([work]).then(() => (ended = true));
    const untilMs = this.clock.nowMs + PATIENCE_MS;
    while (!ended && this.clock.nowMs < untilMs) await this.pass(10);
    if (!ended) throw new Error(`no end within ${PATIENCE_MS} ms`);
    return work;
  }

  async pass(ms: number): Promise<void> {
    for (let leftMs = ms; leftMs > 0; leftMs -= 1_000) {
      await this.clock.advance(Math.min(leftMs, 1_000));
      while (this.#disk.waiting > 0) {
        this.#disk.step();
        await settle();
      }
    }
  }

  /** Drops every connection, and refuses new ones for `ms` milliseconds. */
  async outage(ms: number): Promise<void> {
    const accept = this.#accept;
    this.#accept = null;
    for (const cut of this.#cables) cut();
    await this.pass(ms);
    this.#accept = accept;
  }

  handles(): { timers: number; connections: number; openLogs: number } {
    return { timers: this.clock.timers, connections: this.#cables.size, openLogs: this.#openLogs.size };
  }

  /** Returns the files of the app and of the server, as `folder/name`. */
  async files(): Promise<string[]> {
    const ofServer = await this.finish(this.#storage.list());
    return [
      ...ofServer.map((name) => `server/${name}`),
      ...[...this.#folders].flatMap(([folder, { files }]) => [...files.keys()].map((name) => `${folder}/${name}`)),
    ];
  }

  /**
   * Measures the heap after a garbage collection. A leaked listener, call or connection retains functions or promises,
   * so those are counted.
   */
  heap(): { functions: number; promises: number; bytes: number } {
    return {
      functions: queryObjects(Function, { format: 'count' }),
      promises: queryObjects(Promise, { format: 'count' }),
      bytes: process.memoryUsage().heapUsed,
    };
  }

  /**
   * Creates an in-memory log folder. As on a real disk, a log counts as open from its first append until it is closed.
   */
  #folder(name: string): LogFolder {
    const folder = memoryLogs();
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
    const soon = (happen: () => void): void => void Promise.resolve().then(() => this.#cables.has(cut) && happen());
    const send = (bytes: Uint8Array, to: Pick<SocketHandler, 'onData'> | null): void => {
      const copy = bytes.slice();
      soon(() => (to === server || to === client ? to?.onData(copy) : undefined));
    };
    const cut = (): void =>
      soon(() => {
        this.#cables.delete(cut);
        server?.onClose();
        client?.onClose(server === null ? 'connection refused' : null);
      });
    this.#cables.add(cut);
    soon(() => {
      const place = { remoteAddress: '127.0.0.1', remotePort: 1_024 + (++this.#serial % 60_000), bufferedBytes: 0 };
      if (port === 2181)
        server =
          this.#accept?.({
            ...place,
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
