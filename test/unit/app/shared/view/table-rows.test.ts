/** Tests sorting, grouping and truncating the rows of tables. */

import { describe, expect, test } from 'vitest';
import {
  limitGroupedRows,
  groupTableRows,
  sortTableRows,
  getNextSortOrder,
  type TableColumn,
} from '#app/shared/view/components/patterns/table-rows.ts';

interface Client {
  readonly name: string;
  readonly server: string;
  readonly requests: number;
}
const columns: readonly TableColumn<Client>[] = [
  { key: 'name', label: 'Name' },
  { key: 'requests', label: 'Requests', compare: (one, other) => other.requests - one.requests },
];
const clients: readonly Client[] = [
  { name: 'a', server: 'zk-2', requests: 3 },
  { name: 'b', server: 'zk-1', requests: 9 },
  { name: 'c', server: 'zk-2', requests: 9 },
  { name: 'd', server: 'zk-1', requests: 1 },
];
const namesOf = (rows: readonly Client[]): string => rows.map(({ name }) => name).join('');

describe('sorting', () => {
  test('uses the clicked column, reverses on the second click, and is stable', () => {
    const once = getNextSortOrder(null, 'requests');
    const twice = getNextSortOrder(once, 'requests');
    expect(namesOf(sortTableRows(clients, columns, once))).toBe('bcad');
    expect(namesOf(sortTableRows(clients, columns, twice))).toBe('dabc');
    expect(getNextSortOrder(twice, 'name')).toEqual({ key: 'name', reversed: false });
  });

  test('leaves the rows unchanged if no column or an unsortable column is selected', () => {
    expect(sortTableRows(clients, columns, null)).toBe(clients);
    expect(sortTableRows(clients, columns, { key: 'name', reversed: true })).toBe(clients);
  });
});

describe('groups', () => {
  const groups = groupTableRows(clients, ({ server }) => server);

  test('appear in the order of their first rows', () => {
    expect(groups.map(({ name, rows }) => `${name} ${namesOf(rows)}`)).toEqual(['zk-2 ac', 'zk-1 bd']);
  });

  test('are truncated at the row limit', () => {
    expect(limitGroupedRows(groups, 3).map(({ rows }) => namesOf(rows))).toEqual(['ac', 'b']);
    expect(limitGroupedRows(groups, 2).map(({ rows }) => namesOf(rows))).toEqual(['ac']);
  });
});
