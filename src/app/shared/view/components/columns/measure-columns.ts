/** Measures the rendered cells of a table. Each row has one element for each column, in the order of the columns. */

import type { ColumnMeasurement } from './fit-columns.ts';

/** A longer content gets no more room. */
const MAX_CONTENT_PX = 1_200;

const ROWS = '.table-row:not(.table-head)';

function readWidths(rows: Iterable<Element>, columnCount: number): number[] {
  const widths = Array.from({ length: columnCount }, () => 0);
  for (const row of rows)
    for (const [at, cell] of [...row.children].slice(0, columnCount).entries()) {
      if (cell.classList.contains('spans')) break;
      // The browser rounds this width, so the text may need a fraction more.
      const widthPx = Math.min((cell as HTMLElement).offsetWidth + 1, MAX_CONTENT_PX);
      widths[at] = Math.max(widths[at] ?? 0, widthPx);
    }
  return widths;
}

/** Returns the length of the longest text in each column. Unlike a measurement, this needs no layout. */
export function readTextLengths(frame: HTMLElement): number[] {
  const lengths: number[] = [];
  for (const row of frame.querySelectorAll(ROWS))
    for (const [at, cell] of [...row.children].entries())
      lengths[at] = Math.max(lengths[at] ?? 0, cell.textContent.length);
  return lengths;
}

/** Lets every cell take the width of its content, and restores the layout before the browser paints. */
export function measureColumns(frame: HTMLElement, columnCount: number): ColumnMeasurement[] {
  const rows = frame.querySelectorAll(ROWS);
  // Rows that no longer wrap would shorten the page, which would then lose its scroll position.
  const { minHeight } = frame.style;
  frame.style.minHeight = `${frame.offsetHeight}px`;

  frame.dataset['measuring'] = 'all';
  const headings = readWidths(frame.querySelectorAll('.table-row.table-head'), columnCount);
  const contents = readWidths(rows, columnCount);
  const hasDecoration = frame.querySelector('.decoration') !== null;
  if (hasDecoration) frame.dataset['measuring'] = 'plain';
  const plain = hasDecoration ? readWidths(rows, columnCount) : contents;

  delete frame.dataset['measuring'];
  frame.style.minHeight = minHeight;
  return headings.map((headingPx, at) => ({ headingPx, contentPx: contents[at] ?? 0, plainPx: plain[at] ?? 0 }));
}
