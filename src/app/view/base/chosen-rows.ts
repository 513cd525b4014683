/**
 * Rows of a list that are chosen to have something done to all of them: the rules of clicks and keys. Pure: each
 * function takes a state and gives the next one. Rows are told by a name that stays with them.
 */

export interface ChosenRows {
  readonly names: ReadonlySet<string>;
  /** Where a range begins: the row that was chosen last by itself. */
  readonly anchor: string | null;
}

export const NONE_CHOSEN: ChosenRows = { names: new Set(), anchor: null };

/** One row more, or one less. */
export function toggled({ names }: ChosenRows, name: string): ChosenRows {
  const next = new Set(names);
  if (!next.delete(name)) next.add(name);
  return { names: next, anchor: name };
}

/**
 * All from where the range begins to a row, in place of what was chosen.
 *
 * @param order of the rows as they are shown
 * @param from where a range begins as long as none has
 */
export function ranged(
  { anchor }: ChosenRows,
  order: readonly string[],
  from: string | undefined,
  to: string,
): ChosenRows {
  const begin = [anchor, from].find((name) => name != null && order.includes(name)) ?? to;
  const [first = 0, last = 0] = [order.indexOf(begin), order.indexOf(to)].sort((a, b) => a - b);
  return { names: new Set(order.slice(first, last + 1)), anchor: begin };
}

export const allOf = (order: readonly string[]): ChosenRows => ({ names: new Set(order), anchor: order[0] ?? null });

/** Without those that are not there any more; the same state where all are. */
export function stillThere(chosen: ChosenRows, there: readonly string[]): ChosenRows {
  if (chosen.names.size === 0) return chosen;
  const known = new Set(there);
  const names = new Set([...chosen.names].filter((name) => known.has(name)));
  return names.size === chosen.names.size ? chosen : { names, anchor: chosen.anchor };
}
