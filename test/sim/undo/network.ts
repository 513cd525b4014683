/**
 * An in-memory network that delivers one write at a time. A test can therefore see which client sent each write, and
 * can delay or drop it.
 */

import type { ConnectionEvents, Transport } from '#core/client/transport.ts';
import type { SocketHandler } from '#server/clients/listener.ts';
import { silentLogger } from '#core/base/logger.ts';
import { parseZooCfg } from '#server/config/zoo-cfg.ts';
import { nodeJsMessageDigests } from '#platform/runtime/node-digests.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import type { Clock } from '#core/base/clock.ts';
import { createSeededRandom } from '#core/base/random.ts';
import { StandaloneServer } from '#server/standalone-server.ts';
import { flushPromises } from '../../unit/core/client/fake-clock.ts';
import type { SocketAcceptor } from '../sim-client.ts';
import type { SimDisk } from '../sim-disk.ts';

export const SUPERUSER_CREDENTIALS = 'super:secret';
const ZOO_CFG = [
  'tickTime=2000\ndataDir=/data\nclientPort=2181\npreAllocSize=0\n4lw.commands.whitelist=*',
  'DigestAuthenticationProvider.superDigest=super:lK75jTNcA+U9vtVEw5vB51mj/w4=',
].join('\n');

/** `app` is Zooscope, and `other` is the client that interferes with it. */
export type WritingClient = 'app' | 'other';

const WRITE_OPCODES = new Map([
  [1, 'create'],
  [15, 'create'],
  [19, 'create'],
  [21, 'create'],
  [2, 'delete'],
  [5, 'setData'],
  [7, 'setAcl'],
  [14, 'multi'],
]);
const MULTI_HEADER_BYTES = 9;
/**
 * The maximum frame length. If the first four bytes give a larger length, they are really the text of a four-letter
 * command.
 */
const MAX_FRAME_BYTES = 0x0100_0000;

export interface WriteRequest {
  readonly type: string;
  /** The path that the request writes. For a multi, this is the path of its first operation. */
  readonly path: string;
}

export class InMemoryConnection {
  readonly author: WritingClient;
  /** Requests that the server has not received yet. */
  readonly frames: Buffer[] = [];
  /** The number of chunks that the server has sent. */
  replies = 0;
  /** While this is set, replies are lost. */
  losesReplies = false;
  closed = false;
  readonly #events: ConnectionEvents;
  #server: SocketHandler | null = null;
  #partial = Buffer.alloc(0);
  #delivered = 0;

  constructor(author: WritingClient, events: ConnectionEvents) {
    this.author = author;
    this.#events = events;
  }

  open(accept: SocketAcceptor): void {
    if (this.closed) return;
    const close = (): void => queueMicrotask(() => this.close());
    const write = (bytes: Uint8Array): void => {
      const copy = bytes.slice();
      this.replies++;
      if (!this.losesReplies) queueMicrotask(() => this.closed || this.#events.onData(copy));
    };
    const address = { remoteAddress: '127.0.0.1', remotePort: 5555, bufferedBytes: 0 };
    this.#server = accept({ ...address, write, pause() {}, resume() {}, end: close, destroy: close });
    this.#events.onOpen();
  }

  send(bytes: Uint8Array): void {
    this.#partial = Buffer.concat([this.#partial, bytes]);
    while (this.#partial.length >= 4) {
      const length = this.#partial.readUInt32BE(0);
      const end = length > MAX_FRAME_BYTES ? this.#partial.length : 4 + length;
      if (this.#partial.length < end) return;
      this.frames.push(this.#partial.subarray(0, end));
      this.#partial = this.#partial.subarray(end);
    }
  }

  /**
   * Returns the next request without delivering it, or null if it is not a write. The first frame of a connection is
   * the handshake, so it never counts as a write.
   */
  peekWrite(): WriteRequest | null {
    const frame = this.frames[0];
    const type = frame === undefined || this.#delivered === 0 ? undefined : WRITE_OPCODES.get(frame.readInt32BE(8));
    if (frame === undefined || type === undefined) return null;
    const start = type === 'multi' ? 12 + MULTI_HEADER_BYTES : 12;
    return { type, path: frame.toString('utf8', start + 4, start + 4 + frame.readInt32BE(start)) };
  }

  deliverNext(): void {
    const frame = this.frames.shift();
    this.#delivered++;
    if (frame !== undefined) this.#server?.onData(new Uint8Array(frame));
  }

  close(notifyClient = true): void {
    if (this.closed) return;
    this.closed = true;
    this.frames.length = 0;
    this.#server?.onClose();
    if (notifyClient) this.#events.onClose(null);
  }
}

export class InMemoryNetwork {
  accept: SocketAcceptor | null = null;
  #links: InMemoryConnection[] = [];

  /** Starts the embedded server on this network. The caller must step the disk until the promise resolves. */
  startServer(clock: Clock, disk: SimDisk): Promise<StandaloneServer> {
    const storage = disk.open();
    return StandaloneServer.start(
      {
        clock,
        random: createSeededRandom(3),
        logger: silentLogger,
        digests: nodeJsMessageDigests,
        gzip: nodeGzip,
        snapshots: storage,
        logs: storage,
        snapshotDirectory: '/data/version-2',
        logDirectory: '/data/version-2',
        defer: queueMicrotask,
        host: { environment: () => [], openFiles: () => null, formatDate: String },
        listenHttp: () => Promise.reject(new Error('the simulation has no HTTP')),
        listen: (_options, accept) => {
          this.accept = accept;
          return Promise.resolve({ host: '127.0.0.1', port: 2181, close: flushPromises });
        },
      },
      {
        config: parseZooCfg(ZOO_CFG),
        onFailure: (error) => {
          throw error;
        },
      },
    );
  }

  transportFor(author: WritingClient): Transport {
    return {
      connect: (_address, events) => {
        const link = new InMemoryConnection(author, events);
        this.#links = [...this.#links.filter(({ closed }) => !closed), link];
        queueMicrotask(() => this.accept !== null && link.open(this.accept));
        return { write: (bytes) => link.send(bytes), close: () => link.close(false) };
      },
    };
  }

  /**
   * Returns a connection that has an undelivered request. If `author` is given, only that client's connections are
   * considered.
   */
  findPending(author?: WritingClient): InMemoryConnection | undefined {
    return this.#links.find((link) => link.frames.length > 0 && (author ?? link.author) === link.author);
  }
}
