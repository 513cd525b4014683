/** Expands the command line of a step. */

const ARGUMENT = /'([^']*)'|\S+/g;
/** `$ID2` is the first undo ID that step 2 printed, and `$EACH_ID2` is each of them. */
const UNDO_ID = /\$(EACH_)?ID(\d+)/;

/**
 * Returns the arguments of each run of the command. There is none if it needs an undo ID that was not printed.
 *
 * @param variables The values by name, such as `$ZK`.
 * @param undoIds The IDs that each earlier step printed, by its number.
 */
export function expandCommandLine(
  line: string,
  variables: Readonly<Record<string, string>>,
  undoIds: ReadonlyMap<number, readonly string[]>,
): string[][] {
  const split = (text: string): string[] =>
    [...text.matchAll(ARGUMENT)].map(([word, quoted = word]) =>
      quoted.replace(/\$[A-Z]+/g, (name) => variables[name] ?? name),
    );

  const reference = UNDO_ID.exec(line);
  if (reference === null) return [split(line)];

  const [variable, each, step] = reference;
  const printed = undoIds.get(Number(step)) ?? [];
  return (each === undefined ? printed.slice(0, 1) : printed).map((id) => split(line.replace(variable, id)));
}
