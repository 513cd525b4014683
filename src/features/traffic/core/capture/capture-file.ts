/** Splits a pcap or pcapng stream into packets (draft-ietf-opsawg-pcap and draft-ietf-opsawg-pcapng). */

import { EMPTY_BYTES } from '#core/base/bytes.ts';
import { KeyedError } from '#core/base/keyed-message.ts';
import { captureMessages } from '../../contract/capture-messages.ts';
import { explainForeignFormat } from './foreign-formats.ts';
import { getView, readInt32 } from './integers.ts';
import { MAX_INTERFACES, MAX_RECORD_BYTES } from './limits.ts';

/** The offsets of the fields in a packet block of pcapng. */
const PACKET_BLOCK = { interface: 8, timeHigh: 12, timeLow: 16, capturedLength: 20, originalLength: 24, data: 28 };

/** The parser reuses this object and its bytes for the next packet. */
export class Packet {
  bytes = EMPTY_BYTES;
  start = 0;
  end = 0;
  /** The length before the snapshot length was applied. */
  wireLength = 0;
  linkType = 0;
  /** A packet without a timestamp has the time of the packet before it. */
  timeMs = 0;
  hasTime = true;
}

interface CaptureInterface {
  readonly linkType: number;
  readonly snapshotLength: number;
  msPerTick: number;
  offsetMs: number;
}

type RecordKind = 'pcapHeader' | 'pcapPacket' | 'block' | 'ignored' | 'foreign';

const PCAP_MAGICS = new Map([
  [0xa1b2c3d4 | 0, { isLittleEndian: false, msPerTick: 1e-3 }],
  [0xd4c3b2a1 | 0, { isLittleEndian: true, msPerTick: 1e-3 }],
  [0xa1b23c4d | 0, { isLittleEndian: false, msPerTick: 1e-6 }],
  [0x4d3cb2a1, { isLittleEndian: true, msPerTick: 1e-6 }],
]);
const PCAP_HEADER_BYTES = 24;
const PCAP_RECORD_HEADER_BYTES = 16;
const Block = { section: 0x0a0d0d0a, interface: 1, obsoletePacket: 2, simplePacket: 3, packet: 6 } as const;
const MIN_BLOCK_BYTES = new Map<number, number>([
  [Block.section, 28],
  [Block.interface, 20],
  [Block.obsoletePacket, 32],
  [Block.simplePacket, 16],
  [Block.packet, 32],
]);
const BIG_ENDIAN_SECTION = 0x1a2b3c4d;
const LITTLE_ENDIAN_SECTION = 0x4d3c2b1a;
const InterfaceOption = { timestampResolution: 9, timestampOffset: 14 } as const;
/** No record is shorter, and this many bytes determine the length of any record. */
const PREFIX_BYTES = 12;
/** The last time that a Date can format with a year of four digits. */
const MAX_TIME_MS = 253_402_300_799_000;

export class CaptureFileParser {
  readonly #name: string;
  readonly #onPacket: (packet: Packet) => void;
  readonly #packet = new Packet();
  #format: 'pcap' | 'pcapng' | null = null;
  #isLittleEndian = false;
  #interfaces: CaptureInterface[] = [];
  /** The beginning of a record that continues in the next chunk. */
  #held = new Uint8Array(PREFIX_BYTES);
  #heldLength = 0;
  #recordLength = 0;
  #recordKind: RecordKind = 'foreign';
  #skipBytes = 0;
  #offset = 0;
  #hasPackets = false;
  /** After damage, the rest of the input is ignored, because records have no marker to search for. */
  isDamaged = false;

  constructor(name: string, onPacket: (packet: Packet) => void) {
    this.#name = name;
    this.#onPacket = onPacket;
  }

