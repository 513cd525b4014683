/**
 * Reads and writes the literals section of a Zstandard block (RFC 8878, 3.1.1.3.1), including its Huffman coding (4.2).
 */

import { SequentialByteReader, GrowableByteWriter, splitIntoChunks } from '../../byte-streams.ts';
import { assertWellFormed } from '../../value-error.ts';
import { BackwardBitReader, BitWriter, highestSetBit } from './bits.ts';
import { readInitialFseState, readNextFseState, readFseTable } from './fse.ts';

/**
 * A decoding table, indexed by the next bits of the stream. Each entry has the symbol in its low byte and the code
 * length in its high byte.
 */
export type HuffmanTable = Uint16Array;

const TYPE = { raw: 0, run: 1, coded: 2, codedAsBefore: 3 } as const;
const MAX_CODE_BITS = 11;
/**
 * The maximum number of Huffman weights that zstd can store without FSE (finite state entropy) compression. 128 weights
 * are enough for ASCII text.
 */
const MAX_DIRECT_WEIGHTS = 128;
const MIN_HUFFMAN_BYTES = 256;

function readWeights(input: SequentialByteReader): number[] {
  const header = input.byte();
  if (header >= 128)
    return [...input.take((header - 126) >> 1)].flatMap((byte) => [byte >> 4, byte & 15]).slice(0, header - 127);
  const coded = new SequentialByteReader(input.take(header));
  const table = readFseTable(coded, 6, MAX_CODE_BITS + 2);
  const bits = new BackwardBitReader(coded.take(coded.remaining));
  const weights: number[] = [];
  // The weights are decoded by two FSE (finite state entropy) states, which take turns until no bits are left.
  let state = readInitialFseState(table, bits);
  let other = readInitialFseState(table, bits);
  while (bits.left >= 0) {
    assertWellFormed(weights.push(state.symbol) < 255);
    [state, other] = [other, readNextFseState(table, state, bits)];
  }
  return [...weights, state.symbol];
}

/**
 * Builds a Huffman decoding table.
 *
 * @param weights The weights of all symbols except the last. The last weight is implied, because the total must be a
 *   power of two.
 */
function buildHuffmanTable(weights: readonly number[]): HuffmanTable {
  const sum = weights.reduce((total, weight) => total + ((1 << weight) >> 1), 0);
  const log = highestSetBit(sum) + 1;
  const missing = (1 << log) - sum;
  assertWellFormed(sum > 0 && log <= MAX_CODE_BITS && (missing & (missing - 1)) === 0);
  const table = new Uint16Array(1 << log);
  let at = 0;
  for (const [byte, weight] of [...[...weights, highestSetBit(missing) + 1].entries()].sort((a, b) => a[1] - b[1])) {
    table.fill(byte | ((log + 1 - weight) << 8), at, (at += (1 << weight) >> 1));
  }
  return table;
}

function decodeStream(stream: Uint8Array, table: HuffmanTable, into: Uint8Array): void {
  const bits = new BackwardBitReader(stream);
  const log = highestSetBit(table.length);
  for (let at = 0; at < into.length; at++) {
    const entry = table[bits.peek(log)] as number;
    into[at] = entry;
    bits.left -= entry >> 8;
  }
  assertWellFormed(bits.left === 0);
}

/**
 * Reads the literals section of a block.
 *
 * @param frame Stores the Huffman table, which the next block may reuse.
 */
