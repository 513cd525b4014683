/** Sorts, groups and limits the rows of a data table. */

export interface TableColumn<Row> {
  /** The id of the column, which is also the name of the slot that renders its cells. */
  readonly key: string;
  readonly label: string;
  /** The column width, in the syntax of `grid-template-columns`. */
  readonly width: string;
  /** Returns the text of a cell. It is used if no slot renders the cell. */
  readonly text?: (row: Row) => string;
  /** Returns the stored path or name of the znode that a cell shows. Use it instead of `text`. */
  readonly path?: (row: Row) => string;
  readonly mono?: boolean;
  /** Whether the column is right-aligned with tabular digits. */
  readonly numeric?: boolean;
  /**
   * Whether the column is hidden when the table is narrow. Set this only if the detail pane also shows the column's
   * information.
   */
  readonly spare?: boolean;
  /**
   * A comparator that makes the column sortable. The first click on the header sorts in the comparator's order, and a
   * second click reverses that order.
   */
  readonly compare?: (one: Row, other: Row) => number;
  /** Whether `compare` puts the largest or newest row first. The default is the value of `numeric`. */
  readonly largestFirst?: boolean;
}

/** A column of a `VirtualTable`. A numeric column sorts its largest value first. */
export interface VirtualTableColumn<Row> extends Pick<
  TableColumn<Row>,
  'key' | 'label' | 'width' | 'text' | 'numeric' | 'spare'
> {
  readonly class?: string;
  /** Returns the tooltip of a cell. */
  readonly title?: (row: Row) => string | undefined;
  /** Makes the heading a sort button, whose tooltip is `hint`. */
  readonly sorting?: 'enabled' | 'disabled';
  readonly hint?: string | undefined;
  /** Returns whether a row omits the following columns, so that this cell can span them. */
  readonly isLast?: (row: Row) => boolean;
}

/** Returns the custom properties with the column widths of a wide and of a narrow table. */
export const toGridStyle = (
  columns: readonly Pick<TableColumn<never>, 'width' | 'spare'>[],
): Record<string, string> => ({
  '--columns': columns.map(({ width }) => width).join(' '),
  '--columns-narrow': columns.flatMap(({ width, spare }) => (spare ? [] : width)).join(' '),
});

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
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    const name = groupOf(row);
    const existing = groups.get(name);
    if (existing === undefined) groups.set(name, [row]);
    else existing.push(row);
  }
  return [...groups].map(([name, members]) => ({ name, rows: members }));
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
