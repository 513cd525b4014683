import { describe, expect, test } from 'vitest';
import { runSlicedTaskWithoutPausing, runTimeSlicedTask } from '#app/shared/view/base/time-slicing.ts';
import {
  compareNames,
  findNameIndex,
  NATURAL_NAME_ORDER,
  type NameSortOrder,
} from '#app/shared/view/names/name-order.ts';
import { NamesError, readChildNameOffsets, PackedChildNames } from '#app/shared/view/names/child-names.ts';
import { sortJuteNameVector } from '#app/shared/view/names/sort-names.ts';

const parseNames = (raw: Uint8Array): string[] => [
  ...new PackedChildNames(raw, runSlicedTaskWithoutPausing(readChildNameOffsets(raw))),
];
const sortNames = (names: readonly string[], order: NameSortOrder): string[] => [
  ...runSlicedTaskWithoutPausing(sortJuteNameVector(encodeVector(names), order)),
];

/** Encodes names as a Jute vector, independently of the code under test. */
function encodeVector(names: readonly string[]): Uint8Array {
  const encoded = names.map((name) => new TextEncoder().encode(name));
  const out = new Uint8Array(4 + encoded.reduce((sum, { length }) => sum + 4 + length, 0));
  const view = new DataView(out.buffer);
  view.setInt32(0, names.length);
  let at = 4;
  for (const bytes of encoded) {
    view.setInt32(at, bytes.length);
    out.set(bytes, at + 4);
    at += 4 + bytes.length;
  }
  return out;
}

