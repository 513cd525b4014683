import { expect, test } from 'vitest';
import { IgnoredFieldMatcher } from '#core/model/ignored-field-matcher.ts';
import { createRowComparer } from '#core/transfer/values/value-comparers.ts';
import type { NodeRecord } from '#core/transfer/record.ts';

type Value = string | Uint8Array | null;

const toRecord = (value: Value) =>
  value === null ? null : ({ data: typeof value === 'string' ? new TextEncoder().encode(value) : value } as NodeRecord);

/** Returns the marked keys that differ. Those that only may differ end with a question mark. */
function findMarked(key: string, a: Value, b: Value, hasCustomFormat = false): string[] {
  const marks = new IgnoredFieldMatcher([{ znode: null, key }]);
  const compare = createRowComparer({ marks, hasCustomFormat: () => hasCustomFormat });
  const steps = compare({ path: 'app', absolutePaths: ['/a/app', '/b/app'], a: toRecord(a), b: toRecord(b) });
  for (let step = steps.next(); ; step = steps.next())
    if (step.done) return step.value.marked?.map((each) => each.key + (each.isUncertain ? '?' : '')) ?? [];
}

const routes = (...items: string[]) => `routes:\n${items.map((item) => `  - ${item}\n`).join('')}`;
const URI = 'routes[id=a].uri';

test.each<[string, string, Value, Value, string[]]>([
  ['a changed value', 'db.url', 'db.url=a\npool=1\n', 'db.url=b\npool=2\n', ['db.url']],
  ['a neighbour', 'db.url', 'db.url=a\npool=1\n', 'db.url=a\npool=2\n', []],
  ['a missing key', 'db.url', 'db.url=a\npool=1\n', 'pool=1\nlog=on\n', ['db.url']],
  ['a wildcard', '*.url', '{"db": {"url": 1}}', '{"db": {"url": 2}}', ['db.url']],
  ['a map that replaces it', 'db', '{"db": {"url": 1}}', '{"db": {"url": 2}}', ['db.url']],
  ['a reordered list', URI, routes('{id: a, uri: x}', '{id: b}'), routes('{id: b}', '{id: a, uri: y}'), [`${URI}?`]],
  ['a list without the key', URI, routes('{id: a}', '{id: b}'), routes('{id: b}', '{id: a}'), []],
  ['another item', URI, routes('{id: a}', '{id: b, uri: x}'), routes('{id: a}', '{id: b, uri: y}'), []],
  ['a string with the key', 'db.url', '{"db": "url=a"}', '{"db": "url=b"}', ['db.url?']],
  ['a string without the key', 'db.url', '{"db": "a"}', '{"db": "b"}', []],
  ['XML with the key', 'db.url', '<db><URL>a</URL></db>', '<db/>', ['db.url?']],
  ['XML without the key', 'db.url', '<db pool="1"/>', '<db pool="2"/>', []],
  ['a new znode', 'db.url', 'db:\n  url: a\n', null, ['db.url?']],
  ['a deleted znode', 'db.url', null, 'db:\n  url: a\n', ['db.url?']],
  ['an empty new znode', 'db.url', '', null, []],
  ['binary data', 'db.url', new Uint8Array([0, 1, 2]), new Uint8Array([0, 1, 3]), ['db.url?']],
  ['a plain value', 'db.url', '1', '2', []],
  ['a znode that is the setting', 'b.app', '1', '2', ['b.app']],
  ['a znode whose name only ends like it', 'pp', '1', '2', []],
  ['an empty znode of that name', 'app', '', null, []],
  ['a marked plain value', '*', '1', '2', ['*']],
])('%s, with the mark %s', (_, key, a, b, expected) => {
  expect(findMarked(key, a, b)).toEqual(expected);
});

test('a value in a custom format may contain any marked key', () => {
  expect(findMarked('db.url', 'ENC(1)', 'ENC(2)', true)).toEqual(['db.url?']);
});
