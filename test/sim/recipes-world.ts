/**
 * Simulates clients that acquire locks, process a queue and update a counter on the embedded server. The network loses
 * replies, drops connections and lets sessions expire. One random source drives everything, so the same seed gives the
 * same run.
 */

import { below, seededRandom, type Random } from '../../src/core/base/random.ts';
import { silentLogger } from '../../src/core/base/logger.ts';
import type { ZooKeeper } from '../../src/core/client/api.ts';
import { connectZooKeeper } from '../../src/core/client/connect-zookeeper.ts';
import type { Connection, ConnectionEvents, ServerAddress, Transport } from '../../src/core/client/transport.ts';
import type { ClientSocket, SocketHandler } from '../../src/server/clients/listener.ts';
import { parseZooCfg } from '../../src/server/config/zoo-cfg.ts';
import { StandaloneServer } from '../../src/server/server.ts';
import { ConnectionLostError, SessionExpiredError } from '../../src/core/model/errors.ts';
import { nodeDigests } from '../../src/platform/runtime/node-digests.ts';
import { nodeGzip } from '../../src/platform/runtime/node-gzip.ts';
import type { Parts } from '../../src/core/recipes/client/steady.ts';
import { FakeClock, settle } from '../unit/client/fake-clock.ts';
import type { Accept } from './sim-client.ts';
import { SimDisk } from './sim-disk.ts';

const TICK_MS = 500;
const SESSION_MS = 3_000;

/**
 * One simulated connection. Data from each end is queued until the simulation delivers it, or is lost when the
 * connection drops.
 */
class Cable implements Connection, ClientSocket {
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
  step(random: Random, accept: Accept | null): void {
    if (this.over) return;
    if (!this.#opened) {
      this.#handler = accept?.(this) ?? null;
      if (this.#handler === null) return this.cut();
      this.#opened = true;
      this.#events.onOpen();
      return;
    }
    const [queue, deliver] =
      below(random, 2) === 0
        ? ([this.#toServer, (bytes: Uint8Array) => this.#handler?.onData(bytes)] as const)
        : ([this.#toClient, (bytes: Uint8Array) => this.#events.onData(bytes)] as const);
    const next = queue.shift();
    if (next !== undefined) deliver(next);
  }

  /** Drops the connection. All data in flight is lost, and both ends see the close. */
  cut(): void {
    this.#end(true);
  }

  #end(tellClient: boolean): void {
    if (this.over) return;
    this.over = true;
    this.#toServer = [];
    this.#toClient = [];
    queueMicrotask(() => {
      this.#handler?.onClose();
      if (tellClient) this.#events.onClose('the connection was cut');
    });
  }
}

class Wires implements Transport {
  all: Cable[] = [];
  connect(_address: ServerAddress, events: ConnectionEvents): Connection {
    const cable = new Cable(events);
    this.all.push(cable);
    return cable.near;
  }
}

/**
 * The work of one simulated client, which runs in a loop. After a session is lost, the next iteration gets a new one.
 */
export type Actor = (parts: Parts, world: RecipesWorld) => Promise<void>;

export class RecipesWorld {
  readonly random: Random;
  readonly clock = new FakeClock();
  readonly disk: SimDisk;
  readonly #wires = new Wires();
  readonly #deferred: (() => void)[] = [];
  #accept: Accept | null = null;
  #server: StandaloneServer | null = null;
  #broken: unknown = null;
  /** Whether the simulation has stopped injecting faults. */
  #healing = false;
  sessionsLost = 0;
  cuts = 0;

  constructor(seed: number) {
    this.random = seededRandom(seed);
    this.disk = new SimDisk(this.random);
  }

  /**
   * Runs the actors over a faulty network for `steps` steps, and then over a healthy one until all have finished.
   *
   * @param verify Checks the final state, using its own session.
   */
  async run(steps: number, actors: readonly Actor[], judge: Actor = () => Promise.resolve()): Promise<void> {
    const starting = this.#start();
    while (this.#server === null && this.#broken === null) await this.#turn();
    await starting;
    const running = actors.map((actor) => this.#live(actor));
    let ended = false;
    const all = Promise.all(running)
      .then(() => this.#judge(judge))
      .then(
        () => (ended = true),
        (error: unknown) => (this.#broken = error),
      );
    for (let at = 0; at < steps && this.#broken === null; at++) await this.#turn();
    this.#healing = true;
    for (let at = 0; at < 40_000 && !ended && this.#broken === null; at++) await this.#turn();
    if (this.#broken !== null) throw this.#broken as Error;
    if (!ended) throw new Error('they do not come to an end');
    await all;
  }

  /** Whether the server still tracks the session. */
  lives(session: bigint): boolean {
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
      transport: this.#wires,
      clock: this.clock,
      random: this.random,
      sessionTimeoutMs: SESSION_MS,
    });
  }

  async #judge(judge: Actor): Promise<void> {
    const client = this.#connect();
    await judge({ client, random: this.random }, this);
    await client.close();
  }

  async #live(actor: Actor): Promise<void> {
    let client = this.#connect();
    while (!this.#healing) {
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

  async #turn(): Promise<void> {
    const { random } = this;
    const dice = below(random, 1000);
    const cables = (this.#wires.all = this.#wires.all.filter(({ over }) => !over));
    const cable = cables[below(random, Math.max(1, cables.length))];
    if (dice < 250 && this.disk.waiting > 0) this.disk.step();
    else if (dice < 400 && this.#deferred.length > 0) this.#deferred.shift()?.();
    else if (dice < 900) cable?.step(random, this.#accept);
    else if (dice < 985 || this.#healing) await this.clock.advance(below(random, 60));
    else if (dice < 997 && cable !== undefined) {
      this.cuts++;
      cable.cut();
    } else if (dice >= 997) await this.#silence(cable);
    await settle();
  }

  /**
   * Delivers nothing on one connection for twice the session timeout, and then drops it. The other connections keep
   * working.
   */
  async #silence(cable: Cable | undefined): Promise<void> {
    if (cable === undefined) return;
    const others = this.#wires.all.filter((each) => each !== cable);
    for (let passed = 0; passed < 2 * SESSION_MS; passed += 200) {
      await this.clock.advance(200);
      for (let at = 0; at < 12 * others.length; at++) {
        others[at % others.length]?.step(this.random, this.#accept);
        if (this.disk.waiting > 0) this.disk.step();
        this.#deferred.shift()?.();
        await settle();
      }
    }
    cable.cut();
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
      digests: nodeDigests,
      gzip: nodeGzip,
      snapshots: storage,
      logs: storage,
      snapshotDirectory: '/data/version-2',
      logDirectory: '/data/version-2',
      defer: (fn: () => void) => void this.#deferred.push(fn),
      host: { environment: () => [], openFiles: () => null, formatDate: String },
      listenHttp: () => Promise.reject(new Error('no HTTP here')),
      listen: (_options: unknown, accept: Accept) => {
        this.#accept = accept;
        return Promise.resolve({ host: '127.0.0.1', port: 2181, close: () => Promise.resolve() });
      },
    };
    try {
      this.#server = await StandaloneServer.start(environment, {
        config,
        onFailure: (error) => void (this.#broken = error),
      });
    } catch (error) {
      this.#broken = error;
    }
  }
}
