import { describe, expect, test } from 'vitest';
import {
  listZnodesToWriteForCheckedRows,
  hasCheckedAncestor,
  isPathChecked,
  type DifferenceWithAction,
} from '../../../../src/app/view/base/difference-selection.ts';
import { buildDifferenceRows } from '../../../../src/app/view/base/difference-tree.ts';

const item = (path: string, action: string): DifferenceWithAction => ({ path, action });
const ITEMS = [
  item('config', 'change'),
  item('config/db', 'create'),
  item('config/db/replica', 'create'),
  item('config/old', 'remove'),
  item('limits', 'change'),
];
const paths = (selected: readonly { path: string; below: boolean }[]): string[] =>
  selected.map(({ path, below }) => `${path}${below ? '/**' : ''}`);

describe('the selection in a comparison', () => {
  test('expands a checked branch to every listed difference below it', () => {
    expect(paths(listZnodesToWriteForCheckedRows(ITEMS, new Set(['config']), 'remove', true))).toEqual([
      'config',
      'config/db',
      'config/db/replica',
      'config/old',
    ]);
    expect(paths(listZnodesToWriteForCheckedRows(ITEMS, new Set(['']), 'remove', true))).toHaveLength(ITEMS.length);
  });

  test('includes each missing ancestor once, before its descendant', () => {
    expect(paths(listZnodesToWriteForCheckedRows(ITEMS, new Set(['config/db/replica']), 'create', true))).toEqual([
      'config/db',
      'config/db/replica',
    ]);
    // With `remove`, the difference is applied by deleting the znode, so no ancestor has to be created.
    expect(paths(listZnodesToWriteForCheckedRows(ITEMS, new Set(['config/db/replica']), 'remove', true))).toEqual([
      'config/db/replica',
    ]);
  });

  test('selects the whole subtree of a branch if the list of differences is incomplete', () => {
    expect(
      paths(listZnodesToWriteForCheckedRows(ITEMS, new Set(['config', 'config/db', 'limits']), 'create', false)),
    ).toEqual(['config/**', 'limits/**']);
  });

  test('treats a znode below a checked branch as checked through its ancestor', () => {
    const ticked = new Set(['config']);
    expect([
      isPathChecked(ticked, 'config'),
      isPathChecked(ticked, 'config/db/replica'),
      isPathChecked(ticked, 'configuration'),
    ]).toEqual([true, true, false]);
    expect([hasCheckedAncestor(ticked, 'config'), hasCheckedAncestor(ticked, 'config/db')]).toEqual([false, true]);
    expect(hasCheckedAncestor(new Set(['']), 'limits')).toBe(true);
    expect(hasCheckedAncestor(new Set(['']), '')).toBe(false);
  });
});

describe('the tree of differences', () => {
  const formatRows = (closed: readonly string[]): string[] =>
    buildDifferenceRows(ITEMS, new Set(closed), 'root').map(
      ({ depth, name, below, item: difference }) =>
        `${'.'.repeat(depth)}${name}${difference === null ? '' : '*'} ${below}`,
    );

  test('counts the differences below each branch, and marks znodes that differ themselves', () => {
    expect(formatRows([])).toEqual(['root 5', '.config* 3', '..db* 1', '...replica* 0', '..old* 0', '.limits* 0']);
  });

  test('keeps the count of a collapsed branch', () => {
    expect(formatRows(['config'])).toEqual(['root 5', '.config* 3', '.limits* 0']);
    expect(formatRows([''])).toEqual(['root 5']);
  });

  test('handles 20,000 differences below one znode', () => {
    const differences = Array.from({ length: 20_000 }, (_, i) => item(`wide/n-${i}`, 'change'));
    expect(buildDifferenceRows(differences, new Set(), 'root')).toHaveLength(20_002);
    expect(listZnodesToWriteForCheckedRows(differences, new Set(['wide']), 'create', true)).toHaveLength(20_000);
  });
});
