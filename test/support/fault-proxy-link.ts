/**
 * Forwards one connection between a client socket and a server socket. Each direction has a queue of chunks, and each
 * chunk has a delivery time.
 *
 * Chunks are delivered in order, and the end of a stream is delivered after its data. `destroy()` stops all timers.
 */

import { connect, type Socket } from 'node:net';
import type { ProxyTrafficDirection } from './fault-proxy.ts';
import type { LinkFlow, NetworkLink } from './network-link.ts';
import type { TrafficMeter } from './traffic-meter.ts';

export interface ProxiedConnectionSettings {
  latencyMs: { readonly toServer: number; readonly toClient: number };
  chunking: { readonly bytes: number; readonly pauseMs?: number } | undefined;
  readonly link?: NetworkLink | undefined;
  readonly meter?: TrafficMeter | undefined;
  /** A connection's replies are held back once its client has sent this text. */
  holdsRepliesAfter?: string | undefined;
}

export interface ProxyUpstream {
  readonly host: string;
  readonly port: number;
  /** The source address that the server sees. */
  readonly localAddress?: string;
}

const MAX_QUEUED_BYTES = 8 * 1024 * 1024;

/** One client connection and, after `connectUpstream`, the matching connection to the server. */
export class ProxiedConnection {
  readonly #client: Socket;
  readonly #lanes: { readonly toServer: OneWayQueue; readonly toClient: OneWayQueue };
  readonly #onClosed: () => void;
  #server: Socket | undefined;
  #destroyed = false;

