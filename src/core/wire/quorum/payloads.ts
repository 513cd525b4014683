/** Helpers for reading the data of a quorum packet. Their errors name the packet type. */

import { JuteReader } from '../jute/jute-reader.ts';
import type { QuorumPacket } from './quorum-packet.ts';
import { QuorumWireError } from './quorum-wire-error.ts';

/**
 * Returns a reader over a packet's data.
 *
 * @param name The packet's name, for error messages.
 * @param minBytes The minimum size of the data.
 * @throws QuorumWireError (PayloadMissing or PayloadTruncated) if the data is absent or too short.
 */
export function payloadReader(packet: QuorumPacket, name: string, bytesMin: number): JuteReader {
  const { data } = packet;
  if (data === null) throw new QuorumWireError('PayloadMissing', `${name} without data`);
  if (data.length < bytesMin) {
    throw new QuorumWireError('PayloadTruncated', `${name} with ${data.length} bytes of data; ${bytesMin} are needed`);
  }
  return new JuteReader(data);
}

/**
 * Returns a packet's raw data.
 *
 * @throws QuorumWireError (PayloadMissing) if the packet has none.
 */
export function payloadBytes(packet: QuorumPacket, name: string): Uint8Array {
  return payloadReader(packet, name, 0).rest();
}
