/** Tables of views: sorting, groups, and how much of them is shown. */

import { describe, expect, test } from 'vitest';
import { firstOf, inGroups, inOrder, nextOrder, type Column } from '../../../src/app/view/components/patterns/table-rows.ts';

interface Client {
  readonly name: string;
  readonly server: string;
  readonly requests: number;
}
const columns: readonly Column<Client>[] = [
  { key: 'name', label: 'Name', width: '1fr' },
  { key: 'requests', label: 'Requests', width: '80px', compare: (one, other) => other.requests - one.requests },
];
const clients: readonly Client[] = [
  { name: 'a', server: 'zk-2', requests: 3 },
  { name: 'b', server: 'zk-1', requests: 9 },
  { name: 'c', server: 'zk-2', requests: 9 },
  { name: 'd', server: 'zk-1', requests: 1 },
];
const namesOf = (rows: readonly Client[]): string => rows.map(({ name }) => name).join('');

describe('sorting', () => {
  test('follows the chosen head, turns on the second click, and keeps equals as they came', () => {
    const once = nextOrder(null, 'requests');
    const twice = nextOrder(once, 'requests');
    expect(namesOf(inOrder(clients, columns, once))).toBe('bcad');
    expect(namesOf(inOrder(clients, columns, twice))).toBe('dabc');
    expect(nextOrder(twice, 'name')).toEqual({ key: 'name', reversed: false });
  });

  test('leaves the rows alone without a choice, and for a column that cannot be sorted', () => {
    expect(inOrder(clients, columns, null)).toBe(clients);
    expect(inOrder(clients, columns, { key: 'name', reversed: true })).toBe(clients);
  });
});

describe('groups', () => {
  const groups = inGroups(clients, ({ server }) => server);

  test('stand in the order of their first rows', () => {
    expect(groups.map(({ name, rows }) => `${name} ${namesOf(rows)}`)).toEqual(['zk-2 ac', 'zk-1 bd']);
  });

  test('are cut where enough is shown', () => {
    expect(firstOf(groups, 3).map(({ rows }) => namesOf(rows))).toEqual(['ac', 'b']);
    expect(firstOf(groups, 2).map(({ rows }) => namesOf(rows))).toEqual(['ac']);
  });
});
