/**
 * Records the ZooKeeper requests that pass through proxies, with the size of each reply. It parses the frames itself,
 * so that its counts do not depend on the client under test. It cannot read TLS.
 */

import { OpCode } from '#core/wire/op-code.ts';

/** A request and its reply, or a watch event. Times are those of `performance.now()`, at the client's end. */
export interface Exchange {
  readonly connection: number;
  /** A name in `OpCode`, `connect`, or a four-letter command. */
  readonly operation: string;
  /** The request's path, or that of each part of a `multiRead`. A `multi` has none. */
  readonly paths: readonly string[];
  readonly sentAt: number;
  /** The size of the whole reply, as soon as it begins to arrive. */
  replyBytes: number;
  /** When the last byte of the reply arrived. */
  repliedAt: number | undefined;
}

export interface TrafficRecording extends Disposable {
  /** The requests that were sent during the recording, in order. */
  readonly exchanges: Exchange[];
  bytesToServer: number;
  bytesToClient: number;
}

/** Receives the bytes of one connection as its client sends and receives them. */
export interface ConnectionTap {
  onSent(bytes: Buffer): void;
  onReceived(bytes: Buffer): void;
}

const OPERATIONS = new Map<number, string>(Object.entries(OpCode).map(([name, code]) => [code, name]));
const HAS_PATH = /^(create|delete|exists|get|set(Data|Acl)|sync|check|removeWatches|addWatch)/;
const LENGTH_BYTES = 4;
/** The length and the xid of a reply. */
const REPLY_HEAD_BYTES = 8;
/** The type, the `done` flag and the error code before each part of a multi. */
const PART_HEADER_BYTES = 9;
const NOTIFICATION_XID = -1;

function readPaths(operation: string, body: Buffer): string[] {
  const readString = (at: number): string => body.toString('utf8', at + 4, at + 4 + body.readInt32BE(at));
  if (operation !== 'multiRead') return HAS_PATH.test(operation) ? [readString(0)] : [];
  const paths: string[] = [];
  // Each part is a path and a watch flag.
  for (let at = PART_HEADER_BYTES; at < body.length; at += 5 + body.readInt32BE(at) + PART_HEADER_BYTES)
    paths.push(readString(at));
  return paths;
}

class ConnectionParser implements ConnectionTap {
  readonly #begin: (operation: string, paths: readonly string[]) => Exchange;
  readonly #pending: { readonly xid: number; readonly exchange: Exchange }[] = [];
  #first: Exchange | undefined;
  #unparsed: Buffer = Buffer.alloc(0);
  #replyHead: Buffer = Buffer.alloc(0);
  #reply: { readonly exchange: Exchange; remaining: number } | undefined;

  constructor(begin: (operation: string, paths: readonly string[]) => Exchange) {
    this.#begin = begin;
  }

