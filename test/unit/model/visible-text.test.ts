import { describe, expect, test } from 'vitest';
import { below, seededRandom } from '../../../src/core/base/random.ts';
import { harmless, oneLine, readVisible, visible } from '../../../src/core/model/visible-text.ts';

describe('a name as it is shown', () => {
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
  ])('%j is %s', (name, shown) => {
    expect(visible(name)).toBe(shown);
    expect(readVisible(shown)).toBe(name);
  });

  test('is read back to the letter, and no two look the same', () => {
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

  test('other numbers that people type stay as they are', () => {
    expect(readVisible('/\\u0041\\u20/\\n')).toBe('/\\u0041\\u20/\\n');
  });
});

describe('a message', () => {
  test('steers no terminal, and turns no words; its lines and pictures stay', () => {
    expect(harmless('a\tb\n\u001b[31mred\r\u009b \u2066x\u2069 👩‍🚀 ❤️')).toBe(
      'a\tb\n\\u001b[31mred\\u000d\\u009b \\u2066x\\u2069 👩‍🚀 ❤️',
    );
    expect(harmless(visible('\u202ea'))).toBe(visible('\u202ea'));
  });

  test('of JSON means the same', () => {
    const line = { path: '/\u202e\u0085\u2028', message: 'a\nb' };
    expect(JSON.parse(harmless(JSON.stringify(line)))).toStrictEqual(line);
  });

  test('among lines of ours has one line', () => {
    expect(oneLine('a\n  b\r\nc')).toBe('a | b | c');
  });
});
