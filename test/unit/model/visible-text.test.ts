import { describe, expect, test } from 'vitest';
import { below, seededRandom } from '../../../src/core/base/random.ts';
import { harmless, oneLine, readVisible, visible } from '../../../src/core/model/visible-text.ts';

describe('escapeForDisplay', () => {
  test.each([
    ['/ab c %2F/名前/שלום/é', '/ab c %2F/名前/שלום/é'],
    ['/\u202egpj.exe', '/\\u202egpj.exe'],
    ['/admin\u200b', '/admin\\u200b'],
    ['/a\u00a0b\u3000c', '/a\\u00a0b\\u3000c'],
    ['\u001b[2Jx\u0007\u009b\n', '\\u001b[2Jx\\u0007\\u009b\\u000a'],
    ['/lock /  two  blanks', '/lock\\u0020/\\u0020 two\\u0020 blanks'],
    ['C:\\users\\u1', 'C:\\users\\u1'],
    ['/\\u202egpj.exe', '/\\u005cu202egpj.exe'],
    ['\u{e0041}\ud83d', '\\udb40\\udc41\\ud83d'],
  ])('escapes %j as %s', (name, shown) => {
    expect(visible(name)).toBe(shown);
    expect(readVisible(shown)).toBe(name);
  });

  test('round-trips random names, and never maps two names to the same text', () => {
    const random = seededRandom(7);
    const parts = [
      '\\',
      'u',
      '\\u',
      '202e',
      '005c',
      '0020',
      '0041',
      ' ',
      '/',
      '\u202e',
      'a',
      '\u0000',
      '\ud83d',
      '\ude00',
      '\u{e0001}',
    ];
    const seen = new Map<string, string>();
    const wrong: string[] = [];
    for (let i = 0; i < 20_000; i++) {
      const name = Array.from({ length: below(random, 8) }, () => parts[below(random, parts.length)]).join('');
      const shown = visible(name);
      if (readVisible(shown) !== name || (seen.get(shown) ?? name) !== name) wrong.push(name);
      seen.set(shown, name);
    }
    expect(wrong).toEqual([]);
  });

  test('is reversed without touching other escape sequences that a user types', () => {
    expect(readVisible('/\\u0041\\u20/\\n')).toBe('/\\u0041\\u20/\\n');
  });
});

describe('an escaped message', () => {
  test('has no terminal controls or bidi overrides, but keeps its line breaks and emoji', () => {
    expect(harmless('a\tb\n\u001b[31mred\r\u009b \u2066x\u2069 👩‍🚀 ❤️')).toBe(
      'a\tb\n\\u001b[31mred\\u000d\\u009b \\u2066x\\u2069 👩‍🚀 ❤️',
    );
    expect(harmless(visible('\u202ea'))).toBe(visible('\u202ea'));
  });

  test('parses to the same value if it is JSON', () => {
    const line = { path: '/\u202e\u0085\u2028', message: 'a\nb' };
    expect(JSON.parse(harmless(JSON.stringify(line)))).toStrictEqual(line);
  });

  test('can be joined into a single line', () => {
    expect(oneLine('a\n  b\r\nc')).toBe('a | b | c');
  });
});
