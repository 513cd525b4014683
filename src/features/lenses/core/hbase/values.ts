/**
 * Decodes the values of HBase's znodes. Each is a protobuf message that follows the ZKMetadata prefix and the magic
 * `PBUF`.
 */

import { plainText } from '../../../../core/values/charsets/unicode.ts';
import { behindPbuf, protobufFields, type ProtobufField } from '../../../../core/values/readers/protobuf.ts';
import { shown } from '../kit/fields.ts';

type Message = readonly ProtobufField[];

/** Returns null for a value that HBase did not write. */
export type Decoder<Value> = (data: Uint8Array) => Value | null;

/** The values of RegionState.State in ClusterStatus.proto, by number. */
const REGION_STATES = [
  'OFFLINE',
  'PENDING_OPEN',
  'OPENING',
  'OPEN',
  'PENDING_CLOSE',
  'CLOSING',
  'CLOSED',
  'SPLITTING',
  'SPLIT',
  'FAILED_OPEN',
  'FAILED_CLOSE',
  'MERGING',
  'MERGED',
  'SPLITTING_NEW',
  'MERGING_NEW',
  'ABNORMALLY_CLOSED',
];

function createDecoder<Value>(decode: (message: Message) => Value | null): Decoder<Value> {
  return (data) => {
    const body = behindPbuf(data);
    const message = body && protobufFields(body);
    return message && decode(message);
  };
}

function getInteger(message: Message, number: number): bigint | undefined {
  const field = message.find((each) => each.number === number);
  return field?.type === 'varint' ? field.value : undefined;
}

function getBytes(message: Message, number: number): Uint8Array | undefined {
  const field = message.find((each) => each.number === number);
  return field?.type === 'bytes' ? field.value : undefined;
}

function getText(message: Message, number: number): string | undefined {
  const bytes = getBytes(message, number);
  return (bytes && plainText(bytes)) ?? undefined;
}

function getMessage(message: Message, number: number): Message {
  const bytes = getBytes(message, number);
  return (bytes && protobufFields(bytes)) ?? [];
}

/** A server without a web UI writes 0 or -1. */
function getInfoPort(message: Message, number: number): number | undefined {
  const port = getInteger(message, number) ?? 0n;
  return port > 0n && port <= 65_535n ? Number(port) : undefined;
}

/** Formats a ServerName message as `host,port,startcode`, which is also the name of a server's znode. */
function formatServerName(message: Message): string | null {
  const parts = [getText(message, 1)?.toLowerCase(), getInteger(message, 2), getInteger(message, 3)];
  return parts.includes(undefined) ? null : parts.join(',');
}

export const decodeClusterId = createDecoder((message) => {
  const clusterId = getText(message, 1);
  return clusterId === undefined ? null : { clusterId };
});

export const decodeMaster = createDecoder((message) => {
  const server = formatServerName(getMessage(message, 1));
  return server === null ? null : { server, infoPort: getInfoPort(message, 3) };
});

export const decodeRegionServer = createDecoder((message) => ({
  infoPort: getInfoPort(message, 1),
  version: getText(getMessage(message, 2), 1),
}));

export const decodeMetaLocation = createDecoder((message) => {
  const server = formatServerName(getMessage(message, 1));
  const state = REGION_STATES[Number(getInteger(message, 3))];
  return server === null || state === undefined ? null : { server, state };
});

export const decodeSwitch = createDecoder((message) => {
  const value = getInteger(message, 1);
  return value === undefined ? null : { enabled: value !== 0n };
});

/** Decodes a replication peer without its configuration, which can contain credentials. */
export const decodePeer = createDecoder((message) => ({
  clusterKey: shown('cluster', getText(message, 1) ?? ''),
  endpoint: getText(message, 2),
}));

/** ReplicationState uses 0 for ENABLED, which is the opposite of a switch. */
export const decodePeerState = createDecoder((message) => {
  const state = getInteger(message, 1);
  return state === 0n || state === 1n ? { enabled: state === 0n } : null;
});

export const decodeWalPosition = createDecoder((message) => {
  const position = getInteger(message, 1);
  return position === undefined ? null : { position };
});
