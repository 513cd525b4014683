import { describe, expect, test, vi } from 'vitest';
import { runSlicedTaskWithoutPausing } from '#app/shared/view/base/time-slicing.ts';
import type { ChildNames } from '#app/shared/view/names/child-names.ts';
import { FlatTree, STATUS_NOTE_ROW_INDEX, type TreeNodeRef } from '#app/tree/view/rows/flat-tree.ts';
import type { ChildListingStatusRow } from '#app/tree/view/rows/listing.ts';
import { compareNames, NATURAL_NAME_ORDER } from '#app/shared/view/names/name-order.ts';
import { TreeRowList } from '#app/tree/view/rows/row-list.ts';

/** A simple reference implementation of the tree, which uses objects and recomputes all rows on every call. */
class ReferenceTree {
  readonly roots: ReferenceNode[] = [];
  query = '';

  rows(): string[] {
    return this.roots.flatMap((root) => this.#rowsOf(root, 0, root.name));
  }

  #rowsOf(node: ReferenceNode, depth: number, path: string): string[] {
    const below: string[] = [];
    if (node.expanded && node.children !== null) {
      if (node.note !== null && this.query === '') below.push(`${depth + 1} (${node.note.kind}) ${path}`);
      for (const child of node.children)
        below.push(...this.#rowsOf(child, depth + 1, path === '/' ? `/${child.name}` : `${path}/${child.name}`));
    }
    const isMatch = node.name.toLowerCase().includes(this.query);
    return this.query === '' || isMatch || below.length > 0 ? [`${depth} ${path}`, ...below] : [];
  }

  all(): { node: ReferenceNode; path: string }[] {
    const walk = (node: ReferenceNode, path: string): { node: ReferenceNode; path: string }[] => [
      { node, path },
      ...(node.children ?? []).flatMap((child) =>
        walk(child, path === '/' ? `/${child.name}` : `${path}/${child.name}`),
      ),
    ];
    return this.roots.flatMap((root) => walk(root, root.name));
  }
}

interface ReferenceNode {
  name: string;
  children: ReferenceNode[] | null;
  note: ChildListingStatusRow | null;
  expanded: boolean;
}

const createReferenceNode = (name: string): ReferenceNode => ({ name, children: null, note: null, expanded: false });

function rowsOf(tree: FlatTree): string[] {
  return Array.from({ length: tree.rowCount }, (_, row) => {
    const position = tree.at(row);
    if (position.index === STATUS_NOTE_ROW_INDEX)
      return `${position.listing.depth} (${position.listing.note?.kind}) ${position.listing.path}`;
    return `${position.listing.depth} ${tree.pathOf(position)}`;
  });
}

function locate(tree: FlatTree, path: string): TreeNodeRef {
  const position = tree.locate(path);
  if (position === null) expect.unreachable(`${path} is not in the tree`);
  return position;
}

function listChildren(tree: FlatTree, path: string, names: string[], note: ChildListingStatusRow | null = null): void {
  tree.setChildren(locate(tree, path), names, note);
  tree.expand(locate(tree, path));
}

function createSampleTree(): FlatTree {
  const tree = new FlatTree();
  tree.setRoots(['/']);
  listChildren(tree, '/', ['b', 'a', 'c']);
  listChildren(tree, '/b', ['n-10', 'n-9']);
  return tree;
}

test('the row list stores consecutive children without allocating for each row', () => {
  const siblings = 2 ** 40;
  const rows = new TreeRowList();
  rows.push(1, 0, siblings);
  rows.push(2, STATUS_NOTE_ROW_INDEX);
  const tail = new TreeRowList();
  tail.pushRows(rows, 5, rows.length);
  expect([tail.length, tail.index(0), tail.owner(siblings - 5)]).toEqual([siblings - 4, 5, 2]);
  expect([tail.find(1, 4), tail.find(1, 7), tail.find(1, siblings)]).toEqual([-1, 2, -1]);
});

describe('the flat tree', () => {
  test('shows the expanded znodes in sorted depth-first order', () => {
    expect(rowsOf(createSampleTree())).toEqual(['0 /', '1 /a', '1 /b', '2 /b/n-9', '2 /b/n-10', '1 /c']);
  });

  test('remembers the expanded descendants of a collapsed znode', () => {
    const tree = createSampleTree();
    tree.collapse(locate(tree, '/'));
    expect(rowsOf(tree)).toEqual(['0 /']);
    tree.expand(locate(tree, '/'));
    expect(rowsOf(tree)).toEqual(['0 /', '1 /a', '1 /b', '2 /b/n-9', '2 /b/n-10', '1 /c']);
  });

  test('keeps the expansion of remaining children after a new listing', () => {
    const tree = createSampleTree();
    tree.setChildren(locate(tree, '/'), ['d', 'b', '0'], null);
    expect(rowsOf(tree)).toEqual(['0 /', '1 /0', '1 /b', '2 /b/n-9', '2 /b/n-10', '1 /d']);
    expect(tree.locate('/a')).toBeNull();
  });

  test('shows a note row above the children, or alone if there are none', () => {
    const tree = createSampleTree();
    listChildren(tree, '/a', [], { kind: 'empty' });
    tree.setNote(locate(tree, '/b/n-9').listing, { kind: 'stale' });
    expect(rowsOf(tree)).toEqual([
      '0 /',
      '1 /a',
      '2 (empty) /a',
      '1 /b',
      '2 (stale) /b',
      '2 /b/n-9',
      '2 /b/n-10',
      '1 /c',
    ]);
  });

  test('shows an additional root next to "/", with its own children', () => {
    const tree = new FlatTree();
    tree.setRoots(['/', '/secret/open']);
    listChildren(tree, '/', [], { kind: 'denied' });
    listChildren(tree, '/secret/open', ['x']);
    expect(rowsOf(tree)).toEqual(['0 /', '1 (denied) /', '0 /secret/open', '1 /secret/open/x']);
    tree.setRoots(['/secret/open']);
    expect(rowsOf(tree)).toEqual(['0 /secret/open', '1 /secret/open/x']);
  });

  test('keeps only matching znodes and their ancestors when filtered', () => {
    const tree = createSampleTree();
    tree.setQuery('n-1');
    expect(rowsOf(tree)).toEqual(['0 /', '1 /b', '2 /b/n-10']);
    tree.setQuery('N-1');
    expect(rowsOf(tree)).toEqual([]);
    tree.setQuery('');
    expect(tree.rowCount).toBe(6);
  });

  test.each([
    ['10.0.0.7:20880', ['dubbo%3A%2F%2F10.0.0.7%3A20880%2Forders']],
    ['dubbo://', ['dubbo%3A%2F%2F10.0.0.7%3A20880%2Forders', 'dubbo%3a%2f%2fother']],
    ['%2F', ['dubbo%3A%2F%2F10.0.0.7%3A20880%2Forders']],
    ['100%', ['100%']],
  ])('matches the filter %s against both the raw and the URL-decoded name', (query, found) => {
    const tree = new FlatTree();
    tree.setRoots(['/']);
    listChildren(tree, '/', ['100%', 'dubbo%3A%2F%2F10.0.0.7%3A20880%2Forders', 'dubbo%3a%2f%2fother', '%zz:']);
    tree.setQuery(query);
    expect(rowsOf(tree).slice(1)).toEqual(found.map((name) => `1 /${name}`));
  });

  test('prepares a filter in steps, and does not reread the names of a large listing when other rows change', () => {
    const tree = createSampleTree();
    listChildren(
      tree,
      '/a',
      Array.from({ length: 70_000 }, (_, n) => `n-${n}`),
    );
    expect([...tree.prepareQuery('n-69999')].length).toBeGreaterThan(5);
    const prepared = runSlicedTaskWithoutPausing(tree.prepareQuery('n-69999'));
    const reads = vi.spyOn(tree.listingOf(locate(tree, '/a'))?.names as ChildNames, 'at');
    tree.setQuery('n-69999', prepared);
    listChildren(tree, '/b', ['n-699990', 'other']);
    expect(reads).not.toHaveBeenCalled();
    expect(rowsOf(tree)).toEqual(['0 /', '1 /a', '2 /a/n-69999', '1 /b', '2 /b/n-699990']);
  });

  test('keeps expansion when the sort order changes', () => {
    const tree = createSampleTree();
    tree.setOrder({ ...NATURAL_NAME_ORDER, by: 'codeUnit' });
    expect(rowsOf(tree)).toEqual(['0 /', '1 /a', '1 /b', '2 /b/n-10', '2 /b/n-9', '1 /c']);
  });

  test('returns expanded paths parents first, up to the limit', () => {
    const tree = createSampleTree();
    listChildren(tree, '/b/n-9', ['x']);
    expect(tree.expandedPaths(10)).toEqual(['/', '/b', '/b/n-9']);
    expect(tree.expandedPaths(2)).toEqual(['/', '/b']);
  });
});

/** Creates a seeded random number generator. */
function createRandom(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

const NOTES: readonly (ChildListingStatusRow | null)[] = [
  null,
  null,
  null,
  { kind: 'stale' },
  { kind: 'wide', count: 9, bytes: 1_000 },
  { kind: 'denied' },
];

/**
 * Applies one random operation to both trees.
 *
 * @returns A description of the operation.
 */
function applyRandomOperation(tree: FlatTree, reference: ReferenceTree, pick: (below: number) => number): string {
  const all = reference.all();
  const { node, path } = all[pick(all.length)] as { node: ReferenceNode; path: string };
  const position = locate(tree, path);
  switch (pick(7)) {
    case 0:
    case 1: {
      const names = [...new Set(Array.from({ length: pick(6) }, () => `${'ab'[pick(2)] as string}${pick(12)}`))];
      const note = NOTES[pick(NOTES.length)] as ChildListingStatusRow | null;
      tree.setChildren(position, names, note);
      const old = node.children ?? [];
      node.children = names
        .map((name) => old.find((child) => child.name === name) ?? createReferenceNode(name))
        .sort((a, b) => compareNames(a.name, b.name, NATURAL_NAME_ORDER));
      node.note = note;
      return `list ${path}: ${names.join(' ')} ${note?.kind}`;
    }
    case 2:
    case 3:
      tree.expand(position);
      if (node.children !== null) node.expanded = true;
      return `expand ${path}`;
    case 4:
      tree.collapse(position);
      node.expanded = false;
      return `collapse ${path}`;
    case 5: {
      const query = ['', '', 'a', 'b1', '2'][pick(5)] as string;
      tree.setQuery(query);
      reference.query = query;
      return `filter ${query}`;
    }
    default: {
      const listing = tree.listingOf(position);
      const note = NOTES[pick(NOTES.length)] as ChildListingStatusRow | null;
      if (listing !== undefined) {
        tree.setNote(listing, note);
        node.note = note;
      }
      return `note ${path} ${note?.kind}`;
    }
  }
}

describe('the flat tree, compared with a reference implementation,', () => {
  test.each([1, 2, 3, 4, 5, 6, 7, 8])(
    'shows the same rows after every one of 400 random operations, seed %i',
    (seed) => {
      const pick = createRandom(seed);
      const tree = new FlatTree();
      const reference = new ReferenceTree();
      tree.setRoots(['/', '/x/y']);
      reference.roots.push(createReferenceNode('/'), createReferenceNode('/x/y'));
      const operations: string[] = [];
      for (let i = 0; i < 400; i++) {
        operations.push(applyRandomOperation(tree, reference, pick));
        expect(rowsOf(tree), operations.slice(-6).join('\n')).toEqual(reference.rows());
      }
    },
  );

  test('maps each znode to its row, and a hidden znode to -1', () => {
    const tree = createSampleTree();
    for (let row = 0; row < tree.rowCount; row++) expect(tree.rowOf(tree.at(row))).toBe(row);
    tree.collapse(locate(tree, '/b'));
    expect(tree.rowOf(locate(tree, '/b/n-9'))).toBe(-1);
  });
});
