/** Tests how a table shares its width among its columns, and the stored choices of columns. */

import { expect, test } from 'vitest';
import { loadColumnChoices, NO_COLUMN_CHOICES } from '#app/shared/view/components/columns/column-choices.ts';
import type { ColumnKind } from '#app/shared/view/components/columns/column.ts';
import { fitColumns, type ColumnDemand } from '#app/shared/view/components/columns/fit-columns.ts';

const column = (kind: ColumnKind, contentPx: number, rest: Partial<ColumnDemand> = {}): ColumnDemand => ({
  kind,
  headingPx: 50,
  contentPx,
  plainPx: contentPx,
  spare: false,
  importance: 0,
  isPinned: false,
  ...rest,
});

const NAME = column('name', 300, { isPinned: true });
const COLUMNS = [
  NAME,
  column('whole', 130),
  column('whole', 110, { plainPx: 60 }),
  column('decoration', 80),
  column('text', 400, { spare: true }),
  column('whole', 70, { spare: true, importance: 1 }),
  column('buttons', 90),
];

const listHidden = (columns: readonly ColumnDemand[], roomPx: number): number[] =>
  fitColumns(columns, roomPx).widths.flatMap((px, at) => (px === null ? [at] : []));

test('as room runs out, decoration goes first, then the least important columns, and then the table scrolls', () => {
  const describeAt = (roomPx: number) => {
    const { showsDecoration, scrolls } = fitColumns(COLUMNS, roomPx);
    return [showsDecoration, listHidden(COLUMNS, roomPx), scrolls];
  };
  expect([980, 979, 849, 649, 420, 419].map(describeAt)).toEqual([
    [true, [], false],
    [false, [3], false],
    [false, [3, 4], false],
    [false, [3, 4, 5], false],
    [false, [3, 4, 5], false],
    [false, [3, 4, 5], true],
  ]);
});

test('at any width, the columns fill the room, no heading or figure is cut, and no name is cut beside decoration', () => {
  for (let roomPx = 200; roomPx < 2_000; roomPx += 7) {
    const { widths, showsDecoration, scrolls } = fitColumns(COLUMNS, roomPx);
    const totalPx = widths.reduce((sum: number, px) => sum + (px ?? 0), 0);
    expect(scrolls ? totalPx > roomPx : totalPx <= roomPx && totalPx > roomPx - COLUMNS.length).toBe(true);
    for (const [at, { kind, contentPx, plainPx, headingPx }] of COLUMNS.entries()) {
      const mayBeCut = kind === 'text' || (kind === 'name' && !showsDecoration);
      const wholePx = showsDecoration ? contentPx : plainPx;
      expect(widths[at] ?? Infinity).toBeGreaterThanOrEqual(mayBeCut ? headingPx : wholePx);
    }
  }
});

test('a name gets its whole width before a text gets more than it needs to be read', () => {
  expect(fitColumns([NAME, column('text', 900)], 520).widths).toEqual([300, 220]);
});

test('the user’s choices outrank the automatic ones, but cannot cut a figure', () => {
  const choose = (at: number, choice: Partial<ColumnDemand>) => COLUMNS.with(at, { ...COLUMNS[at]!, ...choice });
  expect(listHidden(choose(4, { isChosen: true }), 600)).toEqual([3, 5]);
  expect(listHidden(choose(1, { isChosen: false }), 2_000)).toEqual([1]);
  expect(fitColumns(choose(0, { chosenPx: 90 }), 2_000).widths[0]).toBe(90);
  expect(fitColumns(choose(1, { chosenPx: 60 }), 2_000).widths[1]).toBe(130);
  expect(fitColumns(choose(0, { chosenPx: 900 }), 500).widths[0]).toBe(400);
});

test.each([
  [
    '{"version":1,"widths":{"path":240},"roomPx":909,"shown":{"waiting":false}}',
    { widths: { path: 240 }, roomPx: 909, shown: { waiting: false } },
  ],
  ['{"version":1,"widths":{"a":-1,"b":"wide"},"roomPx":null,"shown":{"a":1}}', NO_COLUMN_CHOICES],
  ['{"version":2,"widths":{"path":240}}', NO_COLUMN_CHOICES],
  ['null', NO_COLUMN_CHOICES],
  ['{', NO_COLUMN_CHOICES],
])('the stored choices %s are read without their invalid parts', (stored, choices) => {
  expect(loadColumnChoices('locks', { getItem: (key) => (key === 'zooscope.columns.locks' ? stored : null) })).toEqual(
    choices,
  );
});

test('a long name does not push a result out of view when only the text after it needs scrolling', () => {
  const { widths, scrolls } = fitColumns([column('whole', 200), NAME, column('whole', 80), column('text', 900)], 480);
  expect([scrolls, widths]).toEqual([true, [200, 200, 80, 200]]);
});
