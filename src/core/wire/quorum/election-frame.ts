/**
 * The frames that follow the initial message on an election connection: a length from 1 to 524288, then a notification
 * (QuorumCnxManager).
 */

import { FrameDecoder, encodeFrame, rawPart } from '../framing.ts';
import { WireError } from '../../model/errors.ts';
import { QuorumWireError } from './quorum-wire-error.ts';

/** This limit is the same as QuorumCnxManager.PACKETMAXSIZE. */
const ELECTION_FRAME_BYTES_MAX = 512 * 1024;

export function electionFrame(payload: Uint8Array): Uint8Array {
  return encodeFrame(rawPart(payload));
}

/** Splits the bytes of an election connection into notification payloads. */
export class ElectionFrameDecoder {
  readonly #frames = new FrameDecoder(ELECTION_FRAME_BYTES_MAX);

  /** The number of received bytes that belong to an incomplete frame. */
  get pendingBytes(): number {
    return this.#frames.pendingBytes;
  }

  /**
   * @returns Copies of the payloads that the chunk completes.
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
      throw new QuorumWireError('ElectionFrameLength', 'an election message of 0 bytes');
    }
    return payloads;
  }
}
