/** Names of tabs: as short as they can be without two being alike. */

/** The end of a path, with as many of its parents as tell it from the others. */
export function shortestEnd(path: string, all: readonly string[]): string {
  const endOf = (one: string, names: number): string => one.split('/').slice(-names).join('/');
  const isShared = (names: number): boolean =>
    all.some((other) => other !== path && endOf(other, names) === endOf(path, names));
  let names = 1;
  while (isShared(names)) names++;
  return endOf(path, names) || path;
}
