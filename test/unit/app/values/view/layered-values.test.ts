import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { Stat } from '#core/model/stat.ts';
import { encodeValueLayers } from '#core/values/decode-value.ts';
import { runSlicedTaskWithoutPausing } from '#core/tasks/time-slicer.ts';
import { isPreviewOfChangedZnode, previewValueEdit } from '#features/bulk-edit/view/preview-rows.ts';
import { detectSingleLineJsonStyle } from '#core/values/json-text.ts';
import { hasJsonTable, findJsonTables } from '#app/values/view/json-tables.ts';
import { getLayerNames, decodeWithPreferredLayers, buildValueDiffSides } from '#app/values/view/layered-value.ts';
import { createTextReplaceEdit } from '#app/values/view/value-edits.ts';
import {
  toWildcardPathPattern,
  saveValueViewPreference,
  loadValueViewPreference,
} from '#app/values/view/stores/value-view-preferences.ts';

function createStorage(initial: string) {
  let stored = initial;
  return { getItem: () => stored, setItem: (_key: string, next: string) => void (stored = next) };
}

test('layers that were selected for one value are not forced on a value that they do not fit', () => {
  const values = [
    encodeValueLayers(['gbk'], '喆堃'),
    encodeValueLayers([], 'ascii'),
    encodeValueLayers([], '订单'),
    encodeValueLayers(['gzip'], 'a'),
  ];
  expect(values.map((value) => getLayerNames(decodeWithPreferredLayers(value, ['gbk'])))).toEqual([
    ['gbk'],
    ['gbk'],
    [],
    ['gzip'],
  ]);
  expect(getLayerNames(decodeWithPreferredLayers(encodeValueLayers([], 'true'), ['base64']))).toEqual([]);
});

test('values are compared as decoded text, or as bytes if one of them is binary', () => {
  const counter = Uint8Array.of(0, 0, 0, 7);
  const latin = encodeValueLayers(['gzip', 'latin-1'], 'café');
  expect(
    buildValueDiffSides([counter, latin]).map(({ data, chain }) => `${chain}: ${Buffer.from(data!).toString()}`),
  ).toEqual(['int: 7', 'gzip › Latin-1: café']);
  expect(
    buildValueDiffSides([counter, latin, Uint8Array.of(1)]).map(({ data }) => Buffer.from(data!).toString('hex')),
  ).toEqual(['00000007', '636166e9', '01']);
});

test('similar objects in an array or a map form a table, and long numbers keep all their digits', () => {
  const tables = findJsonTables(
    '{"a":[{"id":9007199254740993},{"id":2,"x":[1]}],"b":{"p":{"n":1},"q":{"n":2},"r":{"n":3}},"c":[{"u":1},{"v":2}],"d":[1,2]}',
  );
  expect(tables.map(({ path, columns }) => [path, ...columns])).toEqual([
    ['$.b', 'n'],
    ['$.a', 'id', 'x'],
  ]);
  expect(tables[1]?.rows[0]?.cells.get('id')).toBe('9007199254740993');
});

test('view preferences apply to all paths of the same pattern, even if the stored data is invalid', () => {
  expect(
    ['/', '/brokers/ids/12', '/s/a/123e4567-e89b-12d3-a456-426614174000', '/config/app/db'].map(toWildcardPathPattern),
  ).toEqual(['/', '/brokers/*/*', '/s/*/*', '/config/*/db']);
  for (const storage of ['null', '{', '{"version":1,"kinds":{"/b":{"layers":["rar"],"mode":7}}}'].map(createStorage)) {
    saveValueViewPreference('p', '/a/job-1', { mode: 'hex' }, storage);
    expect([loadValueViewPreference('p', '/a/job-22', storage), loadValueViewPreference('p', '/b', storage)]).toEqual([
      { mode: 'hex' },
      {},
    ]);
  }
});

test('view preferences stored as version 1 load completely', () => {
  const storage = createStorage(
    readFileSync(new URL('../../../../vectors/stored/92c7d5b/value-views.json', import.meta.url), 'utf8'),
  );
  expect(
    ['/collections/a/state.json', '/jobs/counter-7'].map((path) => loadValueViewPreference('p', path, storage)),
  ).toEqual([{ mode: 'json', look: 'table', layers: ['gzip', 'gbk'] }, { layers: ['long-le'] }]);
  expect(
    [Uint8Array.of(7, 0, 0, 0), Uint8Array.of(7, 0, 0, 0, 0, 0, 0, 0)].map(
      (stored) => decodeWithPreferredLayers(stored, ['long-le']).layers[0]?.name,
    ),
  ).toEqual(['int-le', 'long-le']);
});

test('a bulk edit skips values that it would corrupt', () => {
  function outcome(data: Uint8Array, search: string, replacement: string): string | null {
    const preview = runSlicedTaskWithoutPausing(
      previewValueEdit(
        { kind: 'value', path: '/a', stat: {} as Stat, data: new Uint8Array(data) },
        createTextReplaceEdit(search, replacement),
        1_000,
      ),
    );
    return isPreviewOfChangedZnode(preview) ? Buffer.from(preview.data).toString() : preview.stays;
  }
  const token = encodeValueLayers(['base64'], 'hunter2');
  expect([outcome(token, '2', '3'), outcome(token, btoa('hunter2'), 'other'), outcome(token, 'V', 'W')]).toEqual([
    btoa('hunter3'),
    'other',
    'notThere',
  ]);
  expect(outcome(token, '2', '3'.repeat(800))).toBe('tooLarge');
  expect(outcome(encodeValueLayers(['latin-1'], 'café'), 'c', '订')).toBe('unwritable');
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
])('table detection for %s gives the same result when the text is long', (text, expected) => {
  expect([hasJsonTable(text), hasJsonTable(text.padEnd(100_000))]).toEqual([expected, expected]);
});

test('JSON has a compact style only if its spacing is uniform', () => {
  expect(['{"a":[1,2]}', '{"a": [1, 2]}\n'].map(detectSingleLineJsonStyle)).toEqual([
    { gap: '', tail: '' },
    { gap: ' ', tail: '\n' },
  ]);
  expect(['{"a": [1,2]}', '[1,\t2]', ' [1]', '[1 ]', '[1,'].map(detectSingleLineJsonStyle)).toEqual([
    null,
    null,
    null,
    null,
    null,
  ]);
});
