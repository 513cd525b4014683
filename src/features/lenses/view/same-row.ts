/** Finds a selected row in a newer report, whose rows have no IDs and are sorted by their current problems. */

import type { LensRow } from '../contract.ts';

/** Returns the row of `after` that describes the same thing as `row` of `before`, if there still is one. */
export function findSameRow(before: readonly LensRow[], row: LensRow, after: readonly LensRow[]): LensRow | undefined {
  const name = JSON.stringify(row.cells[0]);
  const listNamesakes = (rows: readonly LensRow[]) => rows.filter(({ cells }) => JSON.stringify(cells[0]) === name);
  const old = listNamesakes(before);
  const now = listNamesakes(after);
  // A server keeps its row when it stops, but loses its znode.
  if (old.length === 1 && now.length === 1 && (row.path === null || now[0]?.path === null)) return now[0];
  const hasSamePath = ({ path }: LensRow): boolean => path === row.path;
  return now.filter(hasSamePath)[old.filter(hasSamePath).indexOf(row)];
}
