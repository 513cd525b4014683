/**
 * The notification that servers exchange in an election (FastLeaderElection.buildMsg and WorkerReceiver). It has three
 * historical formats, which are distinguished by length.
 */

import { decodeUtf8, encodeUtf8 } from '../../base/utf8.ts';
import { getZxidEpoch } from '../../model/zxid.ts';
import { JuteReader } from '../jute/jute-reader.ts';
import { JuteWriter } from '../jute/jute-writer.ts';
import { QuorumWireError } from './quorum-wire-error.ts';

/** The ordinals of QuorumPeer.ServerState, which describe the state of a notification's sender. */
export const PEER_STATE = { looking: 0, following: 1, leading: 2, observing: 3 } as const;

export interface ElectionNotification {
  /** The sender's state as a PEER_STATE value. An unknown value is passed on unchanged. */
  readonly state: number;
  /** The id of the proposed leader. */
  readonly leader: bigint;
  readonly zxid: bigint;
  /** The sender's election round. */
  readonly round: bigint;
  /** The epoch of the proposed leader. */
  readonly peerEpoch: bigint;
  /**
   * The format version, which is 2 since ZooKeeper 3.5. It is 0 for older formats, in which the version field is
   * missing or is ignored by Apache's server.
   */
  readonly version: number;
  /** The sender's configuration text, or null before format version 2. */
  readonly config: string | null;
}

const OLDEST_BYTES = 28;
/**
 * The length of a ZooKeeper 3.4 notification. Since 3.4.6, such a notification contains a version field, but receivers
 * ignore the field.
 */
const UNVERSIONED_BYTES = 40;
const VERSIONED_BYTES = 40;
const WITH_CONFIG_BYTES = 44;
const VERSION_WITH_CONFIG = 2;

/**
 * Encodes a version 2 notification, the format used since ZooKeeper 3.5. The config must not be empty, because an
 * unparsable config kills the receiver thread in Apache's server (FastLeaderElection.WorkerReceiver).
 */
export function encodeElectionNotification(
  notification: Omit<ElectionNotification, 'version'> & { readonly config: string },
): Uint8Array {
  const config = encodeUtf8(notification.config);
  const writer = new JuteWriter(WITH_CONFIG_BYTES + config.length);
  writeVote(writer, notification);
  writer.int(VERSION_WITH_CONFIG);
  writer.buffer(config);
  return writer.finish();
}

/** Encodes a notification in the 40-byte format of ZooKeeper 3.4. */
export function encode40ByteNotification(notification: Omit<ElectionNotification, 'version' | 'config'>): Uint8Array {
  const writer = new JuteWriter(UNVERSIONED_BYTES);
  writeVote(writer, notification);
  writer.int(1);
  return writer.finish();
}

/** Encodes a notification in the 28-byte format of the oldest servers. */
export function encode28ByteNotification(
  notification: Omit<ElectionNotification, 'version' | 'config' | 'peerEpoch'>,
): Uint8Array {
  const writer = new JuteWriter(OLDEST_BYTES);
  writer.int(notification.state);
  writer.long(notification.leader);
  writer.long(notification.zxid);
  writer.long(notification.round);
  return writer.finish();
}

function writeVote(
  writer: JuteWriter,
  { state, leader, zxid, round, peerEpoch }: Omit<ElectionNotification, 'version' | 'config'>,
): void {
  writer.int(state);
  writer.long(leader);
  writer.long(zxid);
  writer.long(round);
  writer.long(peerEpoch);
}

/**
 * Decodes the payload of an election frame. As in Apache's server, bytes after the configuration are ignored.
 *
 * @throws QuorumWireError (NotificationTooShort, NotificationTruncated or NotificationConfigLength) if it is malformed.
 */
export function decodeElectionNotification(bytes: Uint8Array): ElectionNotification {
  const { length } = bytes;
  if (length < OLDEST_BYTES)
    throw new QuorumWireError('NotificationTooShort', `election notification is too short (${length} bytes)`);

  const reader = new JuteReader(bytes);
  const vote = { state: reader.int(), leader: reader.long(), zxid: reader.long(), round: reader.long() };
  if (length === OLDEST_BYTES) return { ...vote, peerEpoch: BigInt(getZxidEpoch(vote.zxid)), version: 0, config: null };

  assertLength(length, VERSIONED_BYTES);
  const peerEpoch = reader.long();
  if (length === UNVERSIONED_BYTES) return { ...vote, peerEpoch, version: 0, config: null };

  const version = reader.int();
  if (version < VERSION_WITH_CONFIG) return { ...vote, peerEpoch, version, config: null };

  assertLength(length, WITH_CONFIG_BYTES);
  const configBytes = reader.int();
  if (configBytes < 0 || configBytes > length) {
    throw new QuorumWireError(
      'NotificationConfigLength',
      `invalid configuration length ${configBytes} in an election notification of ${length} bytes`,
    );
  }
  assertLength(length, WITH_CONFIG_BYTES + configBytes);
  return { ...vote, peerEpoch, version, config: decodeUtf8(reader.raw(configBytes)) };
}

function assertLength(actualBytes: number, bytes: number): void {
  if (actualBytes >= bytes) return;
  throw new QuorumWireError(
    'NotificationTruncated',
    `election notification has ${actualBytes} bytes, expected at least ${bytes}`,
  );
}
