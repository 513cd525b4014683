/** Tests which columns a table shows after the user has resized one. */

import { createPinia, setActivePinia } from 'pinia';
import { expect, test } from 'vitest';
import { shallowRef } from 'vue';
import type { Column } from '#app/shared/view/components/columns/column.ts';
import { useColumnLayout } from '#app/shared/view/components/columns/use-column-layout.ts';

const COLUMNS: readonly Column<never>[] = [
  { key: 'path', label: 'Path' },
  { key: 'address', label: 'Address', kind: 'whole', spare: true },
  { key: 'waiters', label: 'Waiters', numeric: true },
  { key: 'wait', label: 'Wait', numeric: true, spare: true, importance: 1 },
];

/** Each column after the path needs 100 pixels, and the table has exactly enough room. */
function createTable(pathPx = 100) {
  setActivePinia(createPinia());
  const roomPx = shallowRef(pathPx + 300);
  const byKey = shallowRef(new Map(COLUMNS.map(({ key }) => [key, { headingPx: 100, contentPx: 100, plainPx: 100 }])));
  byKey.value.set('path', { headingPx: 100, contentPx: pathPx, plainPx: pathPx });
  const layout = useColumnLayout(
    () => null,
    () => COLUMNS,
    { byKey, roomPx, remeasure: () => undefined },
  );
  const listShown = () => layout.placed.value.filter(({ isShown }) => isShown).map(({ column }) => column.key);
  return { layout, roomPx, listShown };
}

test('widening a column hides none before it, so its edge stays under the pointer', () => {
  const { layout, listShown } = createTable();
  layout.resize(2, 160);
  expect(listShown()).toEqual(['path', 'address', 'waiters']);
});

test('a narrower table still hides a spare column, and resizing does not bring it back', () => {
  const { layout, roomPx, listShown } = createTable();
  layout.resize(2, 100);
  roomPx.value = 320;
  expect(listShown()).toEqual(['path', 'waiters', 'wait']);

  layout.resize(2, 110);
  expect(listShown()).toEqual(['path', 'waiters', 'wait']);
});

test.each([
  ['a later column', 2, 110],
  ['the path itself', 0, 300],
])('after %s was resized, the path still gets room first in a narrower table', (_name, at, widthPx) => {
  const { layout, roomPx, listShown } = createTable(300);
  layout.resize(at, widthPx);
  roomPx.value = 420;
  expect(listShown()).toEqual(['path', 'waiters']);
  expect(layout.placed.value[0]?.widthPx).toBeGreaterThanOrEqual(300);
});

test('a path that the user has narrowed does not outgrow that width in a narrower table', () => {
  const { layout, roomPx } = createTable(300);
  layout.resize(0, 150);
  roomPx.value = 560;
  expect(layout.placed.value[0]?.widthPx).toBe(150);
});
