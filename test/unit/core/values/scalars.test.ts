import { expect, test } from 'vitest';
import { extractFilterTexts } from '#core/filter/candidate.ts';
import { decodeValueLayers, encodeValueLayers } from '#core/values/decode-value.ts';
import { decodeValueForTextEditing } from '#core/values/editable-text.ts';
import type { ValueLayerName } from '#core/values/layers.ts';
import { decodeValueAsText } from '#core/values/value-text.ts';

const edit = (hex: string, text: string): string =>
  decodeValueForTextEditing(Uint8Array.fromHex(hex))!.encode(text).toHex();

test.each([
  ['aced0005740009e8aea2eda0bdedb880', 'Java String', '订😀', 'é', 'aced0005740002c3a9'],
  ['aced0005740000', 'Java String', '', 'a\0', 'aced000574000361c080'],
  ['0003616263', 'Java UTF', 'abc', '😀', '0006eda0bdedb880'],
  ['00000007', 'int', '7', '-2147483648\r\n', '80000000'],
  ['fffffffffffffffe', 'long', '-2', '9223372036854775807', '7fffffffffffffff'],
])('%s is detected as %s, and an edit keeps that format', (hex, layers, text, edited, expected) => {
  expect(decodeValueForTextEditing(Uint8Array.fromHex(hex))).toMatchObject({ layers, text });
  expect(edit(hex, edited)).toBe(expected);
});

test('a Java String changes to the long form above 65,535 encoded bytes, and back', () => {
  const longest = '订'.repeat(21_845);
  expect(edit('aced0005740000', longest).slice(0, 14)).toBe('aced000574ffff');
  const long = edit('aced0005740000', `${longest}a`);
  expect(long.slice(0, 26)).toBe('aced00057c0000000000010000');
  expect(edit(long, 'a')).toBe('aced000574000161');
});

test.each([
  ['00000007', '2147483648', 'stored as int, so it must be an integer in the range -2147483648 … 2147483647'],
  ['00000007', '', 'must be an integer'],
  ['00000007', '0x10', 'must be an integer'],
  ['0000000000000007', '1.5', 'must be an integer'],
  ['0000000000000007', '-9223372036854775809', 'must be an integer'],
  ['0003616263', '订'.repeat(21_846), 'Java UTF can hold at most 65535 bytes'],
])('text that does not fit is refused (case %#)', (hex, text, message) => {
  expect(() => edit(hex, text)).toThrow(message);
});

test.each([
  ['two serialized strings', 'aced00057400016174000162'],
  ['a lone surrogate', 'aced0005740003eda0bd'],
  ['a control character', 'aced000574000101'],
  ['two writeUTF strings', '000161000162'],
  ['either an int or a string of two characters', '00026f6e'],
])('%s can be read but not edited', (_name, hex) => {
  expect(decodeValueAsText(Uint8Array.fromHex(hex)).reader).not.toBeNull();
  expect(decodeValueForTextEditing(Uint8Array.fromHex(hex))).toBeNull();
});

test('a length prefix that looks like text is told apart from text that starts with its own length', () => {
  const createJson = (length: number): string => `{"a":"${'x'.repeat(length - 8)}"}`;
  expect(decodeValueAsText(encodeValueLayers(['java-utf'], createJson(0x4141))).labels).toEqual(['Java UTF']);
  expect(decodeValueAsText(encodeValueLayers([], createJson(0x7b22 + 2))).labels).toEqual([]);
});

test('a little-endian integer is read only on request', () => {
  const read = (hex: string, ...layers: ValueLayerName[]) =>
    decodeValueAsText(Uint8Array.fromHex(hex), { layers }).text;
  expect(decodeValueLayers(Uint8Array.fromHex('07000000')).layers).toEqual([]);
  expect([read('07000000', 'int-le'), read('0700000000000000', 'long-le')]).toEqual(['7', '7']);
});

test.each<ValueLayerName[]>([['java-string'], ['base64', 'java-string'], ['gzip', 'java-utf']])(
  'a search sees the JSON inside %s',
  (...layers) => {
    expect(extractFilterTexts(encodeValueLayers(layers, '{"host":"db-7"}')).text).toBe('{"host":"db-7"}');
  },
);
