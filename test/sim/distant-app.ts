/** Runs the app's services against the embedded server over a link with a delay, in simulated time. */

import { createSeededRandom } from '#core/base/random.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { Op } from '#core/client/op.ts';
import type { Transport } from '#core/client/transport.ts';
import type { TransferJob } from '#app/jobs/contract/jobs.ts';
import type { CommandName, CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import { createCallDispatcher, type CallDispatcher } from '#app/shared/node/dispatcher.ts';
import type { StandaloneServer } from '#server/standalone-server.ts';
import { createTestServices, type TestBackendPorts } from '../support/features.ts';
import { createInMemoryTransferStorage } from '../unit/app/shared/service/memory-logs.ts';
import { createProfileDraft, createServiceHarness } from '../unit/app/shared/service/service-harness.ts';
import { FakeClock, flushPromises } from '../unit/core/client/fake-clock.ts';
import { SimDisk } from './sim-disk.ts';
import { InMemoryNetwork, type InMemoryConnection } from './undo/network.ts';
import { CallFailed } from './undo/world.ts';

const ROUND_TRIP_MS = 100;
const STEP_MS = 5;
const TIMEOUT_MS = 600_000;

export class DistantApp {
  readonly clock = new FakeClock();
  readonly dispatcher: CallDispatcher;
  /** A second client, which has no delay. */
  readonly other: ZooKeeper;
  connectionId = '';
  /** Called after the server has received requests of the app. `disconnect` loses everything that is on the link. */
  onDelivered: (disconnect: () => void) => void = () => undefined;
  readonly #network = new InMemoryNetwork();
  readonly #disk = new SimDisk(createSeededRandom(1));
  readonly #jobs = new Map<string, TransferJob>();
  #server: StandaloneServer | null = null;
  #isDisconnecting = false;
  #calls = 0;

  private constructor() {
    const { clock } = this;
    const fakes: { -readonly [Name in keyof TestBackendPorts]: TestBackendPorts[Name] } = {
      ...createServiceHarness().ports,
    };
    delete fakes.openClient;
    delete fakes.askServer;
    const transport = this.#createDelayedTransport();
    const transfer = createInMemoryTransferStorage();
    this.dispatcher = createCallDispatcher(createTestServices({ ...fakes, clock, transfer, transport }));
    this.dispatcher.onEvent((name, payload) => {
      if (name === 'jobs.changed') this.#jobs.set((payload as TransferJob).jobId, payload as TransferJob);
    });
    const random = createSeededRandom(2);
    const direct = this.#network.transportFor('other');
    this.other = connectZooKeeper({
      connectString: 'zk:2181',
      clock,
      random,
      transport: direct,
      connectTimeoutMs: 500,
    });
  }

  /** Starts the server with the given znodes, which must list parents first, and connects the app. */
  static async start(paths: readonly string[]): Promise<DistantApp> {
    const app = new DistantApp();
    app.#server = await app.run(app.#network.startServer(app.clock, app.#disk));
    for (let from = 0; from < paths.length; from += 1_000)
      await app.run(app.other.multi(paths.slice(from, from + 1_000).map((path) => Op.create(path, encodeUtf8(path)))));
    const profile = await app.call('profiles.save', createProfileDraft({ connectString: 'zk:2181' }));
    app.connectionId = (await app.call('connections.open', { profileId: profile.id })).connectionId;
    await app.call('node.stat', { connectionId: app.connectionId, path: '/' });
    return app;
  }

  /** @throws CallFailed if the call fails. */
  async call<N extends CommandName>(name: N, params: CommandParams<N>, callId?: string): Promise<CommandResult<N>> {
    const outcome = await this.run(this.dispatcher.call(callId ?? `call-${++this.#calls}`, name, params));
    if (!outcome.ok) throw new CallFailed(outcome.failure);
    return outcome.value as CommandResult<N>;
  }

  async awaitJob({ jobId }: TransferJob): Promise<TransferJob> {
    await this.#runUntil(() => (this.#jobs.get(jobId)?.endedAtMs ?? null) !== null);
    return this.#jobs.get(jobId) as TransferJob;
  }

  exists(path: string): boolean {
    return this.#server?.view.tree.getNodeForReply(path) !== undefined;
  }

  /** Returns the result of an action, and its duration in round trips. */
  async measure<T>(action: () => Promise<T>): Promise<T & { readonly roundTrips: number }> {
    const startMs = this.clock.nowMs;
    const result = await action();
    return { ...result, roundTrips: Math.round((this.clock.nowMs - startMs) / ROUND_TRIP_MS) };
  }

  /** Advances the simulation until `work` settles. */
  async run<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    void Promise.allSettled([work]).then(() => (isDone = true));
    await this.#runUntil(() => isDone);
    return work;
  }

  async #runUntil(isDone: () => boolean): Promise<void> {
    const deadlineMs = this.clock.nowMs + TIMEOUT_MS;
    for (await flushPromises(); !isDone(); await flushPromises()) {
      if (this.clock.nowMs > deadlineMs) throw new Error(`not finished within ${TIMEOUT_MS} ms`);
      const link = this.#network.findPending();
      if (link !== undefined) {
        while (link.frames.length > 0) link.deliverNext();
        if (link.author === 'app') this.onDelivered(() => this.#disconnect(link));
      } else if (this.#disk.waiting > 0) this.#disk.step();
      else await this.clock.advance(STEP_MS);
    }
  }

  #disconnect(link: InMemoryConnection): void {
    this.#isDisconnecting = true;
    link.close();
    this.#isDisconnecting = false;
  }

  #createDelayedTransport(): Transport {
    const { clock } = this;
    const direct = this.#network.transportFor('app');
    return {
      connect: (address, events) => {
        let isOpen = true;
        let replies: { readonly atMs: number; readonly chunks: Uint8Array[] } | null = null;
        const connection = direct.connect(address, {
          ...events,
          onClose: (reason) => {
            if (this.#isDisconnecting) isOpen = false;
            clock.after(ROUND_TRIP_MS / 2, () => events.onClose(reason));
          },
          onData: (chunk) => {
            if (replies?.atMs !== clock.nowMs) {
              const { chunks } = (replies = { atMs: clock.nowMs, chunks: [] });
              clock.after(ROUND_TRIP_MS / 2, () => isOpen && events.onData(Buffer.concat(chunks)));
            }
            replies.chunks.push(chunk);
          },
        });
        const write = (bytes: Uint8Array): void => {
          const copy = bytes.slice();
          clock.after(ROUND_TRIP_MS / 2, () => isOpen && connection.write(copy));
        };
        const close = (): void => {
          isOpen = false;
          connection.close();
        };
        return { write, close };
      },
    };
  }
}

/** Returns the paths of a tree with three levels below `/t`, parents first. */
export function listTreePaths(groups: number, folders: number, leaves: number): string[] {
  const below = (parents: string[], count: number): string[] =>
    parents.flatMap((parent) => Array.from({ length: count }, (_, index) => `${parent}/n${index}`));
  const first = below(['/t'], groups);
  const second = below(first, folders);
  return ['/t', ...first, ...second, ...below(second, leaves)];
}
