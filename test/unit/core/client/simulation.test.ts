/**
 * Runs the client against a simulated server with random events: requests, cancellations, writes by other clients,
 * disconnects in mid-frame, refused connections, session expiry and process pauses.
 *
 * Each run checks the requests. Every request settles once, and no write is applied twice. A request that is reported
 * as unsent was not applied. Replies arrive in request order, and the in-flight limit holds.
 *
 * Each run also checks the watches. A watch fires exactly once after a change, and never without one. It fires before
 * any read shows the change.
 *
 * Set ZOOSCOPE_SEED=n to repeat one run.
 */

import { expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom, type Random } from '#core/base/random.ts';
import { CancelledError, ZooError } from '#core/model/errors.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import type { WatchedEvent, ZooKeeper } from '#core/client/api.ts';
import { EventType } from '#core/model/watch.ts';
import { FakeClock, flushPromises } from './fake-clock.ts';
import { FakeClientTransport } from './fake-net.ts';
import { SimulatedZooKeeperServer } from './model-server.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';

const PATHS = ['/a', '/b', '/c'];
const MAX_IN_FLIGHT = 4;
const TIMEOUT_MS = 6_000;

interface TrackedRequest {
  readonly index: number;
  readonly kind: 'get' | 'set';
  readonly path: string;
  readonly control: AbortController;
  settled: number;
  error: ZooError | null;
}

interface Watch {
  readonly path: string;
  /** The znode version that the read returned, or -1 until the read completes. */
  version: number;
  fired: number;
  ended: boolean;
}

class SimulationRun {
  readonly random: Random;
  readonly clock = new FakeClock();
  readonly net = new FakeClientTransport();
  readonly server = new SimulatedZooKeeperServer(this.net, TIMEOUT_MS);
  readonly requests: TrackedRequest[] = [];
  readonly watches: Watch[] = [];
  readonly zk: ZooKeeper;
  lastAnswered = -1;
  problem: string | null = null;

  constructor(seed: number) {
    this.random = createSeededRandom(seed);
    for (const path of PATHS) this.server.nodes.set(path, { version: 0, mzxid: 1n, data: new Uint8Array(0) });
    this.zk = connectZooKeeper({
      connectString: 'a,b',
      transport: this.net,
      clock: this.clock,
      random: this.random,
      maxInFlight: MAX_IN_FLIGHT,
      sessionTimeoutMs: TIMEOUT_MS,
    });
  }

  fail(message: string): void {
    this.problem ??= message;
  }

  pickPath(): string {
    return PATHS[randomIntBelow(this.random, PATHS.length)]!;
  }

  sendRequest(kind: TrackedRequest['kind'], watched: boolean): void {
    const request: TrackedRequest = {
      index: this.requests.length,
      kind,
      path: this.pickPath(),
      control: new AbortController(),
      settled: 0,
      error: null,
    };
    this.requests.push(request);
    const { signal } = request.control;
    const promise = kind === 'set' ? this.#set(request, signal) : this.#get(request, signal, watched);
    promise.then(
      () => this.#onSettled(request, null),
      (error: unknown) => this.#onSettled(request, error),
    );
  }

