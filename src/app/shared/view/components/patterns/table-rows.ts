/** Sorts, groups and limits the rows of a data table. */

import type { Column } from '../columns/column.ts';

/** The height of a row of a `VirtualTable`, and of its headings. */
export const VIRTUAL_ROW_PX = { normal: 30, dense: 22 } as const;

/** Returns the height at which a `VirtualTable` shows its headings and this many rows. */
export const getVirtualTablePx = (rowCount: number, density: keyof typeof VIRTUAL_ROW_PX = 'normal'): number =>
  (rowCount + 1) * VIRTUAL_ROW_PX[density] + 2;

export interface TableColumn<Row> extends Omit<Column<Row>, 'sorting'> {
  /**
   * A comparator that makes the column sortable. The first click on the header sorts in the comparator's order, and a
   * second click reverses that order.
   */
  readonly compare?: (one: Row, other: Row) => number;
}

export interface VirtualTableColumn<Row> extends Omit<Column<Row>, 'wraps'> {
  /** Returns whether a row omits the following columns, so that this cell spans them. */
  readonly isLast?: (row: Row) => boolean;
}

export interface TableSortOrder {
  readonly key: string;
  readonly reversed: boolean;
}

export interface TableRowGroup<Row> {
  readonly name: string;
  readonly rows: readonly Row[];
}

/** Sorts the rows by the column named in `order`. The sort is stable. */
export function sortTableRows<Row>(
  rows: readonly Row[],
  columns: readonly TableColumn<Row>[],
  order: TableSortOrder | null,
): readonly Row[] {
  const compare = columns.find(({ key }) => key === order?.key)?.compare;
  if (compare === undefined) return rows;
  return order?.reversed === true ? rows.toSorted((one, other) => compare(other, one)) : rows.toSorted(compare);
}

/** Returns the sort order after a click on the header of the column `key`. */
export const getNextSortOrder = (order: TableSortOrder | null, key: string): TableSortOrder => ({
  key,
  reversed: order?.key === key && !order.reversed,
});

export type SortDirection = 'ascending' | 'descending';

/** Returns the sort direction of a column, or undefined if the table is not sorted by it. */
export const getColumnSortDirection = (
  order: TableSortOrder | null,
  key: string,
  largestFirst: boolean,
): SortDirection | undefined =>
  order?.key !== key ? undefined : order.reversed === largestFirst ? 'ascending' : 'descending';

/** Groups the rows by name. The groups are ordered by their first row. */
export function groupTableRows<Row>(
  rows: readonly Row[],
  groupOf: (row: Row) => string,
): readonly TableRowGroup<Row>[] {
  const groups = Map.groupBy(rows, (row) => groupOf(row));
  return Array.from(groups, ([name, members]) => ({ name, rows: members }));
}

/** Truncates the groups to `maxRows` rows in total, filling the earlier groups first. */
export function limitGroupedRows<Row>(
  groups: readonly TableRowGroup<Row>[],
  maxRows: number,
): readonly TableRowGroup<Row>[] {
  let remaining = maxRows;
  const limited: TableRowGroup<Row>[] = [];
  for (const { name, rows } of groups) {
    if (remaining <= 0) break;
    limited.push({ name, rows: rows.slice(0, remaining) });
    remaining -= rows.length;
  }
  return limited;
}
