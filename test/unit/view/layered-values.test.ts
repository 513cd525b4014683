import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { Stat } from '../../../src/core/model/stat.ts';
import { encodeValue } from '../../../src/core/values/open-value.ts';
import { isChanging, valuePreview } from '../../../src/features/bulk-edit/view/preview-rows.ts';
import { packingOf } from '../../../src/core/values/json-text.ts';
import { hasJsonTable, jsonTables } from '../../../src/app/view/editor/value/json-tables.ts';
import { namesOf, openPreferring, sidesOf } from '../../../src/app/view/editor/value/layered-value.ts';
import { replacing } from '../../../src/app/view/editor/value/value-edits.ts';
import { kindOfPath, rememberView, rememberedView } from '../../../src/app/view/stores/value-views.ts';

function storageWith(first: string) {
  let kept = first;
  return { getItem: () => kept, setItem: (_key: string, next: string) => void (kept = next) };
}

test('layers that were chosen for one value are not forced on another', () => {
  const values = [
    encodeValue(['gbk'], '喆堃'),
    encodeValue([], 'ascii'),
    encodeValue([], '订单'),
    encodeValue(['gzip'], 'a'),
  ];
  expect(values.map((value) => namesOf(openPreferring(value, ['gbk'])))).toEqual([['gbk'], ['gbk'], [], ['gzip']]);
  expect(namesOf(openPreferring(encodeValue([], 'true'), ['base64']))).toEqual([]);
});

test('sides are compared by their content; beside bytes, by their own bytes', () => {
  const counter = Uint8Array.of(0, 0, 0, 7);
  const latin = encodeValue(['gzip', 'latin-1'], 'café');
  expect(sidesOf([counter, latin]).map(({ data, chain }) => `${chain}: ${Buffer.from(data!).toString()}`)).toEqual([
    'int/long: 7',
    'gzip › Latin-1: café',
  ]);
  expect(sidesOf([counter, latin, Uint8Array.of(1)]).map(({ data }) => Buffer.from(data!).toString('hex'))).toEqual([
    '00000007',
    '636166e9',
    '01',
  ]);
});

test('alike objects are a table, in a list or by name, with all their digits', () => {
  const tables = jsonTables(
    '{"a":[{"id":9007199254740993},{"id":2,"x":[1]}],"b":{"p":{"n":1},"q":{"n":2},"r":{"n":3}},"c":[{"u":1},{"v":2}],"d":[1,2]}',
  );
  expect(tables.map(({ path, columns }) => [path, ...columns])).toEqual([
    ['$.b', 'n'],
    ['$.a', 'id', 'x'],
  ]);
  expect(tables[1]?.rows[0]?.cells.get('id')).toBe('9007199254740993');
});

test('a choice holds for its kind of path, whatever was stored before', () => {
  expect(
    ['/', '/brokers/ids/12', '/s/a/123e4567-e89b-12d3-a456-426614174000', '/config/app/db'].map(kindOfPath),
  ).toEqual(['/', '/brokers/*/*', '/s/*/*', '/config/*/db']);
  for (const storage of ['null', '{', '{"version":1,"kinds":{"/b":{"layers":["rar"],"mode":7}}}'].map(storageWith)) {
    rememberView('p', '/a/job-1', { mode: 'hex' }, storage);
    expect([rememberedView('p', '/a/job-22', storage), rememberedView('p', '/b', storage)]).toEqual([
      { mode: 'hex' },
      {},
    ]);
  }
});

test('choices of version 1 open whole', () => {
  const storage = storageWith(
    readFileSync(new URL('../../vectors/stored/92c7d5b/value-views.json', import.meta.url), 'utf8'),
  );
  expect(['/collections/a/state.json', '/jobs/counter-7'].map((path) => rememberedView('p', path, storage))).toEqual([
    { mode: 'json', look: 'table', layers: ['gzip', 'gbk'] },
    { reader: 'number-le' },
  ]);
});

test('a change of many leaves alone what it would spoil', () => {
  function outcome(data: Uint8Array, sought: string, by: string): string | null {
    const preview = valuePreview(
      { kind: 'value', path: '/a', stat: {} as Stat, data: new Uint8Array(data) },
      replacing(sought, by),
      1_000,
    );
    return isChanging(preview) ? Buffer.from(preview.data).toString() : preview.stays;
  }
  const token = encodeValue(['base64'], 'hunter2');
  expect([outcome(token, '2', '3'), outcome(token, btoa('hunter2'), 'other'), outcome(token, 'V', 'W')]).toEqual([
    btoa('hunter3'),
    'other',
    'notThere',
  ]);
  expect(outcome(token, '2', '3'.repeat(800))).toBe('tooLarge');
  expect(outcome(encodeValue(['latin-1'], 'café'), 'c', '订')).toBe('unwritable');
  expect(outcome(gzipSync('a'.repeat(5_000_000)), 'a', 'b')).toBe('packed');
});

test.each([
  ['[{"a":1},{"a":2}]', true],
  ['{"x":[0,{"p":{"n":1},"q":{"n":2}}]}', true],
  ['[{"u":1},{"v":2}]', false],
  ['[{"a":1}]', false],
  ['[[1],[2]]', false],
  ['[{"a":1},null]', false],
  ['[{"a":1},{"a":2}', false],
])('whether %s has a table is the same for a long text', (text, has) => {
  expect([hasJsonTable(text), hasJsonTable(text.padEnd(100_000))]).toEqual([has, has]);
});

test('JSON has a packing only where every gap is the same', () => {
  expect(['{"a":[1,2]}', '{"a": [1, 2]}\n'].map(packingOf)).toEqual([
    { gap: '', tail: '' },
    { gap: ' ', tail: '\n' },
  ]);
  expect(['{"a": [1,2]}', '[1,\t2]', ' [1]', '[1 ]', '[1,'].map(packingOf)).toEqual([null, null, null, null, null]);
});
