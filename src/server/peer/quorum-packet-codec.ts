/** Encodes and decodes the messages that the leader and its learners exchange (QuorumPacket). */

import { JuteWriter } from '../../core/wire/jute/jute-writer.ts';
import { leaderInfo, leaderPacket, readLeaderPacket, type LeaderPacket } from '../../core/wire/quorum/leader-packets.ts';
import { learnerPacket, readLearnerPacket } from '../../core/wire/quorum/learner-packets.ts';
import { LEARNER_PROTOCOL, SNAPSHOT_SIGNATURE } from '../../core/wire/quorum/packet-types.ts';
import { packetBytes, type QuorumPacket } from '../../core/wire/quorum/quorum-packet.ts';
import { QuorumWireError } from '../../core/wire/quorum/quorum-wire-error.ts';
import type { LeaderMessage, LearnerMessage } from '../replication/messages.ts';
import { decodeTransaction, encodeTransaction } from '../txn/transaction-codec.ts';
import type { Transaction } from '../txn/transaction.ts';

/**
 * Encodes a message from the leader. The result is valid only until the next message is encoded. For SNAP, the caller
 * sends the snapshot data afterwards.
 */
export function leaderBytes(message: LeaderMessage): Uint8Array {
  return packetBytes(leaderPacket(toPacket(message)));
}

/** Encodes a message from a learner. The result is valid only until the next message is encoded. */
export function learnerBytes(message: LearnerMessage): Uint8Array {
  switch (message.kind) {
    case 'info':
      return packetBytes(learnerPacket({ ...message, protocolVersion: LEARNER_PROTOCOL }));
    case 'request': {
      const { sessionId, cxid, type, body, identities } = message.request;
      return packetBytes(learnerPacket({ kind: 'request', sessionId, cxid, type, body, identities }));
    }
    default:
      return packetBytes(learnerPacket(message));
  }
}

/** Encodes the signature that follows the snapshot data in a SNAP sync. */
export function signatureBytes(): Uint8Array {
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
  const read = readLeaderPacket(packet);
  if (read === null) return null;
  switch (read.kind) {
    case 'leaderInfo':
      return { kind: 'leaderInfo', epoch: read.epoch };
    case 'proposal':
    case 'inform':
      return { kind: read.kind, txn: transactionOf(read.zxid, read.txn) };
    case 'informAndActivate':
      return {
        kind: 'informAndActivate',
        txn: transactionOf(read.zxid, read.txn),
        designatedLeader: read.designatedLeader,
      };
    case 'diff':
    case 'trunc':
    case 'snap':
    case 'commit':
    case 'ping':
      return { kind: read.kind, zxid: read.zxid };
    default:
      return read;
  }
}

/**
 * Decodes a packet from a learner. Returns null for a packet type that leaders ignore.
 *
 * @throws WireError if the packet is malformed.
 */
export function readLearnerMessage(packet: QuorumPacket): LearnerMessage | null {
  const read = readLearnerPacket(packet);
  if (read === null) return null;
  if (read.kind === 'info') {
    const { observer, acceptedEpoch, sid, configVersion } = read;
    if (sid === null)
      throw new QuorumWireError(
        'PayloadMissing',
        'a learner that does not say its id is of a version before 3.4, which is not served',
      );
    return { kind: 'info', observer, acceptedEpoch, sid, configVersion };
  }
  if (read.kind !== 'request') return read;
  const { sessionId, cxid, type, body, identities } = read;
  return { kind: 'request', request: { sessionId, cxid, type, body, identities: identities ?? [] } };
}

function toPacket(message: LeaderMessage): LeaderPacket {
  switch (message.kind) {
    case 'leaderInfo':
      return leaderInfo(message.epoch);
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

function transactionOf(zxid: bigint, bytes: Uint8Array): Transaction {
  // Copy the bytes, because the transaction is retained and a view would keep the whole network buffer alive.
  const txn = decodeTransaction(bytes.slice());
  if (txn.header.zxid !== zxid)
    throw new QuorumWireError('PayloadTruncated', `a packet of zxid ${zxid} holds transaction ${txn.header.zxid}`);
  return txn;
}
