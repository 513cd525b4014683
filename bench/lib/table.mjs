/** Summarizes benchmark results and prints them as tables. */

/** @param {readonly number[]} values */
export const computeMedian = (values) => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? NaN;

/** @param {readonly number[]} values @param {number} share */
export const computeQuantile = (values, share) =>
  [...values].sort((a, b) => a - b)[Math.min(values.length - 1, Math.floor(values.length * share))] ?? NaN;

/** @param {number | undefined} ours @param {number | undefined} apache */
export const formatRatio = (ours, apache) => ((ours ?? NaN) / (apache ?? NaN)).toFixed(2);

/**
 * Prints the rows with aligned columns. The first row is the header.
 * @param {readonly (readonly string[])[]} rows
 */
export function printTable(rows) {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => (row[column] ?? '').length)));
  for (const row of rows) printRow(row, widths);
  console.log();
}

/**
 * Prints the header of a table whose rows are not known yet.
 * @param {readonly string[]} header Each title is as wide as its column.
 * @returns {(row: readonly string[]) => void} Prints one row.
 */
export function startTable(header) {
  const widths = header.map((title) => title.length);
  printRow(header, widths);
  return (row) => printRow(row, widths);
}

/** @param {readonly string[]} row @param {readonly number[]} widths */
function printRow(row, widths) {
  console.log(
    row
      .map((cell, column) => (column === 0 ? cell.padEnd(widths[0] ?? 0) : cell.padStart(widths[column] ?? 0)))
      .join('  '),
  );
}
