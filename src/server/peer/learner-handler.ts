/**
 * The leader's side of its connection to one learner. Messages are sent in order, and the snapshot data directly
 * follows its SNAP message.
 */

import { WireError } from '../../core/model/errors.ts';
import { QuorumPacketDecoder } from '../../core/wire/quorum/quorum-packet.ts';
import type { ClientSocket, SocketHandler } from '../clients/listener.ts';
import { contentChunks } from '../log/snapshot-writer.ts';
import type { LeaderMessage, LearnerMessage } from '../replication/messages.ts';
import type { ZkDatabase } from '../tree/zk-database.ts';
import type { LearnerSyncStats, SyncWay } from './learner-sync-stats.ts';
import { leaderBytes, readLearnerMessage, signatureBytes } from './quorum-packet-codec.ts';

/**
 * This much of a snapshot is serialized in one step, at one zxid. The rest of a larger tree is read while it changes.
 */
const READ_AHEAD_BYTES = 64 * 1024 * 1024;
/**
 * A snapshot is written to the socket in batches of this size. The socket reports progress only when a whole batch has
 * been sent, and the leader drops a learner that shows no progress for initLimit + syncLimit ticks.
 */
const BATCH_BYTES = 4 * 1024 * 1024;

/** Yields all chunks, after taking the first `maxBytes` bytes from the source in one step. */
function* readAhead(chunks: IterableIterator<Uint8Array>, bytesMax: number): Iterator<Uint8Array> {
  const ready: Uint8Array[] = [];
  for (let bytes = 0; bytes < bytesMax;) {
    const { done, value } = chunks.next();
    if (done === true) break;
    ready.push(value);
    bytes += value.length;
  }
  for (let chunk = ready.shift(); chunk !== undefined; chunk = ready.shift()) yield chunk;
  yield* chunks;
}

/** The traffic counters of a learner connection, which the admin commands report. */
export interface LinkCounts {
  packetsReceived: number;
  packetsSent: number;
  requests: number;
  /** The last zxid that was sent to the learner, or -1 if none has been sent. */
  lastZxid: bigint;
}

const nothingYet = (): LinkCounts => ({ packetsReceived: 0, packetsSent: 0, requests: 0, lastZxid: -1n });

export interface LearnerHandlerOptions {
  /** The maximum size in bytes of a buffer field in a packet. */
  readonly bufferMax: number;
  /** The time at which the connection was established, in milliseconds since the Unix epoch. */
  readonly establishedMs: number;
  readonly syncStats: LearnerSyncStats;
}

export interface LearnerHandlerEvents {
  onMessage(message: LearnerMessage): void;
  onClosed(reason: string): void;
}

export class LearnerHandler implements SocketHandler {
  readonly #socket: ClientSocket;
  readonly #database: () => ZkDatabase;
  readonly #events: LearnerHandlerEvents;
  readonly #decoder: QuorumPacketDecoder;
  /** The remaining chunks of the snapshot that is being sent. Other messages are deferred until it is complete. */
  #tree: Iterator<Uint8Array> | null = null;
  #behind: LeaderMessage[] = [];
  #release: () => void = () => undefined;
  #closed = false;
  #drained = false;
  #bufferedBytes = 0;
  #counts = nothingYet();
  readonly #syncStats: LearnerSyncStats;
  /** The kind of synchronization in progress, or null before it starts and after the learner acknowledges it. */
  #syncing: SyncWay | null = null;
  readonly establishedMs: number;

  constructor(
    socket: ClientSocket,
    database: () => ZkDatabase,
    { bufferMax, establishedMs, syncStats }: LearnerHandlerOptions,
    events: LearnerHandlerEvents,
  ) {
    this.#socket = socket;
    this.#database = database;
    this.#events = events;
    this.establishedMs = establishedMs;
    this.#syncStats = syncStats;
    this.#decoder = new QuorumPacketDecoder(bufferMax);
  }

  get remote(): string {
    return `${this.#socket.remoteAddress}:${this.#socket.remotePort}`;
  }

  /** Returns whether any pending output has been sent to the learner since the last call. */
  hasMoved(): boolean {
    const { bufferedBytes } = this.#socket;
    const moved = this.#drained || bufferedBytes < this.#bufferedBytes;
    this.#drained = false;
    this.#bufferedBytes = bufferedBytes;
    return moved;
  }

  get counts(): Readonly<LinkCounts> {
    return this.#counts;
  }

  /** The unsent output: messages that wait for the snapshot to finish, and bytes in the socket's buffer. */
  get queued(): { readonly packets: number; readonly bytes: number } {
    return { packets: this.#behind.length, bytes: this.#socket.bufferedBytes };
  }

  resetCounts(): void {
    this.#counts = nothingYet();
  }

  send(message: LeaderMessage): void {
    if (this.#closed) return;
    if (this.#tree !== null) {
      this.#behind.push(message);
      return;
    }
    this.#socket.write(leaderBytes(message));
    const zxid = 'txn' in message ? message.txn.header.zxid : 'zxid' in message ? message.zxid : 0n;
    this.#counts.packetsSent++;
    if (zxid > 0n) this.#counts.lastZxid = zxid;
    if (message.kind === 'snap' || message.kind === 'diff' || message.kind === 'trunc')
      this.#beginSync(message.kind === 'snap' ? 'snap' : 'diff');
  }

  close(): void {
    this.#over();
    this.#socket.destroy();
  }

  onData(chunk: Uint8Array): void {
    if (this.#closed) return;
    try {
      this.#decoder.push(chunk, (packet) => {
        const message = readLearnerMessage(packet);
        this.#counts.packetsReceived++;
        if (message !== null) this.#count(message);
        if (message !== null && !this.#closed) this.#events.onMessage(message);
      });
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#fail(error.message);
    }
  }

  onDrain(): void {
    this.#drained = true;
    this.#pump();
  }

  onClose(): void {
    if (!this.#closed) this.#fail('the connection is gone');
  }

  #beginSync(way: SyncWay): void {
    this.#syncing = way;
    this.#syncStats.begun(way);
    if (way === 'snap') this.#sendTree();
  }

  #count({ kind }: LearnerMessage): void {
    if (kind === 'request') this.#counts.requests++;
    else if (kind === 'revalidate') this.#syncStats.revalidates();
    else if (kind === 'ack' && this.#syncing !== null) {
      this.#syncStats.acknowledged(this.#syncing);
      this.#syncing = null;
    }
  }

  #sendTree(): void {
    const source = this.#database().snapshot();
    this.#tree = readAhead(contentChunks(source), READ_AHEAD_BYTES);
    this.#release = () => source.release();
    this.#pump();
  }

  #pump(): void {
    let bytes = 0;
    while (this.#tree !== null && !this.#closed && (bytes < BATCH_BYTES || this.#socket.bufferedBytes < BATCH_BYTES)) {
      const { done, value } = this.#tree.next();
      if (done === true) {
        this.#endTree();
        return;
      }
      bytes += value.length;
      this.#socket.write(value);
    }
  }

  #endTree(): void {
    this.#tree = null;
    this.#release();
    this.#syncStats.treeSent();
    this.#socket.write(signatureBytes());
    const behind = this.#behind;
    this.#behind = [];
    for (const message of behind) this.send(message);
  }

  #fail(reason: string): void {
    this.#over();
    this.#socket.destroy();
    this.#events.onClosed(reason);
  }

  #over(): void {
    this.#closed = true;
    if (this.#syncing !== null) this.#syncStats.left(this.#syncing);
    this.#syncing = null;
    if (this.#tree === null) return;
    this.#tree = null;
    this.#syncStats.treeSent();
    this.#release();
  }
}