  onSent(bytes: Buffer): void {
    if (this.#first !== undefined && this.#first.operation !== 'connect') return;
    this.#unparsed = Buffer.concat([this.#unparsed, bytes]);
    while (this.#unparsed.length >= LENGTH_BYTES) {
      const frame = this.#unparsed;
      if (this.#first === undefined && frame[0] !== 0) {
        this.#first = this.#begin(frame.toString('latin1', 0, 4), []);
        return;
      }
      const end = LENGTH_BYTES + frame.readUInt32BE(0);
      if (frame.length < end) return;
      this.#unparsed = frame.subarray(end);
      const operation = this.#first === undefined ? 'connect' : (OPERATIONS.get(frame.readInt32BE(8)) ?? 'unknown');
      const exchange = this.#begin(operation, readPaths(operation, frame.subarray(12, end)));
      this.#first ??= exchange;
      // The handshake and its reply both have the protocol version in place of an xid.
      this.#pending.push({ xid: frame.readInt32BE(4), exchange });
    }
  }

  onReceived(bytes: Buffer): void {
    if (this.#first !== undefined && this.#first.operation !== 'connect') {
      this.#first.replyBytes += bytes.length;
      this.#first.repliedAt = performance.now();
      return;
    }
    let rest = this.#replyHead.length === 0 ? bytes : Buffer.concat([this.#replyHead, bytes]);
    while (rest.length >= (this.#reply === undefined ? REPLY_HEAD_BYTES : 1)) {
      const reply = (this.#reply ??= this.#beginReply(rest));
      const count = Math.min(rest.length, reply.remaining);
      rest = rest.subarray(count);
      reply.remaining -= count;
      if (reply.remaining > 0) break;
      reply.exchange.repliedAt = performance.now();
      this.#reply = undefined;
    }
    this.#replyHead = rest;
  }

  #beginReply(head: Buffer): { exchange: Exchange; remaining: number } {
    const xid = head.readInt32BE(LENGTH_BYTES);
    const index = this.#pending.findIndex((request) => request.xid === xid);
    const [request] = index < 0 ? [] : this.#pending.splice(index, 1);
    const exchange = request?.exchange ?? this.#begin(xid === NOTIFICATION_XID ? 'notification' : 'unknown', []);
    exchange.replyBytes = LENGTH_BYTES + head.readUInt32BE(0);
    return { exchange, remaining: exchange.replyBytes };
  }
}

export class TrafficMeter {
  readonly #recordings = new Set<TrafficRecording>();
  #connections = 0;

  /** Starts a recording, which grows until it is disposed. Recordings may overlap. */
  record(): TrafficRecording {
    const recording: TrafficRecording = {
      exchanges: [],
      bytesToServer: 0,
      bytesToClient: 0,
      [Symbol.dispose]: () => void this.#recordings.delete(recording),
    };
    this.#recordings.add(recording);
    return recording;
  }

  openTap(): ConnectionTap {
    const connection = ++this.#connections;
    const parser = new ConnectionParser((operation, paths) => {
      const exchange = { connection, operation, paths, sentAt: performance.now(), replyBytes: 0, repliedAt: undefined };
      for (const recording of this.#recordings) recording.exchanges.push(exchange);
      return exchange;
    });
    return {
      onSent: (bytes) => {
        for (const recording of this.#recordings) recording.bytesToServer += bytes.length;
        parser.onSent(bytes);
      },
      onReceived: (bytes) => {
        for (const recording of this.#recordings) recording.bytesToClient += bytes.length;
        parser.onReceived(bytes);
      },
    };
  }
}

export const formatMegabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(2)} MB`;

export const describeExchange = ({ operation, paths, replyBytes }: Exchange): string =>
  `${formatMegabytes(replyBytes)}  ${operation} ${paths[0]?.slice(0, 100) ?? ''}` +
  (paths.length > 1 ? ` and ${paths.length - 1} more` : '');

/** Lists the totals, the operations and subtrees that received the most, and the largest replies. */
export function describeTraffic({ exchanges, bytesToClient, bytesToServer }: TrafficRecording): string {
  const groups = new Map<string, { count: number; bytes: number }>();
  for (const { operation, paths, replyBytes } of exchanges) {
    const key = `${operation} ${paths[0]?.split('/', 2).join('/') ?? ''}`;
    const { count = 0, bytes = 0 } = groups.get(key) ?? {};
    groups.set(key, { count: count + 1, bytes: bytes + replyBytes });
  }
  const heaviest = [...groups].sort(([, a], [, b]) => b.bytes - a.bytes).slice(0, 6);
  const largest = [...exchanges].sort((a, b) => b.replyBytes - a.replyBytes).slice(0, 3);
  return [
    `Received ${formatMegabytes(bytesToClient)} and sent ${formatMegabytes(bytesToServer)}:`,
    ...heaviest.map(([key, { count, bytes }]) => `  ${formatMegabytes(bytes)}  ${count} × ${key}`),
    'Largest replies:',
    ...largest.map((exchange) => `  ${describeExchange(exchange)}`),
  ].join('\n');
}
