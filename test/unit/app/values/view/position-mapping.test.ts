import { expect, test } from 'vitest';
import { createPositionMapper } from '#app/values/view/editor/position-mapping.ts';

const toLines = (marked: string): string[] => marked.replace(/[«»]/g, '').split('\n');

function findMark(marked: string, mark: string) {
  const lines = toLines(marked.slice(0, marked.indexOf(mark)));
  return { lineNumber: lines.length, column: lines.at(-1)!.length + 1 };
}

test.each([
  ['a line is added above', 'min=10\nmax=«20»', 'ttl=30\nmin=10\nmax=«20»'],
  ['lines change above and below', 'a\nb\nmax=«20»\nc', 'b\nmax=«20»\nd\ne'],
  ['its value changes, and a new line has the old value', 'max=«20»', 'min=20\nmax=«300»'],
  ['its line moves', 'max=«20»\na\nb', 'a\nb\nmax=«20»'],
  ['its line is deleted', 'a\nmax=«20»\nmin=20', 'a\n«»min=20'],
  ['another setting replaces its line', 'a\nmax=«20»\nb', 'a\n«»min=20\nb'],
  ['a section with the same line is added', '[a]\nmax=«20»', '[b]\nmax=20\n[a]\nmax=«20»'],
  ['one line of JSON changes on both sides', '{"a":1,"max":«20»,"z":1}', '{"new":20,"a":1,"max":«20»,"z":22}'],
  ['it spans lines', 'a«b\nc»d', 'x\na«b\ny\nc»d'],
  ['it follows an emoji', 'a=😀 «b»', 'a=😁😀 «b»'],
])('a selection stays on its text, or collapses, when %s', (_name, before, after) => {
  const map = createPositionMapper(toLines(before), toLines(after));
  expect(map(findMark(before, '«'), 'start')).toEqual(findMark(after, '«'));
  expect(map(findMark(before, '»'), 'end')).toEqual(findMark(after, '»'));
});
