/** The embedded server with a limited capacity, behind a `NetworkLink`, in simulated time. */

import { concatBytes } from '#core/base/bytes.ts';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import type { ClientOptions, ZooKeeper } from '#core/client/api.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { FifoQueue } from '#core/client/fifo.ts';
import { Op } from '#core/client/op.ts';
import { RequestScheduler } from '#core/client/request-scheduler.ts';
import type { Transport } from '#core/client/transport.ts';
import type { Stat } from '#core/model/stat.ts';
import { OpCode } from '#core/wire/op-code.ts';
import type { StandaloneServer } from '#server/standalone-server.ts';
import { NetworkLink, type LinkConditions } from '../../support/network-link.ts';
import { FakeClock, flushPromises } from '../../unit/core/client/fake-clock.ts';
import { SimDisk } from '../sim-disk.ts';
import { InMemoryNetwork, type InMemoryConnection } from '../undo/network.ts';

const TIMEOUT_MS = 600_000;
const SEGMENT_BYTES = 1_448;
const PACKET_BYTES = 16 * 1024;
/** The size of the operations in a multi that cost the server as much as one request. */
const BYTES_PER_REQUEST = new Map<number, number>([
  [OpCode.multi, 160],
  [OpCode.multiRead, 512],
]);

interface Packet {
  readonly atMs: number;
  deliver(): void;
}

export class DistantServer {
  readonly clock = new FakeClock();
  readonly link: NetworkLink;
  readonly scheduler = new RequestScheduler(this.clock);
  requestsPerMs = Infinity;
  /** Each packet is delayed by up to this much. Later packets wait for it, as in TCP. */
  jitterMs = 0;
  /** Whether an incomplete segment of replies waits while another one is unacknowledged, as it does behind sshd. */
  usesNagle = false;
  /** Until this time, no request reaches the server. */
  stalledUntilMs = 0;
  /** The number of requests that waited in the server, for each millisecond. */
  queueLengths: number[] = [];
  /** The most reply bytes that the server had sent and the link had not yet delivered. */
  maxReplyBytes = 0;
  /** The size and the number of all requests that have crossed the link. */
  requestBytes = 0;
  requestCount = 0;
  /** Called after the server has handled requests that crossed the link. */
  onServed: () => void = () => undefined;
  readonly #disconnectors: (() => void)[] = [];
  readonly #network = new InMemoryNetwork();
  readonly #disk = new SimDisk(createSeededRandom(1));
  readonly #random = createSeededRandom(2);
  readonly #packets = { toServer: new FifoQueue<Packet>(), toClient: new FifoQueue<Packet>() };
  readonly #requests = new FifoQueue<{ readonly connection: InMemoryConnection; readonly frame: Buffer }>();
  readonly #roundTripMs: number;
  #server: StandaloneServer | null = null;
  #replyBytes = 0;
  #credit = 0;

  private constructor(conditions: Partial<LinkConditions>) {
    this.#roundTripMs = conditions.roundTripMs ?? 0;
    this.link = new NetworkLink(conditions, () => this.clock.nowMs);
  }

  static async start(conditions: Partial<LinkConditions>): Promise<DistantServer> {
    const server = new DistantServer(conditions);
    server.#server = await server.run(server.#network.startServer(server.clock, server.#disk));
    return server;
  }

  /** Opens a session across the link, with the shared scheduler. */
  connect(options: Partial<ClientOptions> = {}): ZooKeeper {
    const { clock, scheduler, transport } = this;
    return connectZooKeeper({
      connectString: 'zk:2181',
      clock,
      random: this.#random,
      transport,
      scheduler,
      ...options,
    });
  }

  /** Opens a session that neither crosses the link nor waits in the server. */
  connectDirectly(): ZooKeeper {
    return this.connect({
      transport: this.#network.transportFor('other'),
      scheduler: new RequestScheduler(this.clock),
    });
  }

  /** Creates znodes. Parents must come first. */
  async populate(paths: readonly string[], valueBytes = 20): Promise<void> {
    const client = this.connectDirectly();
    const ops = paths.map((path) => Op.create(path, new Uint8Array(valueBytes)));
    const count = Math.ceil(200_000 / (valueBytes + 100));
    for (let at = 0; at < ops.length; at += count) await this.run(client.multi(ops.slice(at, at + count)));
    await this.run(client.close());
  }

  /** Advances the simulation until `work` settles. */
  async run<T>(work: Promise<T>): Promise<T> {
    const state = { isDone: false };
    void Promise.allSettled([work]).then(() => (state.isDone = true));
    await this.runUntil(() => state.isDone);
    return work;
  }

