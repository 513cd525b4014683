/** Turns rows into tab-separated text. It is the displayed text, so a secret that is masked stays masked. */

import { formatZnodePath } from '#core/values/readable-names.ts';
import type { CellTexts, Column } from './column.ts';
import type { PlacedColumn } from './use-column-layout.ts';

const isCopied = ({ kind, isHiddenByUser }: PlacedColumn): boolean =>
  kind !== 'buttons' && kind !== 'decoration' && !isHiddenByUser;

function readText(node: Node): string {
  if (node instanceof Text) return node.data;
  if (!(node instanceof Element) || node.matches('.sr-only, .decoration, [data-whitespace]')) return '';
  if (node.hasAttribute('data-copied-text')) return node.getAttribute('data-copied-text') ?? '';
  if (node instanceof HTMLInputElement) return node.value;
  if (node.matches('svg')) return node.matches('.lucide-arrow-right') ? '→' : '';
  // The label of a path may be abbreviated.
  if (node.matches('.node-name')) return node.getAttribute('title') ?? node.textContent;

  const parts = [...node.childNodes].map(readText).filter((part) => part !== '');
  if (node.matches('.badge')) return ` ${parts.join('').trim()} `;
  const hasLines = [...node.children].some((child) => child.matches('li, p'));
  return parts.join(hasLines || /flex|grid/.test(getComputedStyle(node).display) ? ' ' : '');
}

/** The whitespace of the markup is dropped. That at the end of a value is drawn as symbols, and copied as it is stored. */
function readCell(cell: Element): string {
  const trailing = cell.querySelector('[data-whitespace]:last-child')?.getAttribute('data-whitespace') ?? '';
  return readText(cell).trim() + trailing;
}

/** Several rows get a line of headings. */
function formatLines(columns: readonly Column<never>[], rows: readonly (readonly string[])[]): string {
  const lines = rows.length > 1 ? [columns.map(({ label }) => label), ...rows] : rows;
  return lines.map((cells) => cells.map((cell) => cell.replace(/[\t\r\n]+/g, ' ')).join('\t')).join('\n');
}

export function formatRenderedRows(placed: readonly PlacedColumn[], rows: readonly Element[]): string {
  const readCells = ({ children }: Element): string[] =>
    placed.flatMap((each, at) => {
      const cell = children[at];
      if (!isCopied(each)) return [];
      return cell === undefined ? '' : readCell(cell);
    });
  const columns = placed.filter(isCopied).map(({ column }) => column);
  return formatLines(columns, rows.map(readCells));
}

/** Formats rows that need not be rendered. A column that only a slot can draw is left out. */
export function formatRecords<Row>(
  placed: readonly PlacedColumn[],
  rows: readonly Row[],
  texts: CellTexts<Row> = {},
): string {
  const columns = placed
    .filter(isCopied)
    .map(({ column }) => ({ ...column, text: texts[column.key] ?? column.text }) as Column<Row>)
    .filter(({ text, path }) => text ?? path);
  const readCells = (row: Row): string[] =>
    columns.map(({ text, path }) => (path ? formatZnodePath(path(row)) : (text?.(row).trimStart() ?? '')));
  return formatLines(columns, rows.map(readCells));
}
