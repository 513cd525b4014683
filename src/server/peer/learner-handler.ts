/**
 * The leader's side of its connection to one learner. Messages are sent in order, and the snapshot data directly
 * follows its SNAP message.
 */

import { WireError } from '../../core/model/errors.ts';
import { QuorumPacketDecoder } from '../../core/wire/quorum/quorum-packet.ts';
import type { ClientSocket, SocketHandler } from '../clients/listener.ts';
import { serializeSnapshotContent } from '../log/snapshot-writer.ts';
import type { LeaderMessage, LearnerMessage } from '../replication/messages.ts';
import type { ZkDatabase } from '../tree/zk-database.ts';
import type { LearnerSyncStats, LearnerSyncMode } from './learner-sync-stats.ts';
import { encodeLeaderMessage, readLearnerMessage, encodeSnapshotSignature } from './quorum-packet-codec.ts';

/**
 * The number of snapshot bytes that are serialized synchronously. No transaction can run during that time, so these
 * bytes show the tree at a single zxid. If the tree is larger, the rest is serialized while transactions continue.
 */
const READ_AHEAD_BYTES = 64 * 1024 * 1024;
/**
 * A snapshot is written to the socket in batches of this size. The socket reports progress only after a whole batch has
 * been sent. Batches must not be too large, because the leader drops a learner that shows no progress for initLimit +
 * syncLimit ticks.
 */
const BATCH_BYTES = 4 * 1024 * 1024;

/**
 * Synchronously buffers the first `maxBytes` bytes of `chunks`. Then yields the buffered chunks, followed by the
 * remaining chunks.
 */
function* readAhead(chunks: IterableIterator<Uint8Array>, maxBytes: number): Iterator<Uint8Array> {
  const ready: Uint8Array[] = [];
  for (let bytes = 0; bytes < maxBytes;) {
    const { done, value } = chunks.next();
    if (done === true) break;
    ready.push(value);
    bytes += value.length;
  }
  for (let chunk = ready.shift(); chunk !== undefined; chunk = ready.shift()) yield chunk;
  yield* chunks;
}

/** The traffic counters of a learner connection, which the admin commands report. */
export interface LearnerConnectionStats {
  packetsReceived: number;
  packetsSent: number;
  requests: number;
  /** The last zxid that was sent to the learner, or -1 if none has been sent. */
  lastZxid: bigint;
}

const createEmptyStats = (): LearnerConnectionStats => ({
  packetsReceived: 0,
  packetsSent: 0,
  requests: 0,
  lastZxid: -1n,
});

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
  #snapshotChunks: Iterator<Uint8Array> | null = null;
  #deferredMessages: LeaderMessage[] = [];
  #release: () => void = () => undefined;
  #closed = false;
  #drained = false;
  #bufferedBytes = 0;
  #counts = createEmptyStats();
  readonly #syncStats: LearnerSyncStats;
  /** The kind of synchronization in progress, or null before it starts and after the learner acknowledges it. */
  #syncing: LearnerSyncMode | null = null;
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
  hasMadeProgress(): boolean {
    const { bufferedBytes } = this.#socket;
    const progressed = this.#drained || bufferedBytes < this.#bufferedBytes;
    this.#drained = false;
    this.#bufferedBytes = bufferedBytes;
    return progressed;
  }

  get counts(): Readonly<LearnerConnectionStats> {
    return this.#counts;
  }

  /** The unsent output: messages that wait for the snapshot to finish, and bytes in the socket's buffer. */
  get queued(): { readonly packets: number; readonly bytes: number } {
    return { packets: this.#deferredMessages.length, bytes: this.#socket.bufferedBytes };
  }

  resetCounts(): void {
    this.#counts = createEmptyStats();
  }

  send(message: LeaderMessage): void {
    if (this.#closed) return;
    if (this.#snapshotChunks !== null) {
      this.#deferredMessages.push(message);
      return;
    }
    this.#socket.write(encodeLeaderMessage(message));
    const zxid = 'txn' in message ? message.txn.header.zxid : 'zxid' in message ? message.zxid : 0n;
    this.#counts.packetsSent++;
    if (zxid > 0n) this.#counts.lastZxid = zxid;
    if (message.kind === 'snap' || message.kind === 'diff' || message.kind === 'trunc')
      this.#beginSync(message.kind === 'snap' ? 'snap' : 'diff');
  }

  close(): void {
    this.#cleanUp();
    this.#socket.destroy();
  }

  onData(chunk: Uint8Array): void {
    if (this.#closed) return;
    try {
      this.#decoder.push(chunk, (packet) => {
        const message = readLearnerMessage(packet);
        this.#counts.packetsReceived++;
        if (message !== null) this.#recordReceived(message);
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
    if (!this.#closed) this.#fail('the connection was closed');
  }

  #beginSync(mode: LearnerSyncMode): void {
    this.#syncing = mode;
    this.#syncStats.recordSyncStart(mode);
    if (mode === 'snap') this.#sendSnapshot();
  }

  #recordReceived({ kind }: LearnerMessage): void {
    if (kind === 'request') this.#counts.requests++;
    else if (kind === 'revalidate') this.#syncStats.recordRevalidation();
    else if (kind === 'ack' && this.#syncing !== null) {
      this.#syncStats.recordSyncAcked(this.#syncing);
      this.#syncing = null;
    }
  }

  #sendSnapshot(): void {
    const source = this.#database().snapshot();
    this.#snapshotChunks = readAhead(serializeSnapshotContent(source), READ_AHEAD_BYTES);
    this.#release = () => source.release();
    this.#pump();
  }

  #pump(): void {
    let bytes = 0;
    while (
      this.#snapshotChunks !== null &&
      !this.#closed &&
      (bytes < BATCH_BYTES || this.#socket.bufferedBytes < BATCH_BYTES)
    ) {
      const { done, value } = this.#snapshotChunks.next();
      if (done === true) {
        this.#finishSnapshot();
        return;
      }
      bytes += value.length;
      this.#socket.write(value);
    }
  }

  #finishSnapshot(): void {
    this.#snapshotChunks = null;
    this.#release();
    this.#syncStats.recordSnapshotSent();
    this.#socket.write(encodeSnapshotSignature());
    const deferred = this.#deferredMessages;
    this.#deferredMessages = [];
    for (const message of deferred) this.send(message);
  }

  #fail(reason: string): void {
    this.#cleanUp();
    this.#socket.destroy();
    this.#events.onClosed(reason);
  }

  #cleanUp(): void {
    this.#closed = true;
    if (this.#syncing !== null) this.#syncStats.recordSyncAborted(this.#syncing);
    this.#syncing = null;
    if (this.#snapshotChunks === null) return;
    this.#snapshotChunks = null;
    this.#syncStats.recordSnapshotSent();
    this.#release();
  }
}
