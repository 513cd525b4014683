/**
 * Encodes and decodes the frames that follow the initial message on an election connection (QuorumCnxManager). Each
 * frame is a length from 1 to 524288, followed by an election notification.
 */

import { FrameDecoder, encodeFrame, createRawFramePart } from '../framing.ts';
import { WireError } from '../../model/errors.ts';
import { QuorumWireError } from './quorum-wire-error.ts';

/** The maximum size of an election message (QuorumCnxManager.PACKETMAXSIZE). */
const MAX_ELECTION_FRAME_BYTES = 512 * 1024;

export function encodeElectionFrame(payload: Uint8Array): Uint8Array {
  return encodeFrame(createRawFramePart(payload));
}

/** Splits the bytes of an election connection into notification payloads. */
export class ElectionFrameDecoder {
  readonly #frames = new FrameDecoder(MAX_ELECTION_FRAME_BYTES);

  /** The number of received bytes that belong to an incomplete frame. */
  get pendingBytes(): number {
    return this.#frames.pendingBytes;
  }

  /**
   * Adds a chunk of received bytes.
   *
   * @returns A copy of the payload of each frame that is now complete.
   * @throws QuorumWireError (ElectionFrameLength) if a length is invalid. The connection must then be closed.
   */
  push(chunk: Uint8Array): Uint8Array[] {
    const payloads: Uint8Array[] = [];
    try {
      this.#frames.push(chunk, (payload) => payloads.push(payload.slice()));
    } catch (error) {
      throw error instanceof WireError ? new QuorumWireError('ElectionFrameLength', error.message) : error;
    }
    if (payloads.some((payload) => payload.length === 0)) {
      throw new QuorumWireError('ElectionFrameLength', 'empty election message');
    }
    return payloads;
  }
}
