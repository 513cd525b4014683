/** What a table shows: its rows sorted, in groups, and no more of them than somebody can read. */

export interface Column<Row> {
  /** Also the name of the slot that draws its cells. */
  readonly key: string;
  readonly label: string;
  /** As in `grid-template-columns`. */
  readonly width: string;
  /** What a cell says where no slot draws it. */
  readonly text?: (row: Row) => string;
  readonly mono?: boolean;
  /** At the right, with figures of one width. */
  readonly numeric?: boolean;
  /** Left out where there is little room: the detail repeats it. */
  readonly spare?: boolean;
  /** Makes it sortable: what comes first stands above in the usual direction. */
  readonly compare?: (one: Row, other: Row) => number;
  /** Whether `compare` puts the largest or newest first; without this, that of a numeric column does. */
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

/** Rows in an order; those that are equal stay as they came. */
export function inOrder<Row>(
  rows: readonly Row[],
  columns: readonly Column<Row>[],
  order: Order | null,
): readonly Row[] {
  const compare = columns.find(({ key }) => key === order?.key)?.compare;
  if (compare === undefined) return rows;
  return order?.reversed === true ? rows.toSorted((one, other) => compare(other, one)) : rows.toSorted(compare);
}

/** The order that a click on a column's head asks for. */
export const nextOrder = (order: Order | null, key: string): Order => ({
  key,
  reversed: order?.key === key && !order.reversed,
});

export type Direction = 'ascending' | 'descending';

/** How a column runs, if the rows are sorted by it. */
export const directionOf = (order: Order | null, key: string, largestFirst: boolean): Direction | undefined =>
  order?.key !== key ? undefined : order.reversed === largestFirst ? 'ascending' : 'descending';

/** Groups in the order in which their first rows stand. */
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

/** As much of each group as fits into so many rows, the first groups first. */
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
