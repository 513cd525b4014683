import { afterEach, describe, expect, test } from 'vitest';
import { below, seededRandom, type Random } from '../../../src/core/base/random.ts';
import { decodeUtf8, encodeUtf8, useTextRoutines } from '../../../src/core/base/text.ts';
import { nodeTextRoutines } from '../../../src/platform/runtime/node-text.ts';

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
const encoder = new TextEncoder();

afterEach(() => useTextRoutines(null));

/** Generates bytes that are often almost valid UTF-8: lead bytes, continuation bytes, ASCII and range boundaries. */
function nearlyUtf8(random: Random): Uint8Array {
  const pool = [
    0x00, 0x41, 0x7f, 0x80, 0x8f, 0x90, 0x9f, 0xa0, 0xbf, 0xc0, 0xc1, 0xc2, 0xdf, 0xe0, 0xe4, 0xed, 0xef, 0xf0, 0xf1,
    0xf4, 0xf5, 0xff,
  ];
  return Uint8Array.from({ length: below(random, 90) }, () =>
    below(random, 3) === 0 ? below(random, 256) : (pool[below(random, pool.length)] as number),
  );
}

/** Generates text with lone surrogates, surrogate pairs and characters of every UTF-8 length. */
function wildText(random: Random): string {
  const pool = [
    'a',
    'é',
    '节',
    '☃',
    '😀',
    '\ud800',
    '\udc00',
    '\u0000',
    '\ufeff',
    '\u07ff',
    '\u0800',
    '\uffff',
    '\u{10ffff}',
  ];
  return Array.from({ length: below(random, 70) }, () => pool[below(random, pool.length)]).join('');
}

describe.each([
  ['the pure routines', null],
  ["Node's routines", nodeTextRoutines],
])('%s', (_name, routines) => {
  test('decode 20,000 almost valid UTF-8 byte strings like TextDecoder', () => {
    useTextRoutines(routines);
    const random = seededRandom(1);
    for (let i = 0; i < 20_000; i++) {
      const bytes = nearlyUtf8(random);
      const decoded = decodeUtf8(bytes);
      if (decoded !== decoder.decode(bytes))
        expect(decoded, Buffer.from(bytes).toString('hex')).toBe(decoder.decode(bytes));
    }
  });

  test('encode 20,000 strings with lone surrogates like TextEncoder', () => {
    useTextRoutines(routines);
    const random = seededRandom(2);
    for (let i = 0; i < 20_000; i++) {
      const text = wildText(random);
      const mine = encodeUtf8(text);
      const theirs = encoder.encode(text);
      if (Buffer.compare(mine, theirs) !== 0) expect(mine, JSON.stringify(text)).toEqual(theirs);
    }
  });

  test('decode only the requested range and keep a byte order mark', () => {
    useTextRoutines(routines);
    const bytes = encoder.encode(`\ufeff${'x'.repeat(60)}é!`);
    expect(decodeUtf8(bytes)).toBe(`\ufeff${'x'.repeat(60)}é!`);
    expect(decodeUtf8(bytes, 3, 6)).toBe('xxx');
    expect(decodeUtf8(bytes, 3, 3)).toBe('');
    expect(decodeUtf8(bytes, bytes.length - 3)).toBe('é!');
  });
});
