/** Sorts, groups and limits the rows of a data table. */

export interface Column<Row> {
  /** The id of the column, which is also the name of the slot that renders its cells. */
  readonly key: string;
  readonly label: string;
  /** The column width, in the syntax of `grid-template-columns`. */
  readonly width: string;
  /** Returns the text of a cell. It is used if no slot renders the cell. */
  readonly text?: (row: Row) => string;
  readonly mono?: boolean;
  /** Whether the column is right-aligned with tabular digits. */
  readonly numeric?: boolean;
  /** Whether the column is hidden in a narrow table. The detail pane must then show the same information. */
  readonly spare?: boolean;
  /** Makes the column sortable. It defines the order on the first click, and a second click reverses it. */
  readonly compare?: (one: Row, other: Row) => number;
  /** Whether `compare` puts the largest or newest row first. The default is the value of `numeric`. */
  readonly largestFirst?: boolean;
}

export interface Order {
  readonly key: string;
  readonly reversed: boolean;
}

export interface Group<Row> {
  readonly name: string;
  readonly rows: readonly Row[];
}

/** Sorts the rows by the column named in `order`. The sort is stable. */
export function inOrder<Row>(
  rows: readonly Row[],
  columns: readonly Column<Row>[],
  order: Order | null,
): readonly Row[] {
  const compare = columns.find(({ key }) => key === order?.key)?.compare;
  if (compare === undefined) return rows;
  return order?.reversed === true ? rows.toSorted((one, other) => compare(other, one)) : rows.toSorted(compare);
}

/** Returns the sort order after a click on the header of the column `key`. */
export const nextOrder = (order: Order | null, key: string): Order => ({
  key,
  reversed: order?.key === key && !order.reversed,
});

export type Direction = 'ascending' | 'descending';

/** Returns the sort direction of a column, or undefined if the table is not sorted by it. */
export const directionOf = (order: Order | null, key: string, largestFirst: boolean): Direction | undefined =>
  order?.key !== key ? undefined : order.reversed === largestFirst ? 'ascending' : 'descending';

/** Groups the rows by name. The groups are ordered by their first row. */
export function inGroups<Row>(rows: readonly Row[], groupOf: (row: Row) => string): readonly Group<Row>[] {
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    const name = groupOf(row);
    const present = groups.get(name);
    if (present === undefined) groups.set(name, [row]);
    else present.push(row);
  }
  return [...groups].map(([name, members]) => ({ name, rows: members }));
}

/** Truncates the groups to `maxRows` rows in total, filling the earlier groups first. */
export function firstOf<Row>(groups: readonly Group<Row>[], most: number): readonly Group<Row>[] {
  let left = most;
  const shown: Group<Row>[] = [];
  for (const { name, rows } of groups) {
    if (left <= 0) break;
    shown.push({ name, rows: rows.slice(0, left) });
    left -= rows.length;
  }
  return shown;
}
