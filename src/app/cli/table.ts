/** Formats rows as an aligned table for a terminal. */

/**
 * Formats rows as a text table. Each column is as wide as its longest cell. A column that is empty in every row is
 * omitted.
 */
export function table(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  const used = heads.map((_head, column) => column).filter((column) => rows.some((row) => row[column] !== ''));
  const widths = new Map(
    used.map((column) => [
      column,
      rows.reduce((most, row) => Math.max(most, columnsOf(row[column] ?? '')), heads[column]?.length ?? 0),
    ]),
  );
  return [heads, ...rows]
    .map(
      (row) =>
        `${used
          .map((column) => padded(row[column] ?? '', widths.get(column) ?? 0))
          .join('  ')
          .trimEnd()}\n`,
    )
    .join('');
}

/** Matches Chinese, Japanese and Korean characters, which are two columns wide in a terminal. */
const WIDE = /[\u2e80-\ua4cf\uac00-\ud7a3\uff01-\uff60]/g;
const columnsOf = (text: string): number => text.length + (text.match(WIDE)?.length ?? 0);
const padded = (text: string, columns: number): string => text + ' '.repeat(Math.max(0, columns - columnsOf(text)));
