import { expect, test } from 'vitest';
import { applyLineChanges, listLineChanges } from '#app/compare/view/line-changes.ts';

/** Returns the result of taking each change alone. */
const takeEach = (target: string, source: string): string[] =>
  listLineChanges(target, source).map((change) => applyLineChanges(target, source, [change]));

test('neighbouring settings are separate changes', () => {
  expect(takeEach('host: b\n', 'host: a\npool: 5\n')).toEqual(['host: a\n', 'host: b\npool: 5\n']);
  expect(takeEach('host: b', 'pool: 5\nhost: a')).toEqual(['pool: 5\nhost: b', 'host: a']);
});

test('an added or removed block is one change', () => {
  expect(takeEach('a: 1\n', 'a: 1\ndb:\n  host: a\n  pool: 5\n')).toEqual(['a: 1\ndb:\n  host: a\n  pool: 5\n']);
  expect(takeEach('<a>\n <b>\n  <c/>\n </b>\n</a>', '<a>\n</a>')).toEqual(['<a>\n</a>']);
});

test('the target keeps its line endings', () => {
  expect(takeEach('a=1\r\nb=2\r\n', 'a=1\nb=3')).toEqual(['a=1\r\nb=3\r\n']);
});

test('JSON gets the commas that it needs', () => {
  expect(takeEach('{\n "host": "b"\n}', '{\n "host": "a",\n "pool": 5\n}')).toEqual([
    '{\n "host": "a"\n}',
    '{\n "host": "b",\n "pool": 5\n}',
  ]);
  expect(takeEach('{\n "a": 1,\n "b": 2\n}', '{\n "a": 1\n}')).toEqual(['{\n "a": 1\n}']);
});

test('taking all changes gives the source, for all pairs of short texts', () => {
  const lines = ['', 'a: 1\n', 'a: 2\n', '  b: 1\n', '}\n'];
  const texts = lines.flatMap((first) =>
    lines.flatMap((second) => lines.map((third) => `x\n${first}${second}${third}`)),
  );
  const wrong = texts.flatMap((target) =>
    texts.filter((source) => applyLineChanges(target, source, listLineChanges(target, source)) !== source),
  );
  expect(wrong).toEqual([]);
});
