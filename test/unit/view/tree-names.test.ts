import { describe, expect, test } from 'vitest';
import { atOnce, betweenFrames } from '../../../src/app/view/base/steps.ts';
import { compareNames, findName, NATURAL, type NameOrder } from '../../../src/app/view/base/tree/name-order.ts';
import { NamesError, nameStarts, PackedNames } from '../../../src/app/view/base/tree/names.ts';
import { sortVector } from '../../../src/app/view/base/tree/sort-names.ts';

const parseNames = (raw: Uint8Array): string[] => [...new PackedNames(raw, atOnce(nameStarts(raw)))];
const sortNames = (names: readonly string[], order: NameOrder): string[] => [
  ...atOnce(sortVector(vectorOf(names), order)),
];

/** A jute vector of names, written plainly. */
function vectorOf(names: readonly string[]): Uint8Array {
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

/** A small generator of numbers, the same in every run. */
function chance(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

describe('names of a listing', () => {
  test.each([[[]], [['a']], [['zookeeper', 'config', 'n-0000000001']], [['', 'ünï', '节点', '😀', 'a'.repeat(300)]]])(
    'are read as they were written: %j',
    (names) => {
      expect(parseNames(vectorOf(names))).toEqual(names);
    },
  );

  test('are read from the middle of a larger buffer', () => {
    const vector = vectorOf(['one', 'zwölf']);
    const larger = new Uint8Array(vector.length + 7);
    larger.set(vector, 3);
    expect(parseNames(larger.subarray(3, 3 + vector.length))).toEqual(['one', 'zwölf']);
  });

  test('a null vector has none', () => {
    expect(parseNames(Uint8Array.of(255, 255, 255, 255))).toEqual([]);
  });

  test('cut anywhere, or with bytes left over, they are refused', () => {
    const vector = vectorOf(['ab', 'c', '节点']);
    for (let length = 0; length < vector.length; length++) {
      expect(() => parseNames(vector.subarray(0, length)), `${length} bytes`).toThrow(NamesError);
    }
    expect(() => parseNames(Uint8Array.of(...vector, 0))).toThrow(NamesError);
    expect(() => parseNames(Uint8Array.of(127, 255, 255, 255))).toThrow(NamesError);
  });
});

const BY_UNIT: NameOrder = { ...NATURAL, by: 'codeUnit' };
const ORDERS: readonly NameOrder[] = [NATURAL, BY_UNIT].flatMap((order) => [
  order,
  { ...order, ignoreCase: true },
  { ...order, ignoreCase: true, descending: true },
]);

describe('the order of siblings', () => {
  test('natural: by the text, then by the number at the end', () => {
    expect(sortNames(['n-10', 'n-9', 'n', 'a10', 'n-', 'a9b', 'b', 'n-09', 'n-009'], NATURAL)).toEqual([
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

  test('natural: sequential nodes in the order in which they were made, behind the others', () => {
    const made = ['_c_9f-read-0000000001', 'write-0000000002', '_c_0a-read-0000000010', 'b-0000000010'];
    expect(sortNames([...made].reverse().concat('z', 'time-16000000000'), NATURAL)).toEqual([
      'time-16000000000',
      'z',
      ...made,
    ]);
  });

  test('without regard to capitals, and from the end', () => {
    const names = ['b', 'C', 'a', 'B', 'n-10', 'N-9'];
    expect(sortNames(names, { ...NATURAL, ignoreCase: true })).toEqual(['a', 'B', 'b', 'C', 'N-9', 'n-10']);
    expect(sortNames(names, { ...NATURAL, descending: true })).toEqual(['n-10', 'b', 'a', 'N-9', 'C', 'B']);
  });

  test('by code unit: as plain text', () => {
    expect(sortNames(['n-10', 'n-9', 'N', '节', 'n'], BY_UNIT)).toEqual(['N', 'n', 'n-10', 'n-9', '节']);
  });

  test.each(ORDERS)('%j: the fast sort agrees with comparing one by one', (order) => {
    const pick = chance(ORDERS.indexOf(order));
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
    '%j: so it does where bytes and code units stand in different orders, and small letters have other lengths',
    (order) => {
      const pick = chance(ORDERS.indexOf(order));
      const parts = [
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
            Array.from({ length: pick(6) }, () => parts[pick(parts.length)]).join(''),
          ),
        ),
      ];
      expect(sortNames(names, order)).toEqual(names.toSorted((a, b) => compareNames(a, b, order)));
    },
  );

  test.each(['n-7', 'n-007', 'n-', 'n', 'm-99', 'n-0000000001', 'n-0000000000000001'])(
    '%s stands right among names that differ by their number alone',
    (odd) => {
      const names = [...Array.from({ length: 40 }, (_, i) => `n-${String((i * 7) % 40).padStart(2, '0')}`), odd];
      for (const given of [names, names.toReversed()])
        expect(sortNames(given, NATURAL)).toEqual(names.toSorted((a, b) => compareNames(a, b, NATURAL)));
    },
  );

  test('a wide node is sorted in many steps', async () => {
    const count = 70_000;
    const nameOf = (n: number): string => `${n < count - 9 ? 'n' : 'ü'}-${n}`;
    const vector = vectorOf(Array.from({ length: count }, (_, i) => nameOf((i * 7_919) % count)));
    expect([...sortVector(vector, NATURAL)].length).toBeGreaterThan(20);
    const sorted = [...(await betweenFrames(sortVector(vector, NATURAL)))];
    expect([sorted.length, sorted.findIndex((name, at) => name !== nameOf(at))]).toEqual([count, -1]);
  });

  test('numbers beyond what a double holds still have one order', () => {
    const names = [
      'x99999999999999999999',
      'x00000000000000000001',
      'x99999999999999999998',
      'x999999999999999',
      'x999999999999998',
    ];
    const sorted = sortNames(names, NATURAL);
    expect(sorted).toEqual([...names].sort((a, b) => compareNames(a, b, NATURAL)));
    expect(new Set(sorted)).toEqual(new Set(names));
  });

  test.each(ORDERS)('%j: every name is found where it stands, and no other', (order) => {
    const sorted = sortNames(
      Array.from({ length: 500 }, (_, i) => `n-${(i * 7919) % 1_000}`),
      order,
    );
    sorted.forEach((name, at) => expect(findName(sorted, name, order)).toBe(at));
    expect(findName(sorted, 'n-1001', order)).toBe(-1);
    expect(findName([], 'x', order)).toBe(-1);
  });
});
