/** The previews of an undo and of a bulk edit, in the table of Compare. */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { click, fill, waitFor, waitForText } from './support/controls.ts';
import { checkRows, createSides, findRow, listNames, listRows, listSelected } from './support/differences.ts';

const VALUES = { n10: '{"host": "db-7", "pool": 5}', n9: '<host>db-7</host>', n2: 'db-7' };
/** The rows are sorted like the tree. */
const NAMES = ['/b/n2', '/b/n9', '/b/n10', 'host'];

const listValues = () =>
  listRows().map((row) => [...row.querySelectorAll('.side.value')].map((cell) => cell.textContent).join(' → '));

async function openBulkEdit(values: Record<string, string>, find: string, replacement: string) {
  const znodes = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, [null, value] as const]));
  const sides = await createSides(znodes, { environment: 'development' });
  const paths = Object.keys(values).map((name) => `/b/${name}`);
  await sides.showDialog({ kind: 'changeValues', connectionId: sides.connectionId, paths });
  await fill('Find', find);
  await fill('Replace with', replacement);
  await waitForText(`${paths.length} of ${paths.length} `);
  return sides;
}

describe('a bulk edit', () => {
  test('lists the settings and values, and only a checkbox excludes a znode', async () => {
    const { read } = await openBulkEdit(VALUES, 'db-7', 'db-8');
    await waitFor(() =>
      expect(listValues()).toEqual(['db-7 → db-8', '<host>db-7</host> → <host>db-8</host>', '', '"db-7" → "db-8"']),
    );
    expect(listNames()).toEqual(NAMES);

    await findRow('/b/n2').trigger('click');
    await checkRows('host', '/b/n9');
    expect(listSelected()).toEqual(['/b/n2', '/b/n10']);
    await click('Change 2 znodes');
    await waitFor(() => expect([read('/b/n2'), read('/b/n9')]).toEqual(['db-8', VALUES.n9]));
  });

  test('says which masked settings change', async () => {
    await openBulkEdit({ app: 'port=80\npassword=hunter80\n' }, '80', '90');
    await waitFor(() => expect(listNames()).toEqual(['/b/app', 'port', 'password']));
    expect(listRows().map((row) => row.textContent.includes('Secret differs'))).toEqual([false, false, true]);
  });

  test.each([
    ['password=hunter2\n', 'nt', 'x'],
    ['password=hunter2\nb=1\n', 'password', 'pin'],
    ['secrets:\n  db: hunter2\n', 'db', 'sql'],
    ['token: |\n  one\n  hunter2\n', '2', '3'],
    ['host=db-7 password=hunter2', 'db-7', 'b'],
    ['<a><password>hunter2</password></a>', 'password', 'pin'],
  ])('masks the secret of %j if %j becomes %j', async (value, find, replacement) => {
    await openBulkEdit({ app: value }, find, replacement);
    await waitFor(() => expect(listValues().join()).toMatch(/• → |→ .*•|•.* → .*•/));
    expect(document.querySelector('.difference-table')?.innerHTML).not.toMatch(/hu(nt|x)er/);
  });
});

test('an undo lists the settings that it restores, but is one choice', async () => {
  const { harness, connectionId, read } = await openBulkEdit(VALUES, 'db-7', 'db-8');
  await click('Change 3 znodes');
  await waitFor(() => expect(read('/b/n2')).toBe('db-8'));
  const listOperations = () =>
    harness.call('history.list', { profileId: null, path: null, below: true, from: 0, count: 1 });
  const operation = (await listOperations()).operations[0]!;

  await waitFor(() => expect(listRows()).toEqual([]));
  useDialogsStore().open({ kind: 'undo', connectionId, operation, indexes: null });
  await waitFor(() =>
    expect(listValues()).toEqual(['db-8 → db-7', '<host>db-8</host> → <host>db-7</host>', '', '"db-8" → "db-7"']),
  );
  expect(listNames()).toEqual(NAMES);
  expect(document.querySelector('.difference-table .check')).toBeNull();
});
