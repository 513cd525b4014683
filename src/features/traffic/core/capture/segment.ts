/** Decodes the link, IP and TCP headers of a packet. Checksums are ignored, because network cards fill them in later. */

import { EMPTY_BYTES } from '#core/base/bytes.ts';
import type { Packet } from './capture-file.ts';
import { getView, readInt32, readUint16 } from './integers.ts';

export const TcpFlag = { fin: 1, syn: 2, rst: 4, ack: 16 } as const;

/** An endpoint is four words of IPv6 address and a port. An IPv4 address is stored in its mapped form. */
export const ENDPOINT_WORDS = 5;

/** The decoder reuses this object and its bytes for the next packet. */
export class Segment {
  /** The source endpoint, followed by the destination endpoint. */
  readonly endpoints = new Int32Array(2 * ENDPOINT_WORDS);
  /** Sequence numbers are signed, so that `(a - b) | 0` is their distance across a wrap-around. */
  sequence = 0;
  acknowledgement = 0;
  flags = 0;
  /** The sender's TCP timestamp, or 0 if the header does not have one in the usual position. */
  timestamp = 0;
  bytes = EMPTY_BYTES;
  start = 0;
  end = 0;
  /** The length of the payload on the wire, which exceeds `end - start` if the packet was shortened. */
  length = 0;
  timeMs = 0;
}

const ETHERNET = 1;
const ETHERNET_LAYER = { length: 14, typeAt: 12 };
/** The header length and the position of the EtherType for each link type (tcpdump.org/linktypes.html). */
const LINK_LAYERS = new Map<number, { readonly length: number; readonly typeAt: number | null }>([
  [ETHERNET, ETHERNET_LAYER],
  [113, { length: 16, typeAt: 14 }], // Linux cooked v1
  [276, { length: 20, typeAt: 0 }], // Linux cooked v2
  ...[0, 108].map((loopback) => [loopback, { length: 4, typeAt: null }] as const),
  ...[12, 14, 101, 228, 229].map((rawIp) => [rawIp, { length: 0, typeAt: null }] as const),
]);
const EtherType = { ipv4: 0x0800, ipv6: 0x86dd, vlan: 0x8100, outerVlan: 0x88a8, oldOuterVlan: 0x9100 } as const;
const Protocol = { hopByHop: 0, tcp: 6, routing: 43, fragment: 44, authentication: 51, destination: 60 } as const;
const TCP_HEADER_BYTES = 20;
/** Two no-operation options and the header of the timestamp option. */
const TIMESTAMP_OPTION = 0x0101080a;

export const isSupportedLinkType = (linkType: number): boolean => LINK_LAYERS.has(linkType);

/** Fills `segment` from the packet. Returns false if the packet is not TCP, or its headers are incomplete. */
export function decodeSegment(packet: Packet, segment: Segment): boolean {
  const link = packet.linkType === ETHERNET ? ETHERNET_LAYER : LINK_LAYERS.get(packet.linkType);
  if (link === undefined) return false;
  const { bytes, end } = packet;
  let at = packet.start + link.length;
  if (link.typeAt !== null) {
    let type = readUint16(bytes, packet.start + link.typeAt);
    while (at < end && (type === EtherType.vlan || type === EtherType.outerVlan || type === EtherType.oldOuterVlan)) {
      type = readUint16(bytes, at + 2);
      at += 4;
    }
    if (type !== EtherType.ipv4 && type !== EtherType.ipv6) return false;
  }
  const version = (bytes[at] as number) >> 4;
  if (version === 4) return at + 20 <= end && decodeIpv4(packet, at, segment);
  return version === 6 && at + 40 <= end && decodeIpv6(packet, at, segment);
}

