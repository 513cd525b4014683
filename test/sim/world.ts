/**
 * Simulates a standalone server with its disk, clock and clients, in small steps that one random source drives. Between
 * any two steps, the process may be killed or lose power. The same seed gives the same run.
 */

import { randomIntBelow, createSeededRandom, type Random } from '../../src/core/base/random.ts';
import type { Clock } from '../../src/core/base/clock.ts';
import { silentLogger } from '../../src/core/base/logger.ts';
import { parseZooCfg } from '../../src/server/config/zoo-cfg.ts';
import { StandaloneServer } from '../../src/server/standalone-server.ts';
import { nodeJsMessageDigests } from '../../src/platform/runtime/node-digests.ts';
import { nodeGzip } from '../../src/platform/runtime/node-gzip.ts';
import { InvariantViolation, DurabilityOracle } from './oracle.ts';
import { SimClient, type SocketAcceptor } from './sim-client.ts';
import { SimDisk, type DiskFaults } from './sim-disk.ts';

export interface StandaloneSimulationOptions {
  readonly seed: number;
  readonly steps: number;
  readonly faults?: DiskFaults;
  /** Settings for zoo.cfg that override the randomly chosen ones. */
  readonly config?: Readonly<Record<string, string>>;
}

export interface StandaloneSimulationReport {
  readonly steps: number;
  readonly crashes: number;
  readonly answers: number;
  readonly transactions: number;
  readonly disk: SimDisk;
}

const CLIENT_COUNT = 3;
const TICK_MS = 500;
/** The number of steps, after the faults stop, within which the server must recover. */
const MAX_RECOVERY_STEPS = 4000;

/** A clock that advances only when a simulation step moves it. */
class SimClock implements Clock {
  nowMs = 0;
  timers: { readonly atMs: number; readonly fn: () => void }[] = [];

  monotonicMs(): number {
    return this.nowMs;
  }

  wallMs(): number {
    return 1_700_000_000_000 + this.nowMs;
  }

  after(delayMs: number, fn: () => void): () => void {
    const timer = { atMs: this.nowMs + delayMs, fn };
    this.timers.push(timer);
    return () => {
      this.timers = this.timers.filter((other) => other !== timer);
    };
  }

  advance(ms: number): void {
    const untilMs = this.nowMs + ms;
    for (;;) {
      const next = this.timers.filter(({ atMs }) => atMs <= untilMs).sort((a, b) => a.atMs - b.atMs)[0];
      if (next === undefined) break;
      this.timers = this.timers.filter((timer) => timer !== next);
      this.nowMs = Math.max(this.nowMs, next.atMs);
      next.fn();
    }
    this.nowMs = untilMs;
  }
}

/** The state of one server process, from its start until it crashes. */
interface ServerProcess {
  accept: SocketAcceptor | null;
  deferred: (() => void)[];
  /** The error with which the process stopped by itself, or null. */
  failure: unknown;
  over: boolean;
}

class StandaloneSimulation {
  readonly #random: Random;
  readonly #options: StandaloneSimulationOptions;
  readonly #clock = new SimClock();
  readonly #oracle = new DurabilityOracle();
  readonly #clients: SimClient[];
  readonly #config;
  readonly disk: SimDisk;
  #process: ServerProcess | null = null;
  #crashes = 0;
  #steps = 0;
  #faultsStopped = false;
  #failure: unknown = null;