  /** @throws KeyedError if the input is not a capture, or is damaged before its first packet. */
  push(chunk: Uint8Array): void {
    // Later stages copy with `slice()`, which does not copy a Node Buffer.
    const bytes = new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
    let at = 0;
    while (at < bytes.length && !this.isDamaged) {
      const available = bytes.length - at;
      if (this.#skipBytes > 0) {
        at += Math.min(available, this.#skipBytes);
        this.#skipBytes = Math.max(0, this.#skipBytes - available);
      } else if (this.#heldLength > 0 || available < PREFIX_BYTES) {
        at = this.#continueRecord(bytes, at);
      } else if (this.#measureRecord(bytes, at)) {
        const length = this.#recordLength;
        if (length > available) this.#hold(bytes, at, length);
        else this.#readRecord(bytes, at);
        at += length;
      }
    }
  }

  /**
   * @returns Whether the input ended in the middle of a record.
   * @throws KeyedError if the input ended before the end of the file header.
   */
  end(): boolean {
    if (this.#format !== null) return !this.isDamaged && this.#heldLength + this.#skipBytes > 0;
    const name = this.#name;
    if (this.#heldLength === 0) throw new KeyedError(captureMessages.empty({ name }));
    const magic = readInt32(this.#held, 0);
    if (PCAP_MAGICS.has(magic) || magic === Block.section)
      throw new KeyedError(captureMessages.incompleteHeader({ name }));
    throw new KeyedError(explainForeignFormat(name, this.#held.subarray(0, this.#heldLength)));
  }

  #continueRecord(bytes: Uint8Array, start: number): number {
    let at = start;
    if (this.#heldLength < PREFIX_BYTES) {
      at = this.#hold(bytes, at, PREFIX_BYTES);
      if (this.#heldLength < PREFIX_BYTES || !this.#measureRecord(this.#held, 0)) return at;
    }
    at = this.#hold(bytes, at, this.#recordLength);
    if (this.#heldLength === this.#recordLength) {
      this.#heldLength = 0;
      this.#readRecord(this.#held, 0);
    }
    return at;
  }

  /** Copies bytes until `length` are held, and returns the offset after them. */
  #hold(bytes: Uint8Array, at: number, length: number): number {
    if (length > this.#held.length) {
      const grown = new Uint8Array(length);
      grown.set(this.#held.subarray(0, this.#heldLength));
      this.#held = grown;
    }
    const end = Math.min(bytes.length, at + length - this.#heldLength);
    this.#held.set(bytes.subarray(at, end), this.#heldLength);
    this.#heldLength += end - at;
    return end;
  }

  /** Sets the kind and the length of the record from its prefix. Returns false if the record is invalid. */
  #measureRecord(bytes: Uint8Array, at: number): boolean {
    const magic = getView(bytes).getInt32(at);
    // A file header is also accepted in the middle, where `cat` has joined several captures.
    if ((bytes[at + 4] as number) + (bytes[at + 5] as number) === 2 && PCAP_MAGICS.has(magic))
      return this.#expect('pcapHeader', PCAP_HEADER_BYTES);
    const byteOrder = magic === Block.section ? readInt32(bytes, at + 8) : 0;
    if (byteOrder === BIG_ENDIAN_SECTION || byteOrder === LITTLE_ENDIAN_SECTION) {
      this.#isLittleEndian = byteOrder === LITTLE_ENDIAN_SECTION;
    } else if (this.#format === 'pcap') {
      return this.#expect('pcapPacket', PCAP_RECORD_HEADER_BYTES + this.#uint32(bytes, at + 8));
    } else if (this.#format === null) {
      return this.#expect('foreign', 32);
    }
    const length = this.#uint32(bytes, at + 4);
    const minimum = MIN_BLOCK_BYTES.get(this.#uint32(bytes, at));
    if (length % 4 !== 0 || length < (minimum ?? PREFIX_BYTES)) return this.#markDamaged();
    return minimum === undefined ? this.#expect('ignored', PREFIX_BYTES) : this.#expect('block', length);
  }

  #expect(kind: RecordKind, length: number): boolean {
    this.#recordKind = kind;
    this.#recordLength = length;
    return length <= MAX_RECORD_BYTES || this.#markDamaged();
  }

  #markDamaged(): false {
    if (!this.#hasPackets)
      throw new KeyedError(captureMessages.damagedStart({ name: this.#name, offset: this.#offset }));
    this.isDamaged = true;
    return false;
  }

  #readRecord(bytes: Uint8Array, at: number): void {
    const end = at + this.#recordLength;
    switch (this.#recordKind) {
      case 'pcapPacket':
        this.#readPcapPacket(bytes, at, end);
        break;
      case 'block':
        if (!this.#readBlock(bytes, at, end)) this.#markDamaged();
        break;
      case 'pcapHeader':
        this.#readPcapHeader(bytes, at);
        break;
      case 'ignored':
        this.#skipBytes = this.#uint32(bytes, at + 4) - PREFIX_BYTES;
        break;
      case 'foreign':
        throw new KeyedError(explainForeignFormat(this.#name, bytes.subarray(at, end)));
    }
    this.#offset += this.#recordLength + this.#skipBytes;
  }

  #readPcapHeader(bytes: Uint8Array, at: number): void {
    const { isLittleEndian = false, msPerTick = 0 } = PCAP_MAGICS.get(readInt32(bytes, at)) ?? {};
    this.#format = 'pcap';
    this.#isLittleEndian = isLittleEndian;
    // The upper bits of the link type describe the frame check sequence.
    this.#interfaces = [{ linkType: this.#uint32(bytes, at + 20) & 0xffff, snapshotLength: 0, msPerTick, offsetMs: 0 }];
  }

  #readPcapPacket(bytes: Uint8Array, at: number, end: number): void {
    const { linkType, msPerTick } = this.#interfaces[0] as CaptureInterface;
    const view = getView(bytes);
    const fractionMs = view.getUint32(at + 4, this.#isLittleEndian) * msPerTick;
    const wireLength = view.getUint32(at + 12, this.#isLittleEndian);
    const timeMs = view.getUint32(at, this.#isLittleEndian) * 1000 + fractionMs;
    // Some programs let the fraction grow beyond a second. In any other record, such a fraction shows damage.
    const isTimePlausible =
      fractionMs <= 1000 ||
      (this.#hasPackets && timeMs >= this.#packet.timeMs && wireLength === end - at - PCAP_RECORD_HEADER_BYTES);
    if (!isTimePlausible || wireLength === 0 || wireLength > MAX_RECORD_BYTES) return void this.#markDamaged();
    this.#packet.timeMs = timeMs;
    this.#emit(bytes, at + PCAP_RECORD_HEADER_BYTES, end, wireLength, linkType, true);
  }

  #readBlock(bytes: Uint8Array, at: number, end: number): boolean {
    const type = this.#uint32(bytes, at);
    const bodyEnd = end - 4;
    if (this.#uint32(bytes, bodyEnd) !== end - at) return false;

    if (type === Block.section) {
      this.#format = 'pcapng';
      this.#interfaces = [];
      return true;
    }
    if (type === Block.interface)
      return this.#interfaces.push(this.#readInterface(bytes, at, bodyEnd)) <= MAX_INTERFACES;
    if (type === Block.simplePacket) return this.#readSimplePacket(bytes, at, bodyEnd);

    const interfaceAt = at + PACKET_BLOCK.interface;
    const source =
      this.#interfaces[type === Block.packet ? this.#uint32(bytes, interfaceAt) : this.#uint16(bytes, interfaceAt)];
    const packetStart = at + PACKET_BLOCK.data;
    const packetEnd = packetStart + this.#uint32(bytes, at + PACKET_BLOCK.capturedLength);
    if (source === undefined || packetEnd > bodyEnd) return false;

    const ticks =
      this.#uint32(bytes, at + PACKET_BLOCK.timeHigh) * 2 ** 32 + this.#uint32(bytes, at + PACKET_BLOCK.timeLow);
    const timeMs = ticks * source.msPerTick + source.offsetMs;
    const hasTime = timeMs >= 0 && timeMs <= MAX_TIME_MS;
    if (hasTime) this.#packet.timeMs = timeMs;
    this.#emit(
      bytes,
      packetStart,
      packetEnd,
      this.#uint32(bytes, at + PACKET_BLOCK.originalLength),
      source.linkType,
      hasTime,
    );
    return true;
  }

  #readSimplePacket(bytes: Uint8Array, at: number, bodyEnd: number): boolean {
    const source = this.#interfaces[0];
    if (source === undefined) return false;
    const wireLength = this.#uint32(bytes, at + 8);
    const length = Math.min(wireLength, source.snapshotLength || wireLength, bodyEnd - at - 12);
    this.#emit(bytes, at + 12, at + 12 + length, wireLength, source.linkType, false);
    return true;
  }

  #readInterface(bytes: Uint8Array, start: number, end: number): CaptureInterface {
    const linkType = this.#uint16(bytes, start + 8);
    const result = { linkType, snapshotLength: this.#uint32(bytes, start + 12), msPerTick: 1e-3, offsetMs: 0 };
    for (let at = start + 16; at + 4 <= end;) {
      const code = this.#uint16(bytes, at);
      const length = this.#uint16(bytes, at + 2);
      at += 4;
      if (code === 0 || at + length > end) break;
      if (code === InterfaceOption.timestampResolution && length === 1) {
        const exponent = bytes[at] as number;
        result.msPerTick = 1000 / (exponent < 0x80 ? 10 ** exponent : 2 ** (exponent - 0x80));
      } else if (code === InterfaceOption.timestampOffset && length === 8) {
        const view = new DataView(bytes.buffer, bytes.byteOffset + at, 8);
        result.offsetMs = Number(view.getBigInt64(0, this.#isLittleEndian)) * 1000;
      }
      at += (length + 3) & ~3;
    }
    return result;
  }

  #emit(bytes: Uint8Array, start: number, end: number, wireLength: number, linkType: number, hasTime: boolean): void {
    const packet = this.#packet;
    // Storing a reference costs more than comparing it.
    if (packet.bytes !== bytes) packet.bytes = bytes;
    packet.start = start;
    packet.end = end;
    packet.wireLength = Math.max(wireLength, end - start);
    packet.linkType = linkType;
    packet.hasTime = hasTime;
    this.#hasPackets = true;
    this.#onPacket(packet);
  }

  #uint16(bytes: Uint8Array, at: number): number {
    return getView(bytes).getUint16(at, this.#isLittleEndian);
  }

  #uint32(bytes: Uint8Array, at: number): number {
    return getView(bytes).getUint32(at, this.#isLittleEndian);
  }
}
