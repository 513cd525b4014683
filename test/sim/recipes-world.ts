/**
 * Simulates clients that acquire locks, process a queue and update a counter on the embedded server. The network loses
 * replies, drops connections and lets sessions expire. One random source drives everything, so the same seed gives the
 * same run.
 */

import { randomIntBelow, createSeededRandom, type Random } from '../../src/core/base/random.ts';
import { silentLogger } from '../../src/core/base/logger.ts';
import type { ZooKeeper } from '../../src/core/client/api.ts';
import { connectZooKeeper } from '../../src/core/client/connect-zookeeper.ts';
import type { Connection, ConnectionEvents, ServerAddress, Transport } from '../../src/core/client/transport.ts';
import type { ClientSocket, SocketHandler } from '../../src/server/clients/listener.ts';
import { parseZooCfg } from '../../src/server/config/zoo-cfg.ts';
import { StandaloneServer } from '../../src/server/standalone-server.ts';
import { ConnectionLostError, SessionExpiredError } from '../../src/core/model/errors.ts';
import { nodeJsMessageDigests } from '../../src/platform/runtime/node-digests.ts';
import { nodeGzip } from '../../src/platform/runtime/node-gzip.ts';
import type { RecipeDeps } from '../../src/core/recipes/client/retry.ts';
import { FakeClock, flushPromises } from '../unit/core/client/fake-clock.ts';
import type { SocketAcceptor } from './sim-client.ts';
import { SimDisk } from './sim-disk.ts';

const TICK_MS = 500;
const SESSION_MS = 3_000;

/**
 * One simulated connection. Data from each end is queued until the simulation delivers it, or is lost when the
 * connection drops.
 */
class SimConnection implements Connection, ClientSocket {
  readonly remoteAddress = '127.0.0.1';
  readonly remotePort = 5555;
  readonly bufferedBytes = 0;
  readonly #events: ConnectionEvents;
  #handler: SocketHandler | null = null;
  #toServer: Uint8Array[] = [];
  #toClient: Uint8Array[] = [];
  over = false;
  #opened = false;

  constructor(events: ConnectionEvents) {
    this.#events = events;
  }

  /** The client's end of the connection. */
  readonly near: Connection = {
    write: (bytes) => void this.#toServer.push(bytes.slice()),
    close: () => this.#end(false),
  };

