/**
 * The learner's side of its connection to the leader. It encodes and decodes quorum messages and delivers them in
 * order. A SNAP message is delivered only after the whole snapshot has arrived.
 */

import { WireError } from '../../core/model/errors.ts';
import { QuorumPacketDecoder, type QuorumPacket } from '../../core/wire/quorum/quorum-packet.ts';
import { SNAPSHOT_SIGNATURE } from '../../core/wire/quorum/packet-types.ts';
import type { ClientSocket, SocketHandler } from '../clients/listener.ts';
import { SnapshotStreamReader } from '../log/snapshot-stream-reader.ts';
import { readSnapshotContent } from '../log/snapshot-reader.ts';
import type { LeaderMessage, LearnerMessage } from '../replication/messages.ts';
import type { ZkDatabase } from '../tree/zk-database.ts';
import { ByteQueue } from './byte-queue.ts';
import { encodeLearnerMessage, readLeaderMessage } from './quorum-packet-codec.ts';

export interface LeaderConnectionEvents {
  /**
   * Called for each message from the leader.
   *
   * @param tree The database that came with a SNAP message, or null for other messages.
   */
  onMessage(message: LeaderMessage, tree: ZkDatabase | null): void;
  /** Called whenever part of a snapshot has arrived. */
  onProgress(): void;
  onClosed(reason: string): void;
}

export class LeaderConnection implements SocketHandler {
  readonly #socket: ClientSocket;
  readonly #newDatabase: () => ZkDatabase;
  readonly #maxBufferBytes: number;
  readonly #events: LeaderConnectionEvents;
  #decoder: QuorumPacketDecoder;
  /** The buffered bytes of the snapshot that is being received. */
  #snapshotBytes: ByteQueue | null = null;
  #closed = false;
  #paused = false;
  /** Reading pauses while disk work is pending, or while snapshot data arrives faster than it is parsed. */
  readonly #pauseReasons = { disk: false, tree: false };

  /** @param maxBufferBytes The maximum size of a buffer field in a packet. */
  constructor(
    socket: ClientSocket,
    newDatabase: () => ZkDatabase,
    maxBufferBytes: number,
    events: LeaderConnectionEvents,
  ) {
    this.#socket = socket;
    this.#newDatabase = newDatabase;
    this.#maxBufferBytes = maxBufferBytes;
    this.#events = events;
    this.#decoder = new QuorumPacketDecoder(maxBufferBytes);
  }

  send(message: LearnerMessage): void {
    if (!this.#closed) this.#socket.write(encodeLearnerMessage(message));
  }

  /** Pauses or resumes reading from the leader while the learner waits for the disk. */
  pause(paused: boolean): void {
    this.#pause('disk', paused);
  }

  close(): void {
    this.#closed = true;
    this.#snapshotBytes?.end();
    this.#socket.destroy();
  }

  onData(chunk: Uint8Array): void {
    if (this.#closed) return;
    if (this.#snapshotBytes === null) {
      this.#decode(chunk);
      return;
    }
    this.#snapshotBytes.push(chunk);
    this.#events.onProgress();
  }

  onDrain(): void {
    // A learner needs no backpressure on what it sends to the leader. The limit on outstanding client requests already
    // bounds that data.
  }

  onClose(): void {
    if (!this.#closed) this.#fail('the connection was closed');
  }

  #pause(reason: 'disk' | 'tree', isActive: boolean): void {
    this.#pauseReasons[reason] = isActive;
    const paused = this.#pauseReasons.disk || this.#pauseReasons.tree;
    if (this.#closed || paused === this.#paused) return;
    this.#paused = paused;
    if (paused) this.#socket.pause();
    else this.#socket.resume();
  }

  #decode(chunk: Uint8Array): void {
    try {
      this.#decoder.push(chunk, (packet) => this.#onPacket(packet));
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#fail(error.message);
    }
  }

  #onPacket(packet: QuorumPacket): void {
    if (this.#closed) return;
    const message = readLeaderMessage(packet);
    if (message === null) return;
    if (message.kind !== 'snap') {
      this.#events.onMessage(message, null);
      return;
    }
    const queue = new ByteQueue((full) => this.#pause('tree', full));
    this.#snapshotBytes = queue;
    this.#decoder.divert({
      take: (bytes) => {
        queue.push(bytes);
        return null;
      },
    });
    void this.#receiveSnapshot(queue, message.zxid);
  }

  async #receiveSnapshot(queue: ByteQueue, zxid: bigint): Promise<void> {
    const tree = this.#newDatabase();
    const input = new SnapshotStreamReader(queue);
    try {
      await readSnapshotContent(input, tree);
      const signature = await input.next((reader) => reader.ustring());
      if (signature !== SNAPSHOT_SIGNATURE)
        throw new WireError('the snapshot from the leader has an invalid end marker');
      tree.finish(zxid, null);
      tree.setFuzzy(true);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      if (!this.#closed) this.#fail(error.message);
      return;
    }
    if (this.#closed) return;
    const rest = input.tryRead((reader) => reader.rest());
    this.#snapshotBytes = null;
    this.#decoder = new QuorumPacketDecoder(this.#maxBufferBytes);
    this.#pause('tree', false);
    this.#events.onMessage({ kind: 'snap', zxid }, tree);
    if (rest instanceof Uint8Array) this.#decode(rest);
    for (const chunk of queue.takeAll()) this.#decode(chunk);
  }

  #fail(reason: string): void {
    this.close();
    this.#events.onClosed(reason);
  }
}
