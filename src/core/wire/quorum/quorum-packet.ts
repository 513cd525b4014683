/**
 * QuorumPacket {int type, long zxid, buffer data, vector<Id> authinfo} is the only record on the quorum port
 * (zookeeper.jute). It has no length prefix, so the stream is parsed field by field.
 */

import { EMPTY_BYTES, concatBytes } from '../../base/bytes.ts';
import { decodeUtf8 } from '../../base/utf8.ts';
import type { Id } from '../../model/acl.ts';
import {
  bufferCodec,
  intCodec,
  longCodec,
  defineNullableVectorCodec,
  defineRecordCodec,
  type JuteCodec,
} from '../jute/codec.ts';
import { encodeJute } from '../jute/encode.ts';
import { JuteWriter } from '../jute/jute-writer.ts';
import { IdRecord } from '../records/shared.ts';
import { QuorumWireError, TLS_HANDSHAKE_RECORD_PREFIX, createUnexpectedTlsError } from './quorum-wire-error.ts';

export interface QuorumPacket {
  readonly type: number;
  readonly zxid: bigint;
  readonly data: Uint8Array | null;
  readonly authinfo: readonly Id[] | null;
}

const QuorumPacketRecord: JuteCodec<QuorumPacket> = defineRecordCodec('QuorumPacket', {
  type: intCodec,
  zxid: longCodec,
  data: bufferCodec,
  authinfo: defineNullableVectorCodec(IdRecord) as JuteCodec<readonly Id[] | null>,
});

export function encodeQuorumPacket(packet: QuorumPacket): Uint8Array {
  return encodeJute(QuorumPacketRecord, packet);
}

/** This writer is reused for every packet. */
const scratch = new JuteWriter();

/** Like `encodeQuorumPacket`, but without allocating. The result is valid only until the next call. */
export function encodeQuorumPacketNoCopy(packet: QuorumPacket): Uint8Array {
  scratch.clear();
  QuorumPacketRecord.write(scratch, packet);
  return scratch.finish();
}

/** The largest buffer or string that Apache's BinaryInputArchive accepts, which is twice the default jute.maxbuffer. */
export const MAX_QUORUM_BUFFER_BYTES = 2 * 0xf_ffff;

/** The maximum number of identities in a packet's `authinfo`. It is generous, because a client has only a few. */
const MAX_IDENTITIES = 4096;
const HEAD_BYTES = 16;

/** Receives the raw snapshot bytes that follow a SNAP packet. */
export interface SnapshotByteSink {
  /** Consumes snapshot bytes. Returns the bytes after the end of the snapshot, or null if more data is needed. */
  take(bytes: Uint8Array): Uint8Array | null;
}

/** Splits the byte stream of a quorum connection into packets. */
export class QuorumPacketDecoder {
  readonly #maxBufferBytes: number;
  #parts: Uint8Array[] = [];
  #bufferedBytes = 0;
  /** The number of bytes that must be buffered before decoding can continue. */
  #requiredBytes = HEAD_BYTES;
  #sink: SnapshotByteSink | null = null;

  /** @param maxBufferBytes The maximum size of a buffer or string field. */
  constructor(maxBufferBytes: number = MAX_QUORUM_BUFFER_BYTES) {
    this.#maxBufferBytes = maxBufferBytes;
  }

  /** The number of received bytes that belong to an incomplete packet. */
  get pendingBytes(): number {
    return this.#bufferedBytes;
  }

  /**
   * Passes all further bytes to the sink instead of decoding them, until the sink reports the end of the snapshot. Call
   * this method only from inside `onPacket`.
   */
  divert(sink: SnapshotByteSink): void {
    this.#sink = sink;
  }

