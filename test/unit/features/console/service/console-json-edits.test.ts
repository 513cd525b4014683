/** Tests the shared JSON path parser, and JSON edits that preserve all other bytes. */

import { expect, test } from 'vitest';
import { selectJsonFields, parseJsonTree } from '#core/filter/json-path.ts';
import { parseAddress } from '#core/model/setting-address.ts';
import { listChildFields } from '#core/values/fields/model.ts';
import {
  changeJson,
  findJsonFields,
  getSourceText,
  parseJson,
  planJsonSet,
} from '#features/console/service/json-document.ts';

function setField(text: string, path: string, value = '7'): string | null {
  const document = parseJson(text)!;
  const change = planJsonSet(document, parseAddress(path)!, parseJson(value)!);
  return change && changeJson(document, [change], '/a');
}

test.each([
  ['$.config["retention.ms"]', ['config', 'retention.ms']],
  ["config['a[0]']", ['config', 'a[0]']],
  ['config."retention.ms"', ['config', 'retention.ms']],
  ['db.hosts.0', ['db', 'hosts', '0']],
  ['a.[1]', ['a', 1]],
  ['db[port]', ['db', 'port']],
  ['my key.b', ['my key', 'b']],
  ['$schema', ['$schema']],
  ['$', []],
  ['[""]', ['']],
])('the path %s has the keys %j', (path, keys) => {
  expect(parseAddress(path)?.map(({ key }) => key)).toEqual(keys);
});

test.each(['', 'a[', 'a]', 'a.', 'a["b', 'a[-1]', 'a[0:2]', 'a[?(@.b)]', 'a."b.c', 'a[0]b', String.raw`a\.b`, 'a...b'])(
  '%j is not a path',
  (path) => expect(parseAddress(path)).toBeNull(),
);

test('an array index finds the same item in dot and bracket notation', () => {
  const root = parseJsonTree('{"a":[5,6]}')!;
  expect(
    ['a.1', '$.a[1]', 'a.x'].map((path) => selectJsonFields(root, parseAddress(path)!)[0]?.value as unknown),
  ).toEqual([6, 6, undefined]);
});

test.each([
  ['{"id":9007199254740993 , "c":{"r.ms":1.0}}', '$.c["r.ms"]', '{"id":9007199254740993 , "c":{"r.ms":7}}'],
  ['{"a":1,\r\n"a":2}', 'a', '{"a":1,\r\n"a":7}'],
  ['{"\\u0061":1e3}', 'b.c', '{"\\u0061":1e3,"b":{"c":7}}'],
  ['{"a":[1]}', 'a[1]', null],
  ['{}', 'a[0]', null],
  ['{"a":1}', 'a.b', null],
  ['{"c":{"r.ms":"1"}}', 'c.r.ms', '{"c":{"r.ms":7}}'],
  ['{"c":{"r.ms":"1"}}', 'c.r.bytes', '{"c":{"r.ms":"1","r.bytes":7}}'],
  ['{"r.ms":1}', 'r', '{"r.ms":1,"r":7}'],
  ['{"r":{"ms":1},"r.ms":1}', 'r.ms', '{"r":{"ms":7},"r.ms":1}'],
  ['{"r":{"ms":1},"r.ms":1}', '["r.ms"]', '{"r":{"ms":1},"r.ms":7}'],
  ['{"a":{"b":{}},"a":{}}', 'a.b.c', '{"a":{"b":{}},"a":{"b":{"c":7}}}'],
  ['{"a":[1,{"b":2}]}', 'a.1.b', '{"a":[1,{"b":7}]}'],
])('setting a field of %s at %s gives %s', (text, path, expected) => expect(setField(text, path)).toBe(expected));

test.each([
  [0, '[ 2,\n  3 ,4 ]'],
  [1, '[ 1, 3 ,4 ]'],
  [3, '[ 1, 2,\n  3  ]'],
])('removing item %i takes one comma and one gap with it', (index, expected) => {
  const text = '[ 1, 2,\n  3 ,4 ]';
  const document = parseJson(text)!;
  const field = listChildFields(document.root)[index]!;
  expect(changeJson(document, [{ kind: 'remove', field }], '/a')).toBe(expected);
});

test.each(['"7"', '1.50', '9007199254740993', 'null', '{"b": [1, 2]}', '"\\u00e9"'])(
  'the value %s is stored as typed',
  (value) => expect(setField('{"a":"x"}', 'a', value)).toBe(`{"a":${value}}`),
);

test('a value above the size limit of settings can be edited', () => {
  const long = 'x'.repeat(1_100_000);
  expect(setField(`{"a":1,"b":"${long}"}`, 'a') === `{"a":7,"b":"${long}"}`).toBe(true);
});

test.each([
  ['c.r.ms', ['1']],
  ['c.r', []],
  ['c.*', ['1', '2', '3']],
  ['c.x', ['3']],
])('reading %s finds %j', (path, expected) => {
  const document = parseJson('{"c":{"r.ms":1,"x":2,"x":3}}')!;
  expect(findJsonFields(document, parseAddress(path)!).map((field) => getSourceText(document, field))).toEqual(
    expected,
  );
});
