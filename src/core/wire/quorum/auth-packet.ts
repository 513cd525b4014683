/**
 * Encodes and decodes QuorumAuthPacket {long magic, int status, buffer token}, with which ensemble members authenticate
 * each other (QuorumAuth, zookeeper.jute). The packet has no length prefix. On the quorum port, it is the first
 * message. On the election port, it follows the initial message.
 */

import { EMPTY_BYTES, concatBytes } from '../../base/bytes.ts';
import { JuteReader } from '../jute/jute-reader.ts';
import { JuteWriter } from '../jute/jute-writer.ts';
import { QuorumWireError } from './quorum-wire-error.ts';

export const QUORUM_AUTH_STATUS = { inProgress: 0, success: 1, error: -1 } as const;
export type QuorumAuthStatus = (typeof QUORUM_AUTH_STATUS)[keyof typeof QUORUM_AUTH_STATUS];

export interface QuorumAuthPacket {
  readonly status: QuorumAuthStatus;
  readonly token: Uint8Array;
}

/**
 * Apache's QUORUM_AUTH_MAGIC_NUMBER. The Java source writes it as -0xa0dbcafecafe1234, which overflows to this positive
 * 64-bit value. No quorum packet or election message starts with these bytes.
 */
const MAGIC = 0x5f24_3501_3501_edccn;
const MAGIC_BYTES = 8;
const HEAD_BYTES = 16;
/** The maximum accepted size of a SASL token. Every DIGEST-MD5 token is smaller than this limit. */
const MAX_TOKEN_BYTES = 16 * 1024;

export function encodeQuorumAuthPacket({ status, token }: QuorumAuthPacket): Uint8Array {
  const writer = new JuteWriter();
  writer.long(MAGIC);
  writer.int(status);
  writer.buffer(token);
  return writer.finish();
}

/**
 * Reads auth packets from a byte stream. It decodes only one packet per call, because the bytes after the last auth
 * packet belong to the election or quorum protocol and must stay unread.
 */
export class QuorumAuthPacketReader {
  #bytes: Uint8Array = EMPTY_BYTES;

  push(chunk: Uint8Array): void {
    this.#bytes = this.#bytes.length === 0 ? chunk : concatBytes([this.#bytes, chunk]);
  }

  /**
   * Returns whether the buffered bytes start an auth packet, or null if more bytes are needed
   * (QuorumAuth.nextPacketIsAuth).
   */
  nextPacketIsAuth(): boolean | null {
    return this.#bytes.length < MAGIC_BYTES ? null : new JuteReader(this.#bytes).long() === MAGIC;
  }

  /**
   * Returns the next packet, or null if more bytes are needed.
   *
   * @throws QuorumWireError (AuthPacket) if the packet is invalid.
   */
  next(): QuorumAuthPacket | null {
    if (this.#bytes.length < HEAD_BYTES) return null;
    const reader = new JuteReader(this.#bytes);
    if (reader.long() !== MAGIC) throw new QuorumWireError('AuthPacket', 'the peer did not send a quorum SASL packet');
    const status = reader.int();
    const length = reader.int();
    if (!isStatus(status)) throw new QuorumWireError('AuthPacket', `invalid SASL packet status ${status}`);
    if (length < -1 || length > MAX_TOKEN_BYTES)
      throw new QuorumWireError('AuthPacket', `invalid SASL token length ${length}`);
    if (reader.remaining < length) return null;
    const token = length <= 0 ? EMPTY_BYTES : reader.raw(length);
    this.#bytes = this.#bytes.subarray(HEAD_BYTES + Math.max(0, length));
    return { status, token };
  }

  /** Returns the buffered bytes that have not been consumed. */
  rest(): Uint8Array {
    return this.#bytes;
  }
}

function isStatus(status: number): status is QuorumAuthStatus {
  return (
    status === QUORUM_AUTH_STATUS.inProgress ||
    status === QUORUM_AUTH_STATUS.success ||
    status === QUORUM_AUTH_STATUS.error
  );
}
