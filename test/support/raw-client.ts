/**
 * A raw socket client for tests that need exact bytes. It sends and receives frame payloads, and handles only the
 * length prefix. It must not depend on src/, so that it can check that code independently.
 */

import { connect, type Socket } from 'node:net';
import { connect as connectTls, type ConnectionOptions } from 'node:tls';

const REPLY_TIMEOUT_MS = 10_000;

/** Sends a four-letter command and returns the whole reply. Rejects if the server does not reply in time. */
export function sendFourLetterCommand(host: string, port: number, command: string, timeoutMs = 3_000): Promise<string> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    const socket = connect({ host, port });
    const timer = setTimeout(() => {
      socket.destroy(new Error(`no answer to ${command} from ${host}:${port} within ${timeoutMs} ms`));
    }, timeoutMs);
    socket.on('connect', () => socket.write(command));
    socket.on('data', (chunk: Buffer) => chunks.push(chunk));
    socket.on('error', (error) => {
      clearTimeout(timer);
      reject(error);
    });
    socket.on('close', () => {
      clearTimeout(timer);
      resolve(Buffer.concat(chunks).toString('utf8'));
    });
  });
}

/** Minimal jute encoders for building requests in tests. */
export const juteEncoders = {
  byte: (value: number): Buffer => Buffer.of(value & 0xff),
  bool: (value: boolean): Buffer => Buffer.of(value ? 1 : 0),
  int: (value: number): Buffer => {
    const bytes = Buffer.alloc(4);
    bytes.writeInt32BE(value);
    return bytes;
  },
  long: (value: bigint): Buffer => {
    const bytes = Buffer.alloc(8);
    bytes.writeBigInt64BE(BigInt.asIntN(64, value));
    return bytes;
  },
  buffer: (value: Uint8Array | null): Buffer =>
    value === null ? juteEncoders.int(-1) : Buffer.concat([juteEncoders.int(value.length), value]),
  string: (value: string | null): Buffer => juteEncoders.buffer(value === null ? null : Buffer.from(value, 'utf8')),
  vector: (items: readonly Uint8Array[] | null): Buffer =>
    items === null ? juteEncoders.int(-1) : Buffer.concat([juteEncoders.int(items.length), ...items]),
  acl: (perms: number, scheme: string | null, id: string | null): Buffer =>
    Buffer.concat([juteEncoders.int(perms), juteEncoders.string(scheme), juteEncoders.string(id)]),
} as const;

export interface RawReply {
  readonly xid: number;
  readonly zxid: bigint;
  readonly err: number;
  readonly body: Buffer;
}

export interface RawConnectResponse {
  readonly protocolVersion: number;
  readonly timeoutMs: number;
  readonly sessionId: bigint;
  readonly password: Buffer;
  /** Whether the session is read-only, or undefined if the server's reply has no readOnly byte. */
  readonly readOnly: boolean | undefined;
}

export interface RawConnectOptions {
  readonly timeoutMs?: number;
  readonly sessionId?: bigint;
  readonly password?: Uint8Array | null;
  readonly lastZxidSeen?: bigint;
  /** `'omit'` sends no trailing readOnly byte, like clients up to ZooKeeper 3.3. */
  readonly readOnly?: boolean | 'omit';
}

export interface RawClient {
  readonly socket: Socket;
  /** Resolves when either side has closed the connection. */
  readonly closed: Promise<void>;
  /** Writes the bytes as they are, without a length prefix. */
  sendBytes(bytes: Uint8Array): void;
  /** Writes one frame: the length, then the payload. */
  sendFrame(payload: Uint8Array): void;
  /** Returns the payload of the next frame. Rejects if the connection closes or no frame arrives in time. */
  readFrame(timeoutMs?: number): Promise<Buffer>;
  /** Performs the session handshake. */
  connectSession(options?: RawConnectOptions): Promise<RawConnectResponse>;
  /** Sends one request and reads the next frame as its reply. The xid is generated unless it is given. */
  request(opcode: number, body?: Uint8Array, xid?: number): Promise<RawReply>;
  destroy(): void;
}

/** Opens a TCP connection for a raw client, without sending anything. */
export async function connectRaw(host: string, port: number): Promise<RawClient> {
  const socket = connect({ host, port, noDelay: true });
  await new Promise<void>((resolve, reject) => {
    socket.once('connect', resolve);
    socket.once('error', reject);
  });
  return createRawClient(socket);
}

/**
 * Opens a TLS connection for a raw client, and resolves after the TLS handshake. By default, the server's certificate
 * is not verified.
 */
