/** The favourite znodes and the persistent watches that are remembered for a saved connection or a file. */

export interface SavedWatch {
  readonly path: string;
  readonly kind: 'persistent' | 'recursive';
}

export interface Bookmarks {
  /** The newest is first. */
  readonly favourites: string[];
  readonly watches: SavedWatch[];
  /** The label of each favourite that has one, by its path. It is missing if none has. */
  readonly labels?: Record<string, string>;
}

/** Windows send changes instead of whole lists, so that one cannot overwrite what another has just added. */
export interface BookmarksChange {
  readonly add?: Partial<Omit<Bookmarks, 'labels'>> | undefined;
  readonly remove?: Partial<Omit<Bookmarks, 'labels'>> | undefined;
  /** Sets the label of a favourite. An empty text removes it. */
  readonly label?: { readonly path: string; readonly text: string } | undefined;
}

export const NO_BOOKMARKS: Bookmarks = { favourites: [], watches: [] };
export const MAX_SAVED_WATCHES = 1_000;

export const getWatchKey = ({ path, kind }: { readonly path: string; readonly kind: string }): string =>
  `${kind} ${path}`;

/** A label is shown on one line. */
export const normalizeLabel = (text: string): string => text.replace(/[\s\p{Cc}]+/gu, ' ').trim();

/** A label ends with its favourite. */
function updateLabels(before: Bookmarks, favourites: readonly string[], label: BookmarksChange['label']) {
  const labels = { ...before.labels, ...(label && { [label.path]: normalizeLabel(label.text) }) };
  const paths = new Set(favourites);
  const kept = Object.entries(labels).filter(([path, text]) => text !== '' && paths.has(path));
  return kept.length === 0 ? {} : { labels: Object.fromEntries(kept) };
}

/** Applies a change. Repeating it has no further effect. */
export function applyBookmarksChange(before: Bookmarks, { add, remove, label }: BookmarksChange): Bookmarks {
  const known = new Set(before.favourites);
  const added = [...new Set(add?.favourites)].filter((path) => !known.has(path));
  const removed = new Set(remove?.favourites);
  const watches = new Map([...before.watches, ...(add?.watches ?? [])].map((watch) => [getWatchKey(watch), watch]));
  for (const watch of remove?.watches ?? []) watches.delete(getWatchKey(watch));

  const favourites = [...added, ...before.favourites].filter((path) => !removed.has(path));
  return {
    favourites,
    watches: [...watches.values()].slice(-MAX_SAVED_WATCHES).map(({ path, kind }) => ({ path, kind })),
    ...updateLabels(before, favourites, label),
  };
}

/** Returns the favourites whose label contains each word of a query. A label that equals the query comes first. */
export function findFavouritesByLabel({ favourites, labels = {} }: Bookmarks, query: string): string[] {
  const wanted = normalizeLabel(query).toLowerCase();
  if (wanted === '') return [];

  const getLabel = (path: string): string => labels[path]?.toLowerCase() ?? '';
  const words = wanted.split(' ');
  const found = favourites.filter((path) => words.every((word) => getLabel(path).includes(word)));
  return [...new Set([...found.filter((path) => getLabel(path) === wanted), ...found])];
}