  /** Queues data from the server to the client. */
  write(bytes: Uint8Array): void {
    this.#toClient.push(bytes.slice());
  }
  close(): void {
    this.#end(true);
  }
  pause(): void {}
  resume(): void {}
  end(): void {
    while (!this.over && this.#toClient.length > 0) this.#events.onData(this.#toClient.shift() as Uint8Array);
    this.#end(true);
  }
  destroy(): void {
    this.#end(true);
  }

  /** Performs one step: opens the connection, or delivers one queued chunk. */
  step(random: Random, accept: SocketAcceptor | null): void {
    if (this.over) return;
    if (!this.#opened) {
      this.#handler = accept?.(this) ?? null;
      if (this.#handler === null) return this.cut();
      this.#opened = true;
      this.#events.onOpen();
      return;
    }
    const [queue, deliver] =
      randomIntBelow(random, 2) === 0
        ? ([this.#toServer, (bytes: Uint8Array) => this.#handler?.onData(bytes)] as const)
        : ([this.#toClient, (bytes: Uint8Array) => this.#events.onData(bytes)] as const);
    const next = queue.shift();
    if (next !== undefined) deliver(next);
  }

  /** Drops the connection. All data in flight is lost, and both ends see the close. */
  cut(): void {
    this.#end(true);
  }

  #end(notifyClient: boolean): void {
    if (this.over) return;
    this.over = true;
    this.#toServer = [];
    this.#toClient = [];
    queueMicrotask(() => {
      this.#handler?.onClose();
      if (notifyClient) this.#events.onClose('the connection was cut');
    });
  }
}

class SimTransport implements Transport {
  all: SimConnection[] = [];
  connect(_address: ServerAddress, events: ConnectionEvents): Connection {
    const connection = new SimConnection(events);
    this.all.push(connection);
    return connection.near;
  }
}

/**
 * The task of one simulated client. The simulation calls it repeatedly. If the client loses its session, the next call
 * gets a new session.
 */
export type SimulatedRecipeClientTask = (deps: RecipeDeps, simulation: RecipesSimulation) => Promise<void>;

export class RecipesSimulation {
  readonly random: Random;
  readonly clock = new FakeClock();
  readonly disk: SimDisk;
  readonly #transport = new SimTransport();
  readonly #deferred: (() => void)[] = [];
  #accept: SocketAcceptor | null = null;
  #server: StandaloneServer | null = null;
  #failure: unknown = null;
  /** Whether the simulation has stopped injecting faults. */
  #faultsStopped = false;
  sessionsLost = 0;
  cuts = 0;

  constructor(seed: number) {
    this.random = createSeededRandom(seed);
    this.disk = new SimDisk(this.random);
  }

  /**
   * Runs the actors over a faulty network for `steps` steps, and then over a healthy one until all have finished.
   *
   * @param verify Checks the final state, using its own session.
   */
  async run(
    steps: number,
    actors: readonly SimulatedRecipeClientTask[],
    verify: SimulatedRecipeClientTask = () => Promise.resolve(),
  ): Promise<void> {
    const starting = this.#start();
    while (this.#server === null && this.#failure === null) await this.#step();
    await starting;
    const running = actors.map((actor) => this.#runActor(actor));
    let ended = false;
    const all = Promise.all(running)
      .then(() => this.#runVerification(verify))
      .then(
        () => (ended = true),
        (error: unknown) => (this.#failure = error),
      );
    for (let at = 0; at < steps && this.#failure === null; at++) await this.#step();
    this.#faultsStopped = true;
    for (let at = 0; at < 40_000 && !ended && this.#failure === null; at++) await this.#step();
    if (this.#failure !== null) throw this.#failure as Error;
    if (!ended) throw new Error('they do not come to an end');
    await all;
  }

  /** Whether the server still tracks the session. */
  isSessionAlive(session: bigint): boolean {
    return (
      this.#server?.view.sessionBuckets().some((bucket) => bucket.sessions.some((each) => each === session)) ?? false
    );
  }

  pause(ms: number): Promise<void> {
    return new Promise((resolve) => void this.clock.after(ms, resolve));
  }

  #connect(): ZooKeeper {
    return connectZooKeeper({
      connectString: 'a:1',
      transport: this.#transport,
      clock: this.clock,
      random: this.random,
      sessionTimeoutMs: SESSION_MS,
    });
  }

  async #runVerification(verify: SimulatedRecipeClientTask): Promise<void> {
    const client = this.#connect();
    await verify({ client, random: this.random }, this);
    await client.close();
  }

  async #runActor(actor: SimulatedRecipeClientTask): Promise<void> {
    let client = this.#connect();
    while (!this.#faultsStopped) {
      try {
        await actor({ client, random: this.random }, this);
      } catch (error) {
        if (!(error instanceof SessionExpiredError) && !(error instanceof ConnectionLostError)) throw error;
        this.sessionsLost++;
        client.abandon();
        client = this.#connect();
      }
    }
    await client.close();
  }

  async #step(): Promise<void> {
    const { random } = this;
    const roll = randomIntBelow(random, 1000);
    const connections = (this.#transport.all = this.#transport.all.filter(({ over }) => !over));
    const connection = connections[randomIntBelow(random, Math.max(1, connections.length))];
    if (roll < 250 && this.disk.waiting > 0) this.disk.step();
    else if (roll < 400 && this.#deferred.length > 0) this.#deferred.shift()?.();
    else if (roll < 900) connection?.step(random, this.#accept);
    else if (roll < 985 || this.#faultsStopped) await this.clock.advance(randomIntBelow(random, 60));
    else if (roll < 997 && connection !== undefined) {
      this.cuts++;
      connection.cut();
    } else if (roll >= 997) await this.#silence(connection);
    await flushPromises();
  }

  /**
   * Stalls one connection for twice the session timeout, so that no data passes, and then drops the connection. The
   * other connections keep working.
   */
  async #silence(connection: SimConnection | undefined): Promise<void> {
    if (connection === undefined) return;
    const others = this.#transport.all.filter((each) => each !== connection);
    for (let passed = 0; passed < 2 * SESSION_MS; passed += 200) {
      await this.clock.advance(200);
      for (let at = 0; at < 12 * others.length; at++) {
        others[at % others.length]?.step(this.random, this.#accept);
        if (this.disk.waiting > 0) this.disk.step();
        this.#deferred.shift()?.();
        await flushPromises();
      }
    }
    connection.cut();
  }

  async #start(): Promise<void> {
    const storage = this.disk.open();
    const config = parseZooCfg(
      [`tickTime=${TICK_MS}`, 'dataDir=/data', 'clientPort=2181', 'preAllocSize=0'].join('\n'),
    );
    const environment = {
      clock: this.clock,
      random: this.random,
      logger: silentLogger,
      digests: nodeJsMessageDigests,
      gzip: nodeGzip,
      snapshots: storage,
      logs: storage,
      snapshotDirectory: '/data/version-2',
      logDirectory: '/data/version-2',
      defer: (fn: () => void) => void this.#deferred.push(fn),
      host: { environment: () => [], openFiles: () => null, formatDate: String },
      listenHttp: () => Promise.reject(new Error('no HTTP here')),
      listen: (_options: unknown, accept: SocketAcceptor) => {
        this.#accept = accept;
        return Promise.resolve({ host: '127.0.0.1', port: 2181, close: () => Promise.resolve() });
      },
    };
    try {
      this.#server = await StandaloneServer.start(environment, {
        config,
        onFailure: (error) => void (this.#failure = error),
      });
    } catch (error) {
      this.#failure = error;
    }
  }
}
