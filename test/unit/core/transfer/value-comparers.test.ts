import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { formatPatch } from '#core/model/format-patch.ts';
import { runSlicedTaskWithoutPausing as run } from '#core/tasks/time-slicer.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import { copyStoredSettings } from '#core/transfer/values/copy-settings.ts';
import type { ValueComparer } from '#core/transfer/values/ports.ts';
import { createPatchComparer, createRowComparer } from '#core/transfer/values/value-comparers.ts';
import { MAX_LISTED_SETTINGS_OF_ZNODE } from '#core/values/fields/setting-rows.ts';

type Value = string | Uint8Array;
const toBytes = (value: Value): Uint8Array => new Uint8Array(Buffer.from(value));
const toRecord = (value: Value | null) => (value === null ? null : ({ data: toBytes(value) } as NodeRecord));

const compare = (comparer: ValueComparer, a: Value | null, b: Value | null, path = 'app') =>
  run(comparer({ path, absolutePaths: [`/config/${path}`], a: toRecord(a), b: toRecord(b) }));
const patch = createPatchComparer({ patch: true, ignoredFields: [], isSecretPath: (path) => path.endsWith('/scram') });

test.each([
  ['a named secret', 'app', 'db:\n  password: SECRET\n  host: a\n'],
  ['a secret whose name is on another line', 'app', 'env:\n  - name: DB_PASSWORD\n    value: SECRET\n'],
  ['a setting below a secret', 'app', 'credentials:\n  shop: SECRET\n'],
  ['a key in a masked object', 'app', '{"tokens": {"SECRET": "alice"}}'],
  ['a password in a URL', 'app', 'url=mysql://shop:SECRET@db/shop\npool=1\n'],
  ['a list in properties', 'app', 'passwords[0]=SECRET\npasswords[1]=x\n'],
  ['the end of a property that looks like a comment', 'app.properties', 'password: first #SECRET\nhost: a\n'],
  ['a property without an equals sign', 'APP.PROPERTIES', 'db.password SECRET\nhost a\n'],
  ['a value that is compared by line', 'app', '<db>\n<password>\nSECRET\n</password>\n</db>'],
  ['a znode with a secret name', 'secrets/db', '{"user": "SECRET"}'],
  ['the secret of a product', 'scram', '{"salt": "SECRET"}'],
])('a patch masks %s, also if only one side has the znode', (_, path, template) => {
  const [a = '', b = ''] = ['hunter1', 'hunter2'].map((secret) => template.replace('SECRET', secret));
  for (const details of [compare(patch, a, b, path), compare(patch, null, b, path)]) {
    expect(JSON.stringify(details)).toContain('••••••');
    expect(JSON.stringify(details)).not.toContain('hunter');
  }
});

test('a patch says that a masked secret differs, but not if only the text around it does', () => {
  const url = (password: string, host: string) => `url=mysql://shop:${password}@${host}/shop\npool=1\n`;
  expect(compare(patch, url('one', 'a'), url('two', 'b')).settings).toEqual([
    { key: 'url', a: 'mysql://shop:••••••@a/shop', b: 'mysql://shop:••••••@b/shop', secretDiffers: true },
  ]);
  expect(compare(patch, url('one', 'a'), url('one', 'b')).settings?.[0]?.secretDiffers).toBeUndefined();
});

test('a patch has the lines of other text, and only names binary data', () => {
  expect(compare(patch, 'one\ntwo\n', 'one\n2\n').lines).toEqual([
    { side: 'a', line: 2, text: 'two' },
    { side: 'b', line: 2, text: '2' },
  ]);
  expect(compare(patch, new Uint8Array([0, 255, 1]), 'text')).toEqual({ isBinary: true });
});