export function readZstdLiterals(input: SequentialByteReader, frame: { huffman: HuffmanTable | null }): Uint8Array {
  const first = input.byte();
  const type = first & 3;
  const format = (first >> 2) & 3;
  if (type === TYPE.raw || type === TYPE.run) {
    const size = format % 2 === 0 ? first >> 3 : (first >> 4) + 16 * input.readUintLE(format === 1 ? 1 : 2);
    return type === TYPE.raw ? input.take(size) : new Uint8Array(size).fill(input.byte());
  }

  const sizeBytes = Math.max(2, format + 1);
  const sizes = (first >> 4) + 16 * input.readUintLE(sizeBytes);
  const split = 1 << (4 * sizeBytes + 2);
  const literals = new Uint8Array(sizes % split);
  const coded = new SequentialByteReader(input.take(Math.floor(sizes / split)));

  if (type === TYPE.coded) frame.huffman = buildHuffmanTable(readWeights(coded));
  assertWellFormed(frame.huffman !== null);

  const lengths = format === 0 ? [] : [coded.readUintLE(2), coded.readUintLE(2), coded.readUintLE(2)];
  const each = Math.ceil(literals.length / (lengths.length + 1));
  for (let at = 0; at <= lengths.length; at++)
    decodeStream(
      coded.take(lengths[at] ?? coded.remaining),
      frame.huffman,
      literals.subarray(at * each, (at + 1) * each),
    );
  return literals;
}

/**
 * Computes the Huffman weight of each byte value from its count. If the longest code exceeds MAX_CODE_BITS, divides the
 * counts by four and tries again.
 */
function computeWeights(counts: readonly number[]): number[] {
  const lengths = counts.map(() => 0);
  const trees = counts.flatMap((count, byte) => (count === 0 ? [] : [{ count, bytes: [byte] }]));
  while (trees.length > 1) {
    const joined = trees
      .sort((a, b) => b.count - a.count)
      .splice(-2)
      .reduce((a, b) => ({ count: a.count + b.count, bytes: [...a.bytes, ...b.bytes] }));
    for (const byte of joined.bytes) (lengths[byte] as number)++;
    trees.push(joined);
  }
  const longest = Math.max(...lengths);
  return longest > MAX_CODE_BITS
    ? computeWeights(counts.map((count) => Math.ceil(count / 4)))
    : lengths.map((length) => (length === 0 ? 0 : longest + 1 - length));
}

/**
 * Encodes literals as Huffman weights and four streams. Returns null if they contain non-ASCII bytes, or only one
 * distinct byte.
 */
function huffmanEncode(literals: Uint8Array): Uint8Array | null {
  const counts = new Array<number>(256).fill(0);
  for (const byte of literals) (counts[byte] as number)++;
  const last = counts.findLastIndex((count) => count > 0);
  if (last > MAX_DIRECT_WEIGHTS || counts[last] === literals.length) return null;

  const weights = computeWeights(counts).slice(0, last);
  const table = buildHuffmanTable(weights);
  const tableIndexes = new Uint16Array(256);
  for (const [tableIndex, entry] of table.entries()) tableIndexes[entry & 0xff] = tableIndex;

  const streams = Array.from(splitIntoChunks(literals, Math.ceil(literals.length / 4)), (piece) => {
    const stream = new GrowableByteWriter();
    const bits = new BitWriter(stream);
    for (const byte of piece.toReversed()) {
      const tableIndex = tableIndexes[byte] as number;
      const length = (table[tableIndex] as number) >> 8;
      bits.write(tableIndex >> (highestSetBit(table.length) - length), length);
    }
    bits.close();
    return stream.written();
  });

  const out = new GrowableByteWriter().byte(127 + last);
  for (let at = 0; at < last; at += 2) out.byte(((weights[at] ?? 0) << 4) | (weights[at + 1] ?? 0));
  for (const { length } of streams.slice(0, 3)) out.writeUintLE(length, 2);
  for (const stream of streams) out.put(stream);
  return out.written();
}

/**
 * Writes the literals of a zstd block. They are Huffman-coded if that makes them shorter, and uncompressed otherwise.
 * The header always has the longest format.
 */
export function writeZstdLiterals(out: GrowableByteWriter, literals: Uint8Array): void {
  const coded = literals.length < MIN_HUFFMAN_BYTES ? null : huffmanEncode(literals);
  const header = (3 << 2) + (literals.length << 4);
  if (coded === null || coded.length >= literals.length) out.writeUintLE(TYPE.raw + header, 3).put(literals);
  else out.writeUintLE(TYPE.coded + header + coded.length * 2 ** 22, 5).put(coded);
}