  constructor(
    client: Socket,
    settings: ProxiedConnectionSettings,
    byteCounts: { toServer: number; toClient: number },
    onClosed: () => void,
  ) {
    this.#client = client;
    this.#onClosed = onClosed;
    const flow = settings.link?.openFlow();
    this.#lanes = {
      toServer: new OneWayQueue(settings, 'toServer', byteCounts, flow),
      toClient: new OneWayQueue(settings, 'toClient', byteCounts, flow),
    };
    const tap = settings.meter?.openTap();
    this.#lanes.toClient.onWritten = (bytes) => tap?.onReceived(bytes);
    client.on('data', (bytes: Buffer) => {
      tap?.onSent(bytes);
      if (settings.holdsRepliesAfter !== undefined && bytes.includes(settings.holdsRepliesAfter)) this.hold('toClient');
    });
    this.#lanes.toServer.readFrom(client);
    this.#lanes.toClient.writeTo(client);
    this.#watch(client);
  }

  /** Connects to the server and forwards the data that the client has already sent. */
  connectUpstream(upstream: ProxyUpstream): void {
    if (this.#server !== undefined || this.#destroyed) return;
    const server = connect({ ...upstream, noDelay: true, allowHalfOpen: true });
    this.#server = server;
    this.#lanes.toClient.readFrom(server);
    this.#watch(server);
    server.once('connect', () => this.#lanes.toServer.writeTo(server));
  }

  /** Queues all data in this direction instead of forwarding it. */
  hold(direction: ProxyTrafficDirection): void {
    this.#lanes[direction].hold();
  }

  /** Resumes forwarding in both directions. Connects to the server first if the link is not connected yet. */
  release(upstream: ProxyUpstream): void {
    this.connectUpstream(upstream);
    this.#lanes.toServer.release();
    this.#lanes.toClient.release();
  }

  /** Writes the bytes immediately, bypassing the queue. */
  inject(bytes: Uint8Array, direction: ProxyTrafficDirection): void {
    this.#lanes[direction].inject(bytes);
  }

  /** Resets both connections, and resolves when they are closed. */
  async destroy(): Promise<void> {
    if (this.#destroyed) return;
    this.#destroyed = true;
    this.#lanes.toServer.stop();
    this.#lanes.toClient.stop();
    this.#onClosed();
    await Promise.all([this.#client, ...(this.#server === undefined ? [] : [this.#server])].map(resetSocket));
  }

  #watch(socket: Socket): void {
    // If a socket closes with an error, reset the other socket too. The exception is while traffic from the failed
    // socket is being held back by `hold()`.
    socket.on('error', () => {});
    socket.once('close', (hadError) => {
      const lane = socket === this.#client ? this.#lanes.toServer : this.#lanes.toClient;
      // Across a link, the reset must not overtake the data that is still in transit.
      if (hadError && !lane.held) lane.afterTransit(() => void this.destroy());
      else this.#finishWhenBothClosed();
    });
  }

  #finishWhenBothClosed(): void {
    if (this.#destroyed || !this.#client.destroyed) return;
    if (this.#server === undefined || this.#server.destroyed) void this.destroy();
  }
}

interface QueuedChunk {
  readonly bytes: Buffer | 'end';
  readonly dueAt: number;
  readonly onDelivered?: (() => void) | undefined;
}

class OneWayQueue {
  readonly #settings: ProxiedConnectionSettings;
  readonly #direction: ProxyTrafficDirection;
  readonly #byteCounts: { toServer: number; toClient: number };
  readonly #flow: LinkFlow | undefined;
  readonly #queue: QueuedChunk[] = [];
  #queuedBytes = 0;
  #source: Socket | undefined;
  #target: Socket | undefined;
  #timer: NodeJS.Timeout | undefined;
  #onDrained: (() => void) | undefined;
  #waitingForDrain = false;
  #stopped = false;
  held = false;
  onWritten: ((bytes: Buffer) => void) | undefined;

  constructor(
    settings: ProxiedConnectionSettings,
    direction: ProxyTrafficDirection,
    byteCounts: { toServer: number; toClient: number },
    flow: LinkFlow | undefined,
  ) {
    this.#flow = flow;
    this.#settings = settings;
    this.#direction = direction;
    this.#byteCounts = byteCounts;
  }

  readFrom(source: Socket): void {
    this.#source = source;
    source.on('data', (bytes: Buffer) => {
      this.#queuedBytes += bytes.length;
      if (this.#isFull()) source.pause();
      const step = Math.min(bytes.length, this.#flow?.getSegmentBytes() ?? Infinity);
      for (let at = 0; at < bytes.length; at += step) this.#enqueue(bytes.subarray(at, at + step));
    });
    source.once('end', () => this.#enqueue('end'));
  }

  writeTo(target: Socket): void {
    this.#target = target;
    target.on('drain', () => {
      this.#waitingForDrain = false;
      this.#pump();
    });
    this.#pump();
  }

  hold(): void {
    this.held = true;
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  release(): void {
    this.held = false;
    // The queued chunks are sent immediately, without their remaining latency.
    for (const [index, chunk] of this.#queue.entries()) this.#queue[index] = { ...chunk, dueAt: 0 };
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#pump();
  }

  inject(bytes: Uint8Array): void {
    const target = this.#target;
    if (target === undefined || !target.writable) return;
    this.#byteCounts[this.#direction] += bytes.length;
    target.write(bytes);
  }

  /** Calls `action` when the bytes that are on the link have arrived, or immediately if there is no link. */
  afterTransit(action: () => void): void {
    if (this.#flow === undefined || this.#queue.length === 0 || this.#target === undefined) action();
    else this.#onDrained = action;
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#queue.length = 0;
  }

  #enqueue(bytes: Buffer | 'end'): void {
    if (this.#stopped) return;
    const transit = this.#flow?.send(this.#direction, bytes === 'end' ? 0 : bytes.length);
    const dueAt = (transit?.arrivesAt ?? performance.now()) + this.#settings.latencyMs[this.#direction];
    // Later bytes must not overtake earlier ones if the latency has been lowered in between.
    const previous = this.#queue.at(-1);
    this.#queue.push({ bytes, dueAt: Math.max(dueAt, previous?.dueAt ?? 0), onDelivered: transit?.onDelivered });
    this.#pump();
  }

  #pump(): void {
    while (!this.#stopped && !this.held && !this.#waitingForDrain && this.#timer === undefined) {
      const target = this.#target;
      const chunk = this.#queue[0];
      if (chunk === undefined) return this.#onDrained?.();
      if (target === undefined) return;
      const waitMs = chunk.dueAt - performance.now();
      // Treat a chunk as due if at most 0.5 ms remain, because timers may fire slightly early.
      if (waitMs > 0.5) return this.#pumpLater(waitMs);
      this.#write(chunk, target);
    }
  }

  #write(chunk: QueuedChunk, target: Socket): void {
    if (chunk.bytes === 'end' || !target.writable) {
      this.#queue.shift();
      if (chunk.bytes === 'end') target.end();
      else this.#consumed(chunk.bytes.length);
      return;
    }
    chunk.onDelivered?.();
    const { chunking } = this.#settings;
    const part = chunking === undefined ? chunk.bytes : chunk.bytes.subarray(0, chunking.bytes);
    const rest = chunk.bytes.subarray(part.length);
    if (rest.length === 0) this.#queue.shift();
    else this.#queue[0] = { bytes: rest, dueAt: chunk.dueAt };
    this.#byteCounts[this.#direction] += part.length;
    this.#waitingForDrain = !target.write(part);
    this.onWritten?.(part);
    this.#consumed(part.length);
    if (chunking !== undefined) this.#pumpLater(chunking.pauseMs ?? 1);
  }

  #isFull(): boolean {
    return this.#queuedBytes > Math.min(MAX_QUEUED_BYTES, this.#flow?.getWindowBytes() ?? Infinity);
  }

  #consumed(bytes: number): void {
    this.#queuedBytes -= bytes;
    if (!this.#isFull()) this.#source?.resume();
  }

  #pumpLater(ms: number): void {
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#pump();
    }, ms);
  }
}

function resetSocket(socket: Socket): Promise<void> {
  return new Promise((resolve) => {
    if (socket.closed) return resolve();
    socket.once('close', () => resolve());
    // Resetting a socket that has already been ended never completes, so destroy it instead.
    if (socket.connecting || socket.writableEnded) socket.destroy();
    else socket.resetAndDestroy();
  });
}
