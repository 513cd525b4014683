/** Implements Finite State Entropy coding (RFC 8878, 4.1): the state tables and their serialized descriptions. */

import type { SequentialByteReader, GrowableByteWriter } from '../../byte-streams.ts';
import { assertWellFormed } from '../../value-error.ts';
import { BitWriter, readBitsAt, highestSetBit, type BackwardBitReader } from './bits.ts';

/**
 * A decoder state, which emits `symbol`. To get the index of the next state, read `bits` bits from the stream and add
 * `base`.
 */
export interface FseState {
  readonly index: number;
  readonly symbol: number;
  readonly bits: number;
  readonly base: number;
}

/** A table of decoder states. Its length is a power of two. */
export type FseTable = readonly FseState[];

const MIN_ACCURACY_LOG = 5;
const sumCounts = (normalizedCounts: readonly number[]): number =>
  normalizedCounts.reduce((sum, normalizedCount) => sum + Math.abs(normalizedCount), 0);

/**
 * Builds a decoding table.
 *
 * @param normalizedCounts The number of states for each symbol. -1 means a single state at the end of the table.
 */
export function buildFseTable(normalizedCounts: readonly number[]): FseTable {
  const size = sumCounts(normalizedCounts);
  const symbols = new Array<number>(size).fill(0);
  let end = size;
  for (const [symbol, normalizedCount] of normalizedCounts.entries())
    if (normalizedCount === -1) symbols[--end] = symbol;
  let at = 0;
  for (const [symbol, normalizedCount] of normalizedCounts.entries()) {
    for (let left = normalizedCount; left > 0; left--) {
      symbols[at] = symbol;
      do at = (at + (size >> 1) + (size >> 3) + 3) & (size - 1);
      while (at >= end);
    }
  }
  const next = normalizedCounts.map(Math.abs);
  return symbols.map((symbol, index) => {
    const rank = (next[symbol] as number)++;
    const bits = highestSetBit(size) - highestSetBit(rank);
    return { index, symbol, bits, base: (rank << bits) - size };
  });
}

export const readInitialFseState = (table: FseTable, input: BackwardBitReader): FseState =>
  table[input.read(highestSetBit(table.length))] as FseState;
export const readNextFseState = (table: FseTable, { base, bits }: FseState, input: BackwardBitReader): FseState =>
  table[base + input.read(bits)] as FseState;

/**
 * Returns the bit layout of the next symbol count in a serialized FSE table. `left` is the number of states that no
 * symbol has yet. The count takes `width` bits, or one bit less if its value is below `short`.
 */
function getCountFieldLayout(left: number): { width: number; short: number; half: number } {
  const width = highestSetBit(left + 1) + 1;
  return { width, short: (1 << width) - 2 - left, half: 1 << (width - 1) };
}

/** Reads a table description and builds the table. */
export function readFseTable(input: SequentialByteReader, maxLog: number, symbolCount: number): FseTable {
  let at = 8 * input.at;
  const read = (count: number): number => readBitsAt(input.bytes, (at += count) - count, count);
  const log = read(4) + MIN_ACCURACY_LOG;
  assertWellFormed(log <= maxLog);
  const normalizedCounts: number[] = [];
  for (let left = 1 << log; left > 0;) {
    const { width, short, half } = getCountFieldLayout(left);
    const low = read(width - 1);
    const normalizedCount = (low >= short && read(1) === 1 ? low + half - short : low) - 1;
    normalizedCounts.push(normalizedCount);
    left -= Math.abs(normalizedCount);
    for (let zeros = normalizedCount === 0 ? 3 : 0; zeros === 3 && normalizedCounts.length <= symbolCount;)
      normalizedCounts.push(...[0, 0, 0].slice(0, (zeros = read(2))));
    assertWellFormed(normalizedCounts.length <= symbolCount);
  }
  input.take(Math.ceil(at / 8) - input.at);
  return buildFseTable(normalizedCounts);
}

/**
 * Builds an FSE table for these symbols, and writes its serialized form to `out`. The table has 2^`log` states, which
 * must be more than the number of distinct symbols.
 */
export function writeFseTable(out: GrowableByteWriter, symbols: readonly number[], log: number): FseTable {
  const counts = new Array<number>(symbols.reduce((a, b) => Math.max(a, b), 1) + 1).fill(0);
  for (const symbol of symbols) (counts[symbol] as number)++;
  // Give at least one state to every symbol from 0 to the highest one, even if it is unused. That costs little, and the
  // table description then needs no runs of zero counts.
  const normalizedCounts = counts.map(
    (count) => 1 + Math.floor((count * ((1 << log) - counts.length)) / symbols.length),
  );
  (normalizedCounts[counts.indexOf(Math.max(...counts))] as number) += (1 << log) - sumCounts(normalizedCounts);
  const bits = new BitWriter(out);
  bits.write(log - MIN_ACCURACY_LOG, 4);
  let left = 1 << log;
  for (const normalizedCount of normalizedCounts) {
    const { width, short, half } = getCountFieldLayout(left);
    const value = normalizedCount + 1;
    bits.write(value >= half ? value + short : value, value < short ? width - 1 : width);
    left -= normalizedCount;
  }
  bits.flush();
  return buildFseTable(normalizedCounts);
}

/**
 * Returns the states that a decoder must pass through to emit these symbols. They are computed from the last symbol to
 * the first.
 */
export function computeFseStateSequence(table: FseTable, symbols: readonly number[]): FseState[] {
  const leadingTo: FseState[][] = [];
  for (const state of table)
    (leadingTo[state.symbol] ??= new Array<FseState>(table.length)).fill(
      state,
      state.base,
      state.base + (1 << state.bits),
    );
  let next = 0;
  return symbols
    .toReversed()
    .map((symbol) => {
      const state = leadingTo[symbol]?.[next] as FseState;
      next = state.index;
      return state;
    })
    .reverse();
}
