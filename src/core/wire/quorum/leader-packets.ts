/**
 * Converts the leader's messages to and from QuorumPacket records (Leader, LearnerHandler). The transactions inside the
 * messages are passed on as bytes, and are not decoded here.
 */

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { decodeUtf8, encodeUtf8 } from '../../base/utf8.ts';
import { getZxidEpoch, makeZxid } from '../../model/zxid.ts';
import { JuteWriter } from '../jute/jute-writer.ts';
import { LEARNER_PROTOCOL_VERSION, QUORUM_PACKET_TYPE } from './packet-types.ts';
import { requirePacketData, createPacketDataReader } from './payloads.ts';
import type { QuorumPacket } from './quorum-packet.ts';

export type LeaderPacket =
  /** `protocolVersion` is 0x10000 since ZooKeeper 3.4. */
  | { readonly kind: 'leaderInfo'; readonly epoch: number; readonly protocolVersion: number }
  | { readonly kind: 'diff' | 'trunc' | 'snap' | 'commit' | 'ping'; readonly zxid: bigint }
  | { readonly kind: 'proposal' | 'inform'; readonly zxid: bigint; readonly txn: Uint8Array }
  | { readonly kind: 'commitAndActivate'; readonly zxid: bigint; readonly designatedLeader: bigint }
  | {
      readonly kind: 'informAndActivate';
      readonly zxid: bigint;
      readonly designatedLeader: bigint;
      readonly txn: Uint8Array;
    }
  /** `config` is null for servers before ZooKeeper 3.5. */
  | { readonly kind: 'newLeader'; readonly epoch: number; readonly config: string | null }
  | { readonly kind: 'upToDate' | 'sync' }
  | { readonly kind: 'revalidated'; readonly sessionId: bigint; readonly valid: boolean };

/** The packet types that carry only a zxid. */
const ZXID_ONLY_TYPES = {
  diff: QUORUM_PACKET_TYPE.diff,
  trunc: QUORUM_PACKET_TYPE.trunc,
  snap: QUORUM_PACKET_TYPE.snap,
  commit: QUORUM_PACKET_TYPE.commit,
  ping: QUORUM_PACKET_TYPE.ping,
} as const;
const UP_TO_DATE_ZXID = -1n;
const REVALIDATE_ZXID = -1n;
const SYNC_ZXID = 0n;
const DESIGNATED_BYTES = 8;
const REVALIDATED_BYTES = 9;

/** Converts a message from the leader to a QuorumPacket. */
export function buildLeaderQuorumPacket(message: LeaderPacket): QuorumPacket {
  switch (message.kind) {
    case 'leaderInfo':
      return packet(
        QUORUM_PACKET_TYPE.leaderInfo,
        makeZxid(message.epoch, 0),
        buildPayload((writer) => writer.int(message.protocolVersion)),
      );
    case 'diff':
    case 'trunc':
    case 'snap':
    case 'commit':
    case 'ping':
      return packet(ZXID_ONLY_TYPES[message.kind], message.zxid, null);
    case 'proposal':
      return packet(QUORUM_PACKET_TYPE.proposal, message.zxid, message.txn);
    case 'inform':
      return packet(QUORUM_PACKET_TYPE.inform, message.zxid, message.txn);
    case 'commitAndActivate':
      return packet(
        QUORUM_PACKET_TYPE.commitAndActivate,
        message.zxid,
        buildPayload((writer) => writer.long(message.designatedLeader)),
      );
    case 'informAndActivate':
      return packet(
        QUORUM_PACKET_TYPE.informAndActivate,
        message.zxid,
        buildPayload((writer) => {
          writer.long(message.designatedLeader);
          writer.raw(message.txn);
        }),
      );
    case 'newLeader':
      return packet(
        QUORUM_PACKET_TYPE.newLeader,
        makeZxid(message.epoch, 0),
        message.config === null ? null : encodeUtf8(message.config),
      );
    case 'upToDate':
      return packet(QUORUM_PACKET_TYPE.upToDate, UP_TO_DATE_ZXID, null);
    case 'sync':
      return packet(QUORUM_PACKET_TYPE.sync, SYNC_ZXID, null);
    case 'revalidated':
      return packet(
        QUORUM_PACKET_TYPE.revalidate,
        REVALIDATE_ZXID,
        buildPayload((writer) => {
          writer.long(message.sessionId);
          writer.bool(message.valid);
        }),
      );
  }
}

