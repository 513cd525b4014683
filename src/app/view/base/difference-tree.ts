/** Arranges differences as a tree of collapsible branches, each with a count of the differences below it. */

/** The only field of a difference that is needed to place it in the tree. */
export interface DifferenceWithPath {
  /** The path relative to the root of the comparison. It is empty for the root itself. */
  readonly path: string;
}

export interface DifferenceRow<T extends DifferenceWithPath> {
  readonly path: string;
  readonly name: string;
  readonly depth: number;
  /** The difference at this path, or null if only descendants differ. */
  readonly item: T | null;
  /** The number of differences among the descendants. */
  readonly below: number;
  readonly open: boolean;
}

interface Branch<T> {
  readonly path: string;
  readonly name: string;
  item: T | null;
  below: number;
  readonly children: Map<string, Branch<T>>;
}

const createBranch = <T>(path: string, name: string): Branch<T> => ({
  path,
  name,
  item: null,
  below: 0,
  children: new Map(),
});

/**
 * Returns the visible rows. A branch precedes its children, and siblings keep the order of `items`.
 *
 * @param closed The paths of the collapsed branches.
 * @param rootName The label of the root row.
 */
export function buildDifferenceRows<T extends DifferenceWithPath>(
  items: readonly T[],
  closed: ReadonlySet<string>,
  rootName: string,
): DifferenceRow<T>[] {
  const root = createBranch<T>('', rootName);
  for (const item of items) insertItem(root, item);
  const rows: DifferenceRow<T>[] = [];
  const walk = (at: Branch<T>, depth: number): void => {
    const open = !closed.has(at.path);
    rows.push({ path: at.path, name: at.name, depth, item: at.item, below: at.below, open });
    if (open) for (const child of at.children.values()) walk(child, depth + 1);
  };
  walk(root, 0);
  return rows;
}

function insertItem<T extends DifferenceWithPath>(root: Branch<T>, item: T): void {
  let at = root;
  let path = '';
  for (const name of item.path === '' ? [] : item.path.split('/')) {
    at.below++;
    path = path === '' ? name : `${path}/${name}`;
    let next = at.children.get(name);
    if (next === undefined) at.children.set(name, (next = createBranch(path, name)));
    at = next;
  }
  at.item = item;
}
