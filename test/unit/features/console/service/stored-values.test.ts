import { expect, test } from 'vitest';
import { encodeValueLayers } from '#core/values/decode-value.ts';
import { VALUE_LAYER_CODECS, VALUE_LAYER_NAMES } from '#core/values/layers.ts';
import { decodeStoredValue, findLostFormat, unquoteJavaString } from '#features/console/service/stored-values.ts';

const hex = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text, 'hex'));
const plain = encodeValueLayers([], 'true');
const java = hex('aced000574000474727565');

test.each([
  ['Java serialization', hex('aced000570')],
  ['truncated Java serialization', java.slice(0, 8)],
  ['compressed Java serialization', encodeValueLayers(['gzip'], hex('aced000570'))],
  ['truncated gzip', encodeValueLayers(['gzip'], 'text').slice(0, 14)],
  ['MessagePack', hex('82a16101a162c3')],
  ['protobuf', hex('089601120474657374')],
])('%s is protected from text and from another format', (_name, stored) => {
  expect(findLostFormat(stored, plain)).toMatchObject({ canEncode: false });
  expect(findLostFormat(stored, encodeValueLayers(['zstd'], 'true'))).not.toBeNull();
  expect(findLostFormat(stored, stored)).toBeNull();
});

test.each(VALUE_LAYER_NAMES.filter((name) => VALUE_LAYER_CODECS[name].kind === 'packing'))(
  '%s is protected from plain text only',
  (name) => {
    const stored = encodeValueLayers([name], '{"enabled": true}'.repeat(10));
    expect(findLostFormat(stored, plain)).toMatchObject({ canEncode: true });
    expect(findLostFormat(stored, encodeValueLayers([name], 'x'))).toBeNull();
  },
);

test.each([
  ['java-string', 'text', ''],
  ['java-utf', 'text', ''],
  ['int', '7', '2000000000'],
] as const)('%s is protected from plain text, and --encode can produce it', (name, before, after) => {
  const stored = encodeValueLayers([name], before);
  expect(findLostFormat(stored, plain)).toMatchObject({ canEncode: true });
  expect(findLostFormat(stored, encodeValueLayers([name], after))).toBeNull();
});

test.each([
  ['gzip', encodeValueLayers(['gzip'], 'text'), plain, true],
  ['gzip inside Base64', encodeValueLayers(['base64', 'gzip'], 'text'), plain, true],
  ['truncated gzip', encodeValueLayers(['gzip'], 'text').slice(0, 14), plain, true],
  ['a Java object', hex('aced000570'), plain, true],
  ['a string of writeUTF', encodeValueLayers(['java-utf'], 'text'), plain, true],
  ['protobuf', hex('089601120474657374'), plain, false],
  ['an integer', encodeValueLayers(['int'], '7'), plain, false],
  [
    'only what gzip contains',
    encodeValueLayers(['gzip'], hex('089601120474657374')),
    encodeValueLayers(['gzip'], 'a'),
    false,
  ],
])('the loss of %s is evident or a guess', (_name, stored, written, isEvident) => {
  expect(findLostFormat(stored, written)).toMatchObject({ isEvident });
});

test('plain text has no format to lose', () => expect(findLostFormat(plain, java)).toBeNull());

test.each(['java-string', 'java-utf'] as const)('%s is decoded as JSON, which can be stored again', (name) => {
  for (const text of ['true', '{"a":"中"}\n', '"quoted"']) {
    const stored = encodeValueLayers([name], text);
    const printed = Buffer.from(decodeStoredValue(stored, '/a')).toString();
    expect(JSON.parse(printed)).toBe(text);
    expect(unquoteJavaString(stored, printed)).toBe(text);
    expect(unquoteJavaString(stored, text)).toBeNull();
  }
  expect(unquoteJavaString(encodeValueLayers(['gzip'], 'text'), '"text"')).toBeNull();
});
