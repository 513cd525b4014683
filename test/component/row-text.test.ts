import { expect, test } from 'vitest';
import { formatRenderedRows } from '#app/shared/view/components/columns/row-text.ts';

test.each([
  ['<ul><li>world:anyone:r</li><li>ip:10.0.0.1:rw</li></ul>', 'world:anyone:r ip:10.0.0.1:rw'],
  ['<p>One.</p><p>Two.</p>', 'One. Two.'],
  ['led<mark>g</mark>er', 'ledger'],
  [' <span>on</span><span data-whitespace="  ">··</span> ', 'on  '],
  ['on<span data-whitespace=" ">·</span> → <span>off</span>', 'on → off'],
  ['<p style="display: flex"><i data-copied-text="db-7">db-</i><i data-copied-text="">7</i></p>', 'db-7'],
])('the copy of the cell %s is “%s”', (html, expected) => {
  const row = document.createElement('div');
  row.innerHTML = `<div>${html}</div>`;
  const column = { key: 'cell', label: 'Cell' };
  const placed = { column, kind: 'text', isPinned: false, isShown: true, isHiddenByUser: false, widthPx: 100 } as const;

  expect(formatRenderedRows([placed], [row])).toBe(expected);
});
