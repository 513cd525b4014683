/** Summarizes benchmark results and prints them as tables. */

/** @param {readonly number[]} values */
export const computeMedian = (values) => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? NaN;

/** @param {number | undefined} ours @param {number | undefined} apache */
export const formatRatio = (ours, apache) => ((ours ?? NaN) / (apache ?? NaN)).toFixed(2);

/**
 * Prints the rows with aligned columns. The first row is the header.
 * @param {readonly (readonly string[])[]} rows
 */
export function printTable(rows) {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => (row[column] ?? '').length)));
  for (const row of rows)
    console.log(
      row
        .map((cell, column) => (column === 0 ? cell.padEnd(widths[0] ?? 0) : cell.padStart(widths[column] ?? 0)))
        .join('  '),
    );
  console.log();
}
