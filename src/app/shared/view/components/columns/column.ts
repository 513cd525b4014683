/** The description of a table's column. It says what the column holds, and the table derives the width from that. */

/**
 * - `name` identifies the row. It gets room first, and is never hidden.
 * - `text` is cut when room runs out.
 * - `whole` is never cut. Use it for addresses, IDs, times and short states.
 * - `buttons` is never cut, hidden or copied.
 * - `decoration` is hidden first, together with the elements in other cells that have the class `decoration`.
 */
export type ColumnKind = 'name' | 'text' | 'whole' | 'buttons' | 'decoration';

export interface Column<Row> {
  /** The ID of the column, which is also the name of the slot that renders its cells. */
  readonly key: string;
  readonly label: string;
  /** The default is `whole` for a numeric column, `name` for the first column, and otherwise `text`. */
  readonly kind?: ColumnKind;
  /** Whether the column may be hidden when room runs out. */
  readonly spare?: boolean;
  /** Of the spare columns, the least important one is hidden first, and among equals the last one. The default is 0. */
  readonly importance?: number;
  /** Returns the text of a cell, with secrets masked. It is shown if no slot renders the cell. */
  readonly text?: (row: Row) => string;
  /** Returns the stored path or name of the znode that a cell shows. Use it instead of `text`. */
  readonly path?: (row: Row) => string;
  /** Returns the tooltip of a cell. A text that is cut gets one automatically. */
  readonly title?: (row: Row) => string | undefined;
  /** The tooltip of the heading. */
  readonly hint?: string | undefined;
  /** Whether only screen readers and the column menu name the column. */
  readonly hidesLabel?: boolean;
  readonly mono?: boolean;
  /** Whether the column is right-aligned with tabular digits. */
  readonly numeric?: boolean;
  /** Whether a long text wraps instead of being cut. The rows of a virtual list cannot grow. */
  readonly wraps?: boolean;
  /** Further classes of the cells. */
  readonly class?: string;
  /** Makes the heading a sort button. */
  readonly sorting?: 'enabled' | 'disabled';
  /** Whether the first click on the heading puts the largest or newest row first. The default is `numeric`. */
  readonly largestFirst?: boolean;
}

/** Replaces the `text` of some columns, by the column's key. */
export type CellTexts<Row> = Readonly<Record<string, (row: Row) => string>>;

/** The classes of the cells of each column, by the column's key. */
export type CellClasses = Readonly<Record<string, string>>;

/** The key of a leading column of checkboxes. The column after it counts as the first one. */
export const CHECK_COLUMN_KEY = 'check';

export const findFirstColumnIndex = (columns: readonly Column<never>[]): number =>
  columns[0]?.key === CHECK_COLUMN_KEY ? 1 : 0;

export function getColumnKind(columns: readonly Column<never>[], at: number): ColumnKind {
  const { kind, numeric } = columns[at] ?? {};
  if (kind !== undefined) return kind;
  if (numeric === true) return 'whole';
  return at === findFirstColumnIndex(columns) ? 'name' : 'text';
}
