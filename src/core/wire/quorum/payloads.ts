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
export function createPacketDataReader(packet: QuorumPacket, name: string, minBytes: number): JuteReader {
  const { data } = packet;
  if (data === null) throw new QuorumWireError('PayloadMissing', `${name} packet has no data`);
  if (data.length < minBytes) {
    throw new QuorumWireError(
      'PayloadTruncated',
      `${name} packet has ${data.length} bytes of data, expected at least ${minBytes}`,
    );
  }
  return new JuteReader(data);
}

/**
 * Returns a packet's raw data.
 *
 * @throws QuorumWireError (PayloadMissing) if the packet has none.
 */
export function requirePacketData(packet: QuorumPacket, name: string): Uint8Array {
  return createPacketDataReader(packet, name, 0).rest();
}
