/**
 * The initial message, or greeting, on an election connection (QuorumCnxManager.InitialMessage). The connecting server
 * sends its id and the addresses at which it can be called back. The accepting server sends no such message.
 */

import { EMPTY_BYTES, concatBytes } from '../../base/bytes.ts';
import { decodeUtf8, encodeUtf8 } from '../../base/utf8.ts';
import { splitAddress, type HostPort, formatAddress } from '../../model/server-address.ts';
import { JuteReader } from '../jute/jute-reader.ts';
import { JuteWriter } from '../jute/jute-writer.ts';
import { QuorumWireError, TLS_HANDSHAKE_RECORD_PREFIX, createUnexpectedTlsError } from './quorum-wire-error.ts';

/** The first field is the protocol version, or the server ID in the oldest format. */
const FIRST_FIELD_BYTES = 8;
/** The protocol version, the server ID and the length of the addresses. */
const HEADER_BYTES = 20;

export interface ElectionInitialMessage {
  /**
   * The format of the message. Version 0 (before ZooKeeper 3.5) has only the server id. Version 1 adds one address, and
   * version 2 allows several (multiAddress.enabled).
   */
  readonly version: 0 | 1 | 2;
  readonly sid: bigint;
  /** The election addresses of the connecting server. Wildcard addresses are omitted. */
  readonly addresses: readonly HostPort[];
}

const VERSIONS: ReadonlyMap<bigint, 1 | 2> = new Map([
  [-65_536n, 1],
  [-65_535n, 2],
]);
const VERSION_NUMBERS = { 1: -65_536n, 2: -65_535n } as const;
/** The maximum size of the address list (QuorumCnxManager.maxBuffer). */
const MAX_ADDRESS_BYTES = 2048;
const MAX_PORT = 65_535;

export function encodeElectionInitialMessage(greeting: ElectionInitialMessage): Uint8Array {
  const writer = new JuteWriter();
  if (greeting.version === 0) {
    writer.long(greeting.sid);
    return writer.finish();
  }
  const listed = greeting.version === 1 ? greeting.addresses.slice(0, 1) : greeting.addresses;
  writer.long(VERSION_NUMBERS[greeting.version]);
  writer.long(greeting.sid);
  writer.buffer(encodeUtf8(listed.map(formatAddress).join('|')));
  return writer.finish();
}

/** Buffers received chunks until the initial message is complete. */
export class ElectionInitialMessageReader {
  #bytes: Uint8Array = EMPTY_BYTES;

  /**
   * @returns The message and the bytes after it, or null if more bytes are needed.
   * @throws QuorumWireError (GreetingVersion, GreetingLength or GreetingAddress) if the message is invalid.
   */
  push(chunk: Uint8Array): { readonly greeting: ElectionInitialMessage; readonly rest: Uint8Array } | null {
    this.#bytes = this.#bytes.length === 0 ? chunk : concatBytes([this.#bytes, chunk]);
    const bytes = this.#bytes;
    if (bytes.length < FIRST_FIELD_BYTES) return null;

    const reader = new JuteReader(bytes);
    const first = reader.long();
    if (first >> 48n === BigInt(TLS_HANDSHAKE_RECORD_PREFIX)) throw createUnexpectedTlsError('GreetingVersion');
    if (first >= 0n)
      return { greeting: { version: 0, sid: first, addresses: [] }, rest: bytes.subarray(FIRST_FIELD_BYTES) };

    const version = VERSIONS.get(first);
    if (version === undefined)
      throw new QuorumWireError('GreetingVersion', `unknown protocol version ${first} in the initial message`);
    if (bytes.length < HEADER_BYTES) return null;

    const sid = reader.long();
    const length = reader.int();
    if (length <= 0 || length > MAX_ADDRESS_BYTES) {
      throw new QuorumWireError(
        'GreetingLength',
        `invalid address length ${length} in the initial message of server ${sid}`,
      );
    }
    if (reader.remaining < length) return null;

    const addresses = parseAddresses(decodeUtf8(reader.raw(length)));
    return { greeting: { version, sid, addresses }, rest: bytes.subarray(HEADER_BYTES + length) };
  }

  /**
   * Reports that the connection ended before the message was complete.
   *
   * @throws QuorumWireError (GreetingTruncated) in every case.
   */
  end(): void {
    throw new QuorumWireError(
      'GreetingTruncated',
      `connection closed after ${this.#bytes.length} bytes of the initial message`,
    );
  }
}

/** @throws QuorumWireError (GreetingAddress) if any address is invalid. */
function parseAddresses(text: string): HostPort[] {
  return text
    .split('|')
    .map(parseHostPort)
    .filter(({ host }) => !isWildcard(host));
}

/** @throws QuorumWireError (GreetingAddress) if the text is not a valid host:port. */
function parseHostPort(text: string): HostPort {
  const parsed = splitAddress(text);
  const port = /^[+-]?\d{1,10}$/.test(parsed?.port ?? '') ? Number(parsed?.port) : -1;
  if (parsed === null || port < 0 || port > MAX_PORT) {
    throw new QuorumWireError(
      'GreetingAddress',
      `invalid address ${JSON.stringify(text)} in the initial message (expected host:port)`,
    );
  }
  return { host: parsed.host, port };
}

/** Whether a host is a wildcard address such as 0.0.0.0, to which another machine cannot connect. */
function isWildcard(host: string): boolean {
  return /^0+(\.0+){0,3}$/.test(host) || /^[0:]*:[0:]*$/.test(host) || host === '';
}
