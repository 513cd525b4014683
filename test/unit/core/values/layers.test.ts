import { deflateRawSync, deflateSync, gunzipSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { concatBytes, areBytesEqual } from '#core/base/bytes.ts';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import {
  VALUE_LAYER_CODECS,
  VALUE_LAYER_NAMES,
  parseValueLayerNames,
  type ValueLayerName,
} from '#core/values/layers.ts';
import {
  reencodeValueLayers,
  encodeValueLayers,
  findNonReproducibleLayers,
  decodeValueLayers,
} from '#core/values/decode-value.ts';
import { decodeValueAsText } from '#core/values/value-text.ts';
import { createRepetitiveBytes, createClusterStateJson } from '#test/support/sample-values.ts';

const COMPRESSIONS = VALUE_LAYER_NAMES.filter((name) => VALUE_LAYER_CODECS[name].kind === 'packing');
const detectLayerNames = (stored: Uint8Array): ValueLayerName[] =>
  decodeValueLayers(stored).layers.map(({ name }) => name);
const JSON_TEXT = createClusterStateJson(8);

test.each(COMPRESSIONS)('%s round-trips content of any size', { tags: 'slow' }, (name) => {
  const random = createSeededRandom(19);
  for (const size of [
    0,
    1,
    12,
    13,
    255,
    256,
    65_536,
    140_000,
    ...Array.from({ length: 25 }, () => randomIntBelow(random, 5000)),
  ]) {
    const content = createRepetitiveBytes(random, size);
    const { bytes, stopped } = decodeValueLayers(encodeValueLayers([name], content), { layers: [name] });
    expect([stopped, areBytesEqual(bytes, content)], `${size} bytes`).toEqual([null, true]);
  }
});

test.each(COMPRESSIONS)('%s is detected, also inside base64, and decompression stops at the size limit', (name) => {
  expect(detectLayerNames(encodeValueLayers([name], JSON_TEXT))).toEqual([name]);
  expect(decodeValueAsText(encodeValueLayers(['base64', name], JSON_TEXT))).toMatchObject({
    text: JSON_TEXT,
    labels: ['base64', name],
  });
  const large = encodeValueLayers([name], 'a'.repeat(50_001));
  expect(decodeValueLayers(large, { layers: [name], bytesMax: 50_000 }).stopped?.message).toBe(
    `The decoded ${name} data exceeds the limit of 50000 bytes.`,
  );
  expect(decodeValueLayers(large, { layers: [name], bytesMax: 50_001 }).stopped).toBeNull();
});

test.each(VALUE_LAYER_NAMES)('damaged %s still opens, and saves back unchanged', (name) => {
  const random = createSeededRandom(7);
  const intact = encodeValueLayers([name], /int|long/.test(name) ? '7' : createClusterStateJson(60));
  for (let round = 0; round < 60; round++) {
    const stored = intact.slice(0, round % 4 === 0 ? randomIntBelow(random, intact.length) : undefined);
    stored[randomIntBelow(random, round % 2 === 0 ? stored.length : 40)] = random.uint32();
    for (const { opened } of [decodeValueAsText(stored), decodeValueAsText(stored, { layers: [name] })])
      expect(areBytesEqual(reencodeValueLayers(opened, opened.bytes), stored)).toBe(true);
  }
});

test('truncated data, too many layers and a missing dictionary are reported', () => {
  expect(decodeValueLayers(gzipSync(JSON_TEXT).subarray(0, -3)).stopped?.message).toBe(
    'The value is not valid gzip. The data may be corrupt or truncated.',
  );
  expect(decodeValueLayers(encodeValueLayers(new Array<ValueLayerName>(7).fill('gzip'), 'x')).stopped?.fault).toBe(
    'tooDeep',
  );
  expect(
    decodeValueLayers(deflateSync(JSON_TEXT, { dictionary: encodeUtf8('state') }), { layers: ['deflate'] }).stopped
      ?.fault,
  ).toBe('dictionary');
});

test('an edit keeps the gzip header and trailing bytes, and merging two members is reported as inexact', () => {
  const header = '1f8b0808112233440003612e6a736f6e00';
  const named = concatBytes([Uint8Array.fromHex(header), gzipSync(JSON_TEXT).subarray(10), Uint8Array.fromHex('0000')]);
  const changed = reencodeValueLayers(decodeValueLayers(named), 'other');
  expect(changed.toHex()).toMatch(new RegExp(`^${header}.*050000000000$`));
  expect(gunzipSync(changed).toString()).toBe('other');
  const twoMembers = decodeValueAsText(concatBytes([gzipSync('one '), gzipSync('two')]));
  expect([twoMembers.text, findNonReproducibleLayers(twoMembers.opened)]).toEqual(['one two', ['gzip']]);
  expect([deflateSync(JSON_TEXT, { windowBits: 10 }), deflateRawSync(JSON_TEXT)].map(detectLayerNames)).toEqual([
    ['deflate'],
    ['deflate-raw'],
  ]);
});

test('an edit keeps the base64 alphabet, padding, line breaks and final newline', () => {
  const encoders: ((bytes: Buffer) => string)[] = [
    (bytes) => bytes.toString('base64url'),
    (bytes) => `${bytes.toString('base64')}\n`,
    (bytes) => bytes.toString('base64').replace(/.{64}(?!$)/g, '$&\r\n'),
  ];
  const text = `${'what??? '.repeat(30)}1`;
  for (const write of encoders)
    expect(
      Buffer.from(reencodeValueLayers(decodeValueLayers(encodeUtf8(write(Buffer.from(text)))), `${text}2`)).toString(),
    ).toBe(write(Buffer.from(`${text}2`)));
});

test('words, ids, hashes and random bytes are not mistaken for encoded values', { tags: 'slow' }, () => {
  const words = [
    'true',
    'YWJj',
    'enabled=',
    'OrderServiceImpl',
    '/services/orders/instances',
    '1700000000000000',
    'x^2',
    'LZ4Block is a format',
  ];
  expect(words.filter((word) => decodeValueAsText(encodeUtf8(word)).text !== word)).toEqual([]);
  const random = createSeededRandom(3);
  const keys = Array.from({ length: 1000 }, (_, index) =>
    Buffer.from(Array.from({ length: index % 2 === 0 ? 16 : 32 }, () => random.uint32())),
  );
  const stored = keys.flatMap((key) => [key, encodeUtf8(key.toString('hex')), encodeUtf8(key.toString('base64'))]);
  expect(stored.flatMap((value) => decodeValueAsText(value).labels)).toEqual([]);
});

test.each<[ValueLayerName, string[]]>([
  [
    'gbk',
    ['中文', 'name=订单服务', '{"city":"杭州","owner":"张伟"}', '# 超时（毫秒）\ntimeout=30', '{"enabled":"否"}'],
  ],
  ['big5', ['中文', 'name=訂單服務', '{"city":"台北","owner":"陳志明"}', '# 逾時（毫秒）\ntimeout=30']],
  ['shift-jis', ['日本語', 'name=注文サービス', '{"city":"東京"}', '# 表示の設定\ntimeout=30']],
  ['latin-1', ['café', 'name=Größe', 'Ärger=5 µs', 'configuração', '20°C']],
  ['windows-1252', ['price=5 €', 'it’s “fine” here']],
  ['utf-16le', ['订单服务', 'a=1\r\n😀']],
  ['utf-16be', ['订单服务', 'a=1']],
])('short texts in %s are recognised', (name, texts) => {
  expect(texts.map((text) => decodeValueAsText(encodeValueLayers([name], text)))).toMatchObject(
    texts.map((text) => ({ text, labels: [VALUE_LAYER_CODECS[name].label] })),
  );
});

test('a character that an encoding lacks is named in the error, and a character with two codes keeps its original one', () => {
  for (const name of ['gbk', 'big5', 'shift-jis', 'latin-1'] as const)
    expect(() => encodeValueLayers([name], 'a😀')).toThrow(
      `${VALUE_LAYER_CODECS[name].label} cannot encode the character "😀"`,
    );
  for (const code of ['81e0', '8790'])
    expect(
      reencodeValueLayers(decodeValueLayers(Uint8Array.fromHex(code), { layers: ['shift-jis'] }), '≒1').toHex(),
    ).toBe(`${code}31`);
  expect(
    findNonReproducibleLayers(decodeValueLayers(Uint8Array.fromHex('81e08790'), { layers: ['shift-jis'] })),
  ).toEqual([]);
});

test('layer names are parsed in any case and by their common aliases', () => {
  expect(parseValueLayerNames(' Base64, zlib › Shift_JIS')).toEqual(['base64', 'deflate', 'shift-jis']);
  expect(() => parseValueLayerNames('gzip,rar')).toThrow('Unknown layer "rar". Valid layers: gzip, ');
});