/** Creates a seeded random number generator. */
function createRandom(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

describe('the child names of a listing', () => {
  test.each([[[]], [['a']], [['zookeeper', 'config', 'n-0000000001']], [['', 'ünï', '节点', '😀', 'a'.repeat(300)]]])(
    'are decoded as they were encoded: %j',
    (names) => {
      expect(parseNames(encodeVector(names))).toEqual(names);
    },
  );

  test('are decoded from the middle of a larger buffer', () => {
    const vector = encodeVector(['one', 'zwölf']);
    const larger = new Uint8Array(vector.length + 7);
    larger.set(vector, 3);
    expect(parseNames(larger.subarray(3, 3 + vector.length))).toEqual(['one', 'zwölf']);
  });

  test('are empty for a null vector', () => {
    expect(parseNames(Uint8Array.of(255, 255, 255, 255))).toEqual([]);
  });

  test('are rejected if the vector is truncated or has trailing bytes', () => {
    const vector = encodeVector(['ab', 'c', '节点']);
    for (let length = 0; length < vector.length; length++) {
      expect(() => parseNames(vector.subarray(0, length)), `${length} bytes`).toThrow(NamesError);
    }
    expect(() => parseNames(Uint8Array.of(...vector, 0))).toThrow(NamesError);
    expect(() => parseNames(Uint8Array.of(127, 255, 255, 255))).toThrow(NamesError);
  });
});

const BY_UNIT: NameSortOrder = { ...NATURAL_NAME_ORDER, by: 'codeUnit' };
const ORDERS: readonly NameSortOrder[] = [NATURAL_NAME_ORDER, BY_UNIT].flatMap((order) => [
  order,
  { ...order, ignoreCase: true },
  { ...order, ignoreCase: true, descending: true },
]);

describe('sorting siblings', () => {
  test('in natural order compares the text, then the trailing number', () => {
    expect(sortNames(['n-10', 'n-9', 'n', 'a10', 'n-', 'a9b', 'b', 'n-09', 'n-009'], NATURAL_NAME_ORDER)).toEqual([
      'a10',
      'a9b',
      'b',
      'n',
      'n-',
      'n-009',
      'n-09',
      'n-9',
      'n-10',
    ]);
  });

  test('in natural order puts sequential znodes last, in creation order', () => {
    const sequential = ['_c_9f-read-0000000001', 'write-0000000002', '_c_0a-read-0000000010', 'b-0000000010'];
    expect(sortNames([...sequential].reverse().concat('z', 'time-16000000000'), NATURAL_NAME_ORDER)).toEqual([
      'time-16000000000',
      'z',
      ...sequential,
    ]);
  });

  test('can ignore case and can be descending', () => {
    const names = ['b', 'C', 'a', 'B', 'n-10', 'N-9'];
    expect(sortNames(names, { ...NATURAL_NAME_ORDER, ignoreCase: true })).toEqual(['a', 'B', 'b', 'C', 'N-9', 'n-10']);
    expect(sortNames(names, { ...NATURAL_NAME_ORDER, descending: true })).toEqual(['n-10', 'b', 'a', 'N-9', 'C', 'B']);
  });

  test('by code unit compares names as plain text', () => {
    expect(sortNames(['n-10', 'n-9', 'N', '节', 'n'], BY_UNIT)).toEqual(['N', 'n', 'n-10', 'n-9', '节']);
  });

  test.each(ORDERS)('with %j gives the same result as the comparison function', (order) => {
    const pick = createRandom(ORDERS.indexOf(order));
    const texts = ['', 'n-', 'lock-', 'Lock-', 'LOCK-', 'a', 'x1y', '9', 'ü'];
    const names = new Set<string>();
    for (let i = 0; i < 3_000; i++) {
      const digits = pick(4) === 0 ? '' : String(pick(10 ** (1 + pick(9)))).padStart(1 + pick(20), '0');
      names.add((texts[pick(texts.length)] as string) + digits);
    }
    const shuffled = [...names];
    expect(sortNames(shuffled, order)).toEqual([...shuffled].sort((a, b) => compareNames(a, b, order)));
  });

  test.each(ORDERS)(
    'with %j is also correct where UTF-8 and UTF-16 order differ or lowercasing changes the length',
    (order) => {
      const pick = createRandom(ORDERS.indexOf(order));
      const fragments = [
        'a',
        'A',
        'k',
        '\u212a',
        'İ',
        'i',
        'Σ',
        'ς',
        'Ü',
        'ü',
        '节',
        '\ufeff',
        '\uff21',
        '😀',
        '\0',
        '-',
        '0',
        '7',
        '000000001',
        'same-for-long-',
      ];
      const names = [
        ...new Set(
          Array.from({ length: 3_000 }, () =>
            Array.from({ length: pick(6) }, () => fragments[pick(fragments.length)]).join(''),
          ),
        ),
      ];
      expect(sortNames(names, order)).toEqual(names.toSorted((a, b) => compareNames(a, b, order)));
    },
  );

  test.each([
    'n-7',
    'n-007',
    'n-',
    'n',
    'm-99',
    'n-0000000001',
    'n-0000000000000001',
    'n-40',
    'n-150',
    'n-9999',
    'n-1x',
  ])('places %s correctly among names that differ only in their number', (extraName) => {
    const names = [...Array.from({ length: 40 }, (_, i) => `n-${String((i * 7) % 40).padStart(2, '0')}`), extraName];
    for (const input of [names, names.toReversed()])
      expect(sortNames(input, NATURAL_NAME_ORDER)).toEqual(
        names.toSorted((a, b) => compareNames(a, b, NATURAL_NAME_ORDER)),
      );
  });

  test('handles a common prefix that ends in a digit', () => {
    const names = ['x1000000000000002', 'x1000000000000001', 'x13', 'x1000000000000000'];
    expect(sortNames(names, NATURAL_NAME_ORDER)).toEqual(
      names.toSorted((a, b) => compareNames(a, b, NATURAL_NAME_ORDER)),
    );
  });

  test('sorts 10,000 sequential znodes with gaps in a single step', () => {
    const nameOf = (n: number): string => `item-${String(5_000_000_000 + Math.floor(1.5 * n))}`;
    const vector = encodeVector(Array.from({ length: 10_000 }, (_, i) => nameOf((i * 7_919) % 10_000)));
    const { done, value } = sortJuteNameVector(vector, NATURAL_NAME_ORDER).next();
    expect(done).toBe(true);
    expect([...(value ?? [])].findIndex((name, at) => name !== nameOf(at))).toBe(-1);
  });

  test('splits a large listing into many steps', async () => {
    const count = 70_000;
    const nameOf = (n: number): string => `${n < count - 9 ? 'n' : 'ü'}-${n}`;
    const vector = encodeVector(Array.from({ length: count }, (_, i) => nameOf((i * 7_919) % count)));
    expect([...sortJuteNameVector(vector, NATURAL_NAME_ORDER)].length).toBeGreaterThan(20);
    const sorted = [...(await runTimeSlicedTask(sortJuteNameVector(vector, NATURAL_NAME_ORDER)))];
    expect([sorted.length, sorted.findIndex((name, at) => name !== nameOf(at))]).toEqual([count, -1]);
  });

  test('is consistent for numbers beyond the precision of a double', () => {
    const names = [
      'x99999999999999999999',
      'x00000000000000000001',
      'x99999999999999999998',
      'x999999999999999',
      'x999999999999998',
    ];
    const sorted = sortNames(names, NATURAL_NAME_ORDER);
    expect(sorted).toEqual([...names].sort((a, b) => compareNames(a, b, NATURAL_NAME_ORDER)));
    expect(new Set(sorted)).toEqual(new Set(names));
  });

  test.each(ORDERS)('with %j lets the search find every name at its index, and no missing name', (order) => {
    const sorted = sortNames(
      Array.from({ length: 500 }, (_, i) => `n-${(i * 7919) % 1_000}`),
      order,
    );
    sorted.forEach((name, at) => expect(findNameIndex(sorted, name, order)).toBe(at));
    expect(findNameIndex(sorted, 'n-1001', order)).toBe(-1);
    expect(findNameIndex([], 'x', order)).toBe(-1);
  });
});