  constructor(options: StandaloneSimulationOptions) {
    this.#options = options;
    this.#random = createSeededRandom(options.seed);
    this.disk = new SimDisk(this.#random, options.faults);
    this.disk.onAppend = (_name, bytes) => this.#oracle.recordAppend(bytes);
    this.#clients = Array.from(
      { length: CLIENT_COUNT },
      () => new SimClient(this.#random, this.#oracle, () => this.#clock.nowMs),
    );
    const keys = {
      tickTime: String(TICK_MS),
      dataDir: '/data',
      clientPort: '2181',
      preAllocSize: String([0, 0, 4, 16][randomIntBelow(this.#random, 4)]),
      snapCount: String([5, 20, 60, 1000][randomIntBelow(this.#random, 4)]),
      'snapshot.compression.method': randomIntBelow(this.#random, 3) === 0 ? 'snappy' : '',
      ...options.config,
    };
    this.#config = parseZooCfg(
      Object.entries(keys)
        .map(([key, value]) => `${key}=${value}`)
        .join('\n'),
    );
  }

  async run(): Promise<StandaloneSimulationReport> {
    for (; this.#steps < this.#options.steps; this.#steps++) await this.#stepAndSettle();
    this.#faultsStopped = true;
    this.disk.full = false;
    this.disk.badSyncs = 0;
    const answersBefore = this.#answers;
    for (let i = 0; i < MAX_RECOVERY_STEPS && this.#answers < answersBefore + 20; i++) await this.#stepAndSettle();
    if (this.#answers < answersBefore + 20) throw new InvariantViolation('the server does not recover');
    this.#crash(true);
    for (let i = 0; i < MAX_RECOVERY_STEPS && this.#process?.accept == null; i++) await this.#stepAndSettle();
    return {
      steps: this.#steps,
      crashes: this.#crashes,
      answers: this.#answers,
      transactions: this.#oracle.length,
      disk: this.disk,
    };
  }

  get #answers(): number {
    return this.#clients.reduce((sum, { answered }) => sum + answered, 0);
  }

  async #stepAndSettle(): Promise<void> {
    this.#step();
    // Let all promise callbacks run that do not depend on the disk, the clock or a client.
    await new Promise((resolve) => setImmediate(resolve));
    if (this.#failure !== null) throw this.#failure as Error;
  }

  #step(): void {
    if (this.#process === null || this.#process.failure !== null) {
      this.#crash(false);
      this.#startServer();
      return;
    }
    const serverProcess = this.#process;
    const roll = randomIntBelow(this.#random, 1000);
    if (roll < 400 && this.disk.waiting > 0) this.disk.step();
    else if (roll < 600 && serverProcess.deferred.length > 0) serverProcess.deferred.shift()?.();
    else if (roll < 960) this.#stepClient(serverProcess);
    else if (roll < 990)
      this.#clock.advance(
        randomIntBelow(this.#random, 40) === 0
          ? randomIntBelow(this.#random, 20 * TICK_MS)
          : randomIntBelow(this.#random, TICK_MS),
      );
    else if (!this.#faultsStopped) this.#injectFault();
  }

  #stepClient({ accept }: ServerProcess): void {
    const client = this.#clients[randomIntBelow(this.#random, CLIENT_COUNT)] as SimClient;
    if (accept === null) return;
    if (!client.connected) client.connect(accept);
    else if (!this.#faultsStopped && randomIntBelow(this.#random, 200) === 0) client.disconnect();
    else client.sendRandomRequest();
  }

  #injectFault(): void {
    switch (randomIntBelow(this.#random, 6)) {
      case 0:
      case 1:
        this.#crash(true);
        break;
      case 2:
        this.#crash(false);
        break;
      case 3:
        this.disk.badSyncs = 1 + randomIntBelow(this.#random, 2);
        break;
      default:
        this.disk.full = !this.disk.full && randomIntBelow(this.#random, 3) === 0;
    }
  }

  #crash(isPowerCut: boolean): void {
    if (this.#process !== null) this.#process.over = true;
    this.#process = null;
    this.#clock.timers = [];
    if (isPowerCut) this.disk.powerCut();
    else this.disk.onProcessKilled();
    for (const client of this.#clients) client.resetConnection();
    this.#crashes++;
  }

  #startServer(): void {
    const serverProcess: ServerProcess = { accept: null, deferred: [], failure: null, over: false };
    this.#process = serverProcess;
    const storage = this.disk.open();
    let accept: SocketAcceptor | null = null;
    const environment = {
      clock: this.#clock,
      random: this.#random,
      logger: silentLogger,
      digests: nodeJsMessageDigests,
      gzip: nodeGzip,
      snapshots: storage,
      logs: storage,
      snapshotDirectory: '/data/version-2',
      logDirectory: '/data/version-2',
      defer: (fn: () => void) => void serverProcess.deferred.push(fn),
      host: { environment: () => [], openFiles: () => null, formatDate: String },
      listenHttp: () => Promise.reject(new Error('no HTTP here')),
      listen: (_options: unknown, own: SocketAcceptor) => {
        accept = own;
        return Promise.resolve({ host: '127.0.0.1', port: 2181, close: () => Promise.resolve() });
      },
    };
    const fail = (error: unknown): void => {
      serverProcess.failure = error;
    };
    StandaloneServer.start(environment, { config: this.#config, onFailure: fail }).then(
      (server) => {
        if (serverProcess.over) return;
        this.#verifyRecovery(server);
        serverProcess.accept = accept;
      },
      (error: unknown) => {
        if (serverProcess.over) return;
        // The server may fail to start if the simulated disk is full or failing. Any other start error is a server bug,
        // because the simulation never corrupts data that was synced.
        if (/ENOSPC|EIO/.test(String(error))) fail(error);
        else
          this.#failure =
            error instanceof InvariantViolation
              ? error
              : new InvariantViolation(`it does not start again: ${String(error)}`);
      },
    );
  }

  #verifyRecovery({ view }: StandaloneServer): void {
    try {
      const sessions = view.sessionBuckets().flatMap((bucket) => bucket.sessions);
      this.#oracle.verifyRecovery(view.tree, sessions, view.digestMismatches);
    } catch (error) {
      this.#failure = error;
    }
  }
}

/**
 * Runs one simulation of a standalone server, and returns its report.
 *
 * @throws InvariantViolation with the seed in its message if the server violates a guarantee.
 */
export async function runStandaloneSimulation(
  options: StandaloneSimulationOptions,
): Promise<StandaloneSimulationReport> {
  try {
    return await new StandaloneSimulation(options).run();
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const messageWithSeed = `seed ${options.seed} (again: ZOOSCOPE_SEED=${options.seed} npx vitest run test/sim/standalone.test.ts): ${message}`;
    throw error instanceof InvariantViolation
      ? new InvariantViolation(messageWithSeed)
      : new Error(messageWithSeed, { cause: error });
  }
}
