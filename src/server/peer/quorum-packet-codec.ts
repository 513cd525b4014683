/** Encodes and decodes the messages that the leader and its learners exchange (QuorumPacket). */

import { JuteWriter } from '../../core/wire/jute/jute-writer.ts';
import {
  createLeaderInfoPacket,
  buildLeaderQuorumPacket,
  readLeaderPacket,
  type LeaderPacket,
} from '../../core/wire/quorum/leader-packets.ts';
import { buildLearnerQuorumPacket, readLearnerPacket } from '../../core/wire/quorum/learner-packets.ts';
import { LEARNER_PROTOCOL_VERSION, SNAPSHOT_SIGNATURE } from '../../core/wire/quorum/packet-types.ts';
import { encodeQuorumPacketNoCopy, type QuorumPacket } from '../../core/wire/quorum/quorum-packet.ts';
import { QuorumWireError } from '../../core/wire/quorum/quorum-wire-error.ts';
import type { LeaderMessage, LearnerMessage } from '../replication/messages.ts';
import { decodeTransaction, encodeTransaction } from '../txn/transaction-codec.ts';
import type { Transaction } from '../txn/transaction.ts';

/**
 * Encodes a message from the leader. The result points into a shared buffer, so it is valid only until the next message
 * is encoded. After a SNAP message, the caller must send the snapshot data.
 */
export function encodeLeaderMessage(message: LeaderMessage): Uint8Array {
  return encodeQuorumPacketNoCopy(buildLeaderQuorumPacket(toPacket(message)));
}

/**
 * Encodes a message from a learner. The result points into a shared buffer, so it is valid only until the next message
 * is encoded.
 */
export function encodeLearnerMessage(message: LearnerMessage): Uint8Array {
  switch (message.kind) {
    case 'info':
      return encodeQuorumPacketNoCopy(
        buildLearnerQuorumPacket({ ...message, protocolVersion: LEARNER_PROTOCOL_VERSION }),
      );
    case 'request': {
      const { sessionId, cxid, type, body, identities } = message.request;
      return encodeQuorumPacketNoCopy(
        buildLearnerQuorumPacket({ kind: 'request', sessionId, cxid, type, body, identities }),
      );
    }
    default:
      return encodeQuorumPacketNoCopy(buildLearnerQuorumPacket(message));
  }
}

/** Encodes the signature that follows the snapshot data in a SNAP sync. */
export function encodeSnapshotSignature(): Uint8Array {
  const writer = new JuteWriter();
  writer.ustring(SNAPSHOT_SIGNATURE);
  return writer.finish();
}

/**
 * Decodes a packet from the leader. Returns null for a packet type that learners ignore.
 *
 * @throws WireError if the packet is malformed.
 */
export function readLeaderMessage(packet: QuorumPacket): LeaderMessage | null {
  const decoded = readLeaderPacket(packet);
  if (decoded === null) return null;
  switch (decoded.kind) {
    case 'leaderInfo':
      return { kind: 'leaderInfo', epoch: decoded.epoch };
    case 'proposal':
    case 'inform':
      return { kind: decoded.kind, txn: decodePacketTransaction(decoded.zxid, decoded.txn) };
    case 'informAndActivate':
      return {
        kind: 'informAndActivate',
        txn: decodePacketTransaction(decoded.zxid, decoded.txn),
        designatedLeader: decoded.designatedLeader,
      };
    case 'diff':
    case 'trunc':
    case 'snap':
    case 'commit':
    case 'ping':
      return { kind: decoded.kind, zxid: decoded.zxid };
    default:
      return decoded;
  }
}

/**
 * Decodes a packet from a learner. Returns null for a packet type that leaders ignore.
 *
 * @throws WireError if the packet is malformed.
 */
export function readLearnerMessage(packet: QuorumPacket): LearnerMessage | null {
  const decoded = readLearnerPacket(packet);
  if (decoded === null) return null;
  if (decoded.kind === 'info') {
    const { observer, acceptedEpoch, sid, configVersion } = decoded;
    if (sid === null)
      throw new QuorumWireError(
        'PayloadMissing',
        'the learner did not send its server ID. Versions before 3.4 are not supported',
      );
    return { kind: 'info', observer, acceptedEpoch, sid, configVersion };
  }
  if (decoded.kind !== 'request') return decoded;
  const { sessionId, cxid, type, body, identities } = decoded;
  return { kind: 'request', request: { sessionId, cxid, type, body, identities: identities ?? [] } };
}

function toPacket(message: LeaderMessage): LeaderPacket {
  switch (message.kind) {
    case 'leaderInfo':
      return createLeaderInfoPacket(message.epoch);
    case 'proposal':
    case 'inform':
      return { kind: message.kind, zxid: message.txn.header.zxid, txn: encodeTransaction(message.txn) };
    case 'informAndActivate': {
      const { txn, designatedLeader } = message;
      return { kind: 'informAndActivate', zxid: txn.header.zxid, designatedLeader, txn: encodeTransaction(txn) };
    }
    default:
      return message;
  }
}

function decodePacketTransaction(zxid: bigint, bytes: Uint8Array): Transaction {
  // Copy the bytes, because the transaction is retained and a view would keep the whole network buffer alive.
  const txn = decodeTransaction(bytes.slice());
  if (txn.header.zxid !== zxid)
    throw new QuorumWireError(
      'PayloadTruncated',
      `the packet for zxid ${zxid} contains transaction ${txn.header.zxid}`,
    );
  return txn;
}
