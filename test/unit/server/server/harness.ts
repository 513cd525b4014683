/** Runs a complete standalone server on fake sockets, an in-memory disk and a manual clock. */

import type { Clock } from '#core/base/clock.ts';
import { createSeededRandom } from '#core/base/random.ts';
import { silentLogger, type Logger } from '#core/base/logger.ts';
import { parseZooCfg } from '#server/config/zoo-cfg.ts';
import type { HttpHandler } from '#server/admin/http/http-types.ts';
import type { ClientSocket, SocketHandler } from '#server/clients/listener.ts';
import { SessionRecorder } from '#server/clients/recording/session-recorder.ts';
import { StandaloneServer } from '#server/standalone-server.ts';
import { nodeJsMessageDigests } from '#platform/runtime/node-digests.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import {
  encodeConnectPayload,
  juteEncoders,
  parseReply,
  type RawConnectOptions,
  type RawReply,
} from '#test/support/raw-client.ts';
import { createMemoryDisk, type MemoryDisk } from '../log/memory-disk.ts';

/** A clock that only the test advances. */
export class TestClock implements Clock {
  #nowMs = 0;
  #timers: { readonly atMs: number; readonly fn: () => void }[] = [];

  monotonicMs(): number {
    return this.#nowMs;
  }

  wallMs(): number {
    return 1_700_000_000_000 + this.#nowMs;
  }

  after(delayMs: number, fn: () => void): () => void {
    const timer = { atMs: this.#nowMs + delayMs, fn };
    this.#timers.push(timer);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== timer);
    };
  }

  /** Advances the time, firing the due timers in order and waiting for the work that each one starts. */
  async advance(ms: number): Promise<void> {
    const untilMs = this.#nowMs + ms;
    for (;;) {
      const next = this.#timers.filter(({ atMs }) => atMs <= untilMs).sort((a, b) => a.atMs - b.atMs)[0];
      if (next === undefined) break;
      this.#timers = this.#timers.filter((timer) => timer !== next);
      this.#nowMs = Math.max(this.#nowMs, next.atMs);
      next.fn();
      await waitUntilIdle();
    }
    this.#nowMs = untilMs;
    await waitUntilIdle();
  }
}

/** Runs the event loop until the work that needs no external input has finished. */
export async function waitUntilIdle(): Promise<void> {
  for (let i = 0; i < 40; i++) await new Promise((resolve) => setImmediate(resolve));
}

export class TestClientSocket implements ClientSocket {
  readonly remoteAddress: string;
  readonly remotePort = 5555;
  /** The number of bytes that wait to be sent to the client. Tests set it to simulate a client that does not read. */
  bufferedBytes = 0;
  paused = false;
  closed = false;
  handler: SocketHandler | null = null;
  #received: Buffer = Buffer.alloc(0);
  #xid = 0;

  constructor(remoteAddress: string) {
    this.remoteAddress = remoteAddress;
  }

  write(bytes: Uint8Array): void {
    this.#received = Buffer.concat([this.#received, bytes]);
  }

  pause(): void {
    this.paused = true;
  }

  resume(): void {
    this.paused = false;
  }

  end(): void {
    this.destroy();
  }

  destroy(): void {
    if (this.closed) return;
    this.closed = true;
    setImmediate(() => this.handler?.onClose());
  }

  /** Returns the received bytes as text, such as the reply to a four-letter command. */
  text(): string {
    return this.#received.toString('utf8');
  }

  /** Removes and returns the complete frames received so far. */
  takeFrames(): Buffer[] {
    const out: Buffer[] = [];
    while (this.#received.length >= 4 && this.#received.length >= 4 + this.#received.readInt32BE(0)) {
      const end = 4 + this.#received.readInt32BE(0);
      out.push(this.#received.subarray(4, end));
      this.#received = this.#received.subarray(end);
    }
    return out;
  }

  takeReplies(): RawReply[] {
    return this.takeFrames().map(parseReply);
  }

  send(bytes: Uint8Array): void {
    this.handler?.onData(new Uint8Array(bytes));
  }

  sendFrame(payload: Uint8Array): void {
    this.send(Buffer.concat([juteEncoders.int(payload.length), payload]));
  }

  /** Sends a request without waiting for the reply. */
  sendRequest(type: number, body: Uint8Array = Buffer.alloc(0), xid = ++this.#xid): void {
    this.sendFrame(Buffer.concat([juteEncoders.int(xid), juteEncoders.int(type), body]));
  }

  /** Sends a request and returns the last reply that arrives. */
  async request(type: number, body?: Uint8Array, xid?: number): Promise<RawReply> {
    this.sendRequest(type, body, xid);
    await waitUntilIdle();
    const reply = this.takeReplies().at(-1);
    if (reply === undefined) throw new Error(`no answer to operation ${type}`);
    return reply;
  }
}

export interface ServerHarnessOptions {
  /** Overrides for zoo.cfg. The default tickTime is 1000. */
  readonly config?: Readonly<Record<string, string>>;
  readonly disk?: MemoryDisk;
  readonly logger?: Logger;
}

export class ServerHarness {
  readonly clock: TestClock;
  readonly disk: MemoryDisk;
  readonly server: StandaloneServer;
  readonly recorder: SessionRecorder;
  readonly failures: unknown[];
  /** The handlers of the admin HTTP ports, in the order in which the ports were opened. */
  readonly http: readonly HttpHandler[];
  readonly #accept: (socket: ClientSocket) => SocketHandler | null;

