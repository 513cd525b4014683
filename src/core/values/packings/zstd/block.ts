/**
 * Reads and writes a compressed Zstandard block (RFC 8878, 3.1.1.3). A block has literals and sequences. Each sequence
 * has a literal length, an offset and a match length.
 */

import { concatBytes } from '../../../base/bytes.ts';
import { ByteInput, ByteOutput } from '../../byte-streams.ts';
import { wellFormed } from '../../value-error.ts';
import { findSequences } from '../matches.ts';
import { BitInput, BitOutput, highBit } from './bits.ts';
import {
  firstState,
  fseTable,
  nextState,
  readFseTable,
  statesFor,
  writeFseTable,
  type FseState,
  type FseTable,
} from './fse.ts';
import { readLiterals, writeLiterals, type HuffmanTable } from './literals.ts';

/** The code table for one field of a sequence. Each symbol has a base value, to which its extra bits are added. */
interface Code {
  readonly bases: readonly number[];
  readonly extraBits: readonly number[];
  readonly predefined: FseTable;
  readonly logMax: number;
}

/** The state that a block inherits from the earlier blocks of its frame. */
export interface FrameState {
  huffman: HuffmanTable | null;
  readonly tables: Map<Code, FseTable>;
  /** The three most recent match distances, newest first. */
  distances: readonly [number, number, number];
}

const times = (count: number, value: number): number[] => new Array<number>(count).fill(value);

function codeOf(first: number, extraBits: readonly number[], shares: readonly number[], logMax: number): Code {
  let next = first;
  return {
    bases: extraBits.map((bits) => (next += 2 ** bits) - 2 ** bits),
    extraBits,
    predefined: fseTable(shares),
    logMax,
  };
}

const LITERAL_LENGTH = codeOf(
  0,
  [...times(16, 0), 1, 1, 1, 1, 2, 2, 3, 3, 4, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16],
  [4, 3, ...times(11, 2), 1, 1, 1, ...times(9, 2), 3, 2, ...times(5, 1), ...times(4, -1)],
  9,
);
const MATCH_LENGTH = codeOf(
  3,
  [...times(32, 0), 1, 1, 1, 1, 2, 2, 3, 3, 4, 4, 5, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16],
  [1, 4, 3, ...times(6, 2), ...times(37, 1), ...times(7, -1)],
  9,
);
const OFFSET = codeOf(1, [...times(32, 0).keys()], [...times(6, 1), 2, 2, 2, ...times(15, 1), ...times(5, -1)], 8);

const MODE = { predefined: 0, run: 1, described: 2, asBefore: 3 } as const;
/** Offset values up to this one refer to one of the recent distances. */
const REPEATS = 3;
const LONG_COUNT = 0x7f00;
/** With fewer sequences, describing custom tables costs more than it saves. */
const DESCRIBED_SEQUENCES_MIN = 200;

/** Returns the state before the first block of a frame. */
export const newFrameState = (): FrameState => ({ huffman: null, tables: new Map(), distances: [1, 4, 8] });

function readTable(input: ByteInput, code: Code, mode: number, { tables }: FrameState): FseTable {
  if (mode === MODE.predefined) tables.set(code, code.predefined);
  if (mode === MODE.described) tables.set(code, readFseTable(input, code.logMax, code.bases.length));
  if (mode === MODE.run) {
    const symbol = input.byte();
    wellFormed(symbol < code.bases.length);
    tables.set(code, [{ index: 0, symbol, bits: 0, base: 0 }]);
  }
  const table = tables.get(code);
  wellFormed(table !== undefined);
  return table;
}

function distanceOf(offset: number, literalLength: number, frame: FrameState): number {
  const [latest, second, third] = frame.distances;
  const repeat = offset > REPEATS ? null : offset - (literalLength === 0 ? 0 : 1);
  const distance = repeat === null ? offset - REPEATS : (frame.distances[repeat] ?? latest - 1);
  if (repeat !== 0) frame.distances = [distance, latest, repeat === 1 ? third : second];
  return distance;
}

