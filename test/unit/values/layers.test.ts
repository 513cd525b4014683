import { deflateRawSync, deflateSync, gunzipSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { concatBytes, equalBytes, fromHex, toHex } from '../../../src/core/base/bytes.ts';
import { below, seededRandom } from '../../../src/core/base/random.ts';
import { utf8Bytes } from '../../../src/core/values/charsets/unicode.ts';
import { LAYERS, LAYER_NAMES, parseLayerNames, type LayerName } from '../../../src/core/values/layers.ts';
import { closeValue, encodeValue, inexactLayers, openValue } from '../../../src/core/values/open-value.ts';
import { valueText } from '../../../src/core/values/value-text.ts';
import { repetitiveBytes, stateJson } from '../../support/sample-values.ts';

const PACKINGS = LAYER_NAMES.filter((name) => LAYERS[name].kind === 'packing');
const namesOf = (stored: Uint8Array): LayerName[] => openValue(stored).layers.map(({ name }) => name);
const JSON_TEXT = stateJson(8);

test.each(PACKINGS)('%s gives back what it was given, at any size', (name) => {
  const random = seededRandom(19);
  for (const size of [
    0,
    1,
    12,
    13,
    255,
    256,
    65_536,
    140_000,
    ...Array.from({ length: 25 }, () => below(random, 5000)),
  ]) {
    const content = repetitiveBytes(random, size);
    const { bytes, stopped } = openValue(encodeValue([name], content), { layers: [name] });
    expect([stopped, equalBytes(bytes, content)], `${size} bytes`).toEqual([null, true]);
  }
});

test.each(PACKINGS)('%s is recognised, also within base64, and stops at the limit', (name) => {
  expect(namesOf(encodeValue([name], JSON_TEXT))).toEqual([name]);
  expect(valueText(encodeValue(['base64', name], JSON_TEXT))).toMatchObject({
    text: JSON_TEXT,
    labels: ['base64', name],
  });
  const large = encodeValue([name], 'a'.repeat(50_001));
  expect(openValue(large, { layers: [name], bytesMax: 50_000 }).stopped?.message).toBe(
    `Taking off ${name} gives more than 50000 bytes, which is the limit.`,
  );
  expect(openValue(large, { layers: [name], bytesMax: 50_001 }).stopped).toBeNull();
});

test.each(LAYER_NAMES)('damaged %s opens as something, and goes back untouched', (name) => {
  const random = seededRandom(7);
  const whole = encodeValue([name], stateJson(60));
  for (let round = 0; round < 60; round++) {
    const stored = whole.slice(0, round % 4 === 0 ? below(random, whole.length) : undefined);
    stored[below(random, round % 2 === 0 ? stored.length : 40)] = random.uint32();
    for (const { opened } of [valueText(stored), valueText(stored, { layers: [name] })])
      expect(equalBytes(closeValue(opened, opened.bytes), stored)).toBe(true);
  }
});

test('what is cut short or nested too deep says so', () => {
  expect(openValue(gzipSync(JSON_TEXT).subarray(0, -3)).stopped?.message).toBe(
    'The value is no gzip, or it is damaged or cut short.',
  );
  expect(openValue(encodeValue(new Array<LayerName>(7).fill('gzip'), 'x')).stopped?.fault).toBe('tooDeep');
  expect(
    openValue(deflateSync(JSON_TEXT, { dictionary: utf8Bytes('state') }), { layers: ['deflate'] }).stopped?.fault,
  ).toBe('dictionary');
});

test('gzip keeps its header and what stands behind it; two members become one, which is said', () => {
  const header = '1f8b0808112233440003612e6a736f6e00';
  const named = concatBytes([fromHex(header), gzipSync(JSON_TEXT).subarray(10), fromHex('0000')]);
  const changed = closeValue(openValue(named), 'other');
  expect(toHex(changed)).toMatch(new RegExp(`^${header}.*050000000000$`));
  expect(gunzipSync(changed).toString()).toBe('other');
  const twice = valueText(concatBytes([gzipSync('one '), gzipSync('two')]));
  expect([twice.text, inexactLayers(twice.opened)]).toEqual(['one two', ['gzip']]);
  expect([deflateSync(JSON_TEXT, { windowBits: 10 }), deflateRawSync(JSON_TEXT)].map(namesOf)).toEqual([
    ['deflate'],
    ['deflate-raw'],
  ]);
});

test('base64 keeps its alphabet, padding, lines and end', () => {
  const manners: ((bytes: Buffer) => string)[] = [
    (bytes) => bytes.toString('base64url'),
    (bytes) => `${bytes.toString('base64')}\n`,
    (bytes) => bytes.toString('base64').replace(/.{64}(?!$)/g, '$&\r\n'),
  ];
  const text = `${'what??? '.repeat(30)}1`;
  for (const write of manners)
    expect(Buffer.from(closeValue(openValue(utf8Bytes(write(Buffer.from(text)))), `${text}2`)).toString()).toBe(
      write(Buffer.from(`${text}2`)),
    );
});

test('words, ids, hashes and chance are not taken for something else', () => {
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
  expect(words.filter((word) => valueText(utf8Bytes(word)).text !== word)).toEqual([]);
  const random = seededRandom(3);
  const keys = Array.from({ length: 1000 }, (_, at) =>
    Buffer.from(Array.from({ length: at % 2 === 0 ? 16 : 32 }, () => random.uint32())),
  );
  const stored = keys.flatMap((key) => [key, utf8Bytes(key.toString('hex')), utf8Bytes(key.toString('base64'))]);
  expect(stored.flatMap((value) => valueText(value).labels)).toEqual([]);
});

test.each<[LayerName, string[]]>([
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
  expect(texts.map((text) => valueText(encodeValue([name], text)))).toMatchObject(
    texts.map((text) => ({ text, labels: [LAYERS[name].label] })),
  );
});

test('a character that an encoding lacks is refused by name, and one with two codes keeps its own', () => {
  for (const name of ['gbk', 'big5', 'shift-jis', 'latin-1'] as const)
    expect(() => encodeValue([name], 'a😀')).toThrow(`${LAYERS[name].label} has no character "😀"`);
  for (const code of ['81e0', '8790'])
    expect(toHex(closeValue(openValue(fromHex(code), { layers: ['shift-jis'] }), '≒1'))).toBe(`${code}31`);
  expect(inexactLayers(openValue(fromHex('81e08790'), { layers: ['shift-jis'] }))).toEqual([]);
});

test('names are taken as people spell them', () => {
  expect(parseLayerNames(' Base64, zlib › Shift_JIS')).toEqual(['base64', 'deflate', 'shift-jis']);
  expect(() => parseLayerNames('gzip,rar')).toThrow('There is no layer "rar". There are: gzip, ');
});