  private constructor(
    parts: Pick<ServerHarness, 'clock' | 'disk' | 'server' | 'recorder' | 'failures' | 'http'>,
    accept: (socket: ClientSocket) => SocketHandler | null,
  ) {
    this.clock = parts.clock;
    this.disk = parts.disk;
    this.server = parts.server;
    this.recorder = parts.recorder;
    this.failures = parts.failures;
    this.http = parts.http;
    this.#accept = accept;
  }

  static async start(options: ServerHarnessOptions = {}): Promise<ServerHarness> {
    const clock = new TestClock();
    const disk = options.disk ?? createMemoryDisk();
    const recorder = new SessionRecorder(clock);
    const failures: unknown[] = [];
    const http: HttpHandler[] = [];
    const keys = {
      tickTime: '1000',
      dataDir: '/data',
      clientPort: '2181',
      preAllocSize: '0',
      '4lw.commands.whitelist': '*',
      ...options.config,
    };
    const config = parseZooCfg(
      Object.entries(keys)
        .map(([key, value]) => `${key}=${value}`)
        .join('\n'),
    );
    let accept: (socket: ClientSocket) => SocketHandler | null = () => null;
    const server = await StandaloneServer.start(
      {
        clock,
        recorder,
        random: createSeededRandom(1),
        logger: options.logger ?? silentLogger,
        digests: nodeJsMessageDigests,
        gzip: nodeGzip,
        snapshots: disk,
        logs: disk,
        snapshotDirectory: '/data/version-2',
        logDirectory: '/data/version-2',
        defer: (fn: () => void) => void setImmediate(fn),
        host: {
          environment: () => [['host.name', 'test']],
          openFiles: () => null,
          formatDate: (wallMs) => `T+${wallMs - 1_700_000_000_000}`,
        },
        listenHttp: (_options, handler) => {
          http.push(handler);
          return Promise.resolve({ port: 0, close: () => Promise.resolve() });
        },
        listen: (_options, onAccept) => {
          accept = onAccept;
          return Promise.resolve({ host: '127.0.0.1', port: 2181, close: () => Promise.resolve() });
        },
      },
      { config, onFailure: (error) => failures.push(error) },
    );
    return new ServerHarness({ clock, disk, server, recorder, failures, http }, accept);
  }

  /** Opens a connection. Returns undefined if the server refuses it. */
  open(remoteAddress = '127.0.0.1'): TestClientSocket | undefined {
    const client = new TestClientSocket(remoteAddress);
    client.handler = this.#accept(client);
    return client.handler === null ? undefined : client;
  }

  /** Opens a connection and establishes a session. */
  async join(
    options: RawConnectOptions = {},
  ): Promise<TestClientSocket & { sessionId: bigint; password: Buffer; timeoutMs: number }> {
    const client = this.open();
    if (client === undefined) throw new Error('the server refused the connection');
    client.sendFrame(encodeConnectPayload({ timeoutMs: 5000, ...options }));
    await waitUntilIdle();
    const [response] = client.takeFrames();
    if (response === undefined) throw new Error('no answer to the connect request');
    const session = {
      timeoutMs: response.readInt32BE(4),
      sessionId: response.readBigInt64BE(8),
      password: response.subarray(20, 36),
    };
    return Object.assign(client, session);
  }

  async sendCommand(command: string): Promise<string> {
    const client = this.open();
    client?.send(Buffer.from(command));
    await waitUntilIdle();
    return client?.text() ?? '';
  }
}