/**
 * Parses a packet from the leader. Returns null for an unexpected packet type, which Apache's learners also just log
 * and ignore.
 *
 * @throws QuorumWireError (PayloadMissing or PayloadTruncated) if the packet's data is incomplete.
 */
export function readLeaderPacket(packet: QuorumPacket): LeaderPacket | null {
  const { type, zxid } = packet;
  switch (type) {
    case QUORUM_PACKET_TYPE.leaderInfo:
      return {
        kind: 'leaderInfo',
        epoch: getZxidEpoch(zxid),
        protocolVersion: createPacketDataReader(packet, 'LEADERINFO', 4).int(),
      };
    case QUORUM_PACKET_TYPE.diff:
      return { kind: 'diff', zxid };
    case QUORUM_PACKET_TYPE.trunc:
      return { kind: 'trunc', zxid };
    case QUORUM_PACKET_TYPE.snap:
      return { kind: 'snap', zxid };
    case QUORUM_PACKET_TYPE.commit:
      return { kind: 'commit', zxid };
    case QUORUM_PACKET_TYPE.ping:
      return { kind: 'ping', zxid };
    case QUORUM_PACKET_TYPE.proposal:
      return { kind: 'proposal', zxid, txn: requirePacketData(packet, 'PROPOSAL') };
    case QUORUM_PACKET_TYPE.inform:
      return { kind: 'inform', zxid, txn: requirePacketData(packet, 'INFORM') };
    case QUORUM_PACKET_TYPE.commitAndActivate:
      return {
        kind: 'commitAndActivate',
        zxid,
        designatedLeader: createPacketDataReader(packet, 'COMMITANDACTIVATE', DESIGNATED_BYTES).long(),
      };
    case QUORUM_PACKET_TYPE.informAndActivate: {
      const reader = createPacketDataReader(packet, 'INFORMANDACTIVATE', DESIGNATED_BYTES);
      return { kind: 'informAndActivate', zxid, designatedLeader: reader.long(), txn: reader.rest() };
    }
    case QUORUM_PACKET_TYPE.newLeader:
      return { kind: 'newLeader', epoch: getZxidEpoch(zxid), config: decodeConfig(packet.data ?? EMPTY_BYTES) };
    case QUORUM_PACKET_TYPE.upToDate:
      return { kind: 'upToDate' };
    case QUORUM_PACKET_TYPE.sync:
      return { kind: 'sync' };
    case QUORUM_PACKET_TYPE.revalidate: {
      const reader = createPacketDataReader(packet, 'REVALIDATE', REVALIDATED_BYTES);
      return { kind: 'revalidated', sessionId: reader.long(), valid: reader.bool() };
    }
    default:
      return null;
  }
}

/**
 * Decodes the configuration in a packet's payload. A payload of zero or one byte contains no configuration
 * (Learner.syncWithLeader).
 */
function decodeConfig(bytes: Uint8Array): string | null {
  return bytes.length > 1 ? decodeUtf8(bytes) : null;
}

/** Creates a LEADERINFO message in the format that servers use since ZooKeeper 3.4. */
export function createLeaderInfoPacket(epoch: number): LeaderPacket {
  return { kind: 'leaderInfo', epoch, protocolVersion: LEARNER_PROTOCOL_VERSION };
}

function packet(type: number, zxid: bigint, bytes: Uint8Array | null): QuorumPacket {
  return { type, zxid, data: bytes, authinfo: null };
}

function buildPayload(write: (writer: JuteWriter) => void): Uint8Array {
  const writer = new JuteWriter();
  write(writer);
  return writer.finish();
}
