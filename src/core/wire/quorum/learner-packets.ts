/**
 * Converts a learner's messages to and from QuorumPacket records (Learner, LearnerHandler, SendAckRequestProcessor).
 */

import type { Id } from '../../model/acl.ts';
import { getZxidEpoch, makeZxid } from '../../model/zxid.ts';
import { JuteWriter } from '../jute/jute-writer.ts';
import { QUORUM_PACKET_TYPE } from './packet-types.ts';
import { createPacketDataReader } from './payloads.ts';
import type { QuorumPacket } from './quorum-packet.ts';
import { QuorumWireError } from './quorum-wire-error.ts';

/** A recently active session and its timeout, as reported in a learner's ping. */
export interface TouchedSessionWithTimeout {
  readonly id: bigint;
  readonly timeoutMs: number;
}

export type LearnerPacket =
  | {
      readonly kind: 'info';
      readonly observer: boolean;
      readonly acceptedEpoch: number;
      /** The learner's id. It is null for an old learner that sends no data and expects the leader to assign an id. */
      readonly sid: bigint | null;
      /** The protocol version, which is 0x10000 since ZooKeeper 3.4. It is 1 if the learner omitted it. */
      readonly protocolVersion: number;
      /** The learner's configuration version, or 0 if the learner omitted it. */
      readonly configVersion: bigint;
    }
  /** An ACKEPOCH packet. Its `currentEpoch` is -1 if the learner had accepted the leader's epoch earlier. */
  | { readonly kind: 'ackEpoch'; readonly lastZxid: bigint; readonly currentEpoch: number }
  | { readonly kind: 'ack'; readonly zxid: bigint }
  | { readonly kind: 'ping'; readonly zxid: bigint; readonly sessions: readonly TouchedSessionWithTimeout[] }
  | { readonly kind: 'revalidate'; readonly sessionId: bigint; readonly timeoutMs: number }
  | {
      readonly kind: 'request';
      readonly sessionId: bigint;
      readonly cxid: number;
      readonly type: number;
      readonly body: Uint8Array;
      readonly identities: readonly Id[] | null;
    };

const INFO_BYTES = { sid: 8, protocol: 12, config: 20 } as const;
const OLD_PROTOCOL = 1;
const SESSION_BYTES = 12;
const MIN_REQUEST_BYTES = 16;

/** Converts a message from a learner to a QuorumPacket. */
export function buildLearnerQuorumPacket(message: LearnerPacket): QuorumPacket {
  switch (message.kind) {
    case 'info':
      return infoPacket(message);
    case 'ackEpoch':
      return packet(
        QUORUM_PACKET_TYPE.ackEpoch,
        message.lastZxid,
        buildPayload((writer) => writer.int(message.currentEpoch)),
      );
    case 'ack':
      return packet(QUORUM_PACKET_TYPE.ack, message.zxid, null);
    case 'ping':
      return packet(
        QUORUM_PACKET_TYPE.ping,
        message.zxid,
        buildPayload((writer) => {
          for (const { id, timeoutMs } of message.sessions) {
            writer.long(id);
            writer.int(timeoutMs);
          }
        }),
      );
    case 'revalidate':
      return packet(
        QUORUM_PACKET_TYPE.revalidate,
        -1n,
        buildPayload((writer) => {
          writer.long(message.sessionId);
          writer.int(message.timeoutMs);
        }),
      );
    case 'request':
      return { type: QUORUM_PACKET_TYPE.request, zxid: -1n, data: requestData(message), authinfo: message.identities };
  }
}

/**
 * Parses a packet from a learner. Returns null for an unexpected packet type, which Apache's leader also just logs and
 * ignores.
 *
 * @throws QuorumWireError (PayloadMissing or PayloadTruncated) if the packet's data is incomplete.
 */
