import { describe, expect, test } from 'vitest';
import { parseCanonicalBase64 } from '#core/base/base64.ts';
import { concatBytes, areBytesEqual } from '#core/base/bytes.ts';
import { Emitter } from '#core/base/emitter.ts';
import { invariant, InvariantError, unreachable } from '#core/base/invariant.ts';
import { randomIntBelow, createSeededRandom, createShuffledCopy } from '#core/base/random.ts';
import { onCancel } from '#core/base/signal.ts';

describe('byte utilities', () => {
  test('parseCanonicalBase64 accepts only the canonical encoding', () => {
    expect(parseCanonicalBase64('AQL/')).toStrictEqual(Uint8Array.of(1, 2, 255));
    expect(parseCanonicalBase64('AQ==')).toStrictEqual(Uint8Array.of(1));
    expect(parseCanonicalBase64('')).toStrictEqual(new Uint8Array(0));
    for (const bad of ['A', 'AA', 'AA=', 'AAE', 'AA==\n', 'AA    AA', 'A-_=', 'AB==', '====', 'AAEC='])
      expect(parseCanonicalBase64(bad), bad).toBeNull();
  });

  test('concatBytes joins arrays, and equalBytes compares content and length', () => {
    expect(concatBytes([new Uint8Array([1]), new Uint8Array(0), new Uint8Array([2, 3])])).toEqual(
      new Uint8Array([1, 2, 3]),
    );
    expect(areBytesEqual(new Uint8Array([1, 2]), new Uint8Array([1, 2]))).toBe(true);
    expect(areBytesEqual(new Uint8Array([1, 2]), new Uint8Array([1, 3]))).toBe(false);
    expect(areBytesEqual(new Uint8Array([1]), new Uint8Array([1, 2]))).toBe(false);
  });
});

describe('seeded random numbers', () => {
  test('the same seed repeats the sequence, and another seed changes it', () => {
    const take = (seed: number): number[] => {
      const random = createSeededRandom(seed);
      return Array.from({ length: 50 }, () => random.uint32());
    };
    expect(take(7)).toEqual(take(7));
    expect(take(7)).not.toEqual(take(8));
    expect(take(7).every((n) => Number.isInteger(n) && n >= 0 && n < 2 ** 32)).toBe(true);
  });

  test('bounded integers stay below the bound and cover every value', () => {
    const random = createSeededRandom(9);
    const seen = new Set(Array.from({ length: 2_000 }, () => randomIntBelow(random, 7)));
    expect([...seen].sort()).toEqual([0, 1, 2, 3, 4, 5, 6]);
    expect(randomIntBelow({ uint32: () => 0xffff_ffff }, 2 ** 32)).toBe(2 ** 32 - 1);
  });

  test('shuffling produces every permutation and does not modify the input', () => {
    const items = ['a', 'b', 'c'];
    const random = createSeededRandom(10);
    const orders = new Set(Array.from({ length: 500 }, () => createShuffledCopy(random, items).join('')));
    expect(items).toEqual(['a', 'b', 'c']);
    expect([...orders].sort()).toEqual(['abc', 'acb', 'bac', 'bca', 'cab', 'cba']);
  });
});

describe('Emitter', () => {
  test('calls listeners in order, once per registration, skipping removed ones and those added during the emit', () => {
    const emitter = new Emitter<number>();
    const seen: string[] = [];
    const listener = (n: number): void => void seen.push(`a${n}`);
    const unsubscribe = emitter.on(listener);
    emitter.on(listener);
    emitter.on((n) => {
      if (n === 1) emitter.on((m) => void seen.push(`late${m}`));
    });
    emitter.emit(1);
    unsubscribe();
    unsubscribe();
    emitter.emit(2);
    expect(seen).toEqual(['a1', 'a1', 'a2', 'late2']);
    emitter.clear();
    expect(emitter.size).toBe(0);
  });
});

test('onCancel calls back once on abort, immediately if already aborted, and never after unsubscribing', () => {
  const calls: string[] = [];
  const control = new AbortController();
  onCancel(control.signal, () => calls.push('kept'));
  onCancel(control.signal, () => calls.push('undone'))();
  onCancel(undefined, () => calls.push('none'))();
  control.abort();
  onCancel(control.signal, () => calls.push('late'));
  expect(calls).toEqual(['kept', 'late']);
});

test('invariant and unreachable throw errors that describe the violation', () => {
  invariant(true, 'fine');
  expect(() => invariant(false, 'two and 3')).toThrow(new InvariantError('two and 3'));
  expect(() => unreachable('odd' as never, 'phase')).toThrow('unreachable: phase: odd');
});