export async function connectRawTls(host: string, port: number, options: ConnectionOptions): Promise<RawClient> {
  const socket = connectTls({ host, port, rejectUnauthorized: false, ...options });
  await new Promise<void>((resolve, reject) => {
    socket.once('secureConnect', resolve);
    socket.once('error', reject);
    socket.once('close', () => reject(new Error('the connection was closed during the handshake')));
  });
  return createRawClient(socket);
}

/** Encodes the payload of a connect request. */
export function encodeConnectPayload(options: RawConnectOptions = {}): Buffer {
  const { timeoutMs = 10_000, sessionId = 0n, password = Buffer.alloc(16), lastZxidSeen = 0n } = options;
  const readOnly = options.readOnly ?? false;
  return Buffer.concat([
    juteEncoders.int(0),
    juteEncoders.long(lastZxidSeen),
    juteEncoders.int(timeoutMs),
    juteEncoders.long(sessionId),
    juteEncoders.buffer(password),
    ...(readOnly === 'omit' ? [] : [juteEncoders.bool(readOnly)]),
  ]);
}

function createRawClient(socket: Socket): RawClient {
  const frames = createFrameQueue(socket);
  let nextXid = 1;
  const client: RawClient = {
    socket,
    closed: new Promise((resolve) => socket.once('close', () => resolve())),
    sendBytes: (bytes) => void socket.write(bytes),
    sendFrame: (payload) => void socket.write(Buffer.concat([juteEncoders.int(payload.length), payload])),
    readFrame: (timeoutMs = REPLY_TIMEOUT_MS) => frames.next(timeoutMs),
    async connectSession(options) {
      client.sendFrame(encodeConnectPayload(options));
      return parseConnectResponse(await client.readFrame());
    },
    async request(opcode, body = Buffer.alloc(0), xid = nextXid++) {
      client.sendFrame(Buffer.concat([juteEncoders.int(xid), juteEncoders.int(opcode), body]));
      return parseReply(await client.readFrame());
    },
    destroy: () => void socket.destroy(),
  };
  return client;
}

/** Splits a reply frame into header and body. */
export function parseReply(payload: Buffer): RawReply {
  return {
    xid: payload.readInt32BE(0),
    zxid: payload.readBigInt64BE(4),
    err: payload.readInt32BE(12),
    body: payload.subarray(16),
  };
}

function parseConnectResponse(payload: Buffer): RawConnectResponse {
  const passwordLength = Math.max(0, payload.readInt32BE(16));
  const end = 20 + passwordLength;
  return {
    protocolVersion: payload.readInt32BE(0),
    timeoutMs: payload.readInt32BE(4),
    sessionId: payload.readBigInt64BE(8),
    password: payload.subarray(20, end),
    readOnly: payload.length > end ? payload.readUInt8(end) !== 0 : undefined,
  };
}

interface Waiter {
  readonly resolve: (frame: Buffer) => void;
  readonly reject: (error: Error) => void;
  readonly timer: NodeJS.Timeout;
}

function createFrameQueue(socket: Socket): { next(timeoutMs: number): Promise<Buffer> } {
  const ready: Buffer[] = [];
  const waiting: Waiter[] = [];
  let pending: Buffer = Buffer.alloc(0);
  let ended: Error | undefined;

  const settle = (): void => {
    while (waiting.length > 0) {
      const frame = ready.shift();
      if (frame === undefined && ended === undefined) return;
      const waiter = waiting.shift();
      if (waiter === undefined) return;
      clearTimeout(waiter.timer);
      if (frame !== undefined) waiter.resolve(frame);
      else waiter.reject(ended ?? new Error('connection ended'));
    }
  };
  socket.on('data', (chunk: Buffer) => {
    pending = pending.length === 0 ? chunk : Buffer.concat([pending, chunk]);
    while (pending.length >= 4) {
      const length = pending.readInt32BE(0);
      if (length < 0) {
        socket.destroy(new Error(`the peer sent a frame length of ${length}`));
        return;
      }
      if (pending.length < 4 + length) break;
      ready.push(pending.subarray(4, 4 + length));
      pending = pending.subarray(4 + length);
    }
    settle();
  });
  socket.on('error', (error) => {
    ended ??= error;
    settle();
  });
  socket.on('close', () => {
    ended ??= new Error(`the connection was closed with ${pending.length} bytes of an unfinished frame`);
    settle();
  });
  return {
    next: (timeoutMs) =>
      new Promise((resolve, reject) => {
        const timer = setTimeout(() => {
          const index = waiting.findIndex((waiter) => waiter.timer === timer);
          if (index >= 0) waiting.splice(index, 1);
          reject(new Error(`no frame within ${timeoutMs} ms`));
        }, timeoutMs);
        waiting.push({ resolve, reject, timer });
        settle();
      }),
  };
}
