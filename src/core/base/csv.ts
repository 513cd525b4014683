/** Writes CSV that is safe to open in a spreadsheet. */

/** Null and undefined become an empty cell. */
export type CsvCell = string | number | boolean | null | undefined;

/** Matches text that a spreadsheet evaluates even inside quotes, such as `=1+1`. An apostrophe prevents that. */
const FORMULA_START = /^\s*[=+\-@]|^[\t\r]/;

function formatCell(cell: CsvCell): string {
  if (typeof cell !== 'string') return String(cell ?? '');
  const text = FORMULA_START.test(cell) ? `'${cell}` : cell;
  return `"${text.replaceAll('"', '""')}"`;
}

/** @param columns The names for the header, which is not quoted. */
export function formatCsv(columns: readonly string[], rows: readonly (readonly CsvCell[])[]): string {
  return [columns, ...rows.map((row) => row.map(formatCell))].map((cells) => `${cells.join(',')}\r\n`).join('');
}

/** Adds the byte order mark that Excel needs to read UTF-8. */
export const formatCsvForExcel: typeof formatCsv = (columns, rows) => `\ufeff${formatCsv(columns, rows)}`;