test.each([
  ['a final line break', '30\n', '30', ['- 1: 30\\u000a', '+ 1: 30']],
  ['a final space of a line', '30 ', '30', ['- 1: 30\\u0020', '+ 1: 30']],
  ['a final space of a property', 'a=1 \nb=1\n', 'a=1\nb=1\n', ['- a: 1\\u0020', '+ a: 1']],
  ['a new znode without an escape', '30\n', null, ['- 1: 30']],
  [
    'a list below its key',
    'db:\n  hosts:\n    - a\n    - b\n',
    'db:\n  hosts:\n    - a\n',
    ['- db.hosts:', '-   - a', '-   - b', '+ db.hosts:', '+   - a'],
  ],
  [
    'a list item with its own indentation',
    'routes:\n  - id: a\n  - id: b\n    to:\n      port: 1\n',
    'routes:\n  - id: a\n',
    ['- routes[id=b]:', '-   id: b', '-   to:', '-     port: 1'],
  ],
])('a patch shows %s', (_, a, b, expected) => {
  const labels = { secret: 'secret', formatting: 'formatting', binary: 'binary', document: String };
  expect(formatPatch(compare(patch, a, b), labels)).toEqual(expected.map((line) => `  ${line}`));
});

test('a row has the part of a long value that differs, and says why a value has no rows', () => {
  const rows = createRowComparer();
  const [setting] = compare(rows, `{"a": "${'x'.repeat(900)}1"}`, `{"a": "${'x'.repeat(900)}2"}`).settings ?? [];
  expect([setting?.a, setting?.b]).toEqual([`…${'x'.repeat(40)}1"`, `…${'x'.repeat(40)}2"`]);

  const createMany = (value: number) =>
    Array.from({ length: MAX_LISTED_SETTINGS_OF_ZNODE + 1 }, (_, at) => `key${at}=${value}\n`).join('');
  expect(compare(rows, createMany(1), createMany(2))).toEqual({ wholeValueReason: 'tooMany' });
  expect(compare(rows, '{"a": 1,}', '{"a": 3}')).toEqual({ wholeValueReason: 'oneUnreadable' });
  expect(compare(rows, 'on', 'off')).toEqual({});
  expect(compare(rows, '{"a": 1, "a": 2}', '{"a": 3}')).toEqual({ wholeValueReason: 'duplicateKey' });
});

test('a copied setting leaves the compression, the byte order mark and the other bytes of the target', () => {
  const source = toBytes('db:\n  host: a\n  pool: 50\n');
  const target = toBytes(gzipSync('\ufeffdb:\r\n  pool: 5 # small\r\n  host: b\r\n'));
  const { settings = [], formattingDiffers } = compare(createRowComparer(), source, target);
  const ids = settings.flatMap(({ key, id }) => (key === 'db.pool' ? [id!] : []));

  const copied = run(copyStoredSettings({ source, target, ids, absolutePaths: ['/app'] })) as { data: Uint8Array };
  expect(gunzipSync(copied.data).toString()).toBe('\ufeffdb:\r\n  pool: 50 # small\r\n  host: b\r\n');
  expect(formattingDiffers).toBe(true);
  expect(run(copyStoredSettings({ source, target: copied.data, ids, absolutePaths: ['/app'] }))).toEqual(copied);
});

test.each([
  ['latin1', 'name=Cafe\nport=2\n', 'name=Caf\\u00e9\nport=2\n'],
  ['latin1', 'name=Thé\nport=2\n', 'name=Café\nport=2\n'],
  ['utf8', 'name=Cafe\nport=2\n', 'name=Café\nport=2\n'],
] as const)('a property in %s that is copied into %j means to Java what it did', (encoding, target, expected) => {
  const sides = { source: Buffer.from('name=Café\nport=1\n', encoding), target: Buffer.from(target, encoding) };
  const { settings = [] } = compare(createRowComparer(), sides.source, sides.target);
  const ids = settings.flatMap(({ key, id }) => (key === 'name' ? [id!] : []));

  const copied = run(copyStoredSettings({ ...sides, ids, absolutePaths: ['/app'] })) as { data: Uint8Array };
  expect(Buffer.from(copied.data).toString(encoding)).toBe(expected);
});