  async #set(request: TrackedRequest, signal: AbortSignal): Promise<void> {
    await this.zk.setData(request.path, Buffer.from(`w${request.index}`), -1, { signal });
  }

  #get(request: TrackedRequest, signal: AbortSignal, watched: boolean): Promise<void> {
    const watch: Watch = { path: request.path, version: -1, fired: 0, ended: false };
    const watcher = (event: WatchedEvent): void => this.#onWatchEvent(watch, event);
    const read = this.zk.getData(request.path, watched ? { signal, watch: watcher } : { signal });
    return read.then(({ stat }) => {
      for (const each of this.watches) {
        if (each.path === request.path && each.fired === 0 && stat.version > each.version) {
          this.fail(
            `read ${request.index} shows version ${stat.version} before the watch set at ${each.version} fired`,
          );
        }
      }
      if (!watched) return;
      watch.version = stat.version;
      this.watches.push(watch);
    });
  }

  #onWatchEvent(watch: Watch, event: WatchedEvent): void {
    if (event.type === EventType.None) {
      watch.ended = true;
      return;
    }
    watch.fired++;
    if (watch.fired > 1) this.fail(`a one-shot watch on ${watch.path} fired ${watch.fired} times`);
    if (watch.version < 0)
      this.fail(`a watch on ${watch.path} fired before its read completed, or although it was cancelled`);
    if (this.server.nodes.get(watch.path)!.version === watch.version)
      this.fail(`a watch on ${watch.path} fired without a change`);
  }

  #onSettled(request: TrackedRequest, error: unknown): void {
    request.settled++;
    if (error === null) {
      if (request.index < this.lastAnswered)
        this.fail(`request ${request.index} was answered after ${this.lastAnswered}`);
      this.lastAnswered = request.index;
      return;
    }
    if (error instanceof ZooError) request.error = error;
    else this.fail(`request ${request.index} failed with ${error instanceof Error ? error.message : 'no error'}`);
  }

  async step(): Promise<void> {
    const roll = randomIntBelow(this.random, 100);
    if (roll < 30) this.sendRequest(roll < 12 ? 'set' : 'get', roll >= 20);
    else if (roll < 33) this.requests[randomIntBelow(this.random, this.requests.length + 1)]?.control.abort();
    else if (roll < 40) this.server.touch(this.pickPath());
    else if (roll < 60) this.server.processRequests(1 + randomIntBelow(this.random, 6));
    else if (roll < 84) this.server.deliver(1 + randomIntBelow(this.random, roll < 72 ? 40 : 1_000));
    else if (roll < 90) await this.clock.advance(randomIntBelow(this.random, 400));
    else if (roll < 94) this.server.dropConnections();
    else if (roll < 96) this.server.serving = !this.server.serving;
    else if (roll < 98) await this.clock.advance(randomIntBelow(this.random, 5_000));
    else if (roll < 99) this.clock.freeze(randomIntBelow(this.random, 3_000));
    else if (randomIntBelow(this.random, 4) === 0) this.server.expireAll();
    if (randomIntBelow(this.random, 3) > 0) await flushPromises();
    if (this.zk.load.inFlight > MAX_IN_FLIGHT + 1) this.fail(`${this.zk.load.inFlight} requests in flight`);
  }

  /** Restores the network and runs until all outstanding work has finished. */
  async heal(): Promise<void> {
    this.server.serving = true;
    for (let i = 0; i < 400; i++) {
      this.server.processRequests(1_000);
      await flushPromises();
      this.server.deliver(1_000_000);
      await this.clock.advance(100);
      const ended = this.zk.state === 'expired';
      if (
        this.requests.every((request) => request.settled > 0) &&
        (ended || (this.server.idle && this.zk.state === 'connected'))
      )
        return;
    }
  }

  checkInvariants(): void {
    for (const request of this.requests) {
      if (request.settled !== 1) this.fail(`request ${request.index} was settled ${request.settled} times`);
      if (request.kind !== 'set') continue;
      const times = this.server.applied.get(`w${request.index}`) ?? 0;
      if (times > 1) this.fail(`write ${request.index} was carried out ${times} times`);
      if (request.error === null && times !== 1) this.fail(`write ${request.index} was answered and not carried out`);
      if (request.error?.retrySafe === true && times !== 0)
        this.fail(`write ${request.index} was carried out, and said: ${request.error.message}`);
      if (request.error instanceof CancelledError && !request.control.signal.aborted)
        this.fail(`request ${request.index} was cancelled unexpectedly`);
    }
    const expired = this.zk.state === 'expired';
    if (!expired && this.zk.state !== 'connected') this.fail(`in the end the session is ${this.zk.state}`);
    let waiting = 0;
    for (const watch of this.watches) {
      const changed = this.server.nodes.get(watch.path)!.version > watch.version;
      if (!expired && changed && watch.fired === 0)
        this.fail(`the watch on ${watch.path} at ${watch.version} never fired`);
      if (expired && watch.fired === 0 && !watch.ended)
        this.fail(`the watch on ${watch.path} was not notified of the session expiry`);
      if (!expired && watch.fired === 0) waiting++;
    }
    const { load } = this.zk;
    if (load.inFlight !== 0 || load.queued !== 0) this.fail(`left over: ${JSON.stringify(load)}`);
    if (!expired && load.watches !== waiting) this.fail(`${load.watches} watches are kept, ${waiting} wait`);
  }
}

async function runSimulation(seed: number): Promise<SimulationRun> {
  const run = new SimulationRun(seed);
  const steps = 20 + randomIntBelow(run.random, 180);
  for (let i = 0; i < steps && run.problem === null; i++) await run.step();
  await run.heal();
  run.checkInvariants();
  run.zk.abandon();
  await flushPromises();
  if (run.clock.timers !== 0) run.fail(`${run.clock.timers} timers are left`);
  return run;
}

const RUN_COUNT = pickValueForRegularOrSoakRun({ regular: 150, soak: 2_000 });

test('a session keeps its guarantees in random runs with faults', { tags: 'slow' }, async () => {
  const onlySeed = process.env['ZOOSCOPE_SEED'];
  const seeds = onlySeed === undefined ? Array.from({ length: RUN_COUNT }, (_, i) => i + 1) : [Number(onlySeed)];
  const totals = { requests: 0, answered: 0, lost: 0, cancelled: 0, expired: 0, connections: 0, fired: 0 };
  for (const seed of seeds) {
    const run = await runSimulation(seed);
    if (run.problem !== null) expect.fail(`seed ${seed}: ${run.problem}`);
    totals.requests += run.requests.length;
    totals.answered += run.requests.filter((request) => request.error === null).length;
    totals.lost += run.requests.filter((request) => request.error?.code === 'ConnectionLoss').length;
    totals.cancelled += run.requests.filter((request) => request.error?.code === 'Cancelled').length;
    totals.expired += run.zk.failure === null ? 0 : 1;
    totals.connections += run.net.links.length;
    totals.fired += run.watches.filter((watch) => watch.fired === 1).length;
  }
  if (onlySeed !== undefined) return;
  // The runs must exercise enough events and faults, or they prove nothing.
  expect(totals.requests / RUN_COUNT).toBeGreaterThan(20);
  expect(totals.answered / RUN_COUNT).toBeGreaterThan(5);
  expect(totals.lost / RUN_COUNT).toBeGreaterThan(1.5);
  expect(totals.cancelled / RUN_COUNT).toBeGreaterThan(0.15);
  expect(totals.expired / RUN_COUNT).toBeGreaterThan(0.05);
  expect(totals.connections / RUN_COUNT).toBeGreaterThan(3);
  expect(totals.fired / RUN_COUNT).toBeGreaterThan(1.5);
});
