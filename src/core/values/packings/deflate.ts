/**
 * Codecs for raw deflate (RFC 1951), zlib (RFC 1950) and gzip (RFC 1952). An edited value keeps its original header.
 */

import {
  ZStream,
  Z_NO_FLUSH,
  Z_OK,
  Z_STREAM_END,
  deflateRaw as zlibDeflate,
  zlibInflate,
  zlibInflateInit2,
} from 'pako';
import { equalBytes } from '../../base/bytes.ts';
import { adler32, crc32 } from '../../base/checksum.ts';
import { ByteInput, ByteOutput, hasMagic, magicBytes } from '../byte-streams.ts';
import type { Codec, Wrap } from '../codec.ts';
import { ValueError, wellFormed } from '../value-error.ts';

const GZIP_MAGIC = magicBytes('\x1f\x8b\x08');
/** The headers that Java's GZIPOutputStream and Deflater write. */
const GZIP_HEADER = magicBytes('\x1f\x8b\x08\0\0\0\0\0\0\xff');
const ZLIB_HEADER = magicBytes('\x78\x9c');
const GZIP_FLAG = { headerCrc: 2, extra: 4, name: 8, comment: 16 } as const;
const ZLIB_DICTIONARY = 0x20;
const WINDOW_BITS = 15;
/** The settings to try: classic zlib (Java, Python) and Node's variant, each at the default, best and fastest level. */
const DEFAULT_SETTING = { level: 6, legacyHash: true };
const SETTINGS = [true, false].flatMap((legacyHash) => [6, 9, 1].map((level) => ({ level, legacyHash })));
const SETTING_SOUGHT_BYTES_MAX = 256 * 1024;

const chunk = new Uint8Array(32 * 1024);

/** Decompresses one deflate stream into `out`, and returns the compressed bytes that it consumed. */
function inflate(input: ByteInput, out: ByteOutput): Uint8Array {
  const stream = Object.assign(new ZStream(), {
    input: input.bytes,
    next_in: input.at,
    avail_in: input.left,
    output: chunk,
  });
  zlibInflateInit2(stream, -WINDOW_BITS);
  for (;;) {
    stream.next_out = 0;
    stream.avail_out = chunk.length;
    const status = zlibInflate(stream, Z_NO_FLUSH);
    wellFormed(status === Z_OK || status === Z_STREAM_END);
    out.put(chunk.subarray(0, stream.next_out));
    if (status === Z_STREAM_END) return input.take(stream.next_in - input.at);
  }
}

const packDefault: Wrap = (inner) => zlibDeflate(inner, DEFAULT_SETTING);

/**
 * Returns a compressor that uses the setting that turns `content` into `compressed`, or the default if none does. The
 * setting is detected on first use.
 */
function packingLike(packed: Uint8Array, content: Uint8Array, windowBits = WINDOW_BITS): Wrap {
  let setting: typeof DEFAULT_SETTING | undefined;
  const candidates = content.length > SETTING_SOUGHT_BYTES_MAX ? [] : SETTINGS;
  return (inner) => {
    setting ??=
      candidates.find((other) => equalBytes(zlibDeflate(content, { ...other, windowBits }), packed)) ?? DEFAULT_SETTING;
    return zlibDeflate(inner, { ...setting, windowBits });
  };
}

function readGzipMember(input: ByteInput, out: ByteOutput): { header: Uint8Array; packed: Uint8Array } {
  const start = input.at;
  const from = out.length;
  wellFormed(input.skips(GZIP_MAGIC));
  const [flags = 0] = input.take(7);
  if (flags & GZIP_FLAG.extra) input.take(input.little(2));
  for (const text of [GZIP_FLAG.name, GZIP_FLAG.comment])
    if (flags & text) input.take(input.bytes.indexOf(0, input.at) + 1 - input.at);
  if (flags & GZIP_FLAG.headerCrc) input.take(2);
  const member = { header: input.bytes.subarray(start, input.at), packed: inflate(input, out) };
  wellFormed(input.little(4) === crc32(out.written(from)) >>> 0 && input.little(4) === out.length - from);
  return member;
}

const writeGzip = (header: Uint8Array, pack: Wrap, inner: Uint8Array): ByteOutput =>
  new ByteOutput()
    .put(header)
    .put(pack(inner))
    .little(crc32(inner) >>> 0, 4)
    .little(inner.length, 4);

/**
 * Several gzip members are written back as one. Trailing bytes after the last member, which Java ignores, are
 * preserved.
 */
export const gzip: Codec = {
  label: 'gzip',
  kind: 'packing',
  magic: GZIP_MAGIC,
  unwrap(outer, bytesMax) {
    const input = new ByteInput(outer);
    const out = new ByteOutput(bytesMax);
    const { header, packed } = readGzipMember(input, out);
    while (hasMagic(outer, GZIP_MAGIC, input.at)) readGzipMember(input, out);
    const tail = input.take(input.left);
    const pack = packingLike(packed, out.written());
    return { inner: out.written(), wrap: (inner) => writeGzip(header, pack, inner).put(tail).written() };
  },
  wrap: (inner) => writeGzip(GZIP_HEADER, packDefault, inner).written(),
};

const hasZlibHeader = ([method = 0, flags = 0]: Uint8Array): boolean =>
  (method & 0x8f) === 8 && method > 8 && (method * 256 + flags) % 31 === 0;
const writeZlib = (header: Uint8Array, pack: Wrap, inner: Uint8Array): ByteOutput =>
  new ByteOutput()
    .put(header)
    .put(pack(inner))
    .big(adler32(inner) >>> 0, 4);

/** Deflate with a zlib header, which is what Java's Deflater, Solr and HTTP call "deflate". */
export const deflate: Codec = {
  label: 'deflate',
  kind: 'packing',
  mayBe: (bytes, isText) => !isText && hasZlibHeader(bytes),
  checksummed: true,
  unwrap(outer, bytesMax) {
    const input = new ByteInput(outer);
    const out = new ByteOutput(bytesMax);
    wellFormed(hasZlibHeader(outer));
    const windowBits = (input.byte() >> 4) + 8;
    if (input.byte() & ZLIB_DICTIONARY) throw new ValueError('dictionary');
    const pack = packingLike(inflate(input, out), out.written(), windowBits);
    wellFormed(input.big(4) === adler32(out.written()) >>> 0);
    const tail = input.take(input.left);
    return { inner: out.written(), wrap: (inner) => writeZlib(outer.subarray(0, 2), pack, inner).put(tail).written() };
  },
  wrap: (inner) => writeZlib(ZLIB_HEADER, packDefault, inner).written(),
};

/** Deflate without a header, as written by Java's `new Deflater(level, true)` and .NET's DeflateStream. */
export const deflateRaw: Codec = {
  label: 'deflate-raw',
  kind: 'packing',
  mayBe: (bytes, isText) => !isText && bytes.length > 8,
  unwrap(outer, bytesMax) {
    const input = new ByteInput(outer);
    const out = new ByteOutput(bytesMax);
    inflate(input, out);
    wellFormed(input.left === 0);
    return { inner: out.written(), wrap: packingLike(outer, out.written()) };
  },
  wrap: packDefault,
};
