/** Reads configuration files as znodes. `test/products/spring-config.test.ts` checks the same samples with Spring. */

import { describe, expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { ConfigFormat } from '#core/model/config-formats.ts';
import { MAX_CONFIG_FILE_BYTES } from '#core/transfer/config-files/keys.ts';
import { inferConfigFormat, validateExportFile } from '#core/transfer/format/open.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import { CONFIG_SAMPLES, UNINDENTED_YAML } from '#test/support/config-samples.ts';
import { createInMemoryExportInput } from './memory-export.ts';

async function readRecords(format: ConfigFormat, text: string | Uint8Array, document?: number) {
  const input = createInMemoryExportInput(typeof text === 'string' ? encodeUtf8(text) : text, 4096);
  const file = await validateExportFile({ ...input, config: { format, document } }, tools, () => undefined);
  const records = [];
  for await (const batch of file.records()) records.push(...batch);
  return records.filter(({ implied }) => implied !== true);
}

const read = async (...args: Parameters<typeof readRecords>): Promise<Record<string, string | null>> =>
  Object.fromEntries((await readRecords(...args)).map(({ path, data }) => [path, data && decodeUtf8(data)]));

test('a YAML file has a znode for each key, with the text as typed', async () => {
  expect(await read('yaml', CONFIG_SAMPLES.yaml.text)).toEqual({
    'server/port': '8080',
    'server/ssl.enabled': 'false',
    'defaults/timeout': '30s',
    'defaults/pool/size': '5',
    'more/timeout': '1m',
    'more/retries': '3',
    'client/pool/idle': '1',
    'client/timeout': '30s',
    'client/retries': '3',
    'hosts[0]': 'zk-1',
    'hosts[1]/name': 'zk-2',
    'hosts[1]/ports[0]': '2181',
    'hosts[1]/ports[1]': '2281',
    'hosts[2][0]': 'a',
    'hosts[2][1][0]': 'b',
    'hosts[4]': null,
    'typed/octal': '010',
    'typed/flag': 'no',
    'typed/version': '1.10',
    'typed/time': '12:30',
    'typed/quoted': '010',
    'typed/tagged': 'no',
    'typed/on': 'x',
    'same/long': '123456789012345678901234567890',
    'same/rate': '0.75',
    'same/day': '2024-01-01',
    'same/zip': '089',
    'same/name': '配置',
    'empty/nothing': null,
    'empty/tilde': null,
    'empty/text': '',
    'empty/list': '',
    'errors[404]': 'missing',
    'errors/500': 'broken',
    'errors[a.b]': 'bracket',
    level: 'INFO',
    'level.com.shop': 'DEBUG',
    'off-peak': '',
    'off-peak.start': '22:00',
    script: 'echo a\n  echo b\n',
    folded: 'a b',
  });
});

test('a YAML value keeps its no-break spaces', async () => {
  const text =
    'price: 5\u00a0€\nnote: Prix:\u00a05\nitems:\n  - a\u00a0b\n  - "c:\u00a0d"\nblock: |\n  \u00a0e:\u00a0f\n';
  expect(await read('yaml', text)).toEqual({
    price: '5\u00a0€',
    note: 'Prix:\u00a05',
    'items[0]': 'a\u00a0b',
    'items[1]': 'c:\u00a0d',
    block: '\u00a0e:\u00a0f\n',
  });
});

test('a properties file has a level for each dot, except in brackets and below an empty value', async () => {
  expect(await read('properties', CONFIG_SAMPLES.properties.text)).toEqual({
    'server/port': '8080',
    'typed/octal': '010',
    'typed/flag': 'no',
    level: 'INFO',
    'level/com/shop': 'DEBUG',
    'off-peak': '',
    'off-peak.start': '22:00',
    'hosts[0]': 'zk-1',
    'hosts[1]/name': 'zk-2',
    'tags[0]': 'a',
    'tags[1]': 'b,c ',
    'tags[2]': '',
    'tags[3]': 'd',
    'map[a.b]/c': 'bracket',
    twice: 'last',
    'a b=c': ' 配置\t\\ # kept ',
    long: 'a,b',
    'odd..name': 'x',
    raw: '配置',
  });
});

test('a JSON file keeps the spelling of its numbers', async () => {
  expect(await read('json', CONFIG_SAMPLES.json.text)).toEqual({
    'server/port': '8080',
    'server/ssl.enabled': 'false',
    'hosts[0]': 'zk-1',
    'hosts[1]/name': 'zk-2',
    'hosts[1]/ports[0]': '2181',
    'hosts[2][0][0]': 'a',
    'hosts[4]': null,
    'typed/version': '1.10',
    'typed/long': '123456789012345678901234567890',
    'typed/text': '配\n',
    'empty/nothing': null,
    'empty/text': '',
    'empty/list': '',
  });
});

describe.each(['yaml', 'properties', 'json'] as const)('a %s file', (format) => {
  const { text, converted } = CONFIG_SAMPLES[format];

  test('marks the keys that Spring would convert', async () => {
    const records = await readRecords(format, text);
    expect(records.flatMap(({ path, isConvertedBySpring }) => (isConvertedBySpring ? path : []))).toEqual(converted);
  });

  test('is the same with a byte order mark, in UTF-16 and with other line endings', async () => {
    const expected = await read(format, text);
    for (const variant of [
      `\ufeff${text}`,
      Buffer.from(`\ufeff${text}`, 'utf16le'),
      text.replaceAll('\n', '\r\n'),
      text.replaceAll('\n', '\r'),
    ])
      expect(await read(format, variant)).toEqual(expected);
  });
});

test('a properties file may be in Latin-1, and its comments in any encoding', async () => {
  expect(await read('properties', Buffer.from('# \xc5\xe4\xd6\xc3\ncity=K\xf6ln', 'latin1'))).toEqual({ city: 'Köln' });
});

test.each([
  ['yaml', '---\na: 1\n---\n---\nspring.config.activate.on-profile: [prod, eu]\na: 2\n', 'line 5, profile prod, eu'],
  ['yaml', 'a: 1\n---\nspring.config.activate.on_profile: prod\na: 2\n', 'line 3, profile prod'],
  ['properties', 'x=1\na=1\n#---\nspring.profiles=prod\na=2\n', 'line 4, profile prod'],
] as const)('a %s file with several documents is read only if one is chosen', async (format, text, second) => {
  await expect(read(format, text)).rejects.toThrow(`, 2 (${second}). Choose one with --document`);
  expect([(await read(format, text, 1))['a'], (await read(format, text, 2))['a']]).toEqual(['1', '2']);
  await expect(read(format, text, 3)).rejects.toThrow('the file has no document 3. It has 2 documents with keys');
});

test.each(['a=1\n#----\na=2', 'a=1\n #---\na=2', 'a=1\n# x\n#---\na=2', 'a=1\n#---\n# x\na=2'])(
  'as in Spring, %j has only one document',
  async (text) => expect(await read('properties', text)).toEqual({ a: '2' }),
);

test('a properties file may have colons, empty values and indented lines', async () => {
  expect(await read('properties', 'a:\nb: 1\nc:\n  d=e: f\n  g:\n  h: 2')).toMatchObject({ a: '', d: 'e: f', h: '2' });
});

test('quotes and brackets may continue without indentation', async () => {
  expect(await read('yaml', UNINDENTED_YAML.text)).toEqual(UNINDENTED_YAML.values);
});

test.each([
  ['yaml', 'a: {x: 1, y: 1}\n---\na.x: 2', { 'a.x': '2', 'a/y': '1' }],
  ['yaml', 'a: [{x: 1}, b]\n---\na: [{y: 2}]', { 'a[0]/y': '2' }],
  ['yaml', 'a: [x]\nb: []\n---\na: []\nb: [y]', { a: '', 'b[0]': 'y' }],
  ['yaml', 'a: [x]\n---\na:', { a: null }],
  ['yaml', 'a: {1: x}\n---\na: {0: y}', { 'a[0]': 'y', 'a[1]': 'x' }],
  ['yaml', 'spring.profiles.active: dev\n---\nb: 1', { 'spring.profiles.active': 'dev', b: '1' }],
  ['properties', 'a[]=x,y\n#---\na[0]=z', { 'a[0]': 'z' }],
] as const)('the sections of the %s file %j are merged', async (format, text, expected) => {
  expect(await read(format, text)).toEqual(expected);
});

test.each([
  ['a.yml', 'a: 1', 'yaml'],
  ['flow.YAML', '{a: 1}', 'yaml'],
  ['licence.properties', `${'# licence\n'.repeat(1_000)}a=1`, 'properties'],
  ['zkui.properties', '# export\n/app=a=1', null],
  ['export.yml', '{"zooscope-export":1}', null],
  ['damaged.properties', 'Welcome\n{"zooscope-export":1}', null],
  ['a.json', '{"a": 1}', null],
  ['a.txt', 'a:\n  b: 1', null],
])('the format of %s is inferred only from its name, and never for an export', async (name, text, format) => {
  expect(await inferConfigFormat({ ...createInMemoryExportInput(encodeUtf8(text), 4096), name })).toBe(format);
});

const DEEP_KEYS = Array.from({ length: 10_000 }, (_, n) => `k${n}${'.a'.repeat(10)}=1`);
const ALIAS_BOMB = Array.from(
  { length: 30 },
  (_, n) => `k${n}: &k${n} [${n === 0 ? 'x'.repeat(10_000) : `*k${n - 1}, *k${n - 1}`}]`,
);

test.each<[string, ConfigFormat, string | Uint8Array, string]>([
  ['an unclosed quote', 'yaml', 'a: 1\nb: "x\nc: 1\nd: 2\n', 'line 2: invalid YAML'],
  ['a quote that another value closes', 'yaml', 'a: 1\nb: "x\nc: "y"\n', 'line 2: invalid YAML'],
  ['an unclosed bracket', 'yaml', 'a: 1\nb: [x,\nc\n', 'line 2: invalid YAML'],
  ['a separator in quotes', 'yaml', 'a: "x\n---\ny"', 'invalid YAML'],
  ['a reserved character', 'yaml', 'a: @x', 'invalid YAML'],
  ['a placeholder as a key', 'yaml', '@x@: 1', 'the key @x@ has a placeholder'],
  ['a platform condition', 'yaml', 'a: 1\n---\nspring.config.activate.on-cloud-platform: kubernetes', 'Choose one'],
  ['a forbidden character', 'json', '{\n"a😀": 1}', 'line 2: the key a😀 cannot be a znode'],
  ['a relative name', 'properties', '..=1', 'line 1: the key .. cannot be a znode'],
  ['an empty key', 'yaml', '"": 1', 'a name is empty'],
  ['a duplicate key', 'yaml', 'a:\n  b: 1\na:\n  c: 2', 'line 3: the key a appears twice'],
  ['a duplicate key', 'json', '{"a": 1,\n"a": 2}', 'line 2: the key a appears twice'],
  ['a syntax error', 'yaml', 'a: 1\n\tb: 2', 'invalid YAML: '],
  ['a no-break space', 'yaml', 'a: 1\nb:\u00a02', 'line 2: a no-break space (U+00A0) follows the key'],
  ['a no-break space after a nested key', 'yaml', 'server:\n  port:\u00a08080', 'line 2: a no-break space'],
  ['a no-break space in a list item', 'yaml', 'hosts:\n  - name:\u00a0a', 'line 2: a no-break space'],
  ['a no-break space after a dash', 'yaml', 'hosts:\n  -\u00a0a', 'line 2: a no-break space'],
  ['a key indented with no-break spaces', 'yaml', 'server:\n\u00a0 port: 8080', 'line 2: a no-break space'],
  ['a list indented with no-break spaces', 'yaml', 'hosts:\n\u00a0\u00a0- a', 'line 2: a no-break space'],
  ['a line with only a no-break space', 'yaml', 'a: 1\n\u00a0\nb: 2', 'line 2: a no-break space'],
  ['only no-break spaces', 'yaml', '# app\na:\u00a01\nb:\u00a02', 'line 2: a no-break space'],
  ['a syntax error', 'json', '{"a": 1,\n}', 'line 2: invalid JSON at column 1'],
  ['a bad escape', 'properties', 'a=1\nb=C:\\users', 'line 2: \\u must be followed by four hex digits'],
  ['half a character', 'properties', 'a=\\ud83d', 'the value of a has a \\u escape for half of a character'],
  ['properties in it', 'yaml', 'a=1\nb=2', 'line 1: the top level must be a map'],
  ['a list at the top', 'json', '[1]', 'line 1: the top level must be a map'],
  ['a template', 'yaml', 'a: {{ x }}', 'a key must not be a list or a map'],
  ['a tag', 'yaml', 'a: !secret x', 'the tag !secret is not supported'],
  ['an unknown alias', 'yaml', 'a: *b', 'no anchor has the name of this alias'],
  ['a merged scalar', 'yaml', 'a:\n  <<: 1', 'line 2: the merge key << needs a map'],
  ['a cycle', 'yaml', 'a: &a [*a]', 'a key exceeds the limit of 500 characters'],
  ['a cycle of merges', 'yaml', 'a: &a {<<: *a}', 'its aliases expand too far'],
  ['exponential aliases', 'yaml', ALIAS_BOMB.join('\n'), 'its aliases expand too far'],
  ['GBK', 'properties', Buffer.from('a=1\nb=\xc5\xe4\xd6\xc3', 'latin1'), 'line 2: the text is not valid UTF-8'],
  [
    'UTF-8 in Latin-1',
    'properties',
    Buffer.from('# Gr\xfc\xdfe\nname=caf\xc3\xa9\n', 'latin1'),
    'line 2: the text is not',
  ],
  ['Latin-1', 'yaml', Buffer.from('a: 1\nb: K\xf6ln', 'latin1'), 'line 2: the text is not valid UTF-8'],
  ['binary data', 'properties', 'PK\x03\x04\0\0', 'line 1: the text has a NUL character'],
  ['YAML in it', 'properties', 'a: 1\ndb:\n  # x\n  user: u', 'line 4: the file looks like YAML'],
  ['a YAML list in it', 'properties', 'hosts:\n- a', 'line 2: the file looks like YAML'],
  ['JSON in it', 'properties', '{"a": 1}', 'not like properties'],
  ['XML in it', 'properties', '<?xml version="1.0"?>', 'not like properties'],
  [
    'too many items',
    'properties',
    `a[]=${','.repeat(100_001)}\n#---\nb=1`,
    'line 1: the file exceeds the limit of 100000',
  ],
  ['too many items', 'json', `{"a":[${'1,'.repeat(100_001)}`, 'the limit of 100000 znodes'],
  [
    'too many aliased keys',
    'yaml',
    `a: &a [${'1,'.repeat(400)}]\nb: [${'*a,'.repeat(250)}]\n---\nc: 1`,
    '100000 znodes',
  ],
  ['too many parents', 'properties', DEEP_KEYS.join('\n'), 'the limit of 100000 znodes'],
  ['too many bytes', 'json', new Uint8Array(MAX_CONFIG_FILE_BYTES + 1), 'exceeds the limit of 2097152 bytes'],
])('a file with %s is rejected as %s', { tags: 'slow' }, async (_problem, format, text, message) => {
  await expect(read(format, text)).rejects.toMatchObject({
    code: 'BadExport',
    message: expect.stringContaining(message),
  });
});

test('concatenated properties files lose each byte order mark', async () => {
  expect(await read('properties', '\ufeffa=1\n\ufeffb=2\n\ufeff# c\n')).toEqual({ a: '1', b: '2' });
});