export function readLearnerPacket(packet: QuorumPacket): LearnerPacket | null {
  switch (packet.type) {
    case QUORUM_PACKET_TYPE.followerInfo:
    case QUORUM_PACKET_TYPE.observerInfo:
      return readInfo(packet);
    case QUORUM_PACKET_TYPE.ackEpoch:
      return {
        kind: 'ackEpoch',
        lastZxid: packet.zxid,
        currentEpoch: createPacketDataReader(packet, 'ACKEPOCH', 4).int(),
      };
    case QUORUM_PACKET_TYPE.ack:
      return { kind: 'ack', zxid: packet.zxid };
    case QUORUM_PACKET_TYPE.ping:
      return readPing(packet);
    case QUORUM_PACKET_TYPE.revalidate: {
      const reader = createPacketDataReader(packet, 'REVALIDATE', SESSION_BYTES);
      return { kind: 'revalidate', sessionId: reader.long(), timeoutMs: reader.int() };
    }
    case QUORUM_PACKET_TYPE.request: {
      const reader = createPacketDataReader(packet, 'REQUEST', MIN_REQUEST_BYTES);
      const sessionId = reader.long();
      const cxid = reader.int();
      const type = reader.int();
      return { kind: 'request', sessionId, cxid, type, body: reader.rest(), identities: packet.authinfo };
    }
    default:
      return null;
  }
}

function infoPacket(message: Extract<LearnerPacket, { kind: 'info' }>): QuorumPacket {
  const type = message.observer ? QUORUM_PACKET_TYPE.observerInfo : QUORUM_PACKET_TYPE.followerInfo;
  const { sid } = message;
  const info =
    sid === null
      ? null
      : buildPayload((writer) => {
          writer.long(sid);
          writer.int(message.protocolVersion);
          writer.long(message.configVersion);
        });
  return packet(type, makeZxid(message.acceptedEpoch, 0), info);
}

/** Parses FOLLOWERINFO or OBSERVERINFO. Older learners omit the later fields, or send no data at all. */
function readInfo(packet: QuorumPacket): LearnerPacket {
  const bytes = packet.data?.length ?? 0;
  const observer = packet.type === QUORUM_PACKET_TYPE.observerInfo;
  const name = observer ? 'OBSERVERINFO' : 'FOLLOWERINFO';
  const reader = packet.data === null ? null : createPacketDataReader(packet, name, INFO_BYTES.sid);
  return {
    kind: 'info',
    observer,
    acceptedEpoch: getZxidEpoch(packet.zxid),
    sid: reader?.long() ?? null,
    protocolVersion: reader !== null && bytes >= INFO_BYTES.protocol ? reader.int() : OLD_PROTOCOL,
    configVersion: reader !== null && bytes >= INFO_BYTES.config ? reader.long() : 0n,
  };
}

function readPing(packet: QuorumPacket): LearnerPacket {
  const sessions: TouchedSessionWithTimeout[] = [];
  if (packet.data === null) throw new QuorumWireError('PayloadMissing', 'PING packet has no data');
  const reader = createPacketDataReader(packet, 'PING', 0);
  while (reader.remaining > 0) {
    if (reader.remaining < SESSION_BYTES) {
      throw new QuorumWireError(
        'PayloadTruncated',
        `PING packet ends with an incomplete session entry of ${reader.remaining} bytes`,
      );
    }
    sessions.push({ id: reader.long(), timeoutMs: reader.int() });
  }
  return { kind: 'ping', zxid: packet.zxid, sessions };
}

function requestData({ sessionId, cxid, type, body }: Extract<LearnerPacket, { kind: 'request' }>): Uint8Array {
  const writer = new JuteWriter(MIN_REQUEST_BYTES + body.length);
  writer.long(sessionId);
  writer.int(cxid);
  writer.int(type);
  writer.raw(body);
  return writer.finish();
}

function packet(type: number, zxid: bigint, bytes: Uint8Array | null): QuorumPacket {
  return { type, zxid, data: bytes, authinfo: null };
}

function buildPayload(write: (writer: JuteWriter) => void): Uint8Array {
  const writer = new JuteWriter();
  write(writer);
  return writer.finish();
}
