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
import { areBytesEqual } from '../../base/bytes.ts';
import { adler32, crc32 } from '../../base/checksum.ts';
import { SequentialByteReader, GrowableByteWriter, hasMagicBytes, magicStringToBytes } from '../byte-streams.ts';
import type { ValueLayerCodec, LayerEncodeFn } from '../codec.ts';
import { ValueError, assertWellFormed } from '../value-error.ts';

const GZIP_MAGIC = magicStringToBytes('\x1f\x8b\x08');
/** The headers that Java's GZIPOutputStream and Deflater write. */
const GZIP_HEADER = magicStringToBytes('\x1f\x8b\x08\0\0\0\0\0\0\xff');
const ZLIB_HEADER = magicStringToBytes('\x78\x9c');
const GZIP_FLAG = { headerCrc: 2, extra: 4, name: 8, comment: 16 } as const;
const ZLIB_DICTIONARY = 0x20;
const WINDOW_BITS = 15;
/**
 * The compression settings to try when looking for the setting that produced a stored value. There are two zlib
 * variants, the classic one (Java, Python) and Node's. Each is tried at the default, best and fastest compression
 * level.
 */
const DEFAULT_SETTING = { level: 6, legacyHash: true };
const SETTINGS = [true, false].flatMap((legacyHash) => [6, 9, 1].map((level) => ({ level, legacyHash })));
const MAX_SETTING_DETECTION_BYTES = 256 * 1024;

const chunk = new Uint8Array(32 * 1024);

/** Decompresses one deflate stream from `input` into `out`. Returns the original compressed bytes of that stream. */
function inflate(input: SequentialByteReader, out: GrowableByteWriter): Uint8Array {
  const stream = Object.assign(new ZStream(), {
    input: input.bytes,
    next_in: input.at,
    avail_in: input.remaining,
    output: chunk,
  });
  zlibInflateInit2(stream, -WINDOW_BITS);
  for (;;) {
    stream.next_out = 0;
    stream.avail_out = chunk.length;
    const status = zlibInflate(stream, Z_NO_FLUSH);
    assertWellFormed(status === Z_OK || status === Z_STREAM_END);
    out.put(chunk.subarray(0, stream.next_out));
    if (status === Z_STREAM_END) return input.take(stream.next_in - input.at);
  }
}

const compressWithDefaults: LayerEncodeFn = (inner) => zlibDeflate(inner, DEFAULT_SETTING);

/**
 * Returns a compressor that uses the same settings as the program that wrote `compressed`. On its first call, the
 * compressor tries each known setting on `content` and compares the output with `compressed`. If no setting matches,
 * the default setting is used.
 */
function createMatchingCompressor(
  compressed: Uint8Array,
  content: Uint8Array,
  windowBits = WINDOW_BITS,
): LayerEncodeFn {
  let setting: typeof DEFAULT_SETTING | undefined;
  const candidates = content.length > MAX_SETTING_DETECTION_BYTES ? [] : SETTINGS;
  return (inner) => {
    setting ??=
      candidates.find((other) => areBytesEqual(zlibDeflate(content, { ...other, windowBits }), compressed)) ??
      DEFAULT_SETTING;
    return zlibDeflate(inner, { ...setting, windowBits });
  };
}

function readGzipMember(
  input: SequentialByteReader,
  out: GrowableByteWriter,
): { header: Uint8Array; packed: Uint8Array } {
  const start = input.at;
  const from = out.length;
  assertWellFormed(input.skipMagic(GZIP_MAGIC));
  const [flags = 0] = input.take(7);
  if (flags & GZIP_FLAG.extra) input.take(input.readUintLE(2));
  for (const text of [GZIP_FLAG.name, GZIP_FLAG.comment])
    if (flags & text) input.take(input.bytes.indexOf(0, input.at) + 1 - input.at);
  if (flags & GZIP_FLAG.headerCrc) input.take(2);
  const member = { header: input.bytes.subarray(start, input.at), packed: inflate(input, out) };
  assertWellFormed(input.readUintLE(4) === crc32(out.written(from)) >>> 0 && input.readUintLE(4) === out.length - from);
  return member;
}

const writeGzip = (header: Uint8Array, compress: LayerEncodeFn, inner: Uint8Array): GrowableByteWriter =>
  new GrowableByteWriter()
    .put(header)
    .put(compress(inner))
    .writeUintLE(crc32(inner) >>> 0, 4)
    .writeUintLE(inner.length, 4);

/**
 * The codec for gzip. If a value consists of several concatenated gzip streams (members), it is written back as one
 * stream. Any bytes after the last stream are preserved. Java ignores such bytes.
 */
export const gzipCodec: ValueLayerCodec = {
  label: 'gzip',
  kind: 'packing',
  magic: GZIP_MAGIC,
  unwrap(outer, maxBytes) {
    const input = new SequentialByteReader(outer);
    const out = new GrowableByteWriter(maxBytes);
    const { header, packed: compressed } = readGzipMember(input, out);
    while (hasMagicBytes(outer, GZIP_MAGIC, input.at)) readGzipMember(input, out);
    const tail = input.take(input.remaining);
    const compress = createMatchingCompressor(compressed, out.written());
    return { inner: out.written(), wrap: (inner) => writeGzip(header, compress, inner).put(tail).written() };
  },
  wrap: (inner) => writeGzip(GZIP_HEADER, compressWithDefaults, inner).written(),
};

const hasZlibHeader = ([method = 0, flags = 0]: Uint8Array): boolean =>
  (method & 0x8f) === 8 && method > 8 && (method * 256 + flags) % 31 === 0;
const writeZlib = (header: Uint8Array, compress: LayerEncodeFn, inner: Uint8Array): GrowableByteWriter =>
  new GrowableByteWriter()
    .put(header)
    .put(compress(inner))
    .writeUintBE(adler32(inner) >>> 0, 4);

/** Deflate with a zlib header, which is what Java's Deflater, Solr and HTTP call "deflate". */
export const deflateCodec: ValueLayerCodec = {
  label: 'deflate',
  kind: 'packing',
  mayMatch: (bytes, isText) => !isText && hasZlibHeader(bytes),
  checksummed: true,
  unwrap(outer, maxBytes) {
    const input = new SequentialByteReader(outer);
    const out = new GrowableByteWriter(maxBytes);
    assertWellFormed(hasZlibHeader(outer));
    const windowBits = (input.byte() >> 4) + 8;
    if (input.byte() & ZLIB_DICTIONARY) throw new ValueError('dictionary');
    const compress = createMatchingCompressor(inflate(input, out), out.written(), windowBits);
    assertWellFormed(input.readUintBE(4) === adler32(out.written()) >>> 0);
    const tail = input.take(input.remaining);
    return {
      inner: out.written(),
      wrap: (inner) => writeZlib(outer.subarray(0, 2), compress, inner).put(tail).written(),
    };
  },
  wrap: (inner) => writeZlib(ZLIB_HEADER, compressWithDefaults, inner).written(),
};

/** Deflate without a header, as written by Java's `new Deflater(level, true)` and .NET's DeflateStream. */
export const deflateRawCodec: ValueLayerCodec = {
  label: 'deflate-raw',
  kind: 'packing',
  mayMatch: (bytes, isText) => !isText && bytes.length > 8,
  unwrap(outer, maxBytes) {
    const input = new SequentialByteReader(outer);
    const out = new GrowableByteWriter(maxBytes);
    inflate(input, out);
    assertWellFormed(input.remaining === 0);
    return { inner: out.written(), wrap: createMatchingCompressor(outer, out.written()) };
  },
  wrap: compressWithDefaults,
};