  async runUntil(isDone: () => boolean): Promise<void> {
    const deadlineMs = this.clock.nowMs + TIMEOUT_MS;
    for (await flushPromises(); !isDone(); await this.#tick())
      if (this.clock.nowMs > deadlineMs) throw new Error(`not finished within ${TIMEOUT_MS} ms`);
  }

  getStat(path: string): Stat | undefined {
    return this.#server?.view.tree.getNodeForReply(path)?.stat;
  }

  /** Closes every connection across the link, and loses everything that is on it. */
  disconnect(): void {
    for (const disconnect of this.#disconnectors.splice(0)) disconnect();
  }

  /** Returns the simulated time that the work takes. */
  async measureMs(work: Promise<unknown>): Promise<number> {
    const startMs = this.clock.nowMs;
    await this.run(work);
    return this.clock.nowMs - startMs;
  }

  sleep(durationMs: number): Promise<void> {
    return new Promise((resolve) => this.clock.after(durationMs, resolve));
  }

  readonly transport: Transport = {
    connect: (address, events) => {
      const flow = this.link.openFlow();
      let isOpen = true;
      const send = (direction: 'toServer' | 'toClient', bytes: Uint8Array, receive: (part: Uint8Array) => void) => {
        for (let at = 0; at < bytes.length; at += PACKET_BYTES) {
          const part = new Uint8Array(bytes.subarray(at, at + PACKET_BYTES));
          const sent = flow.send(direction, part.length);
          const atMs = sent.arrivesAt + randomIntBelow(this.#random, this.jitterMs + 1);
          this.#packets[direction].push({ atMs, deliver: () => (sent.onDelivered(), receive(part)) });
        }
      };
      const replies: Uint8Array[] = [];
      const receiveReply = (part: Uint8Array): void => {
        this.#replyBytes -= part.length;
        if (isOpen) events.onData(part);
      };
      let held: Uint8Array = new Uint8Array();
      let isAwaitingAck = false;
      const sendReplies = (): void => {
        const bytes = concatBytes([held, ...replies.splice(0)]);
        const rest = bytes.length % SEGMENT_BYTES;
        held = bytes.subarray(bytes.length - (isAwaitingAck ? rest : 0));
        send('toClient', bytes.subarray(0, bytes.length - held.length), receiveReply);
        if (!this.usesNagle || isAwaitingAck || rest === 0) return;
        isAwaitingAck = true;
        this.clock.after(this.#roundTripMs, () => ((isAwaitingAck = false), sendReplies()));
      };
      const connection = this.#network.transportFor('app').connect(address, {
        ...events,
        onData: (chunk) => {
          this.maxReplyBytes = Math.max(this.maxReplyBytes, (this.#replyBytes += chunk.length));
          if (replies.push(chunk) === 1) setImmediate(sendReplies);
        },
        onClose: (reason) => {
          const deliver = (): void => void (isOpen && ((isOpen = false), events.onClose(reason)));
          setImmediate(() => this.#packets.toClient.push({ atMs: flow.send('toClient', 0).arrivesAt, deliver }));
        },
      });
      const close = (): void => ((isOpen = false), connection.close());
      this.#disconnectors.push(() => isOpen && (close(), events.onClose('connection reset')));
      return {
        write: (bytes) => send('toServer', bytes, (part) => isOpen && connection.write(part)),
        close,
      };
    },
  };

  async #tick(): Promise<void> {
    if (this.clock.nowMs >= this.stalledUntilMs) this.#deliverDue(this.#packets.toServer);
    for (let each; (each = this.#network.findPending()) !== undefined;)
      if (each.author === 'other') each.deliverNext();
      else for (const frame of each.frames.splice(0)) this.#requests.push({ connection: each, frame });
    const isBusy = this.#requests.length > 0;
    this.#serve();
    for (await flushPromises(); this.#disk.waiting > 0; await flushPromises()) this.#disk.step();
    if (isBusy) this.onServed();
    this.#deliverDue(this.#packets.toClient);
    await this.clock.advance(1);
  }

  #deliverDue(packets: FifoQueue<Packet>): void {
    while ((packets.peek()?.atMs ?? Infinity) <= this.clock.nowMs) packets.shift()?.deliver();
  }

  #serve(): void {
    this.queueLengths.push(this.#requests.length);
    this.#credit = Math.min(0, this.#credit) + this.requestsPerMs;
    for (let next; this.#credit > 0 && (next = this.#requests.shift()) !== undefined;) {
      const { connection, frame } = next;
      const unit = frame.length < 12 ? undefined : BYTES_PER_REQUEST.get(frame.readInt32BE(8));
      this.#credit -= Math.ceil(frame.length / (unit ?? Infinity)) || 1;
      this.requestBytes += frame.length;
      this.requestCount++;
      if (connection.closed) continue;
      connection.frames.push(frame);
      connection.deliverNext();
    }
  }
}

/** Returns the paths of a tree with the given number of children on each level, parents first. */
export function listTreePaths(root: string, fanOuts: readonly number[]): string[] {
  const levels = [[root]];
  for (const count of fanOuts)
    levels.push(
      (levels.at(-1) ?? []).flatMap((parent) => Array.from({ length: count }, (_, at) => `${parent}/n${at}`)),
    );
  return levels.flat();
}