function decodeIpv4(packet: Packet, at: number, segment: Segment): boolean {
  const view = getView(packet.bytes);
  const headerLength = (view.getUint8(at) & 15) * 4;
  // Only the first fragment has a TCP header. The others become a gap in the stream.
  if (view.getUint8(at + 9) !== Protocol.tcp || headerLength < 20 || (view.getUint16(at + 6) & 0x1fff) !== 0)
    return false;
  const { endpoints } = segment;
  endpoints[0] = endpoints[1] = endpoints[ENDPOINT_WORDS] = endpoints[ENDPOINT_WORDS + 1] = 0;
  endpoints[2] = endpoints[ENDPOINT_WORDS + 2] = 0xffff;
  endpoints[3] = view.getInt32(at + 12);
  endpoints[ENDPOINT_WORDS + 3] = view.getInt32(at + 16);
  return decodeTcp(packet, at + headerLength, findIpEnd(packet, at, view.getUint16(at + 2)), segment);
}

function decodeIpv6(packet: Packet, start: number, segment: Segment): boolean {
  const { bytes } = packet;
  let protocol = bytes[start + 6];
  let at = start + 40;
  while (protocol !== Protocol.tcp) {
    if (at + 8 > packet.end) return false;
    const header = at;
    const units = bytes[at + 1] as number;
    if (protocol === Protocol.fragment && readUint16(bytes, at + 2) >> 3 === 0) at += 8;
    else if (protocol === Protocol.authentication) at += (units + 2) * 4;
    else if (protocol === Protocol.hopByHop || protocol === Protocol.routing || protocol === Protocol.destination)
      at += (units + 1) * 8;
    else return false;
    protocol = bytes[header];
  }
  for (let word = 0; word < 4; word++) {
    segment.endpoints[word] = readInt32(bytes, start + 8 + word * 4);
    segment.endpoints[ENDPOINT_WORDS + word] = readInt32(bytes, start + 24 + word * 4);
  }
  return decodeTcp(packet, at, findIpEnd(packet, start + 40, readUint16(bytes, start + 4)), segment);
}

/** The IP length excludes Ethernet padding. It is 0 in a packet that the network card will split (TSO). */
const findIpEnd = (packet: Packet, from: number, length: number): number =>
  length === 0 ? packet.start + packet.wireLength : from + length;

function decodeTcp(packet: Packet, at: number, ipEnd: number, segment: Segment): boolean {
  const { bytes, end } = packet;
  if (at + TCP_HEADER_BYTES > end) return false;

  const view = getView(bytes);
  const payloadAt = at + ((bytes[at + 12] as number) >> 4) * 4;
  if (payloadAt < at + TCP_HEADER_BYTES || payloadAt > ipEnd) return false;

  segment.endpoints[ENDPOINT_WORDS - 1] = view.getUint16(at);
  segment.endpoints[2 * ENDPOINT_WORDS - 1] = view.getUint16(at + 2);
  segment.sequence = view.getInt32(at + 4);
  segment.acknowledgement = view.getInt32(at + 8);
  segment.flags = bytes[at + 13] as number;

  if (segment.bytes !== bytes) segment.bytes = bytes;
  segment.start = Math.min(payloadAt, end);
  segment.end = Math.min(ipEnd, end);
  segment.length = ipEnd - payloadAt;
  segment.timeMs = packet.timeMs;

  const hasTimestamp = at + 28 <= segment.start && view.getInt32(at + 20) === TIMESTAMP_OPTION;
  segment.timestamp = hasTimestamp ? view.getInt32(at + 24) : 0;
  return true;
}

/** Returns the address and port of an endpoint. IPv6 addresses have the short form of RFC 5952. */
export function readEndpoint(endpoints: Int32Array, side: number): { host: string; port: number } {
  const word = (index: number): number => endpoints[side * ENDPOINT_WORDS + index] as number;
  const port = word(4);
  if (word(0) === 0 && word(1) === 0 && word(2) === 0xffff)
    return { host: `${word(3) >>> 24}.${(word(3) >> 16) & 255}.${(word(3) >> 8) & 255}.${word(3) & 255}`, port };
  const full = [0, 1, 2, 3].map((i) => `${(word(i) >>> 16).toString(16)}:${(word(i) & 0xffff).toString(16)}`).join(':');
  const [zeros] = (full.match(/\b0(:0)+\b/g) ?? []).sort((a, b) => b.length - a.length);
  return { host: zeros === undefined ? full : full.replace(new RegExp(`(^|:)${zeros}(:|$)`), '::'), port };
}
