/** The errors for malformed data from another ensemble member. */

import { WireError } from '../../model/errors.ts';

export type QuorumWireErrorCode =
  /**
   * The first 64-bit number on an election connection (Apache's InitialMessage) is neither a server ID nor a known
   * protocol version.
   */
  | 'GreetingVersion'
  /** The length of the address in an initial message is not between 1 and 2048. */
  | 'GreetingLength'
  /** The address in an initial message is not a list of host:port pairs. */
  | 'GreetingAddress'
  /** The connection ended in the middle of an initial message. */
  | 'GreetingTruncated'
  /** The length prefix of an election message is not between 1 and 524288. */
  | 'ElectionFrameLength'
  /** A notification is shorter than 28 bytes, the size of the oldest format. */
  | 'NotificationTooShort'
  /** A notification is too short for the fields that its length and version imply. */
  | 'NotificationTruncated'
  /** The declared length of a notification's configuration is negative or exceeds the message. */
  | 'NotificationConfigLength'
  /** A length field in a packet is negative or exceeds the limit. */
  | 'PacketLength'
  /** The connection ended in the middle of a packet. */
  | 'PacketTruncated'
  /** A packet lacks the data that its type requires. */
  | 'PayloadMissing'
  /** A packet's data is shorter than its type requires. */
  | 'PayloadTruncated'
  /** A packet has a type that this side of the connection never receives. */
  | 'PacketType'
  /** An auth packet has a wrong magic number, an unknown status or an invalid token length. */
  | 'AuthPacket';

/**
 * The first two bytes of a TLS handshake record (RFC 8446, section 5.1). No message between members starts with them.
 */
export const TLS_HANDSHAKE_RECORD_PREFIX = 0x1603;

/** Creates the error for a peer that starts a TLS handshake on a plaintext port. */
export function createUnexpectedTlsError(problem: 'GreetingVersion' | 'PacketType'): QuorumWireError {
  return new QuorumWireError(
    problem,
    'the peer started a TLS handshake, but this server accepts only plaintext (sslQuorum and portUnification are disabled)',
  );
}

export class QuorumWireError extends WireError {
  readonly problem: QuorumWireErrorCode;

  constructor(problem: QuorumWireErrorCode, message: string) {
    super(message);
    this.problem = problem;
  }
}