  /**
   * Processes a chunk and calls `onPacket` for each packet that it completes, in order. A packet's data is a view into
   * the received bytes and stays valid while it is referenced.
   *
   * @throws QuorumWireError (PacketLength) if a length is invalid. The connection must then be closed.
   */
  push(chunk: Uint8Array, onPacket: (packet: QuorumPacket) => void): void {
    this.#parts.push(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length));
    this.#bufferedBytes += chunk.length;
    while (this.#bufferedBytes > 0) {
      if (this.#sink === null && this.#bufferedBytes < this.#requiredBytes) return;
      const bytes = this.#parts.length === 1 ? (this.#parts[0] as Uint8Array) : concatBytes(this.#parts);
      const rest: Uint8Array =
        this.#sink === null ? this.#decodePackets(bytes, onPacket) : this.#feed(this.#sink, bytes);
      this.#parts = rest.length === 0 ? [] : [rest];
      this.#bufferedBytes = rest.length;
    }
  }

  /**
   * Call this method when the connection has ended.
   *
   * @throws QuorumWireError (PacketTruncated) if the connection ended in the middle of a packet.
   */
  end(): void {
    if (this.#bufferedBytes === 0 && this.#sink === null) return;
    throw new QuorumWireError(
      'PacketTruncated',
      `connection closed after ${this.#bufferedBytes} bytes of an incomplete packet`,
    );
  }

  #feed(sink: SnapshotByteSink, bytes: Uint8Array): Uint8Array {
    const rest = sink.take(bytes);
    if (rest !== null) this.#sink = null;
    return rest ?? EMPTY_BYTES;
  }

  /** Decodes all complete packets, stopping early if one diverts the stream to a sink. Returns the remaining bytes. */
  #decodePackets(bytes: Uint8Array, onPacket: (packet: QuorumPacket) => void): Uint8Array {
    const cursor = new PacketCursor(bytes, this.#maxBufferBytes);
    let end = 0;
    this.#requiredBytes = HEAD_BYTES;
    while (this.#sink === null && end < bytes.length) {
      const packet = cursor.packet();
      if (packet === null) {
        this.#requiredBytes = cursor.need - end;
        break;
      }
      end = cursor.at;
      onPacket(packet);
    }
    return end === 0 ? bytes : bytes.subarray(end);
  }
}

/** Reads consecutive packets from a byte array until it runs out of data. */
class PacketCursor {
  at = 0;
  /**
   * After an incomplete packet, the minimum length that the byte array must reach before another read is worth trying.
   */
  need = 0;
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  readonly #maxBufferBytes: number;

  constructor(bytes: Uint8Array, maxBufferBytes: number) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    this.#maxBufferBytes = maxBufferBytes;
  }

  packet(): QuorumPacket | null {
    if (!this.#has(HEAD_BYTES)) return null;
    const type = this.#view.getInt32(this.at);
    if (type >> 16 === TLS_HANDSHAKE_RECORD_PREFIX) throw createUnexpectedTlsError('PacketType');
    const zxid = this.#view.getBigInt64(this.at + 4);
    this.at += 12;
    const data = this.#buffer('data');
    if (data === undefined) return null;
    const authinfo = this.#identities();
    return authinfo === undefined ? null : { type, zxid, data, authinfo };
  }

  #identities(): Id[] | null | undefined {
    if (!this.#has(4)) return undefined;
    const count = this.#view.getInt32(this.at);
    this.at += 4;
    if (count === -1) return null;
    if (count < 0 || count > MAX_IDENTITIES)
      throw new QuorumWireError('PacketLength', `invalid number of identities in a packet: ${count}`);
    const ids: Id[] = [];
    for (let i = 0; i < count; i++) {
      const scheme = this.#buffer('identity');
      if (scheme === undefined) return undefined;
      const id = this.#buffer('identity');
      if (id === undefined) return undefined;
      ids.push({ scheme: decodeUtf8(scheme ?? EMPTY_BYTES), id: decodeUtf8(id ?? EMPTY_BYTES) });
    }
    return ids;
  }

  #buffer(fieldName: string): Uint8Array | null | undefined {
    if (!this.#has(4)) return undefined;
    const length = this.#view.getInt32(this.at);
    if (length < -1 || length > this.#maxBufferBytes) {
      throw new QuorumWireError(
        'PacketLength',
        `packet field length ${length} is out of range (${fieldName}, limit ${this.#maxBufferBytes} bytes)`,
      );
    }
    if (!this.#has(4 + Math.max(0, length))) return undefined;
    this.at += 4;
    if (length === -1) return null;
    const start = this.at;
    this.at += length;
    return this.#bytes.subarray(start, this.at);
  }

  #has(more: number): boolean {
    this.need = this.at + more;
    return this.#bytes.length >= this.need;
  }
}
