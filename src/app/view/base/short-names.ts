/** Computes the shortest tab titles that are still distinct. */

/** Returns the fewest trailing segments of a path that distinguish it from the other paths. */
export function shortestEnd(path: string, all: readonly string[]): string {
  const endOf = (one: string, names: number): string => one.split('/').slice(-names).join('/');
  const isShared = (names: number): boolean =>
    all.some((other) => other !== path && endOf(other, names) === endOf(path, names));
  let names = 1;
  while (isShared(names)) names++;
  return endOf(path, names) || path;
}