/** Decompresses a block and appends its content to `out`. */
export function unpackBlock(block: Uint8Array, out: ByteOutput, frame: FrameState): void {
  const input = new ByteInput(block);
  const literals = new ByteInput(readLiterals(input, frame));
  const first = input.byte();
  const count = first < 128 ? first : first < 255 ? ((first - 128) << 8) + input.byte() : input.little(2) + LONG_COUNT;
  if (count > 0) {
    const modes = input.byte();
    const literalTable = readTable(input, LITERAL_LENGTH, modes >> 6, frame);
    const offsetTable = readTable(input, OFFSET, (modes >> 4) & 3, frame);
    const matchTable = readTable(input, MATCH_LENGTH, (modes >> 2) & 3, frame);
    const bits = new BitInput(input.take(input.left));
    const valueOf = (code: Code, { symbol }: FseState): number =>
      (code.bases[symbol] as number) + bits.read(code.extraBits[symbol] as number);
    let literalState = firstState(literalTable, bits);
    let offsetState = firstState(offsetTable, bits);
    let matchState = firstState(matchTable, bits);
    for (let left = count; ; left--) {
      const offset = valueOf(OFFSET, offsetState);
      const matchLength = valueOf(MATCH_LENGTH, matchState);
      const literalLength = valueOf(LITERAL_LENGTH, literalState);
      if (literalLength > 0) out.put(literals.take(literalLength));
      out.repeat(distanceOf(offset, literalLength, frame), matchLength);
      if (left === 1) break;
      literalState = nextState(literalTable, literalState, bits);
      matchState = nextState(matchTable, matchState, bits);
      offsetState = nextState(offsetTable, offsetState, bits);
    }
    wellFormed(bits.left === 0);
  }
  out.put(literals.take(literals.left));
}

/** Writes one of the three fields of every sequence. */
interface Column {
  /** Writes the bits that move a decoder into the FSE state of this sequence. */
  writeState(bits: BitOutput, at: number): void;
  writeExtra(bits: BitOutput, at: number): void;
}

/** @param descriptions Receives the description of a custom table. Null selects the predefined table. */
function columnOf(code: Code, values: readonly number[], descriptions: ByteOutput | null): Column {
  const symbols = values.map((value) => code.bases.findLastIndex((base) => base <= value));
  const table = descriptions === null ? code.predefined : writeFseTable(descriptions, symbols, code.logMax);
  const states = statesFor(table, symbols);
  return {
    writeState(bits, at) {
      const before = states[at - 1] ?? { base: 0, bits: highBit(table.length) };
      bits.write((states[at] as FseState).index - before.base, before.bits);
    },
    writeExtra(bits, at) {
      const symbol = symbols[at] as number;
      bits.write((values[at] as number) - (code.bases[symbol] as number), code.extraBits[symbol] as number);
    },
  };
}

/** Compresses a block without referring to earlier blocks. */
export function packBlock(block: Uint8Array): Uint8Array {
  const { sequences, rest } = findSequences(block, block.length);
  const out = new ByteOutput();
  const count = sequences.length;
  writeLiterals(out, concatBytes([...sequences.map(({ literals }) => literals), rest]));
  if (count < 128) out.byte(count);
  else if (count < LONG_COUNT) out.big(0x8000 + count, 2);
  else out.byte(255).little(count - LONG_COUNT, 2);
  if (count === 0) return out.written();

  const [mode, descriptions] = count < DESCRIBED_SEQUENCES_MIN ? [MODE.predefined, null] : [MODE.described, out];
  out.byte((mode << 6) | (mode << 4) | (mode << 2));
  const offsets = sequences.map(({ distance, literals }, at) =>
    literals.length > 0 && distance === sequences[at - 1]?.distance ? 1 : distance + REPEATS,
  );
  const literal = columnOf(
    LITERAL_LENGTH,
    sequences.map(({ literals }) => literals.length),
    descriptions,
  );
  const offset = columnOf(OFFSET, offsets, descriptions);
  const match = columnOf(
    MATCH_LENGTH,
    sequences.map(({ length }) => length),
    descriptions,
  );
  // The stream is read backwards, so write everything in the reverse order of decompressZstdBlock.
  const bits = new BitOutput(out);
  for (let at = count - 1; at >= 0; at--) {
    for (const column of [literal, match, offset]) column.writeExtra(bits, at);
    for (const column of at === 0 ? [match, offset, literal] : [offset, match, literal]) column.writeState(bits, at);
  }
  bits.close();
  return out.written();
}
