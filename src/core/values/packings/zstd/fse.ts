/** Implements Finite State Entropy coding (RFC 8878, 4.1): the state tables and their serialized descriptions. */

import type { ByteInput, ByteOutput } from '../../byte-streams.ts';
import { wellFormed } from '../../value-error.ts';
import { BitOutput, bitsAt, highBit, type BitInput } from './bits.ts';

/**
 * A decoder state, which emits `symbol`. The index of the next state is `base` plus a number of `bits` bits from the
 * stream.
 */
export interface FseState {
  readonly index: number;
  readonly symbol: number;
  readonly bits: number;
  readonly base: number;
}

/** A table of decoder states. Its length is a power of two. */
export type FseTable = readonly FseState[];

const LOG_MIN = 5;
const sizeOf = (shares: readonly number[]): number => shares.reduce((sum, share) => sum + Math.abs(share), 0);

/** @param normalizedCounts The number of states for each symbol. -1 means a single state at the end of the table. */
export function fseTable(shares: readonly number[]): FseTable {
  const size = sizeOf(shares);
  const symbols = new Array<number>(size).fill(0);
  let end = size;
  for (const [symbol, share] of shares.entries()) if (share === -1) symbols[--end] = symbol;
  let at = 0;
  for (const [symbol, share] of shares.entries()) {
    for (let left = share; left > 0; left--) {
      symbols[at] = symbol;
      do at = (at + (size >> 1) + (size >> 3) + 3) & (size - 1);
      while (at >= end);
    }
  }
  const next = shares.map(Math.abs);
  return symbols.map((symbol, index) => {
    const rank = (next[symbol] as number)++;
    const bits = highBit(size) - highBit(rank);
    return { index, symbol, bits, base: (rank << bits) - size };
  });
}

export const firstState = (table: FseTable, input: BitInput): FseState =>
  table[input.read(highBit(table.length))] as FseState;
export const nextState = (table: FseTable, { base, bits }: FseState, input: BitInput): FseState =>
  table[base + input.read(bits)] as FseState;

/**
 * With `left` states still unassigned, a count is stored in `width` bits. The `short` smallest values use one bit less.
 */
function shareField(left: number): { width: number; short: number; half: number } {
  const width = highBit(left + 1) + 1;
  return { width, short: (1 << width) - 2 - left, half: 1 << (width - 1) };
}

/** Reads a table description and builds the table. */
export function readFseTable(input: ByteInput, logMax: number, symbolCount: number): FseTable {
  let at = 8 * input.at;
  const read = (count: number): number => bitsAt(input.bytes, (at += count) - count, count);
  const log = read(4) + LOG_MIN;
  wellFormed(log <= logMax);
  const shares: number[] = [];
  for (let left = 1 << log; left > 0;) {
    const { width, short, half } = shareField(left);
    const low = read(width - 1);
    const share = (low >= short && read(1) === 1 ? low + half - short : low) - 1;
    shares.push(share);
    left -= Math.abs(share);
    for (let zeros = share === 0 ? 3 : 0; zeros === 3 && shares.length <= symbolCount;)
      shares.push(...[0, 0, 0].slice(0, (zeros = read(2))));
    wellFormed(shares.length <= symbolCount);
  }
  input.take(Math.ceil(at / 8) - input.at);
  return fseTable(shares);
}

/**
 * Builds a table for these symbols and writes its description. The table must have more states than there are distinct
 * symbols.
 */
export function writeFseTable(out: ByteOutput, symbols: readonly number[], log: number): FseTable {
  const counts = new Array<number>(symbols.reduce((a, b) => Math.max(a, b), 1) + 1).fill(0);
  for (const symbol of symbols) (counts[symbol] as number)++;
  // Give every symbol up to the highest at least one state. That costs little, and avoids encoding runs of zeros.
  const shares = counts.map((count) => 1 + Math.floor((count * ((1 << log) - counts.length)) / symbols.length));
  (shares[counts.indexOf(Math.max(...counts))] as number) += (1 << log) - sizeOf(shares);
  const bits = new BitOutput(out);
  bits.write(log - LOG_MIN, 4);
  let left = 1 << log;
  for (const share of shares) {
    const { width, short, half } = shareField(left);
    const value = share + 1;
    bits.write(value >= half ? value + short : value, value < short ? width - 1 : width);
    left -= share;
  }
  bits.flush();
  return fseTable(shares);
}

/**
 * Returns the states that a decoder must pass through to emit these symbols. They are computed from the last symbol to
 * the first.
 */
export function statesFor(table: FseTable, symbols: readonly number[]): FseState[] {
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
