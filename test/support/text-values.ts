/**
 * Seeded text values for round-trip tests: encodings, byte order marks, line endings and compression layers. The
 * expected bytes come from tables and from Node, not from the encoders under test.
 */

import { deflateSync, gzipSync } from 'node:zlib';
import { randomIntBelow, createSeededRandom, type Random } from '../../src/core/base/random.ts';
import type { ValueLayerName } from '../../src/core/values/layers.ts';
import { encodeValueLayers, decodeValueLayers } from '../../src/core/values/decode-value.ts';

export interface TextValueSample {
  readonly title: string;
  readonly stored: Buffer;
  /** Whether all lines end with LF, or all with CRLF. The UI edits only such values as text. */
  readonly hasUniformLineEndings: boolean;
  readonly endsWithLineEnding: boolean;
  /** The expected bytes, decompressed, after a test has changed the last line from `port=2181` to `port=2182`. */
  readonly expected: Buffer;
  /** Decompresses a stored value. It throws if the value no longer has its original compression layers. */
  decompress(stored: Uint8Array): Buffer;
}

interface Encoding {
  readonly name: string;
  readonly encode: (text: string) => Buffer;
  readonly markCounts: readonly number[];
  /** Sample words in this encoding. The first word appears in every line, so that the encoding can be detected. */
  readonly words: readonly Buffer[];
}

const hex = (...texts: string[]): Buffer[] => texts.map((text) => Buffer.from(text, 'hex'));
const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1');
const UNICODE_WORDS = ['订单服务', '\ufffd', '😀', 'e\u0301', '\u2028', '\u0085', 'a\ufeffb', '\t ', '\u00a0'];

function createUnicodeEncoding(name: string, encode: Encoding['encode'], markCounts: readonly number[]): Encoding {
  return { name, encode, markCounts, words: UNICODE_WORDS.map(encode) };
}

const ENCODINGS: readonly Encoding[] = [
  createUnicodeEncoding('UTF-8', (text) => Buffer.from(text), [0, 1]),
  createUnicodeEncoding('UTF-8', (text) => Buffer.from(text), [2, 3]),
  createUnicodeEncoding('UTF-16LE', (text) => Buffer.from(text, 'utf16le'), [0, 1, 2, 3]),
  createUnicodeEncoding('UTF-16BE', (text) => Buffer.from(text, 'utf16le').swap16(), [0, 1, 2, 3]),
  // For GBK, Big5 and Shift_JIS, the last two entries in `words` are different byte sequences that decode to the same
  // character.
  { name: 'GBK', encode: latin1, markCounts: [0], words: hex('b6a9b5a5b7fecef1', 'c5e4d6c3', '80', 'a2e3') },
  { name: 'Big5', encode: latin1, markCounts: [0], words: hex('ad71b3e6aa41b0c8', 'b35d', 'a451', 'a2cc') },
  { name: 'Shift_JIS', encode: latin1, markCounts: [0], words: hex('8354815b83728358', '955c', '81e0', '8790') },
  { name: 'Latin-1', encode: latin1, markCounts: [0], words: [latin1('Größe'), latin1('café')] },
];
const LINE_ENDINGS = [['\n'], ['\r\n'], ['\n'], ['\r\n'], ['\r'], ['\n', '\r\n', '\r']];
const COMPRESSION_LAYERS: readonly (readonly ValueLayerName[])[] = [
  [],
  [],
  [],
  ['gzip'],
  ['deflate'],
  ['zstd'],
  ['lz4'],
  ['lz4-java'],
  ['snappy-framed'],
  ['base64', 'gzip'],
];

const pick = <T>(random: Random, items: readonly T[]): T => items[randomIntBelow(random, items.length)] as T;

function compress(bytes: Buffer, name: ValueLayerName): Buffer {
  if (name === 'gzip') return gzipSync(bytes);
  if (name === 'deflate') return deflateSync(bytes);
  return name === 'base64' ? Buffer.from(bytes.toString('base64')) : Buffer.from(encodeValueLayers([name], bytes));
}

/**
 * Creates a random text value whose last line is `port=2181`, with or without a line ending. Consecutive seeds cycle
 * through the encodings.
 */
export function createRandomTextValue(seed: number): TextValueSample {
  const random = createSeededRandom(seed);
  const { name, encode, markCounts, words } = ENCODINGS[seed % ENCODINGS.length] as Encoding;
  const marks = pick(random, markCounts);
  const endings = pick(random, LINE_ENDINGS);
  const layers = pick(random, COMPRESSION_LAYERS);
  const lines = Array.from({ length: 3 + randomIntBelow(random, 4) }, (_, index) => [
    encode(`service.name.${index}=`),
    ...words.slice(0, 1),
    encode(' '),
    pick(random, words),
    encode(endings[index % endings.length] ?? ''),
  ]);
  const end = pick(random, ['', ...endings]);
  const withPort = (port: number): Buffer =>
    Buffer.concat([encode('\ufeff'.repeat(marks)), ...lines.flat(), encode(`port=${port}${end}`)]);
  return {
    title: `seed ${seed}: ${[...layers, name].join(' > ')}, ${marks} marks, ${JSON.stringify(endings)}`,
    stored: layers.reduceRight(compress, withPort(2181)),
    hasUniformLineEndings: endings.length === 1 && endings[0] !== '\r',
    endsWithLineEnding: end !== '',
    expected: withPort(2182),
    decompress(stored) {
      const { bytes, stopped } = decodeValueLayers(stored, { layers });
      if (stopped !== null) throw stopped;
      return Buffer.from(bytes);
    },
  };
}
