/** Tests editing a value in its cell of the key/value table. */

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { DOMWrapper } from '@vue/test-utils';
import { expect, test } from 'vitest';
import { h } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { toConfigTableId } from '#features/configuration/view/configuration-state.ts';
import KeyValueTable from '#features/configuration/view/KeyValueTable.vue';
import { useConfigurationStore } from '#features/configuration/view/store.ts';
import { click, fill, findControl, press, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const FIELD = 'Value of /db/port';

async function openTable(name = 'port', value = '5432') {
  const { harness, connectionId, show } = await openWindow();
  harness.ensemble.put('/db');
  harness.ensemble.put(`/db/${name}`, value);
  await show(() => h(KeyValueTable, { connectionId, path: '/db', refreshed: 0 }));
  await findControl(name);
  const tableId = toConfigTableId(connectionId, '/db');
  return {
    harness,
    tableId,
    getEdit: () => useConfigurationStore().of(tableId).edits.get('/db/port'),
    read: () => Buffer.from(harness.ensemble.node('/db/port').data ?? []).toString(),
  };
}

const clickElement = (selector: string, detail: number) =>
  new DOMWrapper(document.querySelector(selector)).trigger('click', { detail });

test.each(['.item .value', 'aside button'])(
  'a double click that ends on %s edits the value in its cell, and only the review writes it',
  async (target) => {
    const { read } = await openTable();
    await clickElement('.item .value', 1);
    await clickElement(target, 2);
    expect(document.querySelector('aside')).toBeNull();
    await fill(FIELD, '6432');
    await press(FIELD, 'Enter');
    expect(document.activeElement).toBe((await findControl('port')).element);
    expect(read()).toBe('5432');

    await click('Review 1 change…');
    await click('Change 1 value');
    await waitFor(() => expect(read()).toBe('6432'));
  },
);

test('a single click on a value opens the side editor immediately', async () => {
  await openTable();
  await clickElement('.item .value', 1);
  expect(document.querySelector('aside')).not.toBeNull();
});

test('Escape takes the edit back, and the row stays while it does not match the filter', async () => {
  const { getEdit } = await openTable();
  await fill('Filter by name or value', '5432');
  await press('port', 'F2');
  await fill(FIELD, '1');
  expect(getEdit()).toBeDefined();
  await press(FIELD, 'Escape');
  expect(getEdit()).toBeUndefined();
});

test('a change by another client while the cell is open is a conflict', async () => {
  const { harness, tableId, getEdit } = await openTable();
  await press('port', 'F2');
  harness.ensemble.put('/db/port', '7000');
  await harness.clock.advance(2_000);
  await fill(FIELD, '6432');
  await useConfigurationStore().checkConflicts(tableId);
  expect(getEdit()?.theirs?.stat.version).toBe(1);
});

test('pasted lines keep their line breaks, and continue in the side editor', async () => {
  const { getEdit } = await openTable();
  await press('port', 'F2');
  await (await findControl(FIELD)).trigger('paste', { clipboardData: { getData: () => 'a\nb' } });
  expect(new TextDecoder().decode(getEdit()?.data ?? undefined)).toBe('a\nb');
  expect(document.querySelector('aside')).not.toBeNull();
});

test.each([
  ['a secret', 'password', 'hunter2'],
  ['a mask', 'url', 'jdbc:mysql://db/shop?user=app&password=hunter2'],
  ['a line break', 'hosts', 'db1\n'],
  ['an encoding', 'packed', btoa('{"host":"db1.example.com","port":5432}')],
])('a value with %s opens the side editor', async (_, name, value) => {
  await openTable(name, value);
  await press(name, 'F2');
  await waitForText('Open znode');
  expect(document.querySelector('.item input')).toBeNull();
});

test.each([
  ['an exact export', '1449e12a/consistent.jsonl.gz', true],
  ['a redacted export', '00b7a7b4/redacted.jsonl', false],
])('%s (%s) is offered for comparison: %s', async (_, sample, isOffered) => {
  const { harness, tableId } = await openTable();
  const stored = readFileSync(`test/vectors/stored/${sample}`);
  harness.transfer.files.contents.set('/app.jsonl', sample.endsWith('.gz') ? gunzipSync(stored) : stored);
  const { connectionId } = await harness.call('connections.openFile', { file: '/app.jsonl' });
  await waitFor(() => expect(useConnectionsStore().byId.has(connectionId)).toBe(true));

  await click('Compare…');
  await findControl('Path to compare');
  expect(useConfigurationStore().of(tableId).beside?.connectionId === connectionId).toBe(isOffered);
});
